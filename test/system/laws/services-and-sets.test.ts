import { expect, test } from "vitest";
import type { Result, Step } from "../../../src/result/result.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const SECONDS = 30;

function run(services: string, more: string, ...set: string[]): Result {
  const text = `
version: 1
name: services and what they ask
defaults: neutral
run: {from: 2026-01-01 09:00, to: ${SECONDS}s, drain: 30s}
sets: {count: 2}
traffic: {buy: {background: [{from: 0s, to: ${SECONDS}s, rate: 100/s}]}}
services:
${services}
${more}`;
  const { world, result } = runWorld(scenarioOf(text, set));
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  return result;
}

const ofSets = ({ series }: Result, metric: string) =>
  Object.values(series.parts.sets ?? {}).reduce(
    (sum, set) => sum + (set[metric] ?? []).reduce<number>((total, rate) => total + (rate ?? 0) * 10, 0),
    0,
  );

test("A service reads and writes in sets for each of its calls.", () => {
  const result = run(
    "  shop: {threads: 50, does: [logic: 1ms, read: 2, write: 1, logic: 1ms, write: 2]}",
    "requests: {buy: {does: [{call: shop}]}}",
  );
  const { offered, answered } = result.totals["buy" as Step];
  expect(answered.full).toBe(offered);
  expect(ofSets(result, "commitsRps")).toBeCloseTo(3 * offered, -2);
  const twice = run(
    `  shop: {threads: 50, does: [{call: store, times: 2}]}
  store: {threads: 50, does: [write: 1]}`,
    "requests: {buy: {does: [{call: shop}]}}",
  );
  expect(ofSets(twice, "commitsRps")).toBeCloseTo(2 * twice.totals["buy" as Step].offered, -2);
});

test.each(["{call: stock/keep}", "{keep: seats}, {publish: tickets}"])(
  "A unit that a service takes can be kept by the user's next request, %s, and no unit is sold twice.",
  (keeps) => {
    const { items, totals, books } = run(
      `  stock: {threads: 50, does: {take: [take: seats], keep: [keep: seats, publish: tickets]}}`,
      `items: {seats: {count: 10, stock: 150, hold: 1min}}
queues: {tickets: {consumers: 10, serviceTime: 1ms}}
requests:
  buy: {does: [{call: stock/take}], then: [{request: pay, after: 1s}]}
  pay: {does: [${keeps}]}`,
    );
    const { offered } = totals["buy" as Step];
    expect(offered).toBeGreaterThan(2500);
    expect(items?.seats).toMatchObject({ taken: 1500, kept: 1500, twice: 0, noneLeft: offered - 1500 });
    // "None is left" counts as an answer.
    expect(totals["buy" as Step].answered.full).toBe(offered);
    expect(totals["pay" as Step].offered).toBe(1500);
    expect(books?.tickets?.published).toBe(1500);
  },
);

test("Services call partners with their own timeouts, retries and pools.", () => {
  const services = (terms: string) => `  shop:
    threads: 40
    does: [call: payer]
    calls: {payer: ${terms}}`;
  const more = `partners: {payer: {serviceTime: 200ms, timeout: 10s}}
requests: {buy: {does: [{call: shop}]}}
client: {retries: 0}
faults: [{kind: grayPartner, partner: payer, delay: 4s, at: 10s, for: 10s}]`;
  const patient = run(services("{}"), more);
  expect(patient.partners?.payer?.calls).toBeGreaterThan(1000);
  expect(patient.series.parts.calls?.["shop > payer"]?.threadsShare?.[1]).toBeGreaterThan(0.9);
  expect(patient.totals["buy" as Step].answered.full).toBeLessThan(
    0.8 * patient.totals["buy" as Step].offered,
  );
  const quick = run(services("{timeout: 300ms, whenFailed: goOn}"), more);
  const { offered, answered } = quick.totals["buy" as Step];
  expect(answered.full + answered.degraded).toBe(offered);
  expect(answered.degraded / offered).toBeCloseTo(1 / 3, 1);
});
