import { group } from "d3-array";
import { type ByTrait, byTrait } from "../result/fault-traits.ts";
import { scenarioList, scenarioValue } from "../result/resolved.ts";
import type { Result } from "../result/result.ts";
import type { Span } from "../result/span.ts";

/** Replicas that are further behind show old data to users, and messages that wait longer are late [ms]. */
export const LAG_MIN_MS = { replica: 1000, queue: 5000 };

/** A replica of a set's database. */
export interface SetReplica {
  /** "set-04/0" */
  readonly id: string;
  readonly set: string;
  readonly campus: string;
  /** The periods in which it was down. */
  readonly outages: readonly Span[];
}

/** The replicas of all sets, in order. Their places follow `campusesOfReplicas`, which needs a whole scenario. */
export function setReplicasOf(result: Result): SetReplica[] {
  const nodes = group(result.topology.nodes, ({ kind }) => kind);
  const idcs = nodes.get("idc") ?? [];
  const sets = nodes.get("set") ?? [];
  const replicas = group(nodes.get("replica") ?? [], (node) => node.in);
  const regions = scenarioList(result, "regions")
    .filter(({ id, orders = id }) => orders === id)
    .map(({ id }) => idcs.filter((node) => node.in === id));
  const offsetOf = (key: string, replica: number): number | undefined => {
    const offsets = scenarioValue(result, "sets", "storage", key);
    return Array.isArray(offsets) ? offsets[replica] : undefined;
  };
  return sets.flatMap(({ id: set, in: home }) => {
    const isHome = ({ id }: { id: string }) => id === home;
    const region = regions.findIndex((campuses) => campuses.some(isHome));
    const first = regions[region]?.findIndex(isHome) ?? 0;
    return (replicas.get(set) ?? []).map(({ id }, i) => {
      const campuses = regions[(region + (offsetOf("regions", i) ?? 0)) % regions.length] ?? [];
      const place = campuses[(first + (offsetOf("placement", i) ?? i)) % campuses.length];
      const targets: ByTrait<string | undefined> = {
        "stops replica": id,
        "stops setDatabase": set,
        "stops dataCentre": place?.id,
        "stops region": place?.in,
      };
      const outages = (result.incidents ?? [])
        .filter(({ kind, part }) => byTrait(targets, kind) === part)
        .map(({ atMs, untilMs }) => ({ fromMs: atMs, toMs: untilMs ?? Infinity }));
      return { id, set, campus: place?.id ?? home, outages };
    });
  });
}
