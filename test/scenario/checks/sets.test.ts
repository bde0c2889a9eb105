import { expect, test } from "vitest";
import { allFailures, everyFailureNamed } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { load, messages, SMALL, small } from "../small.ts";

const regions =
  "regions: [{id: sz, name: Sz, users: 50%, campuses: [a, b, c]}, {id: sh, name: Sh, users: 50%, campuses: [d]}]";

test("each region needs a set", () => {
  expect(messages(small(`${regions}\nsets: {count: 2}`))).toEqual([]);
  expect(messages(small(`${regions}\nsets: {count: 1}`))).toEqual([
    expect.stringMatching(/sets\.count: found 1, expected at least 2/),
  ]);
});

test("a list of data centres must give each region a set, among the first sets", () => {
  const refused = (sets: string, ...set: string[]) =>
    messages(small(`${regions}\nsets: {${sets}}`), set).map(
      (text) => /sets\.[\w.]+: found [^,]+/.exec(text)?.[0],
    );
  expect(refused("count: 3, in: [a, a, d]")).toEqual([]);
  expect(refused("count: 3, in: [a, b]")).toEqual(["sets.in: found no set in sh"]);
  expect(refused("count: 2, in: [a, a, d]")).toEqual(["sets.count: found 2"]);
  expect(refused("count: 2, in: [a, a, d], joins: [{at: '20:20'}]")).toEqual(["sets.count: found 2"]);
  expect(refused("count: 3, in: [a, e, d]")).toEqual(['sets.in.1: found "e"']);
  expect(refused("count: 3, in: []")).toHaveLength(1);
  expect(refused("count: 3, in: [a, b]", "regions.sh.orders=sz")).toEqual([]);
  expect(refused("count: 3, in: [a, d]", "regions.sh.orders=sz")).toEqual(['sets.in.1: found "d"']);
});

test("sets join within the run, in order, up to 1,000 sets", () => {
  const joins = (text: string) => messages(small(`sets: {count: 48, joins: [${text}]}`));
  expect(joins('{at: "20:20"}, {at: "20:20", count: 3}, {at: "20:40"}')).toEqual([]);
  expect(joins('{at: "05:00"}')).toEqual([
    expect.stringMatching(/sets\.joins\.0\.at: found "05:00", expected a time between run\.from and run\.to/),
  ]);
  expect(joins('{at: "20:40"}, {at: "20:20"}')).toEqual([
    expect.stringMatching(/sets\.joins\.1\.at: found "20:20", expected a time not before the previous join/),
  ]);
  expect(joins('{at: "20:20", count: 953}')).toEqual([
    expect.stringMatching(/sets\.joins: .*expected at most 1000 sets in all/),
  ]);
});

test("a fault can affect a set that joins later, but not an unknown set", () => {
  const faults = (set: string) =>
    messages(
      small(
        `sets: {count: 12, joins: [{at: "20:20"}]}\nfaults: [{kind: setDatabaseDown, set: ${set}, at: "20:30"}]`,
      ),
    );
  expect(faults("set-12")).toEqual([]);
  expect(faults("set-13")).toEqual([expect.stringMatching(/found "set-13", expected the name of a set/)]);
});

test("scenarios that are too large to simulate or to store are refused", () => {
  const campuses = Array.from({ length: 511 }, (_, i) => `c${i}`).join(", ");
  const many = small(`regions: [{id: sz, users: 100%, campuses: [${campuses}]}]\nlines: []\nroutes: []`);
  expect(messages(many, ["access.servers=2k", "sets.count=511"])).toEqual([]);
  expect(messages(many.replace("c0", "c0, more"), ["access.servers=2k", "sets.count=512"])).toEqual([
    expect.stringMatching(/regions: found .*, expected at most 512 regions and data centres together/),
  ]);
});

test.each([
  ["queues.wallet.retries=255", "254"],
  ["queues.wallet.brokers.failover=0s", "may not be zero"],
  [
    "sets.storage={mode: leaderless, applyRate: 1k/s}",
    "mode: leader and at least 2 replicas, which apply the primary's writes",
  ],
  [
    "sets.storage={replicas: 1, write: 1, applyRate: 1k/s}",
    "mode: leader and at least 2 replicas, which apply the primary's writes",
  ],
  ["sets.storage={mode: leaderless, ackTimeout: 1s}", "mode: leader, whose primary waits for replicas"],
  [
    "ladder={rungs: [{name: a, gives: avatars, on: 90%, off: 70%, saves: 1%}], byHand: [{rung: a, at: 1min, regions: [hs]}]}",
    "the id of a region: sz, sh",
  ],
])("%s is refused", (set, expected) => {
  expect(messages(SMALL, [set])).toEqual([expect.stringContaining(expected)]);
});

/** Names one set with every key that can. */
const namingSet = (set: string) => `version: 1
name: sets
defaults: neutral
run: {to: 1min}
traffic: {pay: {background: [{rate: 10/s}]}}
requests: {pay: {home: new, does: [call: web]}}
services: {web: {shards: sets, threads: 9, does: [write: 1]}}
faults:
  - {kind: setDatabaseDown, name: set-1, set: ${set}, at: 5s, for: 2s}
  - {kind: slowReplicas, sets: [${set}], factor: 2, at: 5s}
  - {kind: loseServers, service: web, cell: ${set}, at: 5s}
actions: [{at: 9s, set: sets.masked, to: ${set}}]
budgets:
  - {id: set-1, figure: rto, of: ${set}, max: 1min}
  - {id: lag, figure: lag, except: [${set}/2], max: 1min}
  - {id: busy, figure: utilisation, of: sets, parts: [${set}], max: 90%}
failures: {contain: [set/${set}]}
words: {${set}: Berlin}
`;

test.each([
  [90, "set-01"],
  [147, "set-001"],
])("among %i sets, %s is found with any count of leading zeros", (count, name) => {
  const set = [`sets.count=${count}`];
  const { failures: _, ...expected } = load(namingSet(name), set);
  for (const written of ["set-1", "set-01", "set-001", "set-0001"]) {
    const scenario = load(namingSet(written), set);
    expect(scenario).toMatchObject(expected);
    const named = everyFailureNamed(allFailures(scenario), `set/${written}`, ["down"]);
    expect(new Set(named.map(({ part }) => part))).toEqual(new Set([name]));
  }
  expect([expected.faults[0]?.name, expected.budgets[0]?.id]).toEqual(["set-1", "set-1"]);
  expect(messages(namingSet(`set-0${count}`), set)).not.toEqual([]);
});

test("a database may have a name that looks like that of a set", () => {
  const text = small(
    "databases: {set-1: {reads: {get: [wait: 1ms]}}}\nbudgets: [{id: back, figure: rto, of: set-1, max: 1min}]",
  );
  expect(load(text).budgets).toMatchObject([{ of: "set-1" }]);
});

test("the limit on consumers applies to each set, also if the sets share a queue", () => {
  const refused = (consumers: string, byHand = 1) =>
    messages(
      `version: 1
name: consumers
defaults: neutral
traffic: {pay: {background: [{rate: 10/s}]}}
requests: {pay: {does: [publish: jobs]}}
sets: {count: 48}
queues: {jobs: {consumers: ${consumers}}}
actions: [{at: 1min, set: queues.jobs.consumers, to: ${byHand}}]`,
    ).map((text) => / ([\w.]+): found/.exec(text)?.[1]);
  expect(refused("{all: 480k}", 480_000)).toEqual([]);
  expect(refused("10k", 10_000)).toEqual([]);
  expect(refused("{all: 480001}", 480_001)).toEqual(["queues.jobs.consumers.all", "actions.0.to"]);
  expect(refused("10k", 10_001)).toEqual(["actions.0.to"]);
  expect(refused("10001")).toEqual(["queues.jobs.consumers"]);
});
