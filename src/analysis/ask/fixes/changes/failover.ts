import { takesCampuses } from "../../../../result/fault-traits.ts";
import { durationText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import { estimateLoad, usesDatabase } from "../../../../scenario/flow/flow.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../../../scenario/steps.ts";
import { duration, NO_LIMIT } from "../../../../scenario/units/unit.ts";
import { onlyIf } from "../../condition.ts";
import type { SettingChange } from "./change.ts";

/** Time that a prepared failover of a database takes [ms]. */
export const FAILOVER_MS = 30_000;
/** Factors by which a failover is made faster, and the shortest time that is tried [ms]. */
const FASTER = [4, 10];
const FASTEST_MS = 1000;

export const shorterTimesMs = (ms: number): number[] =>
  FASTER.map((factor) => ms / factor).filter((shorterMs) => shorterMs >= FASTEST_MS);

/** Databases that another data centre serves when their own is lost. A failover of databases or users that exists is made faster. */
export function campusFailovers(scenario: Scenario, { incidents = [] }: Result): SettingChange[] {
  if (!incidents.some(({ kind }) => takesCampuses(kind)) || !hasOnlyCustomRequests(scenario)) return [];
  const { access, sets } = scenario;
  const ofUsers = sooner("users to another region", "access", access.elsewhere);
  if (!usesDatabase(estimateLoad(scenario))) return ofUsers;
  if (sets.elsewhere !== NO_LIMIT) return [...sooner(DATABASES, "sets", sets.elsewhere), ...ofUsers];
  return [
    {
      what: `a failover of ${DATABASES} after ${durationText(FAILOVER_MS)}`,
      overrides: [`sets.elsewhere=${duration.print(FAILOVER_MS)}`],
      condition: onlyIf("hasRemoteReplicas"),
    },
    ...ofUsers,
  ];
}

const DATABASES = "databases to another data centre";

const sooner = (what: string, part: string, ms: number): SettingChange[] =>
  FASTER.filter((factor) => ms !== NO_LIMIT && ms / factor >= FASTEST_MS).map((factor) => ({
    what: `a failover of ${what} after ${durationText(ms / factor)} instead of ${durationText(ms)}`,
    overrides: [`${part}.elsewhere=${duration.print(ms / factor)}`],
    condition: onlyIf("fastFailover"),
  }));

/** A new primary that takes over sooner, if the run had a failover that takes a fixed time. */
export function fasterFailovers(scenario: Scenario, { timeline }: Result): SettingChange[] {
  const { detection, election } = scenario.sets.storage.failover;
  const hasFailover =
    timeline.some(({ kind, instance }) => kind === "failover" && instance === undefined) &&
    hasOnlyCustomRequests(scenario);
  if (!hasFailover || detection.kind !== "constant" || election.kind !== "constant") return [];
  const takesMs = detection.value + election.value;
  return FASTER.filter((factor) => takesMs / factor >= FASTEST_MS).map((factor) => ({
    what: `a failover of the database that takes ${durationText(takesMs / factor)} instead of ${durationText(takesMs)}`,
    overrides: [
      `sets.storage.failover.detection=${duration.print(detection.value / factor)}`,
      `sets.storage.failover.election=${duration.print(election.value / factor)}`,
    ],
    condition: onlyIf("fastDatabaseFailover"),
  }));
}
