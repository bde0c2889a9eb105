import { beforeAll, describe, expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

/** The README shows its report. */
describe("a bad night shows", () => {
  let result: Result;
  beforeAll(async () => {
    const loaded = loadScenario(
      { file: "scenarios/bad-night.yaml" },
      { set: ["run.scale=1/3000", "run.begin=22:30:20", "run.to=22:33:40", "run.drain=1min"] },
    );
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    result = await run(loaded.scenario);
  });

  const event = (kind: string, part: string) =>
    result.timeline.find((event) => event.kind === kind && event.part === part);

  test("a congested carrier, which makes shakes fail and handsets retry", () => {
    const { shake } = result.totals;
    const failed = Object.values(shake.failed).reduce((sum, count) => sum + count, 0);
    expect(failed).toBeGreaterThan(1e6);
    expect(shake.attempts).toBeGreaterThan(shake.offered);
  });

  test("a cut line, and the backup that replaces it within seconds", () => {
    const toBackup = event("switch", "sz-sh");
    expect((toBackup?.atMs ?? 0) - (event("fault", "sz-sh-main")?.atMs ?? 0)).toBeLessThan(6000);
    expect(toBackup?.untilMs).not.toBeNull();
  });

  test("a set that hangs, is masked, and gets orders again once it has recovered", () => {
    const mask = event("mask", "set-07");
    const fault = event("fault", "set-07");
    expect(mask?.atMs ?? 0).toBeGreaterThan(fault?.atMs ?? Number.POSITIVE_INFINITY);
    expect(mask?.untilMs ?? 0).toBeGreaterThan(fault?.untilMs ?? Number.POSITIVE_INFINITY);
  });

  test("money that is late, and right again to the fen", () => {
    const { money } = result;
    expect(money.lateCredits).toBeGreaterThan(1e7);
    expect(money.rightAgainAtMs).toBeGreaterThan(
      event("fault", "wallet")?.untilMs ?? Number.POSITIVE_INFINITY,
    );
    expect([money.missingCredits, money.owedFen, money.violations]).toEqual([0, 0, []]);
    const { owedCredits = [] } = result.series.parts.money?.all ?? {};
    expect(Math.max(...owedCredits.map(Number))).toBeGreaterThan(1e6);
    expect(owedCredits.at(-1)).toBe(0);
  });

  test("each goal with the figure of the whole run, and a worst minute that is no better", () => {
    const goals = new Map(result.goals?.map((goal) => [goal.id, goal]));
    const smooth = goals.get("shake-smooth");
    const p99 = result.latencyMs.shake.client.p99 ?? 0;
    expect((smooth?.value ?? 0) / p99).toBeCloseTo(1, 1);
    expect([smooth?.isKept, smooth?.max]).toEqual([false, 4000]);
    expect(smooth?.worst?.value).toBeGreaterThan(smooth?.value ?? 0);
    const { answered, offered } = result.totals.share;
    expect(goals.get("share-sure")?.value).toBeCloseTo((answered.full + answered.degraded) / offered, 6);
    expect(goals.get("share-sure")?.worst?.value).toBeLessThan(goals.get("share-sure")?.value ?? 0);
    expect(goals.get("money-exact")?.isKept).toBe(true);
  });
});
