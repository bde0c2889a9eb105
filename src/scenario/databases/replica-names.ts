import { range } from "d3-array";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { setNames } from "../names.ts";
import { campusesOfReplicas, campusesOfSets, campusesTakenBy } from "../places/locations.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { instancesHit, instancesOf } from "./instances.ts";

/** The instances of named databases and the replicas of sets, with the names of their series: "db/us-b", "set-00/2". */
export function allReplicas(scenario: Scenario) {
  const homes = campusesOfSets(scenario);
  return [
    ...Object.entries(scenario.databases ?? {}).flatMap(([of, database]) =>
      instancesOf(scenario, database).map(({ name, campus }, number) => ({
        of,
        number,
        campus,
        name: memberId(of, name),
      })),
    ),
    ...setNames(scenario).flatMap((of, set) =>
      campusesOfReplicas(scenario, homes[set] ?? "").map((campus, number) => ({
        of,
        number,
        campus,
        name: memberId(of, number),
      })),
    ),
  ];
}

/** The replicas that faults break themselves, or take with their place. A cut line breaks none. */
export function replicasHitBy(faults: readonly Fault[], scenario: Scenario) {
  const numbersHit = (fault: Fault, of: string): readonly number[] => {
    if (hasTrait(fault, "stops servers", "degrades servers"))
      return fault.service === of ? instancesHit(scenario, fault) : [];
    if (hasTrait(fault, "stops replica")) return fault.set === of ? [fault.replica] : [];
    if (!hasTrait(fault, "slows replica")) return [];
    if (!(fault.sets === "all" ? setNames(scenario) : fault.sets).includes(of)) return [];
    return fault.replica === undefined ? range(scenario.sets.storage.replicas) : [fault.replica];
  };
  return allReplicas(scenario).filter(({ of, number, campus }) =>
    faults.some(
      (fault) => campusesTakenBy(fault, scenario).includes(campus) || numbersHit(fault, of).includes(number),
    ),
  );
}
