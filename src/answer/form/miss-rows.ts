import { groups, sort } from "d3-array";
import { timeOfDay } from "../../result/clock-text.ts";
import { limitText } from "../../result/figure-text.ts";
import type { Line } from "../../result/form.ts";
import { plainText } from "../../result/message.ts";
import {
  type FullParts,
  MISS_LABELS,
  type MissPeriod,
  type MissRow,
  rowsKey,
  rowText,
} from "../../result/miss.ts";
import { durationText, percentText, rateText, wholeText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { customStep } from "../../result/steps.ts";
import { LOST_AT } from "../findings/moments/lost-at.ts";
import { type FaultGroup, faultGroupOf, faultGroupsOf } from "../first/fault-groups.ts";
import { usedOf } from "../first/goal-words.ts";
import { databaseWords, familyWord, partLabel, regionName, requestNoun } from "../first/words.ts";
import { present } from "./cells.ts";
import { goalFigure } from "./what-if.ts";

/** A row, with the fault that it names. */
export type RowWithFault = MissRow & { readonly fault?: FaultGroup };

/** Maximum number of faults that a period names, and of goals whose rows a terminal shows. */
const [FAULTS_MAX, GOALS_MAX] = [5, 3];
/** A smaller share of refused requests is left out. */
const NOTABLE = 0.01;

const percent = (share: number): string => percentText(share, 2);

/** The missed goals that have rows or a curve, the furthest from its limit first. Older results have none. */
export const goalsWithMiss = ({ goals = [] }: Result): Goal[] =>
  sort(
    goals.filter(({ isKept, miss }) => isKept === false && miss !== undefined),
    (goal) => -(usedOf(goal) ?? 0),
  );

/** When, for whom and where a run missed a goal, in words. Every medium shows these rows. */
export function missRows(result: Result, { miss }: Goal): RowWithFault[] {
  return (miss?.periods ?? []).flatMap(({ when, who = [], full = [], noConnection, behind, lost, faults }) =>
    present<RowWithFault>([
      when && whenRow(result, when, miss?.curve?.better),
      ...who.map((one) => whoRow(result, one)),
      ...full.map((parts) => fullRow(result, parts, when?.requests === undefined)),
      noConnection && noConnectionRow(result, noConnection),
      behind && behindRow(result, behind),
      lost && lostRow(result, lost),
      ...brokenRows(result, faults, when),
      ...refusedPromotionRows(result, faults, when),
    ]),
  );
}

/** Each missed goal with its figure, and its rows below it. Goals with the same rows share them. */
export function missLines(result: Result): Line[] {
  const all = goalsWithMiss(result).map((goal) => ({ goal, rows: missRows(result, goal) }));
  const shown = all.filter(({ rows }) => rows.length > 0);
  return groups(shown, ({ rows }) => rowsKey(rows)).flatMap(([, alike], i): Line[] => {
    const line = { question: "what" as const, isDetail: i >= GOALS_MAX };
    const goals = alike.map(({ goal }) => goal.id);
    return [
      ...alike.map(({ goal }): Line => {
        const text = `“${goal.id}”: ${goalFigure(goal, goal.value)}, needs ${limitText(goal.max, goal.min, goal.unit)}`;
        return { ...line, goals: [goal.id], kind: "miss", label: "Goal", text };
      }),
      ...(alike[0]?.rows ?? []).map(
        (row): Line => ({ ...line, goals, kind: row.kind, label: MISS_LABELS[row.kind], text: rowText(row) }),
      ),
    ];
  });
}

export const isMissRow = ({ kind }: Line): boolean => Object.hasOwn(MISS_LABELS, kind);

/** Whether a line names the part at which a goal was missed. */
export const namesPart = ({ kind }: Line): boolean => kind === "full" || kind === "behind";

function whenRow(
  { clock }: Result,
  { fromMs, toMs, isOnAndOff, requests }: NonNullable<MissPeriod["when"]>,
  better: "less" | "more" = "less",
): MissRow {
  const isToTheEnd = toMs >= (requests === undefined ? clock.endedMs : clock.toMs);
  const until = isToTheEnd ? "the end" : timeOfDay(clock.start, toMs);
  return {
    kind: "when",
    what: `${timeOfDay(clock.start, fromMs)} to ${until}${isOnAndOff ? ", on and off" : ""}`,
    detail:
      requests === undefined
        ? `${better === "less" ? "above" : "below"} the limit`
        : `${percent(requests.ofMiss)} of the miss; ${percent(requests.badShare)} of ${rateText(requests.rps, 2)} affected`,
  };
}

function whoRow(result: Result, who: NonNullable<MissPeriod["who"]>[number]): MissRow {
  const { by, name, ofMiss, ofRequests } = who;
  const users = name.includes("/") ? partLabel(result, name) : regionName(result, name);
  return {
    kind: "who",
    what: by === "users" ? users : plainText(requestNoun(result, customStep(name))),
    detail: `${percent(ofMiss)} of the miss, ${percent(ofRequests)} of the requests`,
  };
}

/** @param isPeak whether the figure is the highest one, and no mean */
function fullRow(result: Result, full: FullParts, isPeak: boolean): MissRow {
  const { family, metric, parts, of, busy, refused, waitsFor } = full;
  const kind = PART_KINDS.find((one) => one.family === family && one.metric === metric);
  const what = fullName(result, full);
  const resource = kind?.what === undefined || what.includes(kind.what) ? "" : `${kind.what} `;
  const detail = present([
    parts.length > 1 &&
      parts.length < of &&
      `${parts.length} of ${of} ${family === "services" ? "shards" : kind?.many}`,
    `${resource}${isPeak ? "up to " : ""}${percent(Math.round(100 * busy) / 100)} ${kind?.used ?? "busy"}`,
    refused > NOTABLE && `${percent(refused)} ${family === "carriers" ? "dropped" : "refused"}`,
    waitsFor !== undefined && `waits for ${partLabel(result, waitsFor)}`,
  ]);
  return { kind: "full", what, detail: detail.join(", ") };
}

function fullName(result: Result, { family, parts: [part = "", ...others], of, region }: FullParts): string {
  const isAll = others.length > 0 || of === 1;
  const place =
    region === undefined || scenarioList(result, "regions").length < 2
      ? ""
      : ` in ${regionName(result, region)}`;
  if (family === "clusters" && region !== undefined && isAll) return `${familyWord(result, family)}${place}`;
  if (family === "clusters") return `access servers of ${part}`;
  if (family === "calls") return `pool from ${partLabel(result, part)}`;
  if (others.length === 0) return partLabel(result, part);
  return `${familyWord(result, family) ?? partLabel(result, part.split(":")[0] ?? "")}${place}`;
}

function noConnectionRow(result: Result, { part, share }: NonNullable<MissPeriod["noConnection"]>): MissRow {
  const limit = scenarioValue(result, "services", part.split(":")[0] ?? "", "maxConnections");
  const detail = `limit of ${wholeText(Number(limit))} connections, ${percent(share)} of calls got none`;
  return { kind: "full", what: partLabel(result, part), detail };
}

function behindRow(result: Result, { family, part, maxMs }: NonNullable<MissPeriod["behind"]>): MissRow {
  const [owner = "", name = ""] = part.split("/");
  const isOnlySet = Object.keys(result.series.parts.sets ?? {}).length < 2;
  const replica = result.databases?.[owner]
    ? `replica of ${partLabel(result, owner)} in ${name}`
    : `replica ${name} of ${databaseWords(result, owner)}`;
  const queue = `queue ${partLabel(result, name)}${isOnlySet ? "" : ` in ${owner}`}`;
  return {
    kind: "behind",
    what: family === "queues" ? queue : replica,
    detail: `up to ${durationText(maxMs)}`,
  };
}

function lostRow(result: Result, { by, name, share }: NonNullable<MissPeriod["lost"]>): MissRow {
  if (by === "call")
    return {
      kind: "lostAt",
      what: `calls from ${partLabel(result, name)}`,
      detail: `${percent(share)} fail`,
    };
  const reason = plainText(LOST_AT[name]?.text ?? ["Users give up waiting"]);
  const what = `${reason.charAt(0).toLowerCase()}${reason.slice(1)}`;
  return { kind: "lostAt", what, detail: `${percent(share)} of the losses` };
}

function brokenRows(result: Result, places: readonly number[], period: Span | undefined): RowWithFault[] {
  // Faults that begin together form a group, even if only some of them can reach the budget.
  const faults = faultGroupsOf(result).flatMap((group) => {
    const own = group.places.filter((place) => places.includes(place));
    if (own.length === 0) return [];
    return [own.length === group.places.length ? group : faultGroupOf(result, own)];
  });
  const rows = faults.map(
    (fault): RowWithFault => ({
      kind: "broken",
      what: fault.text,
      detail: timeOf(result, fault, period),
      fault,
    }),
  );
  if (rows.length <= FAULTS_MAX) return rows;
  const named = FAULTS_MAX - 1;
  return [
    ...rows.slice(0, named),
    { kind: "broken", what: `${rows.length - named} more faults`, detail: "" },
  ];
}

/** The promotions that a rule refused during the faults of a period, unless a replica had taken over before the period. */
function refusedPromotionRows(
  result: Result,
  places: readonly number[],
  period: Span | undefined,
): MissRow[] {
  const { timeline, incidents = [], clock } = result;
  const { fromMs = 0, toMs = clock.endedMs } = period ?? {};
  const faults = incidents.filter((_, place) => places.includes(place));
  return timeline.flatMap(({ kind, part, atMs, text }): MissRow[] => {
    if (kind !== "noFailover" || atMs >= toMs || faults.every((fault) => fault.atMs > atMs)) return [];
    const isOver = timeline.some(
      (other) =>
        other.kind === "failover" &&
        other.part === part &&
        (other.untilMs ?? toMs) > atMs &&
        (other.untilMs ?? toMs) < fromMs,
    );
    return isOver
      ? []
      : [{ kind: "broken", what: `${part}: ${text}`, detail: `at ${timeOfDay(clock.start, atMs)}` }];
  });
}

/** The time of a fault, as far as it differs from a period. */
function timeOf({ clock }: Result, { atMs, untilMs }: FaultGroup, period: Span | undefined): string {
  const time = (ms: number) => timeOfDay(clock.start, ms);
  const isLater = period === undefined || atMs > period.fromMs;
  const endMs = untilMs !== null && untilMs < (period?.toMs ?? clock.endedMs) ? untilMs : undefined;
  const only = period === undefined ? "" : "only ";
  if (endMs === undefined) return isLater ? `${only}from ${time(atMs)}` : "throughout";
  return isLater ? `${only}${time(atMs)} to ${time(endMs)}` : `until ${time(endMs)}`;
}
