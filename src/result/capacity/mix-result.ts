import { z } from "zod";
import { searchedBudgetSchema, sweepResultSchema } from "../sweep/sweep-result.ts";
import { excludedSchema } from "./exclusion.ts";
import { sheetSchema } from "./sheet.ts";
import { tooCoarseSchema } from "./too-coarse.ts";

export const MIX_FORMAT = "hongbao-mix";
export const MIX_VERSION = 1;

const bound = z.number().nullable();
/** A mix by its index in `mixes`. */
const mix = z.number().int().nonnegative();

/** The result of a search for the cheapest mix of several sizes. */
export const mixResultSchema = z.strictObject({
  format: z.literal(MIX_FORMAT),
  version: z.literal(MIX_VERSION),
  /** The unit of all costs: "EUR/month". */
  unit: z.string(),
  /** The keys that were varied, and their ranges in the form of `--set`. */
  axes: z.array(z.strictObject({ path: z.string(), from: z.string(), to: z.string() })),
  /**
   * found: the cheapest mix that meets all budgets is known. all hold: even the smallest mix meets them. none holds: even the largest mix
   * misses one. no data: a budget could not be measured.
   */
  status: z.enum(["found", "all hold", "none holds", "no data"]),
  /** The cheapest mix that meets all budgets. */
  cheapest: mix.nullable(),
  /** No mix below this cost can meet all budgets. It may be slightly below the cheapest mix, to save runs. */
  atLeast: bound,
  /** The cheapest mix at which all budgets pass a check with their confidence. */
  proven: z.strictObject({ mix, seeds: z.number() }).nullable(),
  tooCoarse: tooCoarseSchema.optional(),
  /** Why the answer is undecided, if the verdict differs within `workRange`. */
  workRangeDoubt: z.string().optional(),
  /** Why the input may have been misread, so that no value passes. */
  doubt: z.string().optional(),
  excluded: excludedSchema,
  /** For each axis, the cheapest mix with one step less. The budgets that it misses show why less is not enough. */
  fewer: z.array(z.strictObject({ axis: z.number(), mix })),
  budgets: z.array(searchedBudgetSchema),
  /** The goals in words, by the ids of their budgets; absent for labs. */
  goals: z.record(z.string(), z.string()).optional(),
  /** All tested mixes, cheapest first. Their figures are at the same index of `tested.points`. */
  mixes: z.array(
    z.strictObject({
      /** A value for each axis. */
      values: z.array(z.string()),
      cost: z.number(),
      /** The cost of each axis. */
      parts: z.array(z.number()),
      /** The part with the highest utilisation, if a run has measured one. */
      fullest: z.strictObject({ name: z.string(), busy: z.number() }).optional(),
      seeds: z.number(),
      verdict: z.enum(["holds", "breaks", "no data"]),
      /** Missed budgets, including warnings, the furthest beyond its limit first. */
      broken: z.array(z.string()),
    }),
  ),
  /** Absent for labs. */
  sheet: sheetSchema.optional(),
  runs: z.number(),
  notes: z.array(z.string()),
  tested: sweepResultSchema,
});

export type MixResult = z.infer<typeof mixResultSchema>;
export type TriedMix = MixResult["mixes"][number];
