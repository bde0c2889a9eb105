/** The coarsest scales at which the scenario's requests and services get sets masked as at 1/1. `test/system/cells/scale.test.ts` compares the two. */

import { min, sum } from "d3-array";
import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { quietestSetShare } from "../../places/sets.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { hasNewOrders, reachOf, setsHitBy } from "../../services/cells.ts";
import { hasCells } from "../../services/shards.ts";
import { kindsCalledBy, serviceOf } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { begunIn } from "../flow/rates.ts";
import { withSteadyTraffic } from "../flow/steady.ts";

/**
 * Simulated calls of a set in a window. Sets that no fault hits pool their evidence, and only need enough that a short outage of all fills no
 * window. A dead set shows at once, whereas a share of failures takes a dozen calls to prove.
 */
const CALLS_MIN = { pooled: 8, dead: 24, impaired: 48 };
/** For these first two, a shorter window counts as this long, because one call more or less then hardly matters [ms]. */
const WINDOW_MIN_MS = 2000;
/** A slow set is masked in time if its window has this many times `minCalls`. */
const SLOW_SPARE = 5;
/** A probe waits for a simulated new order. All probes of a mask may wait for this share of its time. */
const PROBE_DELAY = 1 / 2;

/** A set needs enough calls in the window of its health: at the peak, and when a fault hits it. */
export function ofMasks(scenario: Scenario): number[] {
  const { sets, run } = scenario;
  const { health } = sets;
  if (!hasNewOrders(scenario) || health.maskedMax === 0 || health.byCalls === false) return [];
  if (!hasOnlyCustomRequests(scenario)) return hasCells(scenario) ? [1] : [];
  const hits = activeFaults(scenario).filter(
    (fault) => fault.at < run.to && setsHitBy(fault, scenario).length > 0,
  );
  if (!hasCells(scenario) && hits.length === 0) return [];
  const maskS = Math.max(health.open / 1000, health.successes / health.probes);
  const ofHits = hits.flatMap((fault) => {
    const steady = withSteadyTraffic(scenario, { fromMs: fault.at, toMs: fault.at + health.window });
    const { newRps, writesRps } = callsToQuietestSet(steady, fault);
    return [
      ((newRps + writesRps) * gapMs(health, fault)) / 1000,
      (newRps * PROBE_DELAY * maskS) / health.successes,
    ];
  });
  const { newRps, writesRps } = callsToQuietestSet(scenario);
  // A period without such calls sets no limit.
  return [((newRps + writesRps) * gapMs(health)) / 1000, ...ofHits].filter((k) => k > 0);
}

/** The longest time between two simulated calls of a set that this fault hits, or that none does [ms]. */
function gapMs({ window, gray, minCalls }: Scenario["sets"]["health"], fault?: Fault): number {
  const windowMs = Math.min(window, gray.window);
  if (fault === undefined) return Math.max(WINDOW_MIN_MS, windowMs) / CALLS_MIN.pooled;
  if (failsAllCalls(fault)) return Math.max(WINDOW_MIN_MS, windowMs) / CALLS_MIN.dead;
  const failsSome = "failures" in fault && Boolean(fault.failures);
  return windowMs / (failsSome ? CALLS_MIN.impaired : Math.min(CALLS_MIN.impaired, SLOW_SPARE * minCalls));
}

function failsAllCalls(fault: Fault): boolean {
  if ("servers" in fault && fault.servers !== undefined) return false;
  if ("failures" in fault && fault.failures === 1) return true;
  return takesCampuses(fault.kind) || hasTrait(fault, "stops setDatabase", "stops servers");
}

/** The calls of a set's own region that share a window of its health: new orders, and the other writes, as far as they meet a fault [1/s]. */
function callsToQuietestSet(scenario: Scenario, fault?: Fault): { newRps: number; writesRps: number } {
  const { requests = {}, services = {}, items = {}, regions, sets } = scenario;
  const rates = begunIn(scenario, undefined).requests;
  const faulty = fault !== undefined && "service" in fault ? fault.service : undefined;
  const [newRps, writesRps] = [true, false].map((isNew) =>
    sum(Object.entries(requests), ([name, { home, does }]) => {
      if ((home === "new") !== isNew) return 0;
      const meetsFault =
        faulty === undefined || kindsCalledBy(does, services).map(serviceOf).includes(faulty);
      return isNew || (meetsFault && reachOf(does, scenario).commits) ? rates.get(name) : 0;
    }),
  ) as [number, number];
  const share = quietestSetShare(scenario);
  // The rows of an item are in the sets of all regions.
  const smallestRegion = min(regions, ({ users }) => users || undefined) ?? 1;
  const writesShare = Object.keys(items).length > 0 ? smallestRegion / sets.count : share;
  return { newRps: share * newRps, writesRps: writesShare * writesRps };
}
