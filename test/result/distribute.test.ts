import { expect, test } from "vitest";
import { distributeByShares } from "../../src/result/distribute.ts";

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

test.each([
  [10, [0.7, 0.3], 1, [7, 3]],
  [10, [0.99, 0.01], 1, [9, 1]],
  [4, [0.6, 0.3, 0.1], 1, [2, 1, 1]],
  [9, [0.9, 0.1], 3, [6, 3]],
  [12, [0.5, 0, 0.5], 1, [6, 0, 6]],
  // Too few for all: each has one nevertheless.
  [2, [0.6, 0.3, 0.1], 1, [1, 1, 1]],
])(
  "%i servers are divided by shares of %j, at least %i for each, into %j",
  (count, shares, least, expected) => {
    expect(distributeByShares(count, shares, least)).toEqual(expected);
  },
);

test("The parts add up to the number of servers if there is at least one server for each.", () => {
  for (let count = 4; count < 200; count++)
    for (const shares of [
      [0.97, 0.01, 0.01, 0.01],
      [0.4, 0.3, 0.2, 0.1],
      [0.25, 0.25, 0.25, 0.25],
    ])
      expect(sum(distributeByShares(count, shares))).toBe(count);
});
