import { expect, test } from "vitest";
import { capacityLines } from "../../../src/report/capacity/capacity-lines.ts";
import type { Choice, Order } from "../../../src/result/capacity/order.ts";

const network = (busy: number) => ({ part: "network", busy });

/** The plan peaks at 100 requests a second, and with the second choice the network is full at 125. */
function linesOf(todayPerSecond: number, ...purchases: Partial<Choice>[]) {
  const order = {
    demand: { simulated: { peakPerSecond: 100 } },
    choices: [{}, ...purchases].map((choice) => ({ purposes: ["minimum"], cells: [], ...choice })),
    recommended: 1,
    reserve: 0.1,
    next: network(0.8),
  } as unknown as Order;
  return capacityLines(order, { perSecond: todayPerSecond, isProven: true }).map(
    ({ short, perSecond, isProven }) => [short, perSecond, isProven],
  );
}

test("Choices that the next bottleneck limits share its line, and only today's limit is proven.", () => {
  const lines = linesOf(
    70,
    { fullAtPerSecond: 110, next: network(0.8) },
    { fullAtPerSecond: 140, next: network(0.79) },
    { fullAtPerSecond: 200, next: network(0.78) },
  );
  expect(lines).toEqual([
    ["A", 70, true],
    ["B", 110, false],
    ["C, D", 125, false],
  ]);
});

test("The choices of an older order end at its one next bottleneck.", () => {
  expect(linesOf(70, { fullAtPerSecond: 140 }, { fullAtPerSecond: 200 }).at(-1)).toEqual([
    "B, C",
    125,
    false,
  ]);
});

test("The next bottleneck has a line of its own, unless a choice that enlarges it lies higher.", () => {
  const small = { fullAtPerSecond: 110, next: network(0.8) };
  expect(linesOf(70, small).at(-1)).toEqual(["Next", 125, false]);
  expect(linesOf(70, small, { fullAtPerSecond: 200, next: network(0.4) }).slice(1)).toEqual([
    ["B", 110, false],
    ["C", 200, false],
  ]);
});

test("No estimate lies below the proven limit of a smaller system.", () => {
  expect(linesOf(130, { fullAtPerSecond: 120, next: network(0.8) })).toEqual([["A", 130, true]]);
});

test("A larger choice has a lower line if its full answers fill another part.", () => {
  const lines = linesOf(
    70,
    { fullAtPerSecond: 120, next: network(0.8) },
    { fullAtPerSecond: 150, next: network(0.9) },
  );
  expect(lines.map(([short]) => short)).toEqual(["A", "C", "B", "Next"]);
});

test("A part that is saturated as planned gives no estimate.", () => {
  const lines = linesOf(70, { fullAtPerSecond: 150, next: network(0.999) });
  expect(lines.map(([short]) => short)).not.toContain("B");
});

test("A choice that degrades answers has no line above a load at which it missed a goal.", () => {
  const shortsWith = (verdict: string) => {
    const cells = [
      { case: "planned", verdict: "met", degraded: 0.9 },
      { case: "moreWork", verdict },
    ] as Choice["cells"];
    return linesOf(70, { fullAtPerSecond: 120, cells }).map(([short]) => short);
  };
  expect(shortsWith("met")).toContain("B");
  expect(shortsWith("missed")).not.toContain("B");
});
