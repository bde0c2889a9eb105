import { expect, test } from "vitest";
import { notesOnUncoveredRequests } from "../../../src/scenario/budgets/uncovered-requests.ts";
import { load } from "../small.ts";

const notes = (...budgets: string[]) =>
  notesOnUncoveredRequests(
    load(`version: 1
name: a
defaults: neutral
traffic: {browse: {background: [{from: 0s, to: 1min, rate: 5/s}]}}
requests: {browse: {core: false, does: [read: 1]}, buy: {does: [write: 1]}}
budgets: [${budgets.join(", ")}]
`),
  );

test("a note names each request that could fail without breaking a budget", () => {
  const core = "{id: core, figure: availability, min: 99%}";
  const fast = "{id: fast, figure: latency, step: browse, max: 1s}";
  const note = expect.stringMatching(/^no budget is missed even if all browse requests fail/);
  expect(notes(core)).toEqual([note]);
  expect(notes(core, fast.replace("max: 1s", "min: 1ms"))).toEqual([note]);
  expect(notes(core, fast)).toEqual([]);
  expect(notes(core, "{id: few, figure: refused, steps: [browse], max: 1%}")).toEqual([]);
  expect(notes("{id: all, figure: availability, steps: whole, min: 99%}")).toEqual([]);
  expect(notes()).toEqual([]);
});
