/** Widths of the windows in which steps are counted, and in which parts and latencies are sampled [ms]. */
export const STEP_WINDOW_MS = 1000;
export const PART_WINDOW_MS = 10_000;

/** The shortest failure of a survey or a gate, and the time for which its run goes on after the repair [ms]. */
export const FAILURE_MS = 60_000;
export const WATCH_MS = 90_000;
