import { z } from "zod";

/** The metric of each budget over some runs, by its id, as in `tested.points`. A budget without data is left out. */
export const budgetValuesSchema = z.record(z.string(), z.number());

/** overloaded: no goal is missed yet, but a backlog grows, or a part is saturated at the end. */
export const verdictSchema = z.enum(["met", "undecided", "overloaded", "missed"]);

/** Single runs of the recommended purchase above the load that it was bought for, with the same faults. */
export const curveSchema = z.strictObject({
  /** In the order of their loads. */
  points: z.array(
    z.strictObject({
      load: z.number(),
      verdict: verdictSchema,
      /** Ids of the goals that are missed or undecided. */
      goals: z.array(z.string()),
      values: budgetValuesSchema,
    }),
  ),
  /** The busiest component at the loads that are not met, or else at the highest, with its utilisation at the first of them. Periods with faults count. */
  busiest: z.strictObject({ part: z.string(), busy: z.number() }).nullable(),
  /** The components behind the other budgets that the same run missed. One run cannot say which of them is full first. */
  alsoFull: z.array(z.string()).optional(),
});

export type BudgetValues = z.infer<typeof budgetValuesSchema>;
export type Curve = z.infer<typeof curveSchema>;
