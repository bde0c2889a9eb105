import { greatest } from "d3-array";
import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { incidentsOf } from "../../../findings/first-screen/fault-groups.ts";
import { isDuring } from "../../../findings/form/reactions.ts";
import { count } from "../../../findings/run/count-text.ts";
import { estimatedImpact } from "../../../findings/run/impact-at-time.ts";
import type { Incident, Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { constant, type FormattedNumber, type Sentence } from "../../../result/text/message.ts";
import { extentOf } from "../columns.ts";
import type { Fact } from "../strip.ts";

/** A fault, and the time until the system reacted to it. */
export interface Reaction {
  readonly fault: FaultGroup;
  readonly after: FormattedNumber | undefined;
}

export const faultsWith = (
  result: Result,
  faults: readonly FaultGroup[],
  isHit: (incident: Incident) => boolean,
): FaultGroup[] => faults.filter((fault) => incidentsOf(result, fault).some(isHit));

/** The newest fault that was in effect at each of some times. */
export const faultsAt = (faults: readonly FaultGroup[], timesMs: readonly number[]): FaultGroup[] => [
  ...new Set(timesMs.flatMap((ms) => faults.findLast((fault) => isDuring(fault, ms)) ?? [])),
];

/** The faults that may reach a database: all but those of other services, partners and queues. */
export const faultsNear = (result: Result, faults: readonly FaultGroup[], database: string): FaultGroup[] =>
  faultsWith(
    result,
    faults,
    ({ part }) =>
      part === database || ![result.services, result.partners, result.books].some((parts) => parts?.[part]),
  );

/** A fault that hurt nobody needed no reaction. Older results have no `impact`, only the requests with a failed call. */
export const isNotable = (result: Result, { fault, after }: Reaction): boolean =>
  after !== undefined ||
  estimatedImpact(result, fault) > 0 ||
  incidentsOf(result, fault).some(
    ({ harm: impact, touched }) => impact === undefined && touched.requests > 0,
  );

/** The time of the slowest reaction, or a red "never". Undefined without faults. */
export function slowestOf(
  reactions: readonly Reaction[],
  words: { until: Sentence; never: Sentence },
): Fact | undefined {
  const slowest = greatest(reactions, ({ after }) => after?.value ?? Number.POSITIVE_INFINITY);
  if (slowest === undefined) return undefined;
  const faults = reactions.length > 1 ? [slowest.fault] : [];
  return slowest.after === undefined
    ? { value: "never", tone: "lost", what: words.never, faults }
    : { value: slowest.after, tone: "served", what: words.until, faults };
}

/** The figure of a mechanism that acted without a fault: "3 times". */
export const timesFact = (times: number, what: string): Fact => ({
  value: count(constant(times)),
  tone: "late",
  what: [`${times === 1 ? "time" : "times"} ${what}`],
});

/** The periods from each fault until its reaction. */
export const gapsOf = (reactions: readonly Reaction[]): Span[] =>
  reactions.flatMap(({ fault: { atMs }, after }) =>
    after ? { fromMs: atMs, toMs: atMs + after.value } : [],
  );

/** From the first to the last start of some faults and periods. */
export const startsOf = (faults: readonly FaultGroup[], periods: readonly Span[]): Span =>
  extentOf(
    [...faults.map(({ atMs }) => atMs), ...periods.map(({ fromMs }) => fromMs)].map((ms) => ({
      fromMs: ms,
      toMs: ms,
    })),
  );
