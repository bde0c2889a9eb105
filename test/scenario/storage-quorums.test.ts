import { expect, test } from "vitest";
import { readsAreNeverStale } from "../../src/scenario/storage-quorums.ts";
import { smallNight } from "../system/laws/small-night.ts";

test.each([
  [true, ["write=2", "read=2"]],
  [true, ["write=3", "read=1"]],
  [true, ["write=1", "read=3", "mode=leaderless"]],
  [false, ["write=2", "read=1"]],
  [false, ["write=1", "read=3"]],
  [false, ["write=2", "read=2", "ackTimeout=1s"]],
  [false, ["write=2", "read=2", "failover.decidedBy=outside"]],
  [false, ["write=2", "read=2", "applyRate=1000/s"]],
  [false, ["write=3", "read=1", "hedge=2ms"]],
])("Stale reads are ruled out only by quorums that no setting weakens: %s for %j.", (expected, keys) => {
  expect(readsAreNeverStale(smallNight(...keys.map((key) => `sets.storage.${key}`)))).toBe(expected);
});
