import { pairs } from "d3-array";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { History } from "../../../src/model/databases/history.ts";
import type { Topology } from "../../../src/model/databases/topology.ts";
import { CUT } from "../../../src/model/network/paths.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { anyPlaceFaults, anyPlaces, scenarioWith, shopIn } from "./any-places.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld } from "./small-night.ts";

const SOME = { numRuns: 30, seed: 1, endOnFailure: true };

/** A shop in any places, with any database, under faults of places and of its instances. @param keys replace those of the database */
const anyShopWith = (keys: {
  failover?: string;
  ackTimeout?: string;
  logBytes?: string;
  promotion?: { candidates: "sync" };
}) =>
  anyPlaces(2).chain((places) => {
    const shop = shopIn(places);
    const campus = fc.constantFrom(...shop.regions.flatMap(({ campuses }) => campuses));
    const replica = fc.record({
      in: campus,
      sync: fc.boolean(),
      lag: fc.constantFrom("0s", "2s"),
      applyRate: fc.constantFrom(undefined, "12/s"),
    });
    const database = fc.record({
      primary: campus,
      replicas: fc.array(replica, { minLength: 1, maxLength: 3 }),
      failover: fc.constantFrom(undefined, "1s", "2s", "4s"),
      ackTimeout: fc.constantFrom(undefined, "500ms"),
      promotion: fc.record({
        candidates: fc.constantFrom(undefined, "sync"),
        lagMax: fc.constantFrom(undefined, undefined, "10kB"),
      }),
      logBytes: fc.constantFrom("300B", "20MB"),
      maxConnections: fc.constantFrom(12, 97),
    });
    const crash = fc
      .tuple(
        fc.constantFrom({ kind: "loseServers" }, { kind: "grayService", frozen: true }),
        fc.record({
          servers: fc.constantFrom(1, 1, 2),
          at: fc.constantFrom("0s", "6s", "9s", "12s", "18s"),
          for: fc.constantFrom(undefined, "1s", "5s"),
        }),
      )
      .map(([kind, when]) => ({ ...kind, ...when, service: "db" }));
    return fc
      .tuple(
        database,
        fc.constantFrom("replica", "nearest"),
        anyPlaceFaults(places),
        fc.array(crash, { minLength: 1, maxLength: 2 }),
        fc.boolean(),
      )
      .map(([drawn, from, faults, crashes, isSplit]) => {
        const db = { ...drawn, ...keys };
        const read = { call: "db/get", from };
        const web = {
          ...shop.services.web,
          does: { browse: [read], buy: [{ call: "db/put" }, read] },
          calls: { db: shop.services.web.calls.api },
        };
        const candidates = db.replicas.some(({ sync }) => sync) ? db.promotion.candidates : undefined;
        const promotion = db.failover && { ...db.promotion, candidates };
        const databases = {
          db: { ...db, promotion, reads: { get: [{ wait: "1ms" }] }, writes: { put: [{ logic: "3ms" }] } },
        };
        // The primary's region keeps its users, so both sides have writes for a primary.
        const [home] = db.primary.split("-");
        const split = places.regions
          .filter((other) => other !== home)
          .map((other) => ({ kind: "partitionRegions", between: [home, other], at: "1s", for: "10s" }));
        return scenarioWith({ ...shop, services: { web }, databases, queues: undefined }, [
          ...(isSplit && places.regions.length > 2 ? split : faults),
          ...crashes,
        ]);
      });
  });

const anyShop = anyShopWith({});

test("any database has one primary at a time, and loses only writes that no surviving replica has", async () => {
  const seen = { failovers: 0, lostWrites: 0 };
  const law = fc.property(anyShop, (scenario) => {
    const { world, result } = runWorld(scenario);
    expectLawful(world, result);
    const topology = world.params.databases[0] as Topology;
    const history = new History(
      topology,
      world.snapshot.edges.flatMap(({ services }) => services?.journals ?? []),
      world.nowMs,
      1,
    );
    const { writes, keptWrites = 0, lostWrites = 0, failovers = 0 } = result.databases?.db ?? {};
    expect(keptWrites + lostWrites).toBe(writes);
    seen.failovers += failovers;
    seen.lostWrites += lostWrites;

    // Each primary has acknowledged its last write before the next one commits its first.
    for (const [earlier, later] of pairs(history.logs.filter(({ commitMs }) => commitMs.length > 0)))
      expect(Math.max(...earlier.commitMs, ...earlier.ackMs.filter(Number.isFinite))).toBeLessThanOrEqual(
        Math.min(...later.commitMs),
      );

    const { terms, locations, silent } = topology;
    let first = 0;
    for (const { term, ackMs, arrivalMs, alone } of history.logs) {
      const roles = terms[term]?.roles ?? [];
      const survives = (i: number) =>
        silent[i]?.isConstant &&
        terms
          .slice(term + 1)
          .every(
            ({ primary, fromMs }, later) =>
              terms[term + later]?.primary !== i &&
              world.params.paths.between(locations[primary] ?? 0, locations[i] ?? 0).at(fromMs) !== CUT,
          );
      const broken = ackMs.filter((atMs, write) => {
        if (!Number.isFinite(atMs)) return false;
        const holders = [...roles.keys()].filter((i) => Number(arrivalMs[i]?.[write]) <= atMs);
        const hadToWait =
          roles.some((role) => role?.sync) &&
          !alone.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
        return (
          (hadToWait && !holders.some((i) => roles[i]?.sync)) ||
          (holders.some(survives) && Number.isFinite(history.lostMs[first + write]))
        );
      });
      expect(broken).toEqual([]);
      first += ackMs.length;
    }
  });
  await fc.assert(law, SOME);
  expect(seen.failovers).toBeGreaterThan(10);
  expect(seen.lostWrites).toBeGreaterThan(100);
});

test("a database that promotes only synchronous replicas loses no acknowledged write by a failover", async () => {
  const seen = { failovers: 0, refusals: 0 };
  // On a line that is too thin for the log, a run may break the rule, and then has no verdict.
  const onlySync = anyShopWith({
    failover: "2s",
    ackTimeout: "500ms",
    logBytes: "300B",
    promotion: { candidates: "sync" },
  }).filter(({ databases }) => databases?.db?.promotion?.candidates === "sync");
  const law = fc.property(onlySync, (scenario) => {
    const { timeline } = runWorld(scenario).result;
    const failovers = timeline.filter(({ kind }) => kind === "failover");
    expect(failovers.filter(({ lostWrites }) => lostWrites)).toEqual([]);
    seen.failovers += failovers.length;
    seen.refusals += timeline.filter(({ kind }) => kind === "noFailover").length;
  });
  await fc.assert(law, SOME);
  expect(Math.min(seen.failovers, seen.refusals)).toBeGreaterThan(3);
});

test("databases give the same bytes on one thread and on two", async () => {
  const law = fc.property(anyShop, async (scenario) => {
    expect(encodeResult(await run(scenario, { threads: 2 }))).toBe(encodeResult(await run(scenario)));
  });
  await fc.assert(law, { ...SOME, numRuns: 1 });
});
