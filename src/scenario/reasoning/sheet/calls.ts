import { cachedShare } from "../../databases/queries.ts";
import type { ReadSource } from "../../parts/services.ts";
import { mainDelayMs } from "../../places/locations.ts";
import { hostOf } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf } from "../../services/operations.ts";
import { serviceOf } from "../../services/work.ts";
import { type LoadEstimate, rateOf } from "../flow/flow.ts";
import { consumersShares, regionShares } from "../flow/region-shares.ts";
import { definedQueues, type WorkLoad } from "../flow/work-loads.ts";

/** The calls that one kind of work makes to another, from one region. */
export interface RegionalCalls {
  /** The calling service; "" for the access servers, whose `kind` is a request type, and for consumers, which have no `kind`. */
  readonly service: string;
  readonly kind: string;
  readonly to: string;
  readonly source: ReadSource | undefined;
  readonly region: number;
  readonly rateRps: number;
}

/** The load of the access servers and of each kind of work that may call or publish, with the share of each region. */
export function senders(
  scenario: Scenario,
  flow: LoadEstimate,
): (WorkLoad & { origins: readonly number[] })[] {
  const shares = regionShares(scenario, flow);
  const users = scenario.regions.map((region) => region.users);
  const ofServices = [...flow.services].flatMap(([name, { loads }]) =>
    flow.databases.has(name) ? [] : loads,
  );
  return [...flow.access.loads, ...ofServices].map((load) => ({
    ...load,
    origins: load.service === "" ? users : (shares.get(load.kind) ?? []),
  }));
}

/** All calls that leave a server or a consumer, and so take a connection and perhaps a line. */
export const callsByRegion = (scenario: Scenario, flow: LoadEstimate): RegionalCalls[] => [
  ...ofServers(scenario, flow),
  ...ofConsumers(scenario, flow),
];

function ofConsumers(scenario: Scenario, flow: LoadEstimate): RegionalCalls[] {
  return definedQueues(scenario).flatMap(([name, queue]) => {
    const { calls: to } = queue;
    const callsRps = rateOf(flow.queues.get(name));
    if (to === undefined) return [];
    return consumersShares(scenario, queue).map((share, region) => ({
      service: "",
      kind: "",
      to,
      source: undefined,
      region,
      rateRps: share * callsRps,
    }));
  });
}

function ofServers(scenario: Scenario, flow: LoadEstimate): RegionalCalls[] {
  return senders(scenario, flow).flatMap(({ service, kind, work, rateRps, origins }) =>
    callsOf(work).flatMap(({ to, times, hit, from: source }) => {
      const { made = 1 } = scenario.services?.[service]?.calls[serviceOf(to)] ?? {};
      const callsRps = rateRps * times * made * (1 - cachedShare(scenario, service, to, hit));
      return origins.map((share, region) => ({
        service,
        kind,
        to,
        source,
        region,
        rateRps: share * callsRps,
      }));
    }),
  );
}

/** The time that lines add to a call from a region to a service [ms]. The queries of databases are left out. */
export function roundTripMs(scenario: Scenario, region: number, kind: string): number {
  const called = scenario.services?.[serviceOf(kind)];
  if (called === undefined || scenario.databases?.[serviceOf(kind)] !== undefined) return 0;
  return 2 * mainDelayMs(scenario, region, hostOf(scenario, region, called));
}
