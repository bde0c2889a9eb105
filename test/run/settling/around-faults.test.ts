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
