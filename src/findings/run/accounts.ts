import { lateMessageCount } from "../../result/derived/late-messages.ts";
import { LONG_MS } from "../../result/derived/loss-windows.ts";
import { latencyLimits, repeatedMessages, slowerThan } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { type TrialCounts, UNDIVIDED } from "../../result/schema/trials.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  minus,
  type PathIn,
  plus,
  type SourcedNumber,
  sumAt,
  times,
} from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";

/** The counts of one run. A member is undefined if an old release did not record that count. */
export interface Account {
  /** By request type: errors, all requests, and responses that took over 10 s. */
  readonly unanswered: (step: Step) => SourcedNumber;
  readonly asked: ((step: Step) => SourcedNumber) | undefined;
  readonly waited: ((step: Step) => SourcedNumber) | undefined;
  /** Responses that took longer than the budget with this id allows. */
  readonly tooSlow: (id: string) => SourcedNumber | undefined;
  /** Late and missing messages. */
  readonly late: SourcedNumber | undefined;
  /** Those of one queue; undefined for estimates. */
  readonly lateIn?: ((queue: string) => SourcedNumber) | undefined;
  /** Missing messages alone; undefined for estimates. */
  readonly missing?: SourcedNumber | undefined;
  /** Messages that were handled twice; undefined for estimates. */
  readonly twice?: SourcedNumber | undefined;
  /** Acknowledged writes that databases lost. */
  readonly lostWrites?: SourcedNumber | undefined;
  /** Degraded responses; undefined for estimates, and unless a missed goal demands full ones. */
  readonly degraded?: SourcedNumber | undefined;
  /** Units of items that users kept; undefined unless an item sold out in the run itself. */
  readonly kept?: SourcedNumber | undefined;
  /** The scale, 1/k. */
  readonly k: number;
}

/** The counts of the main run, which the result is about. */
export const ownAccount = (result: Result): Account => ({
  unanswered: (step) => unansweredRequests(result, step),
  asked: (step) => sumAt(result, "totals", step, "offered"),
  waited: (step) => slowerThan(result, step, LONG_MS),
  tooSlow: (id) => latencyLimits(result).find((limit) => limit.id === id)?.count,
  late: lateMessageCount(result),
  lateIn: (queue) => plus(sumAt(result, "books", queue, "late"), sumAt(result, "books", queue, "missing")),
  missing: sumAt(result, "books", "*", "missing"),
  // The gala's reconciliation takes repeated payments back.
  twice: hasPackets(result) ? undefined : repeatedMessages(result),
  lostWrites: sumAt(result, "staleness", "lostWrites"),
  degraded: countsDegraded(result) ? sumAt(result, "totals", "*", "answered", "degraded") : undefined,
  kept: hasSoldOut(result) ? sumAt(result, "items", "*", "kept") : undefined,
  k: result.scale.k,
});

const hasSoldOut = ({ items = {} }: Result): boolean =>
  Object.values(items).some(({ noneLeft }) => noneLeft > 0);

/** Reruns leave out a count of 0. Older results lack it even for the unchanged run. */
const countsDegraded = (result: Result): boolean =>
  result.reruns?.some(({ evidence }) => evidence.people?.degraded !== undefined) === true &&
  (result.goals ?? []).some((goal) => goal.isKept === false && budgetOf(result, goal)?.answers === "full");

/** Trials leave out a count of 0. Those of older results lack it even if the run itself lost writes. */
const countsLostWrites = ({ staleness, search }: Result): boolean =>
  !staleness.lostWrites || search?.unchanged?.people?.lostWrites !== undefined;

/** Where a result has the counts of another run. */
type CountsPath =
  | readonly ["reruns" | "cures", number, "evidence", "people"]
  | readonly ["reruns" | "cures", number, "others", number]
  | readonly ["reruns" | "cures", number, "others", number, "unchanged"]
  | readonly ["search", "tried", number, "evidence", "people"];

/**
 * The account of another run, whose counts the result stores at a path.
 *
 * @param k the scale of that run, 1/k
 */
export function accountAt(result: Result, path: CountsPath, counts: TrialCounts, k: number): Account {
  const count = (...keys: PathIn<TrialCounts>) => sumAt(result, ...path, ...keys);
  const countIf = (isKnown: boolean, ...keys: PathIn<TrialCounts>) => (isKnown ? count(...keys) : undefined);
  // A count of 0 is not stored. So `messages` must show that a release counted missing and repeated messages at all.
  const hasMessages = counts.messages !== undefined;
  return {
    unanswered: (step) => count("unanswered", step),
    asked: counts.asked && ((step) => count("asked", step)),
    waited: counts.waited && ((step) => count("waited", step)),
    tooSlow: (id) => countIf(counts.tooSlow?.[id] !== undefined, "tooSlow", id),
    // Of the gala's queues, only late payments affect users.
    late: count("late", hasPackets(result) ? "wallet" : "*"),
    lateIn: UNDIVIDED in counts.late ? undefined : (queue) => count("late", queue),
    missing: countIf(hasMessages || counts.missing !== undefined, "missing"),
    twice: countIf(hasMessages || counts.twice !== undefined, "twice"),
    lostWrites: countIf(countsLostWrites(result), "lostWrites"),
    degraded: count("degraded"),
    kept: countIf(hasSoldOut(result) && counts.kept !== undefined, "kept"),
    k,
  };
}

/** The account of the first seed of a rerun or a fix. Undefined unless its errors are known by request type. */
export function accountOfTrial(result: Result, list: "reruns" | "cures", index: number): Account | undefined {
  const { people, k = result.scale.k } = result[list]?.[index]?.evidence ?? {};
  if (people === undefined || UNDIVIDED in people.unanswered) return undefined;
  return accountAt(result, [list, index, "evidence", "people"], people, k);
}

/** The counts of a rerun at the scale of the main run, and those of the unchanged run at the rerun's scale. Undefined if either is missing. */
export function rerunAndUnchangedCounts(
  result: Result,
  index: number,
): { after: Account; unchanged: Account } | undefined {
  const changed = accountOfTrial(result, "reruns", index);
  if (changed === undefined) return undefined;
  if (changed.k === result.scale.k) return { after: changed, unchanged: ownAccount(result) };
  const unchangedIndex = (result.reruns ?? []).findIndex(
    ({ set, what, without, evidence }) =>
      set.length === 0 && what === undefined && without.length === 0 && evidence.k === changed.k,
  );
  const unchanged = accountOfTrial(result, "reruns", unchangedIndex);
  return unchanged && { after: estimatedAccount(ownAccount(result), unchanged, changed), unchanged };
}

/** The sum of a count over request types. Its formula (`from`) leaves out the terms that are 0. */
export const sumOf = (countOf: (step: Step) => SourcedNumber, steps: readonly Step[]): SourcedNumber =>
  steps
    .map(countOf)
    .filter(({ value }) => value !== 0)
    .reduce((total, count) => (total.from === "0" ? count : plus(total, count)), constant(0));

/** Applies the difference between two coarser runs to the main run, so that all sentences start from the same counts. */
function estimatedAccount(main: Account, unchanged: Account, changed: Account): Account {
  const byStep = (name: "asked" | "waited") => {
    const inMain = main[name];
    const before = unchanged[name];
    const after = changed[name];
    if (!inMain || !before || !after) return undefined;
    return (step: Step) => estimated(inMain(step), before(step), after(step));
  };
  const total = (countOf: (account: Account) => SourcedNumber | undefined) => {
    const [inMain, before, after] = [main, unchanged, changed].map(countOf);
    return inMain && before && after ? estimated(inMain, before, after) : undefined;
  };
  return {
    unanswered: (step) =>
      estimated(main.unanswered(step), unchanged.unanswered(step), changed.unanswered(step)),
    asked: byStep("asked"),
    waited: byStep("waited"),
    k: changed.k,
    tooSlow: (id) => total(({ tooSlow }) => tooSlow(id)),
    late: total(({ late }) => late),
  };
}

/** A decrease is applied as a factor, and an increase as a difference. */
const estimated = (inMain: SourcedNumber, before: SourcedNumber, after: SourcedNumber): SourcedNumber =>
  after.value < before.value ? times(inMain, dividedBy(after, before)) : plus(inMain, minus(after, before));
