import { actsOn, failsSetCalls, hasTrait } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import { activeFaults, setCount } from "../../../scenario/names.ts";
import { estimateLoad, usesDatabase } from "../../../scenario/reasoning/flow/flow.ts";
import { notesOnFailover } from "../../../scenario/reasoning/notes/notes-on-failover.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { meanMs } from "../../../scenario/services/times.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { combined } from "../change.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "../settings/change.ts";
import { limitedWait } from "./databases.ts";
import { failoverTimesMs, type Protection, type Symptoms } from "./protection.ts";

/** Whether a fault hits a set, and some requests could use another set. */
export function hasSetFailed({ scenario }: Symptoms): boolean {
  const { requests = {}, services = {} } = scenario;
  const hasNewData =
    !hasOnlyCustomRequests(scenario) || Object.values(requests).some(({ home }) => home === "new");
  const isHit = activeFaults(scenario).some(
    (fault) =>
      failsSetCalls(fault.kind) ||
      actsOn(fault, "replica") ||
      ("service" in fault && isInCells(services[fault.service ?? ""])),
  );
  return isHit && hasNewData && setCount(scenario) > 1;
}

const MASKED_MAX = 0.5;

export function masking({ scenario }: Symptoms): Protection[] {
  const { maskedMax, byCalls } = scenario.sets.health;
  const overrides = [
    ...(maskedMax < MASKED_MAX ? [`sets.health.maskedMax=${share.print(MASKED_MAX)}`] : []),
    ...(byCalls === false ? ["sets.health.byCalls=true"] : []),
  ];
  if (overrides.length === 0) return [];
  return [{ what: "masking failing sets, so that new data goes to the other sets", overrides }];
}

export const secondSet = ({ scenario }: Symptoms): Protection[] =>
  scenario.sets.createTries > 1
    ? []
    : [
        {
          what: "trying a second set for new data when the first set fails",
          overrides: ["sets.createTries=2"],
          condition: onlyIf("mayCreateTwice"),
        },
      ];

/** A failover that takes longer than the fault is in no timeline, so the faults count, too. */
export const hasPrimaryFailed = ({ scenario, result }: Symptoms): boolean =>
  activeFaults(scenario).some((fault) => hasTrait(fault, "stops replica", "partitions replica")) ||
  ((result?.staleness.lostWrites ?? 0) > 0 && usesDatabase(estimateLoad(scenario))) ||
  (result?.timeline ?? []).some(({ kind, instance }) => kind === "failover" && instance === undefined);

/** What the warning about a primary with a single standby advises. */
export function workingStandby({ scenario }: Symptoms): Protection[] {
  if (notesOnFailover(scenario, estimateLoad(scenario)).length === 0) return [];
  if (scenario.sets.storage.failover.decidedBy === "outside")
    return [limitedWait("the database", "sets.storage")];
  return [
    {
      what: "an external failover manager that promotes the standby of the database",
      overrides: ["sets.storage.failover.decidedBy=outside"],
    },
  ];
}

export function largerQuorum({ scenario }: Symptoms): SettingChange[] {
  const { replicas, write } = scenario.sets.storage;
  const majority = Math.floor(replicas / 2) + 1;
  if (write >= majority) return [];
  return [
    {
      what: `a write quorum of ${majority} replicas instead of ${write}`,
      overrides: [`sets.storage.write=${majority}`],
    },
  ];
}

export function fasterFailover(symptoms: Symptoms): Protection[] {
  const { mode, replicas, failover } = symptoms.scenario.sets.storage;
  if (mode !== "leader" || replicas === 1) return [];
  const detectionMs = meanMs(failover.detection);
  const takesMs = detectionMs + meanMs(failover.election);
  return failoverTimesMs(takesMs).flatMap((ms) => {
    const soonerMs = Math.round((detectionMs * ms) / takesMs);
    const faster = {
      what: `a failover of the database that takes ${durationText(ms)} instead of ${durationText(takesMs)}`,
      overrides: [
        `sets.storage.failover.detection=${duration.print(soonerMs)}`,
        `sets.storage.failover.election=${duration.print(Math.round(ms) - soonerMs)}`,
      ],
      condition: onlyIf("fastDatabaseFailover"),
    };
    // Without a quorum, the new primary may lack acknowledged writes.
    return [...largerQuorum(symptoms).map((quorum) => combined([faster, quorum])), faster];
  });
}
