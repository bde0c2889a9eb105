/** Compares one system at 1/1 and at the coarsest scale that a build accepts. */
import { intersection, range } from "d3-array";
import { type Difference, differenceOf, SEEDS_MIN } from "./difference.ts";
import { type Build, type Run, Runner, type Values } from "./runs.ts";
import type { System } from "./system.ts";
import { type RunsByScale, type Verdict, verdictsOf } from "./verdicts.ts";

export interface Comparison {
  readonly system: System;
  /** The coarsest scale that the build accepts, and the cause that limits it. At 1, nothing was compared. */
  readonly k: number;
  readonly cause: string;
  readonly differences: readonly Difference[];
  readonly runs: readonly Values[];
  readonly isStrained: boolean;
  /** The budgets whose pass all scaled runs withhold. */
  readonly withheld: readonly string[];
}

/** A system's verdicts at its coarsest scale. */
export interface Check {
  readonly system: System;
  readonly k: number;
  readonly verdicts: readonly Verdict[];
}

const SEEDS = 5;

const confirmedRuns = (runner: Runner): Promise<Values[]> =>
  Promise.all(range(SEEDS_MIN).map((i) => runner.realValues(i + 1)));

export async function compare(system: System, build: Build): Promise<Comparison> {
  const runner = new Runner(build, system);
  const k = runner.coarsestScale();
  const { runs, isStrained, withheld } = await scaledRuns(runner, k);
  const differences = k === 1 ? [] : await differencesOf(system, runner, runs);
  return { system, cause: runner.limitingCause(), k, differences, runs, isStrained, withheld };
}

/** Judges a compared system as a check would, if it had chosen that scale. */
export async function check(
  { system, k, runs: scaled, isStrained, withheld }: Comparison,
  build: Build,
): Promise<Check> {
  const runner = new Runner(build, system);
  const runs: RunsByScale = {
    scaled,
    real: async () => [await runner.realValues(1)],
    confirmed: () => confirmedRuns(runner),
    isStrained,
    withheld,
    heavier: await runner.heavierValues(k),
  };
  const verdicts: Verdict[] = [];
  for (const budget of system.budgets)
    verdicts.push(...(await verdictsOf(budget, runner.writtenLimit(budget.id), runs)));
  return { system, k, verdicts };
}

async function scaledRuns(
  runner: Runner,
  k: number,
): Promise<Pick<Comparison, "runs" | "isStrained" | "withheld">> {
  if (k === 1) return { runs: [], isStrained: false, withheld: [] };
  // Runs at a fine scale take long, and vary little.
  const seeds = k < SEEDS ? SEEDS_MIN : SEEDS;
  const runs: Run[] = [];
  for (let seed = 1; seed <= seeds; seed++) runs.push(await runner.run(k, seed));
  return {
    runs: runs.map(({ values }) => values),
    isStrained: runs.some((run) => run.isStrained),
    withheld: [...intersection(...runs.map((run) => run.withheld))],
  };
}

/** One run at 1/1 is enough to show agreement. A difference gets more runs, because 1/1 varies, too. */
async function differencesOf(
  system: System,
  runner: Runner,
  scaled: readonly Values[],
): Promise<Difference[]> {
  const comparedWith = (...real: Values[]) =>
    system.budgets.flatMap((budget) => differenceOf(budget, real, scaled) ?? []);
  const first = await runner.realValues(1);
  const differences = comparedWith(first);
  if (differences.every(({ bias }) => bias === "none")) return differences;
  return comparedWith(...(await confirmedRuns(runner)));
}
