import { max, sum } from "d3-array";
import { mergeOverrides } from "../../result/override-path.ts";
import { serviceKey } from "../../result/service-key.ts";
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { estimateLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import { extraCost, type SizeParameter, sizeParametersOf } from "../../scenario/parameters/levers.ts";
import { curvesOf, isOfClosedClients } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Description } from "../changes/change.ts";
import { resizeOverrides } from "../changes/lacking.ts";
import { SEEDS } from "../search/base-run.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { FixSearch } from "./fix-list.ts";
import { amountOf, BOUGHT_MAX, sizeEdit, sizeOf } from "./sizing.ts";

/** The peak utilisation that a service is sized for, which leaves it some headroom. */
const UTILISATION_TARGET = 0.7;

/** The bisection ends when its bounds differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.06;

/** A size that is far too small, and the factor by which its load needs it to grow. */
interface Shortage {
  readonly size: SizeParameter;
  readonly factor: number;
}

/** Two limits on the factor by which any size grows: one that misses the goals, and one that meets them. */
interface Bracket {
  readonly tooSmall: number;
  readonly enough: number;
  /** The runs with the limit `enough`. */
  readonly outcome: TrialOutcome;
}

/**
 * Finds a fix for services that are far too small for a search step by step. It calculates the sizes that their load needs, simulates these
 * sizes, and adds them to the list of fixes if they meet a goal that no other fix meets.
 */
export async function findNeededSizes(search: FixSearch): Promise<void> {
  const { scenario, list } = search;
  if (list.unmet.length === 0) return;
  const shortages = largeShortages(scenario);
  const largestFactor = max(shortages, ({ factor }) => factor);
  if (largestFactor === undefined) return;

  const outcome = await runEnlarged(search, shortages, largestFactor);
  if (outcome === undefined) return;
  const metGoals = list.unmet.filter((goal) => list.isKept(outcome, goal));
  if (metGoals.length === 0) return;

  let bracket: Bracket = { tooSmall: 1, enough: largestFactor, outcome };
  // Closed clients send as fast as they get responses, so the calculation is only an upper bound for them.
  if (hasClosedClients(scenario)) bracket = await bisect(search, shortages, metGoals, bracket);
  list.add(bracket.outcome, describeFix(scenario, shortages, bracket));
}

/** The sizes that must grow by more than the other searches try: the cores of databases, and the servers of other services. */
function largeShortages(scenario: Scenario): Shortage[] {
  const sizes = sizeParametersOf(scenario);
  const shortages: Shortage[] = [];
  for (const [service, load] of estimateLoad(scenario).services) {
    const factor = utilisationOf(load) / UTILISATION_TARGET;
    if (factor <= BOUGHT_MAX) continue;
    const resource = isDatabase(service, scenario) ? "cores" : "servers";
    const sizeKey = `${serviceKey(service, scenario.services?.[service])}.${resource}`;
    const size = sizes.find(({ key }) => key === sizeKey);
    if (size !== undefined) shortages.push({ size, factor });
  }
  return shortages;
}

/** The number of cores or servers that the load needs, but at most `factorMax` times today's. */
const enlargedCount = ({ size, factor }: Shortage, factorMax: number): number =>
  amountOf(size, Math.min(factor, factorMax));

/** Simulates the scenario with all these sizes enlarged. Undefined if the search has no runs left. */
function runEnlarged(
  { trials, scenario, list }: FixSearch,
  shortages: readonly Shortage[],
  factorMax: number,
): Promise<TrialOutcome | undefined> {
  const overrides = shortages
    .map((shortage) => resizeOverrides(scenario, shortage.size, enlargedCount(shortage, factorMax)))
    .reduce(mergeOverrides, []);
  return trials.runIfAffordable({ overrides, k: list.own.trial.k, seeds: SEEDS });
}

const hasClosedClients = (scenario: Scenario): boolean =>
  curvesOf(scenario.traffic).some(([requestType]) => isOfClosedClients(scenario, requestType));

/** Narrows the bracket around the smallest sizes that still meet the goals. */
async function bisect(
  search: FixSearch,
  shortages: readonly Shortage[],
  goals: readonly string[],
  start: Bracket,
): Promise<Bracket> {
  let bracket = start;
  while (bracket.enough > BRACKET_RATIO_MAX * bracket.tooSmall) {
    const middle = Math.sqrt(bracket.enough * bracket.tooSmall);
    const outcome = await runEnlarged(search, shortages, middle);
    if (outcome === undefined) break;
    const meetsGoals = goals.every((goal) => search.list.isKept(outcome, goal));
    bracket = meetsGoals ? { ...bracket, enough: middle, outcome } : { ...bracket, tooSmall: middle };
  }
  return bracket;
}

/** The new sizes and their cost, for the advice. */
function describeFix(scenario: Scenario, shortages: readonly Shortage[], bracket: Bracket): Description {
  const purchases = shortages.map((shortage) => {
    const { size } = shortage;
    const count = enlargedCount(shortage, bracket.enough);
    const tooFew = Math.min(count, amountOf(size, bracket.tooSmall));
    const edit = sizeEdit(scenario, size, { ...sizeOf(size, 1), to: count, tooFew });
    return { edit, cost: extraCost(scenario, size, count) };
  });
  const totalCost = sum(purchases, ({ cost }) => cost);
  // A sum without the sizes that have no price would be too low.
  const isPriced = totalCost !== 0 && purchases.every(({ cost }) => cost !== undefined);
  return { what: purchases.map(({ edit }) => edit), cost: isPriced ? totalCost : undefined };
}
