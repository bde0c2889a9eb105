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

/** Reads the counts of a run by kind of requests. Undefined if an older result lacks them. */
export interface Account {
  readonly unanswered: (step: Step) => SourcedNumber;
  readonly asked: ((step: Step) => SourcedNumber) | undefined;
  readonly waited: ((step: Step) => SourcedNumber) | undefined;
  /** Answers that took longer than the budget with this id allows. */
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
  /** Degraded answers; undefined for estimates, and unless a missed goal demands full ones. */
  readonly degraded?: SourcedNumber | undefined;
  /** Units of items that users kept; undefined unless an item sold out in the run itself. */
  readonly kept?: SourcedNumber | undefined;
  readonly k: number;
}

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

export function accountAt(
  result: Result,
  path: Path,
  k: number,
  names = { unanswered: "unanswered", asked: "asked", waited: "waited", late: "late" },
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
    lateIn:
      typeof countsAt(names.late) === "object"
        ? (queue) => sumAt(result, ...path, names.late, queue)
        : undefined,
    missing:
      countsAt("missing") !== undefined || countsAt("messages") !== undefined || path.includes("others")
        ? sumAt(result, ...path, "missing")
        : undefined,
    twice:
      countsAt("twice") !== undefined || countsAt("messages") !== undefined
        ? sumAt(result, ...path, "twice")
        : undefined,
    lostWrites:
      countsLostWrites(result) && countsAt("asked") !== undefined
        ? sumAt(result, ...path, "lostWrites")
        : undefined,
    degraded: sumAt(result, ...path, "degraded"),
    kept: hasSoldOut(result) && countsAt("asked") !== undefined ? sumAt(result, ...path, "kept") : undefined,
    k,
  };
}

export const accountOfFix = (result: Result, at: number): Account =>
  accountAt(result, ["cures", at], result.scale.k, {
    unanswered: "unansweredBy",
    asked: "askedBy",
    waited: "waitedBy",
    late: "lateBy",
  });

/** The counts of a rerun at the run's own scale, and those of the unchanged run at the rerun's scale. Undefined if the latter is missing. */
export function rerunAndUnchangedCounts(
  result: Result,
  at: number,
): { after: Account; unchanged: Account } | undefined {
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

export const sumOf = (count: (step: Step) => SourcedNumber, steps: readonly Step[]): SourcedNumber =>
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
    const ours = own[name];
    const before = was[name];
    const after = is[name];
    return ours && before && after && ((step: Step) => estimated(ours(step), before(step), after(step)));
  };
  return {
    unanswered: (step) => estimated(own.unanswered(step), was.unanswered(step), is.unanswered(step)),
    asked: ofSteps("asked"),
    waited: ofSteps("waited"),
    k: is.k,
    tooSlow: (id) => {
      const [ours, before, after] = [own, was, is].map(({ tooSlow }) => tooSlow(id));
      return ours && before && after && estimated(ours, before, after);
    },
    late: own.late && was.late && is.late && estimated(own.late, was.late, is.late),
  };
}
