import { greatest } from "d3-array";
import {
  MIX_FORMAT,
  MIX_VERSION,
  type MixResult,
  type TriedMix,
} from "../../../result/capacity/mix-result.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { architectureOf } from "../../../scenario/by-kind.ts";
import { demandText } from "../../../scenario/reasoning/notes/notes-on-connections.ts";
import { isExcessKnown } from "../../experiment/excess.ts";
import { SearchRuns } from "../../search/limit/tested.ts";
import { overridesOf } from "../../search/overrides.ts";
import { excludeValues, searchWithGate } from "../exclusions.ts";
import { goalsOf } from "../findings.ts";
import { excessDemand } from "../fitting-range.ts";
import { utilisationByComponent } from "../parts-full.ts";
import { unlessTooCoarse } from "../too-coarse.ts";
import {
  confirmWithChecks,
  estimateNotes,
  overloads,
  refutationNotes,
  replicationsAtPoints,
  type SearchContext,
  tableOf,
} from "../trying.ts";
import type { Grid } from "./grid.ts";
import { costAt } from "./next-mix.ts";
import { type FoundMix, holdsAt, searchMix } from "./search-mix.ts";

export interface PricedMixes {
  readonly grid: Grid;
  /** The cost of each mix of the grid, and its unit. */
  readonly costs: Float64Array;
  readonly unit: string;
}

/**
 * Searches for the cheapest mix of several sizes that meets all budgets, and returns the result that the command stores. Here a mix is
 * its number in the grid. The result lists the tested mixes, cheapest first, and refers to them by their indexes in that list.
 */
export async function findMix(
  { grid, costs, unit }: PricedMixes,
  context: SearchContext,
): Promise<MixResult> {
  const { trials } = context;
  const keys = keysOf(grid);
  const { tested, found } = await searchWithGate(
    context,
    (terms) => searchGrid(grid, costs, terms),
    ({ found }) => answersOf(found).map((mix) => overridesOfMix(grid, mix)),
  );

  const mixes = tested.values.sort((a, b) => costAt(costs, a) - costAt(costs, b) || a - b);
  const indexOf = (mix: number | undefined) =>
    mix !== undefined && mixes.includes(mix) ? mixes.indexOf(mix) : null;
  const provenIndex = indexOf(found.proven?.x);
  const runResults = await runResultsOf(context, grid, mixes);
  const result = withoutUndefined<MixResult>({
    format: MIX_FORMAT,
    version: MIX_VERSION,
    unit,
    axes: grid.axes.map(({ path, texts }) => ({ path, from: texts[0] ?? "", to: texts.at(-1) ?? "" })),
    status: found.status,
    cheapest: indexOf(found.cheapest),
    atLeast: found.atLeast === undefined ? null : roundFigure(found.atLeast, "figure"),
    proven: found.proven && provenIndex !== null ? { mix: provenIndex, seeds: found.proven.seeds } : null,
    fewer: found.cheapest === undefined ? [] : smallerNeighbours(grid, mixes, found.cheapest),
    excluded: tested.excludedAmong(mixes),
    budgets: tested.budgets,
    goals: runResults[0] && goalsOf(runResults[0]),
    mixes: mixes.map((mix, index) => mixRecord(tested, costs, mix, runResults[index])),
    runs: tested.runs,
    notes: notesOf(context, tested, found),
    tested: await tableOf(context, keys, tested, mixes),
  });

  const advisedIndex = provenIndex ?? result.cheapest;
  if (advisedIndex === null) return result;
  const scenario = trials.scenarioAt(overridesOfMix(grid, mixes[advisedIndex] ?? grid.top));
  return unlessTooCoarse(result, scenario, trials.setup);
}

async function searchGrid(
  grid: Grid,
  costs: Float64Array,
  context: SearchContext,
): Promise<{ tested: SearchRuns<Grid>; found: FoundMix }> {
  const keys = keysOf(grid);
  const tested = new SearchRuns(grid, context.limits, context.runsMax, (points) =>
    replicationsAtPoints(context, keys, points),
  );
  confirmWithChecks(tested, context, keys);
  excludeValues(tested, context, keys);
  return {
    tested,
    found: await searchMix(tested, costs, (mix) => excessConnectionsText(context, grid, mix)),
  };
}

/** The mixes that the report calls enough. */
const answersOf = ({ cheapest, proven }: FoundMix): number[] =>
  [...new Set([cheapest, proven?.x])].filter((mix) => mix !== undefined);

const keysOf = ({ axes }: Grid): string[] => axes.map(({ path }) => path);

const overridesOfMix = (grid: Grid, mix: number): Overrides => overridesOf(keysOf(grid), grid.texts(mix));

/** Says which service gets more connections from a mix than it accepts; undefined if none does. */
function excessConnectionsText({ trials }: SearchContext, grid: Grid, mix: number): string | undefined {
  const scenario = architectureOf(trials.scenarioAt(overridesOfMix(grid, mix)));
  const demand = scenario && excessDemand(scenario);
  return demand && demandText(demand);
}

/** The whole result of one run of each mix. A lab has none. */
async function runResultsOf(
  { trials }: SearchContext,
  grid: Grid,
  mixes: readonly number[],
): Promise<Result[]> {
  if (architectureOf(trials.scenarioAt([])) === undefined) return [];
  const results: Result[] = [];
  for (const mix of mixes) results.push(await trials.result(overridesOfMix(grid, mix)));
  return results;
}

/** The tested mixes that have one step less than the cheapest on one axis. */
function smallerNeighbours(grid: Grid, mixes: readonly number[], cheapest: number): MixResult["fewer"] {
  const neighbours: MixResult["fewer"] = [];
  for (const axis of grid.axes.keys()) {
    const mix = grid.beside(cheapest, axis, -1);
    if (mix !== undefined && mixes.includes(mix)) neighbours.push({ axis, mix: mixes.indexOf(mix) });
  }
  return neighbours;
}

function mixRecord(
  tested: SearchRuns<Grid>,
  costs: Float64Array,
  mix: number,
  runResult: Result | undefined,
): TriedMix {
  const missedBudgets = tested.judged
    .map((budget) => ({ id: budget.id, excess: tested.reading(budget, mix).excess }))
    .filter(({ excess }) => isExcessKnown(excess) && excess.plain > 0)
    // Two infinite excesses are equal, but their difference is not 0.
    .sort((a, b) => (a.excess.log === b.excess.log ? 0 : b.excess.log - a.excess.log));
  return withoutUndefined<TriedMix>({
    values: tested.span.texts(mix),
    cost: roundFigure(costAt(costs, mix), "figure"),
    seeds: tested.replications(mix).length,
    verdict: verdictOf(tested, mix),
    broken: missedBudgets.map(({ id }) => id),
    parts: costsByAxis(tested.span, costs, mix),
    fullest: runResult && busiestComponent(runResult),
  });
}

function verdictOf(tested: SearchRuns<Grid>, mix: number): TriedMix["verdict"] {
  if (holdsAt(tested, mix)) return "holds";
  return tested.breaks(mix) ? "breaks" : "no data";
}

/** The share of each axis in a mix's cost. If two axes multiply, such as sets and servers in a set, the second gets only the rest. */
function costsByAxis(grid: Grid, costs: Float64Array, mix: number): number[] {
  const indexes = grid.placesOf(mix);
  let costLeft = costAt(costs, mix);
  return grid.axes.map(({ values }, axis) => {
    const low = values[0] ?? 0;
    const high = values.at(-1) ?? 0;
    const costWith = (index: number) => costAt(costs, grid.at(indexes.with(axis, index)));
    const unitCost = high === low ? 0 : (costWith(values.length - 1) - costWith(0)) / (high - low);
    const count = values[indexes[axis] ?? 0] ?? 0;
    const cost = Math.min(costLeft, unitCost * count);
    costLeft -= cost;
    return roundFigure(cost, "figure");
  });
}

function busiestComponent(result: Result): TriedMix["fullest"] {
  const busiest = greatest(
    utilisationByComponent(result, () => true),
    ([, { busy }]) => busy,
  );
  if (busiest === undefined) return undefined;
  const [name, { utilisation }] = busiest;
  return { name, busy: roundFigure(utilisation, "figure") };
}

function notesOf({ trials }: SearchContext, tested: SearchRuns<Grid>, found: FoundMix): string[] {
  const grid = tested.span;
  const notes = [...found.notes];
  if (found.proven) notes.push(...estimateNotes(tested));
  else notes.push(...refutationNotes(tested).map(({ at, text }) => `with ${at}, ${text}`));
  if (found.status === "found" && found.cheapest !== undefined) {
    const indexes = grid.placesOf(found.cheapest);
    for (const [
      axis,
      {
        path,
        texts: [lowest],
      },
    ] of grid.axes.entries()) {
      const couldBeSmaller = indexes[axis] === 0 && (lowest !== "1" || trials.isValid([`${path}=0`]));
      if (couldBeSmaller)
        notes.push(`${path} is at the low end of its range, ${lowest}: a smaller value may be enough`);
    }
  }
  for (const { path, step } of grid.coarse)
    notes.push(`${path} was tested in steps of ${step}: for finer steps, give a narrower range`);
  if (found.status === "none holds")
    for (const { at, text } of overloads(tested, [grid.top]))
      notes.push(`even with the largest mix (${at}), ${text}`);
  return notes;
}
