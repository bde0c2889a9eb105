import { expect, test } from "vitest";
import { perform } from "../../../src/analysis/execute/perform.ts";
import { World } from "../../../src/model/world.ts";
import { customStep } from "../../../src/result/steps.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

const MINUTE_MS = 60_000;

function read(text: string, set: readonly string[] = []) {
  const loaded = loadScenario(
    { text: `version: 1\nname: made up\ndefaults: neutral\n${text}`, name: "made-up.yaml" },
    { set: [...set] },
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario;
}

/** A database that is slow after a minute, for a while; users without an answer after 3 s retry at once, four times. */
const retrying = (seconds: number, rate = 20) =>
  read(`run: {to: 30min}
traffic: {insert: {background: [{from: 0s, to: 30min, rate: ${rate}/s}]}}
requests: {insert: {timeout: 3s, retries: 4, retryPause: 0s, does: [call: db]}}
services: {db: {threads: 1, queue: 1M, does: [logic: 18.5ms]}}
faults: [{kind: grayService, service: db, slower: 5, at: 1min, for: ${seconds}s}]`);

async function recovery(seconds: number, rate?: number) {
  const disturbance = { atMs: MINUTE_MS, overMs: MINUTE_MS + 1000 * seconds, steadyMs: 3 * MINUTE_MS };
  const outcome = await perform({ scenario: retrying(seconds, rate), seed: "1", k: 1, disturbance });
  if (outcome.kind !== "done") throw new Error(outcome.kind);
  return outcome.replication;
}

test("A run ends as soon as its system has recovered from a disturbance, stays down, or was unhealthy before.", async () => {
  expect((await recovery(5)).recovery).toEqual({ how: "back", afterMs: 0 });
  expect((await recovery(5, 60)).recovery).toEqual({ how: "unwell", afterMs: null });
  const { recovery: found, events } = await recovery(30);
  expect(found).toEqual({ how: "down", afterMs: null });
  const { totals, events: all } = await run(retrying(30));
  expect(events).toBeLessThan(all / 5);
  // It is down for good: of half an hour only the first minute was answered.
  const { offered, answered } = totals[customStep("insert")];
  expect(answered.full / offered).toBeLessThan(0.3);
});

async function found(text: string, lastsS: number, steadyMs: number) {
  const disturbance = { atMs: 2 * MINUTE_MS, overMs: 2 * MINUTE_MS + 1000 * lastsS, steadyMs };
  const outcome = await perform({ scenario: read(text), seed: "1", k: 1, disturbance });
  if (outcome.kind !== "done") throw new Error(outcome.kind);
  return outcome.replication.recovery;
}

test("A system that works again, but fails every ten minutes, has not recovered.", async () => {
  const fault = (minute: number) => `{kind: loseServers, service: web, at: ${minute}min, for: 1min}`;
  const again = `run: {to: 2h}
traffic: {ask: {background: [{from: 0s, to: 2h, rate: 5/s}]}}
requests: {ask: {does: [call: web]}}
services: {web: {threads: 20, does: [logic: 10ms]}}
faults: [${[2, 12, 22, 32, 42, 52].map(fault).join(", ")}]`;
  expect(await found(again, 60, 30 * MINUTE_MS)).toEqual({ how: "down", afterMs: null });
  // In the first minutes nothing shows that.
  expect(await found(again, 60, 5 * MINUTE_MS)).toMatchObject({ how: "back" });
});

test("A backlog that shrinks slowly is followed until it is gone.", async () => {
  // Users who try again once keep the database busy for 97 % of its time.
  const slowly = `run: {to: 2h}
traffic: {ask: {background: [{from: 0s, to: 2h, rate: 15.1/s}]}}
requests: {ask: {timeout: 2.2s, retries: 1, retryPause: 1s, does: [call: db]}}
services: {db: {threads: 1, queue: 1M, does: [logic: 32ms]}}
faults: [{kind: grayService, service: db, slower: 6, at: 2min, for: 40s}]`;
  const recovery = await found(slowly, 40, 2 * MINUTE_MS);
  expect(recovery?.how).toBe("back");
  expect(recovery?.afterMs).toBeGreaterThan(5 * MINUTE_MS);
});

const SHOP = `run: {to: 2min, drain: 1s}
traffic: {buy: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
`;

const SLOW: readonly (readonly [kind: keyof World["waiting"], does: string, parts: string])[] = [
  ["users", "call: db", "services: {db: {threads: 1, queue: 1M, does: [logic: 20ms]}}"],
  ["calls", "call: db", "services: {db: {threads: 1, queue: 1M, does: [logic: 20ms]}}"],
  ["access", "logic: 1ms", "access: {servers: 1, workers: 1, serviceTime: 20ms}"],
  ["messages", "publish: mails", "queues: {mails: {consumers: 1, serviceTime: 1s}}"],
  ["partnersMs", "call: bank", "partners: {bank: {serviceTime: 1s, connections: 10}}"],
  ["setsMs", "write: 1", "sets: {storage: {commits: 50/s}}"],
];

test.each(SLOW)("The backlog of a saturated part grows in `world.waiting`: %s.", (kind, does, parts) => {
  const scenario = read(`${SHOP}requests: {buy: {timeout: 1min, does: [${does}]}}\n${parts}`);
  const world = new World(scenario, { seed: "1", k: 1, fromMs: 0, toMs: 2 * MINUTE_MS, warmUpMs: 0 });
  world.runUntil(10_000);
  const before = world.waiting[kind];
  world.runUntil(30_000);
  expect(before).toBeGreaterThan(0);
  expect(world.waiting[kind]).toBeGreaterThan(2 * before);
});

test.each(["depthMax: 100, whenFull: dropOldest", "allowedLag: 1h"])(
  "A system whose consumers cannot keep up was not healthy before the disturbance (%s).",
  async (terms) => {
    const queue = (consumers: number) => `run: {to: 1h}
traffic: {join: {background: [{from: 0s, to: 1h, rate: 60/s}]}}
requests: {join: {does: [publish: mails]}}
queues: {mails: {consumers: {all: ${consumers}}, serviceTime: 100ms, ${terms}}}`;
    expect(await found(queue(4), 5, 2 * MINUTE_MS)).toEqual({ how: "unwell", afterMs: null });
    expect(await found(queue(8), 5, 2 * MINUTE_MS)).toEqual({ how: "back", afterMs: 0 });
  },
);
