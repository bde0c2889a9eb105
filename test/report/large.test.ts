import { expect, test } from "vitest";
import { renderReport } from "../../src/report/report.ts";
import { fixtureResult } from "./fixture.ts";

test("a comparison of two galas with seeds stays below 3 MB", () => {
  const before = fixtureResult();
  const after = fixtureResult({ seed: "other" });
  expect(Buffer.byteLength(renderReport(after, { before, seeds: [before] }))).toBeLessThan(3_000_000);
});
