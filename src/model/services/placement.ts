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

/** The servers of one shard of a service. */
export interface Shard {
  readonly service: number;
  readonly shard: number;
  readonly group: number;
}

/** Gives additional servers their campuses. A replacement that keeps its campus does not count here. */
export class CampusChoice {
  private readonly placement: Placement;
  private readonly graph: ServiceGraph;
  private readonly inUse: (group: number) => readonly number[];
  /** Servers placed so far: by group, and by service and campus. */
  private readonly ofGroup: number[] = [];
  private readonly inCampus: readonly number[][];

  /** @param inUse returns the campus of each server that a shard with a scaling rule has now */
  constructor(placement: Placement, graph: ServiceGraph, inUse: (group: number) => readonly number[]) {
    this.placement = placement;
    this.graph = graph;
    this.inUse = inUse;
    this.inCampus = placement.services.map(({ campuses }) => campuses.map(() => 0));
  }

  /** Whether a campus that may get the servers of a shard is neither down nor isolated. */
  hasPresent(of: Shard, atMs: number): boolean {
    const { paths, services } = this.placement;
    const location = this.fixedLocation(of);
    const campuses = location === undefined ? services[of.service].campuses : [location];
    return campuses.some((campus) => paths.isPresent(campus, atMs));
  }

  /** Whether a campus is present, and may have another server of a shard. Those below their minimum come first. */
  takes(of: Shard, campus: number, atMs: number): boolean {
    return (
      this.placement.paths.isPresent(campus, atMs) &&
      this.roomIn(of, campus) > 0 &&
      (this.surplusIn(of, campus) < 0 || this.lack(of, atMs) === 0)
    );
  }

  /** How many servers the present campuses need to reach a scaling rule's minimum for each campus. */
  lack(of: Shard, atMs: number): number {
    const { paths, services } = this.placement;
    return sum(services[of.service].campuses, (campus) =>
      paths.isPresent(campus, atMs) ? Math.max(0, -this.surplusIn(of, campus)) : 0,
    );
  }

  /** The servers of a campus beyond its own minimum; Infinity if it has none. */
  surplusIn(of: Shard, campus: number): number {
    const min = this.limitIn(of, campus, "min");
    // Rounded down, so that at a coarse scale the campuses together need no more than their region.
    return min === undefined ? Number.POSITIVE_INFINITY : this.countIn(of, campus) - Math.floor(min + 1e-9);
  }

  /** A campus' part of a limit of a scaling rule; undefined unless the limit names campuses, and the shard can choose among them. */
  private limitIn(of: Shard, campus: number, end: "min" | "max"): number | undefined {
    const place = this.placement.services[of.service];
    const shares = place[`${end}Shares`];
    const terms = this.graph.services[of.service].scaling?.[of.shard];
    if (shares === undefined || terms === undefined || this.fixedLocation(of) !== undefined) return undefined;
    return terms[end] * shares[place.campuses.indexOf(campus)];
  }

  private countIn({ group }: Shard, campus: number): number {
    return this.inUse(group).filter((used) => used === campus).length;
  }

  /** How many more servers the present campuses may have. Only a scaling rule's maximum for each campus limits them. */
  room(of: Shard, atMs: number): number {
    const { paths, services } = this.placement;
    const { campuses, maxShares } = services[of.service];
    if (maxShares === undefined) return Number.POSITIVE_INFINITY;
    return sum(campuses, (campus) => (paths.isPresent(campus, atMs) ? this.roomIn(of, campus) : 0));
  }

  private roomIn(of: Shard, campus: number): number {
    const max = this.limitIn(of, campus, "max");
    if (max === undefined) return Number.POSITIVE_INFINITY;
    return Math.max(0, Math.max(1, Math.round(max)) - this.countIn(of, campus));
  }

  /** Whether a spread lets a shard get another server. A shard with a fixed location has no spread. */
  hasPlace(of: Shard, atMs: number, spread: ZoneSpread): boolean {
    return this.fixedLocation(of) !== undefined || this.candidates(of, atMs, spread).length > 0;
  }

  private fixedLocation({ service, shard }: Shard): number | undefined {
    const location = this.placement.services[service].instances?.[shard];
    return location === this.placement.region ? undefined : location;
  }

  /** The campuses that take a server, if the service has any, as indexes into its `campuses`. Only a spread can leave none. */
  private candidates(of: Shard, atMs: number, spread: ZoneSpread | undefined): number[] {
    const { paths, services } = this.placement;
    const { campuses } = services[of.service];
    const all = [...campuses.keys()];
    const present = all.filter((i) => paths.isPresent(campuses[i], atMs));
    // The servers with which a service begins are placed as the scenario says, even outside the limits.
    const taking = Number.isFinite(atMs) ? all.filter((i) => this.takes(of, campuses[i], atMs)) : present;
    const among = [taking, present].find(({ length }) => length > 0) ?? all;
    return among.filter((i) => spread?.allows(campuses[i], atMs) ?? true);
  }

  /** The campus for a server that is built at `atMs`. With a spread, ask `hasPlace` first. */
  next(of: Shard, atMs: number, spread?: ZoneSpread): number {
    const location = this.fixedLocation(of);
    if (location !== undefined) return location;
    const { service, group } = of;
    const { campuses, weights } = this.placement.services[service];
    const among = this.candidates(of, atMs, spread);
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
