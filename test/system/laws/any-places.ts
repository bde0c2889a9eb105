import { cross } from "d3-array";
import * as fc from "fast-check";
import { scenarioOf } from "./small-night.ts";

const REGIONS = ["a", "b", "c"];
const campusesOf = (region: string) => [`${region}-1`, `${region}-2`];

/** Choices for a shop with two tiers of services, sets with replicas, and a queue. */
export const anyPlaces = (leastRegions = 1) =>
  fc.integer({ min: leastRegions, max: 3 }).chain((count) => {
    const regions = REGIONS.slice(0, count);
    return fc.record({
      regions: fc.constant(regions),
      seed: fc.nat(999),
      /** The only region or campus with servers of the second tier. */
      apiIn: fc.constantFrom(undefined, ...regions, ...regions.flatMap(campusesOf)),
      routing: fc.constantFrom(undefined, "anyZone", "sameZone"),
      terms: fc.constantFrom<object>(
        {},
        { retries: 1, cancel: true },
        { hedge: "20ms", network: "1ms" },
        { pool: 5, whenFull: "wait", poolTo: "server" },
      ),
      queueIn: fc.constantFrom("each set", "first set", ...regions),
      consumersCall: fc.boolean(),
      write: fc.integer({ min: 1, max: 3 }),
      decidedBy: fc.constantFrom(undefined, "outside"),
      elsewhere: fc.constantFrom("none", "3s"),
      hasBackup: fc.boolean(),
      userRetries: fc.constantFrom(0, 2),
      /** The campus of each region that has the first tier's cache. */
      cacheIn: fc.constantFrom(undefined, 1, 2),
      /** What the first tier's maximum of servers names. */
      scalesIn: fc.constantFrom(undefined, "regions", "campuses"),
    });
  });

export type Places = ReturnType<typeof anyPlaces> extends fc.Arbitrary<infer Choices> ? Choices : never;

/** Up to four faults of places and paths. */
export function anyPlaceFaults({ regions }: Places) {
  const region = fc.constantFrom(...regions);
  const idc = fc.constantFrom(...regions.flatMap(campusesOf));
  const direction = fc.constantFrom("forward", "backward", "both");
  const kinds: Record<string, Record<string, fc.Arbitrary<unknown>>> = {
    loseIdc: { idc },
    isolateCampus: { idc },
    loseRegion: { region },
    cutOffCampus: { idc, direction: fc.constantFrom("in", "out", "both") },
    cutCampuses: { between: region.map(campusesOf) },
    ...(regions.length > 1 && {
      cutLine: { line: fc.constant("a-b"), direction },
      partitionRegions: { between: fc.shuffledSubarray(regions, { minLength: 2, maxLength: 2 }), direction },
    }),
  };
  const seconds = (min: number) => fc.integer({ min, max: 15 }).map((count) => `${count}s`);
  const faults = Object.entries(kinds).map(([kind, own]) =>
    fc.record({
      kind: fc.constant(kind),
      at: seconds(0),
      for: fc.option(seconds(1), { nil: undefined }),
      ...own,
    }),
  );
  return fc.array(fc.oneof(...faults), { minLength: 1, maxLength: 4 });
}

/** The shop as a file would have it. Its first line joins a and b, and its third replicas are in the next region. */
export function shopIn(places: Places) {
  const { regions, apiIn, routing, queueIn, elsewhere, hasBackup, cacheIn, scalesIn } = places;
  const line = (id: string, between: string[]) => ({ id, between, bandwidth: "1Gbps", delay: "15ms" });
  const servers = { threads: 50, routing, health: { every: "1s", failures: 2 } };
  const steady = { background: [{ from: "0s", to: "25s", rate: "15/s" }] };
  const each = (ids: readonly string[], count: number) => Object.fromEntries(ids.map((id) => [id, count]));
  const scaling = {
    min: each(regions, 2),
    max: scalesIn === "regions" ? each(regions, 3) : each(regions.flatMap(campusesOf), 2),
    every: "2s",
    replaceAfter: "3s",
  };
  const cache = cacheIn && { hit: "50%", entries: 20, in: regions.map((id) => `${id}-${cacheIn}`) };
  return {
    version: 1,
    name: "shop",
    defaults: "neutral",
    run: { from: "2026-11-27 20:00", to: "25s", drain: "40s", seed: `${places.seed}` },
    client: { retries: places.userRetries, timeout: { wifi: "5s", cellular: "5s" } },
    regions: regions.map((id, i) => ({
      id,
      users: `${i === 0 ? 130 - 30 * regions.length : 30}%`,
      campuses: campusesOf(id),
    })),
    lines: [
      ...cross(regions, regions).flatMap(([a, b]) => (a < b ? line(`${a}-${b}`, [a, b]) : [])),
      ...(hasBackup && regions.length > 1 ? [line("backup", ["a", "b"])] : []),
    ],
    access: { elsewhere, failover: "1s" },
    sets: {
      elsewhere,
      storage: {
        write: places.write,
        placement: [0, 1, 0],
        regions: [0, 0, 1],
        recovery: "1s",
        failover: { decidedBy: places.decidedBy },
      },
    },
    traffic: { browse: steady, buy: steady },
    requests: { browse: { does: [{ call: "web/browse" }] }, buy: { does: [{ call: "web/buy" }] } },
    services: {
      web: {
        ...servers,
        servers: each(regions, 2),
        scaling: scalesIn && scaling,
        does: {
          browse: [{ logic: "2ms" }, { call: "api" }],
          buy: [{ read: 1 }, { write: 1 }, { publish: "jobs" }, { logic: "1ms" }, { publish: "jobs" }],
        },
        calls: { api: { timeout: "1s", cache, ...places.terms } },
      },
      api: {
        ...servers,
        servers: each(apiIn === undefined ? regions : [apiIn], 2),
        does: [{ logic: "2ms" }],
      },
    },
    queues: {
      jobs: {
        consumers: queueIn === "first set" ? { all: 8 } : 8,
        in: regions.includes(queueIn) ? campusesOf(queueIn) : undefined,
        calls: places.consumersCall ? "api" : undefined,
        allowedLag: "2s",
      },
      reconciliation: { every: "5s", lag: "5s" },
    },
  };
}

export const scenarioWith = (file: object, faults: readonly object[], ...set: string[]) =>
  scenarioOf(JSON.stringify({ ...file, faults }), set);
