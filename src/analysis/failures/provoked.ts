/**
 * Some budgets say nothing until something fails: those on lost writes, on outages of databases, and on the blast radius. A failure *provokes*
 * such a budget if it puts it to the test.
 */

import { greatest, max, sum } from "d3-array";
import type { FailureRow } from "../../result/ask/failures.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { OF_FAILOVER } from "../../result/figures/figure-groups.ts";
import type { Result } from "../../result/result.ts";
import { exposedDatabases, SET_STORAGE } from "../../result/schema/exposure.ts";
import {
  countsAllLostWrites,
  isOnLostWrites,
  isOnLostWritesOfSet,
} from "../../scenario/budgets/lost-writes.ts";
import { setsCoveredBy } from "../../scenario/budgets/set-databases.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { stopsWrites } from "../../scenario/reasoning/failures/primaries.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { marginOf } from "../check/judge.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import { provokedId } from "../experiment/window-budgets.ts";

type Provoked = NonNullable<FailureRow["provoked"]>[number];

type GoalEffects = Pick<FailureRow, "limitedWrites" | "exposed" | "exposedWithinLimits" | "provoked">;

/** What the run of a failure means for these budgets. A database is *exposed* if it acknowledged writes before a surviving replica had them. */
export function effectsOnGoals(experiment: FailureExperiment, result: Result): GoalEffects {
  const { scenario } = experiment.broken;
  const limits = scenario.budgets.filter(
    ({ severity, max, min }) => severity === "error" && max !== undefined && min === undefined,
  );
  const limitedWrites = lostWritesWithLimit(scenario, limits, result);
  const allExposed = exposedDatabases(result).map(({ name }) => name);
  const exposedWithinLimits = allExposed.filter((name) => isLossAllowed(name, scenario, limits, result));
  const exposed = allExposed.filter((name) => !exposedWithinLimits.includes(name));
  const provoked = scenario.budgets
    .map((budget) => readingOf(experiment, budget, result))
    .filter((reading) => reading !== undefined);

  const effects: GoalEffects = {};
  if (limitedWrites > 0) effects.limitedWrites = limitedWrites;
  if (exposed.length > 0) effects.exposed = exposed;
  if (exposedWithinLimits.length > 0) effects.exposedWithinLimits = exposedWithinLimits;
  if (provoked.length > 0) effects.provoked = provoked;
  return effects;
}

/** The number of lost writes in the databases and sets that one of these limits covers. */
function lostWritesWithLimit(scenario: Scenario, limits: readonly Budget[], result: Result): number {
  if (limits.some(countsAllLostWrites)) return result.staleness.lostWrites ?? 0;
  const databases = Object.entries(result.databases ?? {}).filter(([name]) =>
    limits.some((limit) => isOnLostWrites(limit, name)),
  );
  const sets = Object.entries(result.setDatabases ?? {}).filter(([name]) =>
    limits.some((limit) => isOnLostWritesOfSet(limit, name, scenario)),
  );
  return sum([...databases, ...sets], ([, { lostWrites }]) => lostWrites);
}

/** A database may lose writes if it has limits on that loss, and meets them. In the storage of sets, that must hold for each exposed set. */
function isLossAllowed(
  database: string,
  scenario: Scenario,
  limits: readonly Budget[],
  result: Result,
): boolean {
  const isMet = ({ id }: Budget) => result.goals?.some((goal) => goal.id === id && goal.isKept);
  const allowLoss = (budgets: readonly Budget[]) => budgets.length > 0 && budgets.every(isMet);
  const sets = Object.entries(result.setDatabases ?? {});
  if (database !== SET_STORAGE || sets.length === 0)
    return allowLoss(limits.filter((limit) => isOnLostWrites(limit, database)));
  const exposedSets = sets.filter(([, { exposedMs }]) => exposedMs);
  return exposedSets.every(([name]) =>
    allowLoss(limits.filter((limit) => isOnLostWritesOfSet(limit, name, scenario))),
  );
}

/** The value of a budget in the run of a failure; undefined if the failure does not provoke that budget. */
function readingOf(
  { failure, broken: { scenario } }: FailureExperiment,
  budget: Budget,
  { goals = [], databases, setDatabases }: Result,
): Provoked | undefined {
  const idPrefix = provokedId("");
  const { value = null, isKept = null } = goals.find(({ id }) => id === budget.id) ?? {};
  if (value === null || !budget.id.startsWith(idPrefix)) return undefined;
  const reading = { id: budget.id.slice(idPrefix.length), value, isKept };
  if (isOn(budget, "affected parts")) return reading;
  if (!isOn(budget, OF_FAILOVER)) return undefined;
  if (databases?.[budget.of]?.failovers) return reading;

  const sets = setsCoveredBy(budget, scenario).flatMap((set) => setDatabases?.[set] ?? []);
  const failedUntilMs = max(sets, (set) => set.failedUntilMs);
  const hasOutage = failedUntilMs !== undefined || stopsWrites(failure, budget, scenario);
  if (!hasOutage) return undefined;
  const repairMs = max(activeFaults(scenario), (fault) => periodOfFault(fault).toMs) ?? 0;
  const hasRecovered = sets.length > 0 && (failedUntilMs ?? 0) < repairMs;
  if (!isOn(budget, "write outage") || hasRecovered) return reading;
  // Only the experiment's repair has ended the outage, so the real outage may be longer: a miss stands, but a pass becomes undecided.
  return { ...reading, isKept: isKept === false ? false : null, isUntilRepair: true };
}

/** The readings of a budget in the runs of a failure. */
export interface ProvokingRow {
  readonly id: string;
  readonly readings: readonly Provoked[];
  /** Whether the gate has made all runs of the failure. */
  readonly isComplete: boolean;
}

const BEST_FIRST = ["pass", "undecided", "fail"] as const;

/** A failure decides a budget only if all its runs are made and agree. */
function verdictOfRow({ readings, isComplete }: ProvokingRow): (typeof BEST_FIRST)[number] {
  if (!isComplete) return "undecided";
  if (readings.every(({ isKept }) => isKept === false)) return "fail";
  return readings.every(({ isKept }) => isKept) ? "pass" : "undecided";
}

/**
 * Gives a budget the verdict of the worst failure that provokes it. A miss counts in any file. A pass counts only in a file without faults, because
 * other files have a test of their own.
 *
 * @param ofFile the verdict from the file's own runs
 * @returns the verdict, and the command of the run that decides it, if any
 */
export function withProvoked<Of extends Verdict>(
  ofFile: Of,
  { faults }: Scenario,
  rows: readonly ProvokingRow[],
): { verdict: Of; replay?: string | undefined } {
  const runs = rows.flatMap((row) =>
    row.readings.map(({ value, command }) => ({
      row,
      value,
      command,
      margin: marginOf(value, ofFile.max, ofFile.min),
    })),
  );
  const badnessOf = (row: ProvokingRow) => BEST_FIRST.indexOf(verdictOfRow(row));
  const worst = greatest(runs, (a, b) => badnessOf(a.row) - badnessOf(b.row) || b.margin - a.margin);
  if (worst === undefined || ofFile.verdict === "fail") return { verdict: ofFile };
  const { row, value, command, margin } = worst;
  const verdict = verdictOfRow(row);
  if (verdict === "pass" && (faults.length > 0 || ofFile.verdict === "undecided")) return { verdict: ofFile };

  const values = row.readings.map((reading) => reading.value);
  const isUntilRepair = row.readings.some((reading) => reading.isUntilRepair);
  const note = isUntilRepair ? ", where no failover ends the outage" : "";
  return {
    replay: command,
    verdict: {
      ...ofFile,
      verdict,
      why: `this value is from the failure gate, whose worst failure is ${row.id}${note}`,
      estimate: value,
      low: Math.min(...values),
      high: Math.max(...values),
      margin,
      worst: null,
      samples: values.length,
      replications: values.length,
    },
  };
}
