import { expect, test } from "vitest";
import { actsOn, byTrait, hasTrait } from "../../src/result/fault-traits.ts";

test("kinds that do the same have the same trait", () => {
  const faults = ["flapLine", "degradeLine", "cutLine", "loseEntry"].map((kind) => ({ kind }));
  expect(faults.map((fault) => hasTrait(fault, "degrades line"))).toEqual([true, true, false, false]);
  expect(faults.map((fault) => actsOn(fault, "line"))).toEqual([true, true, true, false]);
});

test.each(["ofLaterVersion", "constructor"])(
  "the unknown kind %s in a stored result has no trait",
  (kind) => {
    expect(hasTrait({ kind }, "cuts line")).toBe(false);
    expect(actsOn({ kind }, "line")).toBe(false);
    expect(byTrait({ "cuts line": 1 }, kind)).toBeUndefined();
  },
);
