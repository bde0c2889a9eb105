import {
  MIX_FORMAT,
  MIX_VERSION,
  type MixResult,
  type TriedMix,
} from "../../../result/capacity/mix-result.ts";
import { neededScale } from "../../../result/figures/busy-components.ts";
import type { Result } from "../../../result/result.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { architectureOf } from "../../../scenario/by-kind.ts";
import { demandText } from "../../../scenario/notes/notes-on-connections.ts";
import { isExcessKnown } from "../../experiment/excess.ts";
import { SearchRuns } from "../../search/limit/tested.ts";
import { overridesOf } from "../../search/overrides.ts";
import { goalsOf } from "../findings.ts";
import { excessDemand } from "../fitting-range.ts";
import { utilisationByComponent } from "../parts-full.ts";
import { unlessTooCoarse } from "../too-coarse.ts";
import { overloads, replicationsAtPoints, type SearchContext, tableOf } from "../trying.ts";
import type { Grid } from "./grid.ts";
import { costAt } from "./next-mix.ts";
import { holdsAt, searchMix } from "./search-mix.ts";

export interface PricedMixes {
  readonly grid: Grid;
  /** The cost of each mix of the grid, and its unit. */
  readonly costs: Float64Array;
  readonly unit: string;
}

/** Searches for the cheapest mix, and returns the answer as a document. */
export async function findMix(
  { grid, costs, unit }: PricedMixes,
  searching: SearchContext,
): Promise<MixResult> {
  const axes = grid.axes.map(({ path }) => path);
  const { limits, runsMax, trials } = searching;
  const isArchitecture = architectureOf(trials.scenarioAt([])) !== undefined;
  const tested = new SearchRuns(grid, limits, runsMax, (wanted) =>
    replicationsAtPoints(searching, axes, wanted),
  );
  const found = await searchMix(tested, costs, (x) => {
    const scenario = architectureOf(trials.scenarioAt(overridesOf(axes, grid.texts(x))));
    const demand = scenario && excessDemand(scenario);
    return demand && demandText(demand);
  });
  const all = tested.values.sort((a, b) => costAt(costs, a) - costAt(costs, b) || a - b);
  const placeOf = (x: number | undefined) => (x === undefined || !all.includes(x) ? null : all.indexOf(x));
  const cheapest = placeOf(found.cheapest);
  const proven = placeOf(found.proven?.x);
  const results: Result[] = [];
  if (isArchitecture)
    for (const x of all) results.push(await trials.result(overridesOf(axes, grid.texts(x))));
  const [first] = results;
  const result: MixResult = {
    format: MIX_FORMAT,
    version: MIX_VERSION,
    unit,
    axes: grid.axes.map(({ path, texts }) => ({ path, from: texts[0] ?? "", to: texts.at(-1) ?? "" })),
    status: found.status,
    cheapest,
    atLeast: found.atLeast === undefined ? null : roundFigure(found.atLeast, "figure"),
    proven: proven === null || found.proven === undefined ? null : { mix: proven, seeds: found.proven.seeds },
    fewer: grid.axes.flatMap((_, axis) => {
      const mix = placeOf(found.cheapest === undefined ? undefined : grid.beside(found.cheapest, axis, -1));
      return mix === null ? [] : [{ axis, mix }];
    }),
    budgets: tested.budgets,
    ...(first && { goals: goalsOf(first) }),
    mixes: all.map((x, i) => ({
      ...triedOf(tested, x, costAt(costs, x)),
      parts: partsOf(grid, costs, x),
      ...fullestOf(results[i]),
    })),
    runs: tested.runs,
    notes: [
      ...found.notes,
      ...(found.status === "found"
        ? notesOnSmallestValues(grid, found.cheapest, (set) => trials.isValid([set]))
        : []),
      ...grid.coarse.map(
        ({ path, step }) => `${path} was tested in steps of ${step}: for finer steps, give a narrower range`,
      ),
      ...(found.status === "none holds"
        ? overloads(tested, [grid.top]).map(({ at, text }) => `even with the largest mix (${at}), ${text}`)
        : []),
    ],
    tested: await tableOf(searching, axes, tested, all),
  };
  const answer = proven ?? cheapest;
  // A cheaper mix in which a light component was busy might have been enough.
  const deciding = answer === null ? all : all.slice(0, answer + 1);
  const busy = neededScale(deciding.flatMap((x) => tested.replications(x)));
  if (answer === null && busy === undefined) return result;
  const scenario = trials.scenarioAt(overridesOf(axes, grid.texts(deciding.at(-1) ?? grid.top)));
  return unlessTooCoarse(result, scenario, trials.setup, busy);
}

function fullestOf(result: Result | undefined): Pick<TriedMix, "fullest"> {
  const parts = result === undefined ? [] : [...utilisationByComponent(result, () => true)];
  const [most] = parts.sort(([, a], [, b]) => b.busy - a.busy);
  return most === undefined
    ? {}
    : { fullest: { name: most[0], busy: roundFigure(most[1].utilisation, "figure") } };
}

/** The share of each axis in a mix's cost. If two axes multiply, such as sets and servers in a set, the second gets only the rest. */
function partsOf(grid: Grid, costs: Float64Array, x: number): number[] {
  const places = grid.placesOf(x);
  let left = costAt(costs, x);
  return grid.axes.map(({ values }, axis) => {
    const low = values[0] ?? 0;
    const high = values.at(-1) ?? 0;
    const costOf = (at: number) => costAt(costs, grid.at(places.with(axis, at)));
    const each = high === low ? 0 : (costOf(values.length - 1) - costOf(0)) / (high - low);
    const cost = Math.min(left, each * (values[places[axis] ?? 0] ?? 0));
    left -= cost;
    return roundFigure(cost, "figure");
  });
}

function triedOf(tested: SearchRuns<Grid>, x: number, cost: number): TriedMix {
  const readings = tested.judged.map((judged) => ({
    id: judged.id,
    excess: tested.reading(judged, x).excess,
  }));
  return {
    values: tested.span.texts(x),
    cost: roundFigure(cost, "figure"),
    seeds: tested.replications(x).length,
    verdict: holdsAt(tested, x) ? "holds" : tested.breaks(x) ? "breaks" : "no data",
    broken: readings
      .filter(({ excess }) => isExcessKnown(excess) && excess.plain > 0)
      .sort((a, b) => (a.excess.log === b.excess.log ? 0 : b.excess.log - a.excess.log))
      .map(({ id }) => id),
  };
}

/** A note for each part whose smallest allowed value is in the answer: a smaller value may be enough. */
function notesOnSmallestValues(
  grid: Grid,
  cheapest: number | undefined,
  canBe: (set: string) => boolean,
): string[] {
  if (cheapest === undefined) return [];
  const places = grid.placesOf(cheapest);
  return grid.axes.flatMap(({ path, texts }, axis) =>
    places[axis] === 0 && (texts[0] !== "1" || canBe(`${path}=0`))
      ? [`${path} is at the low end of its range, ${texts[0]}: a smaller value may be enough`]
      : [],
  );
}
