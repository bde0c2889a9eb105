import { readFileSync } from "node:fs";
import { cross } from "d3-array";
import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { coarsestScaleOfLinks } from "../../../src/scenario/reasoning/tested/links.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { verdictsAfter, verdictsOf } from "../laws/verdicts-of.ts";
import { faults, LOG, QUEUE, THREE_REGIONS } from "./three-regions.ts";

const LOADS = readFileSync(new URL("loads.yaml", import.meta.url), "utf8");

/** The budgets that are missed at 1/1, where a run takes 10 s. TCP saves the calls of the shortest overload. */
const OVERLOADS = ["l105", "l150", "b2s", "b500ms"].flatMap((load) => [`${load}-p99`, `${load}-lost`]);
const MISSED = { none: OVERLOADS, tcp: OVERLOADS.filter((id) => id !== "b500ms-lost") };

test.each(cross(["tcp", "none"] as const, [100, 200]))(
  "with resend: %s, a line at 1/%d passes no budget that it misses at 1/1, and is quick below saturation",
  async (resend, k) => {
    // The budgets on errors below saturation, which this test ignores, would take 640 seeds.
    const verdicts = await verdictsAfter(
      [5, 10, 20, 40],
      LOADS,
      `network.resend=${resend}`,
      `run.scale=1/${k}`,
    );
    expect(MISSED[resend].filter((id) => (verdicts[id] ?? "pass") === "pass")).toEqual([]);
    expect([verdicts["l50-p99"], verdicts["l80-p99"]]).toEqual(["pass", "pass"]);
  },
);

test("coarser scales, which would hide its overloads, give no verdict", () => {
  expect(coarsestScale(scenarioOf(LOADS))).toBe(40);
  const withoutShortestBurst = LOADS.replace("to: 132.5s", "to: 134s");
  expect(coarsestScale(scenarioOf(withoutShortestBurst))).toBe(200);
});

test("at the night's scale, grabs over its backup line take the round trip and no more", async () => {
  const night = `version: 1
name: backup
extends: night.yaml
replace: [run, traffic, faults, budgets]
run: {from: 2015-02-18 22:30, to: "22:31:30", drain: 5s, scale: 1/1060}
lines: [{id: sz-sh-backup, bandwidth: 622Mbps}]
traffic:
  shake: {rounds: [{name: round, at: "22:30", frames: [{after: 0s, rate: 200k/s}, {after: 90s, rate: 200k/s}]}]}
  send: {background: [{from: "22:30", to: "22:31:30", rate: 10.4k/s}]}
faults: [{kind: cutLine, line: sz-sh-main, at: "22:30:01"}]
budgets: [{id: fast, figure: latency, step: grab, clock: service, when: {from: "22:30:30", to: "22:31:30"}, max: 45ms}]
`;
  expect(await verdictsOf(night)).toEqual({ fast: "pass" });
});

test("a synchronous commit at a coarse scale takes as long as at 1/1", async () => {
  const medianAt = async (k: number) => {
    const { goals } = await run(
      scenarioOf(THREE_REGIONS, [
        ...LOG,
        "databases.db.logBytes=2500B",
        "databases.db.replicas.0.sync=true",
        "databases.db.maxConnections=10000",
        "services.web.threads=none",
        "traffic.page.background=[{from: 0s, to: 10s, rate: 1000/s}]",
        "run.to=10s",
        `run.scale=1/${k}`,
        "budgets=[{id: it, figure: latency, step: page, clock: service, quantile: 50%, max: 1s}]",
      ]),
    );
    return goals?.[0]?.value ?? Number.NaN;
  };
  // A simulated write uses the line for 10 ms.
  expect(Math.abs((await medianAt(50)) - (await medianAt(1)))).toBeLessThan(2);
});

describe("the coarsest scale of links", () => {
  const coarsestWith = (...set: string[]) => Math.round(coarsestScaleOfLinks(scenarioOf(THREE_REGIONS, set)));
  const LOCAL = "services.web.does=[wait: 1ms]";
  const NEAR = "services.api.servers={a: 1, b: 1, c: 1}";
  const congested = "congestCarrier, region: a, carrier: fixed, capacity: 10%";

  // 500 B take 0.04 ms on a line, whose buffer has 50 ms. 125 kB take 0.01 ms on a carrier's link, whose buffer has 200 ms.
  test.each<[string, string[], number]>([
    ["leaves five messages in a line's buffer", [], 250],
    ["counts the size of a call", ["services.web.calls.api.bytes.down=2500B"], 50],
    [
      "counts a request that crosses a line",
      ["requests.page={does: [call: api], bytes: {up: 2500B, down: 1B}}"],
      50,
    ],
    ["counts the writes of a log", [...LOG, "databases.db.logBytes=2500B"], 50],
    ["counts the messages of a queue", [...QUEUE, "queues.events.bytes=2500B"], 50],
    ["counts a fault of bandwidth", [faults("degradeLine, line: ac, bandwidth: 20%, at: 1s")], 50],
    ["counts the lines of a detour", ["lines.bc.bandwidth=20Mbps"], 50],
    ["is 1/1 if a message takes long", ["lines.ac.bandwidth=10Mbps"], 1],
    [
      "counts carriers, but no unused line",
      [LOCAL, NEAR, "requests.page.bytes={up: 1kB, down: 125kB}"],
      4000,
    ],
    [
      "counts congestion of a carrier",
      [
        LOCAL,
        "requests.page.bytes={up: 125kB, down: 1kB}",
        faults(`${congested}, at: 1s, for: 1s`, `${congested}, at: 5s`),
      ],
      400,
    ],
    [
      "multiplies faults that overlap",
      [
        LOCAL,
        "requests.page.bytes={up: 12.5kB, down: 1kB}",
        faults(`${congested}, at: 1s`, `${congested}, at: 5s`),
      ],
      400,
    ],
    [
      "counts the detour of a lost entry",
      [
        LOCAL,
        "requests.page.bytes={up: 21kB, down: 1kB}",
        faults("loseEntry, region: a, carrier: fixed, at: 1s"),
      ],
      200,
    ],
  ])("%s", (_, set, k) => {
    expect(coarsestWith(...set)).toBe(k);
  });
});
