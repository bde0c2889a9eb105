import { expect, test } from "vitest";
import { Allowance } from "../../../../src/analysis/capacity/order/allowance.ts";
import { confirm } from "../../../../src/analysis/capacity/order/confirm.ts";
import { findOrder } from "../../../../src/analysis/capacity/order/find-order.ts";
import { PlanProgress } from "../../../../src/analysis/capacity/order/progress.ts";
import { recommend } from "../../../../src/analysis/capacity/order/recommend.ts";
import type { Executor } from "../../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../../src/analysis/execute/task.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import type { Order } from "../../../../src/result/capacity/order.ts";
import type { PlanSoFar } from "../../../../src/result/capacity/so-far.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { choiceFor, shopTrials } from "./order-of.ts";

const COMMAND = "hongbao capacity shop.yaml";

/** 24 servers are busy. A printed `check` of so few requests runs at 1/1. */
const SMALL = [
  "run.to=20s",
  "traffic.page.background=[{rate: 48/s}]",
  "services.web={servers: 20, threads: 20, cores: 1, does: [logic: 500ms]}",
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
  const recommendation = await confirm(await recommend(trials, 1, COMMAND, progress), progress);
  return { recommendation, runs, order: () => findOrder(recommendation, 1) };
}

/** Makes the requests of runs at 1/1 take longer, as if the coarse scale were too optimistic. */
const slowerAtFullScale =
  (factor: number) =>
  (task: Task): Task => {
    if (task.k !== 1) return task;
    const scenario = structuredClone(task.scenario) as Scenario;
    const logic = shopTrials([...SMALL, `services.web.does.0.logic=${500 * factor}ms`]).scenarioAt(
      [],
    ) as Scenario;
    Object.assign(scenario.services?.web ?? {}, { does: logic.services?.web?.does });
    return { ...task, scenario };
  };

const recommendedIn = ({ choices, recommended }: Order) => choices[recommended ?? -1];
const serversOf = (choice: Order["choices"][number] | undefined) => choice?.items[0]?.to ?? 0;

test("A recommendation is shown first, and then confirmed at the scale of its printed check, which names no scale.", async () => {
  const { runs, order } = await planOf(SMALL, { k: 2 });
  const [planned] = recommendedIn(await order())?.cells ?? [];
  expect(planned).toMatchObject({ verdict: "met", k: 1 });
  expect(planned?.command).not.toContain("--scale");
  expect(runs.find(({ k }) => k === 1)?.told?.purchase).toMatchObject({
    isRecommended: true,
    isUnconfirmed: true,
  });
});

test("A smaller purchase that meets a budget narrowly is undecided at a chosen scale, and met at a stated one.", async () => {
  const narrow = [...SMALL, "budgets=[{id: fast, figure: latency, step: page, quantile: 50%, max: 750ms}]"];
  const verdictWith = async (isScaleOpen: boolean) => {
    const order = await (await planOf(narrow, { k: 2, isScaleOpen })).order();
    return [choiceFor(order, "minimum"), recommendedIn(order)].map((choice) => choice?.cells[0]?.verdict);
  };
  expect([await verdictWith(true), await verdictWith(false)]).toEqual([
    ["undecided", "met"],
    ["met", "met"],
  ]);
});

test("A stated scale is neither replaced nor left out of the printed check.", async () => {
  const { runs, order } = await planOf(SMALL, { k: 2, isScaleOpen: false });
  expect(new Set(runs.map(({ k }) => k))).toEqual(new Set([2]));
  expect(recommendedIn(await order())?.cells[0]?.command).toContain("--scale 1/2");
});

test("If the confirmation misses, all purchases are enlarged, and no pass rests on the coarse scale.", async () => {
  const order = await (await planOf(SMALL, { k: 2, replace: slowerAtFullScale(1.3) })).order();
  // 31 servers are busy now.
  expect(serversOf(choiceFor(order, "minimum"))).toBeGreaterThan(30);
  const passes = order.choices
    .flatMap(({ cells }) => cells)
    .filter((cell) => cell.verdict === "met" && cell.case !== "failure");
  expect(new Set(passes.map(({ k }) => k))).toEqual(new Set([1]));
  expect(recommendedIn(order)?.cells[0]?.verdict).toBe("met");
});

test("If a few enlargements do not pass the confirmation, nothing is recommended.", async () => {
  const { runs, order } = await planOf(SMALL, { k: 2, replace: slowerAtFullScale(40) });
  expect(runs.filter(({ k }) => k === 1).length).toBeLessThanOrEqual(5);
  expect(await order()).toMatchObject({ recommended: null, unmet: [{ purpose: "minimum" }] });
});

test.each([
  [
    "A large recommendation with a close budget is confirmed again, three times finer.",
    "1800ms",
    [5000, 100, 33],
  ],
  [
    "A large recommendation with room in its budgets is confirmed only at the default scale.",
    "20s",
    [5000, 100],
  ],
])("%s", async (_, max, scales) => {
  const large = [
    "run.to=10s",
    "traffic.page.background=[{rate: 1M/s}]",
    "services.web={servers: 100000, threads: 100, cores: 4, does: [wait: 1500ms]}",
    `budgets=[{id: fast, figure: latency, step: page, quantile: 50%, max: ${max}}]`,
  ];
  // Only the scales matter, so all runs are simulated at the coarsest.
  const { runs } = await planOf(large, { k: 5000, replace: (task) => ({ ...task, k: 5000 }) });
  expect([...new Set(runs.map(({ k }) => k))]).toEqual(scales);
});

test("The gate of a recommendation repeats a close row, but a budget that it has to test causes no finer check.", async () => {
  const large = [
    "run.to=10s",
    "regions=[{id: us, users: 100%, campuses: [us-a, us-b]}]",
    "traffic.page.background=[{rate: 1M/s}]",
    "services.web={servers: 10000, threads: 1000, cores: 40, does: [wait: 100ms, call: db/order]}",
    // A failover to an asynchronous replica may lose writes, so its row does not pass.
    "databases.db={primary: us-a, replicas: [{in: us-b}], failover: 10s, cores: 10000, maxConnections: 10M, writes: {order: [wait: 1ms]}}",
    "failures={contain: [database/db/down]}",
    "budgets=[{id: up, figure: availability, min: 80%}, {id: rto, figure: rto, of: db, max: 1min, severity: warn}]",
  ];
  const scales = { check: new Set<number | undefined>(), gate: new Set<number | undefined>() };
  const replace = (task: Task): Task => {
    const isOfGate = task.scenario.budgets.some(({ id }) => id.startsWith("settled:"));
    scales[isOfGate ? "gate" : "check"].add(task.k);
    return { ...task, k: 5000 };
  };
  await planOf(large, { k: 5000, replace });
  expect([[...scales.check], [...scales.gate]]).toEqual([
    [5000, 100],
    [100, 33],
  ]);
});

test("Other options get only their allowance, whatever is stored, and more runs continue them.", async () => {
  const trials = shopTrials(["run.to=20s", "traffic.page.background=[{rate: 24/s}]"]);
  const progress = new PlanProgress(trials.options);
  const found = await progress.stage("recommendation", (options) =>
    recommend(trials.withOptions(options), 1, COMMAND, progress),
  );
  const oneRun = new Map([...progress.runsOf("recommendation")].slice(0, 1));
  const orderWith = (runsMin: number) => findOrder(found, 1, progress, new Allowance(oneRun, runsMin));
  const cutShort = await orderWith(0);
  expect(cutShort).toMatchObject({ notSearched: { options: ["survives"] }, unmet: [] });
  expect(progress.runsOf("survives").size).toBeLessThanOrEqual(1);
  const continued = await orderWith(cutShort.notSearched?.runs ?? 0);
  expect(continued.notSearched).toBeUndefined();
  expect(choiceFor(continued, "survives")).toBeDefined();
  expect(await orderWith(0)).toEqual(cutShort);
});
