/** Circuit breakers and passive health checks hear of all calls, but these take their outcomes from the simulated ones (`model/overload/unseen-calls.ts`). */
import { min, sum } from "d3-array";
import { power } from "../../../kernel/power.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { isInCells, shardCount } from "../../services/shards.ts";
import { shareOfCallsOver } from "../../services/times.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyPlaces, type PartLoad, rateOf } from "../flow/flow.ts";
import { callersOfKind } from "../flow/known-calls.ts";
import { skewOfSets } from "../flow/set-loads.ts";
import type { ShardLoad } from "../flow/shard-loads.ts";
import { callsRpsTo, type WorkLoad } from "../flow/work-loads.ts";

/** Simulated calls in the time in which a detector decides. Four to eight of them show a change. */
const DETECTED_MIN = 24;
/** Simulated calls during a fault, and during a pause, of a detector that trips at once. */
const BRIEF_MIN = 8;
/** Stranded calls matter if each server has this share of the failures that eject it. This many simulated ones show them. */
const STRANDED = { shareOfFailures: 0.25, callsMin: 4 };
/** A server that is ejected for a smaller share of the time changes no verdict. */
const EJECTED_SHARE_MIN = 0.01;
/** A shared breaker needs no unseen calls if its window has this many times its `minCalls` in simulated ones. */
const WINDOW_SPARE = 2;

/** The breakers of a region's servers learn from the same simulated calls. Without a fault, only an overload opens them, which has its own limits. */
export function ofBreakers(
  scenario: Scenario,
  { calls }: ServiceSpec,
  { loads }: PartLoad<WorkLoad>,
  location: "server" | "shared",
): number[] {
  if (activeFaults(scenario).length === 0) return [];
  return Object.entries(calls).flatMap(([name, { breaker, timeout = NO_LIMIT } = {}]) => {
    if (breaker === undefined || (breaker.location ?? "shared") !== location) return [];
    const { per, window, open, minCalls, inARow } = breaker;
    const callsRps = callsRpsTo(name, loads);
    if (callsRps === 0) return [];
    const called = per === "shard" ? scenario.services?.[name] : undefined;
    const breakers = scenario.regions.length * shardCount(called, scenario);
    const quietest = isInCells(called) ? skewOfSets(scenario).quietest : 1;
    const tripMs =
      inARow === undefined ? window / DETECTED_MIN : shortestOutageMs(scenario, timeout) / BRIEF_MIN;
    const ownMs = location === "shared" ? window / WINDOW_SPARE / (inARow ?? minCalls) : 0;
    const gapMs = Math.max(ownMs, Math.min(tripMs, open / BRIEF_MIN));
    return (quietest * callsRps * gapMs) / 1000 / breakers;
  });
}

/** The shortest fault that can fail calls with this timeout [ms]. */
const shortestOutageMs = (scenario: Scenario, timeoutMs: number): number =>
  min(activeFaults(scenario), (fault) =>
    onlyDelays(fault) && (fault.for ?? NO_LIMIT) < timeoutMs ? undefined : fault.for,
  ) ?? NO_LIMIT;

const onlyDelays = (fault: Fault): boolean =>
  hasTrait(fault, "degrades servers", "degrades partner") && !fault.failures && !fault.silent;

/** Limits from the passive checks of a shard. Single calls find the servers that a fault hits, however short it is. */
export function ofPassiveChecks(scenario: Scenario, { health }: ServiceSpec, shard: ShardLoad): number[] {
  const { passive } = health;
  if (passive === undefined) return [];
  const { rule, rest, failures } = passive;
  const ofRest = activeFaults(scenario).length === 0 ? [] : [(rateOf(shard) * rest) / 1000 / DETECTED_MIN];
  if (rule !== "nginx" || failures === 0) return ofRest;
  return [
    ...ofRest,
    ...ofStrandedCalls(scenario, shard, failures),
    ...ofUsualTimeouts(scenario, shard, rest, failures),
  ];
}

/** nginx counts the rare calls that time out even without a fault. If they eject servers, enough simulated calls must time out, too. */
function ofUsualTimeouts(scenario: Scenario, shard: ShardLoad, restMs: number, failures: number): number[] {
  const timeoutsRps = sum(
    shard.loads,
    ({ kind, rateRps }) =>
      rateRps * shareOfCallsOver(scenario, kind, callersOfKind(scenario, kind).patienceMs),
  );
  const timeouts = (timeoutsRps * restMs) / 1000;
  const ejectedShare = power(timeouts / shard.servers / failures, failures);
  return ejectedShare < EJECTED_SHARE_MIN ? [] : [Math.max(1, timeouts / DETECTED_MIN)];
}

/** The open calls of an isolated data centre's callers time out. nginx counts them even between successes, and may eject healthy servers. */
function ofStrandedCalls(scenario: Scenario, shard: ShardLoad, failures: number): number[] {
  if (!activeFaults(scenario).some((fault) => hasTrait(fault, "cuts dataCentre"))) return [];
  const calls = busyPlaces(shard) / Math.max(...scenario.regions.map(({ campuses }) => campuses.length));
  const mayEject = calls / shard.servers >= STRANDED.shareOfFailures * failures;
  return mayEject ? [Math.max(1, calls / STRANDED.callsMin)] : [];
}
