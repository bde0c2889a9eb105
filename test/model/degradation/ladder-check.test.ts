import { expect, test } from "vitest";
import { availability } from "../../system/places/one-region.ts";

test("a set's rule sees its failures even if most checks find no request", async () => {
  const rule =
    '{name: no tips, gives: tips, "on": 90%, "off": 50%, also: [{trigger: failures, "on": 50%, "off": 10%}]}';
  const set = [
    "traffic.get.background=[{rate: 3/s}]",
    "requests.get.does=[logic: 1ms, {part: tips, does: [write: 1]}]",
    `ladder={every: 100ms, window: 10s, dwell: 5min, rungs: [${rule}]}`,
    "faults=[{kind: setDatabaseDown, set: set-00, at: 10s}]",
  ];
  expect(await availability(10, 12, ...set)).toBe(0);
  expect(await availability(21, 40, ...set)).toBe(1);
});
