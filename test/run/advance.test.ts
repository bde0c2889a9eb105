import { expect, test } from "vitest";
import { World } from "../../src/model/world.ts";
import { advance } from "../../src/run/advance.ts";
import { collect } from "../../src/run/collect/collect.ts";
import { run, runObserved } from "../../src/run/run.ts";
import { violatedInvariants } from "../../src/run/violated-invariants.ts";
import { smallNight } from "../system/laws/small-night.ts";

interface Told {
  toMs: number;
  k?: number;
  /** From this time on no request is under way. */
  restMs?: number;
  sliceMaxMs?: number;
  onProgress?: (progress: { share: number }) => void;
}

/** The ends of the slices in which a world is driven. */
async function slices({ k = 100, toMs, restMs = 0, sliceMaxMs = 1000, ...options }: Told): Promise<number[]> {
  const ends: number[] = [];
  const world = {
    params: { fromMs: 0, toMs, endMs: toMs + 10_000, k },
    nowMs: 0,
    eventsFired: 0,
    atRest: () => world.nowMs >= restMs,
    isCrowded: () => false,
    agree: (flag: boolean) => flag,
    runUntil: (untilMs: number) => {
      world.nowMs = untilMs;
      ends.push(untilMs);
      return true;
    },
    finish: () => {},
  };
  await advance(world as unknown as World, options, { sliceMaxMs, pause: () => false });
  return ends;
}

const longest = (ends: number[]) => Math.max(...ends.map((end, i) => end - (ends[i - 1] ?? 0)));

test("a run advances in slices of at most the given length, and ends with the window in which the arrivals end", async () => {
  expect(await slices({ toMs: 3000 })).toEqual([1000, 2000, 3000]);
  const ends = await slices({ toMs: 100_500, sliceMaxMs: 16_000 });
  expect(longest(ends)).toBe(16_000);
  expect(ends.at(-1)).toBe(110_000);
});

test("progress is reported as the share of the time with arrivals that has passed", async () => {
  const shares: number[] = [];
  await slices({ toMs: 40_000, restMs: 45_000, onProgress: ({ share }) => shares.push(share) });
  // After the first slice, and then every ten seconds.
  expect(shares).toEqual([0.025, 0.275, 0.525, 0.775, 1]);
});

test("a run ends at the first whole second without requests under way, however long its slices are", async () => {
  for (const sliceMaxMs of [300, 1000, 16_000])
    expect((await slices({ toMs: 30_000, restMs: 32_100, sliceMaxMs })).at(-1)).toBe(33_000);
  expect((await slices({ toMs: 30_000, restMs: Number.POSITIVE_INFINITY })).at(-1)).toBe(40_000);
});

test("a run with too many requests under way ends at the next whole second and is marked incomplete", async () => {
  const night = smallNight("run.to=20:00:30", "run.scale=1/50");
  const world = new World(night, { seed: "full", k: 50, fromMs: 0, toMs: 30_000, warmUpMs: 0 });
  const { requests } = world.edges[1] as World["edges"][number];
  Object.defineProperty(requests, "isCrowded", { get: () => world.nowMs > 4500 });
  const why = await advance(world, {});
  expect([why, world.nowMs]).toEqual([[expect.stringContaining("too many requests were in flight")], 5000]);
  const result = collect(world.snapshot, why, "0.0.0");
  expect(result.complete).toBe(false);
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
});

test("series include the last ten seconds of a run", async () => {
  const { series } = await run(smallNight("run.to=20:00:10", "run.drain=0s"));
  expect(series.parts.sets?.["set-03"]?.utilisation).toEqual([expect.any(Number)]);
});

test("A run that ends when a goal is certainly missed ends at the same simulated time on any machine, and names the goal.", async () => {
  const night = smallNight("run.to=20:01", "run.drain=10s", "access.serviceTime=1s", "budgets=[]");
  const until = [{ goal: "core", steps: ["shake"], unanswered: 1000 }];
  const whole = await run(night);
  const early = await run(night, { until });
  expect(whole.complete).toBe(true);
  expect(early).toMatchObject({
    complete: false,
    incompleteBecause: ["it ended early, because budget “core” was certain to be missed"],
  });
  expect(early.clock.endedMs % 5000).toBe(0);
  expect(early.events).toBeLessThan(whole.events);
  const { refused, failed } = early.totals.shake;
  const lost = [...Object.values(refused), ...Object.values(failed)].reduce((sum, count) => sum + count, 0);
  expect(lost).toBeGreaterThanOrEqual(1000);
  expect(await run(night, { until: [{ goal: "core", steps: ["shake"], unanswered: 1e12 }] })).toEqual(whole);
});

test("A run that ends before the last slice of a budget still has its figures.", async () => {
  const night = smallNight(
    "run.to=20:10",
    "access.serviceTime=1s",
    "budgets=[{id: core, figure: availability, min: 99%}]",
  );
  const until = [{ goal: "core", steps: ["shake"], unanswered: 1000 }];
  const { result, budgets } = await runObserved(night, { until });
  expect(result.complete).toBe(false);
  expect(budgets.map(({ id }) => id)).toEqual(["core"]);
});
