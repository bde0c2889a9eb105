/** The weak points of a survey and their tested changes, in words. */
import { greatest, groups, rollups, sort } from "d3-array";
import {
  type FailureRow,
  type FailureSurvey,
  isWeakPoint,
  missedBudgets,
  NOTABLE_LOSS,
  type TestedChange,
  type WeakPoint,
} from "../../result/ask/failures.ts";
import { costText } from "../../result/schema/bill.ts";
import type { SearchEnd } from "../../result/schema/trials.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { budgetsAreText } from "../../result/text/failure-text.ts";
import { roughFigureText } from "../../result/text/figure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { usedOf } from "../first-screen/budget-words.ts";
import { goalsText } from "../run/verdict-text.ts";
import {
  errorRateText,
  errorsText,
  failureCountText,
  lastingRate,
  lostRecordsOf,
  observedText,
  rtoText,
  writeOutageMs,
} from "./failure-facts.ts";
import { doubtOf, positionOf, worstFirst } from "./failure-matrix.ts";

export interface WeakPointView {
  readonly tag: string;
  readonly failures: readonly string[];
  /** "db: primary down/hangs; Data centre down (5 failures)" */
  readonly title: string;
  /** The missed budgets, and the components that a run saw down or saturated. */
  readonly finding: string;
  /** The worst values of its failures; `after` is with the change. */
  readonly metrics: readonly { label: string; before: string; after: string | undefined }[];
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
    const modesByName = rollups(
      failures.map((id) => positionOf(id, survey)),
      (some) => sort(new Set(some.map(({ mode }) => mode))),
      ({ name }) => name,
    );
    const title = modesByName.map(([name, modes]) => `${name} ${modes.join("/")}`).join("; ");
    const namesEach = rows.length === modesByName.flatMap(([, modes]) => modes).length;
    return {
      tag: tagAt(i),
      failures,
      title: namesEach ? title : `${title} (${rows.length} failures)`,
      finding: findingOf(rows),
      metrics: metricsOf(rows, change?.rows ?? []),
      change: change && { set: change.set, changes: change.changes, price: priceText(change) },
      warnings: warningsOf(point),
    };
  });

function findingOf(rows: readonly FailureRow[]): string {
  const [worst] = rows;
  if (worst === undefined) return "";
  const missed = [...new Set(rows.flatMap(missedBudgets))];
  const outcome =
    missed.length === 0 ? FAILURE_OUTCOMES[worst.verdict].heading : `Misses ${goalsText(missed)}`;
  return [outcome, rows.map(observedText).find(Boolean)].filter(Boolean).join("; ");
}

function metricsOf(before: readonly FailureRow[], after: readonly FailureRow[]): WeakPointView["metrics"] {
  const metric = (label: string, size: (row: FailureRow) => number, text: (row: FailureRow) => string) => {
    const [now, then] = [before, after].map((rows) => greatest(rows, size));
    const isShown = now !== undefined && size(now) + size(then ?? now) > 0;
    return isShown ? [{ label, before: text(now), after: then && text(then) }] : [];
  };
  const ofBudget = (id: string) => {
    const goalOf = (row?: FailureRow) => row?.budgets?.find((goal) => goal.id === id) ?? NO_VALUE;
    const used = (row: FailureRow) => usedOf(goalOf(row)) ?? 0;
    return metric(goalOf(greatest(before, used)).text ?? `“${id}”`, used, (row) => {
      const { value, unit, max, min } = goalOf(row);
      return value === null ? "no data" : roughFigureText(value, unit, max, min);
    });
  };
  const lasting = metric("lasting errors", lastingRate, (row) => errorRateText(lastingRate(row)));
  return [
    ...metric("lost writes or messages", lostRecordsOf, (row) => failureCountText(lostRecordsOf(row))),
    ...(before.some((row) => lastingRate(row) >= NOTABLE_LOSS)
      ? lasting
      : [...new Set(before.flatMap(({ missed }) => missed.settled))].flatMap(ofBudget)),
    ...metric("all errors", ({ lostRequests }) => lostRequests, errorsText),
    ...metric("RTO", writeOutageMs, rtoText).filter((rto) => rto.before !== rto.after),
  ];
}

const NO_VALUE = { text: undefined, value: null, max: null, min: null, unit: "ms" } as const;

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

/** The test of all changes at once; undefined if there is no change to combine. */
export function togetherView(survey: FailureSurvey): TogetherView | undefined {
  const { fixes } = survey;
  const points = weakPointsOf(survey).flatMap((point, i) =>
    point.change && !point.isLeftOut ? { ...point, tag: tagAt(i) } : [],
  );
  if (fixes === undefined || points.length === 0) return undefined;
  const tags = points.map(({ tag }) => tag);
  const title = `With change${tags.length === 1 ? "" : "s"} ${listText(tags, tags.length)}`;
  const { together, end } = fixes;
  if (together === undefined) return { title, text: `Not tested as a whole${ENDS[end]}.` };
  const { unrepaired, budgets, conditions, command } = together;
  const count = points.flatMap(({ failures }) => failures).length;
  const states = Object.entries({
    "newly missed": budgets.missed.filter((id) => !budgets.missedBefore.includes(id)),
    "still missed": budgets.missed.filter((id) => budgets.missedBefore.includes(id)),
    undecided: budgets.undecided,
  }).flatMap(([state, ids]) => (ids.length === 0 ? [] : `${budgetsAreText(ids)} ${state}`));
  const known = points.flatMap(({ change }) => change?.conditions ?? []).map(({ text }) => text);
  const sentences = [
    `${count - unrepaired.length} of ${count} ${count === 1 ? "failure" : "failures"} fixed${unrepaired.length === 0 ? "" : `, but not ${listText(unrepaired, 5)}`}.`,
    `In the file's own run, ${states.join(", and ") || "no budget is missed"}.`,
    `Cost: ${priceText(together)}.`,
    ...conditionTexts(conditions.filter(({ text }) => !known.includes(text))),
    ...reasonTexts(together.rows, doubtOf),
  ];
  return { title, text: sentences.join(" "), command };
}
