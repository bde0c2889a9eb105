import { expect, test } from "vitest";
import { judge } from "../../../src/analysis/check/judge.ts";
import { figureOf } from "./figure-of.ts";

/** The note on a budget of 99 % that is missed only because of 2 % without a reply, of which some are members without a packet. */
function noteWith(unseen: number): string | null {
  const seen = { kind: "ratio", part: 98_000, whole: 1e5, samples: 1e5, unheard: 2000, unseen } as const;
  const budgets = [figureOf(seen, { unit: "share", better: "more" })];
  const runs = [..."abcde"].map((seed) => ({
    seed,
    events: 1,
    complete: true,
    incompleteBecause: [],
    budgets,
    figures: [],
  }));
  const budget = { id: "f", min: 0.99, severity: "error", confidence: 0.99 } as const;
  return judge({ budget, index: 0 }, "f", runs, { alpha: 0.01 }).why;
}

test("Group members who never saw their packet are told apart from requests without an answer.", () => {
  expect(noteWith(500)).toMatch(/1\.5 % of all requests.* 0\.5 % for group members/);
  expect(noteWith(2000)).not.toContain("of all requests");
  expect(noteWith(0)).not.toContain("members");
});
