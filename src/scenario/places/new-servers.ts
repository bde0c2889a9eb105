/** Where new servers go. Plans, fixes and the survey all place them here. */
import { groups, least, sum } from "d3-array";
import { nameAndQualifiers, ownerOf } from "../../result/component-id.ts";
import { distributeByShares } from "../../result/distribute.ts";
import type { ResourceId } from "../../result/parts/utilisation.ts";
import type { ServerCounts } from "../parts/access.ts";
import type { Scenario } from "../scenario.ts";
import { regionOfCampus, regionOfPlace } from "./locations.ts";

type Regions = Pick<Scenario, "regions">;

/** The id of the region that needs servers if this service or access cluster is saturated. */
export function regionOfServers({ regions }: Regions, { kind, part }: ResourceId): string | undefined {
  if (regions.length === 1) return regions[0]?.id;
  if (kind.family === "clusters") return regions[regionOfCampus({ regions }, ownerOf(part))]?.id;
  return nameAndQualifiers(part)[1];
}

/**
 * Adds servers to some places until these have `total`, and returns the number of each place. The regions grow by the same factor. Within a
 * region, each server goes to the data centre with the fewest, so that the loss of any data centre takes as few servers as possible.
 *
 * @param today the servers in the regions that need more, by the id of a region or a data centre
 * @param limits a place with this many servers gets more only if no other place of its region is below its limit
 */
export function withNewServers(
  scenario: Regions,
  today: readonly (readonly [place: string, servers: number])[],
  total: number,
  limits: ServerCounts = {},
): number[] {
  const limitIn = new Map(Object.entries(limits));
  const places = today.map(([id, servers]) => ({ id, region: regionOfPlace(scenario, id), servers }));
  // To run in one more place would be another design.
  const hosts = places.filter(({ servers }) => servers > 0);
  const regions = groups(hosts, ({ region }) => region).map(([, regionPlaces]) => regionPlaces);
  const count = sum(hosts, ({ servers }) => servers);
  const shares = regions.map((regionPlaces) => sum(regionPlaces, ({ servers }) => servers) / count);
  for (const [region, added] of distributeByShares(total - count, shares, 0).entries())
    for (let i = 0; i < added; i++) {
      const all = regions[region] ?? [];
      const withRoom = all.filter(({ id, servers }) => servers < (limitIn.get(id) ?? 0));
      const emptiest = least(withRoom.length > 0 ? withRoom : all, ({ servers }) => servers);
      if (emptiest !== undefined) emptiest.servers++;
    }
  return places.map(({ servers }) => servers);
}
