/** Maximum number of runs to search one range. */
export const RUNS = 39;
/** Maximum number of runs to search a mix of several ranges. */
export const MIX_RUNS = 100;
/** Number of further runs for a small system, unless the command limits them. */
export const SPARE_RUNS = 120;
