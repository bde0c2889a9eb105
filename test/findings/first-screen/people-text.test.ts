import { expect, test } from "vitest";
import { roundedCountText } from "../../../src/result/text/people-text.ts";

test.each([
  [0, "0"],
  [7, "7"],
  [710_340, "710,000"],
  [999_600, "1 million"],
  [32_456_000, "32 million"],
  [2_839_000_000, "2.8 billion"],
])("%d is printed as %s", (count, text) => {
  expect(roundedCountText(count)).toBe(text);
});
