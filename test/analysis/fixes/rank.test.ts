import { expect, test } from "vitest";
import { onlyIf } from "../../../src/analysis/changes/condition.ts";
import { FixList } from "../../../src/analysis/fixes/fix-list.ts";
import { shortlist } from "../../../src/analysis/fixes/rank.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { MISSED, type Script, scripted, TWO_GOALS } from "../ask/scripted.ts";

type How = Partial<Parameters<FixList["add"]>[1]>;
/** The overrides of a change, and what its run shows. */
type Candidate = readonly [overrides: string, script: Script, how?: How];

const losing = (lost: number): Script => ({ a: MISSED, b: MISSED, lost });
const CONDITIONAL: How = { condition: onlyIf("controlsApp") };
const servers = (to: number): How => ({
  isPurchase: true,
  what: {
    kind: "size",
    key: "n",
    isMinimum: false,
    size: { what: "", isCounted: true, from: 2, to, tooFew: 2 },
  },
});

/** All changes have the same words, so that words cannot decide. */
function listOf(candidates: readonly Candidate[]): FixList {
  const list = new FixList(scripted(losing(10_000)), sampleResult());
  for (const [place, [overrides, script, how]] of candidates.entries())
    expect(
      list.add(
        scripted(script, overrides.split(" ")),
        { what: "", overrides: overrides.split(" "), ...how },
        { place },
      ),
    ).toBe(true);
  return list;
}

function orderOf(candidates: readonly Candidate[]): string[] {
  const fixes = shortlist({ scenario: TWO_GOALS, list: listOf(candidates) });
  return fixes.map(({ change }) => change.overrides.join(" "));
}

test.each<[string, earlier: Candidate, later: Candidate]>([
  ["meets more goals", ["x=1", { b: MISSED, lost: 4000 }], ["y=1", {}]],
  ["loses fewer requests, and neither meets a goal", ["x=1", losing(4500)], ["y=1", losing(3000)]],
  ["also fits other troubles", ["x=1", {}, { fitsOnlyThis: true }], ["y=1", {}]],
  [
    "meets the goals, which the other nearly does with a condition",
    ["x=1", losing(1500), CONDITIONAL],
    ["y=1", {}],
  ],
  [
    "meets the goals, which the other nearly does for a price",
    ["x=1", losing(1500), { cost: 5 }],
    ["y=1", {}],
  ],
])("A change overtakes an earlier one if it %s.", (_, earlier, later) => {
  expect(orderOf([earlier, later])).toEqual(["y=1", "x=1"]);
});

test("A free change keeps its place before a complete fix if it spares four of five requests.", () => {
  const firstWith = (lost: number) =>
    orderOf([
      ["x=1", losing(lost)],
      ["y=1", {}],
    ])[0];
  expect([firstWith(2000), firstWith(2100)]).toEqual(["x=1", "y=1"]);
});

test("A few servers that are nearly enough come after a complete fix.", () => {
  const sizes: Candidate[] = [
    ["few=3", losing(1200), servers(3)],
    ["n=6", {}, servers(6)],
  ];
  expect(orderOf(sizes)).toEqual(["n=6", "few=3"]);
});

test.each<[string, kept: Candidate, needless: Candidate]>([
  ["a worse value of the same setting", ["x=1", {}], ["x=2", { lost: 500 }]],
  ["a value that does as much with a condition", ["x=1", {}], ["x=2", {}, CONDITIONAL]],
  ["another value with the same effect", ["x=1", { lost: 500 }], ["x=2", { lost: 500 }]],
  ["a larger size that gains nothing", ["n=4", {}, servers(4)], ["n=6", {}, servers(6)]],
])("The ranking leaves out %s.", (_, kept, needless) => {
  expect(orderOf([kept, needless])).toEqual([kept[0]]);
});

test.each<[string, later: Candidate]>([
  ["another setting with the same effect", ["y=1", { lost: 500 }]],
  ["a value that does more with a condition", ["x=2", { lost: 100 }, CONDITIONAL]],
])("The ranking keeps %s.", (_, later) => {
  expect(orderOf([["x=1", { lost: 500 }], later])).toEqual(["x=1", later[0]]);
});
