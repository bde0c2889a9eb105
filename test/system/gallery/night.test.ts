import { beforeAll, describe, expect, test } from "vitest";
import { faultGroupsOf } from "../../../src/findings/first-screen/fault-groups.ts";
import type { Result } from "../../../src/result/result.ts";
import { groupTotals } from "../../../src/result/steps.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

/** The showcase: `npm start` runs the two side by side. */
async function nightOf(file: string, ...set: string[]): Promise<Result> {
  const loaded = loadScenario({ file: `scenarios/${file}.yaml` }, { set: ["run.scale=1/6000", ...set] });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return run(loaded.scenario);
}

const answered = (result: Result): number => {
  const core = groupTotals(result, "core");
  return core.answered / core.offered;
};

describe("a round two fifths larger than planned, in which five things break,", () => {
  let night: Result;
  beforeAll(async () => {
    night = await nightOf("night");
  });

  test("answers nearly all core requests", () => {
    expect(faultGroupsOf(night)).toHaveLength(5);
    expect(answered(night)).toBeGreaterThan(0.998);
  });

  test("answers most shakes without pictures, and all shakes completely when the load is back at the planned level", () => {
    const { full, degraded } = night.totals.shake.answered;
    expect(degraded / (full + degraded)).toBeGreaterThan(0.5);
    const whole = night.goals?.find(({ id }) => id === "whole-as-planned");
    expect(whole?.value).toBeGreaterThan(0.99);
  });

  test("takes the backup line, and sends new orders round the set that hangs, within five seconds", () => {
    for (const kind of ["cutLine", "setDatabaseDown"]) {
      const incident = night.incidents?.find((incident) => incident.kind === kind);
      expect(incident?.avoidedAfterMs ?? Number.POSITIVE_INFINITY, kind).toBeLessThan(5500);
    }
  });

  test("pays late, and all of it within two minutes", () => {
    const stopped = night.incidents?.find(({ kind }) => kind === "stopConsumers");
    expect(night.money.lateCredits).toBeGreaterThan(1e6);
    expect((night.money.rightAgainAtMs ?? Number.POSITIVE_INFINITY) - (stopped?.atMs ?? 0)).toBeLessThan(
      120_000,
    );
  });
});

test("With default settings, a cut line and a set that hangs block threads that other requests need.", async () => {
  const unanswered = async (...set: string[]) => {
    const { shake } = (await nightOf("unprotected", ...set)).totals;
    return 1 - (shake.answered.full + shake.answered.degraded) / shake.offered;
  };
  const lost = await unanswered();
  expect(lost).toBeGreaterThan(0.1);
  expect(await unanswered("access.blocking=false")).toBeLessThan(lost / 3);
});
