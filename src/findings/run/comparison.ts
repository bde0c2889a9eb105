import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { OtherSeed } from "../../result/schema/people.ts";
import { stepsOf, usedSteps } from "../../result/steps.ts";
import { constant, minus, type SourcedNumber } from "../../result/text/message.ts";
import {
  type Account,
  accountAt,
  accountOfTrial,
  ownAccount,
  rerunAndUnchangedCounts,
  sumOf,
} from "./accounts.ts";
import { changesBetween, type MeasuredChange, MINOR, mainChangeOf, savedBy } from "./main-change.ts";
import { type Change, type Counts, RunPair, type Worse, worseOf } from "./run-pair.ts";
import { SLOW_WEIGHT } from "./slow-answers.ts";

/** Another seed confirms a change if it has at least this share of the effect. */
const CONFIRMED = 0.5;
/** With less impact than this share of the run's, another seed says little about a change. */
const COMPARABLE = 0.1;

declare const isCompared: unique symbol;

/**
 * The scenario's run (`before`) against a run with one change (`after`), by the count that shows the change best. Only `compareRerun` and
 * `compareFix` make one, so every cause and every fix has two runs behind it.
 */
export interface Comparison extends MeasuredChange {
  readonly [isCompared]: true;
  /** The change, as `--set` takes it. */
  readonly set: readonly string[];
  /** Ids of met goals that are so close to their limits that a single run cannot tell. */
  readonly closeGoals: readonly string[];
  /** The counts with a seed that did not confirm the effect. */
  readonly doubt?: Counts;
  /** Ids of goals that it meets with the run's seed, but not with another one. */
  readonly unconfirmedGoals?: readonly string[];
  /** The errors, if the change clearly reduces them, but is compared by another count. */
  readonly fewerLost?: Change;
  /** The errors, if the change hardly alters their number, and has no clear effect except on slow responses. */
  readonly sameLost?: SourcedNumber;
  /** Whether it saves most of the errors of some request type. */
  readonly isMainForOneKind: boolean;
  /** The request types that fare worse. */
  readonly worse: readonly Worse[];
}

/** A comparison that is still being built. */
type Draft = {
  -readonly [Name in keyof Omit<Comparison, typeof isCompared>]: Comparison[Name];
};

/** Compares the run with the one at this index in `reruns`. */
export function compareRerun(result: Result, index: number): Comparison | undefined {
  const { set: overrides = [], missed = [], closeGoals = [], others = [] } = result.reruns?.[index] ?? {};
  const accounts = overrides.length === 0 ? undefined : rerunAndUnchangedCounts(result, index);
  if (accounts === undefined) return undefined;
  const comparison = compare(result, accounts.after, { overrides, closeGoals, isAdvice: false });
  const otherSeeds = { others, pairs: pairsOf(result, "reruns", index, accounts.unchanged) };
  return withOtherSeeds(result, comparison, otherSeeds, (id) => !missed.includes(id));
}

/** Compares the run with the fix at this index in `cures`. */
export function compareFix(result: Result, index: number): Comparison | undefined {
  const fix = result.cures?.[index];
  const account = accountOfTrial(result, "cures", index);
  if (fix === undefined || account === undefined) return undefined;
  const { set: overrides, closeGoals = [], others = [], refuses = [], unconfirmedGoals } = fix;
  let comparison = compare(result, account, { overrides, closeGoals, refuses, isAdvice: true });
  if (unconfirmedGoals) comparison = { ...comparison, unconfirmedGoals };
  const otherSeeds = { others, pairs: pairsOf(result, "cures", index, ownAccount(result)) };
  return withOtherSeeds(result, comparison, otherSeeds, (id) => fix.goals.includes(id));
}

interface ChangedRun {
  readonly overrides: readonly string[];
  readonly closeGoals: readonly string[];
  /** Request types that the change refuses on purpose. */
  readonly refuses?: readonly string[];
  /** Whether the change is recommended to users, and not only a test of a cause. */
  readonly isAdvice: boolean;
}

function compare(result: Result, after: Account, changedRun: ChangedRun): Comparison {
  const { overrides, closeGoals, refuses = [], isAdvice } = changedRun;
  const runs = new RunPair(ownAccount(result), after);
  const allSteps = usedSteps(result);
  // A change may leave out a request type. Only those that both runs send can be compared.
  const steps = allSteps.filter((step) => after.asked === undefined || after.asked(step).value > 0);
  const changes = changesBetween(result, runs, steps, overrides, refuses);
  const { errors, requests, improvedTypes } = changes;
  const main = mainChangeOf(result, runs.before, changes);
  const reported = {
    gain: Math.abs(savedBy(main)),
    isOfSomeTypes: main.only !== undefined,
    isOfOtherCount: main.measure !== requests.measure,
    isAdvice,
  };
  const comparison: Draft = {
    ...main,
    set: overrides,
    closeGoals,
    isMainForOneKind: improvedTypes.some((type) => type.after.value < type.before.value / 2),
    worse: steps.map((step) => worseOf(result, runs, step, reported)).filter((worse) => worse !== undefined),
  };
  const hasAllSteps = steps.length === allSteps.length;
  if (!hasAllSteps) comparison.only ??= steps;

  // Where another count is reported, add what happened to the errors.
  const countsErrors = requests.measure === "unanswered";
  const isAboutRequests = main === requests;
  const hasSameErrors = countsErrors && errors.effect === "none" && hasAllSteps;
  if (hasSameErrors && (isAboutRequests || main.measure === "slow")) comparison.sameLost = errors.after;
  const hasFewerErrors = errors.effect === "better" && (countsErrors || isAboutRequests);
  if (hasFewerErrors && main.effect === "better" && main.measure !== "unanswered")
    comparison.fewerLost = errors;
  return comparison as Comparison;
}

/**
 * For each other seed, its runs without and with the change.
 *
 * @param unchanged the unchanged run with the first seed, for older results, which lack that run for other seeds
 */
function pairsOf(result: Result, list: "reruns" | "cures", at: number, unchanged: Account): RunPair[] {
  const { k } = unchanged;
  return (result[list]?.[at]?.others ?? []).map((other, index) => {
    const path = [list, at, "others", index] as const;
    const before = other.unchanged && accountAt(result, [...path, "unchanged"], other.unchanged, k);
    return new RunPair(before ?? unchanged, accountAt(result, path, other, k));
  });
}

/** Adds the goals and the effect that other seeds do not confirm, and drops the drawbacks that were chance. */
function withOtherSeeds(
  result: Result,
  comparison: Comparison,
  { others, pairs }: { readonly others: readonly OtherSeed[]; readonly pairs: readonly RunPair[] },
  isMetWithChange: (goal: string) => boolean,
): Comparison {
  if (others.length === 0) return comparison;
  const isMetByChance = (id: string) =>
    isMetWithChange(id) && others.some(({ missed }) => missed?.includes(id));
  const unconfirmedGoals = (result.goals ?? [])
    .filter(({ isKept }) => isKept === false)
    .map(({ id }) => id)
    .filter((id) => comparison.unconfirmedGoals?.includes(id) || isMetByChance(id));
  if (comparison.effect === "none") return { ...comparison, unconfirmedGoals };

  const worse = comparison.worse.filter((drawback) => isDrawbackConfirmed(drawback, pairs));
  const countIn = (account: Account) => countLike(result, account, comparison);
  const doubt = pairs
    .map(({ before, after }) => ({ before: countIn(before), after: countIn(after) }))
    .find((counts) => !isAlike(comparison, counts));
  const checked = { ...comparison, worse, unconfirmedGoals };
  return doubt === undefined ? checked : { ...checked, doubt };
}

/** More waits of over 10 s may be chance, so another seed must have them, too. Other drawbacks need no confirmation. */
function isDrawbackConfirmed({ step, how, limit }: Worse, pairs: readonly RunPair[]): boolean {
  if (how !== "slow" || limit !== undefined) return true;
  return pairs.some((pair) => {
    const before = pair.before.waited?.(step);
    const after = pair.after.waited?.(step);
    if (before === undefined || after === undefined) return true;
    return pair.change({ before, after }, "fewer").effect === "worse";
  });
}

/** Whether a change has about the same effect with another seed: it saves about as many, or as large a share of a smaller impact. */
function isAlike(comparison: Comparison, other: Counts): boolean {
  const { before, after, measure } = comparison;
  if (savedBy({ measure, ...other }) / savedBy(comparison) >= CONFIRMED) return true;
  return (
    measure !== "answered" &&
    comparison.effect === "better" &&
    other.before.value >= COMPARABLE * before.value &&
    other.after.value / other.before.value <= after.value / before.value + COMPARABLE
  );
}

/** The counts with another seed for which the rerun at this index saves most of an impact that is about as large as the run's. */
export function gainWithOtherSeed(result: Result, index: number, like: Comparison): Counts | undefined {
  const { others = [], evidence } = result.reruns?.[index] ?? {};
  const { k } = evidence ?? result.scale;
  const impactMin = Math.max(REPORTED_MIN * k, CONFIRMED * like.before.value);
  for (const [place, other] of others.entries()) {
    if (other.unchanged === undefined) continue;
    const path = ["reruns", index, "others", place] as const;
    const before = countLike(result, accountAt(result, [...path, "unchanged"], other.unchanged, k), like);
    const after = countLike(result, accountAt(result, path, other, k), like);
    if (before.value >= impactMin && after.value < MINOR * before.value) return { before, after };
  }
  return undefined;
}

/** What the rerun at this index saves, counted as in another comparison. */
export function savedLike(result: Result, index: number, like: Comparison): number {
  const { after } = rerunAndUnchangedCounts(result, index) ?? {};
  return after === undefined ? 0 : savedBy({ ...like, after: countLike(result, after, like) });
}

/** A run's count of the impact that a comparison is about; 0 if the run lacks that count. */
function countLike(result: Result, account: Account, like: Comparison): SourcedNumber {
  const { measure, limit, only: steps = stepsOf(result) } = like;
  const { asked, unanswered, waited } = account;
  if (limit !== undefined) return account.tooSlow(limit.id) ?? constant(0);
  switch (measure) {
    case "unanswered":
      return sumOf(unanswered, steps);
    case "answered":
      return asked ? minus(sumOf(asked, steps), sumOf(unanswered, steps)) : sumOf(unanswered, steps);
    case "slow":
      return sumOf(waited ?? unanswered, steps);
    default:
      return account[measure] ?? constant(0);
  }
}

/** The impact that a change can save at most; if responses are counted, those that it gains. */
export const impactBefore = ({ before, after, measure }: Comparison): number =>
  measure === "answered" ? Math.abs(after.value - before.value) : before.value;

/** Whether a change has the opposite effect with another seed. */
export const isRefuted = (comparison: Comparison): boolean =>
  comparison.doubt !== undefined && savedBy({ ...comparison, ...comparison.doubt }) / savedBy(comparison) < 0;

/** Whether a change hardly reduces a comparable impact with another seed. */
export const isUselessWithOtherSeed = ({ doubt, ...comparison }: Comparison): boolean =>
  doubt !== undefined &&
  doubt.before.value >= CONFIRMED * comparison.before.value &&
  savedBy({ ...comparison, ...doubt }) <= COMPARABLE * savedBy(comparison);

/** Whether a change meets no goal, and leaves most of the impact, and of the errors of every request type. */
export const isMinorImprovement = (comparison: Comparison, goals: readonly string[]): boolean =>
  goals.length === 0 &&
  comparison.measure !== "answered" &&
  !comparison.isMainForOneKind &&
  savedBy(comparison) < MINOR * comparison.before.value;

/** The weight of a finding about this change. */
export const weightOf = (comparison: Comparison): number =>
  (comparison.measure === "slow" || comparison.measure === "degraded" ? SLOW_WEIGHT : 1) *
  savedBy(comparison);
