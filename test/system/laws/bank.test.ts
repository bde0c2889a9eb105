import { describe, expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

const TROUBLE =
  'faults=[{kind: grayPartner, partner: bank, delay: 4s, failures: 20%, at: "20:00:10", for: 20s}]';

function night(...set: string[]): Result {
  const { world, result } = runWorld(
    smallNight(
      "run.scale=1/1",
      "run.to=20:00:40",
      "traffic.shake.background=[]",
      "traffic.shake.rounds=[]",
      "packets.shareDelay=1s",
      ...set,
    ),
    { warmUpMs: 0 },
  );
  expectLawful(world, result);
  return result;
}

function bankOf({ bank }: Result): NonNullable<Result["bank"]> {
  if (bank === undefined) throw new Error("nobody sends");
  return bank;
}

describe("a bank that is slow and fails", () => {
  const result = night(TROUBLE);
  const bank = bankOf(result);

  test("takes each payment once, and returns it if no packet was created", () => {
    expect(bank.timedOut + bank.failed).toBeGreaterThan(400);
    expect([bank.paidTwice, bank.excessFen]).toEqual([0, 0]);
    expect(bank.givenBack).toBeGreaterThan(10);
    expect(bank.payments - bank.givenBack).toBe(result.headline.packetsSent);
  });

  test("makes a send fail only after two failed calls in a row", () => {
    const { offered, failed } = result.totals.send;
    // One call in five fails, and 9.7 % of the others take more than a second beside the four: that is the law of payments.
    const perCall = 0.2 + 0.8 * 0.097;
    // The second call is some five seconds later: for a quarter of those in trouble that is over by then.
    const share = perCall ** 2 * (15 / 40);
    expect((failed.partner ?? 0) / offered / share).toBeGreaterThan(0.7);
    expect((failed.partner ?? 0) / offered / share).toBeLessThan(1.3);
  });

  test("takes money twice if it does not recognise a repeated payment", () => {
    const twice = bankOf(night(TROUBLE, "bank.unrecognised=100%"));
    expect(twice.paidTwice).toBeGreaterThan(50);
    expect(twice.excessFen).toBeGreaterThan(0);
  });

  test("credits every wallet late, but once", () => {
    expect(result.money.lateCredits).toBeGreaterThan(100);
    expect([result.money.missingCredits, result.money.creditedFen]).toEqual([0, result.money.openedFen]);
  });
});

test("a bank never takes more payments a second than its limit", () => {
  const bank = bankOf(night("bank.payments=60/s", "bank.retries=0", "packets.payment=10ms"));
  // 100 sends a second come for 40 s, and wait for up to five more.
  expect(bank.payments / (60 * 45)).toBeGreaterThan(0.97);
  expect(bank.payments / (60 * 45)).toBeLessThan(1.02);
  expect(bank.waitMeanMs).toBeGreaterThan(4000);
});
