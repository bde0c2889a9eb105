import { expect, test } from "vitest";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

const mails = (...set: string[]) =>
  runWorld(
    scenarioOf(
      "version: 1\nextends: slow-consumer.yaml",
      set.map((key) => `queues.mails.${key}`),
    ),
  ).result.books?.mails;

test("A slow consumer keeps its prefetched messages waiting, however many others there are.", () => {
  expect(mails()?.lagMs.max).toBeGreaterThan(45_000);
  expect(mails()?.depthPeak).toBeLessThan(100);
  expect(mails("consumers=20")?.late).toBeGreaterThan(50);
  expect(mails("prefetch=2")?.late).toBe(0);
  expect(mails("visibilityTimeout=3s")?.duplicatesStopped).toBeGreaterThan(10);
});
