import { locationOfCampus } from "../../scenario/places/locations.ts";
import { servesEntry } from "../access/access-layer.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { Paths } from "../network/paths.ts";
import type { WorldParams } from "../parameters/world-params.ts";

/** The campuses in which a region's access servers stand. */
export class AccessCampuses {
  private readonly paths: Paths;
  private readonly region: RegionIndex;
  /** By carrier entry: the clusters that serve it. */
  private readonly clusters: readonly (readonly { location: number; servers: number }[])[];

  constructor({ scenario, plan, paths }: WorldParams, region: RegionIndex) {
    this.paths = paths;
    this.region = region;
    this.clusters = scenario.carriers.entries.map((_, entry) =>
      plan.clusters
        .filter((cluster) => cluster.region === region && servesEntry(cluster, entry))
        .map(({ idc, servers }) => ({ location: locationOfCampus(scenario, idc), servers })),
    );
  }

  /** The campus of the access server that took a request at `atMs`, in proportion to the servers; the edge if no campus is left. */
  locationOf(entry: number, atMs: number): number {
    const { paths } = this;
    const clusters = this.clusters[entry];
    let left = 0;
    for (const { location, servers } of clusters) if (paths.isPresent(location, atMs)) left += servers;
    // The fraction of a microsecond in the time is as good as a random draw, and stays the same for a request. `% 1` is slower.
    const atMicros = atMs * 1000;
    left *= atMicros - Math.floor(atMicros);
    for (const { location, servers } of clusters) {
      if (paths.isPresent(location, atMs)) left -= servers;
      if (left < 0) return location;
    }
    return this.region;
  }
}
