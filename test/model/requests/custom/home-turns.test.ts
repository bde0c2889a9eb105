import { mean, range, sum, variance } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../../src/kernel/random.ts";
import { ringOf } from "../../../../src/model/base/ring.ts";
import { HomeTurns } from "../../../../src/model/requests/custom/home-turns.ts";

test("A set's users have their real mean and variance in a scaled run.", () => {
  const [k, users] = [4, 1000];
  const ring = ringOf(4, 10);
  const [share = 0] = ring.shares();
  const turns = new HomeTurns(ring, k, openStream("1", "homes"));
  const counts = range(2000).map(() => sum(range(users / k), () => (turns.next() === 0 ? k : 0)));
  expect(Number(mean(counts)) / users).toBeCloseTo(share, 2);
  expect(Math.abs(Number(variance(counts)) / (users * share * (1 - share)) - 1)).toBeLessThan(0.15);
});
