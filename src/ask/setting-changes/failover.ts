import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { estimateLoad, usesDatabase } from "../../scenario/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { duration, NO_LIMIT } from "../../scenario/units/unit.ts";
import type { SettingChange } from "./change.ts";

/** Time that a prepared failover of a database takes [ms]. */
const FAILOVER_MS = 30_000;

/** Databases that another data centre serves when their own is lost. */
export function databaseFailover(scenario: Scenario, { incidents = [] }: Result): SettingChange[] {
  const isLost = incidents.some(({ kind }) => kind === "loseIdc");
  if (!isLost || !hasOnlyCustomRequests(scenario) || scenario.sets.elsewhere !== NO_LIMIT) return [];
  if (!usesDatabase(estimateLoad(scenario))) return [];
  return [
    {
      what: `a failover of databases to another data centre after ${durationText(FAILOVER_MS)}`,
      sets: [`sets.elsewhere=${duration.print(FAILOVER_MS)}`],
      condition: "the other data centre has copies of their data",
    },
  ];
}
