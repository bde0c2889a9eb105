import { findMix } from "../../../src/analysis/capacity/mix/find-mix.ts";
import { costsOf, Grid } from "../../../src/analysis/capacity/mix/grid.ts";
import type { MixResult } from "../../../src/result/capacity/mix-result.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { parseRange } from "../../../src/scenario/units/range.ts";
import { lab } from "../../run/lab/lab-text.ts";
import { erlangC, searchingIn } from "./known-limit.ts";

/** M/M/c and then M/M/c, with a limit on the mean of both together. */
export const TANDEM = {
  unit: "EUR/h",
  rps: 20,
  meanMaxS: 0.94,
  front: { serviceS: 0.5, price: 3, from: 11, to: 30 },
  back: { serviceS: 0.3, price: 5, from: 7, to: 20 },
};

function tandem(set: readonly string[]) {
  const { unit, rps, meanMaxS, front, back } = TANDEM;
  return lab(
    `
run: {requests: 8k, warmup: 500, replications: 1}
sources: [{id: users, arrivals: {poisson: ${rps}/s}, path: [front, back]}]
stations:
  - {id: front, service: {exponential: ${1000 * front.serviceS}ms}, price: ${front.price} ${unit}}
  - {id: back, service: {exponential: ${1000 * back.serviceS}ms}, price: ${back.price} ${unit}}
budgets: [{id: fast, of: users, figure: response.mean, max: ${1000 * meanMaxS}ms}]
`,
    [...set],
  );
}

/** What leaves a station M/M/c arrives at the next as Poisson's (Burke), so the means add up. */
export function cheapestTandem(): { values: string[]; cost: number } {
  const { rps, meanMaxS, front, back } = TANDEM;
  const mean = ({ serviceS }: { serviceS: number }, servers: number) =>
    serviceS + (erlangC(servers, rps * serviceS) * serviceS) / (servers - rps * serviceS);
  const mixes: { values: string[]; cost: number }[] = [];
  for (let a = front.from; a <= front.to; a++)
    for (let b = back.from; b <= back.to; b++)
      if (mean(front, a) + mean(back, b) <= meanMaxS)
        mixes.push({ values: [String(a), String(b)], cost: a * front.price + b * back.price });
  return mixes.reduce((best, mix) => (mix.cost < best.cost ? mix : best));
}

export async function tandemMix(): Promise<MixResult> {
  const parts = ["front", "back"] as const;
  const axes = parts.map((part) => `stations.${part}.servers`);
  const grid = new Grid(
    parts.map((part, i) => {
      const range = parseRange(`${TANDEM[part].from}..${TANDEM[part].to}`);
      if (range === undefined || "why" in range) throw new Error(part);
      return { path: axes[i] ?? "", range };
    }),
  );
  const scenarioAt = (values: readonly string[]) => tandem(values.map((value, i) => `${axes[i]}=${value}`));
  const costs = costsOf(grid, (x) => billOf(scenarioAt(grid.texts(x)))?.total ?? 0);
  return findMix({ grid, costs, unit: TANDEM.unit }, searchingIn(tandem, "mix", 100));
}
