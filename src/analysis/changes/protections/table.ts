/** What protects each kind of component. The table only proposes changes: runs decide which of them help. */
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SettingChange } from "../settings/change.ts";
import { ackTimeout, failedDatabases, higherApplyRate, laggingReplicas, promotion } from "./databases.ts";
import { backupLine, failedLines, fasterHellos, moveToBackup, widerBackup } from "./lines.ts";
import {
  fasterReconnects,
  isDataCentreLost,
  isRegionLost,
  movedSets,
  movedUsers,
  replacedServers,
  serversInOtherDataCentre,
} from "./places.ts";
import type { Protection, Symptoms } from "./protection.ts";
import { failedConsumers, oneMoreConsumer, reconciliation, sessionTimeout } from "./queues.ts";
import {
  degradationRule,
  failedServers,
  healthChecks,
  serversInSpike,
  slowCallees,
  timeouts,
} from "./services.ts";
import {
  fasterFailover,
  hasPrimaryFailed,
  hasSetFailed,
  largerQuorum,
  masking,
  secondSet,
  workingStandby,
} from "./sets.ts";

type Row = (symptoms: Symptoms) => Protection[];

/** A row whose protections are set for each failed component. */
const forEach =
  <Component>(
    failed: (symptoms: Symptoms) => Component[],
    protections: ((component: Component, symptoms: Symptoms) => Protection[])[],
  ): Row =>
  (symptoms) =>
    failed(symptoms).flatMap((component) => protections.flatMap((protect) => protect(component, symptoms)));

/** A row whose protections are set once, for all components of its kind. */
const forAll =
  (hasFailed: (symptoms: Symptoms) => boolean, protections: Row[]): Row =>
  (symptoms) =>
    hasFailed(symptoms) ? protections.flatMap((protect) => protect(symptoms)) : [];

const PROTECTIONS = {
  callee: forEach(slowCallees, [timeouts]),
  server: forEach(failedServers, [healthChecks]),
  line: forEach(failedLines, [backupLine, widerBackup, moveToBackup, fasterHellos]),
  set: forAll(hasSetFailed, [masking, secondSet]),
  primary: forAll(hasPrimaryFailed, [workingStandby, largerQuorum, fasterFailover]),
  region: forAll(isRegionLost, [movedUsers]),
  dataCentre: forAll(isDataCentreLost, [
    movedSets,
    serversInOtherDataCentre,
    replacedServers,
    fasterReconnects,
  ]),
  database: forEach(failedDatabases, [ackTimeout, promotion]),
  replica: forEach(laggingReplicas, [higherApplyRate]),
  consumer: forEach(failedConsumers, [sessionTimeout, oneMoreConsumer]),
  messages: forAll(({ hasLostMessages }) => hasLostMessages, [reconciliation]),
  spike: forEach(serversInSpike, [degradationRule]),
};

/** The changes that may protect the components of these kinds that failed in a run. */
export function protectionChanges(
  scenario: Scenario,
  result: Result,
  ...kinds: (keyof typeof PROTECTIONS)[]
): SettingChange[] {
  const hasLostMessages = activeFaults(scenario).some((fault) => hasTrait(fault, "loses messages"));
  return kinds
    .flatMap((kind) => PROTECTIONS[kind]({ scenario, result, hasLostMessages, isBrief: false }))
    .filter((protection) => "overrides" in protection);
}

/** The keys of the failed components' protections that the file omits. The run then shows a default, and perhaps not the real system. */
export function omittedKeys(symptoms: Symptoms): string[] {
  const all = Object.values(PROTECTIONS).flatMap((row) => row(symptoms));
  return [...new Set(all.flatMap((protection) => ("omitted" in protection ? protection.omitted : [])))];
}
