import type { AnyResult } from "../result/diff/diff-results.ts";
import type { Result } from "../result/result.ts";
import { simulationHash } from "../result/simulation-hash.ts";

/** The first difference between two results other than their seeds, such as "another scale"; undefined if there is none. */
export function otherThanSeed(result: AnyResult, other: AnyResult): string | undefined {
  const facts: readonly (readonly [string, unknown, unknown])[] = [
    [
      "different scenarios",
      simulationHash(result.scenario.resolved),
      simulationHash(other.scenario.resolved),
    ],
    ...(result.kind === "architecture" && other.kind === "architecture" ? windowFacts(result, other) : []),
    ["different versions of hongbao", result.engine.version, other.engine.version],
  ];
  return firstDifference(facts);
}

/**
 * Whether a document and a result simulate the same scenario. For documents without a simulation hash, the whole scenarios must be equal.
 */
export function isOfScenario(
  { sha256, simulation }: { readonly sha256: string; readonly simulation?: string | undefined },
  scenario: AnyResult["scenario"],
): boolean {
  return simulation === undefined
    ? sha256 === scenario.sha256
    : simulation === simulationHash(scenario.resolved);
}

/** The first difference of two results in hours or scale, whatever their scenarios; undefined if there is none. */
export function windowDifference(result: Result, other: Result): string | undefined {
  return firstDifference(windowFacts(result, other));
}

function firstDifference(facts: readonly (readonly [string, unknown, unknown])[]): string | undefined {
  return facts.find(([, a, b]) => a !== b)?.[0];
}

function windowFacts(result: Result, other: Result): (readonly [string, unknown, unknown])[] {
  return [
    ["different scales", result.scale.k, other.scale.k],
    ["different time windows", result.series.fromMs, other.series.fromMs],
    ["different end times", result.clock.toMs, other.clock.toMs],
  ];
}
