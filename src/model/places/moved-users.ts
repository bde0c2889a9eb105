import { max, range, sum } from "d3-array";
import { isOfDatabase } from "../../result/service-key.ts";
import { serversPerShard } from "../../scenario/places/service-places.ts";
import { reachOfSteps } from "../../scenario/reasoning/failures/reach.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";

/**
 * The share of one region's users that enters at `host`, over time. The users of a region that is gone move after `access.elsewhere`, and
 * return as long after its servers have started. The other regions take them in proportion to their own users; standby regions without users
 * take them if no other is left.
 */
export function usersEnteringAt({ scenario, plan, paths }: WorldParams, host: number, home: number): Steps {
  const { regions, access } = scenario;
  if (access.elsewhere === NO_LIMIT || paths.gone[home].isConstant)
    return new Steps([], () => Number(host === home));
  const hasAccess = (region: RegionIndex) =>
    plan.clusters.some((cluster) => cluster.region === region && cluster.servers > 0);
  const away = regions.map((_, region) => {
    const startMs = startMsOf(scenario, region);
    const untilStarted = paths.lost[region]
      .periodsOf(1)
      .map((lost) => ({ ...lost, toMs: lost.toMs + startMs }));
    return noticedAfter(access.elsewhere, during([...paths.gone[region].periodsOf(1), ...untilStarted]));
  });
  const shareAt = (atMs: number): number => {
    const left = range(regions.length).filter((region) => away[region].at(atMs) === 0 && hasAccess(region));
    if (away[home].at(atMs) === 0 || left.length === 0) return Number(host === home);
    if (!left.includes(host)) return 0;
    const users = sum(left, (region) => regions[region].users);
    return users === 0 ? 1 / left.length : regions[host].users / users;
  };
  return new Steps(turnsOf(away), shareAt);
}

/** Follows each change after a delay, unless the change is over by then. */
function noticedAfter(delayMs: number, state: Steps): Steps {
  const lasting = turnsOf([state]).filter((atMs) => atMs + delayMs < state.untilMs(atMs));
  const causesMs = new Map(lasting.map((atMs) => [atMs + delayMs, atMs]));
  return new Steps([...causesMs.keys()], (atMs) => state.at(causesMs.get(atMs) ?? atMs));
}

/** The longest start of a service in a region that a request needs [ms]. A database has its own failover. */
function startMsOf(scenario: Scenario, region: RegionIndex): number {
  const reaches = [...reachOfSteps(scenario).values()];
  const needed = Object.entries(scenario.services ?? {}).filter(
    ([name, service]) =>
      !isOfDatabase(service) &&
      reaches.some(({ needs }) => needs.has(name)) &&
      sum(serversPerShard(scenario, region, service)) > 0,
  );
  return max(needed, ([, { start }]) => start.takes + (start.spread ?? 0)) ?? 0;
}
