import { expect, test } from "vitest";
import { worstLoss } from "../../../src/analysis/failures/verdict.ts";
import type { FailureRow } from "../../../src/result/ask/failures.ts";
import { surveyed, trialsOf } from "./surveyed.ts";

const SYSTEM = `version: 1
name: Clients retry
defaults: neutral
run: {to: 2min}
client: {retries: 3, retryPause: 2s}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, health: {every: 2s}, does: [logic: 5ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
`;
const LONG_RETRIES = "client={retries: 10, retryPause: 10s, backOff: 1}";

async function rowOf(id: string, ...overrides: string[]) {
  const trials = trialsOf(SYSTEM, overrides);
  const row = (await surveyed([id], trials)).rows[0] as FailureRow;
  return { ...row, lastingErrors: worstLoss(row, "settled"), runs: trials.runs };
}

test.each([
  ["do not retry", "down", ["client.retries=0"]],
  ["retry for 14 s", "down", []],
  ["wait for timeouts", "hangs", ["client.retries=1"]],
  ["retry for longer than the failure", "down", [LONG_RETRIES]],
])("all requests are lasting errors if no server works, and clients %s", async (_, mode, overrides) => {
  expect(await rowOf(`service/web/${mode}`, ...overrides)).toMatchObject({
    lastingErrors: 1,
    verdict: "no spare",
  });
});

test("a failure with a spare has no lasting errors, however long clients retry", async () => {
  expect(await rowOf("server/web/down", LONG_RETRIES)).toMatchObject({ lastingErrors: 0 });
});

test("short retries need no further run", async () => {
  expect(await rowOf("service/web/down", "client.retries=2")).toMatchObject({ lastingErrors: 1, runs: 2 });
});

test("retries that outlast a failure hide no missed budget", async () => {
  expect((await rowOf("service/web/down", LONG_RETRIES)).lasting).toMatchObject({ state: "missed" });
});

const REGIONS = [
  "regions=[{id: east, users: 70%, campuses: [e]}, {id: west, users: 30%, campuses: [w]}]",
  "lines=[{id: main, between: [east, west], bandwidth: 1Gbps, delay: 10ms}]",
  "traffic.page.background=[{rate: 40/s}]",
];
const SETS = ["sets.count=2", "requests.page.does=[write: 1]", "traffic.page.background=[{rate: 40/s}]"];

test.each([
  ["region/east/down", 0.7, REGIONS],
  ["region/west/down", 0.3, [...REGIONS, "client.retries=1"]],
  ["set/set-00/down", 0.5, SETS],
])("the lasting errors of %s are its share of the requests", async (id, share, overrides) => {
  expect((await rowOf(id, ...overrides)).lastingErrors).toBeCloseTo(share, 1);
});
