import { describe, expect, test } from "vitest";
import { withFacts } from "../../../src/result/migration/events.ts";
import { withoutFacts } from "../../result/without-facts.ts";
import { runWorld } from "../laws/small-night.ts";
import { atMs, townOf } from "./town.ts";

const DOWN_MS = atMs("22:33:30");
const scenario = townOf("set-db-failure.yaml", "", [
  "faults.0.hangs=false",
  "faults.0.for=30s",
  "run.to=22:34:30",
  "run.drain=20s",
]);
const { world, result } = runWorld(scenario, { fromMs: atMs("22:33:10"), warmUpMs: 12_000 });
const BACK_MS = DOWN_MS + 30_000;
const happened = (kind: string) => result.timeline.filter((entry) => entry.kind === kind);
/** Windows of ten seconds from 22:33:10 on. */
const sets = Object.entries(result.series.parts.sets ?? {});
const others = sets.filter(([name]) => name !== "set-07");
const own = result.series.parts.sets?.["set-07"] ?? {};

describe("a set's database fails", () => {
  test("The texts of events agree with their facts.", () => {
    expect(result.timeline.map(withoutFacts).map(withFacts)).toEqual(result.timeline.map(withFacts));
    expect(result.timeline.filter(({ observer }) => observer !== undefined).length).toBeGreaterThan(5);
  });

  test("its region masks the set, and no other, within the second over which calls are counted", () => {
    expect(happened("mask").map(({ part }) => part)).toEqual(["set-07"]);
    const maskMs = happened("mask")[0]?.atMs ?? 0;
    expect(maskMs).toBeGreaterThan(DOWN_MS);
    expect(maskMs).toBeLessThan(DOWN_MS + 1500);
  });

  test("while it is masked, new orders go to the other sets of the region, except for one probe a second", () => {
    expect(own.createsRps?.slice(2, 5)).toEqual([0, 0, 0]);
    for (const [, { createsRps = [] }] of others)
      expect(Math.min(...createsRps.slice(0, 8).map(Number))).toBeGreaterThan(1.8);
    const probes = happened("probe");
    expect(probes.length).toBeGreaterThan(10);
    expect(probes.every(({ atMs: probedMs }) => probedMs > DOWN_MS + 10_000)).toBe(true);
    expect(result.simulated.shake.failed).toEqual({});
    expect(result.simulated.send.failed).toEqual({});
  });

  test("only users who open one of its packets get the answer to come back later", () => {
    const { open, grab, share } = result.simulated;
    expect(Object.keys(open.refused)).toEqual(["later"]);
    const { withPage, withoutPage = 0 } = result.later ?? {};
    const laterPages = (withPage?.cache ?? 0) + withoutPage;
    expect(laterPages).toBeGreaterThan(50);
    expect([open.failed, grab.failed, share.failed]).toEqual([{}, {}, {}]);
    for (const [, { failShare = [] }] of others) expect(failShare.every((share) => !share)).toBe(true);
    const unavailable = world.idcs.flatMap(({ cells }) => cells.map((cell) => cell.unavailable));
    const creations = happened("probe").length + 30;
    expect(Math.max(...unavailable)).toBeLessThan(laterPages + creations);
    const [incident] = result.incidents ?? [];
    // Each user counts once there, also who came back too early and was told so again.
    expect(incident?.blast?.inside.later).toBeGreaterThan(open.refused.later ?? 0);
    expect(incident?.blast?.inside.later).toBeLessThanOrEqual(laterPages);
    expect(incident?.blast?.outside.later).toBe(0);
  });

  test("nineteen of twenty of them see the packet from the cache, and open it when they come back", () => {
    const { withPage, withoutPage = 0, byAccess, cameBack = 0 } = result.later ?? {};
    const laterPages = (withPage?.cache ?? 0) + withoutPage;
    expect([withPage?.replica, withPage?.primary, byAccess]).toEqual([0, 0, 0]);
    // Users who are asked to come back do so, or count as refused.
    expect(laterPages - cameBack).toBe(result.totals.open.refused.later);
    // The cache keeps 95 %.
    expect(Math.abs((withPage?.cache ?? 0) / laterPages - 0.95)).toBeLessThan(
      4 * Math.sqrt((0.95 * 0.05) / laterPages),
    );
    expect(cameBack).toBeGreaterThan(0.3 * laterPages);
  });

  test("the first probe after the database is back unmasks it, and it takes orders again", () => {
    expect(happened("unmask").map(({ part }) => part)).toEqual(["set-07"]);
    const unmaskMs = happened("unmask")[0]?.atMs ?? 0;
    expect(unmaskMs).toBeGreaterThan(BACK_MS);
    expect(unmaskMs).toBeLessThan(BACK_MS + 5000);
    expect(own.createsRps?.[7]).toBeGreaterThan(1.8);
    const { refused } = result.series.steps.open;
    expect(refused.slice(52).every((count) => count === 0)).toBe(true);
  });
});
