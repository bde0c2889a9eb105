import { describe, expect, test } from "vitest";
import { checked, checkedWithSeeds } from "./checked.ts";

const work = (ms: number) => `services.web.does=[logic: ${ms}ms]`;
const calling = (callee: string) => [`services.web={servers: 1, threads: 5000, does: [call: ${callee}]}`];
const STEP_UP = "traffic.page.background=[{rate: 20/s}, {from: 95s, rate: 12/s}]";

/** The system with a time of work [ms], and the times at which it is just overloaded and has headroom. */
const CASES: [name: string, system: (ms: number) => string[], overloadedMs: number, healthyMs: number][] = [
  [
    "a server is lost late",
    (ms) => [work(ms), "faults=[{kind: loseServers, service: web, servers: 1, at: 95s}]"],
    100,
    80,
  ],
  [
    "a release slows the service late",
    (ms) => [work(ms), "faults=[{kind: grayService, service: web, slower: 1.35, at: 95s}]"],
    100,
    80,
  ],
  [
    "a single server becomes slow late",
    (ms) => [work(ms), "faults=[{kind: grayService, service: web, servers: 1, slower: 3, at: 95s}]"],
    50,
    30,
  ],
  [
    "a release slows the service in the last seconds",
    (ms) => [work(ms), "faults=[{kind: grayService, service: web, slower: 1.35, at: 119s}]"],
    100,
    80,
  ],
  [
    "operators remove a server in the last seconds",
    (ms) => [work(ms), "actions=[{set: services.web.servers, to: 3, at: 119s}]"],
    100,
    80,
  ],
  ["the traffic steps up late", (ms) => [work(ms), STEP_UP], 135, 110],
  ["the traffic steps up in the last seconds", (ms) => [work(ms), STEP_UP.replace("95s", "119s")], 135, 110],
  [
    "a run is shorter than a window of its series",
    (ms) => [
      ...calling("db/find"),
      "run.to=5s",
      "services.web.calls.db={pool: 4, whenFull: wait}",
      `databases.db.reads.find=[wait: ${ms}ms]`,
    ],
    130,
    110,
  ],
  [
    "measured traffic ends on its peak",
    (ms) => [
      work(ms),
      "traffic.page={measured: [{from: 0s, to: 95s, rate: 20/s}, {from: 95s, to: 2min, rate: 32/s}]}",
    ],
    135,
    110,
  ],
  [
    "a pool is too small",
    (ms) => [
      ...calling("db/find"),
      "services.web.calls.db={pool: 4, whenFull: wait}",
      `databases.db.reads.find=[wait: ${ms}ms]`,
    ],
    128,
    110,
  ],
  [
    "an external service has too few connections",
    (ms) => [...calling("bank"), `partners.bank={serviceTime: ${ms}ms, connections: 4, timeout: 15s}`],
    127,
    110,
  ],
  [
    "a row becomes too hot late",
    (ms) => [
      "requests.page.does=[write: row]",
      "network.callTimeout=15s",
      STEP_UP,
      `items.row={count: 1, turn: ${ms}ms}`,
    ],
    34,
    25,
  ],
  [
    "the access servers are too few",
    (ms) => [`access={servers: 2, cores: 1, workers: 5000, serviceTime: ${ms}ms}`],
    64,
    50,
  ],
];

describe.each(CASES)("If %s,", (_, system, overloadedMs, healthyMs) => {
  test("a short run within the limit gives no pass", async () => {
    const { code, estimate } = await checked("steady", ...system(overloadedMs));
    expect([code, estimate < 5000]).toEqual([3, true]);
  });

  test("the twin with headroom passes", async () => {
    expect((await checked("steady", ...system(healthyMs))).code).toBe(0);
  });
});

test.each([
  ["5s", 0],
  ["1.6s", 3],
])("a server whose mean is 2 s by formula gives a limit of %s the exit code %i", async (max, exitCode) => {
  const { code, estimate, report } = await checkedWithSeeds(
    "steady",
    "run.to=1min",
    "traffic.page.background=[{rate: 9.5/s}]",
    "services.web={servers: 1, threads: 1, queue: 1000, does: [logic: {exponential: 100ms}]}",
    `budgets=[{id: one, figure: meanLatency, step: page, clock: service, max: ${max}}]`,
  );
  expect([code, estimate < 1600, report.scenarios[0]?.caveat]).toEqual([exitCode, true, undefined]);
});

test.each([
  [20, 3],
  [40, 0],
])(
  "a count of 0 must hold in longer runs, too: a limit of %i calls a second gives %i",
  async (limit, exitCode) => {
    const { code, estimate } = await checked(
      "steady",
      "traffic.page.background=[{rate: 10/s}, {from: 100s, rate: 12/s}]",
      "services.web.does=[publish: mails]",
      "queues.mails={consumers: 10, calls: post, ttl: 20s, allowedLag: 20s}",
      `partners.post={serviceTime: 100ms, limit: ${limit}/s}`,
      "budgets=[{id: none, figure: count, of: books.mails.expired, max: 0}]",
    );
    expect([code, estimate]).toEqual([exitCode, 0]);
  },
);

test("a budget with a fixed period gets no longer runs", async () => {
  const fixed = await checked("steady", work(135), STEP_UP, "budgets.fast.when={to: 2min}");
  expect(fixed).toMatchObject({ code: 0, lengthsMs: [120_000] });
});

const spike = (from: string, to: string) =>
  `traffic.page.background=[{rate: 32/s}, {from: ${from}, to: ${to}, rate: 100/s}]`;

test.each([
  ["a system with headroom", []],
  [
    "a rare request type with a few slow responses at the end",
    [
      "traffic.page.background=[{rate: 4/s}]",
      "faults=[{kind: grayService, service: web, slower: 20, at: 112s, for: 1s}]",
    ],
  ],
  [
    "a spike that is still draining",
    [
      "services.web={servers: 1, threads: 2, queue: 10k, does: [wait: 50ms]}",
      spike("70s", "75s"),
      "budgets.fast.max=14s",
    ],
  ],
  [
    "a queue within its allowed lag",
    [
      "services.web.does=[publish: mails]",
      "queues.mails={consumers: 2, serviceTime: 50ms, allowedLag: 1min}",
      spike("100s", "110s"),
    ],
  ],
])("%s passes without longer runs", async (_, set) => {
  expect(await checked("steady", ...set)).toMatchObject({ code: 0, lengthsMs: [120_000] });
});

test("less traffic in longer runs does not withhold a pass on goodput", async () => {
  const { code, lengthsMs } = await checked(
    "steady",
    "traffic.page.background=[{rate: 30/s}, {from: 0s, to: 90s, rate: 28/s}]",
    "faults=[{kind: grayService, service: web, slower: 2.1, at: 90s}]",
    "budgets=[{id: served, figure: goodput, min: 45/s}]",
  );
  expect([code, lengthsMs.length]).toEqual([0, 2]);
});
