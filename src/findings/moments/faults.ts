import { greatest, groups } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { faultKeysOf } from "../../result/json/older-incidents.ts";
import { ownFaultName } from "../../result/json/older-members.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import { serversOf } from "../../result/servers.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  joined,
  type Key,
  minus,
  msg,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { faultGroupsOf, groupStatement, incidentsOf } from "../first-screen/fault-groups.ts";
import { approximateCountIn, countIn } from "../form/cells.ts";
import { singularOrPlural } from "../run/count-text.ts";
import { endOfFault } from "../run/impact-at-time.ts";
import { eventAt, type Moment, moment } from "./moment.ts";

/** A moment for each group of faults. */
export function faults(result: Result): Moment[] {
  const { incidents = [], timeline } = result;
  const moments = faultGroupsOf(result).map((group): Moment => {
    const { places } = group;
    const own = incidentsOf(result, group);
    // Rolling updates that begin together may end at different times.
    const last =
      greatest(places, (place) => endOfFault(result, place)?.value ?? Number.POSITIVE_INFINITY) ?? 0;
    const { what, size } = groupStatement(result, group);
    const name = own
      .map((incident) => ownFaultName(result, incident))
      .find((called) => scenarioList(result, "budgets").some(({ fault }) => fault === called));
    const spare = own.some((incident) => hasSpareServer(result, incident))
      ? "; a second server starts first"
      : "";
    const text = msg`${{ name: what }}${durationOf(result, last)}${size ? msg`: ${{ name: size }}` : []}${name ? msg` (fault “${{ name }}”)` : []}${spare}`;
    const parts = [...new Set(own.map(({ part }) => part))].join(", ");
    return {
      ...moment(
        result,
        sumAt(result, "incidents", last, "atMs"),
        "fault",
        text,
        joined(impactTexts(result, places)),
        parts,
      ),
      incidents: places,
      until: endOfFault(result, last),
    };
  });
  // Older results have no incidents.
  const others = timeline.flatMap(({ kind, atMs, part, text }, i) => {
    const isKnown = incidents.some(
      (incident) => incident.part === part && Math.abs(incident.atMs - atMs) < 1,
    );
    const what = msg`${{ name: part }}: ${{ name: text }}`;
    return kind !== "fault" || isKnown ? [] : [moment(result, eventAt(result, i), "fault", what, [], part)];
  });
  return [...moments, ...others];
}

/** " for 30 s", " until the end of the run"; empty for a restart that takes no time. */
function durationOf(result: Result, place: number): Sentence {
  const incident = result.incidents?.[place] as Incident;
  const { updatedAfterMs, untilMs } = incident;
  const time = (name: string) => sumAt(result, "incidents", place, name);
  if (updatedAfterMs === null) return [", not finished when the run ends"];
  if (updatedAfterMs === 0) return [];
  if (updatedAfterMs !== undefined) return msg` for ${withText(time("updatedAfterMs"), durationText)}`;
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

/** Figures of what happened to the messages of a queue after a fault. */
const FATES: readonly (readonly [count: string, what: string])[] = [
  ["lost", "messages were lost"],
  ["expired", "of them expired"],
  ["unconfirmed", "publications were not confirmed"],
  ["writtenTwice", "messages were processed twice"],
  ["duplicatesStopped", "duplicates were discarded"],
  ["redelivered", "messages were redelivered"],
  ["byReconciliation", "messages were recovered by reconciliation"],
];

/** What a fault did to the messages of its queue. Empty for several faults, whose effects cannot be separated. */
function fatesOf(result: Result, queue: string): Sentence[] {
  const book = result.books?.[queue];
  if (book === undefined || result.incidents?.filter(({ part }) => part === queue).length !== 1) return [];
  return FATES.flatMap(([count, what]) => {
    const figure = sumAt(result, "books", queue, count);
    return figure.value === 0 ? [] : [msg`${countIn(result, figure, roundedCountText)} ${what}`];
  });
}

/** The total impact of the incidents at these indexes. */
function impactTexts(result: Result, places: readonly number[]): Sentence[] {
  const { k } = result.scale;
  // Simultaneous faults of one part count the same requests.
  const counted = groups(places, (place) => result.incidents?.[place]?.part).flatMap(
    ([, [first]]) => first ?? [],
  );
  const sum = (...path: Key[]) => counted.map((i) => sumAt(result, "incidents", i, ...path)).reduce(plus);
  const countedText = (count: SourcedNumber, words: string): Sentence[] =>
    count.value > 0 ? [msg`${approximateCountIn(result, count)} ${words}`] : [];
  const needed = sum("blast", "inside", "requests");
  const answered = dividedBy(sum("blast", "inside", "answered"), needed);
  const share = answered.value === 1 ? "all" : msg`${withText(answered, percentText)} of`;
  const requests = sum("touched", "requests");
  // A service may call a database several times for one request, and a client may try several times.
  const noun =
    Object.keys(result.services ?? {}).length > 0 ? "calls" : hasPackets(result) ? "requests" : "attempts";
  // The count covers the whole set, also if only its database failed.
  const isOfSets = places.some((place) => result.incidents?.[place]?.blast?.theory);
  const needs = isOfSets ? "any component of an affected set" : "this component";
  return [
    ...(needed.value / k >= REPORTED_MIN
      ? [msg`${share} ${countIn(result, needed, countText)} ${noun} that needed ${needs} succeeded`]
      : requests.value > 0
        ? [
            msg`calls of ${countIn(result, requests, countText)} ${singularOrPlural(requests, ["requests"])} failed`,
          ]
        : []),
    ...countedText(sum("blast", "inside", "later"), "requests were told to try later"),
    ...countedText(
      sum("touched", "attemptsWithoutAccess"),
      "attempts were sent to access servers that were down",
    ),
    ...countedText(sum("touched", "messagesLost"), "messages were lost on its links"),
    ...(places.length === 1 ? fatesOf(result, result.incidents?.[places[0] as number]?.part ?? "") : []),
  ];
}

/** By default, the update of an only server starts a second one before it stops the first one. Not every platform does. */
function hasSpareServer(result: Result, incident: Incident): boolean {
  const { batches, maxUnavailable } = faultKeysOf(result, incident);
  return (
    incident.updatedAfterMs !== undefined &&
    serversOf(result, incident.part).count === 1 &&
    (batches ?? maxUnavailable) === undefined
  );
}
