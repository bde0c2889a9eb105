import { expect, test } from "vitest";
import { curesOfRun } from "../../src/ask/cures-of-run.ts";
import { withGoals } from "../../src/ask/goals.ts";
import { settingChanges } from "../../src/ask/setting-changes/changes.ts";
import { inProcess } from "../../src/execute/in-process.ts";
import type { TimelineEntry } from "../../src/model/control/timeline.ts";
import { roundedCountText } from "../../src/result/people-text.ts";
import { unansweredRequests } from "../../src/result/unanswered.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { sampleResult } from "../result/sample-result.ts";
import { textsOn } from "../result/texts-on.ts";
import { asked } from "./asked.ts";
import { type MadeUp, madeUpTrials } from "./made-up.ts";

const SHOP = `
defaults: neutral
run: {to: 60s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 20
    threads: 10
    cores: 2
    scaling: {min: 5, max: 80}
    health: {answeredBy: threads}
    does: [logic: 10ms]
budgets: [{id: core, figure: availability, min: 99%}]
`;

async function cured(
  happened: Pick<TimelineEntry, "kind" | "text">,
  options: Omit<MadeUp, "text" | "result">,
) {
  const { totals } = sampleResult();
  const shake = { ...totals.shake, offered: 100_000, failed: { timeout: 30_000 } };
  const result = sampleResult({
    timeline: [{ atMs: 0, part: "web", ...happened }],
    totals: { ...totals, shake },
  });
  const { trials, scenario } = madeUpTrials({ text: SHOP, result, ...options });
  return asked("cure", { trials, scenario });
}

test("If autoscaling stopped servers that were needed, the cure is a higher minimum.", async () => {
  const { headline, told, cures } = await cured(
    { kind: "scale", text: "stops 15 of 20 servers: 10 % of its cores in use" },
    { answered: ({ services }) => ({ core: (services?.web?.scaling?.min ?? 0) >= 18 ? 1 : 0.9 }) },
  );
  expect(headline).toMatch(/^What would help: a minimum of 18 servers of web instead of 5\./);
  expect(told).toEqual([]);
  expect(cures).toEqual([{ goals: ["core"], set: ["services.web.scaling.min=18"], more: [], cost: null }]);
});

test("A change that meets a goal but leaves more requests unanswered is no cure.", async () => {
  const isChanged = ({ services }: Parameters<MadeUp["answered"]>[0]) =>
    (services?.web?.scaling?.min ?? 0) >= 18;
  const { headline, told, cures } = await cured(
    { kind: "scale", text: "stops 15 of 20 servers: 10 % of its cores in use" },
    {
      answered: (scenario) => ({ core: isChanged(scenario) ? 1 : 0.9 }),
      lostAt: (scenario) => (isChanged(scenario) ? 90_000 : 30_000),
    },
  );
  expect([headline, ...told]).toEqual([
    "No fix was found for the goal “core”.",
    expect.stringMatching(
      /^Tried: a minimum of 20 servers of web instead of 5 \(meets the goal “core”, but leaves more requests unanswered\); /,
    ),
  ]);
  expect(cures).toEqual([]);
});

test("If a CPU limit throttled servers, the cure is whole cores.", () => {
  const { series } = sampleResult();
  const limited = scenarioOf(`version: 1\nname: shop\n${SHOP.replace("cores: 2", "cores: 1200m")}`);
  const changes = (throttledShare: number) => {
    const parts = { services: { web: { throttledShare: [0, throttledShare] } } };
    return settingChanges(limited, sampleResult({ series: { ...series, parts } })).filter(({ sets }) =>
      sets[0]?.includes("cores"),
    );
  };
  expect(changes(0.5)).toEqual([
    { what: "2 cores for each server of web instead of a CPU limit of 1.2", sets: ["services.web.cores=2"] },
  ]);
  expect(changes(0.02)).toEqual([]);
});

test("If health checks took servers out, the cure is a limit on their share, or a check that busy servers pass.", async () => {
  const happened = { kind: "mask", text: "a server fails, and gets no requests" } as const;
  const outMaxOf: (options: Parameters<MadeUp["answered"]>[0]) => number = ({ services }) =>
    services?.web?.health.outMax ?? 1;
  const kept = await cured(happened, {
    answered: (scenario) => ({ core: outMaxOf(scenario) <= 0.3 ? 1 : 0.9 }),
  });
  expect(kept.headline).toMatch(
    /^What would help: health checks that take out at most 30 % of the servers of web\./,
  );
  const spared = await cured(happened, {
    answered: () => ({ core: 0.9 }),
    lostAt: ({ services }) => (services?.web?.health.answeredBy === "others" ? 2_000 : 30_000),
  });
  expect([spared.headline, ...spared.told]).toEqual([
    expect.stringMatching(
      /^What would help: answering the health checks of web outside its request threads\./,
    ),
    "No fix was found for the goal “core”.",
    expect.stringMatching(/^Tried: health checks that take out at most 30 % /),
  ]);
});

/** What a change is tried on: one service calls another, which stays slow for half of the time, and some pages never ask it. */
const WAITING = `
defaults: neutral
run: {to: 40s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 40s, rate: 60/s}]}
  pay: {background: [{from: 0s, to: 40s, rate: 20/s}]}
requests: {page: {does: [call: web/page]}, pay: {does: [call: web/pay]}}
services:
  web: {threads: 20, does: {page: [logic: 5ms], pay: [logic: 5ms, call: bank]}}
  bank: {threads: none, does: [wait: 50ms]}
faults: [{kind: grayService, service: bank, delay: 10s, at: 10s, for: 20s}]
budgets: [{id: pages, figure: availability, steps: [page], min: 99%}]
`;

test("If calls to a slow service block all threads, the cure is a limit on concurrent calls.", async () => {
  const read = (sets: readonly string[]) =>
    withGoals(scenarioOf(`version: 1\nname: waiting\n${WAITING}`, sets));
  const { cures } = await curesOfRun(await run(read([])), { read, window: {}, executor: inProcess() });
  const [first] = cures;
  expect(first).toMatchObject({
    goals: ["pages"],
    what: "a limit of 10 concurrent calls from each server of web to bank",
    set: ["services.web.calls.bank.pool=10", "services.web.calls.bank.whenFull=fail"],
  });
  expect((await run(read(first?.set ?? []))).goals?.[0]?.isKept).toBe(true);
});

/** After trouble of ten seconds everybody tries again until the database answers nobody in time. */
const AGAIN = `
defaults: neutral
run: {to: 80s, scale: 1/1}
traffic: {ask: {background: [{from: 0s, to: 80s, rate: 100/s}]}}
requests: {ask: {timeout: 3s, retries: 4, retryPause: 0s, does: [call: db]}}
services: {db: {threads: 1, queue: 1M, does: [logic: 3.9ms]}}
faults: [{kind: grayService, service: db, slower: 5, at: 10s, for: 10s}]
budgets: [{id: well, figure: availability, when: {from: 70s, to: 80s}, min: 99%}]
`;

test("If retries keep a database down, the first cure is a queue that is no longer than users wait.", async () => {
  const read = (sets: readonly string[]) => withGoals(scenarioOf(`version: 1\nname: again\n${AGAIN}`, sets));
  const own = await run(read([]));
  const { cures } = await curesOfRun(own, { read, window: {}, executor: inProcess() });
  const [first] = cures;
  // Half of 3 s, in turns of 3.9 ms.
  expect(first?.set).toEqual(["services.db.queue=384"]);
  const cured = await run(read(first?.set ?? []));
  expect(cured.goals?.[0]?.isKept).toBe(true);
  const lost = unansweredRequests(cured).value;
  expect(first?.unansweredBy).toEqual({ ask: lost });
  expect(textsOn("help", { ...own, cures })[0]).toBe(
    `What would help: a queue of 384 calls at each server of db instead of 1,000,000. Then ${roundedCountText(lost)} requests would have gone unanswered instead of ${roundedCountText(unansweredRequests(own).value)}. This meets the goal “${own.goals?.[0]?.id}”.`,
  );
  const others = settingChanges(read([]), own).map(({ sets }) => sets);
  expect(others).toEqual([["services.db.queue=384"], ["requests.ask.retries=1"], ["requests.ask.retries=0"]]);
});

/** Three seconds of more jobs than the consumers can do fill a queue, which then stands still for good. */
const STANDS_STILL = `
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {job: {background: [{from: 0s, to: 60s, rate: 100/s}, {from: 10s, to: 13s, rate: 300/s}]}}
requests: {job: {does: [publish: jobs]}}
sets: {count: 1}
queues:
  jobs:
    {consumers: 1, partitions: 1, batch: {size: 1, wait: 0ms}, pollIdle: 1us, failure: 0%, serviceTime: 5ms, depthMax: 50, whenFull: stop}
budgets: [{id: taken, figure: availability, min: 85%}]
`;

test("If a full queue stops its consumers, the cure is to refuse messages.", async () => {
  const read = (sets: readonly string[]) =>
    withGoals(scenarioOf(`version: 1\nname: stands still\n${STANDS_STILL}`, sets));
  const own = await run(read([]));
  const { cures } = await curesOfRun(own, { read, window: {}, executor: inProcess() });
  expect(cures[0]).toMatchObject({
    goals: ["taken"],
    what: "consumers that go on while the queue jobs is full",
    set: ["queues.jobs.whenFull=refuse"],
  });
  expect(cures[0]?.unanswered).toBe(
    unansweredRequests(await run(read(["queues.jobs.whenFull=refuse"]))).value,
  );
});

test("Saturated access servers get an overload control as a cure, and saturated database reads get single flight.", () => {
  const full = (family: string, metric: string) => {
    const { series } = sampleResult();
    return sampleResult({ series: { ...series, parts: { [family]: { one: { [metric]: [1] } } } } });
  };
  const scenario = withGoals(
    scenarioOf("version: 1\nname: full\ntraffic: {shake: {}, send: {}}\naccess: {overload: {kind: none}}\n"),
  );
  const setsFor = (result: ReturnType<typeof full>) =>
    settingChanges(scenario, result).map(({ sets }) => sets);
  expect(setsFor(full("clusters", "utilisation"))).toContainEqual(["access.overload={kind: codel}"]);
  expect(setsFor(full("sets", "readsUtilisation"))).toContainEqual(["sets.cache.singleFlight=true"]);
  expect(setsFor(full("sets", "commitsUtilisation"))).not.toContainEqual(["sets.cache.singleFlight=true"]);
});

test("A cure that makes more requests of one kind fail names this kind.", () => {
  const { totals, goals = [] } = sampleResult();
  const failed = (timeout: number) => ({
    ...totals.shake,
    offered: 100_000,
    refused: {},
    failed: { timeout },
  });
  const result = sampleResult({
    totals: { ...totals, shake: failed(30_000), send: failed(1000) },
    goals: goals.map((goal) => ({ ...goal, isKept: false })),
  });
  const unansweredBy = { shake: 0, send: 5000 };
  const cure = { goals: ["fast"], set: ["a=1"], unanswered: 5000, unansweredBy, what: "less", more: [] };
  expect(textsOn("help", { ...result, cures: [cure] })).toEqual([
    "What would help: less. Then 5,000 requests would have gone unanswered instead of 31,000. This meets the goal “fast”. But the remaining losses are all packets to send, which fare worse: 5,000 unanswered instead of 1,000.",
  ]);
});

test("A fix that saves no requests names the goals that it meets first, and then the harm.", () => {
  const { goals = [] } = sampleResult();
  const result = sampleResult({ goals: goals.map((goal) => ({ ...goal, isKept: false })) });
  const unansweredBy = { shake: 10_000 };
  const cure = { goals: ["fast"], set: ["a=1"], unanswered: 10_000, unansweredBy, what: "less", more: [] };
  expect(textsOn("help", { ...result, cures: [cure] })).toEqual([
    "What would help: less. This meets the goal “fast”. But more shakes would have gone unanswered: 10,000 instead of 2.",
  ]);
});

/** What a run finds by itself for a minute of pages that a service has just enough servers for. */
async function foundFor(text: string) {
  const read = (sets: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: planned work
defaults: neutral
run: {to: 80s, scale: 1/1}
client: {retries: 0}
${text}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
`,
        sets,
      ),
    );
  const { cures } = await curesOfRun(await run(read([])), { read, window: {}, executor: inProcess() });
  return cures[0];
}

test("If a deployment restarted too many servers at a time, the cure is smaller batches.", async () => {
  const first = await foundFor(`
traffic: {page: {background: [{from: 0s, to: 80s, rate: 80/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 6, threads: 4, queue: 10, does: [wait: {exponential: 200ms}]}}
faults: [{kind: restartServers, service: web, batches: 2, at: 20s, for: 40s}]`);
  expect(first).toMatchObject({
    goals: ["answered"],
    what: "a restart of web in 6 batches instead of 2",
    set: ["faults.restartServers.batches=6"],
  });
});

test("If a job used the cores that users need, the cure spreads its requests over a longer time.", async () => {
  const first = await foundFor(`
traffic:
  page: {background: [{from: 0s, to: 80s, rate: 40/s}]}
  stats: {background: [{from: 20s, to: 30s, rate: 6/s}]}
requests:
  page: {timeout: 500ms, does: [call: db/read]}
  stats: {core: false, timeout: 1min, does: [call: db/report]}
services: {db: {threads: 200, cores: 2, does: {read: [logic: 20ms], report: [logic: 500ms]}}}`);
  expect(first).toMatchObject({
    goals: ["answered"],
    what: "spreading the “stats” requests over 1 min instead of 10 s",
    set: ["traffic.stats.background.0.rate=1/s", "traffic.stats.background.0.to=09:01:20"],
  });
});

test("If only messages were late, the cure makes most of them arrive in time.", async () => {
  const text = `version: 1
name: stopped consumers
defaults: neutral
run: {to: 4min, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 4min, rate: 30/s}]}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: 5, serviceTime: 100ms, allowedLag: 20s}}
faults: [{kind: stopConsumers, queue: mails, at: 30s, for: 90s}]
budgets: [{id: soon, figure: lateRecords, of: mails, max: 1%}]
`;
  const read = (sets: readonly string[]) => withGoals(scenarioOf(text, sets));
  const own = await run(read([]));
  const { cures } = await curesOfRun(own, { read, window: {}, executor: inProcess() });
  expect(cures[0]?.more[0]?.what).toBe("consumers of mails");
  expect(2 * (cures[0]?.late ?? Number.NaN)).toBeLessThanOrEqual(own.books?.mails?.late ?? 0);
  expect(textsOn("help", { ...own, cures })[0]).toMatch(/ messages would have been late instead of /);
});
