import { expect, test } from "vitest";
import { unsettledIn } from "../../../src/result/figures/unsettled.ts";
import { runWeb } from "../web-system.ts";

/** A pool hides the overload from the arithmetic on the file. It serves 16 calls a second if they take 125 ms, and 20 arrive. */
const behindPool = (caller: string, ms: number) => [
  `services.${caller}={servers: 1, threads: 1000, does: [call: api], calls: {api: {pool: 2, whenFull: wait}}}`,
  `services.api={servers: 3, threads: 50, health: {every: 1s}, does: [wait: ${ms}ms]}`,
];

const isOpen = async (...set: string[]) => unsettledIn((await runWeb(...set)).budgets) !== undefined;

const isLatencyOpen = (ms: number, ...set: string[]) =>
  isOpen(
    ...behindPool("web", ms),
    "client.timeout={wifi: 100s, cellular: 100s}",
    "budgets=[{id: fast, figure: latency, step: go, quantile: 90%, max: 90s}]",
    ...set,
  );

const isQueueOpen = (ms: number, fault: string) =>
  isOpen(
    ...behindPool("mailer", ms),
    "services.web.does=[publish: q]",
    "queues.q={consumers: 8, calls: mailer}",
    "run.drain=3min",
    "budgets=[{id: soon, figure: queueAge, queue: q, max: 150s}]",
    `faults=[{kind: stopConsumers, queue: q, ${fault}}]`,
  );

test.each([
  "kind: loseServers, servers: 1, at: 100s, for: 1s",
  "kind: loseServers, servers: 1, at: 100s",
  "kind: loseServers, servers: 1, at: 25s, for: 70s",
  "kind: loseServers, servers: 1, at: 25s, for: 95s",
])("a growing latency withholds the pass despite the fault {%s}", async (fault) => {
  const faults = `faults=[{service: api, ${fault}}]`;
  expect([await isLatencyOpen(125, faults), await isLatencyOpen(60, faults)]).toEqual([true, false]);
});

test.each(["at: 100s, for: 5s", "at: 25s, for: 70s"])(
  "a growing latency withholds the pass although a line is cut {%s}, and its route changes",
  async (period) => {
    const cut = [
      "regions=[{id: eu, users: 100%, campuses: [a]}, {id: us, users: 0%, campuses: [b]}]",
      "lines=[{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 1ms}, {id: spare, between: [eu, us], bandwidth: 1Gbps, delay: 2ms}]",
      "services.web.servers={eu: 1}",
      "services.api.servers={us: 3}",
      `faults=[{kind: cutLine, line: main, ${period}}]`,
    ];
    expect([await isLatencyOpen(125, ...cut), await isLatencyOpen(60, ...cut)]).toEqual([true, false]);
  },
);

test("a latency that a long fault has raised, and that falls again, passes", async () => {
  const slow = "faults=[{kind: grayService, service: api, slower: 2, at: 25s, for: 70s}]";
  expect(await isLatencyOpen(80, slow)).toBe(false);
});

test("a late action may have ended an overload, so the growth before it does not count", async () => {
  const late = [
    "faults=[{kind: loseServers, service: api, servers: 1, at: 100s, for: 1s}]",
    "actions=[{at: 105s, set: services.web.calls.api.pool, to: 20}]",
  ];
  expect(await isLatencyOpen(125, ...late)).toBe(false);
});

test.each(["consumers: 1, at: 25s, for: 70s", "at: 25s, for: 70s", "consumers: 1, at: 25s, for: 95s"])(
  "a growing backlog withholds the pass despite the long fault {%s}",
  async (fault) => {
    expect([await isQueueOpen(125, fault), await isQueueOpen(80, fault)]).toEqual([true, false]);
  },
);

const SCALED = "services.api.cores=1";

test.each([
  [
    "an autoscaler stops idle servers",
    SCALED,
    "services.api.scaling={min: 2, max: 6, target: 70%, calm: 100s}",
  ],
  [
    "an autoscaler replaces a lost server",
    SCALED,
    "services.api.scaling={min: 3, max: 6, target: 70%, replaceAfter: 5s}",
    "faults=[{kind: loseServers, service: api, servers: 1, at: 100s}]",
  ],
  ["an action adds servers behind the full pool", "actions=[{at: 100s, set: services.api.servers, to: 6}]"],
  ["an action sets a long timeout", "actions=[{at: 118s, set: services.web.calls.api.timeout, to: 99s}]"],
  [
    "actions leave no long period between them",
    `actions=[${[20, 45, 70, 95].map((s, i) => `{at: ${s}s, set: services.api.servers, to: ${4 + i}}`)}]`,
  ],
])("a growing latency withholds the pass although %s late in the run", async (_, ...set) => {
  expect([await isLatencyOpen(125, ...set), await isLatencyOpen(60, ...set)]).toEqual([true, false]);
});

test("servers that an action adds late end the growth if they bring more connections", async () => {
  expect(await isLatencyOpen(125, "actions=[{at: 100s, set: services.web.servers, to: 2}]")).toBe(false);
});

test.each([
  ["a harmless fault", "", true],
  ["the end of the loss", ", for: 100s", false],
])(
  "leaking threads withhold the pass after a late event only if the leak goes on: %s",
  async (_, lasts, isWithheld) => {
    const faults = `faults=[{kind: degradeCalls, from: web, to: api, loss: 2%, at: 0s${lasts}}, {kind: grayService, service: api, servers: 1, slower: 2, at: 100s, for: 5s}]`;
    const leaking = [
      "services.web={servers: 2, threads: 50, does: [call: api]}",
      "services.api={servers: 3, threads: 50, does: [wait: 5ms]}",
      "budgets=[{id: up, figure: availability, min: 90%}]",
    ];
    expect(await isOpen(...leaking, faults)).toBe(isWithheld);
  },
);

test.each([
  ["fewer consumers", "to: 9", true],
  ["more consumers for a while", "to: 12, for: 5s", true],
  ["more consumers", "to: 12", false],
])("a small overload counts unless a late action ends it: %s", async (_, change, isWithheld) => {
  const overloaded = [
    "services.web.does=[publish: q]",
    "queues.q={consumers: 10, serviceTime: 510ms}",
    "budgets=[{id: soon, figure: queueAge, queue: q, max: 1min}]",
  ];
  const action = `actions=[{at: 100s, set: queues.q.consumers, ${change}}]`;
  expect(await isOpen(...overloaded, action)).toBe(isWithheld);
});
