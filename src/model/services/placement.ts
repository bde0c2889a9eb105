import { least, sum } from "d3-array";
import type { RegionIndex } from "../base/numbers.ts";
import type { Paths } from "../network/paths.ts";
import type { ServiceGraph } from "./graph.ts";
import type { ZoneSpread } from "./zone-spread.ts";

/** Where a region's calls to a service are served. */
export interface ServicePlace {
  /** Campuses of the region with servers of the service. */
  readonly campuses: readonly number[];
  /** The proportions of their servers; default: each shard's servers go to the campuses in turn. */
  readonly weights?: readonly number[] | undefined;
  /** Their shares of the scaling rule's minimum and maximum in the region, if these name campuses. */
  readonly minShares?: readonly number[] | undefined;
  readonly maxShares?: readonly number[] | undefined;
  /** If the region has no servers: the regions that do, the nearest first. */
  readonly hosts: readonly number[];
  /** The location of each instance of a database, or of each cell, perhaps in another region. An edge stands for its `campuses`. */
  readonly instances?: readonly number[];
}

/** Where the servers of a region's services are. */
export interface Placement {
  readonly paths: Paths;
  readonly region: RegionIndex;
  /** By service, without partners. */
  readonly services: readonly ServicePlace[];
  /** The location of the access server that makes a call at this time. */
  readonly accessAt: (nowMs: number) => number;
}

/** Gives additional servers their campuses. A replacement that keeps its campus does not count here. */
export class CampusChoice {
  private readonly placement: Placement;
  private readonly graph: ServiceGraph;
  private readonly inUse: (service: number) => readonly number[];
  /** Servers placed so far: by group, and by service and campus. */
  private readonly ofGroup: number[] = [];
  private readonly inCampus: readonly number[][];

  /** @param inUse returns the campus of each server that a service with a scaling rule has now */
  constructor(placement: Placement, graph: ServiceGraph, inUse: (service: number) => readonly number[]) {
    this.placement = placement;
    this.graph = graph;
    this.inUse = inUse;
    this.inCampus = placement.services.map(({ campuses }) => campuses.map(() => 0));
  }

  hasPresent(service: number, atMs: number): boolean {
    const { paths, services } = this.placement;
    return services[service].campuses.some((campus) => paths.isPresent(campus, atMs));
  }

  /** Whether a campus is present, and may have another server of a service. Those below their minimum come first. */
  takes(service: number, campus: number, atMs: number): boolean {
    return (
      this.placement.paths.isPresent(campus, atMs) &&
      this.roomIn(service, campus) > 0 &&
      (this.surplusIn(service, campus) < 0 || this.lack(service, atMs) === 0)
    );
  }

  /** How many servers the present campuses need to reach a scaling rule's minimum for each campus. */
  lack(service: number, atMs: number): number {
    const { paths, services } = this.placement;
    return sum(services[service].campuses, (campus) =>
      paths.isPresent(campus, atMs) ? Math.max(0, -this.surplusIn(service, campus)) : 0,
    );
  }

  /** The servers of a campus beyond its own minimum; Infinity if it has none. */
  surplusIn(service: number, campus: number): number {
    const { campuses, minShares } = this.placement.services[service];
    const { scaling } = this.graph.services[service];
    if (minShares === undefined || scaling === undefined) return Number.POSITIVE_INFINITY;
    // Rounded down, so that at a coarse scale the campuses together need no more than their region.
    const fewest = Math.floor(scaling.min * minShares[campuses.indexOf(campus)] + 1e-9);
    return this.countIn(service, campus) - fewest;
  }

  private countIn(service: number, campus: number): number {
    return this.inUse(service).filter((used) => used === campus).length;
  }

  /** How many more servers the present campuses may have. Only a scaling rule's maximum for each campus limits them. */
  room(service: number, atMs: number): number {
    const { paths, services } = this.placement;
    const { campuses, maxShares } = services[service];
    if (maxShares === undefined) return Number.POSITIVE_INFINITY;
    return sum(campuses, (campus) => (paths.isPresent(campus, atMs) ? this.roomIn(service, campus) : 0));
  }

  private roomIn(service: number, campus: number): number {
    const { campuses, maxShares } = this.placement.services[service];
    const { scaling } = this.graph.services[service];
    if (maxShares === undefined || scaling === undefined) return Number.POSITIVE_INFINITY;
    const most = Math.max(1, Math.round(scaling.max * maxShares[campuses.indexOf(campus)]));
    return Math.max(0, most - this.countIn(service, campus));
  }

  /** Whether a spread lets a shard get another server. A shard with a fixed location has no spread. */
  hasPlace(service: number, shard: number, atMs: number, spread: ZoneSpread): boolean {
    return (
      this.fixedLocation(service, shard) !== undefined || this.candidates(service, atMs, spread).length > 0
    );
  }

  private fixedLocation(service: number, shard: number): number | undefined {
    const location = this.placement.services[service].instances?.[shard];
    return location === this.placement.region ? undefined : location;
  }

  /** The campuses that take a server, if the service has any, as indexes into its `campuses`. Only a spread can leave none. */
  private candidates(service: number, atMs: number, spread: ZoneSpread | undefined): number[] {
    const { paths, services } = this.placement;
    const { campuses } = services[service];
    const all = [...campuses.keys()];
    const present = all.filter((i) => paths.isPresent(campuses[i], atMs));
    // The servers with which a service begins are placed as the scenario says, even outside the limits.
    const taking = Number.isFinite(atMs)
      ? all.filter((i) => this.takes(service, campuses[i], atMs))
      : present;
    const among = [taking, present].find(({ length }) => length > 0) ?? all;
    return among.filter((i) => spread?.allows(campuses[i], atMs) ?? true);
  }

  /** The campus for a server that is built at `atMs`. With a spread, ask `hasPlace` first. */
  next(service: number, shard: number, group: number, atMs: number, spread?: ZoneSpread): number {
    const location = this.fixedLocation(service, shard);
    if (location !== undefined) return location;
    const { campuses, weights } = this.placement.services[service];
    const among = this.candidates(service, atMs, spread);
    const placed = this.ofGroup[group] ?? 0;
    const counts = this.inCampus[service];
    const chosen =
      weights === undefined
        ? among[(group + placed) % among.length]
        : (least(among, (i) => (counts[i] + 0.5) / weights[i]) as number);
    this.ofGroup[group] = placed + 1;
    counts[chosen]++;
    return campuses[chosen];
  }
}
