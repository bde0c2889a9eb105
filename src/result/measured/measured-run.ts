import { z } from "zod";

export const MEASURED_FORMAT = "hongbao-measured";
export const MEASURED_VERSION = 1;

/** Largest difference at which two values count as close, as a share of the simulated value. */
export const CLOSE_DIFFERENCE_MAX = 0.1;

const measuredFigure = z.strictObject({
  /** "shake rate", "grab p99", "utilisation of set-07" */
  name: z.string(),
  /** Path of the simulated figure within `series` of result.json; null if it is computed from several series. */
  path: z.string().nullable(),
  /** The name of its column in the file. */
  column: z.string(),
  /** The unit of all values: "ms", "1/s", "0..1", or a unit of a result's tables. */
  unit: z.string(),
  /** The compared rows: the period of each [ms since clock.start], and both values. */
  rows: z.array(
    z.strictObject({ fromMs: z.number(), toMs: z.number(), measured: z.number(), simulated: z.number() }),
  ),
  /** How much higher the measured mean is than the simulated mean, as a share; null if nothing was simulated. */
  difference: z.number().nullable(),
  /** The index of the row with the largest difference. */
  farthest: z.number(),
  /** The share of the time in which the values differ by at most `close`. */
  closeShare: z.number(),
});

/** A measurement compared with the simulation, which shows the error of the model. */
export const measuredRunSchema = z.strictObject({
  format: z.literal(MEASURED_FORMAT),
  version: z.literal(MEASURED_VERSION),
  /** The scenario's name, and the SHA-256 of it. */
  name: z.string(),
  sha256: z.string(),
  seed: z.string(),
  k: z.number(),
  /** The start of the clock for all times. */
  start: z.string(),
  /** The file of the measurement. */
  file: z.string(),
  close: z.number(),
  figures: z.array(measuredFigure),
  /** Columns that were not compared, and why. */
  leftOut: z.array(z.strictObject({ column: z.string(), why: z.string() })),
  /** Further notes on ignored or unusual contents of the file; older comparisons lack them. */
  notes: z.array(z.string()).optional(),
});

export type MeasuredRun = z.infer<typeof measuredRunSchema>;
export type MeasuredFigure = MeasuredRun["figures"][number];
export type MeasuredRow = MeasuredFigure["rows"][number];
