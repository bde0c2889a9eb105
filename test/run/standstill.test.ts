import { expect, test } from "vitest";
import { run as runBuilt } from "../../dist/index.js";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** Everybody gets a busy page and shakes again at once, on a network without delays. */
const NO_DELAYS = scenarioOf(`
version: 1
name: no delays
run: {from: "2015-02-18 22:30:00", to: "22:30:10", drain: 10s, scale: 1/20000, seed: "1"}
traffic:
  shake: {background: [{from: "22:30:00", to: "22:30:10", rate: 20M/s}]}
  send: {background: []}
carriers:
  cityRtt: 0ms
  access: {wifi: {rtt: 0ms, loss: 0%}, 4g: {rtt: 0ms, loss: 0%}, 3g: {rtt: 0ms, loss: 0%}, 2g: {rtt: 0ms, loss: 0%}}
bytes: {shake: {up: 0B, down: 0B}}
client: {retryPause: 0s, retryWhenBusy: true, again: {afterBusy: 100%, pause: 0s}}
access: {queueMax: 0}
`);

test("if users retry for ever without any delay, the run fails and names the pause that must be above 0", async () => {
  const fault = {
    name: "ScenarioFault",
    path: ["client", "again", "pause"],
    message: expect.stringMatching(
      /^simulated time does not advance at 22:30:00\.\d+: .*"retry".*, with 0 for client\.again\.pause, client\.retryPause, carriers\.cityRtt; set client\.again\.pause above 0$/,
    ),
  };
  await expect(run(NO_DELAYS)).rejects.toMatchObject(fault);
  // Threads run compiled code.
  await expect(runBuilt(NO_DELAYS, { threads: 2 })).rejects.toMatchObject(fault);
});

test("a run can be interrupted while simulated time stands still, and returns an incomplete result", async () => {
  let asked = 0;
  const stopped = await run(NO_DELAYS, { shouldStop: () => ++asked > 11 });
  expect(stopped).toMatchObject({ complete: false, incompleteBecause: ["interrupted"] });
  expect(stopped.clock.endedMs).toBeLessThan(1000);
  expect(stopped.events).toBeGreaterThan(300_000);
});
