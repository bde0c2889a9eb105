import { expect, test } from "vitest";
import { isotonicFit } from "../../src/stats/isotonic.ts";

test.each([[[]], [[3]], [[1, 1, 2, 7]]])("Values that never fall are their own fit: %j", (values) => {
  expect(isotonicFit(values)).toEqual(values);
});

test("A value that falls is pooled with as many earlier values as it takes.", () => {
  expect(isotonicFit([1, 5, 6, 1, 9])).toEqual([1, 4, 4, 4, 9]);
});
