import { range, sum } from "d3-array";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import type { WorldParams } from "../assembly/world-params.ts";
import { Steps, turnsOf } from "../network/steps.ts";

/**
 * The share of one region's users that enters at `host`, over time. The users of a region that is gone move after `access.elsewhere`, and
 * return as long after it is back. The other regions take them in proportion to their own users; standby regions without users take them if
 * no other is left.
 */
export function usersEnteringAt({ scenario, plan, paths }: WorldParams, host: number, home: number): Steps {
  const { regions, access } = scenario;
  if (access.elsewhere === NO_LIMIT || paths.gone[home].isConstant)
    return new Steps([], () => Number(host === home));
  const hasAccess = (region: number) =>
    plan.clusters.some((cluster) => cluster.region === region && cluster.servers > 0);
  const shareAt = (atMs: number): number => {
    const left = range(regions.length).filter((region) => paths.isPresent(region, atMs) && hasAccess(region));
    if (paths.isPresent(home, atMs) || left.length === 0) return Number(host === home);
    if (!left.includes(host)) return 0;
    const users = sum(left, (region) => regions[region].users);
    return users === 0 ? 1 / left.length : regions[host].users / users;
  };
  const causesMs = new Map(
    turnsOf(paths.gone.slice(0, regions.length)).map((atMs) => [atMs + access.elsewhere, atMs]),
  );
  return new Steps([...causesMs.keys()], (atMs) => shareAt(causesMs.get(atMs) ?? atMs));
}
