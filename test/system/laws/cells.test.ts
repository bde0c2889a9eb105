import { sum } from "d3-array";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { setsHitBy } from "../../../src/scenario/services/cells.ts";
import { anyPlaceFaults, anyPlaces, type Places, scenarioWith, shopIn } from "./any-places.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld } from "./small-night.ts";

const SOME = { numRuns: 10, seed: 1, endOnFailure: true };

/** The shop of `any-places.ts` with parts, and with a cell in each campus unless `shards` is 1. */
function shopWithParts(places: Places, home: string, shards: "sets" | 1 = "sets") {
  const shop = shopIn({
    ...places,
    scalesIn: undefined,
    consumersCall: places.consumersCall && places.queueIn === "each set",
  });
  const { web, api } = shop.services;
  const count = 2 * places.regions.length;
  const browse = [{ read: 1 }, { call: "api" }, { part: "tips", share: "60%", does: [{ call: "api" }] }];
  const extras = [
    { part: "audit", does: [{ write: 1 }] },
    { part: "offers", share: "50%", does: [{ call: "api" }, { read: 1 }] },
  ];
  return {
    ...shop,
    sets: { ...shop.sets, count, health: { minCalls: 4, open: "2s" } },
    requests: { browse: { ...shop.requests.browse, home }, buy: { does: [{ call: "web/buy" }, ...extras] } },
    services: {
      web: { ...web, shards, threads: 8, does: { ...web.does, browse } },
      api: {
        ...api,
        shards,
        servers: places.apiIn === undefined ? 2 * count : { [places.apiIn]: 2 * count },
      },
    },
  };
}

const anyHome = fc.constantFrom("user", "new");

/** A rung for each kind of part, taken from this load on. */
const anyLadder = (on: string, depth: number) =>
  fc
    .array(fc.constantFrom(undefined, "web", "api", "jobs", "sets"), { minLength: 3, maxLength: 3 })
    .map((watched) => ({
      dwell: "1s",
      rungs: ["web/tips", "audit", "offers"].map((gives, i) => ({
        name: `rung ${i}`,
        gives,
        watches: watched[i],
        on,
        off: "0.001%",
        also: [{ trigger: "queueDepth", on: depth, off: 1 }],
      })),
    }));

test("a fault inside one cell fails no request of another", async () => {
  const ofServers = fc.record({
    service: fc.constantFrom("web", "api"),
    how: fc.constantFrom<object>(
      { kind: "loseServers" },
      { failures: "100%" },
      { silent: "100%" },
      { frozen: true },
    ),
  });
  const anyFault = fc.oneof(
    {
      arbitrary: ofServers.map(({ service, how }) => ({ kind: "grayService", service, shards: 1, ...how })),
      weight: 3,
    },
    fc.record({ kind: fc.constant("setDatabaseDown"), set: fc.constant("set-01"), hangs: fc.boolean() }),
  );
  const law = fc.property(anyPlaces(), anyHome, anyFault, (places, home, fault) => {
    const scenario = scenarioWith(shopWithParts(places, home), [{ ...fault, at: "3s", for: "20s" }]);
    const { sets = {} } = runWorld(scenario).result.series.parts;
    const failing = Object.keys(sets).filter((set) => sum(sets[set]?.failShare ?? []) > 0);
    expect(failing).toEqual(scenario.faults.flatMap((fault) => setsHitBy(fault, scenario)));
  });
  await fc.assert(law, SOME);
});

const anyTrouble = (leastRegions: number) =>
  anyPlaces(leastRegions).chain((places) =>
    fc.record({
      shop: fc
        .tuple(anyHome, fc.constantFrom<"sets" | 1>("sets", "sets", 1))
        .map(([home, shards]) => shopWithParts(places, home, shards)),
      faults: anyPlaceFaults(places),
    }),
  );

test("a rung that is never taken changes no figure", async () => {
  const law = fc.property(anyTrouble(1), anyLadder("100%", 1e6), ({ shop, faults }, ladder) => {
    const [plain, watched] = [shop, { ...shop, ladder: { ...ladder, window: "2min" } }].map((file) => {
      const { scenario, events, ladder, ...figures } = runWorld(scenarioWith(file, faults)).result;
      return figures;
    });
    expect(watched).toEqual(plain);
  });
  await fc.assert(law, { ...SOME, numRuns: 6 });
});

test("cells and rungs keep the laws of all worlds under any faults of places", async () => {
  const law = fc.property(anyTrouble(1), anyLadder("0.01%", 2), ({ shop, faults }, ladder) => {
    const { world, result } = runWorld(scenarioWith({ ...shop, ladder }, faults));
    expectLawful(world, result);
  });
  await fc.assert(law, SOME);
});

test("cells and rungs give the same bytes on one thread and on two", async () => {
  const law = fc.property(anyTrouble(2), anyLadder("0.01%", 2), async ({ shop, faults }, ladder) => {
    const scenario = scenarioWith({ ...shop, ladder }, faults, "run.drain=5s");
    expect(encodeResult(await run(scenario, { threads: 2 }))).toBe(encodeResult(await run(scenario)));
  });
  await fc.assert(law, { ...SOME, numRuns: 2 });
});
