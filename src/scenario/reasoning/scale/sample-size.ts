/** How many sample servers a shard has, and how many calls of a server each of their calls stands for (`model/services/sample`). */
import { max } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { listsOf, type ServiceSpec } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { estimateLoad, rateOf } from "../flow/flow.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { hasRareWork } from "./long-work.ts";
import { NOTICED } from "./pools.ts";
import { shortestPatienceMs } from "./services.ts";

/** Sample calls for each simulated call. A shard has as many sample servers as that takes, within these limits. */
const SAMPLE_CALLS = 4;
const ALIKE_MAX = 16;
/** A balancer that counts open calls needs a choice. It gains little from more servers than have these cores or threads together. */
const BALANCED = { min: 3, max: 8, places: 64 };
/**
 * While a long step holds up a sample server, it holds up that share of the shard's calls. So a shard has a sample server for each `STEP_MS`
 * of its longest step. Beyond `LONG_STEPS_MIN` servers, these may get `AFFORDABLE_RPS` calls together.
 */
const STEP_MS = 20;
const LONG_STEPS_MIN = 4;
const AFFORDABLE_RPS = 3000;

interface SampledShard {
  readonly servers: number;
  /** Its real calls for each simulated call that its sample sees. */
  readonly k: number;
  readonly peakRps: number;
  /** The p99 of its longest step [ms]. */
  readonly longestMs: number;
  /** The cores or threads of a server, whichever are fewer, if its balancer counts open calls. */
  readonly balancedPlaces: number | undefined;
}

/** The sample servers of a shard whose servers are all alike. */
export function sampleServerCount({ servers, k, peakRps, longestMs, balancedPlaces }: SampledShard): number {
  const affordable = servers * Math.max(1 / k, AFFORDABLE_RPS / peakRps);
  const balanced =
    balancedPlaces === undefined
      ? 1
      : Math.min(BALANCED.max, Math.max(BALANCED.min, BALANCED.places / balancedPlaces, affordable));
  const wanted = Math.max(
    Math.min((servers * SAMPLE_CALLS) / k, affordable),
    Math.min(longestMs / STEP_MS, Math.max(LONG_STEPS_MIN, affordable)),
    balanced,
  );
  return Math.min(servers, ALIKE_MAX, Math.round(wanted));
}

/** A sample server keeps this rate of bundles at the peak [1/s], and this many threads. A bundle's step of logic takes up to this time [ms]. */
const BUNDLES = { rpsMin: 500, threadsMin: 200, stepMaxMs: 4 };

/**
 * The calls of a server that one sample call stands for. Only many short calls form bundles: a backlog of these has the real length, and the
 * waits by chance that it hides are too short to notice.
 */
export function bundleSize(scenario: Scenario, name: string, k: number): number {
  const spec = scenario.services?.[name];
  if (spec === undefined || countsSingleCalls(spec)) return 1;
  const shards = shardLoads(scenario, estimateLoad(scenario), name);
  const serverRps = max(shards, (shard) => rateOf(shard) / shard.servers) ?? 0;
  if (serverRps < 2 * BUNDLES.rpsMin || hasRareWork(scenario, name, k)) return 1;
  const operations = operationsOf(listsOf(spec).flat());
  const stepMs = max(operations, ({ operation: { logic } }) => logic && meanMs(logic)) ?? 0;
  const size = Math.min(
    serverRps / BUNDLES.rpsMin,
    Math.min(BUNDLES.stepMaxMs, NOTICED * shortestPatienceMs(scenario, name)) / stepMs,
    spec.threads === "none" ? NO_LIMIT : spec.threads / BUNDLES.threadsMin,
    // At a finer scale, the simulated calls cost more than the sample.
    k / SAMPLE_CALLS,
  );
  return Math.max(1, Math.floor(size));
}

/** Whether a limit or a balancer reacts to single calls, or to small numbers of them. */
function countsSingleCalls(spec: ServiceSpec): boolean {
  const { overload, calls, choose, cores = 0, nodeCores, crowding = 0, threadsPerPeer } = spec;
  const isThrottled = !Number.isInteger(cores) || nodeCores !== undefined;
  return (
    (overload?.kind ?? "none") !== "none" ||
    Object.values(calls).some((terms) => terms?.pool !== undefined) ||
    choose === "leastBusy" ||
    choose === "twoChoices" ||
    isThrottled ||
    crowding > 0 ||
    threadsPerPeer !== undefined
  );
}
