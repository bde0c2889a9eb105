import { expect, test } from "vitest";
import { countedSince } from "../../src/model/measure/totals.ts";
import type { Result } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** Three minutes of steady traffic that passes every part with totals. */
const SHOP = `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 3min}
traffic: {visit: {background: [{from: 0s, to: 3min, rate: 50/s}]}}
requests: {visit: {does: [read: 1, call: shop, publish: mails]}}
services: {shop: {servers: 2, threads: 20, does: [logic: 10ms, call: provider]}}
partners: {provider: {serviceTime: 50ms, connections: 10}, post: {serviceTime: 20ms}}
queues: {mails: {consumers: 5, calls: post}}
sets: {count: 1, cache: {hit: 50%}}
`;

const totalsOf = ({ services, partners, caches }: Result): Record<string, number> => ({
  calls: services?.shop?.calls ?? Number.NaN,
  tries: services?.shop?.tries ?? Number.NaN,
  provider: partners?.provider?.calls ?? Number.NaN,
  post: partners?.post?.calls ?? Number.NaN,
  hits: caches?.hits ?? Number.NaN,
  databaseReads: caches?.databaseReads ?? Number.NaN,
});

test("Totals of parts leave out the warm-up: a minute in the middle of steady traffic has those of the first minute.", async () => {
  const scenario = scenarioOf(SHOP);
  const first = await run(scenario, { toMs: 60_000 });
  const second = await run(scenario, { fromMs: 60_000, toMs: 120_000 });
  const { offered } = second.totals.visit as { offered: number };
  expect(second.services?.shop?.calls).toBeGreaterThan(0.99 * offered);
  expect(second.services?.shop?.calls).toBeLessThan(1.01 * offered);
  // Two Poisson counts differ by less than five standard deviations.
  for (const [name, count] of Object.entries(totalsOf(first)))
    expect(Math.abs((totalsOf(second)[name] ?? 0) - count), name).toBeLessThan(5 * Math.sqrt(2 * count));
});

test("Counts since an earlier reading are differences, also within lists and records.", () => {
  const before = { calls: 3, parts: [{ hits: 1 }], none: undefined };
  expect(countedSince(before, { calls: 10, parts: [{ hits: 5 }], none: undefined })).toEqual({
    calls: 7,
    parts: [{ hits: 4 }],
    none: undefined,
  });
  expect(countedSince(undefined, before)).toBe(before);
});
