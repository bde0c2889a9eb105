import { expect, test } from "vitest";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { notesOnWaiting } from "../../../src/scenario/reasoning/notes/notes-on-waiting.ts";
import { callCycles, traverseCalls } from "../../../src/scenario/services/call-graph.ts";
import { load } from "../small.ts";

const calls = (edges: Record<string, string>) =>
  new Map(Object.entries(edges).map(([name, called]) => [name, called.split(" ").filter((to) => to !== "")]));

test("A called service is completed before its callers, in a chain of any length.", () => {
  const { met, calledFirst } = traverseCalls(["a"], calls({ a: "b c", b: "d", c: "d e", x: "a" }));
  expect([...met]).toEqual(["a", "b", "d", "c", "e"]);
  expect(calledFirst).toEqual(["d", "b", "e", "c", "a"]);
  const chain = new Map(Array.from({ length: 100_000 }, (_, i) => [`${i}`, [`${i + 1}`]]));
  expect(traverseCalls(["0"], chain).calledFirst.slice(0, 2)).toEqual(["100000", "99999"]);
});

test("Services that call each other form a cycle, and so does a service that calls itself.", () => {
  const found = callCycles(calls({ a: "b", b: "c d", c: "b e", d: "e", e: "e f", f: "" }));
  expect(found.map((circle) => [...circle].sort())).toEqual([["b", "c"], ["e"]]);
});

test("A service is visited once, even if 4^15 paths lead to it.", () => {
  const services = Array.from({ length: 60 }, (_, i) => {
    const first = 4 * Math.floor(i / 4 + 1);
    const next = [first, first + 1, first + 2, first + 3].filter((to) => to < 60);
    const parts = next.map((to) => `{part: p${to}, share: 25%, does: [call: s${to}]}`);
    return `s${i}: {servers: 2, threads: 50, does: [${["logic: 1ms", ...parts].join(", ")}]}`;
  });
  const scenario = load(`version: 1
name: layers
defaults: neutral
budgets: []
run: {from: 2026-01-01 20:00, to: 1min}
traffic: {a: {background: [{from: 0s, to: 1min, rate: 64/s}]}}
requests: {a: {does: [call: s0]}}
services:
  ${services.join("\n  ")}
`);
  // The first layer has one of four asked, all others share what comes to it.
  expect(estimateLoad(scenario).services.get("s59")?.loads[0]?.rateRps).toBeCloseTo(16, 9);
  expect(notesOnWaiting(scenario).flat().length).toBeGreaterThan(0);
});
