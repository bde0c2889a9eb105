/** Turns a result of format version 1, as any release wrote it, into one of today's version. Only this folder knows version 1. */
import { z } from "zod";
import { RESULT_VERSION, type Result, resultSchema } from "../result.ts";
import { upgradedGoal } from "./budgets.ts";
import { migratedTrials, oldTrialMembers } from "./trials.ts";

export const version1Schema = resultSchema.extend({ version: z.literal(1), ...oldTrialMembers });

export function migrated(stored: z.infer<typeof version1Schema>): Result {
  const { advice, runsWithoutCure, changesTried, reruns, cures, goals, ...shared } = stored;
  const result: Result = { ...shared, version: RESULT_VERSION };
  if (goals) result.goals = goals.map(upgradedGoal);
  return { ...result, ...migratedTrials(result, stored) };
}
