import { min } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { sizesOf } from "../changes/change.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import { halvesImpact } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { shareKey } from "../search/overrides.ts";
import type { FixSearch, Found } from "./fix-list.ts";
import { BURDEN, burdenOf, type Candidate, enlarged, isSize, secondServers } from "./loop/candidates.ts";
import { changeOf, shortfallOf } from "./loop/design.ts";
import { findDesign, type LoopTerms } from "./loop/loop.ts";
import { overridesIfLonger } from "./setting-fixes.ts";
import { sizeCandidates } from "./size-candidates.ts";

/** Number of runs in which the loop may add changes. */
const RUNS = { quick: 25, full: 60 };

/** If no fix meets all budgets, adds changes that together do more. */
export async function completeFixes(search: FixSearch, seeds: readonly string[]): Promise<void> {
  if (leastBurden(search) !== undefined) return;
  const { scenario, list } = search;
  // A last resort, such as a larger database, is too much for a budget that a fix meets narrowly.
  const isMet = list.found.some(({ cure }) => list.areAll(cure.goals));
  const excluded = isMet ? sizeCandidates(scenario, list.result).lastResorts.map(({ key }) => key) : [];
  const allows = (change: Candidate) => !sizesOf(change).some(({ key }) => excluded.includes(key));
  await addDesign(search, { runsMax: RUNS.quick, seeds: list.own.seedsAtLimit, allows }, seeds);
}

/** Like `completeFixes`, with more runs. Beside a fix that meets all budgets, it searches for changes that demand less. */
export async function improveFixes(search: FixSearch): Promise<void> {
  const { trials, list } = search;
  if (!list.own.isShort) return completeFixes(search, trials.setup.seeds);
  const known = leastBurden(search) ?? Number.POSITIVE_INFINITY;
  const demandsLess = (change: Candidate) => burdenOf(change) < known;
  if (known === BURDEN.none) return;
  await addDesign(search, {
    runsMax: RUNS.full,
    seeds: seedsOfFullSearch(list.own),
    // Beside a setting, a smaller purchase may be enough.
    allows: (change, made) =>
      demandsLess(change) || (burdenOf(change) === BURDEN.purchase && made.length > 0),
    isWanted: ({ changes }) => changes.some(demandsLess),
  });
}

/** Adds free settings that together meet all budgets, which makes the long search for sizes needless. */
export async function combineSettings(search: FixSearch): Promise<void> {
  if (leastBurden(search) === BURDEN.none) return;
  await addDesign(search, {
    runsMax: RUNS.quick,
    seeds: seedsOfFullSearch(search.list.own),
    allows: (change) => burdenOf(change) === BURDEN.none && !isSize(change),
    isWanted: ({ open }) => open === 0,
  });
}

/** Adds a second server where a fault hits the only one, also beside a fix with a condition. Callers may need a further change to avoid the bad one. */
export async function addSecondServers(search: FixSearch): Promise<void> {
  const { scenario, list } = search;
  const servers = secondServers(scenario, list.result).flatMap(({ overrides }) => overrides);
  const isSecondServer = ({ overrides }: Candidate) => shareKey(overrides, servers);
  if (servers.length === 0 || list.open.length === 0) return;
  await addDesign(search, {
    runsMax: RUNS.quick,
    seeds: list.own.seedsAtLimit,
    allows: (change, made) => [change, ...made].some(isSecondServer),
  });
}

const seedsOfFullSearch = (own: TrialOutcome): number => (own.isQuick ? SEEDS_MAX : own.seedsAtLimit);

/** The least that a fix demands which meets all budgets; undefined without such a fix. */
const leastBurden = ({ scenario, list }: FixSearch): number | undefined =>
  min(
    list.found.filter(({ outcome }) => shortfallOf(list.own, outcome).open === 0),
    (one) => burdenOf(candidateOf(scenario, one)),
  );

/** Adds the design of the loop, if it meets all budgets, or does clearly more than each known fix. */
async function addDesign(
  search: FixSearch,
  terms: LoopTerms,
  seeds = search.trials.setup.seeds,
): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  const { own, found, missed } = list;
  if (missed.length === 0) return;
  const openIn = (outcome: TrialOutcome) => shortfallOf(own, outcome).open;
  const isNews = (outcome = own) =>
    openIn(outcome) === 0 ||
    [own, ...found.map((one) => one.outcome)].every(
      (rival) =>
        openIn(outcome) < openIn(rival) ||
        (openIn(outcome) === openIn(rival) && openIn(rival) >= 1 && halvesImpact(rival, outcome)),
    );
  const design = await findDesign(trials.on([], seeds), {
    ...terms,
    k: coarse,
    known: found.map((one) => candidateOf(scenario, one)),
    isWanted: (one) => isNews(one.outcomes[0]) && terms.isWanted?.(one) !== false,
  });
  if (design === undefined) return;
  const change = changeOf(design.changes);
  const trial = { overrides: change.overrides, k: own.trial.k, seeds: own.seedsAtLimit };
  const outcome = await trials.runIfAffordable(trial);
  if (outcome === undefined || !isNews(outcome)) return;
  const details = {
    place: -1,
    isFeltByUsers: design.changes.some(({ isFeltByUsers }) => isFeltByUsers),
    overridesIfLonger: overridesIfLonger(design.changes),
  };
  if (!list.add(outcome, change, details)) list.reject(outcome, change);
}

const candidateOf = (
  scenario: Scenario,
  { change, way, isFeltByUsers = false, overridesIfLonger = change.overrides }: Found,
): Candidate => ({
  isFeltByUsers,
  overridesIfLonger,
  ...(way && enlarged(scenario, way.levers, way.factor)),
  ...change,
});
