import { sum } from "d3-array";
import { isOn } from "../figures/budget-figures.ts";
import { scenarioList, textMember } from "../resolved.ts";
import type { HistogramJson, Result, Step } from "../result.ts";
import type { People } from "../schema/people.ts";
import { stepsOf } from "../steps.ts";
import { pathText, plus, type SourcedNumber, sumAt } from "../text/message.ts";
import { LONG_MS, windowsWithLosses } from "./loss-windows.ts";
import { isClearlyMore } from "./significance.ts";

export function peopleOf(result: Result): People {
  const { totals, money, books = {}, items = {} } = result;
  const steps = stepsOf(result);
  const byStep = (countOf: (step: (typeof steps)[number]) => number) =>
    positive(steps.map((step) => [step, countOf(step)] as const));
  const queues = Object.entries(books).map(([name, { late, missing }]) => [name, late + missing] as const);
  const degraded = sumAt(result, "totals", "*", "answered", "degraded").value;
  const sold = sum(Object.values(items), ({ kept, noneLeft }) => (noneLeft > 0 ? kept : 0));
  const kept = sum(Object.values(items), (item) => item.kept);
  const missing = sumAt(result, "books", "*", "missing").value;
  const twice = repeatedMessages(result).value;
  const messages = sumAt(result, "books", "*", "owed").value;
  const { lostWrites = 0 } = result.staleness;
  const tooSlow = latencyLimits(result).map(({ id, count }) => [id, count.value] as const);
  const lostUntilMs = windowsWithLosses(result).at(-1)?.toMs;
  return {
    ...(lostUntilMs !== undefined && { lostUntilMs }),
    ...(tooSlow.length > 0 && { tooSlow: Object.fromEntries(tooSlow) }),
    ...(messages > 0 && { messages }),
    ...(twice > 0 && { twice }),
    ...(missing > 0 && { missing }),
    ...(lostWrites > 0 && { lostWrites }),
    ...(degraded > 0 && { degraded }),
    ...(sold > 0 && { sold }),
    ...(Object.keys(items).length > 0 && { kept }),
    asked: byStep((step) => totals[step].offered),
    unanswered: byStep((step) => {
      const { offered, answered } = totals[step];
      return offered - answered.full - answered.degraded;
    }),
    waited: byStep((step) => slowerThan(result, step, LONG_MS).value),
    late: positive([...queues, ["wallet", money.lateCredits + money.missingCredits]]),
  };
}

/**
 * Whether more messages are lost or repeated with a change. Messages that saved requests have added do not count.
 *
 * @param k the scale, 1/k
 */
export function losesMessages(before: Losses, after: Losses, k: number): boolean {
  const saved = Math.max(0, sum(Object.values(before.unanswered)) - sum(Object.values(after.unanswered)));
  const added = after.messages === undefined ? saved : Math.max(0, after.messages - (before.messages ?? 0));
  return (["missing", "twice"] as const).some((name) =>
    isClearlyMore((after[name] ?? 0) - Math.min(saved, added), before[name] ?? 0, k),
  );
}

type Losses = Pick<People, "unanswered" | "missing" | "twice" | "messages">;

const positive = (counts: readonly (readonly [string, number])[]): Record<string, number> =>
  Object.fromEntries(counts.filter(([, count]) => count > 0));

/** Messages that were handled or published twice: of one queue, or of all. */
export const repeatedMessages = (result: Result, queue = "*"): SourcedNumber =>
  plus(sumAt(result, "books", queue, "writtenTwice"), sumAt(result, "books", queue, "publishedTwice"));

/** A budget on a quantile of the latency of one kind of requests, with the answers of the whole run that took longer than its `max`. */
export interface LatencyLimit {
  readonly id: string;
  readonly step: Step;
  /** Whether the time leaves out the users' network. */
  readonly isAtServers: boolean;
  readonly limitMs: SourcedNumber;
  readonly count: SourcedNumber;
}

export const latencyLimits = (result: Result): LatencyLimit[] =>
  scenarioList(result, "budgets").flatMap((budget, place) => {
    const step = stepsOf(result).find((name) => name === budget.step);
    if (step === undefined || typeof budget.max !== "number" || !isOn(budget, "response time", "quantile"))
      return [];
    const isAtServers = budget.clock === "service";
    const limitMs = sumAt(result, "scenario", "resolved", "budgets", place, "max");
    const count = slowerThan(result, step, budget.max, isAtServers ? "service" : "client");
    return [{ id: textMember(budget, "id"), step, isAtServers, limitMs, count }];
  });

/** Bins of a histogram per octave, and the exponent of the lowest: see `stats/histogram.ts`. */
const BINS = 128;
const LOWEST_EXPONENT = -10;

/** Answers that took at least this long, in real-world counts. */
export const slowerThan = (
  result: Result,
  step: Step,
  limitMs: number,
  clock: "client" | "service" = "client",
): SourcedNumber => ({
  value: result.scale.k * countFrom(result.histograms[step][clock], limitMs),
  from: `(scale.k * slower(${pathText(["histograms", step, clock])} > ${limitMs}))`,
});

/** Number of values in bins that begin at or above a limit. */
function countFrom({ bins, above }: HistogramJson, limit: number): number {
  let count = above;
  for (let i = 0; i < bins.length; i += 2) {
    const bin = bins[i] ?? 0;
    const values = bins[i + 1] ?? 0;
    const begins = 2 ** (Math.floor(bin / BINS) + LOWEST_EXPONENT) * (1 + (bin % BINS) / BINS);
    if (begins >= limit) count += values;
  }
  return count;
}

/** Whether repeated messages are the only reason for missed goals. They then come before late messages, however many these are. */
export function isOnlyRepeating(result: Result): boolean {
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  return (
    missed.length > 0 &&
    missed.every((goal) => isOn(goal, "wrong records")) &&
    sumAt(result, "books", "*", "missing").value === 0
  );
}
