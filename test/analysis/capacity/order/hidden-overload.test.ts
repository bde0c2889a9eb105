import { expect, test } from "vitest";
import { shedsSteadily } from "../../../../src/analysis/capacity/order/hidden-overload.ts";

test.each([
  ["varies by chance", [0.53, 0.37, 0.52, 0.44, 0.38, 0.43, 0.61, 0.48], true],
  ["is still 0", [0, 0, 0, 0, 0, 0], false],
  ["rises all the time", [0, 0.1, 0.2, 0.3, 0.4, 0.5], false],
  ["began late", [0, 0, 0, 0.3, 0.2, 0.3], false],
])("Of a saturated part whose rejected share %s, the figures tell all or not.", (_, lost, isSteady) => {
  expect(shedsSteadily(lost)).toBe(isSteady);
});
