/**
 * Splits a group of changes into its main part, which is a cause of its own, and the rest, which accounts only for the remaining impact.
 * If a run without faults A and B saves 1,000 errors, and a run without A saves 800, then A is the main part, and B is blamed for 200.
 */
import { greatest } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { savedLike, weightOf } from "../run/comparison.ts";
import type { FindingOf } from "../run/finding.ts";
import { WORTH_SAYING } from "../run/run-pair.ts";
import { clauseOf, faultList, faultName } from "./fault-names.ts";
import { isSingle, isWithin, type Tried } from "./tried.ts";

type Rest = NonNullable<FindingOf<"cause">["rest"]>;

interface Split {
  readonly rest: Rest;
  /** The weight of the group, less that of its main part. */
  readonly restWeight: number;
  /** The chosen changes that belong to the rest. */
  readonly otherParts: readonly Tried[];
}

interface Evidence {
  /** The changes that become causes. */
  readonly chosen: readonly Tried[];
  /** All reruns, including those that did not help. */
  readonly tried: readonly Tried[];
  /** Whether some members of the group may not matter. */
  readonly isAmbiguous: boolean;
}

/** Undefined if the group has no clear main part, or the rest cannot be named. */
export function splitOf(result: Result, group: Tried, evidence: Evidence): Split | undefined {
  const { chosen, tried, isAmbiguous } = evidence;
  const parts = chosen.filter(({ rerun }) => isWithin(rerun, group.rerun));
  const main = greatest(parts, ({ at: index }) => savedLike(result, index, group.comparison));
  if (main === undefined) return undefined;
  const otherParts = parts.filter((part) => part !== main);
  // A part that meets a budget remains a cause of its own, so it cannot go into the rest.
  if (otherParts.some(({ goals }) => goals.length > 0)) return undefined;
  // A part of two groups is no cause of its own, unless it meets a budget.
  const isShared = chosen.some((other) => other !== group && isWithin(main.rerun, other.rerun));
  if (isShared && main.goals.length === 0) return undefined;

  const mainWeight = weightOf(main.comparison);
  const restWeight = weightOf(group.comparison) - mainWeight;
  // A rest that saves about nothing may still be the cause of further missed budgets.
  const isRestForBudgets =
    Math.abs(restWeight) <= WORTH_SAYING * mainWeight && group.goals.length > main.goals.length;
  const isRestSmaller = isSingle(main) && restWeight > 0 && restWeight < mainWeight;
  if (!isRestForBudgets && !isRestSmaller) return undefined;

  const restOverrides = group.rerun.set.filter((override) => !main.rerun.set.includes(override));
  const restFaults = group.groups.filter((fault) => !main.groups.includes(fault));
  const isOnlyFaults = restOverrides.every((override) => override.startsWith("faults."));
  if (!isOnlyFaults && !isRestForBudgets) return undefined;
  const what = isOnlyFaults
    ? nameOfFaults(result, restFaults, isAmbiguous)
    : nameOfSetting(restOverrides, tried);
  if (what === undefined) return undefined;
  return { rest: { what, main: main.comparison }, restWeight: Math.max(0, restWeight), otherParts };
}

/** Several faults are named only if each is known to matter. */
function nameOfFaults(
  result: Result,
  faults: readonly FaultGroup[],
  isAmbiguous: boolean,
): Rest["what"] | undefined {
  const [first, ...more] = faults;
  if (first === undefined) return undefined;
  if (more.length === 0) return clauseOf(result, first) ?? faultName(result, first);
  return isAmbiguous ? undefined : faultList(result, faults);
}

/** A change that is no fault has a name only if one of these reruns has left it out alone. */
function nameOfSetting(overrides: readonly string[], reruns: readonly Tried[]): Rest["what"] | undefined {
  const name = reruns.find((run) => isSingle(run) && run.rerun.set.join() === overrides.join())?.leftOut;
  return name === undefined ? undefined : [{ name }];
}
