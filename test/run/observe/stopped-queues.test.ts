import { expect, test } from "vitest";
import { verdictsOf } from "../../gallery/judged.ts";
import { scenarioOf } from "../../laws/small-night.ts";

const AGES = [
  { id: "age", figure: "queueAge", queue: "jobs", max: "1h" },
  { id: "sliced", figure: "queueAge", queue: "jobs", max: "1h", slices: { each: "10s", bad: 1 } },
  { id: "lag", figure: "bookLag", book: "jobs", quantile: "50%", max: "1h" },
  { id: "late", figure: "lateRecords", of: "jobs", max: "10%" },
];

type Keys = Record<string, unknown>;

/** The verdicts on limits of an hour, in a run of a minute whose faults begin after 10 s. */
function verdicts(faults: readonly Keys[], queue: Keys = {}, more: Keys = {}) {
  const file = {
    ...{ version: 1, name: "jobs", defaults: "neutral", run: { to: "1min", drain: "10s" } },
    regions: [{ id: "eu", users: "100%", campuses: ["a", "b"] }],
    client: { retries: 0 },
    traffic: { add: { background: [{ rate: "5/s" }] } },
    requests: { add: { does: [{ publish: "jobs" }] } },
    queues: { jobs: { consumers: 2, serviceTime: "50ms", allowedLag: "1h", ...queue } },
    faults: faults.map((fault) => ({ at: "10s", ...fault })),
    budgets: AGES,
    ...more,
  };
  return verdictsOf(scenarioOf(JSON.stringify(file)), [20]);
}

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
