/** The study's result as Markdown. */

import { groupSort, median, sum } from "d3-array";
import type { Check, Comparison } from "./compare.ts";
import { type Bias, type Difference, METRICS } from "./difference.ts";
import type { Fault } from "./faults.ts";
import { DOUBTS, type Verdict } from "./verdicts.ts";

export const hasBias = ({ differences }: Comparison, wanted: Bias): boolean =>
  differences.some(({ bias }) => bias === wanted);

export const isScaled = ({ k }: Comparison): boolean => k > 1;

export const reportOf = (all: readonly Comparison[]): string =>
  [scaleSummary(all), countTable(all), differenceTable(all), unscaledTable(all)].join("\n\n");

function scaleSummary(all: readonly Comparison[]): string {
  const scaled = all.filter(isScaled);
  const medianScale = (comparisons: readonly Comparison[]) => `1/${median(comparisons, ({ k }) => k) ?? 1}`;
  return [
    `Systems: ${all.length}, of which ${all.length - scaled.length} need 1/1 and were not compared.`,
    `Median scale: ${medianScale(all)} of all systems, and ${medianScale(scaled)} of the compared systems.`,
  ].join("\n");
}

function countTable(all: readonly Comparison[]): string {
  const differences = all.flatMap((comparison) => comparison.differences);
  const rowOf = (name: string, compared: readonly Difference[]) => {
    const count = (wanted: Bias) => compared.filter(({ bias }) => bias === wanted).length;
    return [name, compared.length, count("optimistic"), count("pessimistic")];
  };
  const systemsWith = (bias: Bias) => all.filter((comparison) => hasBias(comparison, bias)).length;
  return table(
    ["metric", "compared", "clearly optimistic", "clearly pessimistic"],
    [
      ...METRICS.map((name) =>
        rowOf(
          name,
          differences.filter(({ metric }) => metric === name),
        ),
      ),
      rowOf("all budgets", differences),
      ["systems", all.filter(isScaled).length, systemsWith("optimistic"), systemsWith("pessimistic")],
    ],
  );
}

function differenceTable(all: readonly Comparison[]): string {
  const rows = all.flatMap(({ system, k, cause, differences }) => {
    const faults = system.faults.map(faultText).join("; ");
    return differences
      .filter(({ bias }) => bias !== "none")
      .map(({ budget, bias, real, scaled }) => [
        system.number,
        budget,
        bias,
        rounded(real),
        rounded(scaled),
        `1/${k}`,
        cause,
        faults,
      ]);
  });
  return table(["system", "budget", "bias", "at 1/1", "scaled", "scale", "limited by", "faults"], rows);
}

function unscaledTable(all: readonly Comparison[]): string {
  const unscaled = all.filter((comparison) => !isScaled(comparison));
  const causeOf = ({ cause }: Comparison) => cause;
  const rows = groupSort(unscaled, (group) => -group.length, causeOf).map((cause) => {
    const numbers = unscaled.filter((other) => causeOf(other) === cause).map(({ system }) => system.number);
    return [cause, numbers.join(", ")];
  });
  return table(["1/1 is needed for", "systems"], rows);
}

/** Whether a wrong verdict of the scaled runs escapes the exact run. */
export const isWrong = ({ outcome, doubt }: Verdict): boolean =>
  outcome.startsWith("false") && doubt === undefined;

const ownLimitsOf = ({ verdicts }: Check): Verdict[] => verdicts.filter(({ isOwnLimit }) => isOwnLimit);

/** A healthy system meets all its own limits at 1/1. */
export const isHealthy = (check: Check): boolean =>
  ownLimitsOf(check).every(({ real, limit }) => real <= limit);

export const hasExactRun = (check: Check): boolean =>
  ownLimitsOf(check).some(({ doubt }) => doubt !== undefined);

export function verdictReportOf(checks: readonly Check[]): string {
  const all = checks.flatMap((check) => check.verdicts);
  const healthy = checks.filter(isHealthy);
  // Each row has the rules of the rows above it, too.
  const rows = ["none", ...DOUBTS].map((rule, count) => {
    const isDoubted = ({ doubt }: Verdict) => DOUBTS.slice(0, count).some((one) => one === doubt);
    const escaping = (outcome: string, isOwn: boolean) =>
      sum(all, (one) => Number(one.outcome === outcome && one.isOwnLimit === isOwn && !isDoubted(one)));
    return [
      rule,
      ...["false pass", "false miss"].flatMap((outcome) => [
        escaping(outcome, true),
        escaping(outcome, false),
      ]),
      sum(healthy, (check) => Number(ownLimitsOf(check).some(isDoubted))),
    ];
  });
  const wrong = checks.flatMap(({ system, k, verdicts }) =>
    verdicts
      .filter(isWrong)
      .map(({ budget, outcome, limit, real, scaled }) => [
        system.number,
        budget,
        outcome,
        ...[limit, real, scaled].map(rounded),
        `1/${k}`,
      ]),
  );
  const own = sum(all, ({ isOwnLimit }) => Number(isOwnLimit));
  return [
    `Limits: ${own} of the files, and ${all.length - own} moved. Healthy systems: ${healthy.length}.`,
    table(
      [
        "rule of doubt",
        "false passes",
        "with moved limits",
        "false misses",
        "with moved limits",
        "healthy systems with an exact run",
      ],
      rows,
    ),
    table(["system", "budget", "outcome", "limit", "at 1/1", "scaled", "scale"], wrong),
  ].join("\n\n");
}

const rounded = (value: number): number => Number(value.toPrecision(3));

const faultText = ({ kind, name: _, ...keys }: Fault): string =>
  [kind, ...Object.entries(keys).map(([key, value]) => `${key}=${value}`)].join(" ");

function table(head: readonly string[], rows: readonly (string | number)[][]): string {
  return [head, head.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
