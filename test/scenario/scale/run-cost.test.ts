import { expect, test } from "vitest";
import { limitChain } from "../../../src/scenario/scale/limit-chain.ts";
import { runCost } from "../../../src/scenario/scale/run-cost.ts";
import { coarsestScale } from "../../../src/scenario/scale/scale-notes.ts";
import { web } from "../web.ts";

const hour = (...set: string[]) => web("run.to=1h", ...set);
const UNSCALABLE = ["requests.get.does=[call: web, publish: jobs]", "queues.jobs={visibilityTimeout: 30s}"];
const editsOf = (...set: string[]) => limitChain(hour(...set), 15).map(({ cause, edit }) => [cause, edit]);

test("A slow command has its time, and a faster scale that keeps enough requests.", () => {
  const cost = runCost([{ scenario: hour(), k: 1, runs: 10 }]);
  expect(cost).toMatchObject({ requests: 3_600_000, runs: 10, k: 1, limits: [] });
  expect(cost?.fasterK).toBe(Math.min(36, coarsestScale(hour())));
  expect(cost?.durationMs).toBeCloseTo(324_000);
});

test("A short period, a coarse scale and a single run have no cost worth naming.", () => {
  expect(runCost([{ scenario: hour(), k: 1, runs: 10, toMs: 60_000 }])).toBeUndefined();
  expect(runCost([{ scenario: hour(), k: 20, runs: 10 }])).toBeUndefined();
  expect(runCost([{ scenario: hour(), k: 1, runs: 1 }])).toBeUndefined();
});

test("Runs at a finer scale add to the time of a command.", () => {
  const scenario = hour();
  const cost = runCost([
    { scenario, k: 20, runs: 20 },
    { scenario, k: 1, runs: 9 },
  ]);
  expect(cost?.durationMs).toBeCloseTo(324_000);
});

test("A faster scale suits all scenarios that share it, and a command that stays slow has its limits.", () => {
  const cost = runCost([
    { scenario: hour(...UNSCALABLE), k: 1, runs: 10 },
    { scenario: hour(), k: 1, runs: 10 },
  ]);
  expect(cost).toMatchObject({
    fasterK: undefined,
    limits: [{ cause: "queues.jobs.visibilityTimeout", k: 1 }],
  });
});

test("The chain has every limit below the wanted scale, finest first.", () => {
  const closed = "traffic.get.closed={clients: 80, think: 1s}";
  expect(limitChain(hour(...UNSCALABLE, closed), 15).map(({ k }) => k)).toEqual([1, 8]);
});

test("A limit that one fault causes is removed by turning off that fault only.", () => {
  const edits = editsOf(
    "requests.get.does=[call: web, publish: jobs]",
    "queues.jobs={consumers: 4000}",
    "faults=[{kind: stopConsumers, name: two, queue: jobs, consumers: 2, at: 10s, for: 10min}, {kind: stopConsumers, queue: jobs, at: 20min, for: 10min}]",
  );
  expect(edits).toContainEqual([expect.any(String), { kind: "turnOffFaults", names: ["two"] }]);
});

test("A limit of a rare request type is removed by moving that type, and one of a frequent type by its key.", () => {
  const cause = "queues.jobs.visibilityTimeout";
  const rare = ["requests.mail={does: [publish: jobs]}", "traffic.mail={background: [{rate: 10/s}]}"];
  expect(editsOf(...rare, "queues.jobs={visibilityTimeout: 30s}")).toEqual([
    [cause, { kind: "moveRequests", names: ["mail"] }],
  ]);
  expect(editsOf(...UNSCALABLE)).toEqual([[cause, { kind: "changeKey" }]]);
});

test("A limit of a busy service with an autoscaler is removed with the autoscaler.", () => {
  const scaled =
    "services.web={cores: 16, threads: 200, does: [logic: 250ms], scaling: {min: 20, max: 40}, servers: 20}";
  expect(editsOf(scaled)).toEqual([["services.web", { kind: "removeKeys", names: ["scaling"] }]]);
});

test("A limit of pools that exceed maxConnections is removed by smaller pools.", () => {
  const withPools = (pool: number) =>
    editsOf(
      `services.web={servers: 200, threads: 200, does: [call: db], calls: {db: {pool: ${pool}, whenFull: wait}}}`,
      "services.db={threads: 1000, maxConnections: 1000, does: [wait: 1ms]}",
    ).map(([, edit]) => edit);
  expect(withPools(10)).toContainEqual({ kind: "shrinkPools" });
  expect(withPools(4)).not.toContainEqual({ kind: "shrinkPools" });
});
