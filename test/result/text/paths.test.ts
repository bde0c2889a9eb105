import { expect, test } from "vitest";
import { sumAt } from "../../../src/result/text/message.ts";
import { sampleResult } from "../sample-result.ts";

test("A path with a wrong name, or one that ends at no number, does not compile.", () => {
  const result = sampleResult();
  expect(sumAt(result, "totals", "*", "answered", "*")).toEqual({ value: 998, from: "totals.*.answered.*" });
  const wrong = [
    // @ts-expect-error
    sumAt(result, "totals", "*", "offerd"),
    // @ts-expect-error
    sumAt(result, "totals", "*", "answered"),
    // @ts-expect-error
    sumAt(result, "cures", 0, "unanswered"),
    // @ts-expect-error
    sumAt(result, "goals", 0, "id"),
  ];
  expect(wrong.map(({ value }) => value)).toEqual([0, 0, 0, 0]);
});
