import { max } from "d3-array";
import { serversOf } from "../../model/assembly/access-lanes.ts";
import type { PlannedCluster } from "../../model/parameters/plan.ts";
import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Result } from "../../result/result.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";

type Survivors = NonNullable<Result["incidents"]>[number]["survivors"];
type Parts = Result["series"]["parts"];

/** Windows from `first` up to, not including, `end`. */
interface Span {
  first: number;
  end: number;
}

/** A set counts as away if it was masked, and a campus if it was lost, for at least this share of the time. */
const AWAY_SHARE = 0.5;

/**
 * The load of the remaining parts while others are away. The load of a region's sets is measured by new orders, from the last mask until
 * the fault ends; that of access servers from when clients have switched to another campus. A load of 1 is the mean with all parts
 * present. Null if no part was away for a whole window.
 */
export function collectSurvivors(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
  avoidedAtMs: number | null,
  parts: Parts,
): Survivors {
  const { atMs, untilMs = world.params.toMs } = incident;
  const sets =
    avoidedAtMs === null || incident.sets.length === 0
      ? null
      : setSurvivors(world, incident, spanOf(world, avoidedAtMs, untilMs), parts);
  const { failover } = world.params.scenario.access;
  const access =
    incident.idcs?.[0] === undefined
      ? null
      : accessSurvivors(world, incident.idcs[0], spanOf(world, atMs + failover, untilMs), parts);
  return sets === null && access === null ? null : { sets, access };
}

/** The whole windows within a time. */
function spanOf(world: WorldSnapshot, fromMs: number, toMs: number): Span {
  const origin = world.params.fromMs;
  return {
    first: Math.max(0, Math.ceil((fromMs - origin) / PART_WINDOW_MS)),
    end: Math.floor((Math.min(toMs, world.params.toMs) - origin) / PART_WINDOW_MS),
  };
}

function setSurvivors(
  world: WorldSnapshot,
  { sets, atMs }: IncidentSnapshot,
  { first, end }: Span,
  parts: Parts,
): NonNullable<Survivors>["sets"] {
  const regions = new Set(sets.map((set) => world.plan.sets[set]?.region));
  const region = world.plan.sets.filter((set) => regions.has(set.region) && set.joinsAtMs <= atMs);
  const seriesAfter = (name: string, metric: string) =>
    (parts.sets?.[name]?.[metric] ?? []).slice(first, end);
  const maskedShare = (name: string) => mean(seriesAfter(name, "maskedShare"));
  const masked = region.filter(({ name }) => maskedShare(name) >= AWAY_SHARE);
  const left = region.filter((set) => !masked.includes(set));
  if (end <= first || masked.length === 0 || left.length === 0) return null;
  const created = (name: string) =>
    seriesAfter(name, "createsRps").reduce<number>((sum, rate) => sum + (rate ?? 0), 0);
  const fair = region.reduce((sum, { name }) => sum + created(name), 0) / region.length;
  const loads = left.map(({ name }) => created(name) / fair);
  return {
    away: masked.length,
    of: region.length,
    theory: region.length / left.length,
    meanLoad: fair > 0 ? loads.reduce((sum, load) => sum + load, 0) / loads.length : null,
    busiestLoad: fair > 0 ? Math.max(...loads) : null,
    peakUtilisation:
      max(left, ({ name }) => max(seriesAfter(name, "utilisation"), (utilisation) => utilisation ?? 0)) ?? 0,
  };
}

/**
 * The load of the remaining access servers. 1 is the mean of first attempts over all servers, so retries add to it. If clusters
 * share simulated servers, those of the lost cluster go on working in the model, and the loads are scaled up instead.
 */
function accessSurvivors(
  world: WorldSnapshot,
  idc: string,
  { first, end }: Span,
  parts: Parts,
): NonNullable<Survivors>["access"] {
  const index = world.plan.clusters.find((cluster) => cluster.idc === idc)?.region;
  const region = world.params.scenario.regions[index ?? -1]?.id ?? "";
  const clusters = world.plan.clusters.filter((cluster) => cluster.region === index);
  const lost = lostCampuses(world, { first, end });
  const left = clusters.filter((cluster) => !lost.includes(cluster.idc));
  const all = serversOf(clusters);
  const seriesAfter = (id: string, metric: string) =>
    (parts.clusters?.[id]?.[metric] ?? []).slice(first, end);
  const fair = mean((parts.regions?.[region]?.offeredShakesRps ?? []).slice(first, end)) / all;
  if (end <= first || left.length === 0 || !(fair > 0)) return null;
  const load = ({ id }: PlannedCluster) => mean(seriesAfter(id, "loadPerServerRps")) / fair;
  const shared = clusters.some((cluster) => cluster.idc === idc && load(cluster) > 0);
  const loads = left.map((cluster) => (shared ? all / serversOf(left) : 1) * load(cluster));
  const weighted = left.reduce((sum, cluster, i) => sum + cluster.servers * (loads[i] as number), 0);
  return {
    away: all - serversOf(left),
    of: all,
    theory: all / serversOf(left),
    meanLoad: weighted / serversOf(left),
    busiestLoad: Math.max(...loads),
    peakUtilisation:
      max(left, ({ id }) => max(seriesAfter(id, "utilisation"), (utilisation) => utilisation ?? 0)) ?? 0,
  };
}

/** Campuses lost in these windows, by any fault. */
function lostCampuses({ incidents, params }: WorldSnapshot, { first, end }: Span): string[] {
  const fromMs = params.fromMs + first * PART_WINDOW_MS;
  const toMs = params.fromMs + end * PART_WINDOW_MS;
  return incidents.flatMap(({ idcs = [], atMs, untilMs = toMs }) =>
    Math.min(untilMs, toMs) - Math.max(atMs, fromMs) >= AWAY_SHARE * (toMs - fromMs) ? idcs : [],
  );
}

function mean(values: readonly (number | null)[]): number {
  return values.reduce<number>((sum, value) => sum + (value ?? 0), 0) / values.length;
}
