import { sum } from "d3-array";
import { isLatenessAllowed } from "../../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isOnlyRepeating, type LatencyLimit } from "../../result/derived/people-of.ts";
import type { Result, Step } from "../../result/result.ts";
import type { OtherSeed } from "../../result/schema/people.ts";
import { stepsOf, usedSteps } from "../../result/steps.ts";
import { constant, type Key, minus, type SourcedNumber } from "../../result/text/message.ts";
import {
  type Account,
  accountAt,
  accountOfFix,
  ownAccount,
  type Path,
  rerunAndUnchangedCounts,
  sumOf,
} from "./accounts.ts";
import { type Change, RunPair, WORTH_SAYING, type Worse, worseOf } from "./run-pair.ts";
import { lossWeight, SLOW_WEIGHT, slowAnswers } from "./slow-answers.ts";

/** If the number of requests changes by more than this share of the saved ones, unanswered requests no longer tell what a change is worth. */
const REQUEST_CHANGE_MAX = 0.5;
/** A change is told by lost messages if it saves this many times as many of them as of late and lost ones together. */
const LOST_FIRST = 2;
/** A change trades slow answers for lost requests if it loses more than this share of the answers that it speeds up. */
const TRADED = 0.1;

/**
 * What two runs are compared by: unanswered requests, answered ones, late messages, lost or repeated ones, or slow or degraded answers. Clients that wait for their answers send more
 * requests if more are answered, so answers count for them.
 */
export type Measure = "unanswered" | "answered" | "late" | "missing" | "twice" | "slow" | "degraded";

declare const isCompared: unique symbol;

/**
 * Two runs that differ in one change, with all requests counted alike. Only `compareRerun` and `compareFix` make one, so every cause and every
 * remedy has two runs behind it.
 */
export interface Comparison extends Change {
  readonly [isCompared]: true;
  readonly measure: Measure;
  /** The missed goal whose limit makes an answer slow; without one, the limit is 10 s. */
  readonly limit?: LatencyLimit;
  /** The change, as `--set` takes it. */
  readonly set: readonly string[];
  /** Ids of met goals that are so close to their limits that a single run cannot tell. */
  readonly closeGoals: readonly string[];
  /** The counts with a seed that did not confirm the effect. */
  readonly doubt?: Pick<Change, "before" | "after">;
  /** Ids of goals that it meets with the run's seed, but not with another one. */
  readonly unconfirmedGoals?: readonly string[];
  /** Unanswered requests, if the change clearly reduces them, and is told by something else. */
  readonly fewerLost?: Change;
  /** Unanswered requests, if the change hardly alters their number, and is told by no count or by slow answers. */
  readonly sameLost?: SourcedNumber;
  /** Kinds of requests that are counted, if the other run does not send all kinds, or if only one of them fares better. */
  readonly only?: readonly Step[];
  /** Whether it saves most of the unanswered requests of some kind. */
  readonly isMainForOneKind: boolean;
  readonly worse: readonly Worse[];
}

/** Compares the run with the one at this index in `reruns`. */
export function compareRerun(result: Result, at: number): Comparison | undefined {
  const { set = [], missed = [], closeGoals = [], others = [] } = result.reruns?.[at] ?? {};
  const accounts = set.length === 0 ? undefined : rerunAndUnchangedCounts(result, at);
  if (accounts === undefined) return undefined;
  const comparison = {
    ...compare(result, accounts.after, set),
    closeGoals,
  };
  const isMet = (id: string) => !missed.includes(id);
  return confirmed(result, comparison, ["reruns", at], { others, isMet }, accounts.unchanged);
}

/** The counts with another seed for which the rerun at this index saves most of an impact that is about as large as the run's. */
export function gainWithOtherSeed(result: Result, at: number, like: Comparison): Comparison["doubt"] {
  const { others = [], k = result.scale.k } = result.reruns?.[at] ?? {};
  const countAt = (...path: Key[]) =>
    countLike(result, accountAt(result, ["reruns", at, "others", ...path], k), like);
  return others
    .flatMap(({ unchanged }, i) => (unchanged ? { before: countAt(i, "unchanged"), after: countAt(i) } : []))
    .find(
      ({ before, after }) =>
        before.value >= Math.max(REPORTED_MIN * k, CONFIRMED * like.before.value) &&
        after.value < MINOR * before.value,
    );
}

/** What the rerun at this index saves, counted as in another comparison. */
export function savedLike(result: Result, at: number, like: Comparison): number {
  const { after } = rerunAndUnchangedCounts(result, at) ?? {};
  return after === undefined ? 0 : savedBy({ ...like, after: countLike(result, after, like) });
}

const countLike = (result: Result, account: Account, like: Comparison): SourcedNumber =>
  knownCount(result, account, like) ?? constant(0);

/** The count of a run that a comparison is about. */
function knownCount(
  result: Result,
  { asked, unanswered, waited, tooSlow, late, missing, twice, degraded }: Account,
  { measure, limit, only = stepsOf(result) }: Comparison,
): SourcedNumber | undefined {
  if (limit !== undefined) return tooSlow(limit.id);
  if (measure === "late" || measure === "missing" || measure === "twice" || measure === "degraded")
    return { late, missing, twice, degraded }[measure];
  const lost = sumOf(measure === "slow" ? (waited ?? unanswered) : unanswered, only);
  return measure === "answered" && asked !== undefined ? minus(sumOf(asked, only), lost) : lost;
}

/** Compares the run with the remedy at this index in `cures`. */
export function compareFix(result: Result, at: number): Comparison | undefined {
  const cure = result.cures?.[at];
  if (cure?.unansweredBy === undefined) return undefined;
  const { set, closeGoals = [], others = [], unconfirmedGoals } = cure;
  const comparison = {
    ...compare(result, accountOfFix(result, at), set, true, cure.refuses),
    closeGoals,
    ...(unconfirmedGoals && { unconfirmedGoals }),
  };
  const isMet = (id: string) => cure.goals.includes(id);
  return confirmed(result, comparison, ["cures", at], { others, isMet }, ownAccount(result));
}

/** Another seed confirms a change if it has at least this share of the effect. */
const CONFIRMED = 0.5;

/** With less impact than this share of the run's, another seed says little about a change. */
const COMPARABLE = 0.1;

/** Whether a change has about the same effect with another seed: it saves about as many, or as large a share of a smaller impact. */
function isAlike(comparison: Comparison, other: Pick<Change, "before" | "after">): boolean {
  const { before, after, measure } = comparison;
  if (savedBy({ measure, ...other }) / savedBy(comparison) >= CONFIRMED) return true;
  return (
    measure !== "answered" &&
    comparison.effect === "better" &&
    other.before.value >= COMPARABLE * before.value &&
    other.after.value / other.before.value <= after.value / before.value + COMPARABLE
  );
}

/**
 * Adds whether other seeds confirm a change.
 *
 * @param path the place of the changed run in the result
 * @param own the unchanged run, for older results, which lack that with the other seed
 */
function confirmed(
  result: Result,
  comparison: Comparison,
  path: Path,
  { others, isMet }: { readonly others: readonly OtherSeed[]; readonly isMet: (goal: string) => boolean },
  own: Account,
): Comparison {
  if (others.length === 0) return comparison;
  const unconfirmedGoals = (result.goals ?? []).flatMap(({ id, isKept }) =>
    isKept === false &&
    (comparison.unconfirmedGoals?.includes(id) ||
      (isMet(id) && others.some(({ missed }) => missed?.includes(id))))
      ? [id]
      : [],
  );
  if (comparison.effect === "none") return { ...comparison, unconfirmedGoals };
  const pairs = others.map(
    ({ unchanged }, i) =>
      new RunPair(
        unchanged === undefined ? own : accountAt(result, [...path, "others", i, "unchanged"], own.k),
        accountAt(result, [...path, "others", i], own.k),
      ),
  );
  // A few more long waits that no other seed has are chance.
  const worse = comparison.worse.filter(({ step, how, limit }) =>
    pairs.some((pair) => {
      const was = pair.before.waited?.(step);
      const is = pair.after.waited?.(step);
      return (
        how !== "slow" ||
        limit !== undefined ||
        !was ||
        !is ||
        pair.change([was, is], "fewer").effect === "worse"
      );
    }),
  );
  const countIn = (account: Account) => countLike(result, account, comparison);
  const doubt = pairs
    .map(({ before, after }) => ({ before: countIn(before), after: countIn(after) }))
    .find((counts) => !isAlike(comparison, counts));
  return { ...comparison, worse, unconfirmedGoals, ...(doubt && { doubt }) };
}

/**
 * @param isAdvice whether to name a drawback that may be chance, too: nobody should follow advice without knowing of it
 * @param refuses kinds of requests that the change refuses on purpose, so that its gain is that of the others
 */
function compare(
  result: Result,
  after: Account,
  set: readonly string[],
  isAdvice = false,
  refuses: readonly string[] = [],
): Comparison {
  const before = ownAccount(result);
  const runs = new RunPair(before, after);
  const all = usedSteps(result);
  const steps = all.filter((step) => after.asked === undefined || after.asked(step).value > 0);
  const unanswered = runs.change(runs.lostOf(steps), "fewer");
  const answered = runs.answeredOf(steps);
  const requests =
    answered !== undefined && countsAnswers(unanswered, answered, set)
      ? { ...runs.change(answered, "more"), measure: "answered" }
      : { ...unanswered, measure: "unanswered" };
  const isOf = (was: SourcedNumber | undefined, is: SourcedNumber | undefined, measure: Measure) =>
    was === undefined || is === undefined
      ? []
      : [
          {
            ...runs.change([was, is], "fewer", WORTH_SAYING * Math.max(was.value, unanswered.before.value)),
            measure,
          },
        ];
  const late = isOf(before.late, after.late, "late");
  const slow = isOf(
    before.waited && sumOf(before.waited, steps),
    after.waited && sumOf(after.waited, steps),
    "slow",
  );
  const isMostlyLate = (before.late?.value ?? 0) > unanswered.before.value && !isLatenessAllowed(result);
  // Requests that are answered publish more messages.
  const moreLate = late.find(({ effect }) => effect === "worse");
  const isLateFirst = isMostlyLate && (moreLate === undefined || requests.effect !== "better");
  // A late message is better than a lost one.
  const missing = isOf(before.missing, after.missing, "missing");
  const isMainlyOfMissing = (one: (typeof missing)[number]) =>
    savedBy(one) > (one.after.value === 0 ? 1 : LOST_FIRST) * sum(late, savedBy) ||
    (one.after.value < MINOR * one.before.value && sum(late, savedBy) < MINOR * (before.late?.value ?? 0));
  const fewerMissing = missing.filter(
    (one) => one.effect === "better" && requests.effect === "none" && isMainlyOfMissing(one),
  );
  const kept = steps.filter((step) => !refuses.includes(step));
  const ofKept = { ...runs.change(runs.lostOf(kept), "fewer"), measure: "unanswered", only: kept };
  const isShedding = kept.length < steps.length;
  // A request without an answer is not slow, so a change that loses more requests is not told by slow answers.
  const faster = ((isShedding ? ofKept : requests).effect === "worse" ? [] : slowAnswers(result))
    .filter(({ step }) => steps.includes(step))
    .flatMap((limit) => isOf(limit.count, after.tooSlow(limit.id), "slow").map((one) => ({ ...one, limit })))
    .filter((one) => {
      const lost = runs.change(runs.lostOf([one.limit.step]), "fewer");
      const isTraded =
        runs.isNotablyMore(lost) && lost.after.value - lost.before.value > TRADED * savedBy(one);
      return one.effect === "better" && !isTraded;
    });
  const lostOrLate = Math.max(unanswered.before.value, before.late?.value ?? 0);
  // A change that ends most losses, and hardly any slow answers, would seem to be no cause if these were counted.
  const isMainlyOfLosses =
    requests.effect === "better" &&
    2 * unanswered.after.value < unanswered.before.value &&
    faster.every((one) => savedBy(one) < MINOR * one.before.value);
  const isSlowFirst =
    !isMainlyOfLosses &&
    (faster[0]?.limit.weight ?? 0) >
      Math.max(
        lossWeight(result) * unanswered.before.value,
        isLatenessAllowed(result) ? 0 : (before.late?.value ?? 0),
      );
  const gainsIn = (measure: "twice" | "degraded") =>
    isOf(before[measure], after[measure], measure).filter(
      ({ effect }) => effect === "better" && requests.effect !== "worse",
    );
  const twice = gainsIn("twice");
  const isTwiceFirst =
    (before.twice?.value ?? 0) > (isOnlyRepeating(result) ? unanswered.before.value : lostOrLate);
  const first = [
    ...fewerMissing,
    ...(isTwiceFirst ? twice : []),
    ...(isLateFirst ? late : []),
    ...(isSlowFirst ? faster : []),
  ];
  // If as many requests are answered, fewer unanswered ones are a gain, however many were sent.
  const byUnanswered =
    unanswered.effect === "better" && requests.effect === "none"
      ? [{ ...unanswered, measure: "unanswered" }]
      : [];
  const measures = [
    ...first,
    ...(isShedding && ofKept.effect === "better" ? [ofKept] : []),
    requests,
    ...byUnanswered,
    ...late,
    ...twice,
    ...faster,
    ...gainsIn("degraded"),
  ];
  // A change may help a kind of requests that is rare among all.
  const ofOneKind = (requests.measure === "unanswered" ? steps : [])
    .filter((step) => {
      const [was, is] = runs.answeredOf([step]) ?? [];
      return was === undefined || is === undefined || is.value >= was.value;
    })
    .map((step) => ({
      ...runs.change(runs.lostOf([step]), "fewer", WORTH_SAYING * unanswered.before.value),
      measure: "unanswered",
      only: [step],
    }))
    .filter(({ effect }) => effect === "better")
    .toSorted((a, b) => b.before.value - b.after.value - (a.before.value - a.after.value));
  const told = [...measures, ...ofOneKind, ...slow].find(({ effect }) => effect !== "none") ?? requests;
  const gain = Math.abs(told.after.value - told.before.value);
  return {
    ...(requests.measure === "unanswered" &&
      requests.effect === "none" &&
      steps.length === all.length &&
      (told === requests || told.measure === "slow") && { sameLost: unanswered.after }),
    ...(steps.length < all.length ? { only: steps } : {}),
    ...told,
    set,
    ...(told.effect === "better" &&
      told.measure !== "unanswered" &&
      (requests.measure === "unanswered" || told === requests) &&
      unanswered.effect === "better" && { fewerLost: unanswered }),
    isMainForOneKind: ofOneKind.some((one) => 2 * one.after.value < one.before.value),
    worse: steps.flatMap((step) =>
      worseOf(result, runs, step, {
        gain,
        isOfOneKind: "only" in told,
        isAdvice,
        isOfOtherCount: told.measure !== requests.measure,
      }),
    ),
  } as unknown as Comparison;
}

/** Whether the number of all requests changed so much that the unanswered ones do not tell what a change is worth. */
function countsAnswers(
  unanswered: Change,
  [before, after]: readonly [SourcedNumber, SourcedNumber],
  set: readonly string[],
): boolean {
  const saved = unanswered.before.value - unanswered.after.value;
  const gained = after.value - before.value;
  // Fewer answers are no drawback if the change is less traffic, or a longer hold, with which fewer users get an item and pay.
  const isOfTraffic = set.some((one) => /^(traffic\.|items\..+\.hold=)/.test(one));
  return (
    !isOfTraffic &&
    Math.abs(gained - saved) > REQUEST_CHANGE_MAX * Math.max(Math.abs(saved), Math.abs(gained))
  );
}

/** Requests that a change saves; below 0 if it makes things worse. */
export const savedBy = ({
  before,
  after,
  measure,
}: Pick<Comparison, "before" | "after" | "measure">): number =>
  measure === "answered" ? after.value - before.value : before.value - after.value;

/** The impact that a change can save at most; for answers, the ones that it gains. */
export const impactBefore = ({ before, after, measure }: Comparison): number =>
  measure === "answered" ? Math.abs(after.value - before.value) : before.value;

/** Whether a change has the opposite effect with another seed. */
export const isRefuted = (comparison: Comparison): boolean =>
  comparison.doubt !== undefined && savedBy({ ...comparison, ...comparison.doubt }) / savedBy(comparison) < 0;

/** Whether a change hardly reduces a comparable impact with another seed. */
export const isUselessWithOtherSeed = ({ doubt, ...own }: Comparison): boolean =>
  doubt !== undefined &&
  doubt.before.value >= CONFIRMED * own.before.value &&
  savedBy({ ...own, ...doubt }) <= COMPARABLE * savedBy(own);

/** A cause is minor if it caused less than this share of the impact. */
export const MINOR = 1 / 4;

/** Whether a change meets no goal, and leaves most of the impact, and of the unanswered requests of every kind. */
export const isMinorImprovement = (comparison: Comparison, goals: readonly string[]): boolean =>
  goals.length === 0 &&
  comparison.measure !== "answered" &&
  !comparison.isMainForOneKind &&
  savedBy(comparison) < MINOR * comparison.before.value;

/** The weight of a finding about this change. */
export const weightOf = (comparison: Comparison): number =>
  (comparison.measure === "slow" || comparison.measure === "degraded" ? SLOW_WEIGHT : 1) *
  savedBy(comparison);
