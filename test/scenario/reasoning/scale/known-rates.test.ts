import { sum } from "d3-array";
import { expect, test } from "vitest";
import { spreadWavesOf } from "../../../../src/scenario/reasoning/flow/rates.ts";
import { hasKnownRate } from "../../../../src/scenario/reasoning/scale/known-rates.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

/** A tenth of the requests call `side`, whose cores are 80 % busy. They can serve 125 calls a second. */
const withSide = (...set: string[]) =>
  web(
    "regions=[{id: home, users: 100%, campuses: [a, b]}]",
    "services.web={servers: 400, threads: none, does: [{part: check, share: 10%, does: [call: side]}]}",
    "services.side={servers: 2, cores: 2, threads: 200, does: [logic: 32ms]}",
    ...set,
  );
const CACHED = [
  "services.web.does=[call: side]",
  "services.web.calls.side.cache={hit: 90%, entries: 1000, location: server}",
];
const purge = (share: string) => `faults=[{kind: loseCallCache, service: web, share: ${share}, at: 5s}]`;

test.each<[string, boolean, string[]]>([
  ["a share of the requests", true, []],
  ["clients' retries", true, ["client.retries=2"]],
  ["a fault of its own", true, ["faults=[{kind: grayService, service: side, slower: 1.2, at: 5s}]"]],
  [
    "a carrier that holds requests back",
    false,
    ["faults=[{kind: loseEntry, region: home, carrier: mobile, at: 5s}]"],
  ],
  ["a cache", true, CACHED],
  [
    "a cache that new servers have to fill",
    false,
    [...CACHED, "services.web.scaling={min: 400, max: 800}", "services.web.cores=2"],
  ],
  ["a lost cache that floods it", true, [...CACHED, purge("100%")]],
  ["a lost cache that just saturates it", false, [...CACHED, purge("3%")]],
  [
    "an action that changes the share",
    false,
    ["actions=[{set: services.web.does.check.share, to: 5%, at: 5s}]"],
  ],
  [
    "consumers as callers",
    false,
    ["services.web.does=[publish: jobs]", "queues.jobs={consumers: 9, calls: side}"],
  ],
  ["callers in all data centres alike", true, ["services.side.routing=sameZone"]],
  ["more callers in one data centre", false, ["services.side.routing=sameZone", "services.web.servers=3"]],
])("With %s, whether a side service has a known rate is %s.", (_, isKnown, overrides) => {
  expect(hasKnownRate(withSide(...overrides), "side")).toBe(isKnown);
});

test("A known rate allows five times the scale, but only while the budgets keep enough requests.", () => {
  const withBudget = (keys: string) => coarsestScale(withSide(`budgets=[{id: it, ${keys}}]`));
  expect(coarsestScale(withSide())).toBe(25);
  // A run has 20,000 requests.
  expect(withBudget("figure: latency, step: get, quantile: 99%, max: 1s")).toBe(10);
  expect(withBudget("figure: latency, step: get, quantile: 90%, max: 1s, slices: {each: 4s}")).toBe(20);
  expect(withBudget("figure: availability, min: 99.999%")).toBe(5);
});

test("Requests that follow others spread as the users' pauses do.", () => {
  const scenario = web(
    "requests.get.then=[{request: more, share: 40%, after: {exponential: 10s}}]",
    "requests.more={does: [call: web]}",
  );
  const waves = spreadWavesOf("get", "more", scenario);
  for (const seconds of [1, 10, 100])
    expect(sum(waves, ({ share, afterMs }) => (afterMs <= 1000 * seconds ? share : 0))).toBeCloseTo(
      0.4 * (1 - Math.exp(-seconds / 10)),
      1,
    );
});
