import { expect, test } from "vitest";
import { GRAB, OPEN, SHAKE } from "../../../src/model/base/step.ts";
import {
  BEGUN,
  COLUMN_FAILED,
  COLUMN_FULL,
  COLUMN_OFFERED,
  COLUMN_REFUSED,
  COLUMNS,
  FAILED_CALL,
  FAILURES,
  OUTCOME_OPENED,
  OUTCOMES,
  REFUSED_BY_SET,
  REFUSERS,
  RequestCounts,
} from "../../../src/model/measure/step-counts.ts";

const at = (counts: RequestCounts, step: number, column: number) =>
  counts.windows.column(step * COLUMNS + column);

test("a request is offered in the window of its first attempt and ends in that of its answer", () => {
  const counts = new RequestCounts(1000, 5);
  counts.count(OPEN, COLUMN_OFFERED, 500);
  counts.answered(OPEN, COLUMN_FULL, OUTCOME_OPENED, 500, 2500);
  expect([...at(counts, OPEN, COLUMN_OFFERED)]).toEqual([1, 0, 0]);
  expect([...at(counts, OPEN, COLUMN_FULL)]).toEqual([0, 0, 1]);
  expect(counts.outcomes[OPEN * OUTCOMES.length + OUTCOME_OPENED]).toBe(1);
});

test("each end is also counted in the window in which its request began", () => {
  const counts = new RequestCounts(1000, 5);
  counts.answered(OPEN, COLUMN_FULL, OUTCOME_OPENED, 500, 2500);
  counts.refused(OPEN, REFUSED_BY_SET, 1500, 2500);
  counts.failed(OPEN, FAILED_CALL, 1500, 2500);
  expect([...at(counts, OPEN, COLUMN_FULL + BEGUN)]).toEqual([1, 0, 0]);
  expect([...at(counts, OPEN, COLUMN_REFUSED + BEGUN)]).toEqual([0, 1, 0]);
  expect([...at(counts, OPEN, COLUMN_FAILED + BEGUN)]).toEqual([0, 1, 0]);
  // The user first got a page that says "later", and has come back.
  counts.answered(OPEN, COLUMN_FULL, OUTCOME_OPENED, 2500, 2600);
  counts.askedBefore(OPEN, COLUMN_FULL, 2500, 500);
  expect([...at(counts, OPEN, COLUMN_FULL + BEGUN)]).toEqual([2, 0, 0]);
});

test("the refusing part and the reason of a failure are counted by step", () => {
  const counts = new RequestCounts(1000, 5);
  counts.refused(GRAB, REFUSED_BY_SET, 100, 100);
  counts.failed(GRAB, FAILED_CALL, 100, 100);
  counts.failed(GRAB, FAILED_CALL, 100, 1100);
  expect([...at(counts, GRAB, COLUMN_REFUSED)]).toEqual([1, 0]);
  expect([...at(counts, GRAB, COLUMN_FAILED)]).toEqual([1, 1]);
  expect(counts.refusedBy[GRAB * REFUSERS.length + REFUSED_BY_SET]).toBe(1);
  expect(counts.failedBy[GRAB * FAILURES.length + FAILED_CALL]).toBe(2);
  expect(counts.failedBy[OPEN * FAILURES.length + FAILED_CALL]).toBe(0);
});

test("merged districts have the sum of their counts", () => {
  const one = new RequestCounts(1000, 5);
  const two = new RequestCounts(1000, 5);
  one.count(SHAKE, COLUMN_OFFERED, 0);
  two.count(SHAKE, COLUMN_OFFERED, 0);
  two.count(SHAKE, COLUMN_OFFERED, 3000);
  two.failed(SHAKE, FAILED_CALL, 0, 0);
  one.merge(two);
  expect([...at(one, SHAKE, COLUMN_OFFERED)]).toEqual([2, 0, 0, 1]);
  expect(one.failedBy[SHAKE * FAILURES.length + FAILED_CALL]).toBe(1);
});
