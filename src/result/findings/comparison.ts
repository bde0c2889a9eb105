import { budgetOf } from "../first/goal-words.ts";
import { isLatenessAllowed, lateMessageCount } from "../late-messages.ts";
import { LONG_MS, REPORTED_MIN } from "../loss-windows.ts";
import { constant, dividedBy, type Key, minus, plus, type SourcedNumber, sumAt, times } from "../message.ts";
import type { OtherSeed } from "../people.ts";
import { type LatencyLimit, latencyLimits, repeatedMessages, slowerThan } from "../people-of.ts";
import type { Result, Step } from "../result.ts";
import { isSignificant } from "../significance.ts";
import { hasPackets, stepsOf } from "../steps.ts";
import { unansweredRequests } from "../unanswered.ts";
import { SLOW_WEIGHT, slowAnswers } from "./slow-answers.ts";

/** A difference below this share of what a sentence is about is not worth a word. */
const WORTH_SAYING = 0.01;
/** If the number of requests changes by more than this share of the saved ones, unanswered requests no longer tell what a change is worth. */
const ALIKE = 0.5;
/** If a change is told by one kind of requests, other kinds are named that lose this share of its gain. */
const UNDOING = 0.25;
/** A sentence about another count also names lost requests or messages, if they grow by this share. */
const HIDDEN = 0.1;

/** A count in the run as it was, and in a run with one change. */
export interface Change {
  readonly before: SourcedNumber;
  readonly after: SourcedNumber;
  /** Whether the change helped, did harm, or neither beyond chance. */
  readonly effect: "better" | "worse" | "none";
}

/**
 * What two runs are compared by: unanswered requests, answered ones, late messages, lost or repeated ones, or slow or degraded answers. Clients that wait for their answers send more
 * requests if more are answered, so answers count for them.
 */
export type Measure = "unanswered" | "answered" | "late" | "missing" | "twice" | "slow" | "degraded";

declare const isCompared: unique symbol;

/**
 * Two runs that differ in one change, with all requests counted alike. Only `compareRerun` and `compareCure` make one, so every cause and every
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
  /** Whether other seeds had the same effect; absent if there was only one. */
  readonly isConfirmed?: boolean;
  /** Whether the other run has a coarser scale, so that its counts are estimated for this one. */
  readonly isEstimate?: boolean;
  /** The counts with a seed that did not confirm the effect. */
  readonly doubt?: Pick<Change, "before" | "after">;
  /** Ids of goals that it meets with the run's seed, but not with another one. */
  readonly unconfirmedGoals?: readonly string[];
  /** Late and missing messages, if the change leaves more of them, and is told by something else. */
  readonly moreLate?: Change;
  /** Unanswered requests, if the change clearly reduces them, and is told by something else. */
  readonly fewerLost?: Change;
  /** Messages that never arrive, if the change leaves clearly more of them. */
  readonly moreLost?: Change;
  /** Kinds of requests that are counted, if the other run does not send all kinds, or if only one of them fares better. */
  readonly only?: readonly Step[];
  /** Whether it saves most of the unanswered requests of some kind. */
  readonly isMainForOneKind: boolean;
  /** Kinds of which more go unanswered, and not as many more are answered, or of which more answers take over 10 s that took less before. */
  readonly worse: readonly (Change & { readonly step: Step; readonly how: "unanswered" | "slow" })[];
}

/** Reads the counts of a run by kind of requests. Undefined if an older result lacks them. */
interface Account {
  readonly unanswered: (step: Step) => SourcedNumber;
  readonly asked: ((step: Step) => SourcedNumber) | undefined;
  readonly waited: ((step: Step) => SourcedNumber) | undefined;
  /** Answers that took longer than the budget with this id allows. */
  readonly tooSlow: (id: string) => SourcedNumber | undefined;
  /** Late and missing messages. */
  readonly late: SourcedNumber | undefined;
  /** Missing messages alone; undefined for estimates. */
  readonly missing?: SourcedNumber | undefined;
  /** Messages that were handled twice; undefined for estimates. */
  readonly twice?: SourcedNumber | undefined;
  /** Degraded answers; undefined for estimates, and unless a missed goal demands full ones. */
  readonly degraded?: SourcedNumber | undefined;
  readonly k: number;
}

const ownAccount = (result: Result): Account => ({
  unanswered: (step) => unansweredRequests(result, step),
  asked: (step) => sumAt(result, "totals", step, "offered"),
  waited: (step) => slowerThan(result, step, LONG_MS),
  tooSlow: (id) => latencyLimits(result).find((limit) => limit.id === id)?.count,
  late: lateMessageCount(result),
  missing: sumAt(result, "books", "*", "missing"),
  // The gala's reconciliation takes repeated payments back.
  twice: hasPackets(result) ? undefined : repeatedMessages(result),
  degraded: countsDegraded(result) ? sumAt(result, "totals", "*", "answered", "degraded") : undefined,
  k: result.scale.k,
});

/** Reruns leave out a count of 0. Older results lack it even for the unchanged run. */
const countsDegraded = (result: Result): boolean =>
  result.reruns?.some(({ degraded }) => degraded !== undefined) === true &&
  (result.goals ?? []).some((goal) => goal.isKept === false && budgetOf(result, goal)?.answers === "full");

type Path = readonly [list: "reruns" | "cures", ...Key[]];

function accountAt(
  result: Result,
  path: Path,
  k: number,
  names = { unanswered: "unanswered", asked: "asked", waited: "waited" },
): Account {
  const counts = path.reduce<unknown>((within, key) => Reflect.get(within as object, String(key)), result);
  const countsAt = (name: string): unknown => Reflect.get(counts as object, name);
  const read = (name: string) => (step: Step) => sumAt(result, ...path, name, step);
  const late = countsAt("late");
  return {
    unanswered: read(names.unanswered),
    asked: countsAt(names.asked) === undefined ? undefined : read(names.asked),
    waited: countsAt(names.waited) === undefined ? undefined : read(names.waited),
    tooSlow: (id) =>
      Object.hasOwn(countsAt("tooSlow") ?? {}, id) ? sumAt(result, ...path, "tooSlow", id) : undefined,
    late:
      late === undefined
        ? undefined
        : sumAt(result, ...path, "late", ...(typeof late === "object" ? ["*"] : [])),
    missing:
      countsAt("missing") !== undefined || path.includes("others")
        ? sumAt(result, ...path, "missing")
        : undefined,
    twice:
      countsAt("twice") !== undefined || countsAt("messages") !== undefined
        ? sumAt(result, ...path, "twice")
        : undefined,
    degraded: sumAt(result, ...path, "degraded"),
    k,
  };
}

/** The counts of a rerun at the run's own scale, and those of the unchanged run at the rerun's scale. Undefined if the latter is missing. */
function accountsOf(result: Result, at: number): { after: Account; unchanged: Account } | undefined {
  const { reruns = [] } = result;
  const { k = result.scale.k } = reruns[at] ?? {};
  const account = accountAt(result, ["reruns", at], k);
  if (k === result.scale.k) return { after: account, unchanged: ownAccount(result) };
  const place = reruns.findIndex(
    (other) =>
      other.set.length === 0 && other.what === undefined && other.without.length === 0 && other.k === k,
  );
  if (place < 0) return undefined;
  const unchanged = accountAt(result, ["reruns", place], k);
  return { after: asAtOwnScale(result, unchanged, account), unchanged };
}

/** Compares the run with the one at this index in `reruns`. */
export function compareRerun(result: Result, at: number): Comparison | undefined {
  const { k, set = [], missed = [], closeGoals = [], others = [] } = result.reruns?.[at] ?? {};
  const accounts = set.length === 0 ? undefined : accountsOf(result, at);
  if (accounts === undefined) return undefined;
  const comparison = {
    ...compare(result, accounts.after, set),
    closeGoals,
    isEstimate: k !== result.scale.k,
  };
  const isMet = (id: string) => !missed.includes(id);
  return confirmed(result, comparison, ["reruns", at], { others, isMet }, accounts.unchanged);
}

/** What the rerun at this index saves, counted as in another comparison. */
export function savedLike(result: Result, at: number, like: Comparison): number {
  const { after } = accountsOf(result, at) ?? {};
  return after === undefined ? 0 : savedBy({ ...like, after: countLike(result, after, like) });
}

/** The count of a run that a comparison is about. */
function countLike(
  result: Result,
  { asked, unanswered, waited, tooSlow, late, missing, twice, degraded }: Account,
  { measure, limit, only = stepsOf(result) }: Comparison,
): SourcedNumber {
  if (limit !== undefined) return tooSlow(limit.id) ?? constant(0);
  if (measure === "late" || measure === "missing" || measure === "twice" || measure === "degraded")
    return { late, missing, twice, degraded }[measure] ?? constant(0);
  const lost = sumOf(measure === "slow" ? (waited ?? unanswered) : unanswered, only);
  return measure === "answered" && asked !== undefined ? minus(sumOf(asked, only), lost) : lost;
}

/** Compares the run with the remedy at this index in `cures`. */
export function compareCure(result: Result, at: number): Comparison | undefined {
  const cure = result.cures?.[at];
  if (cure?.unansweredBy === undefined) return undefined;
  const { set, closeGoals = [], others = [] } = cure;
  const { k } = result.scale;
  const names = { unanswered: "unansweredBy", asked: "askedBy", waited: "waitedBy" };
  const comparison = { ...compare(result, accountAt(result, ["cures", at], k, names), set), closeGoals };
  return confirmed(
    result,
    comparison,
    ["cures", at],
    { others, isMet: (id) => cure.goals.includes(id) },
    ownAccount(result),
  );
}

/** Another seed confirms a change if it has at least this share of the effect. */
const CONFIRMED = 0.5;

/** With less harm than this share of the run's, another seed says little about a change. */
const COMPARABLE = 0.1;

/** Whether a change has about the same effect with another seed: it saves about as many, or as large a share of a smaller harm. */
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
    isKept === false && isMet(id) && others.some(({ missed }) => missed?.includes(id)) ? [id] : [],
  );
  if (comparison.effect === "none") return { ...comparison, unconfirmedGoals };
  const countIn = (account: Account) => countLike(result, account, comparison);
  const doubt = others
    .map(({ unchanged }, i) => ({
      before: countIn(
        unchanged === undefined ? own : accountAt(result, [...path, "others", i, "unchanged"], own.k),
      ),
      after: countIn(accountAt(result, [...path, "others", i], own.k)),
    }))
    .find((counts) => !isAlike(comparison, counts));
  const isConfirmed = doubt === undefined && unconfirmedGoals.length === 0;
  return { ...comparison, isConfirmed, unconfirmedGoals, ...(doubt && { doubt }) };
}

const sumOf = (count: (step: Step) => SourcedNumber, steps: readonly Step[]): SourcedNumber =>
  steps
    .map(count)
    .filter(({ value }) => value !== 0)
    .reduce((total, one) => (total.from === "0" ? one : plus(total, one)), constant(0));

/**
 * Counts of a run at a coarser scale, estimated for the run's own scale, so that all sentences have the same figure for the run itself: as many
 * times fewer as at the coarser scale, or as many more.
 */
function asAtOwnScale(result: Result, was: Account, is: Account): Account {
  const own = ownAccount(result);
  const estimated = (ours: SourcedNumber, before: SourcedNumber, after: SourcedNumber) =>
    after.value < before.value ? times(ours, dividedBy(after, before)) : plus(ours, minus(after, before));
  const ofSteps = (name: "asked" | "waited") => {
    const [ours, before, after] = [own[name], was[name], is[name]];
    return ours && before && after && ((step: Step) => estimated(ours(step), before(step), after(step)));
  };
  return {
    unanswered: (step) => estimated(own.unanswered(step), was.unanswered(step), is.unanswered(step)),
    ...{ asked: ofSteps("asked"), waited: ofSteps("waited"), k: is.k },
    tooSlow: (id) => {
      const [ours, before, after] = [own, was, is].map(({ tooSlow }) => tooSlow(id));
      return ours && before && after && estimated(ours, before, after);
    },
    late: own.late && was.late && is.late && estimated(own.late, was.late, is.late),
  };
}

function compare(result: Result, after: Account, set: readonly string[]): Comparison {
  const before = ownAccount(result);
  const all = stepsOf(result).filter((step) => result.totals[step].offered > 0);
  const steps = all.filter((step) => after.asked === undefined || after.asked(step).value > 0);
  const change = (
    [was, is]: readonly [SourcedNumber, SourcedNumber],
    isBetter: "more" | "fewer",
    least = WORTH_SAYING * was.value,
  ): Change => {
    const more = is.value - was.value;
    const isClear = isSignificant(was.value, is.value, after.k) && Math.abs(more) >= least;
    const effect = !isClear ? "none" : (isBetter === "more") === more > 0 ? "better" : "worse";
    return { before: was, after: is, effect };
  };
  const lostOf = (some: readonly Step[]) =>
    [sumOf(before.unanswered, some), sumOf(after.unanswered, some)] as const;
  const answeredOf = (some: readonly Step[]) => {
    const [was, is] = [before.asked, after.asked];
    if (was === undefined || is === undefined) return undefined;
    const [lostBefore, lostAfter] = lostOf(some);
    return [minus(sumOf(was, some), lostBefore), minus(sumOf(is, some), lostAfter)] as const;
  };
  const unanswered = change(lostOf(steps), "fewer");
  const answered = answeredOf(steps);
  const requests =
    answered !== undefined && countsAnswers(unanswered, answered, set)
      ? { ...change(answered, "more"), measure: "answered" }
      : { ...unanswered, measure: "unanswered" };
  const isOf = (was: SourcedNumber | undefined, is: SourcedNumber | undefined, measure: Measure) =>
    was === undefined || is === undefined
      ? []
      : [
          {
            ...change([was, is], "fewer", WORTH_SAYING * Math.max(was.value, unanswered.before.value)),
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
  const moreLost = missing.find((one) => one.effect === "worse" || isNotablyMore(one, after.k));
  const fewerMissing = missing.filter(
    ({ effect }) => effect === "better" && requests.effect === "none" && late[0]?.effect !== "better",
  );
  // A request without an answer is not slow, so a change that loses more requests is not told by slow answers.
  const faster = (requests.effect === "worse" ? [] : slowAnswers(result))
    .filter(({ step }) => steps.includes(step) && !isNotablyMore(change(lostOf([step]), "fewer"), after.k))
    .flatMap((limit) => isOf(limit.count, after.tooSlow(limit.id), "slow").map((one) => ({ ...one, limit })))
    .filter(({ effect }) => effect === "better");
  const lostOrLate = Math.max(unanswered.before.value, before.late?.value ?? 0);
  const isSlowFirst = (faster[0]?.limit.weight ?? 0) > lostOrLate;
  const gainsIn = (measure: "twice" | "degraded") =>
    isOf(before[measure], after[measure], measure).filter(
      ({ effect }) => effect === "better" && requests.effect !== "worse",
    );
  const twice = gainsIn("twice");
  const isTwiceFirst = (before.twice?.value ?? 0) > lostOrLate;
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
      const [was, is] = answeredOf([step]) ?? [];
      return was === undefined || is === undefined || is.value >= was.value;
    })
    .map((step) => ({
      ...change(lostOf([step]), "fewer", WORTH_SAYING * unanswered.before.value),
      ...{ measure: "unanswered", only: [step] },
    }))
    .filter(({ effect }) => effect === "better")
    .toSorted((a, b) => b.before.value - b.after.value - (a.before.value - a.after.value));
  const told = [...measures, ...ofOneKind, ...slow].find(({ effect }) => effect !== "none") ?? requests;
  const gain = Math.abs(told.after.value - told.before.value);
  return {
    ...(steps.length < all.length ? { only: steps } : {}),
    ...{ ...told, set },
    ...(moreLate !== undefined && told !== moreLate && { moreLate }),
    ...(moreLost && { moreLost }),
    ...(told.effect === "better" &&
      !["unanswered", "answered"].includes(told.measure) &&
      requests.measure === "unanswered" &&
      requests.effect === "better" && { fewerLost: unanswered }),
    isMainForOneKind: ofOneKind.some((one) => 2 * one.after.value < one.before.value),
    worse: steps.flatMap((step) => {
      const ofStep = change(lostOf([step]), "fewer", WORTH_SAYING * gain);
      const [was, is] = answeredOf([step]) ?? [];
      const isMoreAnswered =
        was !== undefined &&
        is !== undefined &&
        is.value - was.value >= ofStep.after.value - ofStep.before.value;
      // Among many unanswered requests, a loss may be within chance, and still undo what another kind gains.
      const isUndoing = "only" in told && ofStep.after.value - ofStep.before.value >= UNDOING * gain;
      // A change that is praised for another count must not hide lost requests, even if they may be chance.
      const isHidden = told.measure !== requests.measure && isNotablyMore(ofStep, after.k);
      if ((ofStep.effect === "worse" || isUndoing || isHidden) && !isMoreAnswered)
        return [{ step, ...ofStep, how: "unanswered" }];
      if (before.waited === undefined || after.waited === undefined) return [];
      // A request that had no answer fares no worse with a late one.
      const spared = Math.max(0, ofStep.before.value - ofStep.after.value);
      const ofSlow = change([before.waited(step), after.waited(step)], "fewer", WORTH_SAYING * gain);
      // Clients that wait for their answers send more requests if the system is faster, so more slow answers can be a smaller share.
      const isLargerShare =
        was === undefined ||
        is === undefined ||
        ofSlow.after.value * was.value > ofSlow.before.value * is.value;
      const isSlower =
        ofSlow.effect === "worse" && isLargerShare && ofSlow.after.value - ofSlow.before.value > spared;
      return isSlower ? [{ step, ...ofSlow, how: "slow" }] : [];
    }),
  } as unknown as Comparison;
}

const isNotablyMore = ({ before, after }: Change, k: number): boolean =>
  after.value - before.value >= Math.max(REPORTED_MIN * k, HIDDEN * before.value);

/** Whether the number of all requests changed so much that the unanswered ones do not tell what a change is worth. */
function countsAnswers(
  unanswered: Change,
  [before, after]: readonly [SourcedNumber, SourcedNumber],
  set: readonly string[],
): boolean {
  const [saved, gained] = [unanswered.before.value - unanswered.after.value, after.value - before.value];
  // Fewer answers are no harm if the change is less traffic.
  const isOfTraffic = set.some((one) => one.startsWith("traffic."));
  return !isOfTraffic && Math.abs(gained - saved) > ALIKE * Math.max(Math.abs(saved), Math.abs(gained));
}

/** Requests that a change saves; below 0 if it does harm. */
export const savedBy = ({
  before,
  after,
  measure,
}: Pick<Comparison, "before" | "after" | "measure">): number =>
  measure === "answered" ? after.value - before.value : before.value - after.value;

/** A cause is minor if it did less than this share of the harm. */
const MINOR = 1 / 4;

/** Whether a change meets no goal, and leaves most of the harm, and of the unanswered requests of every kind. */
export const isMinor = (comparison: Comparison, goals: readonly string[]): boolean =>
  goals.length === 0 &&
  comparison.measure !== "answered" &&
  !comparison.isMainForOneKind &&
  savedBy(comparison) < MINOR * comparison.before.value;

/** The weight of a finding about this change. */
export const weightOf = (comparison: Comparison): number =>
  (comparison.measure === "slow" ? SLOW_WEIGHT : 1) * savedBy(comparison);
