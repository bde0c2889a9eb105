/**
 * The verdicts of a check at a chosen scale, for a file's limits and for limits around each real metric. Each system counts as too large for the
 * unconditional exact run, so only the rules of doubt protect its verdicts.
 */
import { deviation, max, mean } from "d3-array";
import { CLEAR_MISS_FACTOR, isRarePeak } from "../../../src/analysis/check/close-verdict.ts";
import { isNearLimit } from "../../../src/result/figures/near-limit.ts";
import type { Budget } from "./budgets.ts";
import { impactsOf, MATTERS, metricOf, STANDARD_ERRORS } from "./difference.ts";
import type { Values } from "./runs.ts";

export type Outcome = "right" | "undecided" | "false pass" | "false miss";

/** The first rule that puts a verdict in doubt. */
export const DOUBTS = ["near its limit", "wider margin", "heavier load"] as const;

export interface Verdict {
  readonly budget: string;
  /** The limit and the metrics are impacts, so more is always worse. */
  readonly limit: number;
  readonly isOwnLimit: boolean;
  readonly real: number;
  readonly scaled: number;
  /** A verdict in doubt gets an exact run, which counts as right. */
  readonly doubt: (typeof DOUBTS)[number] | undefined;
  /** That of the scaled runs alone. */
  readonly outcome: Outcome;
}

export interface RunsByScale {
  readonly scaled: readonly Values[];
  readonly isStrained: boolean;
  readonly withheld: readonly string[];
  /** One scaled run with the heavier load. */
  readonly heavier: Values;
  real(): Promise<Values[]>;
  /** With more seeds, because 1/1 varies, too. */
  confirmed(): Promise<Values[]>;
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
  // A stricter limit is withheld, too. Writes are whole.
  const isWithheld = (limit: number) =>
    runs.withheld.includes(budget.id) &&
    (budget.figure === "lostWrites" ? Math.floor(limit) : limit) <= ownLimit;
  const verdicts: Verdict[] = [];
  for (const [i, limit] of [ownLimit, ...movedLimits].entries())
    verdicts.push({
      budget: budget.id,
      limit,
      isOwnLimit: i === 0,
      real,
      scaled: mean(impactsOf(budget, runs.scaled)) ?? real,
      doubt: isWithheld(limit) ? DOUBTS[0] : doubtOf(budget, limit, runs),
      outcome: await outcomeOf(budget, limit, runs),
    });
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
async function outcomeOf(budget: Budget, limit: number, runs: RunsByScale): Promise<Outcome> {
  const verdict = verdictOf(budget, limit, runs.scaled);
  if (verdict === "undecided") return verdict;
  const contradict = (real: readonly Values[]) =>
    impactsOf(budget, real).every((impact) =>
      verdict === "pass" ? impact > (1 + TOLERANCE) * limit : impact < (1 - TOLERANCE) * limit,
    );
  return contradict(await runs.real()) && contradict(await runs.confirmed()) ? `false ${verdict}` : "right";
}

/** Why a check would doubt a budget with this limit on its impact. */
function doubtOf(
  budget: Budget,
  limit: number,
  { scaled, isStrained, heavier }: RunsByScale,
): Verdict["doubt"] {
  const impacts = impactsOf(budget, scaled);
  const verdict = verdictOf(budget, limit, scaled);
  if (verdict === "miss" && Number(mean(impacts)) >= CLEAR_MISS_FACTOR * limit) return undefined;
  const { figure } = budget;
  const impact = Number(isRarePeak({ figure }) ? max(impacts) : mean(impacts));
  const isTime = !isShare(budget) && figure !== "lostWrites";
  const limits = { figure, unit: isTime ? "ms" : "count", max: limit, min: null } as const;
  if (verdict !== "pass" || isNearLimit(impact, limits)) return "near its limit";
  if (isNearLimit(impact, limits, isStrained)) return "wider margin";
  return impactsOf(budget, [heavier]).some((value) => isNearLimit(value, limits))
    ? "heavier load"
    : undefined;
}
