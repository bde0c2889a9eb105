import { median } from "d3-array";
import { expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { EXPERIMENTS, type Experiment, type Figures, RIG } from "./measured.ts";

const SEEDS = ["1", "2", "3", "4", "5"];

/** The medians of five seeds. Failures are counted for as many calls as the measurement had. */
async function simulated({ set, seconds, calls }: Experiment): Promise<Figures> {
  const scenario = scenarioOf(RIG, [...set, `traffic.page.background.0.to=${10 + seconds}s`]);
  const runs: Result[] = [];
  for (const seed of SEEDS) runs.push(await run(scenario, { seed, fromMs: 10_000 }));
  const middle = (figureOf: (result: Result) => number | null | undefined) =>
    Math.round(median(runs, figureOf) ?? Number.NaN);
  return [
    middle(({ totals: { page } }) => page && calls * (1 - page.answered.full / page.offered)),
    middle(({ latencyMs }) => latencyMs.page?.client.p50),
    middle(({ latencyMs }) => latencyMs.page?.client.p99),
  ];
}

const isNear = (value: number, real: number, slack: number) =>
  Math.abs(value - real) <= Math.max(slack, 0.25 * real);

test.each(EXPERIMENTS)(
  "$name: verdicts and figures are those of real TCP, apart from the listed misses",
  async (experiment) => {
    const { real, calls, p99Max, misses = [] } = experiment;
    const figures = await simulated(experiment);
    const isRight = {
      answered: figures[0] <= 0.01 * calls === real[0] <= 0.01 * calls,
      quick: figures[2] <= p99Max === real[2] <= p99Max,
      failed: isNear(figures[0], real[0], 5),
      p50: isNear(figures[1], real[1], 50),
      p99: isNear(figures[2], real[2], 50),
    };
    console.log(`| ${experiment.name} | ${real.join(" / ")} | ${figures.join(" / ")} |`);
    expect(Object.entries(isRight).flatMap(([what, is]) => (is ? [] : what))).toEqual(misses);
  },
);

test("at least 14 of the 15 experiments have both verdicts right", () => {
  const right = EXPERIMENTS.filter(
    ({ misses = [] }) => !misses.includes("answered") && !misses.includes("quick"),
  );
  expect(EXPERIMENTS).toHaveLength(15);
  expect(right.length).toBeGreaterThanOrEqual(14);
});
