import { greatest, max, range, sort, sum } from "d3-array";
import { percentText } from "../../../result/number-text.ts";
import { checkScenario } from "../../checks/check.ts";
import { firstSets, usersByHome } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { needsSets } from "../../services/work.ts";
import { usesMasking } from "./notes-on-masking.ts";

/** The ratio of users per set in two regions from which the difference is worth a note: about twice. */
const RATIO_MIN = 1.8;
/** Masking stays within a region, so a region needs this many sets for it. */
const SETS_FOR_MASKING = 2;
/** Shares that differ by less than this factor are equal, apart from rounding. */
const ROUNDING = 1 + 1e-9;

/** A region that has sets, with the share of all users that they serve. */
interface Home {
  readonly id: string;
  readonly campuses: readonly string[];
  readonly users: number;
  readonly sets: number;
}

const usersPerSet = ({ users, sets }: Home): number => users / sets;

/** A note if the sets of one region have far more users than those of another, and moving some sets would relieve them. */
export function notesOnBalance(scenario: Scenario): string[] {
  if (!needsSets(scenario)) return [];
  const homes = homesOf(scenario);
  // A standby region needs its sets for users who move there.
  const used = homes.filter(({ users }) => users > 0);
  const [quietest, ...others] = sort(used, usersPerSet);
  const busiest = others.at(-1);
  if (quietest === undefined || busiest === undefined) return [];
  if (ROUNDING * usersPerSet(busiest) < RATIO_MIN * usersPerSet(quietest)) return [];
  const better = balanced(used, usesMasking(scenario) ? SETS_FOR_MASKING : 1);
  if (ROUNDING * (max(better, usersPerSet) ?? 0) >= usersPerSet(busiest)) return [];
  const places = inTurns(homes.map((home) => better.find(({ id }) => id === home.id) ?? home));
  // Servers that the file gives to each region may be too few for its new sets.
  if (checkScenario({ ...scenario, sets: { ...scenario.sets, in: places } }).length > 0) return [];
  const [most, least] = [busiest, quietest].map((home) => percentText(usersPerSet(home)));
  return [
    `sets: each set in ${busiest.id} has ${most} of the users, but each in ${quietest.id} only ${least}. To run the sets where their users are, write \`in: [${places.join(", ")}]\` under \`sets\``,
  ];
}

function homesOf(scenario: Scenario): Home[] {
  const users = usersByHome(scenario);
  const first = firstSets(scenario);
  return scenario.regions.flatMap(({ id, campuses }, region) => {
    const sets = first.filter((set) => set.region === region).length;
    return sets === 0 ? [] : { id, campuses, users: users[region] ?? 0, sets };
  });
}

/** Divides the same sets so that the busiest has as few users as possible. No region shrinks below `kept` sets. */
function balanced(homes: readonly Home[], kept: number): Home[] {
  const divided = homes.map((home) => ({ ...home, sets: Math.min(home.sets, kept) }));
  for (let left = sum(homes, ({ sets }) => sets) - sum(divided, ({ sets }) => sets); left > 0; left--) {
    const busiest = greatest(divided, usersPerSet);
    if (busiest !== undefined) busiest.sets++;
  }
  return divided;
}

/** The data centres of the sets. The regions alternate, so that the proportions also hold with fewer or more sets. */
function inTurns(homes: readonly Home[]): string[] {
  const places = homes.flatMap(({ campuses, sets }) =>
    range(sets).map((i) => ({ campus: campuses[i % campuses.length] ?? "", turn: i / sets })),
  );
  return sort(places, ({ turn }) => turn).map(({ campus }) => campus);
}
