/** The names of all tables that a run of an architecture may have. A command checks these files before it knows its result. */
export const RUN_TABLE_FILES: readonly string[] = [
  // Requests and events.
  "totals steps latency attempts timeline incidents ladder failovers breakers joins switches",
  // Counts of the whole run.
  "headline money since-write chain headroom grabs caches later network bank",
  "book-totals item-totals partner-totals service-totals database-totals staleness-totals network-totals",
  // The families of `series.parts`.
  "regions carriers clusters lines routes services calls connections databases sets replicas items",
  "queues books partners staleness money-series bank-series",
].flatMap((names) => names.split(" ").map((name) => `${name}.csv`));

export const SWEEP_TABLE_FILES: readonly string[] = ["points.csv", "runs.csv"];

export const SHEET_FILE = "sheet.csv";
