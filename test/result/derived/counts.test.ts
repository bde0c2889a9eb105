import { expect, test } from "vitest";
import { COUNT_PATHS, countsOf } from "../../../src/result/derived/counts.ts";
import { sampleResult } from "../sample-result.ts";

test("every count of a result is found by its path, with its value and meaning", () => {
  const result = sampleResult();
  const { caches } = result;
  if (caches === undefined) throw new Error("the sample has caches");
  const counts = countsOf(result);
  expect(counts.find(({ path }) => path === "caches.databaseReads")).toEqual({
    path: "caches.databaseReads",
    meaning: "reads sent to the databases",
    unit: "count",
    value: caches.databaseReads,
  });
  expect(new Set(counts.map(({ path }) => path)).size).toBe(counts.length);
});

test("an optional count is 0 in a run that has its part, and no data in one that has not", () => {
  const result = sampleResult();
  const counted = (path: string, result: object) =>
    countsOf(result).find((count) => count.path === path)?.value;
  expect(counted("staleness.lostWrites", result)).toBe(0);
  expect(counted("network.showings.unseen", { ...result, network: undefined })).toBeNull();
});

test("counts have the same paths in every run, even for books that are not kept", () => {
  expect(COUNT_PATHS).toContain("books.NAME.late");
  expect(COUNT_PATHS).toContain("grabs.lockTimeouts");
  expect(COUNT_PATHS).not.toContain("caches.waitMaxMs");
});
