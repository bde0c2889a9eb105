import { expect, test } from "vitest";
import { orderNumber, packetOfOrder, setOfOrder } from "../../../src/model/base/order-number.ts";

test("An order's number identifies its set and its packet, up to the largest numbers.", () => {
  for (const set of [0, 1, 999, 1023]) {
    for (const packet of [0, 1, 2 ** 24, 2 ** 42, 2 ** 43 - 1]) {
      const order = orderNumber(set, packet);
      expect(Number.isSafeInteger(order)).toBe(true);
      expect([setOfOrder(order), packetOfOrder(order)]).toEqual([set, packet]);
    }
  }
});

test("No two orders have the same number.", () => {
  const numbers = [0, 1, 2].flatMap((set) => [0, 1, 2].map((packet) => orderNumber(set, packet)));
  expect(new Set(numbers).size).toBe(9);
});
