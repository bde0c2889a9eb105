import { costsOf, Grid } from "../../../src/analysis/capacity/mix/grid.ts";
import { type FoundMix, searchMix } from "../../../src/analysis/capacity/mix/search-mix.ts";
import { SearchRuns } from "../../../src/analysis/search/limit/tested.ts";
import { parseRange } from "../../../src/scenario/units/range.ts";
import { ratio, runOf } from "./made-up.ts";

const limit = { id: "good", min: 0.9, severity: "error", confidence: 0.99 } as const;

/** The grid of some ranges, and what its mixes cost at a price for each. */
export async function priced(ranges: readonly string[], prices: readonly number[]) {
  const grid = new Grid(
    ranges.map((text, i) => {
      const range = parseRange(text);
      if (range === undefined || "why" in range) throw new Error(text);
      return { path: `part${i}`, range };
    }),
  );
  const costs = costsOf(grid, (x) =>
    grid.texts(x).reduce((sum, text, i) => sum + Number.parseFloat(text) * (prices[i] ?? 0), 0),
  );
  return { grid, costs };
}

/** A search among mixes of which each answers a share of its requests, told by the numbers of its parts and the seed. */
export async function searchedMixes(
  ranges: readonly string[],
  prices: readonly number[],
  answered: (parts: readonly number[], seed: number) => number,
  runsMax = 100,
): Promise<{ found: FoundMix; parts: number[]; cost: number; cheapest: number; runs: number }> {
  const { grid, costs } = await priced(ranges, prices);
  const partsOf = (x: number) => grid.texts(x).map(Number.parseFloat);
  const tested = new SearchRuns(grid, [limit], runsMax, async (wanted) =>
    wanted.map(({ x, seeds }) =>
      Array.from({ length: seeds }, (_, seed) =>
        runOf({ good: ratio(Math.round(1e5 * Math.min(1, answered(partsOf(x), seed))), 1e5) }),
      ),
    ),
  );
  const found = await searchMix(tested, costs);
  const mean = (parts: number[]) => [0, 1, 2, 3, 4].reduce((sum, seed) => sum + answered(parts, seed) / 5, 0);
  const all = Array.from({ length: grid.size }, (_, x) => x).filter((x) => mean(partsOf(x)) >= 0.9 - 1e-9);
  const at = found.cheapest ?? -1;
  return {
    found,
    parts: at < 0 ? [] : partsOf(at),
    cost: costs[at] ?? Number.NaN,
    cheapest: Math.min(...all.map((x) => costs[x] ?? Number.NaN)),
    runs: tested.runs,
  };
}
