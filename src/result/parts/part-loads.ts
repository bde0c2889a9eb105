import { REPORTED_MIN, REPORTED_SHARE_MIN } from "../derived/loss-windows.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { type SourcedNumber, sumAt } from "../text/message.ts";
import { PART_KINDS } from "./kinds.ts";
import {
  FULL,
  inBusiestDataCentre,
  metricsOfRow,
  type UtilisationRow,
  utilisationRows,
  type Values,
} from "./utilisation.ts";

export { FULL };

/** A row of the table of utilisation, with the signs that its resource was the scarce one. */
export interface PartLoad extends UtilisationRow {
  /** `busy`, without the windows in which the resource only waited for another resource of the part. */
  readonly full: Values;
  /** Share of work that was rejected or dropped. */
  readonly lost: Values;
  /** Number of messages that found a line's buffer full. */
  readonly overflows: Values;
  /** Whether `full` leaves out windows. */
  readonly isPartial: boolean;
  /** For background work: the age of the oldest message, as a share of the allowed lag. */
  readonly late?: Values;
  /** For a service whose data centres do not help each other out: the busiest. `full` is its utilisation, `busy` the mean of all. */
  readonly busiest?: { readonly dataCentre: string };
}

/** From this utilisation on, requests often wait for a part, and how long differs much from run to run. */
export const UTILISATION_BUSY = 0.6;

/** Whether a service was above this utilisation in some window. */
export const hasServiceAbove = (result: Result, utilisation: number): boolean =>
  partLoads(result).some(
    ({ kind, full }) => kind.family === "services" && full.some((share) => (share ?? 0) > utilisation),
  );

/** From this utilisation on, the error of a scale can decide whether a component is saturated. */
const UTILISATION_STRAINED = 0.9;

/** Whether any component was saturated or nearly so in some window. Errors without queueing, such as those of a lost set, do not count. */
export const hasStrain = (result: Result): boolean =>
  partLoads(result).some((load) =>
    load.full.some((share, window) => (share ?? 0) >= UTILISATION_STRAINED || wasSaturated(load, window)),
  );

const FAMILIES = [...new Set(PART_KINDS.map(({ family }) => family))];

/** The load of every resource that can be saturated. */
export const partLoads = (result: Result): PartLoad[] =>
  FAMILIES.flatMap((family) => utilisationRows(result, family).map((row) => loadOfRow(result, row)));

function loadOfRow(result: Result, row: UtilisationRow): PartLoad {
  const { behind = "", lost, mayLag } = row.kind;
  const metrics = metricsOfRow(result, row);
  const isWaiting = (metrics[behind] ?? []).map((share) => (share ?? 0) > FULL);
  const isPartial = isWaiting.includes(true);
  const ownLoad = (values: Values): Values =>
    isPartial ? values.map((value, window) => (isWaiting[window] ? null : value)) : values;
  const excluded = metrics[lost?.except ?? ""] ?? [];
  const rejected = isChance(result, metrics[lost?.count ?? ""])
    ? []
    : (metrics[lost?.metric ?? ""] ?? []).map((share, window) =>
        share === null ? null : share - (excluded[window] ?? 0),
      );
  const busiest = row.kind.family === "services" ? result.topology.busiest?.[row.part] : undefined;
  const busy = busiest ? inBusiestDataCentre(result, row) : row.busy;
  return {
    ...row,
    ...(busiest && { busiest }),
    isPartial,
    full: ownLoad(busy),
    lost: ownLoad(rejected),
    overflows: metrics.lostFullCount ?? [],
    ...(mayLag && { late: lateness(result, row.name, metrics) }),
  };
}

/** Whether the part rejected so few simulated requests in the whole run that it may be chance. */
const isChance = ({ scale }: Result, counts: Values | undefined): boolean =>
  counts !== undefined &&
  counts.reduce<number>((sum, count) => sum + (count ?? 0), 0) < REPORTED_MIN * scale.k;

const lateness = (
  result: Result,
  queue: string,
  { oldestAgeMs = [] }: Readonly<Record<string, Values>>,
): Values => {
  const lagMs = allowedLagMs(result, queue).value;
  return oldestAgeMs.map((ageMs) => (ageMs === null ? null : ageMs / lagMs));
};

/** Allowed age of a queue's messages [ms], from the queue's own setting or that for all queues. */
export function allowedLagMs(result: Result, queue: string): SourcedNumber {
  const own = [
    ["queues", queue, "allowedLag"],
    ["queues", "allowedLag"],
  ].find((path) => typeof scenarioValue(result, ...path) === "number");
  return own === undefined
    ? sumAt(result, "money", "allowedLagMs")
    : sumAt(result, "scenario", "resolved", ...own);
}

/** A line that is less busy overflows only in bursts. */
const OVERFLOWING_MIN = 0.9;

/** An overloaded line with a short buffer drops messages, and is idle for moments in between. So it may never reach `FULL`. */
export const wasOverflowing = ({ busy, overflows }: PartLoad, window: number): boolean =>
  (overflows[window] ?? 0) > 0 && (busy[window] ?? 0) >= OVERFLOWING_MIN;

/** Whether a part was saturated in a window, rejected work or was late. */
export function wasSaturated(load: PartLoad, window: number): boolean {
  const { full, lost, late } = load;
  if (late !== undefined) return (late[window] ?? 0) > 1;
  return (
    (full[window] ?? 0) > FULL || (lost[window] ?? 0) > REPORTED_SHARE_MIN || wasOverflowing(load, window)
  );
}
