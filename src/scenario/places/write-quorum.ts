import type { Scenario } from "../scenario.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { campusesOfReplicas } from "./locations.ts";

/**
 * Whether the sets of a data centre move when some data centres are lost, although too few replicas are left for a write. They then serve
 * reads, but writes also wait until the replicas that return have caught up.
 */
export function movesWithoutQuorum(scenario: Scenario, home: string, lost: readonly string[]): boolean {
  const { elsewhere, storage } = scenario.sets;
  if (elsewhere === NO_LIMIT || storage.ackTimeout !== undefined || storage.recovery === 0) return false;
  const left = campusesOfReplicas(scenario, home).filter((campus) => !lost.includes(campus)).length;
  return lost.includes(home) && left > 0 && left < storage.write;
}
