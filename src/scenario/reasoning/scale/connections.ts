/**
 * The coarsest scales that `maxConnections` allows. Pools have their real connections, or a k-th of them on a k-th of their servers. So
 * they set no limit, unless it matters which of their servers get none.
 */
import { sum } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { groupCount } from "../../services/shards.ts";
import { type ServiceSpec, serviceOf } from "../../services/work.ts";
import { type ConnectionDemand, connectionDemands, exceedsLimit } from "../flow/connections.ts";
import { busyPlaces, type LoadEstimate, type PartLoad, rateOf, utilisationOf } from "../flow/flow.ts";
import { movedToService } from "../flow/moved-load.ts";
import { asInBusiestSet } from "../flow/set-loads.ts";
import { callsRpsTo, definedQueues } from "../flow/work-loads.ts";
import { hasBursts, type NamedLimits, placesForNoLoss, serviceComponent } from "./pools.ts";
import { slowdownOf } from "./services.ts";

/** Below this share of the free connections, the mean of a run does not reach the limit by chance. */
const NEAR_LOAD = 0.6;

export const ofConnections = (scenario: Scenario, flow: LoadEstimate): NamedLimits[] =>
  connectionDemands(scenario, flow).flatMap((demand): NamedLimits[] => {
    const cause = `${serviceComponent(scenario, demand.to).key}.maxConnections`;
    // Which servers get no connection depends on whole servers, so the callers keep their real ones.
    const callers = exceedsLimit(demand) ? demand.pools : [];
    return [
      ...callers.map(({ from }): NamedLimits => [cause, [1], serviceComponent(scenario, from)]),
      [cause, ofCallsWithoutPool(scenario, flow, demand)],
    ];
  });

/** A run knows only the mean of these calls' connections. That is too little near the limit, or if they may pile up for a moment. */
function ofCallsWithoutPool(scenario: Scenario, flow: LoadEstimate, demand: ConnectionDemand): number[] {
  const { to, limit, open } = demand;
  const service = scenario.services?.[to] as ServiceSpec;
  const part = asInBusiestSet(scenario, flow, service, flow.services.get(to) as PartLoad);
  const busy = shareWithoutPool(scenario, flow, to) * busyPlaces(part);
  const groups = flow.databases.has(to) ? 1 : groupCount(service, scenario);
  const free = limit - open;
  if (busy === 0 || free <= 0) return [];
  const load = busy / free;
  const k = free / groups / placesForNoLoss(Math.min(load, 1 / load));
  const growth = slowdownOf(scenario, to) * movedToService(scenario, to);
  const mayPileUp = hasBursts(scenario) || growth * utilisationOf(part) >= 1;
  return load < NEAR_LOAD && k >= 1 && !mayPileUp ? [] : [k];
}

/** The share of the calls to a service that access servers, consumers, and services without a pool make. */
function shareWithoutPool(scenario: Scenario, flow: LoadEstimate, name: string): number {
  const { services = {} } = scenario;
  const ofConsumers = sum(definedQueues(scenario), ([queue, { calls = "" }]) =>
    serviceOf(calls) === name ? rateOf(flow.queues.get(queue)) : 0,
  );
  const ofServices = (hasPool: boolean) =>
    sum(flow.services, ([from, part]) =>
      (services[from]?.calls[name]?.pool !== undefined) === hasPool ? callsRpsTo(name, part.loads) : 0,
    );
  const withoutPool = callsRpsTo(name, flow.access.loads) + ofConsumers + ofServices(false);
  return withoutPool === 0 ? 0 : withoutPool / (withoutPool + ofServices(true));
}
