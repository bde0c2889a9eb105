/** The weak points of a survey and their tested changes, in words. */
import { groups, rollups, sort } from "d3-array";
import {
  type FailureRow,
  type FailureSurvey,
  isWeakPoint,
  type TestedChange,
  type WeakPoint,
} from "../../result/ask/failures.ts";
import { costText } from "../../result/schema/bill.ts";
import type { SearchEnd } from "../../result/schema/trials.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { budgetsAreText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { missedWrittenBudgets, observedText } from "./failure-facts.ts";
import { doubtOf, positionOf, worstFirst } from "./failure-matrix.ts";
import { type WeakPointMetric, weakPointMetrics } from "./weak-point-metrics.ts";

export interface WeakPointView {
  readonly tag: string;
  readonly failures: readonly string[];
  /** "db: primary down/hangs; Data centre down (a and b)" */
  readonly title: string;
  /** The outcome unless a missed budget says more, and the components that a run saw down or saturated. It may be empty. */
  readonly finding: string;
  readonly metrics: readonly WeakPointMetric[];
  readonly change: (Pick<TestedChange, "set" | "changes"> & { readonly price: string }) | undefined;
  /** The conditions of the change, or why there is no change. */
  readonly warnings: readonly string[];
}

const ENDS: Readonly<Record<SearchEnd, string>> = {
  complete: "",
  limited: ": the search reached its limit",
  interrupted: ": the search was interrupted",
  failed: ": a run of the search failed",
  tooLong: ": the runs are too long for a search",
  tooCoarse: ": the scale is too coarse for a search",
};

/** A to Z, then AA. */
const tagAt = (index: number): string =>
  (index < 26 ? "" : tagAt(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

/** In the order of their worst cells. Without a search, the weak failures of each row of the matrix are one weak point. */
function weakPointsOf(survey: FailureSurvey): WeakPoint[] {
  const ids = worstFirst(survey.rows.filter(isWeakPoint)).map(({ id }) => id);
  return survey.fixes
    ? sort(survey.fixes.weakPoints, ({ failures }) => ids.findIndex((id) => failures.includes(id)))
    : groups(ids, (id) => positionOf(id, survey).name).map(([, failures]) => ({ failures }));
}

export const weakPointViews = (survey: FailureSurvey): WeakPointView[] =>
  weakPointsOf(survey).map((point, i) => {
    const { failures, change } = point;
    const rows = worstFirst(survey.rows.filter(({ id }) => failures.includes(id)));
    return {
      tag: tagAt(i),
      failures,
      title: titleOf(failures, survey),
      finding: findingOf(rows),
      metrics: weakPointMetrics(rows, change?.rows ?? []),
      change: change && { set: change.set, changes: change.changes, price: priceText(change) },
      warnings: warningsOf(point),
    };
  });

/** Failures by their rows of the matrix, with their components unless these are all of the row. */
function titleOf(failures: readonly string[], survey: FailureSurvey): string {
  const all = survey.rows.map(({ id, like }) => ({ ...positionOf(id, survey), like }));
  const partsOf = (some: typeof all) => sort(new Set(some.flatMap(({ like }) => like)));
  const titles = groups(all, ({ name }) => name).flatMap(([name, inRow]) => {
    const own = inRow.filter(({ id }) => failures.includes(id));
    const parts = partsOf(own).length < partsOf(inRow).length ? ` (${listText(partsOf(own))})` : "";
    return own.length === 0 ? [] : `${name} ${sort(new Set(own.map(({ mode }) => mode))).join("/")}${parts}`;
  });
  return titles.join("; ");
}

function findingOf(rows: readonly FailureRow[]): string {
  const [worst] = rows;
  if (worst === undefined) return "";
  const missesBudget = rows.flatMap(missedWrittenBudgets).length > 0;
  const outcome = !missesBudget && FAILURE_OUTCOMES[worst.verdict].heading;
  return capitalised([outcome, rows.map(observedText).find(Boolean)].filter(Boolean).join("; "));
}

function priceText({ cost, unpriced = [], changesDesign }: TestedChange): string {
  const rest = listText([...unpriced, ...(changesDesign ? ["design work"] : [])]);
  if (cost === undefined) return rest ? `${rest} (not priced)` : "not priced";
  return `+${costText(cost.amount, cost.unit)}${rest && ` plus ${rest}`}`;
}

const conditionTexts = (conditions: readonly { text: string }[]): string[] =>
  conditions.length === 0 ? [] : [`Only if ${conditions.map(({ text }) => text).join(", and ")}.`];

/** A line for each reason, with the ids of the failures that have it. */
export const reasonTexts = <One extends { id: string }>(
  failures: readonly One[],
  reasonOf: (failure: One) => string | undefined,
): string[] =>
  rollups(failures, (some) => some.map(({ id }) => id), reasonOf).flatMap(([reason, ids]) =>
    reason === undefined ? [] : `${reason}: ${listText(ids, 5)}.`,
  );

function warningsOf({ change, end, isLeftOut }: WeakPoint): string[] {
  if (change === undefined) return end === undefined ? [] : [`No change found${ENDS[end]}.`];
  const { assumes = [] } = mergedAssumptions(change.rows);
  // A change that is left out has the data in another region among its own conditions.
  const others = assumes.filter(({ key }) => !(isLeftOut && key === "access.elsewhere"));
  return [...conditionTexts([...change.conditions, ...others]), ...reasonTexts(change.rows, doubtOf)];
}

export interface TogetherView {
  readonly title: string;
  readonly text: string;
  readonly command?: string;
}

function whyLeftOut({ change, isLeftOut }: WeakPoint): string | undefined {
  if (change === undefined) return "no change was found";
  return isLeftOut && "the change assumes a copy of the data in another region";
}

const leftOutTexts = (points: readonly (WeakPoint & { tag: string })[]): string[] =>
  rollups(points, (some) => some.map(({ tag }) => tag), whyLeftOut).flatMap(([reason, tags]) =>
    reason === undefined
      ? []
      : `${listText(tags, tags.length)} ${tags.length === 1 ? "is" : "are"} left out, because ${reason}.`,
  );

/** The test of all changes at once; undefined if there is no change to combine. */
export function togetherView(survey: FailureSurvey): TogetherView | undefined {
  const { fixes } = survey;
  const all = weakPointsOf(survey).map((point, i) => ({ ...point, tag: tagAt(i) }));
  const points = all.filter(({ change, isLeftOut }) => change && !isLeftOut);
  if (fixes === undefined || points.length === 0) return undefined;
  const tags = points.map(({ tag }) => tag);
  const title = `With change${tags.length === 1 ? "" : "s"} ${listText(tags, tags.length)}`;
  const { together, end } = fixes;
  if (together === undefined)
    return { title, text: [`Not tested as a whole${ENDS[end]}.`, ...leftOutTexts(all)].join(" ") };
  const { unrepaired, budgets, conditions, command } = together;
  const count = points.flatMap(({ failures }) => failures).length;
  const states = Object.entries({
    "newly missed": budgets.missed.filter((id) => !budgets.missedBefore.includes(id)),
    "still missed": budgets.missed.filter((id) => budgets.missedBefore.includes(id)),
    undecided: budgets.undecided,
  }).flatMap(([state, ids]) => (ids.length === 0 ? [] : `${budgetsAreText(ids)} ${state}`));
  const known = points.flatMap(({ change }) => change?.conditions ?? []).map(({ text }) => text);
  const rowsAlone = points.flatMap(({ change }) => change?.rows ?? []);
  const isNewDoubt = (row: FailureRow) =>
    !rowsAlone.some((other) => other.id === row.id && doubtOf(other) === doubtOf(row));
  const sentences = [
    `${count - unrepaired.length} of ${count} ${count === 1 ? "failure" : "failures"} fixed${unrepaired.length === 0 ? "" : `, but not ${listText(unrepaired, 5)}`}.`,
    `In the file's own run, ${states.join(", and ") || "no budget is missed"}.`,
    `Cost: ${priceText(together)}.`,
    ...leftOutTexts(all),
    ...conditionTexts(conditions.filter(({ text }) => !known.includes(text))),
    ...reasonTexts(together.rows.filter(isNewDoubt), doubtOf),
  ];
  return { title, text: sentences.join(" "), command };
}
