import { expect, test } from "vitest";
import { findOrder } from "../../../../src/analysis/capacity/order/find-order.ts";
import { type Recommendation, recommend } from "../../../../src/analysis/capacity/order/recommend.ts";
import type { Executor } from "../../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../../src/analysis/execute/task.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { FULL, shopTrials } from "./order-of.ts";

const COMMAND = "hongbao capacity shop.yaml";
const SHORT = ["run.to=20s", "traffic.page.background=[{rate: 12/s}]"];
/** A limit of 0 makes a whole check take 20 seeds. */
const withWrites = (logic: string) => [
  ...SHORT,
  `services.web.does=[logic: ${logic}, write: 1]`,
  "sets.count=1",
  "faults=[{kind: crashReplica, set: set-00, replica: 0, at: 5s, for: 1s}]",
  "sets.storage={replicas: 3, write: 2}",
  "budgets=[{id: up, figure: availability, min: 80%}, {id: safe, figure: lostWrites, of: sets, max: 0}]",
];

/** Trials of the shop as written, which pass each run through `replace`. */
function watchedTrials(overrides: readonly string[], replace: (task: Task) => Task) {
  const { setup, options } = shopTrials(overrides);
  const executor: Executor = {
    execute: (tasks, terms) => options.executor.execute(tasks.map(replace), terms),
    close: () => options.executor.close(),
  };
  return new Trials(setup, { ...options, executor });
}

const sizesOf = ({ purchases, chosen }: Recommendation) =>
  chosen && purchases.layouts.overridesOf(chosen.layout);

test("With cheap runs, each purchase for the planned traffic gets a whole check, and other cells record their fewer seeds.", async () => {
  const { choices, recommended } = await findOrder(
    await recommend(shopTrials(withWrites("220ms")), 1, COMMAND),
    1,
    FULL,
  );
  const seeds = choices.map(({ cells }) =>
    Object.fromEntries(cells.flatMap((cell) => (cell.verdict === "met" ? [[cell.case, cell.seeds]] : []))),
  );
  expect(recommended).toBe(2);
  expect(seeds.slice(1, 3)).toMatchObject([
    { planned: 20, lessWork: 5 },
    { planned: 20, moreWork: 5 },
  ]);
});

test("Today's system is called enough only after a whole check, even if more is recommended.", async () => {
  const found = await recommend(shopTrials([...withWrites("100ms"), "reserve=100%"]), 1, COMMAND);
  expect(sizesOf(found)).toEqual(["services.web.servers=3"]);
  const [today] = (await findOrder(found, 1, FULL)).choices;
  expect(today?.cells[0]).toMatchObject({ verdict: "met", seeds: 20 });
});

test("If late seeds refute the smallest purchase, a larger purchase is recommended.", async () => {
  const shop = withWrites("180ms");
  const healthy = shopTrials(shop);
  const smallest = JSON.stringify(healthy.scenarioAt(["services.web.servers=3"]));
  const collapsed = healthy.scenarioAt(["services.web.does.0.logic=2s"]);
  const trials = watchedTrials(shop, (task) =>
    !healthy.setup.seeds.slice(0, 5).includes(task.seed) && JSON.stringify(task.scenario) === smallest
      ? { ...task, scenario: collapsed }
      : task,
  );
  expect(sizesOf(await recommend(trials, 1, COMMAND))).toEqual(["services.web.servers=4"]);
});

test("If only a queue misses its budget, no trial has more servers, although a service is busier.", async () => {
  const servers = new Set<unknown>();
  const shop = [
    "services.web.does=[logic: 100ms, publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 120ms, allowedLag: 10min}}",
    "traffic.page.background=[{from: 0s, to: 20s, rate: 12/s}]",
    "run.to=60s",
    "budgets=[{id: mails, figure: queueAge, queue: mails, max: 4s}]",
  ];
  const trials = watchedTrials(shop, (task) => {
    servers.add((task.scenario as Scenario).services?.web?.servers);
    return task;
  });
  expect(sizesOf(await recommend(trials, 1, COMMAND))).toEqual(["queues.mails.consumers=2"]);
  expect([...servers]).toEqual([2]);
});

test("A plan that buys sets buys no more servers than these sets need.", async () => {
  const shop = [
    ...SHORT,
    "sets={count: 2, storage: {commits: 3/s}}",
    "services.web={shards: sets, servers: 2, cores: 1, threads: 100, does: [logic: 1ms, write: 1]}",
    "costs.set=600 EUR/month",
  ];
  const trials = shopTrials(shop);
  const sizes = sizesOf(await recommend(trials, 1, COMMAND)) ?? [];
  const [servers, sets] = sizes.map((size) => size.split("="));
  expect(sets?.[0]).toBe("sets.count");
  expect(servers).toEqual(["services.web.servers", sets?.[1]]);
});

/** The provider fails 5 % of its calls, whatever is bought. */
const withProvider = (min: string) => [
  ...SHORT,
  "services.web={servers: 1, threads: 20, cores: 1, does: [logic: 110ms, call: provider]}",
  "partners={provider: {serviceTime: 1ms, made: 95%}}",
  `budgets=[{id: up, figure: availability, min: ${min}}, {id: fast, figure: latency, step: page, quantile: 50%, max: 1s}]`,
];

test.each([
  [
    "A budget that no purchase decides is set aside, and the others are bought for.",
    "95%",
    "undecided",
    ["up"],
  ],
  ["The same budget with room to spare is met.", "85%", "met", undefined],
])("%s", async (_, min, verdict, undecidable) => {
  const found = await recommend(shopTrials(withProvider(min)), 1, COMMAND);
  expect(sizesOf(found)).toEqual(["services.web.servers=2"]);
  const order = await findOrder(found, 1, FULL);
  expect([order.undecidable, found.chosen?.outcome.caseResult.verdict]).toEqual([undecidable, verdict]);
});

test("A budget that only longer processing leaves undecided still counts as planned.", async () => {
  const trials = shopTrials([
    "traffic.page.background.0.rate=20/s",
    "services.web={servers: 1, threads: 40, cores: 1, calls: {slow: {timeout: 900ms}}, does: [logic: 60ms, call: slow]}",
    "services.slow={servers: 1, threads: none, does: [wait: {exponential: 250ms}]}",
  ]);
  const { purchases, more, chosen } = await recommend(trials, 1, COMMAND);
  expect([...purchases.undecidable]).toEqual([[more.kind, ["up"]]]);
  expect(chosen?.outcome.caseResult.verdict).toBe("met");
});

test("A doubt about a limit that the file lacks is no overload, and nothing is bought against it.", async () => {
  const shop = [
    ...SHORT,
    "client.timeout={wifi: 20s, cellular: 20s}",
    "services.web={servers: 1, threads: 100, does: [logic: 5500ms]}",
  ];
  const found = await recommend(shopTrials([...shop, "reserve=5%"]), 1, COMMAND);
  expect(sizesOf(found)).toEqual([]);
  expect(found.chosen?.outcome.caseResult).toMatchObject({ verdict: "undecided", goals: ["up"] });
});

test("A budget on full responses gets its purchase, although today's system degrades them.", async () => {
  const trials = shopTrials([
    "run.to=20s",
    "traffic.page.background=[{rate: 36/s}]",
    "services.web.does=[logic: 15ms, {part: extras, does: [logic: 60ms]}]",
    "budgets.up.answers=full",
    'ladder={window: 2s, rungs: [{name: extras, gives: web/extras, watches: web, "on": 80%, "off": 5%}]}',
  ]);
  expect((await recommend(trials, 1, COMMAND)).chosen?.outcome.caseResult.verdict).toBe("met");
});

test("If the gate refutes a purchase, a larger one is checked.", async () => {
  const trials = shopTrials(["failures={contain: [server]}", "run.drain=10s"], ["traffic.load=1.3"]);
  const found = await recommend(trials, 1.3, COMMAND);
  expect([sizesOf(found), found.chosen?.outcome.gate?.open]).toEqual([["services.web.servers=3"], []]);
});
