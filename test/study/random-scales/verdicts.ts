/** The verdicts that a chosen scale gives, with the finer repeat of close cases, for limits around each real metric. */
import { max, mean } from "d3-array";
import { isNearLimit, PEAK_METRICS, repeatedAt } from "../../../src/analysis/check/close-verdict.ts";
import type { Budget } from "./budgets.ts";
import { impactsOf, MATTERS, metricOf } from "./difference.ts";
import type { Values } from "./runs.ts";

export interface Verdict {
  readonly budget: string;
  /** The limit and the metrics are impacts, so more is always worse. */
  readonly limit: number;
  readonly real: number;
  readonly scaled: number;
  readonly isRepeated: boolean;
  readonly outcome: "right" | "false pass" | "false miss";
}

/** The runs of a system at each scale. They are made when a verdict first needs them. */
export interface RunsByScale {
  readonly k: number;
  readonly scaled: readonly Values[];
  real(): Promise<Values[]>;
  /** With a second seed, because 1/1 varies, too. */
  confirmed(): Promise<Values[]>;
  repeated(): Promise<Values[]>;
}

/** The limits, as multiples of the real metric. */
const FACTORS = [1 / 4, 1 / 2, 2 / 3, 1.5, 2, 4];

export async function verdictsOf(budget: Budget, runs: RunsByScale): Promise<Verdict[]> {
  const real = mean(impactsOf(budget, await runs.real()));
  if (real === undefined) return [];
  const { amount } = MATTERS[metricOf(budget)];
  const limits = FACTORS.map((factor) => factor * Math.max(real, amount))
    .filter((limit) => Math.abs(limit - real) >= amount)
    .filter((limit) => !isShare(budget) || limit < 1);
  const verdicts: Verdict[] = [];
  for (const limit of limits) verdicts.push(...(await verdictAt(budget, limit, real, runs)));
  return verdicts;
}

const isShare = ({ figure }: Budget): boolean => figure === "availability" || figure === "utilisation";

/** Empty if the seeds at 1/1 disagree on the verdict. */
async function verdictAt(budget: Budget, limit: number, real: number, runs: RunsByScale): Promise<Verdict[]> {
  const isRepeated = isClose(budget, limit, runs.scaled);
  const scaled = isRepeated ? await repeatedImpact(budget, real, runs) : meanImpact(budget, runs.scaled);
  const verdict = { budget: budget.id, limit, real, scaled, isRepeated };
  const isMissed = real > limit;
  if (scaled > limit === isMissed) return [{ ...verdict, outcome: "right" }];
  const isSure = impactsOf(budget, await runs.confirmed()).every((impact) => impact > limit === isMissed);
  return isSure ? [{ ...verdict, outcome: isMissed ? "false pass" : "false miss" }] : [];
}

/** A budget without a value passes no check. */
const meanImpact = (budget: Budget, runs: readonly Values[]): number =>
  mean(impactsOf(budget, runs)) ?? Number.POSITIVE_INFINITY;

/** A repeat at 1/1 is the real system. */
const repeatedImpact = async (budget: Budget, real: number, runs: RunsByScale): Promise<number> =>
  repeatedAt(runs.k) === 1 ? real : meanImpact(budget, await runs.repeated());

/** Whether a check would repeat a budget with this limit on its impact. */
export function isClose(budget: Budget, limit: number, runs: readonly Values[]): boolean {
  const worstImpact = max(impactsOf(budget, runs)) ?? Number.POSITIVE_INFINITY;
  const impact = PEAK_METRICS.includes(budget.figure) ? worstImpact : meanImpact(budget, runs);
  if (budget.figure === "availability")
    return isNearLimit(1 - impact, { unit: "share", max: null, min: 1 - limit });
  return isNearLimit(impact, { unit: "count", max: limit, min: null });
}
