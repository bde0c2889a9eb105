import { expect, test } from "vitest";
import { messages, SMALL, small } from "../small.ts";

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
  expect(messages(SMALL, ["sets.count=1000", "run.to=9h"])).toEqual([
    expect.stringMatching(/sets\.count: found 1000, expected at most 8000 set-hours/),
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
