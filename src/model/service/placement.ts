import { least } from "d3-array";
import type { Paths } from "../network/paths.ts";

/** Where a region's calls to a service are served. */
export interface ServicePlace {
  /** Campuses of the region with servers of the service. */
  readonly campuses: readonly number[];
  /** The proportions of their servers; default: each shard's servers go to the campuses in turn. */
  readonly weights?: readonly number[] | undefined;
  /** If the region has no servers: the regions that do, the nearest first. */
  readonly hosts: readonly number[];
  /** The location of each instance of a database, or of each cell, perhaps in another region. An edge stands for its `campuses`. */
  readonly instances?: readonly number[];
}

/** Where the servers of a region's services are. */
export interface Placement {
  readonly paths: Paths;
  readonly region: number;
  /** By service, without partners. */
  readonly services: readonly ServicePlace[];
  /** The location of the access server that makes a call at this time. */
  readonly accessAt: (nowMs: number) => number;
}

/** Gives new servers their campuses. */
export class CampusChoice {
  private readonly placement: Placement;
  /** Servers placed so far: by group, and by service and campus. */
  private readonly ofGroup: number[] = [];
  private readonly inCampus: readonly number[][];

  constructor(placement: Placement) {
    this.placement = placement;
    this.inCampus = placement.services.map(({ campuses }) => campuses.map(() => 0));
  }

  /** The campus for a server that is built at `atMs`: one that is present, if the service has any. */
  next(service: number, shard: number, group: number, atMs: number): number {
    const { paths, services } = this.placement;
    const { campuses, weights, instances } = services[service];
    if (instances !== undefined && instances[shard] !== this.placement.region) return instances[shard];
    const all = [...campuses.keys()];
    const present = all.filter((i) => paths.isPresent(campuses[i], atMs));
    const among = present.length > 0 ? present : all;
    const [placed, counts] = [this.ofGroup[group] ?? 0, this.inCampus[service]];
    const chosen =
      weights === undefined
        ? among[(group + placed) % among.length]
        : (least(among, (i) => (counts[i] + 0.5) / weights[i]) as number);
    this.ofGroup[group] = placed + 1;
    counts[chosen]++;
    return campuses[chosen];
  }
}
