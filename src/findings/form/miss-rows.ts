import { groups, sort } from "d3-array";
import { hasOwner, segmentsOf, withoutPlace } from "../../result/component-id.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsUnanswered } from "../../result/figures/metric-notes.ts";
import { allDigitsText, countText, durationText, percentText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { FULL, partLoads } from "../../result/parts/part-loads.ts";
import { componentOf } from "../../result/parts/utilisation.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import {
  type FullParts,
  MISS_LABELS,
  type MissPeriod,
  type MissRow,
  rowsKey,
  rowText,
} from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { customStep } from "../../result/steps.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { budgetText } from "../../result/text/figure-text.ts";
import { plainText } from "../../result/text/message.ts";
import { withoutRepeatedRows } from "../../result/text/repeated-rows.ts";
import { budgetOf, stepsOfGoal, usedOf } from "../first-screen/budget-words.ts";
import {
  type FaultGroup,
  faultGroupOf,
  faultGroupsOf,
  groupStatement,
} from "../first-screen/fault-groups.ts";
import {
  databaseWords,
  familyWord,
  loadLabel,
  partLabel,
  placeName,
  regionName,
  requestNoun,
  shardWord,
} from "../first-screen/words.ts";
import { LOST_AT } from "../moments/lost-at.ts";
import { kinds } from "../run/count-text.ts";
import { present } from "./cells.ts";

/** A row, with the fault that it names. */
export type RowWithFault = MissRow & { readonly fault?: FaultGroup };

/** Maximum number of faults that a period names. */
const FAULTS_MAX = 5;
/** Maximum number of budgets whose rows a terminal shows. */
const GOALS_MAX = 3;
/** A smaller share of refused requests is left out. */
const NOTABLE = 0.01;

/** A period with a smaller share of the run's bad requests says so, because the others came at other times. */
const COVERAGE_MIN = 0.9;

const percent = (share: number): string => percentText(share, 2);

/** The missed goals that have rows or a curve, the furthest from its limit first. Older results have none. */
export const goalsWithMiss = ({ goals = [] }: Result): Goal[] =>
  sort(
    goals.filter(({ isKept, miss }) => isKept === false && miss !== undefined),
    (goal) => -(usedOf(goal) ?? 0),
  );

/** When, for whom and where a run missed a goal, in words. Every medium shows these rows. */
export function missRows(result: Result, goal: Goal): RowWithFault[] {
  return (goal.miss?.periods ?? []).flatMap(
    ({ when, who = [], full = [], noConnection, behind, lost, faults }) =>
      present<RowWithFault>([
        when && whenRow(result, goal, when),
        ...who.map((one) => whoRow(result, goal, one)),
        ...full.map((parts) => fullRow(result, parts, when?.requests === undefined)),
        noConnection && noConnectionRow(result, noConnection),
        behind && behindRow(result, behind),
        lost && lostRow(result, lost),
        ...brokenRows(result, faults),
        ...refusedPromotionRows(result, faults, when),
      ]),
  );
}

/** Each missed goal with its figure, and its rows below it. Goals with the same rows share them. */
export function missLines(result: Result): Line[] {
  const all = goalsWithMiss(result).map((goal) => ({ goal, rows: missRows(result, goal) }));
  const shown = all.filter(({ rows }) => rows.length > 0);
  const grouped = groups(shown, ({ rows }) => rowsKey(rows)).map(([, alike]) => alike);
  return grouped.flatMap((alike, i): Line[] => {
    const earlier = grouped
      .slice(0, i)
      .flatMap((others) => others.map(({ goal, rows }) => ({ id: goal.id, rows })));
    const line = { question: "what" as const, isDetail: i >= GOALS_MAX };
    const goals = alike.map(({ goal }) => goal.id);
    return [
      ...alike.map(({ goal }): Line => {
        const text = `“${goal.id}”: ${budgetText(goal, goal.value)}`;
        return { ...line, goals: [goal.id], kind: "miss", label: "Budget", text };
      }),
      ...withoutRepeatedRows(alike[0]?.rows ?? [], earlier).map(
        (row): Line => ({ ...line, goals, kind: row.kind, label: MISS_LABELS[row.kind], text: rowText(row) }),
      ),
    ];
  });
}

export const isMissRow = ({ kind }: Line): boolean => Object.hasOwn(MISS_LABELS, kind);

/** Whether a line names the part at which a goal was missed. */
export const namesPart = ({ kind }: Line): boolean => kind === "full" || kind === "behind";

/** The requests that count against a budget: what they "were", and their noun. */
function badRequestWords(result: Result, goal: Goal): { were: string; noun: string } {
  if (isOn(goal, "response time"))
    return countsUnanswered(goal)
      ? { were: "were too slow or errors", noun: "slow responses and errors" }
      : { were: "were too slow", noun: "slow responses" };
  if (isOn(goal, "refusals")) return { were: "were refused", noun: "refused requests" };
  if (isOn(goal, "failures")) return { were: "failed", noun: "failed requests" };
  return budgetOf(result, goal)?.answers === "full"
    ? { were: "were errors or degraded", noun: "errors and degraded responses" }
    : { were: "were errors", noun: "errors" };
}

function whenRow(result: Result, goal: Goal, when: NonNullable<MissPeriod["when"]>): MissRow {
  const { clock } = result;
  const { fromMs, toMs, isOnAndOff, requests } = when;
  const isToTheEnd = toMs >= (requests === undefined ? clock.endedMs : clock.toMs);
  const until = isToTheEnd ? "the end of the run" : timeOfDay(clock.start, toMs);
  const what = `${timeOfDay(clock.start, fromMs)} to ${until}${isOnAndOff ? ", intermittently" : ""}`;
  if (requests === undefined) {
    const side = goal.miss?.curve?.better === "more" ? "below" : "above";
    return { kind: "when", what, detail: `the metric was ${side} its limit` };
  }
  const { were, noun } = badRequestWords(result, goal);
  const which = plainText(kinds(result, stepsOfGoal(result, goal))) || "requests";
  const load = `at ${countText(requests.rps, 2)} requests/s`;
  const coverage =
    requests.ofMiss < COVERAGE_MIN ? `; ${percent(requests.ofMiss)} of this budget's ${noun}` : "";
  return {
    kind: "when",
    what,
    detail: `${percent(requests.badShare)} of ${which} ${were}, ${load}${coverage}`,
  };
}

function whoRow(result: Result, goal: Goal, who: NonNullable<MissPeriod["who"]>[number]): MissRow {
  const { by, name, ofMiss, ofRequests } = who;
  const users = hasOwner(name)
    ? `users of ${partLabel(result, name)}`
    : `users in ${regionName(result, name)}`;
  return {
    kind: "who",
    what: by === "users" ? users : plainText(requestNoun(result, customStep(name))),
    detail: `${percent(ofMiss)} of the ${badRequestWords(result, goal).noun}, but only ${percent(ofRequests)} of the traffic`,
  };
}

function refusedText(family: string, share: number): string {
  if (family === "carriers") return `drops ${percent(share)} of its traffic`;
  const work = family === "queues" ? "messages" : family === "clusters" ? "requests" : "calls";
  return `${percent(share)} of incoming ${work} refused`;
}

/** What the separately measured units of a service are called. Those of a database are its primary and its replicas. */
function unitsOfService(result: Result, [part = ""]: readonly string[]): string {
  const name = withoutPlace(part);
  return scenarioValue(result, "databases", name) === undefined ? `${shardWord(result, name)}s` : "instances";
}

/** @param isPeak whether the figure is the highest one, and no mean */
function fullRow(result: Result, full: FullParts, isPeak: boolean): MissRow {
  const { family, parts, of, waitsFor } = full;
  const many = PART_KINDS.find((one) => one.family === family)?.many;
  const detail = present([
    parts.length > 1 &&
      parts.length < of &&
      `${parts.length} of ${of} ${family === "services" ? unitsOfService(result, parts) : family === "queues" ? "sets" : many}`,
    usageText(full, isPeak, waitsFor && partLabel(result, waitsFor)),
  ]).join(", ");
  return { kind: "full", what: fullName(result, full), detail };
}

/** "threads 100 % busy, waiting for db; 30 % of incoming calls refused" */
export function usageText(
  { family, metric, busy, refused }: Pick<FullParts, "family" | "metric" | "busy" | "refused">,
  isPeak: boolean,
  callee?: string,
): string {
  const kind = PART_KINDS.find((one) => one.family === family && one.metric === metric);
  // The name of access servers already says "servers".
  const isInName = family === "clusters" && metric === "utilisation";
  const resource = kind?.what === undefined || isInName ? "" : `${kind.what} `;
  // The callers' shares of an external service's limit can add up to slightly more than the limit.
  const share = Math.min(1, Math.round(100 * busy) / 100);
  const usage = `${resource}${isPeak ? "up to " : ""}${percent(share)} ${kind?.used ?? "busy"}${!isPeak && busy < FULL ? " on average" : ""}`;
  const waiting = callee === undefined ? "" : `, waiting for ${callee}`;
  return `${usage}${waiting}${refused > NOTABLE ? `; ${refusedText(family, refused)}` : ""}`;
}

function fullName(result: Result, { family, parts: [part = "", ...others], of, region }: FullParts): string {
  const isAll = others.length > 0 || of === 1;
  const place =
    region === undefined || scenarioList(result, "regions").length < 2
      ? ""
      : ` in ${regionName(result, region)}`;
  if (family === "clusters" && region !== undefined && isAll) return `${familyWord(result, family)}${place}`;
  if (family === "clusters") return `access servers of ${part}`;
  if (family === "calls") return `connection pool from ${partLabel(result, part)}`;
  const load = partLoads(result).find((one) => one.kind.family === family && one.part === part);
  if (others.length === 0) return load ? loadLabel(result, load) : partLabel(result, part);
  return `${familyWord(result, family) ?? partLabel(result, componentOf(family, part))}${place}`;
}

function noConnectionRow(result: Result, { part, share }: NonNullable<MissPeriod["noConnection"]>): MissRow {
  const limit = scenarioValue(result, "services", withoutPlace(part), "maxConnections");
  const detail = `at its limit of ${allDigitsText(Number(limit))} connections; ${percent(share)} of calls got no connection`;
  return { kind: "full", what: partLabel(result, part), detail };
}

function behindRow(result: Result, { family, part, maxMs }: NonNullable<MissPeriod["behind"]>): MissRow {
  const [owner = "", name = ""] = segmentsOf(part);
  const isOnlySet = Object.keys(result.series.parts.sets ?? {}).length < 2;
  const replica = result.databases?.[owner]
    ? `replica of ${partLabel(result, owner)} in ${placeName(result, name)}`
    : `replica ${name} of ${databaseWords(result, owner)}`;
  const queue = `queue ${partLabel(result, name)}${isOnlySet ? "" : ` in ${owner}`}`;
  const isOfSet = family !== "queues" && result.databases?.[owner] === undefined;
  const rate = isOfSet && scenarioValue(result, "sets", "storage", "applyRate");
  const limit = typeof rate === "number" ? `; its \`applyRate\` is ${countText(rate)} writes/s` : "";
  return {
    kind: "behind",
    what: family === "queues" ? queue : replica,
    detail: `lag of up to ${durationText(maxMs)}${limit}`,
  };
}

function lostRow(result: Result, { by, name, share }: NonNullable<MissPeriod["lost"]>): MissRow {
  if (by === "call")
    return {
      kind: "lostAt",
      what: `calls from ${partLabel(result, name)}`,
      detail: `${percent(share)} of these calls fail`,
    };
  const what = plainText(LOST_AT[name]?.text ?? ["clients time out"]);
  return { kind: "lostAt", what, detail: `${percent(share)} of the errors` };
}

function brokenRows(result: Result, places: readonly number[]): RowWithFault[] {
  // Faults that begin together form a group, even if only some of them can reach the budget.
  const faults = faultGroupsOf(result).flatMap((group) => {
    const own = group.places.filter((place) => places.includes(place));
    if (own.length === 0) return [];
    return [own.length === group.places.length ? group : faultGroupOf(result, own)];
  });
  const rows = faults.map(
    (fault): RowWithFault => ({
      kind: "broken",
      what: statedFault(result, fault),
      detail: periodOf(result, fault),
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

/** "provider is slow: calls take 20 s longer" */
function statedFault(result: Result, fault: FaultGroup): string {
  const { what, size } = groupStatement(result, fault);
  return size === "" ? what : `${what}: ${size}`;
}

function periodOf({ clock }: Result, { atMs, untilMs }: FaultGroup): string {
  const from = timeOfDay(clock.start, atMs);
  if (untilMs === atMs) return `at ${from}`;
  const hasEnded = untilMs !== null && untilMs < clock.endedMs;
  return `from ${from} to ${hasEnded ? timeOfDay(clock.start, untilMs) : "the end of the run"}`;
}
