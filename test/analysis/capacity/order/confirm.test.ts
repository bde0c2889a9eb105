import { expect, test } from "vitest";
import { findOrder } from "../../../../src/analysis/capacity/order/find-order.ts";
import { PlanProgress } from "../../../../src/analysis/capacity/order/progress.ts";
import { recommend } from "../../../../src/analysis/capacity/order/recommend.ts";
import type { Executor } from "../../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../../src/analysis/execute/task.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import type { PlanSoFar } from "../../../../src/result/capacity/so-far.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { FULL, shopTrials } from "./order-of.ts";

const COMMAND = "hongbao capacity shop.yaml";

/** 500 servers are busy. The search has the scale 1/2, but a printed `check` of so few requests runs at 1/1. */
const SMALL = [
  "run.to=20s",
  "traffic.page.background=[{rate: 2k/s}]",
  "services.web={servers: 400, threads: 20, cores: 1, does: [logic: 250ms]}",
  "budgets=[{id: up, figure: availability, min: 90%}]",
];

interface Terms {
  readonly k: number;
  readonly isScaleOpen?: boolean;
  /** Changes a run before it is simulated. */
  readonly replace?: (task: Task) => Task;
}

/** The plan for the shop with these overrides, the scales of its runs, and what it has told before each run. */
async function planOf(
  overrides: readonly string[],
  { k, isScaleOpen = true, replace = (task) => task }: Terms,
) {
  const { setup, options } = shopTrials(overrides);
  const runs: { k: number | undefined; told: PlanSoFar | undefined }[] = [];
  let told: PlanSoFar | undefined;
  const executor: Executor = {
    execute: (tasks, terms) => {
      runs.push(...tasks.map((task) => ({ k: task.k, told })));
      return options.executor.execute(tasks.map(replace), terms);
    },
    close: () => options.executor.close(),
  };
  const onSoFar = (plan: PlanSoFar) => {
    told = plan;
  };
  const trials = new Trials({ ...setup, window: { k }, isScaleOpen }, { ...options, executor, onSoFar });
  const progress = new PlanProgress(trials.options);
  const recommendation = await progress.stage("recommendation", () =>
    recommend(trials, 1, COMMAND, progress),
  );
  return { recommendation, runs, order: () => findOrder(recommendation, 1, FULL) };
}

/** Makes the requests of runs at 1/1 take longer, as if the coarse scale were too optimistic. */
const slowerAtFullScale =
  (factor: number) =>
  (task: Task): Task => {
    if (task.k !== 1) return task;
    const scenario = structuredClone(task.scenario) as Scenario;
    const logic = shopTrials([...SMALL, `services.web.does.0.logic=${250 * factor}ms`]).scenarioAt(
      [],
    ) as Scenario;
    Object.assign(scenario.services?.web ?? {}, { does: logic.services?.web?.does });
    return { ...task, scenario };
  };

test("A purchase is shown first, and then checked at the scale of its printed check, which names no scale.", async () => {
  const { runs, recommendation } = await planOf(SMALL, { k: 2 });
  const planned = recommendation.chosen?.outcome.caseResult;
  expect(planned).toMatchObject({ verdict: "met", k: 1 });
  expect(planned?.command).not.toContain("--scale");
  const { items, checked } = runs.find(({ k, told }) => k === 1 && told?.purchase)?.told?.purchase ?? {};
  expect([items?.length, checked]).toEqual([1, undefined]);
});

test("A stated scale is neither replaced nor left out of the printed check.", async () => {
  const { runs, recommendation } = await planOf(SMALL, { k: 2, isScaleOpen: false });
  expect(new Set(runs.map(({ k }) => k))).toEqual(new Set([2]));
  expect(recommendation.chosen?.outcome.caseResult.command).toContain("--scale 1/2");
});

test("If the check misses, a larger purchase is checked.", async () => {
  const { recommendation } = await planOf(SMALL, { k: 2, replace: slowerAtFullScale(1.25) });
  const { purchases, chosen } = recommendation;
  // 625 servers are busy now.
  expect(chosen && purchases.layouts.itemsOf(chosen.layout)[0]?.to).toBeGreaterThan(620);
  expect(chosen?.outcome.caseResult).toMatchObject({ verdict: "met", k: 1 });
});

test("If three purchases do not pass their checks, nothing is recommended.", async () => {
  const { runs, order } = await planOf(SMALL, { k: 2, replace: slowerAtFullScale(40) });
  expect(runs.filter(({ k }) => k === 1).length).toBe(3 * 5);
  expect(await order()).toMatchObject({ recommended: null, unmet: [{ purpose: "minimum" }] });
});

test.each([
  ["A recommendation of ten million requests is confirmed at 1/1.", "10s", 1, undefined],
  [
    "A larger recommendation gets no exact run, and its printed check states its scale.",
    "30s",
    0,
    "--scale 1/300",
  ],
])("%s", async (_, length, exactRuns, flag) => {
  const large = [
    `run.to=${length}`,
    "traffic.page.background=[{rate: 1M/s}]",
    "services.web={servers: 100000, threads: 100, cores: 4, does: [wait: 1500ms]}",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 50%, max: 1800ms}]",
  ];
  // Only the scales matter, so all runs are simulated at the coarsest.
  const { runs, recommendation } = await planOf(large, {
    k: 5000,
    replace: (task) => ({ ...task, k: 5000 }),
  });
  expect(runs.filter(({ k }) => k === 1)).toHaveLength(exactRuns);
  expect(recommendation.chosen?.outcome.caseResult.command?.match(/--scale \S+/)?.[0]).toBe(flag);
});
