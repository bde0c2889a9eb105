import { SWEEP_PLAN_FORMAT, SWEEP_PLAN_VERSION, type SweepPlan } from "../../result/sweep/sweep-result.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import type { Job } from "../execute/finish.ts";
import { jobOf } from "../execute/job-key.ts";
import type { Window } from "../execute/task.ts";
import type { PointValues } from "./design.ts";

export interface PlannedSweep {
  plan: SweepPlan;
  /** Point by point, and seed by seed within a point. */
  jobs: Job[];
}

interface PlanOptions {
  version: string;
  seeds: readonly string[];
  axes: readonly string[];
  /** Number of seeds for each point; default all. */
  points: readonly { values: PointValues; scenario: AnyScenario; seeds?: number }[];
  /** Options of the command line that hold for all points. */
  flags: readonly string[];
  window: Window;
  withResult: boolean;
}

/** All runs of a sweep, each with its name. */
export function makePlan({
  version,
  seeds,
  axes,
  points,
  flags,
  window,
  withResult,
}: PlanOptions): PlannedSweep {
  const [first] = points;
  if (first === undefined) throw new RangeError("a sweep without a point");
  const jobs = points.map(({ scenario, seeds: count }) =>
    seeds
      .slice(0, count)
      .map((seed) => jobOf({ scenario, seed, ...window, ...(withResult ? { withResult } : {}) }, version)),
  );
  const { name, description, kind } = first.scenario;
  return {
    jobs: jobs.flat(),
    plan: {
      format: SWEEP_PLAN_FORMAT,
      version: SWEEP_PLAN_VERSION,
      engine: { name: "hongbao", version },
      scenario: { name, description, kind },
      flags: [...flags],
      seeds: seeds.slice(0, Math.max(...jobs.map(({ length }) => length))),
      axes: [...axes],
      points: points.map(({ values, scenario }, i) => ({
        values: [...values],
        scenario: scenarioHash(scenario),
        jobs: (jobs[i] ?? []).map(({ key }) => key),
        limits: limitsOf(scenario).map(({ id, max, min }) => ({ id, max: max ?? null, min: min ?? null })),
      })),
    },
  };
}
