import { sum } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { steady, system } from "../analysis/ask/small-system.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

test("The share of calls that a partner does not serve is that of all its callers.", async () => {
  const { series } = await run(
    scenarioOf(
      system(`traffic: {signup: ${steady(20)}, remind: ${steady(20)}}
requests: {signup: {does: [call: mail]}, remind: {does: [publish: reminders]}}
partners: {mail: {serviceTime: 20ms, limit: 20/s, whenFull: refuse}}
queues: {reminders: {consumers: {all: 6}, calls: mail, retries: 0}}`),
    ),
  );
  const { crowdedOutShare = [], crowdedOutCount = [] } = series.parts.partners?.mail ?? {};
  // Of 40 calls a second, 20 are served.
  expect(sum(crowdedOutCount.slice(1, 6)) / 50).toBeCloseTo(20, -0.8);
  expect(sum(crowdedOutShare.slice(1, 6)) / 5).toBeCloseTo(0.5, 1);
});

test("No share of a window exceeds 1, although calls that waited are rejected in a later window.", async () => {
  const { series } = await resultOf(
    `traffic: {home: ${steady(70, 1)}}
requests: {home: {does: [call: front]}}
services:
  front: {servers: 3, threads: 1000, does: [logic: 6ms, call: recs], calls: {recs: {timeout: 60s, whenFailed: goOn}}}
  recs: {servers: 2, threads: 20, cores: 2, does: [logic: 20ms]}
faults: [{kind: grayService, service: recs, frozen: true, at: 10s, for: 39.9s}]`,
  );
  expect(Math.max(...(series.parts.services?.recs?.refusedShare ?? []).map(Number))).toBe(1);
});

test("A scaling rule names the utilisation of the servers that have started.", async () => {
  const { timeline } = await resultOf(`
traffic: {get: ${steady(150)}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, scaling: {min: 1, max: 9, target: 60%, every: 5s, add: 1}, start: {takes: 40s}, does: [logic: 20ms]}
`);
  const texts = timeline.flatMap(({ kind, text }) => (kind === "scale" ? [text] : []));
  expect(texts.slice(1, 3)).toEqual(Array(2).fill("starts 1 more server: 100 % of its cores in use"));
});

test("The window before a pool is resized is judged by the old size.", async () => {
  const { series } = await resultOf(`
traffic: {go: ${steady(50)}}
requests: {go: {does: [call: a]}}
services: {a: {threads: 50, does: [call: b], calls: {b: {pool: 10, whenFull: wait}}}, b: {threads: 50, does: [wait: 20ms]}}
actions: [{set: services.a.calls.b.pool, to: 2, at: 30s}]
`);
  // By Little's law, one connection is in use on average.
  const [, , before, after] = series.parts.calls?.["a > b"]?.poolUtilisation ?? [];
  expect([before, after]).toEqual([expect.closeTo(0.1, 1), expect.closeTo(0.5, 0.5)]);
});
