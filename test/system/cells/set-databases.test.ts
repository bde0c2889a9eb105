import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { expectWithin } from "./systems.ts";

const FILE = `version: 1
name: set databases
defaults: neutral
run: {to: 40s}
client: {retries: 0}
traffic: {put: {background: [{rate: 60/s}]}}
requests: {put: {does: [write: 1]}}
sets: {count: 3, storage: {recovery: 0s, failover: {detection: 4s, election: 1s}}}`;

const crash = (set: string, replica = 0, more = "") =>
  `{kind: crashReplica, set: ${set}, replica: ${replica}, at: 10s, ${more}}`;
const DOWN = "{kind: setDatabaseDown, set: set-00, at: 10s, for: 12s}";
const MASKED = ["requests.put.home=new", "actions=[{set: sets.masked, to: set-00, at: 0s}]"];

/** The budgets on all sets, and on each of the three. */
async function goalsOf(figure: string, faults: string[], ...set: string[]) {
  const max = figure === "lostWrites" ? 1000 : "1min";
  const budgets = ["sets", "set-00", "set-01", "set-02"].map((of) => ({ id: of, figure, of, max }));
  const { goals = [] } = await run(
    scenarioOf(FILE, [`faults=[${faults}]`, `budgets=${JSON.stringify(budgets)}`, ...set]),
  );
  return goals;
}

test.each([
  ["a failover", [crash("set-00")], 5000],
  ["a database that is down", [DOWN], 12_000],
  ["a lost majority", [crash("set-00", 1, "for: 12s"), crash("set-00", 2, "for: 12s")], 12_000],
])("%s counts for the RTO of its set, masked or not", async (_, faults, outageMs) => {
  for (const set of [[], MASKED]) {
    const [all, broken, healthy] = await goalsOf("rto", faults, ...set);
    expectWithin(broken?.value, outageMs, outageMs + 100);
    expect(all).toMatchObject({ value: broken?.value, isKept: true });
    expectWithin(healthy?.value, 0, 200);
  }
});

test("an outage that lasts to the end leaves only the budgets on its set undecided", async () => {
  const goals = await goalsOf("rto", ["{kind: setDatabaseDown, set: set-00, at: 10s}"]);
  expect(goals.map(({ isKept }) => isKept)).toEqual([null, null, true, true]);
});

test("an outage goes on while writes fail after the database is back", async () => {
  const [all] = await goalsOf("rto", [
    DOWN,
    "{kind: graySet, set: set-00, failures: 100%, at: 20s, for: 10s}",
  ]);
  expectWithin(all?.value, 20_000, 20_500);
});

test("the lost writes of sets add up, and the worst set has the RPO", async () => {
  const lag = (set: string, time: string) =>
    [1, 2].map(
      (replica) => `{kind: slowReplicas, sets: [${set}], replica: ${replica}, lag: ${time}, at: 0s}`,
    );
  const faults = [...lag("set-00", "2s"), ...lag("set-01", "6s"), crash("set-00"), crash("set-01")];
  const valuesOf = async (figure: string) =>
    (await goalsOf(figure, faults, "sets.storage.write=1")).map(({ value }) => value);
  const [all, first, second, healthy] = await valuesOf("lostWrites");
  expectWithin(all, 120, 200);
  expect([all, healthy]).toEqual([Number(first) + Number(second), 0]);
  expect((await valuesOf("rpo")).map((ms) => Math.round(Number(ms) / 1000))).toEqual([6, 2, 6, 0]);
});

test("a database named like the sets keeps its meaning", async () => {
  const [database, set] = await goalsOf(
    "rto",
    [DOWN],
    "databases.sets={writes: {put: [logic: 1ms]}}",
    "requests.put.does=[call: sets/put, write: 1]",
  );
  expectWithin(database?.value, 0, 200);
  expectWithin(set?.value, 12_000, 12_100);
});
