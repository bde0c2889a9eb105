import { expect, test } from "vitest";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

const runPath = (path: string, more = "") =>
  runLab(
    lab(`
run: {requests: 200, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {poisson: 100/s}, path: [${path}]${more}}]
links: [{id: lossy, bandwidth: 1Gbps, message: 1B, loss: 100%}]
stations:
  - {id: healthy, servers: 99, service: 10ms}
  - {id: refusing, service: 1ms, queueMax: 0, outages: [{from: 0s, to: 1h}]}
  - {id: stalled, service: 1ms, patience: 50ms, outages: [{from: 0s, to: 1h}]}
  - {id: a, copies: 2, choose: ring, service: 25ms}
  - {id: b, copies: 2, choose: ring, service: 25ms}
`),
  );

test.each([
  [1, "timedOut"],
  [2, "refused"],
] as const)("A client does not know that a parallel path was lost (need: %d).", async (need, fate) => {
  const path = `{allOf: [[lossy], [healthy, refusing]], need: ${need}}`;
  expect((await runPath(path, ", client: {timeout: 1s}")).sources[0]?.counts[fate]).toBe(200);
});

test("All parallel paths begin, even if the first is refused at once.", async () => {
  expect((await runPath("{allOf: [[refusing], [healthy]]}")).stations[0]?.counts.offered).toBe(200);
});

test("A request that gives up on a parallel path has waited there.", async () => {
  const { sources } = await runPath("{allOf: [[stalled], [healthy]]}");
  expect(sources[0]?.figures["wait.mean"]?.estimate).toBeCloseTo(50);
});

test("A ring of copies spreads the users that a ring of stations has chosen.", async () => {
  const { sources } = await runPath("{choose: ring, of: [a, b]}");
  // Four M/D/1 queues take 46 ms, and two are overloaded.
  expect(sources[0]?.figures["response.mean"]?.estimate).toBeLessThan(100);
});
