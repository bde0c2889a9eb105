import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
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
  const grown = (servers: number, sets: number) => servers + Math.ceil(servers / sets);
  for (const [name, { shards, servers }] of Object.entries(scenario.services ?? {})) {
    const path = ["services", name, "servers"];
    if (shards !== "sets" || file.value(path) === undefined) continue;
    if (typeof servers === "number") file.set(path, grown(servers, count));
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
