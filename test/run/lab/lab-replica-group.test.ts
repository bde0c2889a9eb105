import { expect, test } from "vitest";
import { kindOfFigure } from "../../../src/result/lab/lab-figures.ts";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

async function store(text: string) {
  const { replicaGroups } = await runLab(
    lab(`
run: {requests: 4k, warmup: 100, replications: 2}
sources: [{id: users, arrivals: {poisson: 1/s}, path: [store]}]
replicaGroups: [{id: store, replicas: 3, ${text}}]
`),
  );
  return (name: string) => replicaGroups[0]?.figures[name]?.estimate;
}

const NEAR = "legs: {write: 1ms, ack: 1ms, read: 1ms, reply: 1ms}";

test("`away` delays each message between replicas, but none at the replica where an operation starts", async () => {
  const figureOf = await store(`write: 1, read: 1, away: 50ms, ${NEAR}`);
  expect([figureOf("response.mean"), figureOf("read.mean")]).toEqual([
    expect.closeTo(2, 6),
    expect.closeTo(2, 6),
  ]);
  // A third of the reads start where the write was taken. No other replica has it yet.
  expect(figureOf("fresh@0ms")).toBeCloseTo(1 / 3, 1);
  const two = await store(`write: 2, read: 3, away: 50ms, ${NEAR}`);
  expect([two("response.mean"), two("read.mean")]).toEqual([expect.closeTo(102, 6), expect.closeTo(102, 6)]);
});

test("a write that is sent only to a quorum never reaches the other replicas", async () => {
  const quorum = await store(
    `write: 2, read: 1, sentTo: quorum, readAfter: [1min, 2h], ${NEAR.replace("read: 1ms", "read: {exponential: 1ms}")}`,
  );
  // Some 7,200 writes later too.
  for (const name of ["fresh@1min", "fresh@2h"]) expect(quorum(name)).toBeCloseTo(2 / 3, 1);
  const all = await store(`write: 2, read: 1, readAfter: [1min], ${NEAR}`);
  expect(all("fresh@1min")).toBe(1);
});

test("reads can be several versions behind if all writes have the same key, but only one if each has its own", async () => {
  const slow =
    "write: 1, read: 1, legs: {write: {exponential: 10s}, ack: 0s, read: {exponential: 1ms}, reply: 0s}";
  const own = await store(slow);
  const shared = await store(`${slow}, oneKey: true`);
  expect(own("within.2")).toBe(1);
  expect(shared("within.2")).toBeLessThan(0.9);
  expect(shared("within.10")).toBeGreaterThan(shared("within.2") ?? 1);
});

test("more reads of recent versions count as better, more reads that miss their own write as worse", () => {
  const better = (name: string) => kindOfFigure(name).better;
  expect(["within.1", "within.10", "fresh@1s", "ownMissed"].map(better)).toEqual([
    "more",
    "more",
    "more",
    "less",
  ]);
});
