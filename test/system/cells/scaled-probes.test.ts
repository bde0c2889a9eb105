import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { eventsOf } from "./systems.ts";

const PAYMENTS = `version: 1
name: Slow requests probe a masked set
defaults: neutral
run: {to: 25s}
client: {retries: 0}
sets: {count: 4}
traffic: {pay: {background: [{rate: 1000/s}]}}
requests: {pay: {home: new, does: [write: 1]}}
faults: [{kind: setDatabaseDown, set: set-00, at: 5s, for: 5s}]
`;

test.each([
  ["fast requests lift the mask", "logic: 1ms, write: 1", 1],
  ["requests that are slower than `gray.slow` keep the mask", "logic: 450ms, write: 1", 0],
])("as probes at any scale, %s", async (_, work, unmasks) => {
  for (const scale of ["1/1", "1/5"]) {
    const result = await run(scenarioOf(PAYMENTS, [`run.scale=${scale}`, `requests.pay.does=[${work}]`]));
    expect(eventsOf(result, "mask")).toHaveLength(1);
    expect(eventsOf(result, "unmask")).toHaveLength(unmasks);
  }
});
