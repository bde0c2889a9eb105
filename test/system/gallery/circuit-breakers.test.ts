import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { withFacts } from "../../../src/result/migration/events.ts";
import type { Result } from "../../../src/result/result.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { withoutFacts } from "../../result/without-facts.ts";
import { runWorld } from "../laws/small-night.ts";
import { atMs } from "./town.ts";

function cities(...set: string[]): Result {
  const file = fileURLToPath(new URL("../../../scenarios/circuit-breakers.yaml", import.meta.url));
  const loaded = loadScenario({ file }, { set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return runWorld(loaded.scenario).result;
}

const failed = ({ totals }: Result) => (totals.grab.failed.call ?? 0) + (totals.open.failed.call ?? 0);

describe("cities apart for half a minute", () => {
  const result = cities();

  test("The texts of events agree with their facts.", () => {
    const fromTexts = result.timeline.map((event) => ({
      ...withFacts(withoutFacts(event)),
      // withFacts reads this member only from the wording of versions that did not store it.
      openedBy: /^circuit breaker opens: (.*) \(seen from /.exec(event.text)?.[1],
    }));
    expect(fromTexts).toEqual(result.timeline.map(withFacts));
    expect(result.timeline.filter(({ observer }) => observer !== undefined).length).toBeGreaterThan(5);
  });

  test("breakers open within three seconds of the cut and close within a pause and a deadline of the route's return", () => {
    const timesMs = result.timeline.filter(({ kind }) => kind === "breaker").map((entry) => entry.atMs);
    expect(timesMs.length).toBe(4);
    for (const ms of timesMs.slice(0, 2)) expect(ms - atMs("22:33:30")).toBeLessThan(3000);
    const switched = result.timeline.filter(({ kind }) => kind === "switch" || kind === "switchBack");
    const backMs = Math.max(...switched.map((entry) => entry.atMs));
    for (const ms of timesMs.slice(2)) {
      expect(ms).toBeGreaterThan(atMs("22:34:00"));
      expect(ms).toBeLessThan(backMs + 5000 + 1000 + 500);
    }
  });

  test("breakers answer most requests at once that would have failed after a timeout, in both regions", () => {
    const none = cities("network.breakers.minCalls=1G");
    expect(none.breakers).toEqual([]);
    expect(failed(result)).toBeLessThan(0.4 * failed(none));
    expect(result.breakers?.map(({ from, to, answeredAtOnce }) => [from, to, answeredAtOnce > 0])).toEqual([
      ["sz", "sh", true],
      ["sh", "sz", true],
    ]);
  });
});
