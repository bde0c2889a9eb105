import { expect, test } from "vitest";
import { RandomStream } from "../../../../src/kernel/random.ts";
import { IdempotencyStore, NOT_DONE } from "../../../../src/model/requests/custom/idempotency-store.ts";

test("A result is kept for at least the configured time.", () => {
  const done = new IdempotencyStore(1000);
  expect(done.find(7)).toBe(NOT_DONE);
  done.note(7, 70, 0);
  done.note(8, 80, 999);
  done.note(9, 90, 1000);
  done.note(8, 81, 1500);
  expect([7, 8, 9, 10].map((user) => done.find(user))).toEqual([70, 81, 90, NOT_DONE]);
  done.note(10, 100, 2000);
  expect([7, 8, 9, 10].map((user) => done.find(user))).toEqual([NOT_DONE, 81, 90, 100]);
});

test("Results of different users, and of different requests of a user, are never mixed up.", () => {
  const done = new IdempotencyStore(Number.POSITIVE_INFINITY);
  const expected = new Map<number, number>();
  const stream = new RandomStream("users");
  for (let i = 0; i < 20_000; i++) {
    // Most users are consecutive, and 32-bit numbers wrap around to negative ones.
    const user = stream.chance(0.9) ? (2 ** 31 - 5000 + i) | 0 : stream.integer(20_000);
    const key = user + stream.integer(3) * 2 ** 32;
    expect(done.find(key)).toBe(expected.get(key) ?? NOT_DONE);
    done.note(key, i, 0);
    expected.set(key, i);
  }
  expect([...expected.keys()].filter((user) => done.find(user) !== expected.get(user))).toEqual([]);
});
