import type { World } from "../model/world.ts";

/** Larger runs take much memory, and hardly notice the time for optimizing again. */
const SMALL_RUN_EVENTS = 1_000_000;
/** Series grow with the simulated time, even with few events: the gala's whole evening takes over 100 MB. */
const SMALL_RUN_MS = 3_600_000;

/** Holds at most one world, which nothing reads. */
const keptWorlds: World[] = [];

/**
 * Keeps a small world in memory until the next run ends. If V8 collects garbage while no world exists, it forgets the shapes of the model's
 * objects, and discards their optimized code.
 */
export function keepIfSmall(world: World): void {
  keptWorlds.length = 0;
  const simulatedMs = world.nowMs - world.params.startMs;
  if (world.eventsFired < SMALL_RUN_EVENTS && simulatedMs < SMALL_RUN_MS) keptWorlds.push(world);
}
