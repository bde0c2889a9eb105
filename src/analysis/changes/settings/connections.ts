import { sum } from "d3-array";
import { allDigitsText } from "../../../result/number-text.ts";
import { outOfConnections } from "../../../result/parts/refused-connections.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import {
  type ConnectionDemand,
  connectionDemands,
  fittingPools,
  SURGE,
} from "../../../scenario/reasoning/flow/connections.ts";
import { estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { callsOfAccess, callsOfService } from "../../../scenario/services/work.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";

/** Smaller pools, or else a higher limit, with which every server gets its connections. */
export function connectionChanges(scenario: Scenario, result: Result): SettingChange[] {
  const refusers = outOfConnections(result);
  if (refusers.length === 0) return [];
  return connectionDemands(scenario, estimateLoad(scenario))
    .filter(({ to }) => refusers.includes(to))
    .flatMap((demand) => [
      // A demand includes the servers of an update if the scenario has one.
      ...(demand.pools.some(({ isUpdated }) => isUpdated) ? [1] : [1 / SURGE, 1]).flatMap((share) =>
        smallerPools(scenario, { ...demand, limit: share * demand.limit }),
      ),
      ...higherLimit(scenario, demand),
    ]);
}

function smallerPools(scenario: Scenario, demand: ConnectionDemand): SettingChange[] {
  const overrides = fittingPools(demand, scenario);
  const sizes = demand.pools.flatMap(({ from }, i) => {
    const before = scenario.services?.[from]?.calls[demand.to]?.pool ?? 0;
    const size = Number(overrides[i]?.split("=")[1] ?? before);
    if (size === before) return [];
    return `a pool of ${size} connection${size === 1 ? "" : "s"} from each server of ${from} to ${demand.to} instead of ${before}`;
  });
  return sizes.length === 0 ? [] : [{ what: listText(sizes), overrides }];
}

/** Callers without a pool open any number of connections, so the limit is raised by this factor, and then lowered again as far as it helps. */
const WITHOUT_POOL = 10;

function higherLimit(scenario: Scenario, { to, limit, pools }: ConnectionDemand): SettingChange[] {
  const { services = {} } = scenario;
  const { maxConnections = 0 } = services[to] ?? {};
  const hasCallerWithoutPool =
    callsOfAccess(scenario).includes(to) ||
    Object.values(services).some(
      (caller) => callsOfService(caller).includes(to) && caller.calls[to]?.pool === undefined,
    );
  const ofPools = Math.ceil(
    (maxConnections * sum(pools, ({ servers, poolEach }) => servers * poolEach)) / limit,
  );
  const enough = Math.max(ofPools, hasCallerWithoutPool ? WITHOUT_POOL * maxConnections : 0);
  const at = (count: number): SettingChange => ({
    what: `a limit of ${allDigitsText(count)} connections at ${to} instead of ${allDigitsText(maxConnections)}`,
    overrides: [`${serviceKey(to, services[to])}.maxConnections=${count}`],
    condition: onlyIf("takesConnections", to),
  });
  return Number.isFinite(enough) && enough > maxConnections
    ? [{ ...at(enough), less: { from: maxConnections, to: enough, at } }]
    : [];
}
