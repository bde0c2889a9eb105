import { expect, test } from "vitest";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { parts } from "../../src/report/first-screen/parts.ts";
import { viewOf } from "../../src/report/view.ts";
import type { Result } from "../../src/result/result.ts";
import { resultOf } from "../system/cases/small-result.ts";

/** Three consumers handle 10 messages a second, and 12 arrive for two minutes. */
const tally = (keys: string, more = "") =>
  resultOf(
    `traffic: {vote: {background: [{from: 10s, to: 130s, rate: 12/s}]}}
requests: {vote: {does: [publish: tally]}}
queues: {tally: {serviceTime: {constant: 300ms}, ${keys}}}
budgets: [{id: fresh, figure: queueAge, queue: tally, max: 1min}]
${more}`,
    "to: 150s, drain: 30s",
  );

const lagEntries = (result: Result) => timelineOf(result).filter(({ event }) => event === "queueLag");
const isCalledSaturated = (result: Result) => /Saturated at times/.test(parts(viewOf(result))?.text ?? "");

test("a queue that is overloaded for minutes is in the timeline, even within its budget", async () => {
  const result = await tally("consumers: 3");
  const entries = lagEntries(result);
  expect(result.goals).toMatchObject([{ isKept: true }]);
  expect(entries).toMatchObject([{ part: "tally", isDetail: false }]);
  expect(entries[0]?.atMs).toBeGreaterThanOrEqual(10_000);
  expect(entries[0]?.atMs).toBeLessThanOrEqual(30_000);
  expect(isCalledSaturated(result)).toBe(true);
});

test("a queue that keeps up has no entry", async () => {
  const result = await tally("consumers: 5");
  expect(lagEntries(result)).toEqual([]);
  expect(isCalledSaturated(result)).toBe(false);
});

test("an overloaded partition has an entry, although most consumers are idle", async () => {
  expect(lagEntries(await tally("consumers: 8, partitions: 8, readBy: owner, largest: 26%"))).toHaveLength(1);
});

test("a queue that only catches up after a pause has no entry", async () => {
  const pause = "faults: [{kind: stopConsumers, queue: tally, at: 20s, for: 15s}]";
  expect(lagEntries(await tally("consumers: 4", pause))).toEqual([]);
});

test("a backlog that makes messages late has one entry", async () => {
  expect(lagEntries(await tally("consumers: 3, allowedLag: 10s"))).toHaveLength(1);
});
