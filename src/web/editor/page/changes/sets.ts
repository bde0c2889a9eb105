import { withoutSetZeros } from "../../../../result/component-id.ts";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { defaultTurns, idcIds, setName, setNames } from "../../../../scenario/names.ts";
import { type ServerCounts, totalOf } from "../../../../scenario/parts/access.ts";
import { campusesOfSets, regionOfCampus } from "../../../../scenario/places/locations.ts";
import { partsInUse } from "../../../../scenario/reasoning/tested/parts-in-use.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import type { ValidDraft } from "../draft.ts";
import { serversByPlace, setServers } from "./servers.ts";

/** Whether the file describes sets, or uses their databases. */
export function hasSets({ scenario, file }: ValidDraft): boolean {
  const { reads, writes } = partsInUse(scenario);
  return reads || writes || file.value(["sets"]) !== undefined;
}

/**
 * The default places of sets depend on their number, and on the data centres. Writes today's order as `sets.in` if a change would move a set.
 *
 * @returns the changed scenario, with that key
 */
export function keepSetsInPlace(file: EditedText, scenario: Scenario, changed: Scenario): Scenario {
  const homes = campusesOfSets(changed);
  const staysInPlace = campusesOfSets(scenario).every((home, set) => home === homes[set]);
  if (staysInPlace) return changed;
  const campuses = idcIds(scenario);
  const turns = defaultTurns(scenario).flatMap((campus) => campuses[campus] ?? []);
  file.set(["sets", "in"], turns);
  return { ...changed, sets: { ...changed.sets, in: turns } };
}

/** Adds a set. Services that run in each set get further servers for it, so that the other sets keep theirs. */
export function addSet(file: EditedText, scenario: Scenario): void {
  const { count } = scenario.sets;
  file.set(["sets", "count"], count + 1);
  const larger = { ...scenario, sets: { ...scenario.sets, count: count + 1 } };
  const regionsOfSets = campusesOfSets(keepSetsInPlace(file, scenario, larger))
    .slice(0, count + 1)
    .map((campus) => scenario.regions[regionOfCampus(scenario, campus)]?.id ?? "");
  const region = regionsOfSets.pop() ?? "";
  const setsThere = regionsOfSets.filter((id) => id === region).length;
  for (const [name, servers] of serversInSets(file, scenario)) {
    if (typeof servers === "number") file.set(["services", name, "servers"], grown(servers, count));
    else if (setsThere > 0)
      setServers(
        file,
        scenario,
        name,
        region,
        grown(serversByPlace(scenario, name).get(region) ?? 0, setsThere),
      );
  }
}

/** Whether the file leaves the number of sets to the default, which is one for each region. */
export const hasSetPerRegion = (file: EditedText, { sets, regions }: Scenario): boolean =>
  (file.value(["sets", "count"]) ?? sets.in) === undefined &&
  sets.count === regions.filter(({ orders }) => orders === undefined).length;

/** Lists all sets, and a further set in the data centre of a new region. It gets the servers of an average set. */
export function addListedSet(file: EditedText, scenario: Scenario, region: string, zone: string): void {
  const { count } = scenario.sets;
  file.set(["sets", "in"], campusesOfSets(scenario).toSpliced(count, 0, zone));
  file.set(["sets", "count"], count + 1);
  renumberSets(file, scenario);
  for (const [name, servers] of serversInSets(file, scenario)) {
    if (typeof servers === "number") file.set(["services", name, "servers"], grown(servers, count));
    else setServers(file, scenario, name, region, Math.ceil(totalOf(servers) / count));
  }
}

/** A further set comes before the sets that join later, and may add a digit to all names. Faults and budgets stay with their sets. */
function renumberSets(file: EditedText, scenario: Scenario): void {
  const names = setNames(scenario);
  const renamed = (name: string): string => {
    const set = names.map(withoutSetZeros).indexOf(withoutSetZeros(name));
    return set < 0 ? name : setName(set < scenario.sets.count ? set : set + 1, names.length + 1);
  };
  file.replaceWords((word) => word.replace(/\bset-\d+\b/g, renamed));
}

const grown = (servers: number, sets: number): number => servers + Math.ceil(servers / sets);

/** The services that run in each set, with their servers, if the file counts these. */
const serversInSets = (file: EditedText, { services = {} }: Scenario): [string, ServerCounts][] =>
  Object.entries(services).flatMap(([name, { shards, servers }]): [string, ServerCounts][] =>
    shards === "sets" && servers !== undefined && file.value(["services", name, "servers"]) !== undefined
      ? [[name, servers]]
      : [],
  );
