import { expect, test } from "vitest";
import type { Finding } from "../../../src/findings/run/finding.ts";
import { goals } from "../../../src/report/first-screen/budgets.ts";
import { first } from "../../../src/report/first-screen/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import type { Goal, Result } from "../../../src/result/result.ts";
import { fixtureResult } from "../fixture.ts";

const missed = (id: string): Goal => ({
  id,
  figure: "availability",
  text: id,
  unit: "share",
  value: 0.5,
  min: 0.9,
  max: null,
  severity: "error",
  isKept: false,
  worst: null,
});

test("goals that are missed even without a fault do not stand below the heading of this fault", () => {
  const base = fixtureResult();
  const result: Result = { ...base, goals: [missed("cured"), missed("hopeless")] };
  const textWith = (unconfirmedGoals: string[]) => {
    const without = { set: ["faults.0.off=true"], closeGoals: [], unconfirmedGoals };
    const cause = { kind: "cause", what: ["the cut line"], faults: [], goals: ["cured"], without };
    return goals(viewOf(result), [], [cause as unknown as Finding])?.text.replace(/<[^>]*>/g, " ") ?? "";
  };
  expect(textWith(["cured"])).toMatch(/Might have been met\s+without the cut line/);
  const text = textWith([]);
  const places = ["hopeless", "Would have been met without the cut line", "cured"].map((part) =>
    text.toLowerCase().indexOf(part.toLowerCase()),
  );
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test("the reason for an undecided budget stands once on the first screen, and not for a missed budget", () => {
  const timesWith = (isKept: false | null) => {
    const goal = { ...missed("slow"), isKept, unsettled: "9 more calls wait at node" };
    const { text } = first(viewOf({ ...fixtureResult(), goals: [goal] }));
    return text.split("calls wait at node").length - 1;
  };
  expect([timesWith(null), timesWith(false)]).toEqual([1, 0]);
});
