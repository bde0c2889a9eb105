import { describe, expect, test } from "vitest";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

/** Four sets instead of six, with as much less of the packets: each set meets what it meets there. */
const TOWN = `
version: 1
extends: cache-loss.yaml
name: caches are lost in a small town
traffic: {send: {background: [{from: "22:32", to: "22:34", rate: 166/s}]}}
sets: {count: 4}
run: {scale: 1/20}
budgets: []
`;

function night(...set: string[]) {
  const scenario = scenarioOf(TOWN, set);
  const { result } = runWorld(scenario, { fromMs: scenario.run.begin, warmUpMs: 12_000 });
  const { open } = result.totals;
  const ended = open.offered - open.inFlight;
  const { caches } = result;
  if (caches === undefined) throw new Error("a night without caches");
  return { answered: (open.answered.full + open.answered.degraded) / ended, caches, result };
}

describe("caches that are lost and come back empty", () => {
  const flight = night();
  const stampede = night("sets.cache.singleFlight=false");

  test("overload the database, so that reads and openings wait for seconds", () => {
    expect(stampede.caches.waitMaxMs).toBeGreaterThan(2000);
    expect(stampede.answered).toBeLessThan(0.95);
    expect(stampede.caches.sharedReads).toBe(0);
  });

  test("do no harm with single flight: at most one read waits for each packet", () => {
    const { waitMaxMs, sharedReads, databaseReads } = flight.caches;
    expect(waitMaxMs).toBeLessThan(500);
    expect(flight.answered).toBeGreaterThan(0.999);
    expect(sharedReads).toBeGreaterThan(1000);
    expect(databaseReads).toBeLessThan(stampede.caches.databaseReads);
  });

  test("cause few database reads if a backup cache remains", () => {
    const { caches, answered } = night(
      "sets.cache.backup={}",
      "faults.0.tier=first",
      "sets.cache.singleFlight=false",
    );
    expect(caches.waitMaxMs).toBeLessThan(100);
    expect(caches.backupHits).toBeGreaterThan(1000);
    expect(answered).toBeGreaterThan(0.999);
  });

  test("cause more database reads if values expire soon", () => {
    const calm = night("faults=[]");
    const brief = night("faults=[]", "sets.cache.expiry=500ms");
    expect(brief.caches.databaseReads).toBeGreaterThan(1.5 * calm.caches.databaseReads);
    expect(brief.caches.hits).toBeLessThan(calm.caches.hits);
  });

  test("delay openings if reads and commits share the databases' workers", () => {
    const workers = "sets.storage.workers={count: 12, read: {exponential: 4ms}, commit: {exponential: 1ms}}";
    const p99 = (...set: string[]) =>
      night("sets.cache.singleFlight=false", "sets.storage.reads=1M/s", ...set).result.latencyMs.open?.service
        .p99 ?? 0;
    const lost = p99(workers);
    expect(lost).toBeGreaterThan(3 * p99());
    expect(lost).toBeGreaterThan(2 * p99("faults=[]", workers));
  });

  test("have series of the database reads, and of their waits", () => {
    const rows = Object.values(stampede.result.series.parts.sets ?? {});
    const most = (metric: string) =>
      Math.max(...rows.flatMap((row) => (row[metric] ?? []).map((value) => value ?? 0)));
    expect(most("databaseReadsRps")).toBeGreaterThan(1000);
    expect(most("databaseReadsRps")).toBeLessThan(most("readsRps"));
    expect(most("readWaitMeanMs")).toBeGreaterThan(1000);
  });
});
