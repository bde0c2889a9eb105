import { z } from "zod";
import { FIGURE_UNITS } from "../figures/figure.ts";

export const SWEEP_PLAN_FORMAT = "hongbao-sweep-plan";
export const SWEEP_PLAN_VERSION = 1;

/** A limit of the scenario, which is shown with its figure. */
const limit = z.strictObject({ id: z.string(), max: z.number().nullable(), min: z.number().nullable() });

/**
 * The plan of a sweep. All shards have the same plan, so that their results can be merged. It does not depend on the machines that run
 * it.
 */
const sweepPlanSchema = z.strictObject({
  format: z.literal(SWEEP_PLAN_FORMAT),
  version: z.literal(SWEEP_PLAN_VERSION),
  engine: z.strictObject({ name: z.literal("hongbao"), version: z.string() }),
  scenario: z.strictObject({ name: z.string(), description: z.string(), kind: z.string() }),
  /** Options of the command line that apply to all points: `--set`, `--scale`, `--from`, `--to`. */
  flags: z.array(z.string()),
  seeds: z.array(z.string()),
  /** The varied keys. Every point has a value for each, in the form of `--set`. */
  axes: z.array(z.string()),
  points: z.array(
    z.strictObject({
      values: z.array(z.string()),
      /** SHA-256 of the point's scenario. */
      scenario: z.string(),
      /** The names of its runs, in the order of the seeds. */
      jobs: z.array(z.string()),
      limits: z.array(limit),
    }),
  ),
});

export type SweepPlan = z.infer<typeof sweepPlanSchema>;
export type SweepLimit = z.infer<typeof limit>;

export const SWEEP_FORMAT = "hongbao-sweep";
export const SWEEP_VERSION = 1;

const bound = z.number().nullable();

/** A budget in a search for a limit or for the cheapest mix. */
export const searchedBudgetSchema = z.strictObject({
  id: z.string(),
  text: z.string(),
  unit: z.enum(FIGURE_UNITS),
  severity: z.enum(["error", "warn"]),
  max: bound,
  min: bound,
});

/** The result of a sweep: its plan, and the figures of each point over all seeds. */
export const sweepResultSchema = z.strictObject({
  format: z.literal(SWEEP_FORMAT),
  version: z.literal(SWEEP_VERSION),
  plan: sweepPlanSchema,
  /** Whether every planned run is complete. */
  complete: z.boolean(),
  figures: z.array(
    z.strictObject({
      id: z.string(),
      text: z.string(),
      unit: z.enum(FIGURE_UNITS),
      better: z.enum(["less", "more"]),
      /** Whether the scenario has a budget for it. */
      budgeted: z.boolean(),
    }),
  ),
  /** The points in the order of the plan. */
  points: z.array(
    z.strictObject({
      /** The values in the order of `figures` above; null if a point has none. Bounds are a 95 % interval, and null with one seed. */
      figures: z.array(z.strictObject({ estimate: z.number(), low: bound, high: bound }).nullable()),
      /** Why a budget cannot pass at this point, however good its figure is. */
      unsettled: z.string().optional(),
      runs: z.array(
        z.strictObject({
          seed: z.string(),
          job: z.string(),
          status: z.enum(["done", "incomplete", "failed", "missing"]),
          /** Why it failed or is incomplete; "" otherwise. */
          message: z.string(),
          events: bound,
          /** The figures of this run. */
          figures: z.array(bound),
        }),
      ),
    }),
  ),
});

export type SweepResult = z.infer<typeof sweepResultSchema>;
export type SweepPoint = SweepResult["points"][number];
export type SweepRun = SweepPoint["runs"][number];
export type SweepFigure = SweepResult["figures"][number];

/** Decodes a plan; undefined if the text is not a plan. */
export function decodePlan(text: string): SweepPlan | undefined {
  try {
    return sweepPlanSchema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}
