import { expect, test } from "vitest";
import { Database } from "../../../src/model/sets/database.ts";
import { World } from "../../../src/model/world.ts";
import { smallNight } from "./small-night.ts";

const SLOWNESS = 4;
const COMMITS = 2000;

/** How long commits take that come every gapMs to the database of set-00, from fromMs on, in a world of no traffic [ms]. */
function commitsOf(faults: string, fromMs: number, gapMs: number): number[] {
  const scenario = smallNight(
    "traffic={shake: {background: [], rounds: []}, send: {background: [], rounds: []}}",
    `faults=[${faults}]`,
    "sets.storage.commits=5k/s",
    "sets.storage.flush=2ms",
    "sets.storage.workers={count: 2, read: 1ms, commit: 0.3ms}",
    "sets.storage.legs={write: 3ms, ack: 1ms, read: 1ms, reply: 1ms}",
  );
  const world = new World(scenario, { seed: "slow", k: 1, fromMs: 0, toMs: 60_000, warmUpMs: 0 });
  world.runUntil(fromMs);
  const cell = world.idcs.flatMap(({ cells }) => cells).find(({ parts }) => parts.name === "set-00");
  if (cell === undefined) throw new Error("no set-00");
  const { commits, workers, flush, replicas: group } = cell.parts;
  const database = new Database({
    commits,
    group,
    ...(workers === undefined ? {} : { workers }),
    ...(flush === undefined ? {} : { flush }),
  });
  return Array.from({ length: COMMITS }, (_, i) => {
    const atMs = fromMs + i * gapMs;
    return database.commit(atMs, -1) - atMs;
  });
}

/** The faults' times keep the slowed clock free of rounding, which would decide whether a commit still joins a flush. */
const SLOW = `{kind: slowDatabase, set: set-00, factor: ${SLOWNESS}, at: "20:00:00", for: 25s}`;

test("A database that is f times as slow waits f times as long at 1/f of the load.", () => {
  // Seven commits a millisecond are more than it can do.
  for (const gapMs of [1, 1 / 7]) {
    const normal = commitsOf("", 4000, gapMs);
    const slow = commitsOf(SLOW, SLOWNESS * 4000, SLOWNESS * gapMs);
    expect(normal.at(-1)).toBeGreaterThan(6);
    // Four is a power of two: times it, every number is exact.
    expect(slow).toEqual(normal.map((tookMs) => SLOWNESS * tookMs));
  }
});

test("A database has its normal speed again once all faults that slowed it are over.", () => {
  const twice = `${SLOW}, {kind: slowDatabase, set: set-00, factor: 3, at: "20:00:05", for: 12s}`;
  const normal = commitsOf("", 30_000, 1);
  expect(commitsOf(twice, 30_000, 1)).toEqual(normal);
  expect(commitsOf(twice, 10_000, 100)[0]).toBeCloseTo(3 * SLOWNESS * (normal[0] as number), 6);
});
