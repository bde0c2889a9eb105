import { min } from "d3-array";
import { hasTrait, type WithTrait } from "../../result/fault-traits.ts";
import type { DatabaseSpec, ReplicaSpec } from "../parts/databases.ts";
import type { ReadSource } from "../parts/services.ts";
import { mainDelayMs, regionOfCampus } from "../places/locations.ts";
import type { Fault, Scenario } from "../scenario.ts";

/** A machine of a database. Number 0 begins as the primary, and the replicas follow. */
export interface Instance {
  /** Its campus, with a number if an earlier instance is there, too: "us-a#2". */
  readonly name: string;
  readonly campus: string;
  readonly region: number;
}

/** By instance: its terms as a replica; undefined for the primary. */
export type Roles = readonly (ReplicaSpec | undefined)[];

export const firstRoles = ({ replicas }: DatabaseSpec): Roles => [undefined, ...replicas];

export const primaryCampus = ({ regions }: Scenario, { primary }: DatabaseSpec): string =>
  primary ?? regions[0]?.campuses[0] ?? "";

export function instancesOf(scenario: Scenario, database: DatabaseSpec): Instance[] {
  const campuses = [primaryCampus(scenario, database), ...database.replicas.map((replica) => replica.in)];
  return campuses.map((campus, i) => {
    const earlier = campuses.slice(0, i).filter((other) => other === campus).length;
    const name = earlier === 0 ? campus : `${campus}#${earlier + 1}`;
    return { name, campus, region: regionOfCampus(scenario, campus) };
  });
}

/** The numbers of the instances that a fault of a database's servers hits. */
export function instancesHit(
  scenario: Scenario,
  fault: Pick<
    Extract<Fault, WithTrait<"stops servers">>,
    "service" | "in" | "replica" | "region" | "servers" | "shards"
  >,
): number[] {
  const database = scenario.databases?.[fault.service];
  return (database === undefined ? [] : instancesOf(scenario, database))
    .flatMap(({ campus, region }, i) => {
      const id = scenario.regions[region]?.id;
      const isThere = (fault.in ?? campus) === campus && (fault.region ?? id) === id;
      return isThere && (fault.replica ?? i) === i ? i : [];
    })
    .slice(0, fault.shards)
    .slice(0, fault.servers);
}

/** By instance: its distance from a campus. Only the order of these numbers matters. */
export const distancesFrom = (scenario: Scenario, from: string, instances: readonly Instance[]): number[] =>
  instances.map(({ campus, region }) =>
    campus === from ? -1 : mainDelayMs(scenario, regionOfCampus(scenario, from), region),
  );

/** The instances that take a caller's queries in turn. If no other is left, that is the primary. */
export function instancesServing(
  source: ReadSource,
  roles: Roles,
  distances: readonly number[],
  isHealthy: (instance: number) => boolean = () => true,
): number[] {
  const readable = [...roles.keys()].filter((i) => isHealthy(i) && (roles[i]?.reads ?? source === "nearest"));
  if (source === "primary" || readable.length === 0) return [roles.indexOf(undefined)];
  const nearest = min(readable, (i) => distances[i]);
  return source === "replica" ? readable : readable.filter((i) => distances[i] === nearest);
}

/** Whether a fault leaves a running instance without any good answer. Then it counts as failed, and takes no part in replication. */
export const stopsAnswers = (fault: Fault): boolean =>
  hasTrait(fault, "degrades servers") &&
  (fault.frozen === true || (fault.silent ?? 0) + (fault.failures ?? 0) >= 1);

/** The factor by which a fault slows the replay of the replicas that it hits. */
export const replaySlowdown = (fault: Fault): number =>
  hasTrait(fault, "degrades servers") && fault.part === undefined ? (fault.slower ?? 1) : 1;
