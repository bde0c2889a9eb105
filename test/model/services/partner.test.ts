import { describe, expect, test } from "vitest";
import { ConstantDistribution } from "../../../src/kernel/distribution-kinds.ts";
import { RandomStream } from "../../../src/kernel/random.ts";
import type { FaultEffect } from "../../../src/model/services/fault-effect.ts";
import {
  ENDING_FAILED,
  ENDING_OK,
  ENDING_REFUSED,
  ENDING_TIMED_OUT,
} from "../../../src/model/services/link.ts";
import { Partner } from "../../../src/model/services/partner.ts";

const NONE = Number.POSITIVE_INFINITY;

/** A partner that takes 1 s for each call, with a timeout of 3 s. */
const partner = (connections = NONE, ratePerS = NONE, serviceMs = 1000) =>
  new Partner({
    serviceMs: new ConstantDistribution(serviceMs),
    connections,
    ratePerS,
    timeoutMs: 3000,
    k: 1,
    stream: new RandomStream("partner"),
  });

/** The end time and ending of each call. */
const called = (bank: Partner, ...atMs: readonly number[]) =>
  atMs.map((ms) => {
    bank.call(ms, ms);
    return [bank.doneMs, bank.ending];
  });

describe("A partner's connections", () => {
  test("serve one call each, while other calls wait until their timeout.", () => {
    const bank = partner(1);
    expect(called(bank, 0, 0, 0, 0)).toEqual([
      [1000, ENDING_OK],
      [2000, ENDING_OK],
      [3000, ENDING_OK],
      [3000, ENDING_TIMED_OUT],
    ]);
    expect(bank).toMatchObject({ calls: 4, timedOut: 1, crowdedOut: 1, waitedMs: 0 + 1000 + 2000 + 3000 });
  });

  test("are not used by callers that gave up before their turn, and are free again after a timeout.", () => {
    const waiting = partner(1);
    called(waiting, 0, 0, 0, 0);
    // The fourth call never had a connection, so the next finds a free one at 3 s.
    expect(called(waiting, 3000)).toEqual([[4000, ENDING_OK]]);
    const slow = partner(1, NONE, 10_000);
    expect(called(slow, 0)).toEqual([[3000, ENDING_TIMED_OUT]]);
    expect(slow.limits.pool?.backlogMs(2999)).toBe(1);
    expect(slow.limits.pool?.backlogMs(3000)).toBe(0);
    // The call was slow, but did not wait for a connection.
    expect(slow).toMatchObject({ timedOut: 1, crowdedOut: 0 });
  });

  test("do the work after a caller's timeout, unless the caller gave up before its turn.", () => {
    const slow = partner(1, NONE, 2000);
    const effectMs = [0, 0, 0].map((ms) => {
      slow.call(ms, ms);
      return slow.effectMs;
    });
    expect(effectMs).toEqual([2000, 4000, NONE]);
  });

  test("are in use for the duration of their calls.", () => {
    const bank = partner(4);
    called(bank, 0, 0);
    expect(bank.limits.pool?.busyMs(500)).toBe(1000);
    expect(bank.limits.pool?.busyMs(5000)).toBe(2000);
  });
});

test("A partner with a rate limit delays further calls, and does the work even after a timeout.", () => {
  const bank = partner(NONE, 2);
  expect(called(bank, 0, 0, 0).map(([doneMs]) => doneMs)).toEqual([1000, 1500, 2000]);
  const slow = partner(NONE, NONE, 10_000);
  called(slow, 0);
  expect(slow).toMatchObject({ ending: ENDING_TIMED_OUT, doneMs: 3000, effectMs: 10_000 });
});

test("A faulty partner is slower, fails or is silent until the fault ends.", () => {
  const well: FaultEffect = { slower: 1, delayMs: 0, failShare: 0, silentShare: 0 };
  const bank = partner();
  bank.impair({ ...well, delayMs: 500, failShare: 1 }, 0, 3000);
  bank.impair({ ...well, slower: 2 }, 2000, 5000);
  bank.impair({ ...well, silentShare: 1 }, 6000, 7000);
  expect(called(bank, 0)).toEqual([[1500, ENDING_FAILED]]);
  expect(bank).toMatchObject({ failed: 1, timedOut: 0, effectMs: NONE });
  expect(called(bank, 2000, 3000, 5000, 6000)).toEqual([
    [4500, ENDING_FAILED],
    [5000, ENDING_OK],
    [6000, ENDING_OK],
    [9000, ENDING_TIMED_OUT],
  ]);
  // The silent partner did not do the work, and was not full.
  expect(bank).toMatchObject({ timedOut: 1, crowdedOut: 0, effectMs: NONE });
  expect(called(bank, 7000)).toEqual([[8000, ENDING_OK]]);
});

test("A fault affects a call if it is active when the call gets its connection.", () => {
  const bank = partner(1, NONE, 500);
  bank.impair({ slower: 1, delayMs: 1000, failShare: 0, silentShare: 0 }, 400, 2000);
  // The second call gets its connection during the fault, the third after it.
  expect(called(bank, 0, 0, 0)).toEqual([
    [500, ENDING_OK],
    [2000, ENDING_OK],
    [2500, ENDING_OK],
  ]);
});

test("With a burst of 3, the first three calls do not wait, and the others come at the rate of the limit.", () => {
  const quota = new Partner({
    serviceMs: new ConstantDistribution(100),
    connections: NONE,
    ratePerS: 1,
    burst: 3,
    timeoutMs: 10_000,
    k: 1,
    stream: new RandomStream("quota"),
  });
  expect(called(quota, 0, 0, 0, 0, 0).map(([ms]) => ms)).toEqual([100, 100, 100, 1100, 2100]);
});

describe("A partner that rejects calls", () => {
  const refusing = (connections: number, ratePerS: number, burst: number) =>
    new Partner({
      serviceMs: new ConstantDistribution(100),
      connections,
      ratePerS,
      burst,
      refuses: true,
      timeoutMs: 3000,
      k: 1,
      stream: new RandomStream("refusing"),
    });

  // The token bucket loses the share of Poisson calls that an M/D/1/K queue loses.
  test("rejects 17.1 % of 1.2 times its limit, with a burst of 10.", () => {
    const bank = refusing(NONE, 100, 10);
    const stream = new RandomStream("callers");
    let refused = 0;
    let atMs = 0;
    for (let i = 0; i < 1_000_000; i++) {
      atMs += stream.exponential(1000 / 120);
      bank.call(atMs, atMs);
      if (bank.ending === ENDING_REFUSED) refused++;
    }
    expect(Math.abs(refused / 1_000_000 / 0.17091077 - 1)).toBeLessThan(0.01);
    expect(bank.crowdedOut).toBe(refused);
  });

  test("rejects a call at once if no connection is free.", () => {
    expect(called(refusing(2, NONE, 1), 0, 0, 0, 100)).toEqual([
      [100, ENDING_OK],
      [100, ENDING_OK],
      [0, ENDING_REFUSED],
      [200, ENDING_OK],
    ]);
  });
});
