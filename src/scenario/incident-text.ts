import { sum } from "d3-array";
import { hasTrait, type WithTrait } from "../result/fault-traits.ts";
import { faultText } from "./parts/faults.ts";
import { serversPerShard } from "./places/service-places.ts";
import type { Fault, Scenario } from "./scenario.ts";

/** A fault's name in a run. A number of servers applies to each region: "1 server lost in each of 2 regions". */
export function incidentText(fault: Fault, scenario: Scenario): string {
  const regions = hasTrait(fault, "stops servers") ? regionsLosingServers(fault, scenario) : 1;
  return faultText(fault, regions > 1 ? ` in each of ${regions} regions` : "");
}

function regionsLosingServers(fault: Extract<Fault, WithTrait<"stops servers">>, scenario: Scenario): number {
  const service = scenario.services?.[fault.service];
  const isDatabase = scenario.databases?.[fault.service] !== undefined;
  if (service === undefined || isDatabase || fault.servers === undefined || fault.region !== undefined)
    return 1;
  return scenario.regions.filter((_, region) => sum(serversPerShard(scenario, region, service)) > 0).length;
}
