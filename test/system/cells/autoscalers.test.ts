/** Each set has its own autoscaler. */
import { range, sum } from "d3-array";
import { expect, test } from "vitest";
import { serverCounts } from "../../../src/report/server-counts.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { eventsOf, expectWithin, lostIn, TWO_REGIONS } from "./systems.ts";

/** A server has 10 requests a second at its target. The traffic triples after 20 s. */
const SHOP = `version: 1
name: Sets with autoscalers
defaults: neutral
run: {to: 80s}
client: {retries: 0}
traffic: {page: {background: [{rate: 50/s}, {from: 20s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
sets: {count: 2}
services:
  web:
    shards: sets
    threads: 20
    cores: 1
    start: {takes: 5s}
    scaling: {min: 6, max: 40, request: 1, target: 50%}
    does: [logic: 50ms]
`;

const runWith = (...set: string[]) => run(scenarioOf(SHOP, set));
const changesOf = (result: Result) => eventsOf(result, "scale").map(({ atMs, servers }) => [atMs, servers]);
const addedIn = (result: Result, set: string) =>
  sum(eventsOf(result, "scale"), (event) => (event.set === set ? event.servers : 0));

test("One set with an autoscaler equals the same service without sets.", async () => {
  const inSet = await runWith("sets.count=1");
  const plain = await runWith("sets.count=1", "services.web.shards=1");
  expect(changesOf(inSet).length).toBeGreaterThan(1);
  expect([changesOf(inSet), lostIn(inSet)]).toEqual([changesOf(plain), lostIn(plain)]);
});

test("Equal sets equal the file that writes each as a region.", async () => {
  const [inSets, asRegions] = [await runWith(), await runWith(...TWO_REGIONS, "services.web.shards=1")];
  const serversAt = (result: Result, ms: number) =>
    serverCounts(result, "web").findLast(({ atMs }) => atMs <= ms)?.count ?? 0;
  // Each of the two autoscalers may round the other way.
  for (const ms of range(0, 80_000, 15_000))
    expectWithin(serversAt(inSets, ms) - serversAt(asRegions, ms), -2, 2);
  expectWithin(serversAt(inSets, 80_000), 14, 18);
});

test("An autoscaler sees only its own set, and has its part of the maximum.", async () => {
  const result = await runWith(
    "services.web.scaling.max=10",
    "traffic.page.background=[{rate: 50/s}]",
    "faults=[{kind: grayService, service: web, cell: set-01, slower: 3, at: 10s}]",
  );
  expect([addedIn(result, "set-00"), addedIn(result, "set-01")]).toEqual([0, 2]);
});

test("Limits by region are divided among the sets of that region.", async () => {
  const result = await runWith(
    ...TWO_REGIONS,
    "sets.count=4",
    "services.web.scaling.min={us: 2, eu: 2}",
    "services.web.scaling.max={us: 6, eu: 4}",
  );
  const added = range(4).map((set) => addedIn(result, `set-0${set}`));
  expect(added.toSorted()).toEqual([1, 1, 2, 2]);
});

test("No set gets less of the maximum than of the minimum.", async () => {
  const limits = "services.web.scaling={min: 7, max: 8, request: 1, target: 50%, calm: 15s}";
  const result = await runWith("sets.count=5", limits, "traffic.page.background=[{rate: 10/s}]");
  expect(changesOf(result)).toEqual([]);
});

test("A set that joins later begins with its minimum.", async () => {
  const result = await runWith("run.to=10s", "sets.joins=[{at: 5s, count: 1}]", "services.web.servers=15");
  expect(eventsOf(result, "scale")).toMatchObject([{ atMs: 0, set: "set-02", servers: -3 }]);
});

test("A masked set scales down, while the other grows.", async () => {
  const result = await runWith(
    "traffic.page.background=[{rate: 60/s}]",
    "requests.page.home=new",
    "services.web.servers=6",
    "services.web.scaling={min: 2, max: 40, request: 1, target: 50%, calm: 30s}",
    "actions=[{set: sets.masked, to: set-00, at: 10s}]",
  );
  expect(addedIn(result, "set-00")).toBe(-2);
  expectWithin(addedIn(result, "set-01"), 3, 4);
});

test.each([
  ["services.web.scaling.min=1", "services.web.scaling.min"],
  ["services.web.shards=2", "services.web.scaling"],
])("%s is refused at %s.", (set, key) => {
  expect(() => scenarioOf(SHOP, [set])).toThrow(key);
});
