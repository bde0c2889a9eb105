import { groups } from "d3-array";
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
import { listText } from "../../result/text/listed.ts";
import {
  constant,
  dividedBy,
  joined,
  type Key,
  minus,
  msg,
  plainText,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { faultStatement, inRegionText, isOfPrimary, serversHitText } from "../first-screen/fault-words.ts";
import { approximateCountIn, countIn } from "../form/cells.ts";
import { inNumber } from "../run/count-text.ts";
import type { Moment } from "../run/finding.ts";
import { endOfFault } from "../run/impact-at-time.ts";
import { eventAt, moment } from "./moment.ts";

/**
 * The run's faults. Equal faults of several parts at the same time are one moment, and so are several faults of the same parts with the
 * same harm.
 */
export function faults(result: Result): Moment[] {
  const { incidents = [], timeline, clock } = result;
  const byFault = groups(
    incidents.map((incident, place) => ({
      ...incident,
      place,
      text: incidentText(result, incident),
    })),
    ({ text, atMs, untilMs }) => JSON.stringify([text, atMs, untilMs]),
  );
  const nameOf = (incident: Incident, equal: readonly Incident[]) =>
    `${serversHitText(result, incident, equal) ?? incident.part}${inRegionText(result, incident)}`;
  const faultsByPart = byFault.flatMap(([, equal]) => {
    const [first] = equal;
    const places = equal.map(({ place }) => place);
    const harm = joined(harmOf(result, places));
    return first === undefined
      ? []
      : [
          {
            first,
            harm,
            places,
            parts: equal.map(({ part }) => part),
            names: equal.map((one) => nameOf(one, equal)),
          },
        ];
  });
  const byParts = groups(faultsByPart, ({ first: { atMs, untilMs }, harm, names }) =>
    JSON.stringify([names, atMs, untilMs, plainText(harm)]),
  );
  const moments = byParts.flatMap(([, sameParts]) => {
    const [group] = sameParts;
    if (group === undefined) return [];
    const { first, harm, parts, names } = group;
    const at = sumAt(result, "incidents", first.place, "atMs");
    const lasts =
      first.updatedAfterMs === null
        ? ", not finished when the run ends"
        : first.updatedAfterMs === 0
          ? []
          : first.updatedAfterMs !== undefined
            ? msg` for ${withText(sumAt(result, "incidents", first.place, "updatedAfterMs"), durationText)}`
            : first.untilMs === null || first.untilMs > clock.endedMs
              ? msg`${hasTrait(first, "stops replica") ? " and stays down" : ""} until the end of the run`
              : msg` for ${withText(minus(sumAt(result, "incidents", first.place, "untilMs"), at), durationText)}`;
    const places = sameParts.flatMap((same) => same.places);
    const texts = sameParts.map(({ first: { text } }) => text);
    const { what: stated, size } =
      parts.length === 1
        ? statementOf(result, places)
        : {
            what: msg`${partsText(result, parts.length > NAMED_MAX ? parts : names)}: ${{ name: mergedText(texts) }}`,
            size: [],
          };
    const what = msg`${stated}${lasts}${size}${hasSpareServer(result, first) ? "; a second server starts first" : ""}`;
    return [
      {
        ...moment(result, at, "fault", what, harm, parts.join(", ")),
        incidents: places,
        until: endOfFault(result, first.place),
      },
    ];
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

/** Readers take a replica for a copy that only answers reads, so a primary has a text of its own. */
function incidentText(result: Result, incident: Incident): string {
  if (!isOfPrimary(result, incident)) return incident.text;
  const name = ownFaultName(result, incident);
  return name === "" ? "the primary crashed" : `the primary crashed (${name})`;
}

/** What the faults of one component do, and what follows their period: their size, and a name by which a budget refers to them. */
function statementOf(result: Result, places: readonly number[]): { what: Sentence; size: Sentence } {
  const incidents = places.flatMap((place) => result.incidents?.[place] ?? []);
  const all = incidents.map((incident) => faultStatement(result, incident));
  const statements = all.filter(({ what }, i) => all.findIndex((one) => one.what === what) === i);
  const size = all.flatMap((one) => one.size || []).join(", ");
  const name = incidents
    .map((incident) => ownFaultName(result, incident))
    .find((own) => scenarioList(result, "budgets").some(({ fault }) => fault === own));
  const clauses = statements.map(({ what, subject }, i) =>
    subject === statements[i - 1]?.subject ? what.replace(`${subject} `, "") : what,
  );
  return {
    what: [{ name: listText(clauses) }],
    size: msg`${size ? msg`: ${{ name: size }}` : []}${name ? msg` (fault “${{ name }}”)` : []}`,
  };
}

/** "consumers stopped and messages lost (wallet restarts)": a name that all texts end with stands once. */
function mergedText(texts: readonly string[]): string {
  const [name = ""] = / \([^()]*\)$/.exec(texts[0] ?? "") ?? [];
  if (name === "" || !texts.every((text) => text.endsWith(name))) return listText(texts);
  return `${listText(texts.map((text) => text.slice(0, -name.length)))}${name}`;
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

/** The total harm of the incidents at these indexes. */
function harmOf(result: Result, places: readonly number[]): Sentence[] {
  const { k } = result.scale;
  const sum = (...path: Key[]) => places.map((i) => sumAt(result, "incidents", i, ...path)).reduce(plus);
  const countedText = (count: SourcedNumber, words: string): Sentence[] =>
    count.value > 0 ? [msg`${approximateCountIn(result, count)} ${words}`] : [];
  const needed = sum("blast", "inside", "requests");
  const answered = dividedBy(sum("blast", "inside", "answered"), needed);
  const share = answered.value === 1 ? "all" : msg`${withText(answered, percentText)} of`;
  const requests = sum("touched", "requests");
  // A service may call a database several times for one request, and a client may try several times.
  const noun =
    Object.keys(result.services ?? {}).length > 0 ? "calls" : hasPackets(result) ? "requests" : "attempts";
  return [
    ...(needed.value / k >= REPORTED_MIN
      ? [msg`${share} ${countIn(result, needed, countText)} ${noun} that needed this component succeeded`]
      : requests.value > 0
        ? [msg`calls of ${countIn(result, requests, countText)} ${inNumber(requests, ["requests"])} failed`]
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
