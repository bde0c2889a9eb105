import { expect, test } from "vitest";
import { defaultScale } from "../../../../src/scenario/reasoning/scale/chosen-scale.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

/** A system with 1,000 requests a second. */
const lasting = (seconds: number, ...set: string[]) => web(`run.to=${seconds}s`, ...set);
const UNSCALABLE = ["faults=[{kind: stopConsumers, queue: wallet, consumers: 1, at: 5s, for: 5s}]"];

test("A run is scaled above five million requests, and a question above one million.", () => {
  expect([5000, 5100].map((seconds) => defaultScale("run", [lasting(seconds)]) > 1)).toEqual([false, true]);
  expect([1000, 1100].map((seconds) => defaultScale("ask", [lasting(seconds)]))).toEqual([1, 11]);
});

test("A chosen scale is never coarser than the accepted one.", () => {
  const day = lasting(86_400);
  expect(defaultScale("run", [day])).toBe(coarsestScale(day));
  expect(defaultScale("run", [lasting(86_400, ...UNSCALABLE)])).toBe(1);
});

test("Only the requests of the simulated period count.", () => {
  expect(defaultScale("run", [lasting(86_400)], { toMs: 60_000 })).toBe(1);
});

test("A shared scale keeps enough requests of the smallest scenario, and each scenario accepts it.", () => {
  expect(defaultScale("run", [lasting(6000), lasting(500)])).toBe(5);
  expect(defaultScale("run", [lasting(6000), lasting(6000, ...UNSCALABLE)])).toBe(1);
});
