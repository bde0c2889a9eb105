import { groups, max, sort } from "d3-array";
import { olderFaultPeriods } from "../../result/derived/fault-periods.ts";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { oncePer } from "../../result/once-per.ts";
import type { FaultImpact, FaultPeriod, ObservedCount, Result } from "../../result/result.ts";
import { constant, plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { type FaultGroup, faultGroupsOf, incidentsOf } from "../first-screen/fault-groups.ts";

/** One kind of impact in the period of some faults. Only a run without these faults proves that they caused it. */
export interface Observation extends Pick<FaultPeriod, "fromMs" | "toMs" | "mostOverMs"> {
  readonly kind: ObservedCount["kind"];
  /** The faults with which the period begins. */
  readonly faults: readonly FaultGroup[];
  /** The numbers of earlier faults that had not ended by then. */
  readonly ongoing: readonly number[];
  readonly count: SourcedNumber;
  /** Its queue, or its only request type. */
  readonly of: string | undefined;
  /** The counts by request type, the largest first. */
  readonly parts: readonly { readonly of: string; readonly count: SourcedNumber }[];
  /** The count of the ten seconds before the period, unless it is negligible. */
  readonly before?: SourcedNumber;
}

/** The most severe first. */
export const OBSERVED_KINDS: readonly Observation["kind"][] = [
  "unanswered",
  "unseen",
  "late",
  "stale",
  "slow",
  "degraded",
];

/** Less than this share of a count is negligible. */
const SHARE_MIN = 0.05;

/** At a coarse scale, a few simulated requests may be chance, and so may a few slow responses. */
const isFew = ({ scale: { k } }: Result, kind: string, count: number): boolean =>
  (k > 1 || kind === "slow") && count < REPORTED_MIN * k;

/** What was observed during the faults of a run. */
export const observationsOf = oncePer((result: Result): readonly Observation[] => {
  const all = faultGroupsOf(result);
  const periods = result.faultPeriods ?? olderFaultPeriods(result);
  const entries = periods.flatMap((period, p) =>
    period.counts.map((one, c) => {
      const read = (member: "count" | "before") =>
        result.faultPeriods ? sumAt(result, "faultPeriods", p, "counts", c, member) : constant(one[member]);
      return { ...period, kind: one.kind, of: one.of ?? "", count: read("count"), before: read("before") };
    }),
  );
  const ranked = sort(
    entries,
    ({ fromMs }) => fromMs,
    ({ kind }) => OBSERVED_KINDS.indexOf(kind),
    ({ count }) => -count.value,
  );
  return groups(ranked, ({ fromMs, kind, of }) => [fromMs, kind, kind === "late" && of].join()).flatMap(
    ([, parts]) => {
      const [{ kind, of, fromMs, mostOverMs }] = parts as [(typeof parts)[number]];
      const toMs = max(parts, (part) => part.toMs) ?? fromMs;
      const count = parts.map((part) => part.count).reduce(plus);
      const before = parts.map((part) => part.before).reduce(plus);
      const faults = all.filter(({ places }) =>
        parts.some((part) => part.incidents.some((at) => places.includes(at))),
      );
      const isMuchOfRun =
        kind === "unanswered" && count.value >= SHARE_MIN * unansweredRequests(result).value;
      if ((isFew(result, kind, count.value) && !isMuchOfRun) || faults.length === 0) return [];
      const isOngoing = (fault: FaultGroup) =>
        !faults.includes(fault) &&
        fault.atMs < fromMs &&
        fromMs < (fault.untilMs ?? Number.POSITIVE_INFINITY);
      return {
        kind,
        faults,
        fromMs,
        toMs,
        count,
        parts,
        ongoing: all.flatMap((fault, i) => (isOngoing(fault) ? i + 1 : [])),
        of: of !== "" && parts.every((part) => part.of === of) ? of : undefined,
        ...(kind === "slow" && { mostOverMs }),
        ...((before.value * (toMs - fromMs)) / LOSS_WINDOW_MS >= SHARE_MIN * count.value && { before }),
      };
    },
  );
});

/** The requests still succeeded, with current data. */
const isMild = ({ kind }: Observation): boolean => kind === "slow" || kind === "degraded";

/** For places with little room: mild observations only of faults with no worse ones. */
export function mainObservationsOf(result: Result): Observation[] {
  const all = observationsOf(result);
  return all.filter(
    (one) => !isMild(one) || all.every((other) => other.fromMs !== one.fromMs || isMild(other)),
  );
}

export const observedDuring = (result: Result, { places }: FaultGroup): Observation[] =>
  observationsOf(result).filter(({ faults }) => faults.some((fault) => fault.places[0] === places[0]));

/** The run's estimate of the requests or messages that a fault affected. Faults of one group count the same ones. */
export function estimatedImpact(result: Result, fault: FaultGroup, kind?: FaultImpact["kind"]): number {
  const impacts = incidentsOf(result, fault).flatMap(({ harm: impact = [], unanswered = [] }) =>
    [impact, unanswered].flat(),
  );
  return (
    max(impacts, (impact) =>
      impact.kind === (kind ?? impact.kind) && !isFew(result, impact.kind, impact.count) ? impact.count : 0,
    ) ?? 0
  );
}

/** When the fault at this index ended, or a rolling update had replaced all servers; undefined if that was not within the run. */
export function endOfFault(result: Result, place: number): SourcedNumber | undefined {
  const { untilMs = null, updatedAfterMs } = result.incidents?.[place] ?? {};
  const at = (name: string) => sumAt(result, "incidents", place, name);
  if (updatedAfterMs != null) return plus(at("atMs"), at("updatedAfterMs"));
  return untilMs === null ? undefined : at("untilMs");
}
