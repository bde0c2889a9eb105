import { hasTrait } from "../../result/fault-traits.ts";
import { contradiction, type Finding } from "../finding.ts";
import { placesOfCells } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { isInCells, namedShard } from "../services/shards.ts";

/** The shard or cell that a fault names must be one of its service. */
export const checkNamedShards = (scenario: Scenario): Finding[] =>
  scenario.faults.flatMap((fault, i) => {
    if (fault.off || !hasTrait(fault, "stops servers", "degrades servers")) return [];
    const { service: name, shard, cell, shards, region } = fault;
    const service = scenario.services?.[name];
    if (service === undefined || (shard ?? cell) === undefined) return [];
    const wrong = (key: string, expected: string) =>
      contradiction(["faults", i, key], expected, [["services", name]]);
    if (shards !== undefined)
      return wrong("shards", `either shards or ${cell === undefined ? "shard" : "cell"}`);
    if (isInCells(service) && shard !== undefined)
      return wrong(
        "shard",
        `\`cell\` instead of \`shard\`, such as \`cell: set-00\`, because ${name} runs in sets`,
      );
    if (!isInCells(service) && cell !== undefined)
      return wrong("cell", `a service with shards: sets; ${name} does not run in sets`);
    if (typeof service.shards === "number")
      return service.shards > 1 && (shard ?? 0) <= service.shards
        ? []
        : wrong("shard", `a shard of ${name}, which has ${service.shards > 1 ? service.shards : "none"}`);
    // `checkReferences` reports a set that does not exist.
    const place = placesOfCells(scenario, service)[namedShard(fault, scenario) ?? -1];
    const home = place && scenario.regions[place.region]?.id;
    return home === undefined || (region ?? home) === home
      ? []
      : wrong("region", `${home}, where ${cell} runs`);
  });
