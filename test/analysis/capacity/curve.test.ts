import { expect, test } from "vitest";
import { withCurve } from "../../../src/analysis/capacity/curve.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { searchWithLimit } from "../../findings/capacity/shown-plan.ts";
import { shopTrials } from "./order/order-of.ts";

/** The purchase has 8 servers for 12 requests a second. Each of the two servers of search carries 17. */
async function curveWith(faults: string, runsMax = 39, ...more: string[]) {
  const trials = shopTrials([
    "services.web.does=[logic: 100ms, call: search]",
    "services.web.calls={search: {retries: 2, retryPause: 0s}}",
    "services.search={servers: 2, threads: 1, queue: 500, health: {every: 1s}, does: [wait: 60ms]}",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 90%, max: 2s}]",
    `faults=[${faults}]`,
    ...more,
  ]);
  const found = searchWithLimit(
    0.5,
    {},
    { larger: { load: 1, holds: true, sets: ["services.web.servers=8"] } },
  );
  const limits = limitsOf(trials.scenarioAt([]));
  return (await withCurve(found, { trials, limits, runsMax, flags: [], command: "" })).curve;
}

test("The curve of a purchase ends at a component that is saturated only during a fault.", async () => {
  const curve = await curveWith("{kind: loseServers, service: search, servers: 1, at: 5s, for: 25s}");
  const missed = curve?.points.find(({ verdict }) => verdict !== "met");
  expect(12 * Number(missed?.load)).toBeLessThan(21);
  expect(missed?.values.fast).toBeGreaterThan(2000);
  expect(curve?.busiest).toEqual({ part: "service search", busy: 1 });
  expect(curve?.alsoFull).toBeUndefined();
  expect((await curveWith(""))?.points.map(({ verdict }) => verdict)).toEqual(["met", "met", "met"]);
});

test("If one step misses the budgets of two components, both may be the next bottleneck.", async () => {
  const curve = await curveWith(
    "",
    39,
    "services.search.servers=1",
    "services.search.does=[wait: {constant: 78ms}]",
    "services.web.does=[logic: 100ms, publish: mails, call: search]",
    "queues.mails={consumers: 1, serviceTime: {constant: 78ms}}",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 90%, max: 2s}, {id: mailed, figure: queueAge, queue: mails, max: 2s}]",
  );
  expect([curve?.busiest?.part, ...(curve?.alsoFull ?? [])].sort()).toEqual([
    "queue mails",
    "service search",
  ]);
});

test("Without a plan, a curve stays within --runs.", async () => {
  expect(await curveWith("", 3)).toBeUndefined();
});
