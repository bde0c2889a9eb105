import type { Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { demandedLoad } from "../flow/admitted-load.ts";
import type { StartRates } from "../flow/rates.ts";
import { admittedRates, refusesRequests } from "./admitted.ts";
import { callsByRegion } from "./calls.ts";
import { ofAccessServers, ofCarriers, ofLines } from "./of-network.ts";
import { ofBuckets, ofConnectionLimits, ofPartners, ofPools, ofServices } from "./of-services.ts";
import { ofBank, ofItems, ofQueues, ofSets } from "./of-sets.ts";
import { keyOf, type Resource } from "./resource.ts";

/** Every resource that has a limit, with its demand at these rates of requests, by its key. They come in the order in which a request meets them. */
export function resourcesAt(scenario: Scenario, offered: StartRates): Map<string, Resource> {
  const rates = refusesRequests(scenario) ? admittedRates(scenario, offered) : offered;
  const flow = demandedLoad(scenario, rates);
  const ofUsers = rates === offered ? flow : demandedLoad(scenario, offered);
  const calls = callsByRegion(scenario, flow);
  const all = [
    ...ofCarriers(scenario, ofUsers),
    ...ofAccessServers(scenario, ofUsers),
    ...ofLines(scenario, flow, rates, calls),
    ...ofBuckets(scenario, calls),
    ...ofServices(scenario, flow),
    ...ofPools(scenario, calls),
    ...ofConnectionLimits(scenario, flow),
    ...ofSets(scenario, flow, rates),
    ...ofItems(scenario, flow),
    ...ofQueues(scenario, flow, rates),
    ...ofPartners(flow),
    ...ofBank(scenario, rates),
  ];
  const limited = all.filter(({ each, servers }) => servers > 0 && each * servers < NO_LIMIT);
  return new Map(limited.map((resource) => [keyOf(resource), resource]));
}
