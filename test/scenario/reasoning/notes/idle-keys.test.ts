import { expect, test } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { notesOnIdle } from "../../../../src/scenario/reasoning/notes/idle-keys.ts";
import { SMALL } from "../../small.ts";

const OWN = `version: 1
name: own
defaults: neutral
run: {from: 2026-01-01 09:00, to: 5s}
traffic: {a: {background: [{from: 0s, to: 5s, rate: 100/s}]}}
requests: {a: {does: [{logic: 1ms}, {read: 1}, {write: 1}]}}
`;

function loaded(text: string, ...set: string[]) {
  const found = loadScenario({ text, name: "f.yaml" }, { set });
  if (!found.ok) throw new Error("it does not load");
  return found;
}
const notes = (text: string, ...set: string[]): string[] => {
  const { scenario, source } = loaded(text, ...set);
  return notesOnIdle(scenario, source.tree).flat();
};

const IDLE = [
  "packets.release.rate=5/s",
  "packets.reaction=3s",
  "bank.timeout=1s",
  "population.shakeGap=8s",
  "population.winsPerUser=1",
  "client.again.afterBusy=50%",
  "client.later.share=10%",
  "access.relayTime=1ms",
  "bytes.shake.up=9kB",
  "bytes.static=9kB",
  "bytes.prepush=false",
  "queues.wallet.consumers=1",
  "chain.shake=access",
  "chain.orders={logic: near, operations: 3}",
  "chain.steps.open={logic: near, operations: 3}",
  "priorities.open=15",
  "sets.logic.serviceTime=9ms",
  "sets.grab.serialTime=9ms",
  "sets.storage.connections=1",
  "sets.storage.work=9ms",
  "sets.storage.deadlockCheck=9ms",
  "sets.storage.lockWait=1ms",
  "ladder.catchUp=1s",
  "ladder.access.window=1s",
];

test("a key is reported if it has no effect on own requests, and changing it changes nothing", async () => {
  expect(notes(OWN)).toEqual([]);
  const outcome = async (...set: string[]) => {
    const { scenario, topology, ...result } = await run(loaded(OWN, ...set).scenario);
    return JSON.stringify(result);
  };
  const plain = await outcome();
  for (const set of IDLE) {
    expect(notes(OWN, set), set).toEqual([
      expect.stringContaining("no effect, because this scenario has no shakes"),
    ]);
    expect((await outcome(set)) === plain, set).toBe(true);
  }
  expect((await outcome("access.serviceTime=9ms")) === plain).toBe(false);
});

test("keys of sets are reported if no request uses a set", () => {
  const services = `${OWN.replace(/\[\{logic.*\]/, "[{call: front}]")}services: {front: {threads: 2, does: [{logic: 1ms}]}}\n`;
  expect(notes(services)).toEqual([]);
  expect(notes(services, "sets.count=3")).toEqual([expect.stringContaining("sets: no effect")]);
  expect(notes(OWN, "sets.count=3")).toEqual([]);
});

test("keys for the threads of a service are reported if it has no limit, and change nothing", async () => {
  const text = `${OWN.replace(/\[\{logic.*\]/, "[{call: front}]")}services: {front: {servers: 2, threads: none, cores: 1, does: [{logic: 15ms}]}}\n`;
  const idle = ["threadsPerPeer=5", "queue=0", "whenFull=drop", "overload={kind: codel}"];
  const overrides = idle.map((set) => `services.front.${set}`);
  const outcome = async (...set: string[]) => {
    const { scenario, topology, ...result } = await run(loaded(text, ...set).scenario);
    return JSON.stringify(result);
  };
  const plain = await outcome();
  expect(notes(text)).toEqual([]);
  for (const set of overrides) {
    expect(notes(text, set)).toEqual([
      `${set.split("=")[0]}: no effect, because no request waits for a thread with threads: none`,
    ]);
    expect((await outcome(set)) === plain, set).toBe(true);
  }
  expect(notes(text, ...overrides, "services.front.threads=3")).toEqual([]);
  expect(notes(text, "services.front.overload={kind: concurrencyLimit, limit: 3}")).toEqual([]);
});

test("a changed pause between shakes is reported, with the action that changes measured traffic", () => {
  expect(notes(SMALL)).toEqual([]);
  expect(notes(SMALL, "population.shakeGap=8s")).toEqual([
    expect.stringContaining("{set: population.shakeGap"),
  ]);
});

test("An allowed lag for all queues holds for own queues with neutral defaults; otherwise a note names their keys.", () => {
  const queues = "queues: {allowedLag: 2h, import: {serviceTime: 1ms}, mails: {allowedLag: 1s}}\n";
  const text = `${OWN.replace("{write: 1}", "{publish: import}, {publish: mails}")}${queues}`;
  expect(loaded(text).scenario).toMatchObject({
    queues: { import: { allowedLag: 7_200_000 }, mails: { allowedLag: 1000 } },
  });
  expect(notes(text)).toEqual([]);
  const ofGala = text
    .replace("defaults: neutral", "defaults: gala")
    .replace("traffic: {", "traffic: {shake: {}, send: {}, ");
  expect(notes(ofGala)).toEqual([
    "queues.allowedLag: no effect on your queues: set queues.import.allowedLag, queues.mails.allowedLag",
    "traffic.shake, traffic.send: no effect, because this scenario has no shakes or packets",
  ]);
});

test("crowding is reported if no requests share a core", () => {
  const of = (service: string) =>
    notes(
      `${OWN.replace(/\[\{logic.*\]/, "[{call: front}]")}services: {front: {${service}, crowding: 5%, does: [{logic: 1ms}]}}\n`,
    );
  const note = "services.front.crowding: no effect, because no requests share a core";
  expect(of("threads: 50")).toEqual([note]);
  expect(of("threads: none, cores: 1")).toEqual([note]);
  expect(of("threads: 50, cores: 1")).toEqual([]);
});

const CALLS = [
  "requests.a.does=[call: web]",
  "services={web: {threads: 50, does: [call: api]}, api: {threads: 50, does: [wait: 5ms]}}",
];

test.each([
  ["network.callTimeout", "1ms", CALLS, "services.api.does=[write: 1]"],
  [
    "traffic.a.batch",
    "50",
    ["traffic.a={closed: {clients: 5, think: 1s}}"],
    "traffic.a.background=[{from: 0s, to: 5s, rate: 50/s}]",
  ],
])("%s has a note only where it changes nothing", async (key, value, system, needed) => {
  const effectIn = async (...set: string[]) => {
    const latency = async (...more: string[]) =>
      JSON.stringify((await run(loaded(OWN, ...set, ...more).scenario)).latencyMs);
    return {
      keys: notes(OWN, ...set, `${key}=${value}`).map((note) => note.split(":")[0]),
      isSame: (await latency()) === (await latency(`${key}=${value}`)),
    };
  };
  expect(notes(OWN, ...system)).toEqual([]);
  expect(await effectIn(...system)).toEqual({ keys: [key], isSame: true });
  expect(await effectIn(...system, needed)).toEqual({ keys: [], isSame: false });
});
