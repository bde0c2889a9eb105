import { countText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";
import { connectionDemands, exceedsLimit } from "../../scenario/reasoning/flow/connections.ts";
import { estimateLoad } from "../../scenario/reasoning/flow/flow.ts";
import { demandText } from "../../scenario/reasoning/notes/notes-on-connections.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { callsOfService } from "../../scenario/services/work.ts";

/** PostgreSQL accepts this number of connections by default: 100, less 3 for administrators. */
const USUAL = 97;

/**
 * What an answer assumes about databases without `maxConnections`, if the pools of all servers open more connections than usual databases
 * accept. A database is a service that calls no other one.
 */
export function connectionsAssumed(scenario: Scenario): string | undefined {
  const demands = connectionDemands(scenario, estimateLoad(scenario), (service) =>
    service.maxConnections === undefined && callsOfService(service).length === 0 ? USUAL : undefined,
  ).filter(({ open }) => open > USUAL);
  if (demands.length === 0) return scalingAssumed(scenario);
  const accepted = demands.map(({ to, open }) => `${to} accepts ${countText(open)} connections`);
  const keys = demands.map(({ to }) => `services.${to}.maxConnections`);
  return `${listText(accepted)} (the scenario does not set ${keys.join(", ")})`;
}

/** Larger servers may hide that a scaling rule can start more of them than a database takes. */
function scalingAssumed(scenario: Scenario): string | undefined {
  const demand = connectionDemands(scenario, estimateLoad(scenario)).find(
    (one) =>
      exceedsLimit(one) && one.pools.some(({ from }) => scenario.services?.[from]?.scaling !== undefined),
  );
  return demand && `scaling stays below its maximum: ${demandText(demand)}`;
}
