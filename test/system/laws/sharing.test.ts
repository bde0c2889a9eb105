import { expect, test } from "vitest";
import { runWorld, smallNight } from "./small-night.ts";

test("only a packet with shares for others is shared", () => {
  const { totals, money } = runWorld(
    smallNight("packets.won.shares={1: 60%, 4: 40%}", "traffic.send={}", "run.scale=1/10"),
  ).result;
  expect(totals.share.offered / money.packets).toBeCloseTo(0.4, 1);
  expect(totals.open.offered / totals.share.offered).toBeCloseTo(3, 0);
});
