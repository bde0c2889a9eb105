/** Which servers a fault hit, and when their balancers stopped using them. */

import { greatest, groups, sum } from "d3-array";
import { shardId } from "../../model/assembly/services.ts";
import type { RotationChange, RotationState } from "../../model/services/rotation-log.ts";
import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { FaultHit, Removal } from "../../result/schema/fault-hit.ts";
import { instancesOf } from "../../scenario/databases/instances.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import type { Fault } from "../../scenario/scenario.ts";
import { isInCells } from "../../scenario/services/shards.ts";

/** A simulated server during a fault. */
interface Server {
  readonly region: string;
  readonly shard: number;
  /** Its shard in `series.parts.services`. */
  readonly part: string;
  /** Real servers that it represents when the fault begins; 0 if its balancer does not know it then. */
  readonly size: number;
  readonly isHit: boolean;
  /** Its state when the fault begins, and the changes after that. */
  readonly state: RotationState;
  readonly changes: readonly RotationChange[];
}

function serversDuring({ edges, params }: WorldSnapshot, incident: IncidentSnapshot, name: string): Server[] {
  const { scenario, k } = params;
  const fault = scenario.faults[incident.fault] as Fault;
  const lost = incident.idcs?.map((id) => locationOfCampus(scenario, id));
  return edges.flatMap(({ name: region, services }) => {
    const fleet = services?.fleets.get(name);
    if (services === undefined || fleet === undefined) return [];
    const victims = new Set(services.victims.get(incident.fault));
    const isHit = (server: number, location: number): boolean => {
      if (lost !== undefined) return lost.includes(location);
      if (hasTrait(fault, "restarts servers", "stops table")) return (fault.region ?? region) === region;
      return hasTrait(fault, "stops servers", "degrades servers") ? victims.has(server) : true;
    };
    // A fault from before the simulated period begins with the simulation.
    const fromMs = Math.max(incident.atMs, fleet.servers[0]?.changes[0]?.atMs ?? 0);
    return fleet.servers.map(({ server, shard, location, changes }) => {
      const state = changes.findLast(({ atMs }) => atMs <= fromMs)?.state ?? "unknown";
      return {
        region,
        shard,
        part: shardId(params, region, name, shard, fleet.shards),
        size: state === "unknown" ? 0 : k * fleet.size,
        isHit: isHit(server, location),
        state,
        changes: changes.filter(({ atMs }) => fromMs < atMs && atMs < (incident.untilMs ?? Infinity)),
      };
    });
  });
}

/** The shards that the fault of a service hit, and their part of the service. */
export function shardsHit(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
): Pick<FaultHit, "shards" | "portion"> {
  const { service } = incident;
  if (service === undefined) return { shards: [] };
  const { scenario } = world.params;
  const database = scenario.databases?.[service];
  const hasSets = isInCells(scenario.services?.[service]);
  const members = database ? instancesOf(scenario, database) : hasSets ? world.plan.sets : [];
  const all = serversDuring(world, incident, service);
  const shards = groups(all, ({ part }) => part).flatMap(([part, servers]) => {
    const victim = servers.find(({ isHit }) => isHit);
    if (victim === undefined) return [];
    const name = members[victim.shard]?.name;
    return {
      part,
      region: victim.region,
      ...(name !== undefined && (database ? { instance: name } : { set: name })),
      isWhole: servers.every(({ isHit, size }) => isHit || size === 0),
    };
  });
  const fault = scenario.faults[incident.fault] as Fault;
  if (!hasTrait(fault, "stops servers", "degrades servers")) return { shards };
  const inScope = all.filter(({ region }) => fault.in !== undefined || (fault.region ?? region) === region);
  const portion: FaultHit["portion"] =
    database === undefined && (fault.servers ?? fault.in) !== undefined
      ? { unit: "server", count: realVictims(all, fault.servers), of: realCount(inScope) }
      : {
          unit: database ? "instance" : hasSets ? "set" : "shard",
          count: shardCount(all.filter(({ isHit }) => isHit)),
          of: shardCount(inScope),
        };
  return { shards, ...(portion.count > 0 && portion.count < portion.of && { portion }) };
}

const realCount = (servers: readonly Server[]): number => Math.round(sum(servers, ({ size }) => size));

const shardCount = (servers: readonly Server[]): number => new Set(servers.map(({ shard }) => shard)).size;

/** @param countMax the fault's number for each region. At a coarse scale, one simulated server may represent more. */
const realVictims = (all: readonly Server[], countMax = Infinity): number =>
  sum(
    groups(
      all.filter(({ isHit }) => isHit),
      ({ region }) => region,
    ),
    ([, victims]) => Math.min(countMax, realCount(victims)),
  );

/** For each service whose faulty servers all stopped getting requests: when that happened. The balancers of a lost region are lost with it. */
export function removalsOf(world: WorldSnapshot, incident: IncidentSnapshot, sinceMs: number): Removal[] {
  if (hasTrait({ kind: incident.kind }, "restarts servers", "stops region")) return [];
  const { services = {}, databases = {} } = world.params.scenario;
  return Object.keys(services)
    .filter((name) => name === incident.service || (incident.idcs !== undefined && !(name in databases)))
    .flatMap((service) => {
      const victims = serversDuring(world, incident, service).filter(({ isHit }) => isHit);
      const byRegion = groups(victims, ({ region }) => region).map(([, some]) => removalOf(some, sinceMs));
      const removals = byRegion.filter((removal) => removal !== undefined);
      const last = greatest(removals, ({ afterMs }) => afterMs);
      if (last === undefined || removals.length < byRegion.length) return [];
      return { service, ...last, isTemporary: removals.some(({ isTemporary }) => isTemporary) };
    });
}

/** The first time at which none of these servers of one region got requests. */
function removalOf(victims: readonly Server[], sinceMs: number): Omit<Removal, "service"> | undefined {
  const steps = victims
    .flatMap(({ state, changes }) =>
      changes.map((change, i) => ({
        ...change,
        added: Number(change.state === "in") - Number((changes[i - 1]?.state ?? state) === "in"),
      })),
    )
    .sort((a, b) => a.atMs - b.atMs || b.added - a.added);
  let inUse = victims.filter(({ state }) => state === "in").length;
  for (const { atMs, state, added } of [{ atMs: sinceMs, state: "out", added: 0 }, ...steps]) {
    inUse += added;
    if (inUse === 0)
      return {
        afterMs: Math.max(0, atMs - sinceMs),
        isByHealthChecks: state === "out",
        isTemporary: steps.some((later) => later.atMs > atMs && later.added > 0),
      };
  }
  return undefined;
}
