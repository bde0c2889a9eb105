import { setFlagsFromString } from "node:v8";

/**
 * Tunes V8 for simulations. To be called before V8 has optimized the engine's code.
 *
 * - Each thread collects its young generation alone: hardly any object in it survives, and parallel helpers cost more than they save
 *   (0.5 s of 12.6 s). Concurrent sweeping is disabled for the same reason.
 * - The old generation of a worker thread may grow to 1 GB before its first collection. It consists of the model's tables, which are
 *   never garbage, but V8 searched them every second: 3 % of a run on two threads. The main thread's heap exists already, and ignores this.
 * - The heap may grow to four times its size between two full collections. Otherwise the typed arrays of small runs cause one for every
 *   few runs. Typed arrays have a limit of their own, unless they count as part of the heap.
 *
 * The limits on inlining are V8's own. Higher ones save up to 3 % of runs with over 20 M events, but compiling then costs a fifth of the
 * processor time of shorter runs.
 */
export function tuneV8(): void {
  setFlagsFromString("--no-parallel-scavenge");
  setFlagsFromString("--no-concurrent-sweeping");
  setFlagsFromString("--no-concurrent-array-buffer-sweeping");
  setFlagsFromString("--initial-old-space-size=1024");
  setFlagsFromString("--heap-growing-percent=300");
  // A later version of V8 may lack this flag, and would print a warning.
  if (process.versions.v8.startsWith("14."))
    setFlagsFromString("--external-memory-accounted-in-global-limit");
}
