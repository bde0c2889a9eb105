import { expect, test } from "vitest";
import { runCost } from "../../../src/scenario/scale/run-cost.ts";
import { web } from "../web.ts";

const hour = (...set: string[]) => web("run.to=1h", ...set);
const costOf = (...set: string[]) => runCost(hour(...set), {}, "many runs");
const ORDERED = ["requests.get.does=[call: web, publish: jobs]", "queues.jobs={order: user}"];
const RULE = [
  "services.web.does=[wait: 50ms, {part: tips, does: [wait: 50ms]}]",
  'ladder.rungs=[{name: tips, gives: web/tips, "on": 80%, "off": 15%}]',
];

test("The cost of long runs has their requests, a faster scale, and the component that limits it.", () => {
  expect(costOf()).toEqual({
    requests: 3_600_000,
    k: 1,
    fasterK: 100,
    limits: [["services.web", 100]],
    needsConfirmation: false,
  });
});

test("A short period, a coarse scale and a single run have no cost worth naming.", () => {
  expect(runCost(hour(), { toMs: 60_000 }, "many runs")).toBeUndefined();
  expect(runCost(hour(), { k: 20 }, "many runs")).toBeUndefined();
  expect(runCost(hour(), {}, "one run")).toBeUndefined();
});

test("A file whose scale is too coarse costs as much as the scale that a check uses.", () => {
  expect(costOf(...ORDERED, "run.scale=1/100")).toMatchObject({
    k: 1,
    fasterK: undefined,
    limits: [["queues.jobs.order", 1]],
  });
});

test("A faster scale suits all variants of a search.", () => {
  expect(runCost(hour(), {}, "many runs", [hour("services.web.servers=50")])?.fasterK).toBe(25);
});

test("Degradation rules of services need a confirmation, unless only 1/1 is valid.", () => {
  expect(costOf(...RULE)?.needsConfirmation).toBe(true);
  expect(costOf(...RULE, ...ORDERED)?.needsConfirmation).toBe(false);
});
