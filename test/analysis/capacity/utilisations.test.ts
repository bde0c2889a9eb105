import { expect, test } from "vitest";
import { bottlenecksOfMiss } from "../../../src/analysis/capacity/bottleneck.ts";
import { componentLoads } from "../../../src/analysis/capacity/component-loads.ts";
import { demandOf } from "../../../src/analysis/capacity/demand.ts";
import { loadWhenFull } from "../../../src/analysis/capacity/guess-limit.ts";
import { loadsBetween, runsIn } from "../../../src/analysis/capacity/load-range.ts";
import { busiestIn, nextBottleneck } from "../../../src/analysis/capacity/order/utilisations.ts";
import { busyByLoad, fullAt, utilisationsByName } from "../../../src/analysis/capacity/parts-full.ts";
import { unsimulatedSpans } from "../../../src/report/capacity/demand-chart.ts";
import { endsDuringPeak } from "../../../src/result/capacity/demand.ts";
import { headroomByPart } from "../../../src/result/parts/headroom.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { SHOP, shopTrials } from "./order/order-of.ts";

/** 14 requests a second from 10 s to 30 s, and otherwise 2. */
const SPIKE = ["run.to=90s", "traffic.page.background=[{rate: 2/s}, {from: 10s, to: 30s, rate: 12/s}]"];

async function reported(...overrides: string[]) {
  const scenario = scenarioOf(SHOP, [...SPIKE, ...overrides]);
  const result = await shopTrials([...SPIKE, ...overrides]).result([]);
  const run = { result, rooms: headroomByPart(result), isEnough: true };
  return {
    ...busiestIn(scenario, run, [], demandOf(scenario, {})),
    next: nextBottleneck(run, []),
    byName: Object.fromEntries(utilisationsByName(result)),
  };
}

test("A fault during the peak does not hide the utilisation of that peak.", async () => {
  const healthy = await reported();
  expect(healthy.busy).toBeGreaterThan(0.6);
  expect(healthy.fullAtPerSecond).toBeCloseTo(14 / healthy.busy, 1);
  expect(await reported("faults=[{kind: crashReplica, set: set-00, replica: 2, at: 10s, for: 20s}]")).toEqual(
    healthy,
  );
});

test("A queue has the utilisation of its consumers, although its lag is allowed.", async () => {
  const busy = expect.closeTo(1, 1);
  expect(
    await reported(
      "services.web.does=[logic: 1ms, publish: mails]",
      "queues={mails: {consumers: 1, serviceTime: 90ms, allowedLag: 1min}}",
    ),
  ).toMatchObject({ busy, fullAtPerSecond: null, next: { busy }, byName: { "queue mails": busy } });
});

test("The utilisation of a service that degrades gives no rate at which it is saturated.", async () => {
  const { fullAtPerSecond } = await reported(
    "services.web.does=[logic: 15ms, {part: extras, does: [logic: 100ms]}]",
    'ladder={window: 2s, rungs: [{name: extras, gives: web/extras, watches: web, "on": 50%, "off": 5%}]}',
  );
  expect(fullAtPerSecond).toBeNull();
});

test("A service whose threads all wait for a saturated database is saturated, too.", async () => {
  const { byName } = await reported(
    "services.web={servers: 1, threads: 5, cores: 1, does: [logic: 1ms, call: db/get]}",
    "databases={db: {cores: 1, reads: {get: [logic: 150ms]}}}",
  );
  expect(byName).toMatchObject({ "service web": 1, "database db": 1 });
});

test.each([
  [2, "fault"],
  [50, "calm"],
])(
  "A fault counts in the ranking of bottlenecks, unless it saturates a service at any load: %i times as slow",
  async (slower, when) => {
    const trials = shopTrials([
      "services.web.does=[logic: 100ms, call: tips]",
      "services.web.calls={tips: {whenFailed: goOn, timeout: 100ms}}",
      "services.tips={servers: 1, threads: 1, queue: 5, does: [logic: 15ms]}",
      `faults=[{kind: grayService, service: tips, slower: ${slower}, at: 20s}]`,
    ]);
    const [atLimit] = busyByLoad([await trials.result([]), await trials.result(["traffic.load=2"])], 0);
    expect(atLimit?.get("service tips")?.when).toBe(when);
  },
);

test("A queue is at its limit when it misses its budget, although a longer lag is allowed.", async () => {
  const trials = shopTrials([
    ...SPIKE,
    "services.web.does=[publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 50ms, allowedLag: 5min}}",
    "budgets=[{id: sent, figure: queueAge, queue: mails, max: 3s}]",
  ]);
  const parts = busyByLoad([await trials.result([]), await trials.result(["traffic.load=2"])], 0);
  expect(parts.map((byName) => byName.get("queue mails")?.busy === 1)).toEqual([false, true]);
});

test("A fault during the peak does not raise the first guess of the limit.", async () => {
  const guess = (...faults: string[]) => {
    const trials = shopTrials([...SPIKE, ...faults]);
    const searching = { trials, limits: [], runsMax: 10, flags: [], command: "" };
    return loadWhenFull(searching, runsIn(loadsBetween(1, 2), searching), 1);
  };
  expect(await guess("faults=[{kind: crashReplica, set: set-00, replica: 2, at: 10s, for: 20s}]")).toBe(
    await guess(),
  );
});

test("A service that degradation relieves at higher loads is not named before the queue that limits the load.", () => {
  const at = (load: number, service: number, queue: number) => ({
    load,
    parts: new Map(Object.entries({ service: { busy: service }, queue: { busy: queue } })),
  });
  const tried = [at(1, 0.51, 0.5), at(1.8, 0.57, 0.91), at(2.1, 0.65, 1)];
  expect(fullAt("service", tried, 1.9)?.load).toBeCloseTo(1.8 / 0.57);
  expect(fullAt("queue", tried, 1.9)?.load).toBeCloseTo(2);
});

test.each([
  [0.5, { how: "estimated", load: 2.5 }],
  [0.95, { how: "seen", load: 1.2 }],
])(
  "A single saturated run counts only if the next higher load is nearly saturated, too: %f",
  (next, full) => {
    const at = (load: number, busy: number) => ({ load, parts: new Map([["link", { busy }]]) });
    expect(fullAt("link", [at(1, 0.4), at(1.2, 1), at(1.25, next)], 1.1)).toMatchObject(full);
  },
);

test("Traffic that the runs leave out is marked, and a peak that they cut short is noticed.", () => {
  const cut = demandOf(scenarioOf(SHOP), { toMs: 10_000 });
  const whole = demandOf(scenarioOf(SHOP), {});
  expect([cut, whole].map(unsimulatedSpans)).toEqual([[[0.25, 1]], []]);
  expect([cut, whole].map(endsDuringPeak)).toEqual([true, false]);
});

test("A queue's lag is compared with a budget only in that budget's period.", async () => {
  const overrides = [
    ...SPIKE,
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 100ms}}",
    "budgets=[{id: caught-up, figure: queueAge, queue: mails, max: 3s, when: {from: 70s}}]",
  ];
  const lagWith = async (...more: string[]) => {
    const all = [...overrides, ...more];
    const loads = componentLoads(scenarioOf(SHOP, all), await shopTrials(all).result([]));
    return loads.find(({ name }) => name === "queue mails")?.lag;
  };
  // The spike leaves a backlog of about 8 s, which is gone after 70 s.
  const [late, during] = [await lagWith(), await lagWith("budgets.0.when={from: 20s}")];
  expect([late?.allowedMs, during?.allowedMs]).toEqual([3000, 3000]);
  expect(late?.ms).toBeLessThan(3000);
  expect(during?.ms).toBeGreaterThan(3000);
});

test("The busiest component of one period is no bottleneck if another period of the miss has a saturated component.", async () => {
  // The first period is an outage while web is 75 % busy. In the second, a spike saturates search.
  const trials = shopTrials([
    "run.to=120s",
    "traffic={page: {background: [{rate: 15/s}]}, find: {background: [{from: 80s, to: 100s, rate: 20/s}]}}",
    "requests={page: {does: [call: web, call: pay]}, find: {does: [call: search]}}",
    "services.pay={servers: 1, threads: 5, does: [logic: 1ms]}",
    "services.search={servers: 1, threads: 5, queue: 5, cores: 1, does: [logic: 100ms]}",
    "faults=[{kind: loseServers, service: pay, at: 20s, for: 10s}]",
    "budgets=[{id: up, figure: availability, min: 99%}]",
  ]);
  const result = await trials.result([]);
  expect(result.goals?.[0]?.miss?.periods).toHaveLength(2);
  expect(bottlenecksOfMiss(trials.scenarioAt([]) as Scenario, result, "up").map(({ part }) => part)).toEqual([
    "service search",
  ]);
});

test.each([
  ["its own cores", "[logic: 100ms]", "service web"],
  ["the external service for which it waits", "[logic: 1ms, call: provider]", "external service provider"],
])(
  "If a service is saturated during a miss, the bottleneck is %s, whatever saturates it later.",
  async (_, does, part) => {
    // The budget covers only the spike. Later, web waits for a saturated search, and refuses more requests than before.
    const trials = shopTrials([
      "run.to=120s",
      "traffic={page: {background: [{from: 10s, to: 40s, rate: 22/s}]}, find: {background: [{from: 80s, to: 110s, rate: 60/s}]}}",
      "requests={page: {does: [call: web/page]}, find: {does: [call: web/find]}}",
      `services.web.does={page: ${does}, find: [call: search]}`,
      "services.search={servers: 1, threads: 1, cores: 1, does: [logic: 200ms]}",
      "partners={provider: {serviceTime: 200ms, connections: 3}}",
      "budgets=[{id: fast, figure: latency, step: page, quantile: 90%, max: 500ms}]",
    ]);
    const found = bottlenecksOfMiss(trials.scenarioAt([]) as Scenario, await trials.result([]), "fast");
    expect(found.map(({ part }) => part)).toEqual([part]);
  },
);

test("A busier component that the requests of a budget never reach is not its bottleneck.", async () => {
  const trials = shopTrials([
    "traffic={page: {background: [{rate: 18/s}]}, find: {background: [{rate: 30/s}]}}",
    "requests={page: {does: [call: web]}, find: {does: [call: search]}}",
    "services.web.does=[logic: {exponential: 100ms}]",
    "services.search={servers: 1, threads: 5, cores: 1, does: [logic: 100ms]}",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 90%, max: 300ms}]",
  ]);
  const found = bottlenecksOfMiss(trials.scenarioAt([]) as Scenario, await trials.result([]), "fast");
  expect(found.map(({ part }) => part)).toEqual(["service web"]);
});
