import { expect, test } from "vitest";
import { decodeResult } from "../../../src/result/decode.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, scenarioOf, smallNight } from "./small-night.ts";

/** Worlds that are allowed, though few would think of them. */
const WORLDS: [what: string, k: number, ...set: string[]][] = [
  ["a scale that is no whole number", 100 / 3],
  ["a region where nobody lives", 50, "regions.sz.users=100%", "regions.sh.users=0%"],
  [
    "a region where nobody lives, and no order",
    50,
    "regions.sz.users=100%",
    "regions.sh.users=0%",
    "regions.sh.orders=sz",
    "access.overload={kind: tokenBucket, rate: 100k/s, burst: 100}",
  ],
  ["one set left to a region that refuses", 50, "sets.count=4", "sets.logic.servers=1"],
  [
    "packets that expire while copies are down",
    50,
    "packets.expiry=30s",
    "faults=[{kind: crashReplica, set: set-00, replica: 0, at: 20s, for: 1min}, {kind: crashReplica, set: set-00, replica: 1, at: 20s, for: 1min}]",
  ],
  [
    "a campus that two faults take",
    50,
    "faults=[{kind: loseIdc, idc: sz-1, at: 20s, for: 30s}, {kind: loseIdc, idc: sz-1, at: 30s, for: 30s}]",
  ],
];

test.each(WORLDS)("%s: no invariant is violated, and the result can be written and read", (_, k, ...set) => {
  const { world, result } = runWorld(smallNight("run.to=20:01", ...set), { k });
  expectLawful(world, result);
  expect(decodeResult(encodeResult(result)).totals.shake.offered).toBeGreaterThan(0);
});

test("latencies over time begin at the start of the run", () => {
  const { result } = runWorld(smallNight("run.to=20:01"), { fromMs: 5000 });
  const { steps, latency } = result.series;
  const began = steps.shake.offered.slice(0, 10).reduce((sum, count) => sum + count, 0);
  expect(latency.shake.answered?.[0]).toBe(began);
});

test("No request takes longer than both attempts and the pause between them.", () => {
  const { result } = runWorld(smallNight("run.to=20:01", "carriers.access.2g.loss=45%"), { k: 5 });
  const { shake, grab, open } = result.latencyMs;
  for (const { client } of [shake, grab, open]) {
    expect(client.max).toBeGreaterThan(16_000);
    expect(client.max).toBeLessThan(2 * 15_000 + 1500);
  }
});

test.each(["s5", "s12", "s22"])(
  "A worker that is freed between two shakes takes the next request in the order of time (seed %s).",
  (seed) => {
    const night = scenarioOf(`
version: 1
name: workers
run: {to: "20:00:04", drain: 10s, scale: 1/20, seed: ${seed}}
population: {users: 200k}
traffic:
  shake: {background: [{from: "20:00", to: "20:00:04", rate: 20k/s}]}
  send: {background: [{from: "20:00", to: "20:00:04", rate: 1k/s}], rounds: []}
access: {blocking: true, workers: 2, servers: 18, queueMax: 100}
sets: {count: 12}
client: {timeout: {wifi: 1s, cellular: 1s}}
budgets: []
`);
    const { shake } = runWorld(night).result.totals;
    expect(shake.answered.full).toBeGreaterThan(0.1 * shake.offered);
  },
);
