/** The verdicts that a chosen scale gives, with the finer repeat of close cases, for a file's limits and for limits around each real metric. */
import { deviation, max, mean } from "d3-array";
import { CLEAR_MISS_FACTOR, isNearLimit, PEAK_METRICS } from "../../../src/analysis/check/close-verdict.ts";
import type { Budget } from "./budgets.ts";
import { impactsOf, MATTERS, metricOf, STANDARD_ERRORS } from "./difference.ts";
import type { Values } from "./runs.ts";

export type Outcome = "right" | "undecided" | "false pass" | "false miss";

export interface Verdict {
  readonly budget: string;
  /** The limit and the metrics are impacts, so more is always worse. */
  readonly limit: number;
  readonly isOwnLimit: boolean;
  readonly real: number;
  readonly scaled: number;
  readonly isRepeated: boolean;
  /** Without the repeat, and with it. */
  readonly firstOutcome: Outcome;
  readonly outcome: Outcome;
}

/** The runs of a system at each scale. They are made when a verdict first needs them. */
export interface RunsByScale {
  readonly scaled: readonly Values[];
  real(): Promise<Values[]>;
  /** With more seeds, because 1/1 varies, too. */
  confirmed(): Promise<Values[]>;
  /** Empty if the repeat is at 1/1. */
  repeated(): Promise<Values[]>;
}

/** The moved limits, as multiples of the real metric. */
const FACTORS = [1 / 4, 1 / 2, 2 / 3, 0.8, 1.25, 1.5, 2, 4];
/** A check guarantees nothing for a metric that is nearer to its limit. */
const TOLERANCE = 0.03;

export async function verdictsOf(budget: Budget, ownLimit: number, runs: RunsByScale): Promise<Verdict[]> {
  const real = mean(impactsOf(budget, await runs.real()));
  if (real === undefined) return [];
  const { amount } = MATTERS[metricOf(budget)];
  const movedLimits = FACTORS.map((factor) => factor * Math.max(real, amount))
    .filter((limit) => Math.abs(limit - real) >= amount)
    .filter((limit) => !isShare(budget) || limit < 1);
  const verdicts: Verdict[] = [];
  for (const [i, limit] of [ownLimit, ...movedLimits].entries()) {
    const isRepeated = isClose(budget, limit, runs.scaled);
    const last = isRepeated ? await runs.repeated() : runs.scaled;
    verdicts.push({
      budget: budget.id,
      limit,
      isOwnLimit: i === 0,
      real,
      scaled: mean(impactsOf(budget, last)) ?? real,
      isRepeated,
      firstOutcome: await outcomeOf(budget, limit, runs.scaled, runs),
      outcome: last.length === 0 ? "right" : await outcomeOf(budget, limit, last, runs),
    });
  }
  return verdicts;
}

const isShare = ({ figure }: Budget): boolean => figure === "availability" || figure === "utilisation";

function verdictOf(budget: Budget, limit: number, runs: readonly Values[]): "pass" | "miss" | "undecided" {
  const impacts = impactsOf(budget, runs);
  const margin = (STANDARD_ERRORS * (deviation(impacts) ?? Number.NaN)) / Math.sqrt(impacts.length);
  const excess = Number(mean(impacts)) - limit;
  if (excess > margin) return "miss";
  return excess <= -margin ? "pass" : "undecided";
}

/** A verdict is wrong if all runs at 1/1 contradict it. */
async function outcomeOf(
  budget: Budget,
  limit: number,
  scaled: readonly Values[],
  runs: RunsByScale,
): Promise<Outcome> {
  const verdict = verdictOf(budget, limit, scaled);
  if (verdict === "undecided") return verdict;
  const contradict = (real: readonly Values[]) =>
    impactsOf(budget, real).every((impact) =>
      verdict === "pass" ? impact > (1 + TOLERANCE) * limit : impact < (1 - TOLERANCE) * limit,
    );
  return contradict(await runs.real()) && contradict(await runs.confirmed()) ? `false ${verdict}` : "right";
}

/** Whether a check would repeat a budget with this limit on its impact. */
function isClose(budget: Budget, limit: number, runs: readonly Values[]): boolean {
  const impacts = impactsOf(budget, runs);
  const verdict = verdictOf(budget, limit, runs);
  if (verdict === "undecided") return true;
  if (verdict === "miss") return limit === 0 || Number(mean(impacts)) < CLEAR_MISS_FACTOR * limit;
  const impact = Number(PEAK_METRICS.includes(budget.figure) ? max(impacts) : mean(impacts));
  const isTime = !isShare(budget) && budget.figure !== "lostWrites";
  return isNearLimit(impact, { unit: isTime ? "ms" : "count", max: limit, min: null });
}
