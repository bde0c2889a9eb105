import { max } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { formatProblem } from "../../../../src/scenario/problem.ts";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { notesOnSize } from "../../../../src/scenario/reasoning/notes/notes-on-size.ts";
import { notesOnTraps } from "../../../../src/scenario/reasoning/notes/notes-on-traps.ts";

const SHOP = `version: 1
name: Shop
defaults: neutral
run: {to: 30s}
regions: [{id: east, users: 50%, campuses: [a, b]}, {id: west, users: 50%, campuses: [c]}]
traffic: {buy: {background: [{rate: 10/s}]}}
requests: {buy: {does: [call: api]}}
services:
  api: {servers: 4, threads: 10, does: [call: db/get, call: db/put, publish: orders]}
  worker: {servers: 2, threads: 4, does: [logic: 5ms]}
databases:
  db: {primary: a, replicas: [{in: b}], reads: {get: [wait: 2ms]}, writes: {put: [wait: 5ms]}}
queues: {orders: {consumers: 2, calls: worker}}
`;

function shopWith(set: readonly string[]) {
  const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set });
  return loaded.ok ? loaded : expect.fail(loaded.problems.map(formatProblem).join("\n"));
}

function trapsWith(set: readonly string[]): string[] {
  const { scenario, source } = shopWith(set);
  return notesOnTraps(scenario, source.tree).flat();
}

const keyOf = (note: string) => note.slice(0, note.indexOf(":"));

const does = (steps: string) => `services.api.does=[${steps}, publish: orders]`;
const replica = (keys: string) => `databases.db.replicas=[{${keys}}]`;
const lost = (keys: string) => `faults=[{kind: loseServers, at: 10s, for: 10s, ${keys}}]`;
const frames = (first: string) =>
  `traffic.buy.rounds=[{name: sale, at: 5s, frames: [${first}, {after: 20s, rate: 5/s}]}]`;
const HIT = ["databases=null", does("{read: 2, hit: 90%}")];
const WORKERS = lost("service: worker");
const JUMP = frames("{after: 10s, rate: 5/s}");

test.each([
  ["a write beside a named database", [does("call: db/get, write: 1")], "services.api.does"],
  [
    "a request's read beside a named database",
    ["requests.buy.does=[read: 2, call: api]"],
    "requests.buy.does",
  ],
  ["a hit rate without a cache", HIT, "services.api.does"],
  ["an unread replica among other users", [replica("in: c")], "databases.db.replicas.0"],
  ["an unread replica with a lag", [replica("in: b, lag: 1s")], "databases.db.replicas.0"],
  ["lost workers of a queue", [WORKERS], "faults.0"],
  ["all lost workers of a queue, by their number", [lost("service: worker, servers: 2")], "faults.0"],
  ["a round that begins with a jump", [JUMP], "traffic.buy.rounds.0.frames"],
])("%s gets a warning in validate, run and check", (_, set, key) => {
  const traps = trapsWith(set);
  expect(traps.map(keyOf)).toEqual([key]);
  const { scenario, source } = shopWith(set);
  for (const place of [undefined, "summary", "check"] as const)
    expect(notesOn(scenario, source, place)).toContain(traps[0]);
});

test.each([
  ["a local standby", []],
  ["a write without a named database", ["databases=null", does("write: 1")]],
  ["a write in cells", [does("call: db/get, write: 1"), "sets.count=4"]],
  ["a write to storage that the file describes", [does("call: db/get, write: 1"), "sets.storage.replicas=3"]],
  ["a hit rate with a cache", [...HIT, "sets.cache.hit=95%"]],
  ["a distant standby", [replica("in: c, reads: false")]],
  [
    "a replica in a region without users",
    [replica("in: c"), "regions.east.users=100%", "regions.west.users=0%"],
  ],
  ["a read that names the primary", [replica("in: c"), does("{call: db/get, from: primary}")]],
  ["a database without reads", [replica("in: c"), does("call: db/put")]],
  ["one lost worker", [lost("service: worker, servers: 1")]],
  ["workers that are lost in one region", [lost("service: worker, region: west")]],
  ["a fault that is off", [lost('service: worker, "off": true')]],
  ["a lost service that requests call, too", [WORKERS, does("call: worker")]],
  ["a round that begins at once", [frames("{after: 0s, rate: 5/s}")]],
  ["a round that begins at 0/s", [frames("{after: 10s, rate: 0/s}")]],
])("%s gets no warning", (_, set) => {
  expect(trapsWith(set)).toEqual([]);
});

/** The last map that a warning tells its reader to write. */
const lineIn = (set: readonly string[]) =>
  trapsWith(set)[0]
    ?.match(/\{[^{}]+\}/g)
    ?.at(-1) ?? "";
const settingIn = (set: readonly string[]) => /\S+=\S+/.exec(trapsWith(set)[0] ?? "")?.[0] ?? "";

test.each<[string, () => string[]]>([
  ["a second database", () => [does(lineIn([does("write: 1")]))]],
  ["a standby", () => [replica("in: c"), settingIn([replica("in: c")])]],
  ["lost workers", () => [`faults=[${lineIn([WORKERS]).replace("}", ", at: 10s, for: 10s}")}]`]],
  ["a jump", () => [frames(`${lineIn([JUMP])}, {after: 10s, rate: 5/s}`)]],
])("the remedy for %s is valid, and ends the warning", (_, mended) => {
  expect(trapsWith(mended())).toEqual([]);
});

test("the remedy for a hit rate gives that hit rate", async () => {
  const readsWith = async (set: readonly string[]) => (await run(shopWith(set).scenario)).staleness.reads;
  const missed = (await readsWith([...HIT, settingIn(HIT)])) / (await readsWith(HIT));
  expect(missed).toBeCloseTo(0.1, 1);
});

test.each([
  ["in: c", "db:c"],
  ["in: b, lag: 1s", "db:b"],
])("the remedy for the unread replica {%s} sends reads to it", async (keys, instance) => {
  const peakWith = async (...set: string[]) => {
    const { series } = await run(shopWith([replica(keys), ...set]).scenario);
    return max(series.parts.services?.[instance]?.callsRps ?? [], (rate) => rate);
  };
  expect(await peakWith()).toBe(0);
  expect(await peakWith(does(lineIn([replica(keys)])))).toBeGreaterThan(3);
});

const regions = (idle: number) =>
  `regions=[{id: east, users: 100%, campuses: [a, b]}${Array.from({ length: idle }, (_, i) => `, {id: r${i}, users: 0%, campuses: [c${i}]}`).join("")}]`;
const unused = (count: number) =>
  `databases={db: {reads: {get: [wait: 1ms]}, writes: {put: [wait: 1ms]}}${Array.from({ length: count }, (_, i) => `, d${i}: {reads: {get: [wait: 1ms]}}`).join("")}}`;

test.each([
  ["regions", [regions(11), "services.api.servers={east: 2}", "services.worker.servers={east: 2}"], 1],
  ["regions", [regions(5), "services.api.servers={east: 2}", "services.worker.servers={east: 2}"], 0],
  ["databases", [unused(100)], 1],
  ["databases", [unused(5)], 0],
])("only many idle %s are named before the run that they slow down (%#)", (_, set, count) => {
  // Consumers that are counted for each set would get a note of their own.
  const { scenario, source } = shopWith([...set, "queues.orders.consumers={all: 4}"]);
  const notes = notesOnSize(scenario).flat();
  expect(notes).toHaveLength(count);
  expect(notesOn(scenario, source, "run")).toEqual(notes);
});
