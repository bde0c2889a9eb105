import { expect, test } from "vitest";
import { staleReads } from "../../src/report/charts/staleness.ts";
import { viewOf } from "../../src/report/view.ts";
import { fixtureResult } from "./fixture.ts";

test("the chart of stale reads says how many reads were hedged, and how many of these the second replica won", () => {
  const result = fixtureResult({ seconds: 2700, setCount: 4 });
  const chartWith = (changes: object) =>
    JSON.stringify(staleReads.draw(viewOf({ ...result, staleness: { ...result.staleness, ...changes } })));
  expect(chartWith({})).not.toContain("second replica");
  expect(chartWith({ hedgedReads: 5000, hedgesWon: 1200 })).toContain("second replica");
});
