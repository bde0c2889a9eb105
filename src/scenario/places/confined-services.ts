import { sum } from "d3-array";
import type { Scenario } from "../scenario.ts";
import { isInCells } from "../services/shards.ts";
import type { ServiceSpec } from "../services/work.ts";
import { namedCampuses, serversPerShard } from "./service-places.ts";

/** A service of which some set has all its servers in one data centre. */
interface ConfinedService {
  readonly name: string;
  /** Spreads each set's servers; undefined if their region has only one data centre. */
  readonly override: string | undefined;
}

export const confinedServices = (scenario: Scenario, called: ReadonlySet<string>): ConfinedService[] =>
  Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    if (!called.has(name) || !isInCells(service)) return [];
    const regions = scenario.regions.map((_, region) => spreadServers(scenario, region, service));
    const confined = regions.filter(({ isConfined }) => isConfined);
    if (confined.length === 0) return [];
    const places = regions.flatMap(({ spread }) => spread.map(([campus, count]) => `${campus}: ${count}`));
    const canSpread = confined.some(({ spread }) => spread.length > 1);
    return { name, override: canSpread ? `services.${name}.servers={${places.join(", ")}}` : undefined };
  });

/** Whether some set has all its servers of a service in one data centre of a region, and servers by data centre with which no set has. */
function spreadServers(scenario: Scenario, region: number, service: ServiceSpec) {
  const ofSets = serversPerShard(scenario, region, service).filter((count) => count > 0);
  const named = namedCampuses(scenario, region, service);
  const campuses = ofSets.length === 0 ? [] : (scenario.regions[region]?.campuses ?? []);
  const isConfined = ofSets.length > 0 && (named.length < 2 || ofSets.includes(1));
  const total = Math.max(sum(ofSets), Math.min(2, campuses.length) * ofSets.length);
  const even = campuses.map((campus, i) => [campus, Math.ceil((total - i) / campuses.length)] as const);
  return { isConfined, spread: isConfined ? even.filter(([, count]) => count > 0) : named };
}
