import { judgeChanges } from "../../../../src/analysis/check/compare/judge-changes.ts";
import type { Replication } from "../../../../src/result/figures/figure.ts";
import {
  badRuns,
  failures,
  type KnownFigure,
  levels,
  replicationOf,
  responses,
  slicesOf,
  spells,
} from "../honesty.ts";

/** A figure that grows as it is told to. */
export interface KnownChange {
  name: string;
  of(growth: number): KnownFigure;
}

/** The quantiles of M/M/1 are proportional to 1/(1 - load): what is left of the server shrinks by what the figure grows by. */
function slower(load: number, customers: number, p: number): KnownChange {
  const figureOf = (growth: number) => responses(1 - (1 - load) / growth, customers, p);
  return { name: figureOf(1).name, of: figureOf };
}

function change(figureOf: KnownChange["of"]): KnownChange {
  return { name: figureOf(1).name, of: figureOf };
}

function higher(sigma: number): KnownChange {
  return change((growth) => {
    const known = levels(sigma);
    const replicate: KnownFigure["replicate"] = (stream) =>
      known
        .replicate(stream)
        .map((observation) =>
          observation.kind === "level"
            ? { ...observation, value: growth * (observation.value ?? 0) }
            : observation,
        );
    return { ...known, truth: growth * known.truth, replicate };
  });
}

export const QUANTILE = slower(0.5, 5000, 0.99);
export const FEW_FAILURES = change((growth) => failures(0.0001 * growth, 20_000, 0.1));
export const SPELLS = change((growth) => spells(0.7 * growth, 10, 100_000));
export const BAD_RUNS = change((growth) => badRuns(5, 25 * growth, 100_000));
export const LEVEL = higher(0.05);

export const CHANGES: readonly KnownChange[] = [
  QUANTILE,
  slower(0.8, 3000, 0.99),
  slower(0.9, 2000, 0.9),
  change((growth) => failures(0.01 * growth, 100_000, 0.02)),
  change((growth) => failures(0.01 * growth, 100_000, 0.5)),
  FEW_FAILURES,
  SPELLS,
  change((growth) => spells(3 * growth, 15, 100_000)),
  BAD_RUNS,
  LEVEL,
  change((growth) => slicesOf(failures(0.01 * growth, 10_000, 0.05), 20)),
];

export interface TallyOptions {
  /** How many times as large the figure is in B. */
  growth: number;
  pairs: number;
  /** Whether both sides draw the same random numbers. */
  common: boolean;
  comparisons: number;
}

/**
 * Judges a change whose truth is known by `maxIncrease: 5%`, many times over: how often each verdict comes. Where no run of
 * either side has seen anything, none stays none, which is no verdict on how often it comes.
 */
export function tallyOfChanges(
  { of }: KnownChange,
  { growth, pairs, common, comparisons }: TallyOptions,
): { pass: number; fail: number; undecided: number; none: number } {
  const tally = { pass: 0, fail: 0, undecided: 0, none: 0 };
  const limit = { id: "known", severity: "error", confidence: 0.99, maxIncrease: 0.05 } as const;
  const options = { isSame: false, ofSeeds: String };
  for (let i = 0; i < comparisons; i++) {
    const runs = (figure: KnownFigure, own: string) =>
      Array.from({ length: pairs }, (_, pair) =>
        // One name: common random numbers are those of one stream.
        replicationOf({ ...figure, name: "known" }, `${i}/${pair}${common ? "" : own}`),
      );
    const a = runs(of(1), "/a");
    const b = runs(of(growth), "/b");
    const [verdict] = judgeChanges([limit], { a, b }, options);
    if (verdict === undefined || verdict.verdict === "no data") throw new Error("a change without a verdict");
    tally[[...a, ...b].every(sawNothing) ? "none" : verdict.verdict]++;
  }
  return tally;
}

function sawNothing({ budgets }: Replication): boolean {
  return budgets.every(({ parts }) =>
    parts.every(({ slices }) => slices.every((slice) => slice.kind === "ratio" && slice.part === 0)),
  );
}
