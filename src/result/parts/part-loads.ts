import { hasOwner, hasPlace, withoutOwner, withoutPlace } from "../component-id.ts";
import { REPORTED_MIN, REPORTED_SHARE_MIN } from "../derived/loss-windows.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { type SourcedNumber, sumAt } from "../text/message.ts";
import { PART_KINDS, type PartKind } from "./kinds.ts";

type Values = readonly (number | null)[];

/** Load of a part's resource by window of `series.parts`; null without data. */
export interface PartLoad {
  readonly kind: PartKind;
  /** The name in the series, and the name in the scenario: "asia:fra>sin" is the line "asia". */
  readonly part: string;
  readonly name: string;
  readonly metric: string;
  readonly full: Values;
  /** Share of work that was rejected or dropped. */
  readonly lost: Values;
  /** Whether windows are left out in which it only waited for another resource of the part. */
  readonly isPartial: boolean;
  /** For background work: the age of the oldest message, as a share of the allowed lag. */
  readonly late?: Values;
}

/** A part is saturated if its busiest window is at least this busy. */
export const FULL = 0.985;
/** From this utilisation on, requests often wait for a part, and how long differs much from run to run. */
export const UTILISATION_BUSY = 0.6;

/** Whether a service was above this utilisation in some window. */
export const hasServiceAbove = (result: Result, utilisation: number): boolean =>
  partLoads(result).some(
    ({ kind, full }) => kind.family === "services" && full.some((share) => (share ?? 0) > utilisation),
  );

/** The load of every resource that can be saturated. */
export function partLoads(result: Result): PartLoad[] {
  const { series } = result;
  return PART_KINDS.flatMap((kind) => {
    // A line as a whole repeats its busier direction.
    const family = series.parts[kind.family] ?? {};
    const whole = new Set(
      Object.keys(family).flatMap((part) => (hasPlace(part) ? [withoutPlace(part)] : [])),
    );
    return Object.entries(family).flatMap(([part, metrics]): PartLoad[] => {
      const { metric, olderMetric = metric, lost, mayLag } = kind;
      const available = Object.hasOwn(metrics, metric) ? metric : olderMetric;
      const full = metrics[available];
      const cause = metrics[kind.behind ?? ""] ?? [];
      const isCause = (_: unknown, window: number) => (cause[window] ?? 0) > FULL;
      const ownLoad = (values: Values): Values =>
        cause.some(isCause) ? values.map((value, window) => (isCause(value, window) ? null : value)) : values;
      if (full === undefined || whole.has(part) || isOfWhole(part, family)) return [];
      const late = mayLag === undefined ? undefined : lateness(result, part, metrics);
      const excluded = metrics[lost?.except ?? ""] ?? [];
      const rejected = isChance(result, metrics[lost?.count ?? ""])
        ? []
        : (metrics[lost?.metric ?? ""] ?? []).map((share, window) =>
            share === null ? null : share - (excluded[window] ?? 0),
          );
      return [
        {
          kind,
          part,
          name: withoutPlace(part),
          metric: available,
          isPartial: cause.some(isCause),
          full: ownLoad(kind.family === "services" ? withoutDowntime(full, metrics.callsRps) : full),
          lost: ownLoad(rejected),
          ...(late && { late }),
        },
      ];
    });
  });
}

/** A server that is stopped early in a window may have been busy for all of its few moments in it. Without any calls, that is no overload. */
const withoutDowntime = (full: Values, callsRps: Values = []): Values =>
  full.map((busy, window) =>
    callsRps[window] === 0 && (busy ?? 0) > FULL && (full[window - 1] ?? 1) < 1 / 2 && full[window + 1] === 0
      ? null
      : busy,
  );

/** Whether it is one set's share of a queue that also has a total. */
const isOfWhole = (part: string, family: Readonly<Record<string, unknown>>): boolean =>
  Object.hasOwn(family, withoutOwner(part)) && hasOwner(part);

/** Whether the part rejected so few simulated requests in the whole run that it may be chance. */
const isChance = ({ scale }: Result, counts: Values | undefined): boolean =>
  counts !== undefined &&
  counts.reduce<number>((sum, count) => sum + (count ?? 0), 0) < REPORTED_MIN * scale.k;

const lateness = (
  result: Result,
  part: string,
  { oldestAgeMs = [] }: Readonly<Record<string, Values>>,
): Values => {
  const lagMs = allowedLagMs(result, part).value;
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

/** Whether a part was saturated in a window, rejected work or was late. */
export function wasSaturated({ full, lost, late }: PartLoad, window: number): boolean {
  if (late !== undefined) return (late[window] ?? 0) > 1;
  return (full[window] ?? 0) > FULL || (lost[window] ?? 0) > REPORTED_SHARE_MIN;
}
