import { setFlagsFromString } from "node:v8";

/**
 * Tunes V8 for simulations. To be called before V8 has optimized the engine's code.
 *
 * - Under Node 20, a function has to run three times as long before it is optimized: its code is then fit for all of the run, and V8
 *   optimizes fewer functions twice. At 1,000,000 bytes, slower unoptimized code costs more than that saves. Newer versions of V8 count
 *   calls instead, and keep their default.
 * - Each thread collects its young generation alone: hardly any object in it survives, and parallel helpers cost more than they save
 *   (0.5 s of 12.6 s). Concurrent sweeping is disabled for the same reason.
 * - The old generation of a worker thread may grow to 1 GB before its first collection. It consists of the model's tables, which are
 *   never garbage, but V8 searched them every second: 3 % of a run on two threads. The main thread's heap exists already, and ignores this.
 * - The heap may grow to four times its size between two full collections. Otherwise the typed arrays of small runs cause one for every
 *   few runs. Under Node 24, typed arrays have a limit of their own, unless they count as part of the heap.
 *
 * The limits on inlining are V8's own. Higher ones save up to 3 % of runs with over 20 M events, but compiling then costs a fifth of the
 * processor time of shorter runs.
 */
export function tuneV8(): void {
  optimizeAfter(SIMULATING);
  setFlagsFromString("--no-parallel-scavenge");
  setFlagsFromString("--no-concurrent-sweeping");
  setFlagsFromString("--no-concurrent-array-buffer-sweeping");
  setFlagsFromString("--initial-old-space-size=1024");
  setFlagsFromString("--heap-growing-percent=300");
  // Versions of V8 that lack this flag print a warning.
  if (process.versions.v8.startsWith("13."))
    setFlagsFromString("--external-memory-accounted-in-global-limit");
}

/**
 * Draws a report with fewer optimizations, because nearly all its code runs once. Under Node 20, this takes 1.9 s of CPU time for a whole
 * evening instead of 2.5 s.
 */
export function whileDrawing<Page>(draw: () => Page): Page {
  optimizeAfter(2_000_000);
  try {
    return draw();
  } finally {
    optimizeAfter(SIMULATING);
  }
}

const SIMULATING = 200_000;

/** Lets V8 optimize a function after it has executed this many bytes of its code. */
function optimizeAfter(bytes: number): void {
  // Newer versions of V8 print a warning about this unknown flag.
  if (process.versions.v8.startsWith("11.")) setFlagsFromString(`--interrupt-budget=${bytes}`);
}
