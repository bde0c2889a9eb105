import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { type ServerCounts, totalOf } from "../../../../scenario/parts/access.ts";
import { campusesOfSets, regionOfCampus } from "../../../../scenario/places/locations.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { partsInUse } from "../../../../scenario/tested/parts-in-use.ts";
import type { ValidDraft } from "../draft.ts";
import { serversByPlace, setServers } from "./servers.ts";

/** Whether the file describes sets, or uses their databases. */
export function hasSets({ scenario, file }: ValidDraft): boolean {
  const { reads, writes } = partsInUse(scenario);
  return reads || writes || file.value(["sets"]) !== undefined;
}

/** Adds a set. Services that run in each set get further servers for it, so that the other sets keep theirs. */
export function addSet(file: EditedText, scenario: Scenario): void {
  const { count } = scenario.sets;
  file.set(["sets", "count"], count + 1);
  const regionsOfSets = campusesOfSets({ ...scenario, sets: { ...scenario.sets, count: count + 1 } })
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

/** Lists a further set in the data centre of a new region. It gets the servers of an average set. */
export function addListedSet(file: EditedText, scenario: Scenario, region: string, zone: string): void {
  const { count } = scenario.sets;
  file.set(["sets", "in"], [...campusesOfSets(scenario).slice(0, count), zone]);
  file.set(["sets", "count"], count + 1);
  for (const [name, servers] of serversInSets(file, scenario)) {
    if (typeof servers === "number") file.set(["services", name, "servers"], grown(servers, count));
    else setServers(file, scenario, name, region, Math.ceil(totalOf(servers) / count));
  }
}

const grown = (servers: number, sets: number): number => servers + Math.ceil(servers / sets);

/** The services that run in each set, with their servers, if the file counts these. */
const serversInSets = (file: EditedText, { services = {} }: Scenario): [string, ServerCounts][] =>
  Object.entries(services).flatMap(([name, { shards, servers }]): [string, ServerCounts][] =>
    shards === "sets" && servers !== undefined && file.value(["services", name, "servers"]) !== undefined
      ? [[name, servers]]
      : [],
  );
