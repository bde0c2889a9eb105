import { expect, test } from "vitest";
import { harderDisturbance } from "../../../src/analysis/changes/harder-disturbance.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

test("A harder trouble makes a rush one and a half times as long, unless the run ends before.", () => {
  const rushUntil = (end: string) =>
    scenarioOf(`version: 1
name: rush
defaults: neutral
run: {to: 60s}
traffic: {buy: {rounds: [{name: sale, at: 10s, frames: [{after: 0s, rate: 9/s}, {after: ${end}, rate: 9/s}]}]}}
requests: {buy: {does: [read: 1]}}
`);
  expect(harderDisturbance(rushUntil("20s"))?.overrides).toEqual([
    expect.stringMatching(/after: 30s, rate: 9\/s/),
  ]);
  expect(harderDisturbance(rushUntil("50s"))).toBeUndefined();
});
