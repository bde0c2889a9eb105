import { expect, test } from "vitest";
import { leftToGate } from "../../../src/analysis/experiment/left-to-gate.ts";
import { Peaks } from "../../../src/analysis/experiment/peaks.ts";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { rowOfStarts } from "../../../src/analysis/failures/worst-start.ts";
import type { FailureRow } from "../../../src/result/ask/failures.ts";
import { acceptLines } from "../../../src/result/text/accept-entry.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { allFailures, type Failure } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { shop, shopTrials, surveyed, TWO_REGIONS } from "./surveyed.ts";

const spike = (at: string, rate: number, lasts = "30s") =>
  `[{name: at-${at}, at: ${at}, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: ${rate}/s}, {after: ${lasts}, rate: 0/s}]}]`;
const SETS = [
  "run.to=130s",
  "sets={count: 2, storage: {replicas: 3, write: 1, asyncLag: 1s}}",
  "requests={browse: {does: [read: 1]}, buy: {does: [write: 1]}}",
  "traffic={browse: {background: [{rate: 1/s}]}, buy: {background: [{rate: 4/s}]}}",
];
const SPIKE = [...SETS, `traffic.buy.rounds=${spike("60s", 100)}`];
const LEADER = "leader/set-00/down";
const UP = "{id: up, figure: availability, min: 90%}";
const lostAtMost = (max: number) => `budgets=[${UP}, {id: kept, figure: lostWrites, of: sets, max: ${max}}]`;

async function gated(...overrides: string[]) {
  const gate = new Gate(requiredFailures(shop(overrides)), (flags) => flags.join(" "));
  await gate.addSeed(shopTrials(overrides), "1");
  return {
    verdicts: gate.rows.map((row) => gate.verdictOf(row)),
    reading: gate.provoking("kept")[0]?.readings[0],
  };
}

function peaksOf(id: string, ...overrides: string[]) {
  const scenario = shop(overrides);
  const failure = allFailures(scenario).find((one) => one.id === id) as Failure;
  const peaks = new Peaks(scenario, { fromMs: 0, toMs: scenario.run.to }).of(failure);
  return { busiestMs: peaks.busiestMs, writesMs: peaks.ofWrites(failure, [peaks.busiestMs]) };
}

test("a survey tries a spike with one start, unless the file requires the failure", async () => {
  const runsWith = async (...more: string[]) => {
    const trials = shopTrials([...SETS, `traffic.buy.rounds=${spike("40s", 10, "80s")}`, ...more]);
    await surveyed(["replica/set-00/down"], trials);
    return trials.runs;
  };
  expect([await runsWith(), await runsWith("failures.survive=[replica/set-01]")]).toEqual([5, 8]);
});

/** The busiest minute begins at the foot of this spike, whose peak is at 55 s. */
const FOOT = [
  "run.to=130s",
  `budgets=[${UP}]`,
  "sets={count: 2, storage: {replicas: 3, write: 2}}",
  "services.stock.health.every=2s",
  "requests={browse: {does: [read: 1]}, buy: {does: [call: stock, write: 1]}}",
  "traffic={buy: {background: [{rate: 2/s}], rounds: [{name: sale, at: 40s, frames: [{after: 0s, rate: 0/s}, {after: 15s, rate: 30/s}, {after: 60s, rate: 10/s}]}]}}",
];

test.each([
  ["a further run", "server/stock/down", 55_000],
  ["the run at the peak of writes", LEADER, 56_000],
])("brief errors at the foot of a spike are counted again by %s", async (_, id, atMs) => {
  const { rows } = await surveyed([id], shopTrials(FOOT));
  expect(rows).toMatchObject([{ verdict: "short gap", atMs: 40_000, peakRun: { atMs } }]);
});

test.each([
  [2, [55_000]],
  [200, []],
])("with %i requests a second before a spike, a failure gets the further starts %j", (rate, further) => {
  const scenario = shop([...FOOT, `traffic.buy.background=[{rate: ${rate}/s}]`]);
  const failure = allFailures(scenario).find(({ id }) => id === "server/stock/down") as Failure;
  const peaks = new Peaks(scenario, { fromMs: 0, toMs: scenario.run.to });
  for (const isBrief of [true, false])
    expect(peaks.withRepair(failure, 0, isBrief)).toMatchObject({ further });
});

test("the run at the peak decides a row only if its outcome is worse", async () => {
  const [row] = (await surveyed(["server/web/slow"])).rows as [FailureRow];
  const atPeak = { ...row, atMs: 45_000, lostRequests: 50 };
  const weak = { ...row, verdict: "spare fails" } as const;
  const shownWith = (further: FailureRow) =>
    rowOfStarts({ forSpare: [weak], further: [further], atPeakMs: [45_000] });
  expect(shownWith({ ...atPeak, verdict: "spreads" })).toMatchObject({
    verdict: "spreads",
    atMs: 45_000,
  });
  expect(shownWith(atPeak)).toMatchObject({
    verdict: "spare fails",
    atMs: row.atMs,
    lostRequests: 50,
  });
});

test("a survey shows the writes that a primary loses at their peak", async () => {
  const [row] = (await surveyed([LEADER], shopTrials(SPIKE))).rows;
  expect(row?.lostWrites).toBeGreaterThan(30);
});

test.each([
  [10, "fail"],
  [100, "pass"],
])("the gate judges a limit of %i lost writes at their peak", async (max, verdict) => {
  const { verdicts, reading } = await gated(...SPIKE, lostAtMost(max), `failures.survive=[${LEADER}]`);
  expect(verdicts).toMatchObject([{ verdict }]);
  expect(reading?.value).toBeGreaterThan(30);
  expect(reading?.command).toContain("at: 66s");
});

test.each([
  ["steady writes", LEADER, SETS, []],
  ["a replica", "replica/set-00/down", SPIKE, []],
  ["a data centre", "campus/main-1/down", SPIKE, [66_000]],
  ["a larger spike of reads", LEADER, [...SPIKE, `traffic.browse.rounds=${spike("90s", 500)}`], [66_000]],
  [
    "writes that follow reads",
    LEADER,
    [
      ...SETS,
      `traffic.browse.rounds=${spike("60s", 100)}`,
      "requests.browse.then=[{request: buy, share: 50%, after: 20s}]",
    ],
    [86_000],
  ],
  [
    "a named database",
    "database/db/down",
    [...TWO_REGIONS, "run.to=130s", `traffic.buy.rounds=${spike("60s", 100)}`],
    [66_000],
  ],
])("only a primary gets a start at a peak of its writes: %s", (_, id, overrides, starts) => {
  expect(peaksOf(id, ...overrides).writesMs).toEqual(starts);
});

test("a set that joins later fails after it has joined", () => {
  const startOf = (set: string) => peaksOf(`set/${set}/down`, ...SETS, "sets.joins=[{at: 100s}]").busiestMs;
  expect(startOf("set-02")).toBeGreaterThan(100_000);
  expect(startOf("set-00")).toBe(30_000);
});

test("the suggested accepted risk covers the lost writes that a budget allows", async () => {
  const slow = [
    ...SPIKE,
    lostAtMost(100),
    "sets.storage.failover.detection=45s",
    `failures={survive: [${LEADER}], within: 30s}`,
  ];
  const [line = ""] = (await gated(...slow)).verdicts.flatMap(acceptLines);
  expect(await gated(...slow, `failures.accept=[${line.slice(2)}]`)).toMatchObject({
    verdicts: [{ verdict: "pass", accepted: { isNeeded: true } }],
    reading: { isKept: true },
  });
});

test.each([
  ["sets", ["set-00"]],
  ["set-01", ["set-00", "set-01"]],
])("in a file of packets, the gate breaks the primary of a budget on %s", (of, parts) => {
  const text = `version: 1
name: packets
run: {to: 1min}
traffic: {send: {background: [{rate: 1/s}]}}
sets: {count: 6}
budgets: [{id: back, figure: rto, of: ${of}, max: 5s}]
failures: {survive: [leader]}`;
  const loaded = loadScenario({ text, name: "packets.yaml" });
  expect(loaded.ok && requiredFailures(loaded.scenario).map(({ failure }) => failure.part)).toEqual(parts);
});

test.each([
  ["set", ["kept"]],
  ["replica", []],
])("a search leaves lost writes to the gate only if the failure of a %s stops writes", (group, ids) => {
  expect(
    leftToGate(shop([...SETS, "faults=[]", lostAtMost(0), `failures.survive=[${group}/set-00/down]`])),
  ).toEqual(ids);
});

test.each([
  ["server/web/down", true],
  ["service/web/down", false],
])("the command of %s gives the row's verdict on every budget", async (id, isKept) => {
  const strict = "figure: availability, min: 99.9%";
  const trials = shopTrials([
    `budgets=[{id: up, ${strict}}, {id: early, ${strict}, when: {from: 30s, to: 40s}}]`,
  ]);
  const [{ set, k, fromMs, toMs, missed }] = (await surveyed([id], trials)).rows as [FailureRow];
  const { goals } = await trials.resultOf({ scenario: trials.scenarioAt(set), seed: "1", k, fromMs, toMs });
  expect(missed).toMatchObject({ during: ["up"], settled: isKept ? [] : ["up"] });
  expect(goals).toMatchObject([{ id: "up", isKept }]);
});

test("a cell with one service shares the runs of its shard", async () => {
  const marks = async (...services: string[]) => {
    const trials = shopTrials(["sets.count=3", ...services.map((name) => `services.${name}.shards=sets`)]);
    const { rows } = await surveyed(["shard/stock/down", "cell/set-00/down"], trials);
    return [rows.map(({ sameAs }) => sameAs), trials.runs];
  };
  expect(await marks("stock")).toEqual([[undefined, "shard/stock/down"], 2]);
  expect(await marks("stock", "web")).toEqual([[undefined, undefined], 3]);
});

test("a survey shows the lasting errors of the start that is judged at the peak", async () => {
  const frames =
    "[{after: 0s, rate: 0/s}, {after: 10s, rate: 40/s}, {after: 30s, rate: 40/s}, {after: 50s, rate: 0/s}]";
  const trials = shopTrials([
    "run.to=130s",
    `budgets=[${UP}]`,
    "failures={contain: [service/web/slow], within: 40s}",
    "requests={buy: {does: [call: web]}}",
    "services={web: {servers: 1, cores: 1, threads: 5, queue: 0, does: [logic: 10ms]}}",
    `traffic={buy: {background: [{rate: 6/s}], rounds: [{name: sale, at: 30s, frames: ${frames}}]}}`,
  ]);
  const [row] = (await surveyed(["service/web/slow"], trials)).rows;
  // At the peak, 46 requests a second arrive, and the slow server handles 10.
  expect(row?.steps[0]?.settled).toBeGreaterThan(0.65);
});
