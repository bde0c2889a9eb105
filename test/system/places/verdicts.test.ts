import { expect, test } from "vitest";
import { verdictsOf } from "../laws/verdicts-of.ts";
import { EXPECTED, textOf } from "./expected.ts";

test.each(EXPECTED)("check says $verdict of $system $set", async ({ system, set = [], verdict }) => {
  expect(Object.values(await verdictsOf(textOf(system), ...set))[0]).toBe(verdict);
});
