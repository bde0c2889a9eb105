import { groups, max, sort } from "d3-array";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { oncePer } from "../../result/once-per.ts";
import type { FaultImpact, FaultPeriod, ObservedCount, Result } from "../../result/result.ts";
import { plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";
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
  /** For late messages: the sets whose queues had them. Empty if the result names none. */
  readonly sets: readonly string[];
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

/** One count of a fault period: one kind of impact on one request type or queue (`of`, which is empty if the result names none). */
interface Entry extends FaultPeriod {
  readonly kind: Observation["kind"];
  readonly of: string;
  readonly count: SourcedNumber;
  readonly before: SourcedNumber;
  readonly sets: readonly string[];
}

/** What was observed during the faults of a run, in order of time. Request types are added up, but each late queue is listed apart. */
export const observationsOf = oncePer((result: Result): readonly Observation[] => {
  const entries = sort(
    entriesOf(result),
    ({ fromMs }) => fromMs,
    ({ kind }) => OBSERVED_KINDS.indexOf(kind),
    ({ count }) => -count.value,
  );
  return groups(entries, ({ fromMs, kind, of }) => [fromMs, kind, kind === "late" ? of : ""].join())
    .map(([, sameKind]) => observationOf(result, sameKind))
    .filter((observation) => observation.faults.length > 0 && isNotable(result, observation));
});

function entriesOf(result: Result): Entry[] {
  return (result.faultPeriods ?? []).flatMap((period, periodIndex) =>
    period.counts.map((observed, index) => {
      const read = (member: "count" | "before") =>
        sumAt(result, "faultPeriods", periodIndex, "counts", index, member);
      const { kind, of, sets = [] } = observed;
      return { ...period, kind, of: of ?? "", sets, count: read("count"), before: read("before") };
    }),
  );
}

/** Adds up entries that have the same start and kind. */
function observationOf(result: Result, entries: readonly Entry[]): Observation {
  const { kind, of, fromMs, mostOverMs } = entries[0] as Entry;
  const toMs = max(entries, (entry) => entry.toMs) ?? fromMs;
  const count = entries.map((entry) => entry.count).reduce(plus);
  const allFaults = faultGroupsOf(result);
  const incidents = entries.flatMap((entry) => entry.incidents);
  const faults = allFaults.filter(({ places }) => places.some((place) => incidents.includes(place)));
  const ongoing = allFaults
    .filter((fault) => !faults.includes(fault))
    .filter(({ atMs, untilMs }) => atMs < fromMs && (untilMs === null || fromMs < untilMs))
    .map((fault) => allFaults.indexOf(fault) + 1);
  const hasOneSubject = of !== "" && entries.every((entry) => entry.of === of);
  let observation: Observation = {
    kind,
    faults,
    fromMs,
    toMs,
    count,
    parts: entries,
    ongoing,
    sets: entries.flatMap((entry) => entry.sets),
    of: hasOneSubject ? of : undefined,
  };
  if (kind === "slow") observation = { ...observation, mostOverMs };

  const before = entries.map((entry) => entry.before).reduce(plus);
  const countAtEarlierRate = (before.value * (toMs - fromMs)) / LOSS_WINDOW_MS;
  return countAtEarlierRate >= SHARE_MIN * count.value ? { ...observation, before } : observation;
}

/** Even a few errors are notable if the run has few others. */
function isNotable(result: Result, { kind, count }: Observation): boolean {
  if (!isFew(result, kind, count.value)) return true;
  return kind === "unanswered" && count.value >= SHARE_MIN * unansweredRequests(result).value;
}

/** The requests still succeeded, with current data. */
const isMild = ({ kind }: Observation): boolean => kind === "slow" || kind === "degraded";

/** For places with little room: mild observations only of faults with no worse ones. */
export function mainObservationsOf(result: Result): Observation[] {
  const observations = observationsOf(result);
  const hasSevereAt = (fromMs: number) =>
    observations.some((other) => other.fromMs === fromMs && !isMild(other));
  return observations.filter((observation) => !isMild(observation) || !hasSevereAt(observation.fromMs));
}

export const observedDuring = (result: Result, { places }: FaultGroup): Observation[] =>
  observationsOf(result).filter(({ faults }) => faults.some((fault) => fault.places[0] === places[0]));

/** The run's estimate of the requests or messages that a fault affected. Faults of one group count the same ones. */
export function estimatedImpact(result: Result, fault: FaultGroup, kind?: FaultImpact["kind"]): number {
  const impacts = incidentsOf(result, fault)
    .flatMap(({ harm: impact = [], unanswered = [] }) => [impact, unanswered].flat())
    .filter((impact) => kind === undefined || impact.kind === kind)
    .filter((impact) => !isFew(result, impact.kind, impact.count));
  return max(impacts, ({ count }) => count) ?? 0;
}

/** When the fault at this index ended, or a rolling update had replaced all servers; undefined if that was not within the run. */
export function endOfFault(result: Result, place: number): SourcedNumber | undefined {
  const { untilMs = null, updatedAfterMs } = result.incidents?.[place] ?? {};
  const at = (name: "atMs" | "untilMs" | "updatedAfterMs") => sumAt(result, "incidents", place, name);
  if (updatedAfterMs != null) return plus(at("atMs"), at("updatedAfterMs"));
  return untilMs === null ? undefined : at("untilMs");
}
