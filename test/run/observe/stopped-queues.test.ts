import { expect, test } from "vitest";
import { Decision } from "../../../src/analysis/check/decide.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { isOfStoppedQueue } from "../../../src/result/text/verdict-table.ts";
import { verdictsOf } from "../../system/gallery/judged.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const AGES = [
  { id: "age", figure: "queueAge", queue: "jobs", max: "1h" },
  { id: "sliced", figure: "queueAge", queue: "jobs", max: "1h", slices: { each: "10s", bad: 1 } },
  { id: "lag", figure: "bookLag", book: "jobs", quantile: "50%", max: "1h" },
  { id: "late", figure: "lateRecords", of: "jobs", max: "10%" },
];

type Keys = Record<string, unknown>;

/** Limits of an hour, in a run of a minute whose faults begin after 10 s. */
function jobs(faults: readonly Keys[], queue: Keys = {}, more: Keys = {}) {
  const file = {
    version: 1,
    name: "jobs",
    defaults: "neutral",
    run: { to: "1min", drain: "10s" },
    regions: [{ id: "eu", users: "100%", campuses: ["a", "b"] }],
    client: { retries: 0 },
    traffic: { add: { background: [{ rate: "5/s" }] } },
    requests: { add: { does: [{ publish: "jobs" }] } },
    queues: { jobs: { consumers: 2, serviceTime: "50ms", allowedLag: "1h", ...queue } },
    faults: faults.map((fault) => ({ at: "10s", ...fault })),
    budgets: AGES,
    ...more,
  };
  return scenarioOf(JSON.stringify(file));
}

const verdicts = (...terms: Parameters<typeof jobs>) => verdictsOf(jobs(...terms), [20]);

const distinct = async (...terms: Parameters<typeof verdicts>) => [
  ...new Set(Object.values(await verdicts(...terms))),
];

const STOP = { kind: "stopConsumers", queue: "jobs" };
const BROKER = { kind: "loseBroker", queue: "jobs", broker: 0 };
const ONE = { ...STOP, consumers: 1 };

const STOPS: [string, Keys[], Keys][] = [
  ["its consumers shut down", [STOP], {}],
  ["its consumers freeze with all messages", [{ ...STOP, frozen: true }], { prefetch: 1000 }],
  ["two faults kill its two consumers", [ONE, { ...ONE, at: "11s" }], {}],
  ["its only broker is lost", [BROKER], { brokers: { count: 1 } }],
  ["its data centre is lost", [{ kind: "loseIdc", idc: "b" }], { in: ["b"] }],
];

test.each(STOPS)("A queue misses every limit on age if %s permanently.", async (_, faults, queue) => {
  expect(await distinct(faults, queue)).toEqual(["fail"]);
});

test.each(STOPS)("A queue misses no limit if %s for longer than the run.", async (_, faults, queue) => {
  const pauses = faults.map((fault) => ({ ...fault, for: "20min" }));
  expect(await distinct(pauses, queue)).not.toContain("fail");
});

test("A queue passes after a short pause, and with one consumer left.", async () => {
  expect(await distinct([{ ...STOP, for: "20s" }])).toEqual(["pass"]);
  expect(await distinct([ONE])).toEqual(["pass"]);
});

test("Jobs that take longer than the run miss no limit.", async () => {
  const long = { serviceTime: "20min", consumers: 1000, prefetch: 1 };
  expect(await distinct([], long)).not.toContain("fail");
  expect(await distinct([{ ...STOP, slower: 10_000 }])).not.toContain("fail");
  // Consumers that shut down finish the jobs that they have begun.
  const early = { traffic: { add: { background: [{ rate: "5/s", from: "0s", to: "8s" }] } } };
  expect(await distinct([STOP], long, early)).not.toContain("fail");
});

test("A failover after the end of the run is a repair, and so is a new consumer.", async () => {
  expect(await distinct([BROKER], { brokers: { count: 2, failover: "20min" } })).not.toContain("fail");
  const actions = [{ at: "59s", set: "queues.jobs.consumers", to: 3 }];
  expect(
    await distinct([{ ...STOP, consumers: 2 }], {}, { actions, run: { to: "1min", drain: "0s" } }),
  ).not.toContain("fail");
});

test("Messages that will expire in a stopped queue miss a limit on age, unless another budget limits their loss.", async () => {
  const queue = { ttl: "10min" };
  const more = { budgets: [AGES[0]] };
  const late = { ...STOP, at: "55s" };
  expect(await distinct([late], queue, more)).toEqual(["fail"]);
  expect(await distinct([], queue, more)).toEqual(["pass"]);
  expect((await verdicts([late], queue)).age).not.toBe("fail");
});

test("No allowance of bad slices covers a queue that stops in the last slice.", async () => {
  const more = { budgets: [{ ...AGES[0], slices: { each: "20s", bad: 2 } }] };
  expect(await distinct([{ ...STOP, at: "55s" }], {}, more)).toEqual(["fail"]);
});

test("Only the verdict of the set whose queue has stopped says so.", async () => {
  const more = { sets: { count: 2 }, budgets: [{ ...AGES[0], judge: "each" }] };
  const scenario = jobs([{ ...STOP, sets: ["set-01"] }], {}, more);
  const [outcome] = await inProcess().execute([{ scenario, seed: scenario.run.seed }]);
  if (outcome?.kind !== "done") throw new Error(outcome?.kind);
  const decision = new Decision(scenario.budgets, [5]);
  decision.see(new Array(5).fill(outcome.replication));
  expect(decision.all.map(({ hasStoppedQueue }) => hasStoppedQueue)).toEqual([undefined, true]);
  expect(decision.all.map((all) => isOfStoppedQueue({ ...all, text: "", replay: null }))).toEqual([
    false,
    true,
  ]);
});
