import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { queuesByName } from "../../parts/queues.ts";
import type { Scenario } from "../../scenario.ts";
import { needsSets } from "../../services/work.ts";
import { effectsIn } from "../notes/idle-keys.ts";
import { partsInUse } from "../tested/parts-in-use.ts";

/**
 * Returns a function that says whether a scenario's system uses the value at a path. It is stricter than `effectsIn`: it also leaves out the
 * settings of components that the system does not have, such as those of 2G if no user is on it.
 */
export function usesOf(scenario: Scenario): (path: string) => boolean {
  const hasEffect = effectsIn(scenario);
  const unused = [...ofNetworks(scenario), ...ofServers(scenario), ...ofData(scenario)];
  return (path) => hasEffect(path) && !unused.some((key) => `${path}.`.startsWith(`${key}.`));
}

const unless = (isUsed: boolean, ...keys: string[]): string[] => (isUsed ? [] : keys);

function ofNetworks(scenario: Scenario): string[] {
  const { carriers, regions, lines, bytes, databases = {} } = scenario;
  const mixes = regions.map(({ mix = carriers.mix }) => mix);
  return [
    ...(["wifi", "4g", "3g", "2g"] as const).flatMap((type) =>
      unless(
        mixes.some((mix) => mix[type] > 0),
        `carriers.access.${type}`,
      ),
    ),
    ...unless(
      activeFaults(scenario).some((fault) => hasTrait(fault, "cuts carrier")),
      "carriers.interconnect",
    ),
    ...unless(!bytes.prepush, "bytes.static"),
    ...unless(
      lines.length > 0,
      "bytes.service",
      ...Object.keys(databases).map((name) => `databases.${name}.logBytes`),
    ),
  ];
}

function ofServers({ access, services = {}, databases = {}, ladder }: Scenario): string[] {
  // Under `neutral`, access servers that a file does not describe have a core for each worker, and are never saturated.
  const isDescribed = access.cores !== access.workers;
  return [
    ...unless(isDescribed, "access.servers", "access.workers", "access.cores", "access.queueMax"),
    ...Object.entries(services).flatMap(([name, { threads }]) =>
      unless(threads !== "none", `services.${name}.queue`, `services.${name}.whenFull`),
    ),
    ...Object.entries(databases).flatMap(([name, { threads, replicas }]) => [
      ...unless(threads !== "none", `databases.${name}.queue`),
      ...unless(replicas.length > 0, `databases.${name}.health`),
    ]),
    ...unless(ladder.rungs.length > 0, "ladder.every", "ladder.window", "ladder.dwell", "ladder.settle"),
  ];
}

function ofData(scenario: Scenario): string[] {
  const { reads, writes } = partsInUse(scenario);
  return [
    ...unless(needsSets(scenario), "network.callTimeout", "network.callRetries"),
    ...unless(reads || writes, "sets.storage"),
    ...unless(reads && scenario.sets.cache.hit > 0, "sets.cache"),
    ...[...queuesByName(scenario.queues)].flatMap(([name, { batch, calls }]) => [
      ...unless(batch.size > 1, `queues.${name}.batch.wait`, `queues.${name}.pollIdle`),
      ...unless((calls ?? batch.serviceTime) === undefined, `queues.${name}.serviceTime`),
    ]),
  ];
}
