/** How small a simulated pool of threads, cores or connections may be. Each function named `of…` returns limits on the k of a scale 1/k. */
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import type { Fault, Scenario } from "../../scenario.ts";

/** A component that keeps its real size at a coarse scale if it is sampled: see `real-size.ts`. */
export interface ScaledComponent {
  readonly name: string;
  /** Its key in the scenario: "services.vouchers". */
  readonly key: string;
}

/**
 * Upper limits on the k of a scale 1/k, with their cause: a key of the scenario, if there is one. Limits that name a component do not
 * apply while it keeps its real size.
 */
export type NamedLimits = readonly [cause: string, limits: readonly number[], component?: ScaledComponent];

/** The limit of a component that can be sampled at no scale. */
export const NEVER_SAMPLED = 0;

/** An upper limit on the k of a scale 1/k, with its reason, and with its region if there are several. */
export interface ExplainedLimit {
  readonly k: number;
  readonly why: string;
  readonly region?: string | undefined;
}

/** A fault that is shorter than this causes a burst of calls, as a freeze does [ms]. */
const BRIEF_MS = 3000;

export const freezesServers = (fault: Fault): boolean =>
  hasTrait(fault, "degrades servers") && fault.frozen === true;

export const hasBursts = (scenario: Scenario): boolean =>
  activeFaults(scenario).some((fault) => (fault.for ?? BRIEF_MS) < BRIEF_MS || freezesServers(fault));

export function serviceComponent({ databases = {} }: Scenario, name: string): ScaledComponent {
  return {
    name,
    key: `${Object.hasOwn(databases, name) ? "databases" : "services"}.${name}`,
  };
}

export const freeShare = (load: number): number => 1 - Math.min(0.95, load);

/** Free places that a pool needs, in standard deviations of the places in use: if further requests wait, and if they are rejected. */
const SPARE_MIN = 1.5;
const SPARE_FOR_NO_LOSS = 3;

/** Smallest pool in which requests hardly ever wait below saturation. */
export const placesFor = (load: number): number => (SPARE_MIN / freeShare(load)) ** 2;

/** Smallest pool that rejects only about one in 10,000 requests below saturation (Erlang B). */
export const placesForNoLoss = (load: number): number => (SPARE_FOR_NO_LOSS / freeShare(load)) ** 2;

/**
 * Minimum number of free places in a server. A simulated server may stand for 0.95 of a real server, but has a whole number of threads:
 * rounding 4 threads down to 3 could make it fail.
 */
const FREE_MIN = 2;

export const hasSpare = (places: number, load: number): boolean => places * freeShare(load) >= FREE_MIN;

/** Delays below this share of the shortest latency goal do not change a verdict. */
export const NOTICED = 0.02;
/** Assumed latency goal if the scenario has none [ms]. */
export const USUAL_MS = 1000;

export const shortestGoalMs = (budgets: Scenario["budgets"]): number =>
  Math.min(
    USUAL_MS,
    ...budgets.flatMap(({ figure, max = 0, severity }) =>
      /latency/i.test(figure) && max > 0 && severity !== "off" ? [max] : [],
    ),
  );

/** Smallest pool whose p99 of waits is too short to notice beside a goal (M/M/c, as if all requests had to wait). */
export const placesForShortWaits = (heldMs: number, load: number, goalMs: number): number =>
  (heldMs * Math.log(100)) / (freeShare(load) * NOTICED * goalMs);

/** Below this load, only a pool of a few places has a queue. */
export const BUSY_MIN = 0.5;

/** Simulated calls that a shard or a station must be able to serve in a second if it is not busy, so that an unforeseen overload shows. */
export const CAPACITY_MIN = 12;
/** A backlog of fewer simulated requests counts partly as chance, so its waits are too short. */
const BACKLOG_MIN = 25;

/** Limit from a busy component: a backlog must count in full when its wait reaches `waitMs`. */
export const ofBacklog = (capacityRps: number, waitMs: number): number =>
  (capacityRps * waitMs) / 1000 / BACKLOG_MIN;

/** The share of requests that a pool without a queue refuses (Erlang B). */
function refusedShare(places: number, load: number): number {
  const busy = places * load;
  let refused = 1;
  for (let place = 1; place <= places; place++) refused = (busy * refused) / (place + busy * refused);
  return refused;
}

/** The share of requests that wait for a pool below saturation (M/M/c, Erlang C). */
export function waitingShare(places: number, load: number): number {
  if (load === 0) return 0;
  const refused = refusedShare(places, load);
  return refused / (1 - load * (1 - refused));
}

/** The p99 of the waits for a pool below saturation [ms]. */
export const rareWaitMs = (places: number, heldMs: number, load: number): number =>
  (heldMs * Math.log(Math.max(1, 100 * waitingShare(places, load)))) / (places - places * load);

/** Limit from a pool that a coarse scale simulates as a backlog of work. Below saturation, a small pool has waits that a backlog does not show. */
export function ofPool(
  places: number,
  heldMs: number,
  load: number,
  goalMs: number,
  backlogMs = goalMs,
): number[] {
  if (load < BUSY_MIN)
    return places < placesFor(load) && rareWaitMs(places, heldMs, load) > NOTICED * goalMs ? [1] : [];
  const hasWaits = load < 1 && places < Math.min(placesFor(load), placesForShortWaits(heldMs, load, goalMs));
  return [hasWaits ? 1 : ofBacklog((places * 1000) / heldMs, backlogMs)];
}

/** Minimum number of simulated servers for a number of real ones, so that rounding changes it by a tenth at most. */
export const ROUNDED_MIN = 5;

/**
 * A coarser scale leaves out whole servers, consumers and clients. With this many, rounding changes their number by a twentieth at most.
 * Scaled arrivals are regular, and a random choice among this many servers also restores nine tenths of their real variance.
 */
export const WHOLE_MIN = 10;
