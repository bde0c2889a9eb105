/** Incidents from before release 0.60 lack these members. Each function then returns only what other members state. */
import { least } from "d3-array";
import { ownerOf } from "../component-id.ts";
import { actsOn, hasTrait } from "../fault-traits.ts";
import { type JsonRecord, scenarioList } from "../resolved.ts";
import type { Incident, Result } from "../result.ts";
import type { FaultHit } from "../schema/fault-hit.ts";

/** The index of an incident's fault in the scenario. Older incidents are in the order of their faults. */
export function faultIndexOf(result: Result, incident: Incident): number | undefined {
  const { fault, kind, atMs } = incident;
  if (fault !== undefined) return fault;
  const together = (result.incidents ?? []).filter((other) => other.kind === kind && other.atMs === atMs);
  const indexes = scenarioList(result, "faults").flatMap((one, i) =>
    one.off !== true && one.kind === kind && one.at === atMs ? i : [],
  );
  return indexes.length === 1
    ? indexes[0]
    : indexes.length === together.length
      ? indexes[together.indexOf(incident)]
      : undefined;
}

/** The scenario's entry for an incident; empty if it is unknown. */
export const faultKeysOf = (result: Result, incident: Incident): JsonRecord =>
  scenarioList(result, "faults")[faultIndexOf(result, incident) ?? -1] ?? {};

export function hitOf(result: Result, incident: Incident): FaultHit {
  const { hit, kind, part, atMs, maskedSets } = incident;
  if (hit !== undefined) return hit;
  const { topology, failovers = [] } = result;
  const { sets, queue } = faultKeysOf(result, incident);
  const listed = sets === "all" ? Object.keys(result.series.parts.sets ?? {}) : sets;
  const named = (family: string, name: string) =>
    topology.nodes.flatMap((node) =>
      node.kind === family && [node.id, node.in].includes(name) ? node.id : [],
    );
  return {
    sets: maskedSets ?? (Array.isArray(listed) && !queue ? listed : named("set", ownerOf(part))),
    lines: actsOn({ kind }, "line", "region") ? named("line", part) : [],
    replicas: hasTrait({ kind }, "stops replica", "stops setDatabase") ? named("replica", part) : [],
    primaries: failovers.some((one) => one.from === part && one.atMs === atMs) ? [part] : [],
    shards: [],
  };
}

/** Whether an older fault was limited to some servers of its service, which the result does not name. */
export function hasUnknownServers(result: Result, incident: Incident): boolean {
  if (incident.hit !== undefined || !actsOn(incident, "servers")) return false;
  const keys = faultKeysOf(result, incident);
  return ["servers", "shards", "shard", "cell", "replica", "in"].some((key) => keys[key] !== undefined);
}

export function reroutedToOf(result: Result, incident: Incident): Incident["reroutedTo"] {
  const { hit, reroutedTo, atMs, avoidedAfterMs } = incident;
  if (hit !== undefined || avoidedAfterMs === null) return reroutedTo;
  const { lines } = hitOf(result, incident);
  const switches = (result.network?.routes ?? []).flatMap(({ switches }) =>
    switches.some(({ from }) => lines.includes(from)) ? switches : [],
  );
  // Stored durations are rounded.
  return least(switches, (one) => Math.abs(one.atMs - atMs - avoidedAfterMs))?.to;
}
