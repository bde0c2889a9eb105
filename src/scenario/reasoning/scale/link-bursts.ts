/** No estimate gives the load of a line or a carrier. So any short peak counts as an overload of each link that it could saturate. */
import { sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { curvesOf } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { outlineOf } from "../../traffic-outline.ts";
import { estimateLoad, rateOf } from "../flow/flow.ts";
import { coarsestScaleOfLinks, linksInUse } from "../tested/links.ts";

/** A peak is short if the traffic is lower by this factor both this time before and after it. */
const SHORT_PEAK = { factor: 1.2, ms: 1000 };
/** The buffer must then hold this many times the simulated messages that show a lasting overload. */
const FINER = 5;

export function ofLinkBursts(scenario: Scenario): number[] {
  const { access, services, queues } = estimateLoad(scenario);
  const messagesRps = sum([access, ...services.values(), ...queues.values()], rateOf);
  const atRisk = linksInUse(scenario).filter(
    ({ bandwidth, bytes, logBytes, messageBytes }) =>
      8 * messagesRps * Math.max(bytes, logBytes, messageBytes) >= bandwidth,
  );
  const hasBurst = atRisk.length > 0 && (hasShortPeak(scenario) || hasShortSqueeze(scenario));
  return hasBurst ? [coarsestScaleOfLinks(scenario, atRisk) / FINER] : [];
}

function hasShortPeak({ traffic, run }: Scenario): boolean {
  const { factor, ms } = SHORT_PEAK;
  return curvesOf(traffic).some(([, curve]) => {
    const { corners, rateAt } = outlineOf(curve);
    const isPeak = (atMs: number) => rateAt(atMs) > factor * Math.max(rateAt(atMs - ms), rateAt(atMs + ms));
    return corners.some((atMs) => run.begin <= atMs && atMs < run.to && isPeak(atMs));
  });
}

/** Whether a fault takes bandwidth away for a moment. */
const hasShortSqueeze = (scenario: Scenario): boolean =>
  activeFaults(scenario).some(
    (fault) =>
      (fault.for ?? SHORT_PEAK.ms) < SHORT_PEAK.ms &&
      (hasTrait(fault, "degrades carrier") ||
        (fault.kind === "degradeLine" && fault.bandwidth !== undefined)),
  );
