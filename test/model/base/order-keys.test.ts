import { expect, test } from "vitest";
import { GOLDEN, QuasiRandomDraws } from "../../../src/kernel/even-draws.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { OrderKeys, Ring } from "../../../src/model/base/ring.ts";

const ring = new Ring({ nodes: 24, virtualNodes: 400 });
const shares = Array.from(
  { length: 24 },
  (_, node) => ring.shareFrom(node) - (node < 23 ? ring.shareFrom(node + 1) : 0),
);

test("At a coarse scale, each set's number of orders is within three of its share of the ring at any time.", () => {
  const keys = new OrderKeys(() => ring, new QuasiRandomDraws(320, GOLDEN, openStream("keys", "x")));
  const counts = new Array<number>(24).fill(0);
  let farthest = 0;
  for (let orders = 1; orders <= 2000; orders++) {
    const node = ring.lookup(keys.next(7));
    counts[node] = (counts[node] as number) + 1;
    for (const [node, count] of counts.entries())
      farthest = Math.max(farthest, Math.abs(count - orders * (shares[node] as number)));
  }
  expect(farthest).toBeLessThan(3);
});

test("At 1/1 an order goes to its user's place on the ring.", () => {
  const keys = new OrderKeys(() => ring, undefined);
  expect([1, 2, 3].map((user) => keys.next(user))).toEqual([1, 2, 3]);
});

test("A key at a share of the ring belongs to the node whose arcs include that share.", () => {
  let upTo = 0;
  for (const [node, share] of shares.entries()) {
    for (const within of [0.001, 0.5, 0.999])
      expect(ring.lookup(ring.keyAt(upTo + within * share))).toBe(node);
    upTo += share;
  }
});
