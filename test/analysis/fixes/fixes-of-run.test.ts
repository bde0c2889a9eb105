import { expect, test } from "vitest";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { fixesOfRun } from "../../../src/analysis/fixes/fixes-of-run.ts";
import { pathOf } from "../../../src/result/override-path.ts";
import type { Cure } from "../../../src/result/schema/fixes.ts";
import { run } from "../../../src/run/run.ts";
import { worldOptionsOf } from "../../../src/run/run-options.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** 100 requests a second wait 300 ms: for that they need 30 threads. */
const shop =
  (servers: number, more = "") =>
  (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: a shop with too few servers
defaults: neutral
run: {to: 30s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 30s, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: ${servers}, threads: 5, queue: 5, does: [wait: 300ms]${more}}
budgets:
  - {id: answered, figure: availability, min: 99%}
`,
        overrides,
      ),
    );

const isKept = async (read: ReturnType<typeof shop>, overrides: readonly string[]) =>
  (await run(read(overrides))).goals?.[0]?.isKept;

test("A run finds the number of threads or servers that meets its goal, and a smaller number that does not.", async () => {
  const read = shop(2);
  const { cures } = await fixesOfRun(await run(read([])), {
    read,
    window: {},
    executor: inProcess(),
  });
  expect(cures.map(({ set }) => set.map(pathOf))).toEqual([
    ["services.web.threads"],
    ["services.web.servers"],
  ]);
  for (const cure of cures) {
    const { set, more } = cure;
    const [{ from, to, tooFew }] = more as [Cure["more"][number]];
    expect(cure).toMatchObject({ goals: ["answered"], missed: [], more: [{ isCounted: true }] });
    expect(await isKept(read, set)).toBe(true);
    expect([from < tooFew, tooFew < to]).toEqual([true, true]);
    expect(await isKept(read, [`${pathOf(set[0] ?? "")}=${tooFew}`])).not.toBe(true);
  }
});

test("If all goals are met, no changes are tried.", async () => {
  const read = shop(10);
  const executor: Executor = { execute: () => Promise.reject(new Error("tried")), close: async () => {} };
  expect(await fixesOfRun(await run(read([])), { read, window: {}, executor })).toEqual({
    cures: [],
    search: {},
  });
});

test("A cure of a long run meets its goal in the whole run; a run of several minutes of work is searched only if asked.", async () => {
  const read = shop(2);
  const own = await run(read([]));
  const curesAfter = async (events: number, isThorough = false) =>
    (await fixesOfRun({ ...own, events }, { read, window: {}, executor: inProcess(), isThorough })).cures;
  const [cure] = await curesAfter(6e6);
  expect(await isKept(read, cure?.set ?? [])).toBe(true);
  expect(await curesAfter(6e7)).toEqual([]);
  expect(await curesAfter(6e7, true)).not.toEqual([]);
});

test("A search on the last minutes of a long run does not warm up from its start, although a budget limits an age.", async () => {
  const read = (overrides: readonly string[]) =>
    shop(2)([
      "run.to=6min",
      "traffic.page.background=[{rate: 1/s}, {from: 340s, to: 350s, rate: 100/s}]",
      "requests.page.does=[call: web, publish: mails]",
      "queues={mails: {consumers: 4, serviceTime: 1ms}}",
      "budgets=[{id: answered, figure: availability, min: 99%}, {id: mailed, figure: queueAge, queue: mails, max: 1min}]",
      ...overrides,
    ]);
  const warmUpsMs: number[] = [];
  const executor: Executor = {
    ...inProcess(),
    execute: (tasks, options) => {
      const partial = tasks.filter(({ fromMs = 0 }) => fromMs > 0);
      warmUpsMs.push(...partial.map((task) => worldOptionsOf(read([]), task).warmUpMs ?? 0));
      return inProcess().execute(tasks, options);
    },
  };
  await fixesOfRun({ ...(await run(read([]))), events: 6e6 }, { read, window: {}, executor });
  expect([...new Set(warmUpsMs)]).toEqual([60_000]);
});

/** The cures of a shop whose ratings stay silent. */
async function curesOfShop(goal: string) {
  const read = (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: a shop that can do without its ratings
defaults: neutral
run: {from: 2026-01-01 12:00, to: 30s, drain: 20s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 30s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: none, does: [logic: 5ms, call: ratings], calls: {ratings: {whenFailed: goOn}}}
  ratings: {threads: none, does: [wait: 20ms]}
faults: [{kind: grayService, service: ratings, silent: 100%, at: 10s, for: 15s}]
switches: [{name: no ratings, set: services.web.calls.ratings.made, to: 0%}]
budgets: [{id: answered, ${goal}}]
`,
        overrides,
      ),
    );
  return (await fixesOfRun(await run(read([])), { read, window: {}, executor: inProcess() })).cures;
}

test("If no larger size helps, the cure is a prepared switch, thrown when the first fault begins.", async () => {
  expect(
    await curesOfShop("figure: latency, step: page, clock: service, quantile: 90%, max: 100ms"),
  ).toMatchObject([
    { goals: [], set: ["services.web.calls.ratings.timeout=1s"] },
    { goals: ["answered"], set: ["switches.0.at=12:00:10"], more: [] },
  ]);
});

test("A timeout that is enough comes without a larger size.", async () => {
  expect(await curesOfShop("figure: availability, min: 90%")).toMatchObject([
    { goals: ["answered"], set: ["services.web.calls.ratings.timeout=1s"], more: [] },
  ]);
});
