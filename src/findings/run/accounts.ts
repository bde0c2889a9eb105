import { lateMessageCount } from "../../result/derived/late-messages.ts";
import { LONG_MS } from "../../result/derived/loss-windows.ts";
import { latencyLimits, repeatedMessages, slowerThan } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  type Key,
  minus,
  plus,
  type SourcedNumber,
  sumAt,
  times,
} from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";

/** The counts of one run, whichever way they are stored. A member is undefined if an older result lacks that count. */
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
  result.reruns?.some(({ degraded }) => degraded !== undefined) === true &&
  (result.goals ?? []).some((goal) => goal.isKept === false && budgetOf(result, goal)?.answers === "full");

/** Trials leave out a count of 0. Those of older results lack it even if the run itself lost writes. */
const countsLostWrites = ({ staleness, search }: Result): boolean =>
  !staleness.lostWrites || search?.unchanged?.people?.lostWrites !== undefined;

export type Path = readonly [list: "reruns" | "cures" | "search", ...Key[]];

/**
 * The counts of another run, which the result stores at a path.
 *
 * @param k the scale of that run, 1/k
 * @param names the members that hold its counts by request type or queue
 */
export function accountAt(
  result: Result,
  path: Path,
  k: number,
  names = { unanswered: "unanswered", asked: "asked", waited: "waited", late: "late" },
): Account {
  const record = path.reduce<unknown>((parent, key) => Reflect.get(parent as object, String(key)), result);
  const member = (name: string): unknown => Reflect.get(record as object, name);
  const has = (name: string) => member(name) !== undefined;
  const count = (...keys: Key[]) => sumAt(result, ...path, ...keys);
  const countIf = (isKnown: boolean, ...keys: Key[]) => (isKnown ? count(...keys) : undefined);
  const countByKey = (name: string) => (key: string) => count(name, key);
  // A count of 0 is not stored. So another member must show that a record is new enough to have the count at all.
  return {
    unanswered: countByKey(names.unanswered),
    asked: has(names.asked) ? countByKey(names.asked) : undefined,
    waited: has(names.waited) ? countByKey(names.waited) : undefined,
    tooSlow: (id) => countIf(Object.hasOwn(member("tooSlow") ?? {}, id), "tooSlow", id),
    late: typeof member("late") === "object" ? count("late", "*") : countIf(has("late"), "late"),
    lateIn: typeof member(names.late) === "object" ? countByKey(names.late) : undefined,
    missing: countIf(has("missing") || has("messages") || path.includes("others"), "missing"),
    twice: countIf(has("twice") || has("messages"), "twice"),
    lostWrites: countIf(countsLostWrites(result) && has("asked"), "lostWrites"),
    degraded: count("degraded"),
    kept: countIf(hasSoldOut(result) && has("asked"), "kept"),
    k,
  };
}

export const accountOfFix = (result: Result, index: number): Account =>
  accountAt(result, ["cures", index], result.scale.k, {
    unanswered: "unansweredBy",
    asked: "askedBy",
    waited: "waitedBy",
    late: "lateBy",
  });

/** The counts of a rerun at the scale of the main run, and those of the unchanged run at the rerun's scale. Undefined if the latter is missing. */
export function rerunAndUnchangedCounts(
  result: Result,
  index: number,
): { after: Account; unchanged: Account } | undefined {
  const { reruns = [] } = result;
  const { k = result.scale.k } = reruns[index] ?? {};
  const changed = accountAt(result, ["reruns", index], k);
  if (k === result.scale.k) return { after: changed, unchanged: ownAccount(result) };
  const unchangedIndex = reruns.findIndex(
    (rerun) =>
      rerun.set.length === 0 && rerun.what === undefined && rerun.without.length === 0 && rerun.k === k,
  );
  if (unchangedIndex < 0) return undefined;
  const unchanged = accountAt(result, ["reruns", unchangedIndex], k);
  return { after: estimatedAccount(ownAccount(result), unchanged, changed), unchanged };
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
