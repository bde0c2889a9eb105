import { expect, test } from "vitest";
import { crossing, excessOf } from "../../../src/analysis/experiment/excess.ts";
import { ratio, runOf, span } from "./made-up.ts";

const limit = { id: "b", min: 0.99, severity: "error", confidence: 0.99 } as const;
const replication = (part: number, whole: number, complete = true) =>
  runOf({ b: ratio(part, whole) }, complete);

test("A crossing is interpolated by logarithm if there is one, otherwise by figure, otherwise in the middle.", () => {
  const at = (x: number, plain: number, log: number) => ({ x, excess: { plain, log } });
  expect(crossing(at(10, -5, -1), at(20, 90, 1))).toBe(15);
  expect(crossing(at(10, -1, Number.NEGATIVE_INFINITY), at(20, 3, 2))).toBe(12.5);
  expect(crossing(at(10, -1, -1), at(20, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY))).toBe(15);
});

test("A minimum share is measured by its losses; missing data and interrupted runs are beyond any limit.", () => {
  expect(excessOf({ id: "b", limit }, [replication(980, 1000)]).log).toBeCloseTo(Math.log(2));
  expect(excessOf({ id: "b", limit }, [replication(990, 1000), replication(1000, 1000)]).log).toBeCloseTo(
    -Math.log(2),
  );
  expect(excessOf({ id: "b", limit }, [replication(99, 99)]).plain).toBe(Number.POSITIVE_INFINITY);
  expect(excessOf({ id: "b", limit }, [replication(1000, 1000, false)]).plain).toBe(Number.POSITIVE_INFINITY);
});

test("A budget of a part that does not exist at a value is not missed there.", () => {
  expect(excessOf({ id: "b[2]", limit }, [replication(0, 1000)]).plain).toBe(Number.NEGATIVE_INFINITY);
});

test("The values of a search are steps of its range, and never beyond its ends.", () => {
  const steps = span("30..61:10");
  expect([steps.last, steps.snap(44), steps.towards(49, 30), steps.towards(41, 61)]).toEqual([
    60, 40, 40, 50,
  ]);
  expect([steps.areClose(40, 50, 0), steps.areClose(40, 60, 0)]).toEqual([true, false]);
  expect(span("1..100").middle(1, 100)).toBe(10);
  expect(span("0.5..1.5").middle(0.5, 1.5)).toBe(1);
  // By ratio it would be 4.6, which is nearest to 1 itself.
  expect(span("1..101:10").middle(1, 21)).toBe(11);
  expect(span("10Gbps..100Gbps").text(span("10Gbps..100Gbps").snap(12.345678))).toBe("12.35Gbps");
});
