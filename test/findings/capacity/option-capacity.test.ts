import { expect, test } from "vitest";
import { optionCapacity } from "../../../src/findings/capacity/option-capacity.ts";
import { optionRows } from "../../../src/findings/capacity/option-rows.ts";
import type { Choice, Order } from "../../../src/result/capacity/order.ts";

const network = (busy: number) => ({ part: "network", busy });
const ORDER = { demand: { simulated: { peakPerSecond: 100 } }, reserve: 0.1, next: network(0.8) } as Order;

const capacityOf = (choice: Partial<Choice>) =>
  optionCapacity(ORDER, { cells: [], busiest: "web", ...choice } as Choice);

test("The capacity of an option ends at its first saturated component, whether the plan enlarges it or not.", () => {
  const next = network(0.5);
  expect(capacityOf({ fullAtPerSecond: 110, next })).toEqual({ perSecond: 110, component: "web" });
  expect(capacityOf({ fullAtPerSecond: 300, next })).toEqual({ perSecond: 200, component: "network" });
});

test("The options of an older plan end at its one next bottleneck.", () => {
  expect(capacityOf({ fullAtPerSecond: 140 })?.perSecond).toBe(125);
});

test("A component that is saturated as planned gives no estimate.", () => {
  expect(capacityOf({ fullAtPerSecond: 150, next: network(0.999) })).toBeUndefined();
});

test.each([
  ["met", 120],
  ["missed", undefined],
])(
  "An option that degrades responses has no estimate above a load that it cannot handle: %s",
  (verdict, rate) => {
    const cells = [
      { case: "planned", verdict: "met", degraded: 0.9 },
      { case: "moreWork", verdict },
    ] as Choice["cells"];
    expect(capacityOf({ fullAtPerSecond: 120, cells })?.perSecond).toBe(rate);
  },
);

test("A miss names its budget if an option that meets all budgets has as many errors.", () => {
  const choices = [
    { verdict: "missed", goals: ["up"], lost: 0.3 },
    { verdict: "missed", goals: ["lag"], lost: 0.021 },
    { verdict: "met", goals: [], lost: 0.02 },
  ].map((cell) => ({ items: [], busy: 0.5, cells: [{ case: "planned", ...cell }] }));
  const row = optionRows({ ...ORDER, bill: null, choices } as unknown as Order).at(-1);
  expect(row?.cells.map(({ subject }) => subject)).toEqual([undefined, "“lag”", undefined]);
});
