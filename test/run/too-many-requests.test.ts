import { expect, test } from "vitest";
import { EventSlots } from "../../src/kernel/event-slots.ts";
import { run } from "../../src/run/run.ts";
import { worldOptionsOf } from "../../src/run/run-options.ts";
import { inWordsOf, ScenarioFault } from "../../src/run/scenario-fault.ts";
import { refuseAbsurdRates } from "../../src/run/too-many-requests.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const scenario = scenarioOf(`
version: 1
name: an absurd rush
defaults: neutral
run: {to: 10s}
traffic: {buy: {background: [{from: 0s, to: 8s, rate: 10/s}, {from: 8s, to: 10s, rate: 1000M/s}]}}
requests: {buy: {does: [logic: 1ms]}}
`);

test("A rate whose requests do not fit into memory is refused before the run", async () => {
  await expect(run(scenario, { k: 1 })).rejects.toMatchObject({
    name: "ScenarioFault",
    path: ["traffic", "buy"],
  });
});

test("Closed clients that do not fit into memory are refused before they are built", () => {
  const closed = scenarioOf(`
version: 1
name: too many clients
defaults: neutral
run: {to: 10s}
traffic: {load: 1000000, buy: {closed: {clients: 5000, think: 1s}}}
requests: {buy: {does: [logic: 1ms]}}
`);
  // No run is started, because it would take all memory if the refusal failed.
  const refusalAt = (k: number) => () => refuseAbsurdRates(closed, worldOptionsOf(closed, { k }));
  expect(refusalAt(1)).toThrow(ScenarioFault);
  expect(refusalAt(50_000)).not.toThrow();
});

test("The same scenario runs at a coarser scale, and in a period without the rush", async () => {
  for (const options of [{ k: 1_000_000 }, { k: 1, toMs: 2000 }])
    expect((await run(scenario, options)).scale.k).toBe(options.k);
});

test("Memory that runs out during a run is no bug of hongbao", () => {
  expect(inWordsOf(scenario, new RangeError("Array buffer allocation failed"))).toBeInstanceOf(ScenarioFault);
});

test("A full event list, as with too many closed clients, is an error of the scenario", async () => {
  // A real list of this size takes 2 GB.
  const size = { value: 2 ** 26 };
  const slots = Object.defineProperties(new EventSlots(1), { used: size, capacity: size });
  const schedule = async () => slots.take(0, 0, 0, 0);
  expect(await schedule().catch((error) => inWordsOf(scenario, error))).toBeInstanceOf(ScenarioFault);
});
