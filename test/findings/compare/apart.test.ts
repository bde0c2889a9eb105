import { expect, test } from "vitest";
import { apart } from "../../../src/findings/compare/apart.ts";

const scenario = (resolved: object, description = "") => ({ resolved, description, assumptions: [] });
const before = scenario({ name: "A", sets: { count: 4 }, client: { retries: 2 } }, "A shop.");

test("the difference of a scenario is its own description, not an inherited one", () => {
  const resolved = { name: "B", sets: { count: 6 }, client: { retries: 2 } };
  expect(apart(before, scenario(resolved, "A shop with room."))).toBe("A shop with room.");
  expect(apart(before, scenario(resolved, "A shop."))).toBe("The same scenario with 6 sets.");
});

test("if several settings differ, the text names each of their top-level keys once", () => {
  const resolved = { name: "B", sets: { count: 6, size: 2 }, client: { retries: 3 } };
  expect(apart(before, scenario(resolved))).toBe("Differs in sets and client.");
  expect(apart(before, before)).toBeUndefined();
});
