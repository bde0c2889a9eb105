import { expect, test } from "vitest";
import { ofOptimum, unfairness } from "./dagor-tasks.ts";

test.each([
  [1, 1000],
  [1, 2250],
  [2, 1000],
  [2, 1500],
  [3, 1000],
  [3, 1500],
  [4, 1000],
  [4, 1500],
])("under DAGOR tasks of %d calls, %d/s of them, reach .75 to 1 of the optimum", async (calls, rateRps) => {
  const share = await ofOptimum(calls, rateRps, { requests: "60k", warmUpS: 60, replications: 1 });
  expect(share).toBeGreaterThan(0.75);
  expect(share).toBeLessThanOrEqual(1);
});

test("DAGOR is fair to tasks of one to four calls, but CoDel and random rejection are not", async () => {
  const set = ["run.requests=100k", "run.replications=2"];
  expect(await unfairness("kind: dagor", ...set)).toBeLessThan(1.35);
  const short = ["run.requests=40k", "run.replications=1"];
  expect(await unfairness("kind: codel", ...short)).toBeGreaterThan(5);
  expect(await unfairness("kind: queueWait", ...short)).toBeGreaterThan(5);
});
