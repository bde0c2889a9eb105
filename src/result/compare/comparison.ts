import { z } from "zod";
import { FIGURE_UNITS } from "../figures/figure.ts";
import { metricNotesShape } from "../figures/metric-notes.ts";

export const COMPARISON_FORMAT = "hongbao-comparison";
export const COMPARISON_VERSION = 1;

const figure = z.number().nullable();

/**
 * The verdict on a figure. "perhaps" means that its own interval excludes 0, but that this happens by chance among this number of
 * figures.
 */
const MOVES = [
  "better",
  "worse",
  "perhaps better",
  "perhaps worse",
  "no change seen",
  "same",
  "not judged",
] as const;

const side = z.strictObject({
  /** The file or folder from the command line. */
  file: z.string(),
  name: z.string(),
  description: z.string(),
  sha256: z.string(),
  /** "--set" and its value, for this side only. */
  flags: z.array(z.string()),
  /** The version of hongbao that ran it. */
  engine: z.string(),
  /** Scale 1/k; null for a lab. */
  k: figure,
  seeds: z.array(z.string()),
  /** Runs that did not finish, and why. */
  incomplete: z.array(z.string()),
});

export const comparedFigureSchema = z.strictObject({
  id: z.string(),
  text: z.string(),
  /** The `figure` of a budget; absent for a metric that every run has. */
  figure: z.string().optional(),
  ...metricNotesShape,
  unit: z.enum(FIGURE_UNITS),
  better: z.enum(["less", "more"]),
  /** The values over all replications. */
  a: z.number(),
  b: z.number(),
  /** b - a, and the same as a share of a, which is null if a is 0. */
  change: z.number(),
  relative: figure,
  /** The interval of the change; null with a single run of each side. */
  low: figure,
  high: figure,
  /** The p-value of the change, alone and corrected for all compared figures by Holm's method. */
  p: figure,
  pOfAll: figure,
  move: z.enum(MOVES),
  /** Number of simulated samples of each side. */
  samples: z.strictObject({ a: z.number(), b: z.number() }),
});

/** A metric that is not compared, and why. */
export const leftOutSchema = z.strictObject({
  id: z.string(),
  text: z.string(),
  why: z.string(),
  /** Set if a side has no samples, usually because the scenario lacks the component. */
  hasNoSamples: z.literal(true).optional(),
});

/**
 * The differences between two sides, before and after a change. All outputs of `hongbao compare` are made from this document.
 */
export const comparisonSchema = z.strictObject({
  format: z.literal(COMPARISON_FORMAT),
  version: z.literal(COMPARISON_VERSION),
  engine: z.strictObject({ name: z.literal("hongbao"), version: z.string() }),
  a: side,
  b: side,
  /** Whether each pair of runs had the same seed. */
  paired: z.boolean(),
  /** Number of pairs of runs from which the intervals are computed. */
  pairs: z.number(),
  /** --set, --scale, --from and --to of both sides. */
  flags: z.array(z.string()),
  confidence: z.number(),
  /** Values of the resolved scenarios that differ. */
  changes: z.array(z.strictObject({ path: z.string(), before: z.string(), after: z.string() })),
  /** The figures that both sides have, most significant first. */
  figures: z.array(comparedFigureSchema),
  /** Figures that are not compared, and why. */
  leftOut: z.array(leftOutSchema),
  /** Ids of the budgets that each side misses with these runs, as a check would judge them; absent if there are none. */
  missed: z.strictObject({ a: z.array(z.string()), b: z.array(z.string()) }).optional(),
  /** Undecided goals that a side misses on average or in some run, or may miss in a longer run. */
  perhapsMissed: z.strictObject({ a: z.array(z.string()), b: z.array(z.string()) }).optional(),
  /** Sides whose runs answer very different shares of all requests, which a mean hides. */
  uneven: z
    .array(z.strictObject({ side: z.enum(["A", "B"]), worst: z.number(), best: z.number() }))
    .optional(),
  complete: z.boolean(),
});

export type Comparison = z.infer<typeof comparisonSchema>;
export type ComparedFigure = z.infer<typeof comparedFigureSchema>;
export type ComparedSide = z.infer<typeof side>;

/** Signs next to the text, so that colour is never the only difference. */
export const MOVE_SIGNS: Readonly<Record<ComparedFigure["move"], string>> = {
  better: "✓",
  worse: "✗",
  "perhaps better": "?",
  "perhaps worse": "?",
  "no change seen": "·",
  same: "=",
  "not judged": " ",
};
