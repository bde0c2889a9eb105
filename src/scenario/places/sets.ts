import { max, min, sum } from "d3-array";
import { setNames } from "../names.ts";
import type { Scenario } from "../scenario.ts";
import { campusesOfSets, regionOfCampus } from "./locations.ts";

/** By region: the share of all users that its sets serve. */
export const usersByHome = ({ regions }: Scenario): number[] =>
  regions.map((home) => sum(regions, ({ id, orders = id, users }) => (orders === home.id ? users : 0)));

/**
 * All sets, including those that join later. A set has a share of its region's users, and of the rows of items, which all sets divide. The
 * shares are those before any set joins.
 */
export function allSets(
  scenario: Scenario,
): { set: string; region: number; share: number; joinsAtMs: number }[] {
  const { sets } = scenario;
  const names = setNames(scenario);
  const homes = campusesOfSets(scenario).map((campus) => regionOfCampus(scenario, campus));
  const joinsMs = sets.joins.flatMap(({ at, count }) => new Array<number>(count).fill(at));
  const shares = usersByHome(scenario).map(
    (users, region) =>
      users / Math.max(1, homes.slice(0, sets.count).filter((other) => other === region).length),
  );
  return homes.map((region, i) => ({
    set: names[i] ?? "",
    region,
    share: Math.max(shares[region] ?? 0, 1 / sets.count),
    joinsAtMs: joinsMs[i - sets.count] ?? 0,
  }));
}

/** The sets with which a run begins. */
export const firstSets = (scenario: Scenario) => allSets(scenario).slice(0, scenario.sets.count);

/** The share of all users in the busiest set, before any sets are added. */
export const busiestSetShare = (scenario: Scenario): number =>
  max(firstSets(scenario), ({ share }) => share) ?? 0;

/** The smallest share of all users that a region sends to one set, after all sets have joined. */
export function quietestSetShare(scenario: Scenario): number {
  const { regions } = scenario;
  const homes = campusesOfSets(scenario).map((campus) => regions[regionOfCampus(scenario, campus)]?.id);
  return (
    min(regions, ({ id, users, orders = id }) =>
      users > 0 ? users / homes.filter((home) => home === orders).length : undefined,
    ) ?? 1
  );
}

/** A component that the requests of its set need. The only set of a system is like any other component without a spare. */
export const lossOfSet = (scenario: Scenario) => ({ share: 1, isOfSets: setNames(scenario).length > 1 });
