/** The coarsest scales at which the scenario's requests and services get sets masked as at 1/1. `test/system/cells/scale.test.ts` compares the two. */

import { sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import { quietestSetShare } from "../failures/sets.ts";
import { operationsOf, type WorkStep } from "../flow/operations.ts";
import { begunIn } from "../flow/rates.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { activeFaults } from "../names.ts";
import { faultTarget } from "../parts/faults.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { hasNewOrders, reachOf, setsHitBy } from "../services/cells.ts";
import { hasCells } from "../services/shards.ts";
import { kindsCalledBy, serviceOf } from "../services/work.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { WINDOW_SPARE } from "./pools.ts";

/** A set that hangs leaves its window empty, so its mask waits for `minCalls` timeouts. They may take this share of a window. */
const REFILL_SHARE = 0.2;

/** Each window needs enough new orders: at the peak, when a fault that hits a set begins, and while it lasts. */
export function ofMasks(scenario: Scenario): number[] {
  const { sets, run, requests = {} } = scenario;
  const { health } = sets;
  if (!hasNewOrders(scenario) || health.maskedMax === 0 || health.byCalls === false) return [];
  const faults = activeFaults(scenario).filter(({ at }) => at < run.to);
  const hits = faults.filter((fault) => setsHitBy(fault, scenario).length > 0);
  if (!hasCells(scenario) && (hits.length === 0 || !hasOnlyCustomRequests(scenario))) return [];
  const hasPartialProbes = Object.values(requests).some(
    ({ home, does }) => home === "new" && hasSeveralSteps(does, scenario),
  );
  if (
    !hasOnlyCustomRequests(scenario) ||
    hasPartialProbes ||
    faults.some((fault) => failsSomeCalls(fault, scenario))
  )
    return [1];
  // Each region judges a set by its own calls.
  const share = quietestSetShare(scenario);
  const callsIn = (period: Span): number =>
    (share * newOrdersRps(withSteadyTraffic(scenario, period)) * (period.toMs - period.fromMs)) / 1000;
  const ofProbes = { window: 1000 / health.probes, minCalls: 1 };
  const ofTimeouts = hits
    .filter(mayHang)
    .map(({ at }) => callsIn({ fromMs: at, toMs: at + REFILL_SHARE * health.window }) / health.minCalls);
  const ofWindows = [health, health.gray, ofProbes].flatMap(({ window, minCalls }) => {
    const atPeak = (share * newOrdersRps(scenario) * window) / 1000;
    const inFaults = hits.flatMap(({ at, for: forMs = run.to }) => {
      const maskMs = at + health.window;
      const toMs = Math.min(run.to, at + forMs);
      return [
        callsIn({ fromMs: Math.max(0, maskMs - window), toMs: maskMs }),
        (callsIn({ fromMs: at, toMs }) * window) / (toMs - at),
      ];
    });
    return [atPeak, ...inFaults].map((calls) => calls / (WINDOW_SPARE * minCalls));
  });
  // A period without new orders sets no limit.
  return [...ofTimeouts, ...ofWindows].filter((k) => k > 0);
}

const mayHang = (fault: Fault): boolean =>
  hasTrait(fault, "stops setDatabase") ? fault.hangs : !("failures" in fault && fault.failures === 1);

/** A separate probe makes only one call, so it cannot test a request with further steps in its set. */
function hasSeveralSteps(work: readonly WorkStep[], scenario: Scenario): boolean {
  const steps = operationsOf(work).filter(({ operation }) => {
    const { usesCell, usesSet } = reachOf([operation], scenario);
    return usesCell || usesSet || operation.call === undefined;
  });
  return steps.length > 1 && reachOf(work, scenario).usesCell;
}

/**
 * Whether a fault fails only some of a set's calls. The set then passes its probes, and relapses at the start of its ramp, where it gets
 * too few simulated calls. If a shared component fails some calls, chance masks sets. A slow set differs: it relapses only under load.
 */
function failsSomeCalls(fault: Fault, scenario: Scenario): boolean {
  if (hasTrait(fault, "degrades setDatabase")) return ![0, 1].includes(fault.failures ?? 0);
  if (!hasTrait(fault, "degrades servers", "degrades partner")) return false;
  const { failures = 0, silent = 0 } = fault;
  const failedShare = "frozen" in fault && fault.frozen ? 1 : Math.max(failures, silent);
  if (failedShare === 0) return false;
  if (failedShare === 1 && !("servers" in fault && fault.servers !== undefined)) return false;
  if (setsHitBy(fault, scenario).length > 0) return true;
  const { requests = {}, services = {} } = scenario;
  const work = Object.values(requests).flatMap(({ does }) => (reachOf(does, scenario).usesCell ? does : []));
  return kindsCalledBy(work, services).some((kind) => faultTarget(fault).names.includes(serviceOf(kind)));
}

const newOrdersRps = (scenario: Scenario): number =>
  sum(begunIn(scenario, undefined).requests, ([name, rps]) =>
    scenario.requests?.[name]?.home === "new" ? rps : 0,
  );
