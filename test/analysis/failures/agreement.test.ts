import { expect, test } from "vitest";
import { gated, surveyed, trialsOf } from "./surveyed.ts";

/** If a server of the ledger hangs in the spike, its calls take all threads of web before health checks act. */
const SPIKE = `version: 1
name: A server hangs in a short spike
defaults: neutral
run: {to: 150s}
client: {retries: 0}
traffic:
  pay: {background: [{rate: 1/s}, {from: 80s, to: 110s, rate: 30/s}]}
  browse: {background: [{rate: 5/s}]}
requests: {pay: {does: [call: web/pay]}, browse: {does: [call: web/browse]}}
services:
  web: {servers: 2, threads: 15, queue: 2, does: {pay: [logic: 2ms, call: ledger], browse: [logic: 2ms]}, calls: {ledger: {timeout: 5s}}}
  ledger: {servers: 2, threads: 200, health: {every: 5s}, does: [logic: 2ms]}
budgets: [{id: up, figure: availability, min: 95%}]
`;
const HANGS = "server/ledger/hangs";
const ENOUGH_THREADS = "services.web.threads=100";
const BREAKER = "services.web.calls.ledger.breaker={minCalls: 3, failures: 50%, open: 2min}";
const HIGH_BASE = [
  "traffic.pay.background=[{rate: 16/s}, {from: 80s, to: 110s, rate: 14/s}]",
  "services.web.threads=28",
];

test.each([
  ["a server hangs", "survive", HANGS, [], "fail"],
  ["a server hangs, and its caller has enough threads", "survive", HANGS, [ENOUGH_THREADS], "pass"],
  ["a server hangs that only has to be contained", "contain", HANGS, [], "fail"],
  ["a breaker opens before the spike, and errors last", "contain", "service/ledger/hangs", [BREAKER], "fail"],
  [
    "a service hangs, and its caller has enough threads",
    "contain",
    "service/ledger/hangs",
    [BREAKER, ENOUGH_THREADS],
    "pass",
  ],
  ["the traffic before the spike is over half of its peak", "survive", HANGS, HIGH_BASE, "fail"],
  ["a server is down", "survive", "server/ledger/down", [], "pass"],
])("the gate and the survey give the same row if %s", async (_, rule, id, overrides, verdict) => {
  const trials = trialsOf(SPIKE, [`failures.${rule}=[${id}]`, ...overrides]);
  const { rows } = await surveyed([id], trials);
  const runsOfSurvey = trials.runs;
  const gate = await gated(trials);
  expect(gate).toMatchObject({ seen: rows, verdict });
  expect(rows[0]?.verdict === "spreads").toBe(verdict === "fail");
  // After a miss, the gate goes on to find the limits of an accepted risk.
  if (verdict === "pass") expect(trials.runs, "the gate finds all its runs stored").toBe(runsOfSurvey);
});

test("the gate and the survey follow a failure equally long if a budget has too few samples", async () => {
  const trials = trialsOf(SPIKE, [
    "traffic={pay: {background: [{rate: 1/s}]}}",
    "services.ledger={servers: 1, threads: 200, does: [logic: 50ms]}",
    "budgets=[{id: fast, figure: latency, step: pay, quantile: 99%, max: 10s}, {id: up, figure: availability, min: 95%}]",
    "failures.survive=[service/ledger/slow]",
  ]);
  const { rows } = await surveyed(["service/ledger/slow"], trials);
  expect((await gated(trials)).seen).toMatchObject(rows);
  expect(rows[0]?.lasting?.forMs).toBeGreaterThan(300_000);
});
