import { instancesHit, instancesOf } from "../../../scenario/databases/instances.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { campusesTakenBy } from "../../../scenario/places/locations.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { callsOfAccess, callsOfService } from "../../../scenario/services/work.ts";
import { homesInUse, partsInUse } from "../../../scenario/tested/parts-in-use.ts";
import { NO_LIMIT } from "../../../scenario/units/unit.ts";
import type { FailureExperiment } from "../../experiment/failure.ts";
import type { Effects } from "./effects.ts";
import { worstLoss } from "./verdict.ts";

const keyIf = (isOmitted: boolean, key: string): string[] => (isOmitted ? [key] : []);

/** The keys that govern a harmful failure, but that the file omits. The row then shows a default, and perhaps not the real system. */
export function omittedKeys(
  { failure, broken: { scenario } }: FailureExperiment,
  effects: Effects,
): string[] {
  const { group, mode, hasSpare, reachedAs = [] } = failure;
  const { data, lostWrites } = effects;
  if (worstLoss(effects) + data.lost + data.missing === 0) return [];
  const health = `services.${reachedAs[0]}.health`;
  return [
    ...(mode === "down" ? [] : reachedAs.flatMap((name) => timeoutsOf(name, scenario))),
    ...keyIf(
      group === "server" && hasSpare && mode !== "slow" && scenario.silent?.includes(health) === true,
      health,
    ),
    ...(mode === "slow" ? [] : failoversOf(scenario)),
    ...(group === "campus" && effects.missed.settled.length > 0 ? replacementsOf(scenario) : []),
    ...keyIf(data.lost > lostWrites && !scenario.queues.reconciliation.enabled, "queues.reconciliation"),
  ];
}

const replacementsOf = ({ services = {} }: Scenario): string[] =>
  Object.entries(services).flatMap(([name, { scaling }]) =>
    keyIf(
      scaling !== undefined && scaling.replaceAfter === undefined,
      `services.${name}.scaling.replaceAfter`,
    ),
  );

/** The keys that would end a wait for a service, database or partner. */
function timeoutsOf(name: string, scenario: Scenario): string[] {
  const { services = {}, partners = {}, queues } = scenario;
  const ofCallers = Object.entries(services).flatMap(([caller, spec]) =>
    keyIf(
      callsOfService(spec).includes(name) && spec.calls[name]?.timeout === undefined,
      `services.${caller}.calls.${name}.timeout`,
    ),
  );
  if (!Object.hasOwn(partners, name)) return ofCallers;
  const others = [
    ...callsOfAccess(scenario),
    ...Array.from(queuesByName(queues).values(), ({ calls }) => calls),
  ];
  const isAwaited = ofCallers.length > 0 || others.includes(name);
  return keyIf(isAwaited && partners[name]?.timeout === NO_LIMIT, `partners.${name}.timeout`);
}

/** The keys that would move users, sets and writes away from the scenario's faults. */
function failoversOf(scenario: Scenario): string[] {
  const { faults, regions, access, sets, databases = {} } = scenario;
  const lost = faults.flatMap((fault) => campusesTakenBy(fault, scenario));
  const isLost = (campus: string) => lost.includes(campus);
  const losesUsers =
    regions.length > 1 && regions.some(({ users, campuses }) => users > 0 && campuses.every(isLost));
  // Services do not follow their set, so moving it only prolongs their outage.
  const canMoveSets = sets.elsewhere === NO_LIMIT && !Object.values(scenario.services ?? {}).some(isInCells);
  return [
    ...keyIf(losesUsers && access.elsewhere === NO_LIMIT, "access.elsewhere"),
    ...keyIf(canMoveSets && homesInUse(partsInUse(scenario)).some(isLost), "sets.elsewhere"),
    ...Object.entries(databases).flatMap(([name, database]) => {
      const { replicas, failover, ackTimeout } = database;
      const hit = [
        ...instancesOf(scenario, database).flatMap(({ campus }, i) => (isLost(campus) ? i : [])),
        ...faults.flatMap((fault) =>
          "service" in fault && fault.service === name ? instancesHit(scenario, fault) : [],
        ),
      ];
      const standbys = replicas.flatMap(({ sync }, i) => (sync && !hit.includes(i + 1) ? i : []));
      const lacksStandby = replicas.some(({ sync }) => sync) && standbys.length <= Number(hit.includes(0));
      return [
        ...keyIf(
          hit.includes(0) && replicas.length > 0 && failover === undefined,
          `databases.${name}.failover`,
        ),
        ...keyIf(lacksStandby && ackTimeout === undefined, `databases.${name}.ackTimeout`),
      ];
    }),
  ];
}
