import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";

/** A minute of requests that a service, a partner or a queue handles. */
const systemWith = (rate: string, request: string, parts: string) => `
version: 1
name: an ordinary system
defaults: neutral
run: {from: 2026-01-01 20:00, to: 1min}
traffic: {page: {background: [{from: 0s, to: 1min, rate: ${rate}}]}}
requests: {page: ${request}}
${parts}
`;

/** The notes of `validate` that begin with this key. */
function notesAbout(key: string, text: string, set: readonly string[] = []): string[] {
  const loaded = loadScenario({ text, name: "system.yaml" }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return notesOn(loaded.scenario, loaded.source).filter((note) => note.startsWith(`${key}:`));
}

const UPLOADS = systemWith(
  "6/s",
  "{bytes: {up: 20MB, down: 1kB}, does: [call: api]}",
  "services: {api: {servers: 4, threads: 16, does: [logic: 50ms]}}",
);
const TWO_CONNECTIONS = systemWith(
  "100/s",
  "{does: [call: web]}",
  `services:
  web: {servers: 1, threads: 20, does: [call: db/order], calls: {db: {pool: 10, whenFull: wait}}}
  db: {threads: none, does: {order: [wait: 10ms, call: db/audit], audit: [wait: 5ms]}, calls: {db: {pool: 10, whenFull: wait}}}`,
);
const FEW_CALLERS = systemWith(
  "300/s",
  "{does: [call: gateway]}",
  `services:
  gateway: {servers: 2, threads: none, does: [call: prices]}
  prices: {servers: 10, threads: 100, cores: 1, does: [logic: 20ms]}`,
);
/** 9 of the 10 places of each server are taken on average. */
const FULL_SERVERS = systemWith(
  "36/s",
  "{does: [call: room]}",
  "services: {room: {servers: 40, threads: 10, queue: 0, choose: twoChoices, does: [wait: 10s]}}",
);
const PARTITIONS = systemWith(
  "20/s",
  "{does: [publish: events]}",
  "queues: {events: {partitions: 12, consumers: {all: 12}, serviceTime: 100ms}}",
);
const QUOTA = systemWith(
  "900/h",
  "{does: [call: geocoder]}",
  "partners: {geocoder: {serviceTime: 100ms, limit: 1000/h, whenFull: refuse}}",
);

test.each([
  // 20 MB x 8 / 10 Mbps = 16 s.
  ["a large upload keeps no thread", "requests.page.bytes", UPLOADS, /16 s at 10 Mbps.*\{wait: 16s\}/],
  [
    "a second connection comes from another pool",
    "services.db.calls.db.pool",
    TWO_CONNECTIONS,
    /the pool of web\./,
  ],
  [
    "calls reach servers without a connection",
    "services.prices.choose",
    FEW_CALLERS,
    /services\.prices\.servers=2$/,
  ],
  [
    "servers reject requests while others have room",
    "services.room.choose",
    FULL_SERVERS,
    /services\.room\.choose=leastBusy$/,
  ],
  [
    "any consumer reads any partition",
    "queues.events.partitions",
    PARTITIONS,
    /queues\.events\.readBy=owner$/,
  ],
  [
    "an hourly limit is that of one second",
    "partners.geocoder.limit",
    QUOTA,
    /an hour.*geocoder\.burst=1000$/,
  ],
])("A note says that %s, and what to change.", (_what, key, text, advice) => {
  expect(notesAbout(key, text)).toEqual([expect.stringMatching(advice)]);
});

test.each([
  ["a small upload", "requests.page.bytes", UPLOADS, "requests.page.bytes.up=100kB"],
  ["an upload that no thread reads", "requests.page.bytes", UPLOADS, "services.api.threads=none"],
  ["an upload that a service waits for", "requests.page.bytes", UPLOADS, "services.api.does=[wait: 16s]"],
  // 60/s x 20 ms = 1.2 of 2 cores.
  ["calls that two servers can answer", "services.prices.choose", FEW_CALLERS, "traffic.load=0.2"],
  ["callers that reach all servers", "services.prices.choose", FEW_CALLERS, "services.gateway.servers=10"],
  ["the least busy server", "services.room.choose", FULL_SERVERS, "services.room.choose=leastBusy"],
  ["requests that wait for a busy server", "services.room.choose", FULL_SERVERS, "services.room.queue=100"],
  ["servers that are hardly ever full", "services.room.choose", FULL_SERVERS, "traffic.load=0.7"],
  ["partitions with owners", "queues.events.partitions", PARTITIONS, "queues.events.readBy=owner"],
  ["a limit with a burst", "partners.geocoder.limit", QUOTA, "partners.geocoder.burst=1000"],
  ["a limit for a second", "partners.geocoder.limit", QUOTA, "partners.geocoder.limit=5/s"],
])("No note warns of %s.", (_what, key, text, set) => {
  expect(notesAbout(key, text, [set])).toEqual([]);
});
