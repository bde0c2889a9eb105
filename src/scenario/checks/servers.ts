import { badReference, contradiction, type Finding } from "../finding.ts";
import { campusWeights } from "../places/campus-weights.ts";
import type { Scenario } from "../scenario.ts";
import { quoted } from "../text/located.ts";
import { count as countUnit } from "../units/unit.ts";

const AT = ["access", "servers"];
const SERVERS_MAX = 100_000;
const USES = [["regions"], ["carriers", "entries"]];

/**
 * Access servers form a cluster for each campus and carrier, and each cluster needs a server. With a load balancer, each region needs
 * only one server.
 */
export function checkServers({ access: { servers, balancing }, regions, carriers }: Scenario): Finding[] {
  const all =
    typeof servers === "number" ? servers : Object.values(servers).reduce((sum, count) => sum + count, 0);
  if (all > SERVERS_MAX) return [contradiction(AT, `at most ${countUnit.print(SERVERS_MAX)} servers`)];
  const weights = campusWeights(regions);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  // `checkOrders` reports regions with sets that have no users.
  if (!Number.isFinite(total)) return [];
  const entries = balancing === "region" ? undefined : carriers.entries.length;
  if (typeof servers !== "number") return checkByRegion(servers, regions, entries);
  if (entries === undefined) {
    let first = 0;
    const ofRegions = regions.map(({ campuses }) => {
      first += campuses.length;
      return weights.slice(first - campuses.length, first).reduce((sum, weight) => sum + weight, 0);
    });
    const enough = Math.ceil(total / Math.min(...ofRegions.filter((weight) => weight > 0)) - 1e-9);
    return servers >= enough
      ? []
      : [contradiction(AT, `at least ${enough}, so that each region gets a server`, USES)];
  }
  // A region without users and sets only forwards traffic, and has no servers.
  const ratio = total / Math.min(...weights.filter((weight) => weight > 0));
  // The campus with the fewest servers needs one for each carrier.
  const least = Math.ceil(ratio * entries - 1e-9);
  return servers >= least ? [] : [contradiction(AT, minimumText(least, weights.length, entries), USES)];
}

function checkByRegion(
  servers: Readonly<Record<string, number>>,
  regions: Scenario["regions"],
  entries: number | undefined,
): Finding[] {
  const ids = regions.map(({ id }) => id);
  const unknown = Object.keys(servers).flatMap((id): Finding[] => {
    if (ids.includes(id)) return [];
    const { complaint, ...finding } = badReference([...AT, id], id, "id of a region", ids, USES);
    return [{ ...finding, complaint: { ...complaint, found: quoted(id) } }];
  });
  const few = regions.flatMap(({ id, campuses, orders, users }): Finding[] => {
    const least =
      orders !== undefined && users === 0 ? 0 : entries === undefined ? 1 : campuses.length * entries;
    const count = Object.hasOwn(servers, id) ? servers[id] : undefined;
    if ((count ?? 0) >= least) return [];
    const expected = entries === undefined ? "at least 1" : minimumText(least, campuses.length, entries);
    if (count !== undefined) return [contradiction([...AT, id], expected, USES)];
    // A misspelt region is already reported.
    if (unknown.some(({ complaint }) => complaint.suggestion === id)) return [];
    return [contradiction(AT, expected, USES, `none for ${id}`)];
  });
  return [...unknown, ...few];
}

function minimumText(least: number, campuses: number, entries: number): string {
  const sites = campuses === 1 ? "1 data centre" : `${campuses} data centres`;
  return `at least ${least}, one for each of ${sites} x ${entries} carriers`;
}
