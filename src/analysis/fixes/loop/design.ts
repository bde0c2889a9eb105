import { sort, sum } from "d3-array";
import { isClearlyMore } from "../../../result/derived/significance.ts";
import { mergeOverrides } from "../../../result/override-path.ts";
import { changeText, combined, editsOf } from "../../changes/change.ts";
import { whyUnsettled } from "../../search/doubts.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { burdenOf, type Candidate } from "./candidates.ts";

/** How far a run is from meeting its budgets. */
export interface Shortfall {
  /** Number of budgets that still need a change. An undecided one counts half, as do more lost messages, and threads that stay blocked. */
  readonly open: number;
  /** Sum of the distances of missed budgets from their limits, as logarithms. It is infinite in an overload, and for a limit of zero. */
  readonly distance: number;
  /** Errors, slow responses, and late or lost messages. They show progress while a quantile sticks at a timeout, or a queue still grows. */
  readonly impact: number;
}

/** Some changes, their run in each situation, and the shortfall of all these runs together. */
export interface Design extends Shortfall {
  readonly changes: readonly Candidate[];
  readonly outcomes: readonly TrialOutcome[];
}

export function shortfallOf(unchanged: TrialOutcome, outcome: TrialOutcome): Shortfall {
  const wanted = unchanged.goalsThatAre("missed");
  const isUnproven = (goal: string) =>
    whyUnsettled(outcome, goal) !== undefined && !outcome.isBeyondIn(0, goal);
  const failing = outcome.goalsThatAre("missed");
  const missed = [
    ...failing.filter((goal) => !isUnproven(goal)),
    ...wanted.filter((goal) => outcome.stateOf(goal) === "unseen"),
  ];
  const undecided = [
    ...failing.filter(isUnproven),
    ...outcome.marginalGoals.filter((goal) => wanted.includes(goal)),
  ];
  const lost = outcome.totalOf("missing");
  const losesMore = isClearlyMore(lost, unchanged.totalOf("missing"), outcome.trial.k);
  const isBlocked = outcome.doubts.includes("blocked");
  const slow = sum(Object.values(outcome.peopleBySeed[0]?.tooSlow ?? {}));
  return {
    open: missed.length + (undecided.length + Number(losesMore) + Number(isBlocked)) / 2,
    distance: sum(missed, (goal) => outcome.distanceOf(goal)),
    impact: outcome.affectedCount("unanswered") + outcome.affectedCount("late") + slow + lost,
  };
}

/** A step that meets no further budget must leave at most this share of a metric, or of the impact. */
const LEFT_MAX = 0.8;

export const isProgress = (now: Shortfall, next: Shortfall): boolean =>
  next.open === now.open ? isCloser(now, next) : next.open < now.open;

export function isCloser(now: Shortfall, next: Shortfall): boolean {
  const gain = Number.isFinite(now.distance + next.distance) ? now.distance - next.distance : 0;
  return gain > -Math.log(LEFT_MAX) || (gain >= 0 && next.impact < LEFT_MAX * now.impact);
}

/** Whether fewer changes do as much. Within all budgets, a smaller impact is not worth a change. */
export const isAsGood = (less: Shortfall, more: Shortfall): boolean =>
  less.open === 0 || !isProgress(less, more);

/** Designs in the order in which the loop prefers them. */
export const bestFirst = (designs: readonly Design[]): Design[] =>
  sort(
    designs,
    ({ open }) => open,
    ({ changes }) => sum(changes, burdenOf),
    ({ impact }) => impact,
    ({ distance }) => distance,
  );

/** Changes as one. A condition is printed after all of them, so the changes that it is about are named last. */
export function changeOf(changes: readonly Candidate[]): Candidate {
  const [first, ...others] = changes;
  if (first !== undefined && others.length === 0) return { ...first, ...combined(changes) };
  // Each size brings the timeouts that the scenario lacks.
  const edits = sort(changes, ({ condition }) => Number(condition !== undefined)).flatMap(editsOf);
  const what = [...new Map(edits.map((edit) => [changeText({ what: edit }), edit])).values()];
  const refuses = changes.flatMap((change) => change.refuses ?? []);
  const change = combined(changes);
  // A sum without the purchases that have no price would be too low.
  const isPriced = changes.every(({ isPurchase, cost }) => !isPurchase || cost !== undefined);
  return {
    ...change,
    what,
    cost: isPriced ? change.cost : undefined,
    refuses: refuses.length > 0 ? refuses : undefined,
    overridesIfLonger: changes
      .map((one) => one.overridesIfLonger ?? one.overrides)
      .reduce(mergeOverrides, []),
    isPurchase: changes.some(({ isPurchase }) => isPurchase),
    isFeltByUsers: changes.some(({ isFeltByUsers }) => isFeltByUsers),
    ...(changes.every(({ sizes }) => sizes) && { sizes: changes.flatMap(({ sizes = [] }) => sizes) }),
  };
}
