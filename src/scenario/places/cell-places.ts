import { least, range } from "d3-array";
import type { Scenario } from "../scenario.ts";
import { campusesOfSets, mainDelayMs, regionOfCampus } from "./locations.ts";

/**
 * By set: the region with its servers of a service. It is the set's own, or else the nearest that has any.
 *
 * @param named the service's servers by region, if it names places
 */
export function hostsOfCells(scenario: Scenario, named: readonly number[] | undefined): number[] {
  const hosts = range(scenario.regions.length).filter((region) => named?.[region] !== 0);
  return campusesOfSets(scenario).map((campus) => {
    const home = regionOfCampus(scenario, campus);
    return hosts.includes(home) ? home : (least(hosts, (host) => mainDelayMs(scenario, home, host)) ?? home);
  });
}

/**
 * By set: its servers of a service in a region; 0 if they are in another one. Cells get equal numbers, as far as these divide.
 *
 * @param counts servers by region, or of all regions together
 * @param isScaled gives the remainder to the first cells, so that no cell gets less of an autoscaler's maximum than of its minimum
 */
export function serversOfCells(
  scenario: Scenario,
  region: number,
  counts: readonly number[] | number,
  isScaled: boolean,
): number[] {
  const isTotal = typeof counts === "number";
  const hosts = hostsOfCells(scenario, isTotal ? undefined : counts);
  const sharing = range(hosts.length).filter((set) => isTotal || hosts[set] === region);
  const servers = Math.max(sharing.length, isTotal ? counts : (counts[region] ?? 0));
  const upTo = (cells: number) =>
    isScaled
      ? cells * Math.floor(servers / sharing.length) + Math.min(cells, servers % sharing.length)
      : Math.floor((cells * servers) / sharing.length);
  return hosts.map((host, set) =>
    host === region ? upTo(sharing.indexOf(set) + 1) - upTo(sharing.indexOf(set)) : 0,
  );
}
