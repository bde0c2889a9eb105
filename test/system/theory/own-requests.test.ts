import { expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

/** Requests from a scenario's file to its result, with nothing in their way but what a case speaks of. */
function run(seconds: number, more: string): Result {
  const { world, result } = runWorld(
    scenarioOf(`
version: 1
defaults: neutral
name: exact
run: {from: 2026-01-01 10:00, to: ${seconds}s, seed: "1"}
sets: {count: 4}
${more}`),
  );
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  return result;
}

const traffic = (rate: number, seconds: number) =>
  `traffic: {buy: {background: [{from: 0s, to: ${seconds}s, rate: ${rate}/s}]}}`;

/** Four rows, each with a queue of its own, so that a short run has many turns. */
function rows(turn: string, more = "", does = "[write: row]"): Result {
  return run(
    25,
    `${traffic(1600, 25)}\nitems: {row: {count: 4, turn: ${turn}}}\n${more}\nrequests: {buy: {does: ${does}}}`,
  );
}

test("turns at a row wait as in M/M/1 and M/D/1", () => {
  expect(rows("{exponential: 2ms}").items?.row?.turnWaitMeanMs).toBeCloseTo(8, 0);
  expect(rows("2ms").items?.row?.turnWaitMeanMs).toBeCloseTo(4, 0);
});

test("a partner with one connection is an M/M/1 queue, and so is the row behind it", () => {
  const { items, partners } = run(
    60,
    `${traffic(400, 60)}
items: {row: {turn: {exponential: 2ms}}}
partners: {house: {serviceTime: {exponential: 1.25ms}, connections: 1}}
requests: {buy: {does: [call: house, write: row]}}`,
  );
  expect(partners?.house?.waitMeanMs).toBeCloseTo(1.25, 0);
  expect(items?.row?.turnWaitMeanMs).toBeGreaterThan(7);
  expect(items?.row?.turnWaitMeanMs).toBeLessThan(9);
});

test("with 100 units held for a second and 100 requests a second, the share that finds none follows Erlang B", () => {
  const { noneLeft = 0, taken = 0 } =
    run(
      25,
      `${traffic(1600, 25)}\nitems: {seats: {count: 16, stock: 100, hold: 1s, turn: 0ms}}\nrequests: {buy: {does: [take: seats]}}`,
    ).items?.seats ?? {};
  expect(noneLeft / (noneLeft + taken)).toBeCloseTo(0.0757, 2);
});

test("4,000 units are sold out after 4 s with 1,000 requests a second", () => {
  const { items } = run(
    6,
    `${traffic(1000, 6)}\nitems: {seats: {stock: 4k, turn: 0ms}}\nrequests: {buy: {does: [take: seats]}}`,
  );
  // On the way to the set a request spends some tens of milliseconds.
  expect(items?.seats).toMatchObject({ taken: 4000, kept: 4000 });
  expect((items?.seats?.soldOutAtMs ?? 0) / 1000).toBeCloseTo(4.05, 0);
});
