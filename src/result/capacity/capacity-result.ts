import { z } from "zod";
import { searchedBudgetSchema, sweepResultSchema } from "../sweep/sweep-result.ts";
import { writtenScenarioSchema } from "../written-scenario.ts";
import { curveSchema } from "./curve.ts";
import { excludedSchema } from "./exclusion.ts";
import { failureLimitSchema } from "./failure-limit.ts";
import { orderSchema } from "./order.ts";
import { sheetSchema } from "./sheet.ts";
import { systemSchema } from "./system.ts";
import { tooCoarseSchema } from "./too-coarse.ts";

export const CAPACITY_FORMAT = "hongbao-capacity";
export const CAPACITY_VERSION = 1;

/** A value on the axis: its number, and its text for `--set`. */
const place = z.strictObject({ number: z.number(), text: z.string() });

/** The result of a search for a limit. */
export const capacityResultSchema = z.strictObject({
  format: z.literal(CAPACITY_FORMAT),
  version: z.literal(CAPACITY_VERSION),
  /** The key that was varied, and its range. */
  axis: z.string(),
  from: place,
  to: place,
  /** Why the range ends at `to`, if it was cut there: larger values would make things worse. */
  bound: z.string().optional(),
  /** What the answer assumes: "db accepts 180 connections". */
  assumes: z.string().optional(),
  /**
   * found: the limit is within the range. Otherwise all budgets are met at both ends, or at neither end, or a budget has no data at
   * an end. A plan that ends with its recommendation has not searched for the limit.
   */
  status: z.enum(["found", "all hold", "none holds", "no data", "not searched"]),
  /** Whether `from` passed a check, and is the smallest size that the scenario accepts. It is the answer then. */
  isLeast: z.literal(true).optional(),
  /** Whether the limit is the largest or the smallest value at which all budgets are met; null without a limit in the range. */
  find: z.enum(["largest", "smallest"]).nullable(),
  /** The value at which the first budget breaks, with its 95 % interval. For whole numbers, the last value without a missed budget. */
  limit: z.strictObject({ at: place, low: place, high: place }).nullable(),
  /** The first value that misses a budget, although values between it and the limit meet all. Nothing is proven then. */
  gap: place.optional(),
  /** A value that meets all budgets, although both ends of the range miss some. */
  inside: place.optional(),
  /** The furthest value at which all budgets pass a check with their confidence. */
  proven: z
    .strictObject({
      at: place,
      seeds: z.number(),
    })
    .nullable(),
  /** The smallest load above the proven one that has missed a goal. */
  missed: place.optional(),
  tooCoarse: tooCoarseSchema.optional(),
  /** Why the answer is undecided, if the verdict differs within `workRange`. */
  workRangeDoubt: z.string().optional(),
  /** Why the input may have been misread, so that no value passes. */
  doubt: z.string().optional(),
  excluded: excludedSchema,
  /** The limit of the load after each failure that must be survived, or else after a usual one. Absent with a plan. */
  afterFailures: z.array(failureLimitSchema).optional(),
  /** The required budget that breaks first, and the budget that would break next. */
  first: z.string().nullable(),
  next: z.string().nullable(),
  /** Whether `first` counts as broken only because waits keep growing. */
  isGrowing: z.literal(true).optional(),
  /** The evaluated budgets, in the order in which they break. */
  budgets: z.array(
    searchedBudgetSchema.extend({
      /** The value at which its estimate crosses its limit; null if that is outside the range. */
      breaks: place.nullable(),
      /** The two tested values between which it breaks. */
      between: z.tuple([place, place]).nullable(),
    }),
  ),
  runs: z.number(),
  /** Notes for the reader, such as too few runs, or figures that do not change in one direction. */
  notes: z.array(z.string()),
  /** Absent for labs. */
  sheet: sheetSchema.optional(),
  /** Absent for labs whose clients wait for answers. */
  system: systemSchema.optional(),
  /** The purchases for a plan. Absent without a plan, for labs, and with ambiguous input. */
  order: orderSchema.optional(),
  /** The user's scenario with options of the plan. Absent if none was written. */
  written: z.array(writtenScenarioSchema).optional(),
  /** Absent if nothing has to be bought, and for labs. */
  curve: curveSchema.optional(),
  /** The numbers of all tested values, in the order of `tested.points`. */
  values: z.array(z.number()),
  /** All runs, in the order of the values. */
  tested: sweepResultSchema,
});

export type CapacityResult = z.infer<typeof capacityResultSchema>;
export type CapacityBudget = CapacityResult["budgets"][number];
export type Place = z.infer<typeof place>;
