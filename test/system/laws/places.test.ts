import * as fc from "fast-check";
import { expect, test } from "vitest";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { anyPlaceFaults, anyPlaces, type Places, scenarioWith, shopIn } from "./any-places.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld } from "./small-night.ts";

const SOME = { numRuns: 8, seed: 1, endOnFailure: true };
const forAll = (leastRegions: number, law: (places: Places) => void) =>
  fc.assert(fc.property(anyPlaces(leastRegions), law), SOME);
const anyTrouble = (leastRegions: number) =>
  anyPlaces(leastRegions).chain((places) => fc.tuple(fc.constant(places), anyPlaceFaults(places)));

function figuresOf(file: object, faults: readonly object[], ...set: string[]) {
  const { totals, latencyMs, books, staleness, services } = runWorld(
    scenarioWith(file, faults, ...set),
  ).result;
  return { totals, latencyMs, books, staleness, services };
}

const WHEN = { at: "5s", for: "10s" };

test("cutting all lines between two regions equals their partition", () => {
  return forAll(2, (places) => {
    const shop = shopIn(places);
    const cuts = shop.lines
      .filter(({ between }) => between.join() === "a,b")
      .map(({ id }) => ({ kind: "cutLine", line: id, ...WHEN }));
    const parted = figuresOf(shop, [{ kind: "partitionRegions", between: ["a", "b"], ...WHEN }]);
    expect(figuresOf(shop, cuts)).toEqual(parted);
    if (places.write === 3) expect(parted.latencyMs.buy).not.toEqual(figuresOf(shop, []).latencyMs.buy);
  });
});

test("a line that a fault delays from the start equals a longer line", () => {
  return forAll(2, (places) => {
    const shop = shopIn(places);
    const delayed = figuresOf(shop, [{ kind: "degradeLine", line: "a-b", extraDelay: "85ms", at: "0s" }]);
    expect(delayed).toEqual(figuresOf(shop, [], "lines.0.delay=100ms"));
  });
});

test("once detected, servers that are cut off serve no more than lost servers", () => {
  return forAll(1, (places) => {
    const overloaded = [
      "run.begin=10s",
      "services.web.cores=1",
      "services.web.threads=2",
      "services.web.queue=2",
      "services.web.does.browse.0.logic=400ms",
      "traffic.buy.background.0.rate=0.01/s",
    ];
    const answered = (kind: string) =>
      figuresOf(
        shopIn(places),
        places.regions.map((region) => ({ kind, idc: `${region}-2`, at: "1s" })),
        ...overloaded,
      ).totals.browse?.answered.full ?? 0;
    const lost = answered("loseIdc");
    expect(Math.max(answered("cutOffCampus"), answered("isolateCampus"))).toBeLessThanOrEqual(1.1 * lost);
  });
});

test("nothing passes through a lost region", () => {
  return forAll(3, (places) => {
    const shop = shopIn(places);
    const faults = [
      { kind: "partitionRegions", between: ["a", "b"], ...WHEN },
      { kind: "loseRegion", region: "c", ...WHEN },
    ];
    const withoutLines = ["a-c", "b-c"].map((line) => ({ kind: "cutLine", line, ...WHEN }));
    expect(figuresOf(shop, faults)).toEqual(figuresOf(shop, [...faults, ...withoutLines]));
  });
});

test("a fault of an unused place changes no figure", () => {
  return forAll(1, (places) => {
    const shop = shopIn(places);
    const file = {
      ...shop,
      regions: [...shop.regions, { id: "idle", users: "0%", campuses: ["idle-1"], orders: "a" }],
      lines: [
        ...shop.lines,
        ...places.regions.map((id) => ({
          id: `${id}-idle`,
          between: [id, "idle"],
          bandwidth: "1Gbps",
          delay: "20ms",
        })),
      ],
    };
    const calm = figuresOf(file, []);
    for (const fault of [
      { kind: "loseRegion", region: "idle" },
      { kind: "isolateCampus", idc: "idle-1" },
      { kind: "cutLine", line: "a-idle" },
    ])
      expect(figuresOf(file, [{ ...fault, ...WHEN }])).toEqual(calm);
  });
});

test("any faults of places keep the laws of all worlds", async () => {
  const law = fc.property(anyTrouble(1), ([places, faults]) => {
    const { world, result } = runWorld(scenarioWith(shopIn(places), faults));
    expectLawful(world, result);
  });
  await fc.assert(law, { ...SOME, numRuns: 40 });
});

test("parts in other regions give the same bytes on one thread and on two", async () => {
  const law = fc.property(anyTrouble(2), async ([places, faults]) => {
    const scenario = scenarioWith(shopIn(places), faults, "run.drain=5s");
    expect(encodeResult(await run(scenario, { threads: 2 }))).toBe(encodeResult(await run(scenario)));
  });
  await fc.assert(law, { ...SOME, numRuns: 3 });
});
