/** The weak points of a survey and their tested changes, in words. */
import { groups, rollups, sort } from "d3-array";
import {
  type FailureRow,
  type FailureSurvey,
  isWeakPoint,
  type TestedChange,
  type WeakPoint,
} from "../../result/ask/failures.ts";
import { pathOf } from "../../result/override-path.ts";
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
  /** The runs of these failures, without the change and with it. */
  readonly rows: Readonly<Record<"before" | "after", readonly FailureRow[]>>;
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
  weakPointsOf(survey).map((point, index) => {
    const { failures, change } = point;
    const rows = worstFirst(survey.rows.filter(({ id }) => failures.includes(id)));
    return {
      tag: tagAt(index),
      failures,
      rows: { before: rows, after: change?.rows ?? [] },
      title: titleOf(failures, survey),
      finding: findingOf(rows),
      metrics: weakPointMetrics(rows, change?.rows ?? []),
      change: change && { set: change.set, changes: change.changes, price: priceText(change) },
      warnings: warningsOf(point),
    };
  });

/** Failures by their rows of the matrix, with their components unless these are all of the row. */
function titleOf(failures: readonly string[], survey: FailureSurvey): string {
  const positions = survey.rows.map(({ id, like }) => ({ ...positionOf(id, survey), components: like }));
  const componentsOf = (entries: typeof positions) =>
    sort(new Set(entries.flatMap(({ components }) => components)));
  const titles: string[] = [];
  for (const [name, inRow] of groups(positions, ({ name }) => name)) {
    const weak = inRow.filter(({ id }) => failures.includes(id));
    if (weak.length === 0) continue;
    const title = `${name} ${sort(new Set(weak.map(({ mode }) => mode))).join("/")}`;
    const components = componentsOf(weak);
    const isWholeRow = components.length === componentsOf(inRow).length;
    titles.push(isWholeRow ? title : `${title} (${listText(components)})`);
  }
  return titles.join("; ");
}

function findingOf(rows: readonly FailureRow[]): string {
  const [worst] = rows;
  if (worst === undefined) return "";
  const missesBudget = rows.flatMap(missedWrittenBudgets).length > 0;
  const outcomes = missesBudget ? [] : [FAILURE_OUTCOMES[worst.verdict].heading];
  const [first, second] = new Set(rows.map(observedText).filter((text) => text !== ""));
  const observed = first === undefined ? [] : [second === undefined ? first : `for example, ${first}`];
  const scope = rows.length > 1 ? [`each metric is the worst of ${rows.length} failures`] : [];
  return capitalised([...outcomes, ...observed, ...scope].join("; "));
}

function priceText({ cost, unpriced = [], changesDesign }: TestedChange): string {
  const extras = changesDesign ? [...unpriced, "design work"] : unpriced;
  if (cost === undefined) return extras.length === 0 ? "not priced" : `${listText(extras)} (not priced)`;
  const price = `+${costText(cost.amount, cost.unit)}`;
  return extras.length === 0 ? price : `${price} plus ${listText(extras)}`;
}

const conditionTexts = (conditions: readonly { text: string }[]): string[] =>
  conditions.length === 0 ? [] : [`Only if ${conditions.map(({ text }) => text).join(", and ")}.`];

/** A line for each reason, with the ids of the failures that have it. */
export const reasonTexts = <Failure extends { id: string }>(
  failures: readonly Failure[],
  reasonOf: (failure: Failure) => string | undefined,
): string[] =>
  rollups(failures, (alike) => alike.map(({ id }) => id), reasonOf)
    .filter(([reason]) => reason !== undefined)
    .map(([reason, ids]) => `${reason}: ${listText(ids, 5)}.`);

function warningsOf({ change, end, isLeftOut }: WeakPoint): string[] {
  if (change === undefined) return end === undefined ? [] : [`No change found${ENDS[end]}.`];
  const { assumes = [] } = mergedAssumptions(change.rows);
  // A change is left out of the joint test if it needs the data in another region. Its conditions already say so.
  const assumptions = assumes.filter(({ key }) => !(isLeftOut && key === "access.elsewhere"));
  return [...conditionTexts([...change.conditions, ...assumptions]), ...reasonTexts(change.rows, doubtOf)];
}

export interface TogetherView {
  readonly title: string;
  readonly text: string;
  readonly command?: string;
}

/** The test of the changes for all weak points at once. */
type JointTest = NonNullable<NonNullable<FailureSurvey["fixes"]>["together"]>;

/** The joint test in words; undefined if there is no change to combine. */
export function togetherView(survey: FailureSurvey): TogetherView | undefined {
  const points = weakPointsOf(survey).map((point, index) => ({ ...point, tag: tagAt(index) }));
  const combined = points.filter((point) => whyLeftOut(point) === undefined);
  if (survey.fixes === undefined || combined.length === 0) return undefined;
  const tags = combined.map(({ tag }) => tag);
  const title = `With ${tags.length === 1 ? "change" : "changes"} ${listText(tags, tags.length)}`;
  const { together: test, end } = survey.fixes;
  if (test === undefined)
    return { title, text: [`Not tested as a whole${ENDS[end]}.`, ...leftOutTexts(points)].join(" ") };
  const sentences = [
    ...overlapTexts(test, combined),
    fixedText(test, combined),
    `In the file's own run, ${budgetStatesText(test)}.`,
    `Cost: ${priceText(test)}.`,
    ...leftOutTexts(points),
    ...newWarnings(test, combined),
  ];
  return { title, text: sentences.join(" "), command: test.command };
}

/** Says which value applies if changes set one key to different values. */
function overlapTexts({ set }: JointTest, points: readonly WeakPoint[]): string[] {
  const singles = points.flatMap(({ change }) => change?.set ?? []);
  const chosen = set.filter((one) => singles.some((other) => other !== one && pathOf(other) === pathOf(one)));
  const keys = chosen.map((one) => `\`${one}\``);
  return keys.length === 0 ? [] : [`Where they differ, the test used ${listText(keys, keys.length)}.`];
}

/** "4 of 5 failures fixed, but not database:db:slow." */
function fixedText({ unrepaired }: JointTest, points: readonly WeakPoint[]): string {
  const count = points.flatMap(({ failures }) => failures).length;
  const fixed = `${count - unrepaired.length} of ${count} ${count === 1 ? "failure" : "failures"} fixed`;
  return unrepaired.length === 0 ? `${fixed}.` : `${fixed}, but not ${listText(unrepaired, 5)}.`;
}

function budgetStatesText({ budgets: { missed, missedBefore, undecided } }: JointTest): string {
  const clauses = Object.entries({
    "newly missed": missed.filter((id) => !missedBefore.includes(id)),
    "still missed": missed.filter((id) => missedBefore.includes(id)),
    undecided,
  })
    .filter(([, ids]) => ids.length > 0)
    .map(([state, ids]) => `${budgetsAreText(ids)} ${state}`);
  return clauses.length === 0 ? "no budget is missed" : clauses.join(", and ");
}

/** The conditions and doubts of the joint test that no single change has. */
function newWarnings(test: JointTest, points: readonly WeakPoint[]): string[] {
  const knownConditions = points.flatMap(({ change }) => change?.conditions ?? []).map(({ text }) => text);
  const singleTests = points.flatMap(({ change }) => change?.rows ?? []);
  const hasNewDoubt = (row: FailureRow) =>
    !singleTests.some((other) => other.id === row.id && doubtOf(other) === doubtOf(row));
  return [
    ...conditionTexts(test.conditions.filter(({ text }) => !knownConditions.includes(text))),
    ...reasonTexts(test.rows.filter(hasNewDoubt), doubtOf),
  ];
}

/** Undefined if the weak point is in the joint test. */
function whyLeftOut({ change, isLeftOut }: WeakPoint): string | undefined {
  if (change === undefined) return "no change was found";
  return isLeftOut ? "the change assumes a copy of the data in another region" : undefined;
}

const leftOutTexts = (points: readonly (WeakPoint & { tag: string })[]): string[] =>
  rollups(points, (alike) => alike.map(({ tag }) => tag), whyLeftOut)
    .filter(([reason]) => reason !== undefined)
    .map(
      ([reason, tags]) =>
        `${listText(tags, tags.length)} ${tags.length === 1 ? "is" : "are"} left out, because ${reason}.`,
    );
