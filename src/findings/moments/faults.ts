import { greatest, groups } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { faultKeysOf, scenarioList } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import { serversOf } from "../../result/servers.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  joined,
  minus,
  msg,
  type PathIn,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { type FaultGroup, faultGroupsOf, groupStatement, incidentsOf } from "../first-screen/fault-groups.ts";
import { approximateCountIn, countIn } from "../form/cells.ts";
import { singularOrPlural } from "../run/count-text.ts";
import { endOfFault } from "../run/impact-at-time.ts";
import { eventAt, type Moment, moment } from "./moment.ts";

/** A timeline entry for each group of faults. `result.incidents` has a record of each fault, with its impact. */
export const faults = (result: Result): Moment[] => [
  ...faultGroupsOf(result).map((group) => groupMoment(result, group)),
  ...faultsWithoutIncident(result),
];

function groupMoment(result: Result, group: FaultGroup): Moment {
  const { places: indexes } = group;
  const incidents = incidentsOf(result, group);
  // Rolling updates that begin together may end at different times.
  const last =
    greatest(indexes, (index) => endOfFault(result, index)?.value ?? Number.POSITIVE_INFINITY) ?? 0;
  const { what, size } = groupStatement(result, group);
  const nameInBudget = incidents
    .map(({ name }) => name)
    .find((name) => scenarioList(result, "budgets").some(({ fault }) => fault === name));

  let text = msg`${{ name: what }}${durationOf(result, last)}`;
  if (size) text = msg`${text}: ${{ name: size }}`;
  if (nameInBudget) text = msg`${text} (fault “${{ name: nameInBudget }}”)`;
  if (incidents.some((incident) => hasSpareServer(result, incident)))
    text = msg`${text}; a second server starts first`;

  const at = sumAt(result, "incidents", last, "atMs");
  const components = [...new Set(incidents.map(({ part }) => part))].join(", ");
  const entry = moment(result, at, "fault", text, joined(impactTexts(result, indexes)), components);
  return { ...entry, incidents: indexes, until: endOfFault(result, last) };
}

/** Older results have faults only as events of the timeline. */
function faultsWithoutIncident(result: Result): Moment[] {
  const { incidents = [], timeline } = result;
  const moments: Moment[] = [];
  for (const [index, { kind, atMs, part, text }] of timeline.entries()) {
    if (kind !== "fault") continue;
    if (incidents.some((incident) => incident.part === part && Math.abs(incident.atMs - atMs) < 1)) continue;
    moments.push(
      moment(result, eventAt(result, index), "fault", msg`${{ name: part }}: ${{ name: text }}`, [], part),
    );
  }
  return moments;
}

/** " for 30 s", " until the end of the run"; empty for a restart that takes no time. */
function durationOf(result: Result, index: number): Sentence {
  const incident = result.incidents?.[index] as Incident;
  const { updatedAfterMs, untilMs } = incident;
  const time = (...path: PathIn<Incident>) => sumAt(result, "incidents", index, ...path);
  const isRollingUpdate = updatedAfterMs !== undefined;
  if (isRollingUpdate) {
    if (updatedAfterMs === null) return [", not finished when the run ends"];
    return updatedAfterMs === 0 ? [] : msg` for ${withText(time("updatedAfterMs"), durationText)}`;
  }
  if (untilMs === null || untilMs > result.clock.endedMs)
    return [`${hasTrait(incident, "stops replica") ? " and stays down" : ""} until the end of the run`];
  return msg` for ${withText(minus(time("untilMs"), time("atMs")), durationText)}`;
}

/** Maximum number of parts to name. More are counted. */
const NAMED_MAX = 3;

/** "set-07", "set-00 and set-02", "24 sets". */
export function partsText({ series }: Result, parts: readonly string[]): Sentence {
  if (parts.length <= NAMED_MAX)
    return [{ name: [...new Set(parts)].join(", ").replace(/, ([^,]*)$/, " and $1") }];
  const kind = PART_KINDS.find(({ family }) => parts.every((part) => part in (series.parts[family] ?? {})));
  return msg`${withText(constant(parts.length), countText)} ${kind?.many ?? "components"}`;
}

/** What can happen to the messages of a queue after a fault, by the count in `books`. */
const FATES = {
  lost: "messages were lost",
  expired: "of them expired",
  unconfirmed: "publications were not confirmed",
  writtenTwice: "messages were processed twice",
  duplicatesStopped: "duplicates were discarded",
  redelivered: "messages were redelivered",
  byReconciliation: "messages were recovered by reconciliation",
};

/** What a fault did to the messages of its queue. Empty for several faults, whose effects cannot be separated. */
function fatesOf(result: Result, indexes: readonly number[]): Sentence[] {
  const { incidents = [], books } = result;
  const queue = incidents.find((_, index) => indexes.includes(index))?.part;
  if (indexes.length !== 1 || queue === undefined || books?.[queue] === undefined) return [];
  if (incidents.filter(({ part }) => part === queue).length !== 1) return [];
  return (Object.keys(FATES) as (keyof typeof FATES)[])
    .map((member) => ({ count: sumAt(result, "books", queue, member), words: FATES[member] }))
    .filter(({ count }) => count.value !== 0)
    .map(({ count, words }) => msg`${countIn(result, count, roundedCountText)} ${words}`);
}

/** The total impact of the incidents at these indexes. */
function impactTexts(result: Result, indexes: readonly number[]): Sentence[] {
  const countedText = (words: string, ...path: PathIn<Incident>): Sentence[] => {
    const count = totalOf(result, indexes, ...path);
    return count.value > 0 ? [msg`${approximateCountIn(result, count)} ${words}`] : [];
  };
  return [
    ...successTexts(result, indexes),
    ...countedText("requests were told to try later", "blast", "inside", "later"),
    ...countedText("attempts were sent to access servers that were down", "touched", "attemptsWithoutAccess"),
    ...countedText("messages were lost on its links", "touched", "messagesLost"),
    ...fatesOf(result, indexes),
  ];
}

/** The share of the requests that needed a faulty component and still succeeded. If these are too few for a share, the number that failed. */
function successTexts(result: Result, indexes: readonly number[]): Sentence[] {
  const dependent = totalOf(result, indexes, "blast", "inside", "requests");
  if (dependent.value / result.scale.k < REPORTED_MIN) {
    const failed = totalOf(result, indexes, "touched", "requests");
    if (failed.value === 0) return [];
    return [
      msg`calls of ${countIn(result, failed, countText)} ${singularOrPlural(failed, ["requests"])} failed`,
    ];
  }
  const successRate = dividedBy(totalOf(result, indexes, "blast", "inside", "answered"), dependent);
  const share = successRate.value === 1 ? "all" : msg`${withText(successRate, percentText)} of`;
  // The count covers the whole set, also if only its database failed.
  const isOfSets = indexes.some((index) => result.incidents?.[index]?.blast?.theory);
  const component = isOfSets ? "any component of an affected set" : "this component";
  return [
    msg`${share} ${countIn(result, dependent, countText)} ${countedNoun(result)} that needed ${component} succeeded`,
  ];
}

/** A service may call a database several times for one request, and a client may try several times. */
function countedNoun(result: Result): string {
  if (Object.keys(result.services ?? {}).length > 0) return "calls";
  return hasPackets(result) ? "requests" : "attempts";
}

/** Adds up a count of some incidents. Simultaneous faults of one component count the same requests, so only the first is taken. */
const totalOf = (result: Result, indexes: readonly number[], ...path: PathIn<Incident>): SourcedNumber =>
  groups(indexes, (index) => result.incidents?.[index]?.part)
    .map(([, [first = 0]]) => sumAt(result, "incidents", first, ...path))
    .reduce(plus);

/** By default, the update of an only server starts a second one before it stops the first one. Not every platform does. */
function hasSpareServer(result: Result, incident: Incident): boolean {
  const { batches, maxUnavailable } = faultKeysOf(result, incident);
  return (
    incident.updatedAfterMs !== undefined &&
    serversOf(result, incident.part).count === 1 &&
    (batches ?? maxUnavailable) === undefined
  );
}
