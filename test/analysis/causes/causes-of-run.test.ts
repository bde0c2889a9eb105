import { expect, test } from "vitest";
import { causesOfRun } from "../../../src/analysis/causes/causes-of-run.ts";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { findingsOf } from "../../../src/findings/run/findings.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { plantedNight } from "../ask/planted.ts";

const causesIn = (result: Result) => findingsOf(result, ["why"]).filter((one) => one.kind === "cause");

/** A night with planted faults, each of which costs a share of the requests, and what a run says of why by itself. */
async function explained(...losses: number[]): Promise<Result> {
  const read = plantedNight(losses);
  const own = await run(read([]));
  const { reruns } = await causesOfRun(own, { read, window: {}, executor: inProcess() });
  return { ...own, reruns };
}

test("the fault that costs answers is blamed, and no other", async () => {
  const result = await explained(0, 0.04, 0);
  expect(causesIn(result)).toMatchObject([{ faults: [1], goals: ["answered"] }]);
});

test("a night in which nothing went wrong is not run again", async () => {
  expect((await explained(0, 0, 0)).reruns).toEqual([]);
});

test("If each of two faults is enough for the harm, one run leaves out both, and shows that they are the cause.", async () => {
  const read = (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: two providers that fail together
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: cards, call: mail]}}
partners: {cards: {serviceTime: 20ms}, mail: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: cards, failures: 100%, at: 20s, for: 20s}
  - {kind: grayPartner, partner: mail, failures: 100%, at: 20s, for: 20s, name: mail is down}
budgets: [{id: pages, figure: availability, min: 99%}]
`,
        overrides,
      ),
    );
  const own = await run(read([]));
  const { reruns } = await causesOfRun(own, { read, window: {}, executor: inProcess() });
  const result = { ...own, reruns };
  expect(causesIn(result)).toMatchObject([{ faults: [0, 1], isEachEnough: true, goals: ["pages"] }]);
});

test("If each of two bursts is enough for the harm, the cause is both, not a change that spares little.", async () => {
  const burst =
    "frames: [{after: 0s, rate: 0/s}, {after: 3s, rate: 470/s}, {after: 15s, rate: 300/s}, {after: 25s, rate: 0/s}]";
  const read = (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: a quiz with two questions
defaults: neutral
run: {to: 6min, scale: 1/1}
client: {timeout: {wifi: 6s, cellular: 6s}, retries: 2, retryPause: 2s}
traffic:
  answer:
    background: [{from: 0s, to: 6min, rate: 30/s}]
    rounds: [{name: question 1, at: 1min, ${burst}}, {name: question 2, at: 4min, ${burst}}]
requests: {answer: {does: [call: quiz]}}
services:
  quiz: {threads: 16, cores: 2, queue: 300, start: {takes: 40s}, scaling: {min: 2, max: 12, target: 60%}, does: [logic: {exponential: 16ms}]}
budgets: [{id: answers, figure: availability, min: 99%}]
`,
        overrides,
      ),
    );
  const own = await run(read([]));
  const { reruns } = await causesOfRun(own, { read, window: {}, executor: inProcess() });
  // A size that is too small for the bursts would be named instead of them.
  const [cause] = causesIn({ ...own, reruns: reruns.filter(({ enlarged = [] }) => enlarged.length === 0) });
  expect(cause?.isEachEnough).toBe(true);
  expect(reruns.find(({ set }) => set === cause?.without.set)?.leftOut).toEqual([
    expect.stringContaining("question 1"),
    expect.stringContaining("question 2"),
  ]);
});

test("a scaling rule that stopped servers after the last failed request gets no run if there is time for only one", async () => {
  const read = (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: a rush, and fewer servers after it
defaults: neutral
run: {to: 3min, scale: 1/1}
client: {retries: 0}
traffic:
  page:
    rounds:
      - {name: rush, at: 0s, frames: [{after: 0s, rate: 150/s}, {after: 60s, rate: 150/s}, {after: 61s, rate: 5/s}, {after: 3min, rate: 5/s}]}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 4
    threads: 2
    queue: 5
    does: [wait: 100ms]
    scaling: {by: threads, target: 70%, every: 10s, calm: 30s, min: 1, max: 4}
`,
        overrides,
      ),
    );
  const own = { ...(await run(read([]))), events: 3.4e6 };
  expect(own.timeline.some(({ servers = 0 }) => servers < 0)).toBe(true);
  const here = inProcess();
  const executor: Executor = {
    ...here,
    execute: async (tasks, options) =>
      (await here.execute(tasks, options)).map((outcome) =>
        outcome.kind === "done"
          ? { ...outcome, replication: { ...outcome.replication, events: own.events } }
          : outcome,
      ),
  };
  const { reruns } = await causesOfRun(own, { read, window: {}, executor });
  expect(reruns.map(({ what }) => what)).toEqual([undefined, "without the maximum of 4 servers of web"]);
});

test("if there is time for only one run, it leaves out the fault that began when requests began to fail", async () => {
  const harmless = [5, 10, 15, 20, 25].map(
    (at) => `  - {kind: grayService, service: web, slower: 1.01, at: ${at}s, for: 2min}`,
  );
  const read = (overrides: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: six faults, one of which does harm
defaults: neutral
run: {to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 10, does: [wait: 50ms]}}
faults:
${harmless.join("\n")}
  - {kind: grayService, name: deadly, service: web, silent: 50%, at: 80s, for: 40s}
`,
        overrides,
      ),
    );
  const own = { ...(await run(read([]))), events: 2.5e6 };
  const { reruns } = await causesOfRun(own, { read, window: {}, executor: inProcess() });
  expect(causesIn({ ...own, reruns })[0]?.faults).toEqual([5]);
});
