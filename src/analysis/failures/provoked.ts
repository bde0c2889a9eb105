import { greatest, max, sum } from "d3-array";
import type { FailureRow } from "../../result/ask/failures.ts";
import type { Result } from "../../result/result.ts";
import { exposedDatabases, SET_STORAGE } from "../../result/schema/exposure.ts";
import {
  countsAllLostWrites,
  isOnLostWrites,
  isOnLostWritesOfSet,
} from "../../scenario/budgets/lost-writes.ts";
import { setsCoveredBy } from "../../scenario/budgets/set-databases.ts";
import { stopsWrites } from "../../scenario/failures/primaries.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { marginOf } from "../check/judge.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import { provokedId } from "../experiment/window-budgets.ts";

type Provoked = NonNullable<FailureRow["provoked"]>[number];

/** What a failure means for the budgets on lost writes, on outages of databases, and on the blast radius. */
export function effectsOnGoals(
  experiment: FailureExperiment,
  result: Result,
): Pick<FailureRow, "limitedWrites" | "exposed" | "exposedWithinLimits" | "provoked"> {
  const { scenario } = experiment.broken;
  const { budgets } = scenario;
  const limits = budgets.filter(
    ({ severity, max, min }) => severity === "error" && max !== undefined && min === undefined,
  );
  const limitsOf = (database: string) => limits.filter((budget) => isOnLostWrites(budget, database));
  // The totals of each database and set, with the limits on its lost writes.
  const named = Object.entries(result.databases ?? {}).map(([name, totals]) => ({
    ...totals,
    own: limitsOf(name),
  }));
  const sets = Object.entries(result.setDatabases ?? {}).map(([name, totals]) => ({
    ...totals,
    own: limits.filter((budget) => isOnLostWritesOfSet(budget, name, scenario)),
  }));
  const limitedWrites = limits.some(countsAllLostWrites)
    ? (result.staleness.lostWrites ?? 0)
    : sum([...named, ...sets], ({ own, lostWrites }) => (own.length > 0 ? lostWrites : 0));
  const isMet = ({ id }: Budget) => result.goals?.some((goal) => goal.id === id && goal.isKept);
  const allowLoss = (own: readonly Budget[]) => own.length > 0 && own.every(isMet);
  const isLossAllowed = (database: string) =>
    database === SET_STORAGE && sets.length > 0
      ? sets.every(({ exposedMs, own }) => !exposedMs || allowLoss(own))
      : allowLoss(limitsOf(database));
  const allExposed = exposedDatabases(result).map(({ name }) => name);
  const exposed = allExposed.filter((name) => !isLossAllowed(name));
  const exposedWithinLimits = allExposed.filter(isLossAllowed);
  const provoked = budgets.flatMap((budget) => provokedBy(experiment, budget, result) ?? []);
  return {
    ...(limitedWrites > 0 && { limitedWrites }),
    ...(exposed.length > 0 && { exposed }),
    ...(exposedWithinLimits.length > 0 && { exposedWithinLimits }),
    ...(provoked.length > 0 && { provoked }),
  };
}

function provokedBy(
  { failure, broken: { scenario } }: FailureExperiment,
  budget: Budget,
  { goals = [], databases, setDatabases }: Result,
): Provoked | undefined {
  const { value = null, isKept = null } = goals.find(({ id }) => id === budget.id) ?? {};
  if (value === null || !budget.id.startsWith(provokedId(""))) return undefined;
  const seen = { id: budget.id.slice(provokedId("").length), value, isKept };
  if (budget.figure === "blastRadius") return seen;
  if (budget.figure !== "rto" && budget.figure !== "rpo" && budget.figure !== "lostWrites") return undefined;
  if (databases?.[budget.of]?.failovers) return seen;
  const sets = setsCoveredBy(budget, scenario).flatMap((set) => setDatabases?.[set] ?? []);
  const failedUntilMs = max(sets, (set) => set.failedUntilMs);
  if (failedUntilMs === undefined && !stopsWrites(failure, budget, scenario)) return undefined;
  const repairMs = max(activeFaults(scenario), (fault) => periodOfFault(fault).toMs) ?? 0;
  const hasRecovered = sets.length > 0 && (failedUntilMs ?? 0) < repairMs;
  // Without a failover, only the experiment's repair ends the outage.
  return budget.figure === "rto" && !hasRecovered
    ? { ...seen, isKept: isKept && null, isUntilRepair: true }
    : seen;
}

/** The readings of a budget in the runs of a failure. */
export interface ProvokingRow {
  readonly id: string;
  readonly readings: readonly Provoked[];
  /** Whether the gate has made all runs of the failure. */
  readonly isComplete: boolean;
}

/**
 * Gives a budget the verdict of the failures that provoke it. A miss counts in any file. A pass counts only in a file without faults, because
 * other files have a test of their own.
 *
 * @returns the verdict, and the command of the run that decides it, if any
 */
export function withProvoked<Of extends Verdict>(
  written: Of,
  { faults }: Scenario,
  rows: readonly ProvokingRow[],
): { verdict: Of; replay?: string | undefined } {
  const { max, min } = written;
  const rankOf = ({ readings, isComplete }: ProvokingRow) => {
    if (isComplete && readings.every(({ isKept }) => isKept === false)) return 2;
    return isComplete && readings.every(({ isKept }) => isKept) ? 0 : 1;
  };
  const seen = rows.flatMap((row) =>
    row.readings.map(({ value, command }) => ({
      row,
      value,
      command,
      rank: rankOf(row),
      margin: marginOf(value, max, min),
    })),
  );
  const worst = greatest(seen, (a, b) => a.rank - b.rank || b.margin - a.margin);
  if (worst === undefined || written.verdict === "fail") return { verdict: written };
  const { row, value, command, rank, margin } = worst;
  if (rank === 0 && (faults.length > 0 || written.verdict === "undecided")) return { verdict: written };
  const values = row.readings.map((reading) => reading.value);
  const isUntilRepair = row.readings.some((reading) => reading.isUntilRepair);
  return {
    replay: command,
    verdict: {
      ...written,
      verdict: (["pass", "undecided", "fail"] as const)[rank],
      why: `this value is from the failure gate, whose worst failure is ${row.id}${isUntilRepair ? ", where no failover ends the outage" : ""}`,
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
