import { ackTimeoutMs } from "../databases/ack-timeout.ts";
import type { Scenario } from "../scenario.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { campusesOfReplicas } from "./locations.ts";

/**
 * Whether the sets of a data centre move when some data centres are lost, although too few replicas are left for a write. They then serve
 * reads, but writes wait until the lost replicas are back.
 */
export function movesWithoutQuorum(scenario: Scenario, home: string, lost: readonly string[]): boolean {
  const { elsewhere, storage } = scenario.sets;
  if (elsewhere === NO_LIMIT || ackTimeoutMs(storage) !== undefined) return false;
  const left = campusesOfReplicas(scenario, home).filter((campus) => !lost.includes(campus)).length;
  return lost.includes(home) && left > 0 && left < storage.write;
}
