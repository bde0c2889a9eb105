import { rateText } from "../../result/number-text.ts";
import { isActiveFault } from "../../scenario/names.ts";
import { faultTarget, faultText } from "../../scenario/parts/faults.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { TimelineBar } from "./messages.ts";

/** The component that a fault hits, with the set, shard or region to which it is limited: "gift in set-03". */
function subjectOf(fault: Scenario["faults"][number]): string {
  const { part, to } = faultTarget(fault);
  const places = [
    "cell" in fault && fault.cell,
    "shard" in fault && fault.shard && `shard ${fault.shard}`,
    to !== "region" && "region" in fault && fault.region,
  ];
  return [part, ...places.filter(Boolean)].join(" in ");
}

/** The faults of a scenario, and its bursts of additional traffic, as bars of the timeline. */
export function timelineBars({ faults, traffic, run }: Scenario): TimelineBar[] {
  const ofFaults = faults.flatMap((fault, i): TimelineBar[] => {
    const toMs = fault.for === undefined ? run.to : fault.at + fault.for;
    const text = `${subjectOf(fault)}: ${faultText(fault)}`;
    return isActiveFault(fault) ? [{ path: ["faults", i], fromMs: fault.at, toMs, text }] : [];
  });
  const ofTraffic = curvesOf(traffic).flatMap(([name, { background }]) => {
    const [first, ...others] = background;
    return others.flatMap(({ from, to, rate }, i): TimelineBar[] => {
      // Rates of the same time add up. Later ones follow each other.
      if (first === undefined || from >= first.to) return [];
      const text = `${name}: ${rateText(rate)} more`;
      return [{ path: ["traffic", name, "background", i + 1], fromMs: from, toMs: to, text }];
    });
  });
  return [...ofFaults, ...ofTraffic];
}
