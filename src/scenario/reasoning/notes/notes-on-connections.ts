import { sort, sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { countText } from "../../../result/number-text.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOfAccess, type ServiceSpec } from "../../services/work.ts";
import {
  type ConnectionDemand,
  connectionDemands,
  exceedsLimit,
  fittingPools,
  SURGE,
} from "../flow/connections.ts";
import type { LoadEstimate } from "../flow/flow.ts";

const fullestFirst = (demands: readonly ConnectionDemand[]) =>
  sort(demands, ({ open, limit }) => -open / limit);

/** Services whose callers open more connections than they take, and what is enough. */
export function notesOnConnections(scenario: Scenario, flow: LoadEstimate): string[] {
  return fullestFirst(connectionDemands(scenario, flow))
    .filter(exceedsLimit)
    .map((demand) => {
      const [first, ...others] = demand.pools;
      const most = first === undefined ? 0 : Math.floor(demand.limit / first.openEach);
      // Servers that only an update adds cannot be left out by starting fewer.
      const isOther = others.length > 0 || first?.isUpdated === true;
      const servers = isOther || most === 0 ? [] : [`run at most ${serversText(most)}`];
      const cures = curesOf(demand, scenario);
      const isUpdated = demand.pools.some(({ from }) => updatedServices(scenario).includes(from));
      const hasPools = sufficientPools(demand, scenario).length > 0;
      const updates = isUpdated || !hasPools ? "" : "; with rolling updates, lower these numbers by 20 %";
      return `${demandText(demand)}: ${listText([...servers, ...cures], 4, "or")}${updates}`;
    });
}

/** Services whose pools are small now, but would together be too large if all of them filled up. */
export function notesOnGrowingPools(scenario: Scenario, flow: LoadEstimate): string[] {
  return fullestFirst(connectionDemands(scenario, flow))
    .filter((demand) => !exceedsLimit(demand) && openIfFull(demand) > demand.limit)
    .map((demand) => {
      const callers = listText(demand.pools.map(({ from }) => from));
      return `if ${demand.to} gets slow, the pools of ${callers} grow to ${countText(openIfFull(demand))} connections, but ${takesText(demand)}: ${listText(curesOf(demand, scenario), 4, "or")}`;
    });
}

/** Open connections while all pools are full. */
const openIfFull = ({ pools }: ConnectionDemand): number =>
  sum(pools, ({ servers, poolEach }) => servers * poolEach);

/** Services that the scenario updates itself. */
const updatedServices = ({ faults }: Scenario): string[] =>
  faults.flatMap((fault) => (hasTrait(fault, "restarts servers") ? [fault.service] : []));

/** "web's 12 servers open up to 120 connections, but db takes 97" */
export function demandText(demand: ConnectionDemand): string {
  const callers = demand.pools.map(
    ({ from, servers, isUpdated }) =>
      `${from}'${from.endsWith("s") ? "" : "s"} ${serversText(servers)}${isUpdated ? " (old and new)" : ""}`,
  );
  const when = demand.pools.some(({ isUpdated }) => isUpdated) ? "during a rolling update, " : "";
  return `${when}${listText(callers)} open up to ${countText(demand.open)} connections, but ${takesText(demand)}`;
}

/** Services whose connections suffice for all servers, but not for a rolling update of their callers, which the scenario does not simulate. */
export function notesOnUpdates(scenario: Scenario, flow: LoadEstimate): string[] {
  const updated = updatedServices(scenario);
  const full = new Set(
    connectionDemands(scenario, flow).flatMap((demand) => (exceedsLimit(demand) ? [demand.to] : [])),
  );
  return fullestFirst(connectionDemands(scenario, flow, undefined, SURGE))
    .filter((demand) => exceedsLimit(demand) && !full.has(demand.to))
    .filter(({ pools }) => pools.every(({ from }) => !updated.includes(from)))
    .map((demand) => {
      const { pools, open } = demand;
      const callers = listText(pools.map(({ from }) => from));
      return `a rolling update of ${callers}, with 25 % more servers for a while, would open ${countText(open)} connections, but ${takesText(demand)}: ${listText(curesOf(demand, scenario), 4, "or")}`;
    });
}

/**
 * Services whose `threads` look like a limit on connections: without a queue, and called only through pools that are larger in total.
 * `threads` counts connections in use, not idle ones.
 */
export function notesOnThreadsAsConnections(scenario: Scenario, flow: LoadEstimate): string[] {
  const fromAccess = callsOfAccess(scenario);
  const threadsOf = ({ threads, queue, maxConnections }: ServiceSpec) =>
    threads === "none" || queue > 0 || maxConnections !== undefined ? undefined : threads;
  return fullestFirst(connectionDemands(scenario, flow, threadsOf))
    .filter((demand) => exceedsLimit(demand) && !fromAccess.includes(demand.to))
    .map(
      ({ to, open, limit }) =>
        `callers of ${to} open up to ${countText(open)} connections, idle ones included, but services.${to}.threads counts only those in use: if ${countText(limit)} is its max_connections, set services.${to}.maxConnections instead`,
    );
}

const serversText = (servers: number): string => (servers === 1 ? "server" : `${countText(servers)} servers`);

const takesText = ({ to, limit }: ConnectionDemand): string => `${to} accepts only ${countText(limit)}`;

/** Above this share of connections in use, many calls wait for one. */
const BUSY_MAX = 0.8;

/** Overrides for pools that fit the limit and carry the load; empty if there are none. */
function sufficientPools(demand: ConnectionDemand, scenario: Scenario): string[] {
  const used = sum(demand.pools, (pool) => pool.used);
  return used > BUSY_MAX * demand.limit ? [] : fittingPools(demand, scenario);
}

/** The pools that are enough; if none are, what else helps. */
function curesOf(demand: ConnectionDemand, scenario: Scenario): string[] {
  const sets = sufficientPools(demand, scenario);
  return sets.length === 0
    ? [
        "let servers share connections, as through PgBouncer",
        `raise ${serviceKey(demand.to, scenario.services?.[demand.to])}.maxConnections`,
      ]
    : [`set ${listText(sets)}`];
}
