import { expect, test } from "vitest";
import { LOST_AT } from "../../../src/findings/moments/lost-at.ts";
import { FAILURES, REFUSERS } from "../../../src/model/measure/step-counts.ts";

test("Every reason for a lost request says where it was lost, except that its user gave up.", () => {
  const reasons = [...REFUSERS.map((why) => `refused.${why}`), ...FAILURES.map((why) => `failed.${why}`)];
  expect(Object.keys(LOST_AT).sort()).toEqual(reasons.filter((why) => why !== "failed.timeout").sort());
});
