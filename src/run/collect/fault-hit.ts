import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { FaultHit } from "../../result/schema/fault-hit.ts";
import { campusesOfReplicas } from "../../scenario/places/locations.ts";
import { shardsHit } from "./fault-servers.ts";

/** The components that a fault hit. */
export function collectHit(world: WorldSnapshot, incident: IncidentSnapshot): FaultHit {
  const ofService = shardsHit(world, incident);
  const sets = [
    ...incident.sets.flatMap((set) => world.plan.sets[set]?.name ?? []),
    ...ofService.shards.flatMap(({ set }) => set ?? []),
  ];
  const replicas = stoppedReplicas(world, incident);
  const primaries = lostPrimaries(world, incident.atMs).filter((id) => replicas.includes(id));
  return { sets, lines: [...(incident.lines?.ids ?? [])], replicas, primaries, ...ofService };
}

function stoppedReplicas(
  { plan, params }: WorldSnapshot,
  { kind, part, idcs = [] }: IncidentSnapshot,
): string[] {
  if (hasTrait({ kind }, "stops replica")) return [part];
  if (!hasTrait({ kind }, "stops setDatabase", "stops dataCentre", "stops region")) return [];
  return plan.sets.flatMap(({ name, idc }) =>
    campusesOfReplicas(params.scenario, plan.idcs[idc]?.id ?? "").flatMap((campus, replica) =>
      name === part || idcs.includes(campus) ? memberId(name, replica) : [],
    ),
  );
}

const lostPrimaries = ({ idcs }: WorldSnapshot, ms: number): string[] =>
  idcs
    .flatMap(({ cells }) => cells)
    .flatMap(({ parts: { name, replicas } }) =>
      replicas.lostPrimaries.filter(({ atMs }) => atMs === ms).map(({ replica }) => memberId(name, replica)),
    );
