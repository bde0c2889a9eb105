import { expect, test } from "vitest";
import { expectToTheFen } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

test("money adds up at every half second while messages are lost, duplicated or delayed, and a broker is down", () => {
  const broken = smallNight(
    "run.to=20:01",
    "queues.wallet.unrecognised=20%",
    `faults=[
      {kind: loseMessages, queue: wallet, share: 20%, at: "20:00:10", for: 40s},
      {kind: duplicateMessages, queue: wallet, share: 30%, at: "20:00:15", for: 40s},
      {kind: loseBroker, queue: wallet, broker: 0, at: "20:00:20", for: 15s},
      {kind: stopConsumers, queue: wallet, at: "20:00:40", for: 10s},
      {kind: setDatabaseDown, set: set-03, at: "20:00:30", for: 10s}]`.replaceAll("\n", " "),
  );
  let owedMost = 0;
  const { result } = runWorld(broken, {
    sliceMs: 500,
    each: (world) => {
      owedMost = Math.max(owedMost, expectToTheFen(world).owedFen);
    },
  });
  expect(result.money.lostMessages).toBeGreaterThan(100);
  expect(result.money.duplicateCreditsStopped).toBeGreaterThan(100);
  expect(result.books?.wallet?.takenBack).toBeGreaterThan(10);
  expect(owedMost).toBeGreaterThan(0);
  expect(result.money.owedFen).toBe(0);
});
