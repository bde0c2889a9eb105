import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { Expectation } from "../../../src/model/services/sample/expectation.ts";

/** Returns a function that sends random calls at a multiple of the expected rate, and gives the share of that time in which the expectation held. */
function callsTo(expectation: Expectation): (ratio: number, expectedCalls: number) => number {
  const random = openStream("1", "calls");
  return (ratio, expectedCalls) =>
    mean(range(20 * expectedCalls), () => {
      if (random.chance(ratio / 20)) expectation.count();
      expectation.test(0, 1 / 20, 1);
      return Number(expectation.holds);
    }) as number;
}

test("Chance hardly ever refutes the expected rate.", () => {
  expect(callsTo(new Expectation(0))(1, 20_000)).toBeGreaterThan(0.95);
});

test.each([
  [0, 15],
  [5, 5],
  [1.5, 200],
  [1.15, 2000],
])("%f times the expected rate refutes it within %i expected calls.", (ratio, calls) => {
  const expectation = new Expectation(0);
  const send = callsTo(expectation);
  send(ratio, calls);
  expect(send(ratio, calls)).toBeLessThan(0.25);
});

test("Calls that catch up after a stall do not restore the expected rate, but the usual calls do.", () => {
  const send = callsTo(new Expectation(0));
  send(0, 30);
  expect(send(2, 30)).toBe(0);
  expect(send(1, 500)).toBeGreaterThan(0.7);
});

test("After a fault that may have moved calls, a rise of a fifth is not hidden.", () => {
  const expectation = new Expectation(0);
  expectation.doubt();
  expect(callsTo(expectation)(1.2, 500)).toBe(0);
});
