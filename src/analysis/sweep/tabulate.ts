import type { Figure, Replication } from "../../result/figures/figure.ts";
import { metricText } from "../../result/figures/metric-text.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { FinishedOutcome } from "../../result/sweep/finished-run.ts";
import {
  SWEEP_FORMAT,
  SWEEP_VERSION,
  type SweepFigure,
  type SweepPlan,
  type SweepPoint,
  type SweepResult,
  type SweepRun,
} from "../../result/sweep/sweep-result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { type Estimate, estimateOf } from "../check/estimate.ts";

/** Probability that the true value lies beyond one bound of a 95 % interval. */
const ALPHA = 0.025;

/**
 * Creates the tables of a sweep point by point, so that memory holds the runs of only one point. It merges each figure over all seeds of a
 * point before it computes the estimate.
 *
 * @param read returns the outcome of a run by its name; undefined if the run is not finished
 */
export async function tabulate(
  plan: SweepPlan,
  read: (job: string) => Promise<FinishedOutcome | undefined>,
): Promise<SweepResult> {
  const figures = new Map<string, SweepFigure>();
  const points: {
    of: Map<string, PointFigure>;
    unsettled: string | undefined;
    runs: SweepRun[];
    own: ReadonlyMap<string, number>[];
  }[] = [];
  for (const point of plan.points) {
    const outcomes: (FinishedOutcome | undefined)[] = [];
    for (const job of point.jobs) outcomes.push(await read(job));
    const whole = outcomes.flatMap((outcome) =>
      outcome?.kind === "done" && outcome.replication.complete ? [outcome.replication] : [],
    );
    for (const replication of whole) addFigures(figures, replication);
    points.push({
      of: estimates(whole),
      unsettled: whyUnsettled(whole),
      runs: outcomes.map((outcome, i) => runOf(plan.seeds[i] ?? "", point.jobs[i] ?? "", outcome)),
      own: outcomes.map((outcome) => ownValues(outcome)),
    });
  }
  const all = [...figures.values()].sort((a, b) => Number(b.budgeted) - Number(a.budgeted));
  return {
    format: SWEEP_FORMAT,
    version: SWEEP_VERSION,
    plan,
    complete: points.every(({ runs }) => runs.every(({ status }) => status === "done")),
    figures: all,
    points: points.map(
      ({ of, unsettled, runs, own }): SweepPoint => ({
        figures: all.map(({ id }) => of.get(id) ?? null),
        ...(unsettled !== undefined && { unsettled }),
        runs: runs.map((run, i) => ({ ...run, figures: all.map(({ id }) => own[i]?.get(id) ?? null) })),
      }),
    ),
  };
}

type PointFigure = NonNullable<SweepPoint["figures"][number]>;

/** A budget and a standard figure may have the same name. Then the budget's figure is listed. */
function addFigures(known: Map<string, SweepFigure>, { budgets, figures }: Replication): void {
  for (const [list, budgeted] of [
    [budgets, true],
    [figures, false],
  ] as const)
    for (const figure of list) {
      const { id, unit, better } = figure;
      if (!known.has(id)) known.set(id, { id, text: metricText(figure), unit, better, budgeted });
    }
}

function whyUnsettled(replications: readonly Replication[]): string | undefined {
  const figures = replications.flatMap(({ budgets }) => budgets);
  return [...Map.groupBy(figures, ({ id }) => id)].flatMap(
    ([id, same]) =>
      unsettledIn(same)?.why ?? (estimateOf(same, ALPHA) === undefined ? `“${id}” has too little data` : []),
  )[0];
}

function allOf({ budgets, figures }: Replication): Map<string, Figure> {
  return new Map([...figures, ...budgets].map((figure) => [figure.id, figure]));
}

function estimates(replications: readonly Replication[]): Map<string, PointFigure> {
  const all = replications.map(allOf);
  const estimated = new Map<string, PointFigure>();
  for (const id of new Set(all.flatMap((byId) => [...byId.keys()]))) {
    const same = all.flatMap((byId) => byId.get(id) ?? []);
    const estimate = estimateFor(same);
    if (estimate === undefined) continue;
    const { value, low, high } = estimate;
    const isSingle = same.length < 2;
    estimated.set(id, {
      estimate: roundFigure(value, "figure"),
      low: isSingle ? null : finite(low),
      high: isSingle ? null : finite(high),
    });
  }
  return estimated;
}

/**
 * The estimate that a verdict would use. If there are too few samples for a verdict, the estimate uses them all the same, because a table
 * has no verdicts.
 */
function estimateFor(figures: readonly Figure[]): Estimate | undefined {
  const judged = estimateOf(figures, ALPHA);
  if (judged !== undefined) return judged;
  return estimateOf(
    figures.map((figure) => ({ ...figure, samplesMin: 1 })),
    ALPHA,
  );
}

/** The metric of each budget over the complete runs, as a point of a table has it. */
export function budgetValues(replications: readonly Replication[]): Record<string, number> {
  const whole = replications.flatMap((run) => (run.complete ? { ...run, figures: [] } : []));
  return Object.fromEntries(
    [...estimates(whole)].flatMap(([id, { estimate }]) =>
      Number.isFinite(estimate) ? [[id, estimate]] : [],
    ),
  );
}

function ownValues(outcome: FinishedOutcome | undefined): ReadonlyMap<string, number> {
  if (outcome?.kind !== "done") return new Map();
  const values = [...allOf(outcome.replication)].flatMap(([id, figure]) => {
    const estimate = estimateFor([figure]);
    return estimate === undefined ? [] : [[id, roundFigure(estimate.value, "figure")] as const];
  });
  return new Map(values);
}

/** The status of a run, without its figures. */
export function runOf(seed: string, job: string, outcome: FinishedOutcome | undefined): SweepRun {
  const run = { seed, job, message: "", events: null, figures: [] };
  if (outcome === undefined) return { ...run, status: "missing" };
  if (outcome.kind === "failed") return { ...run, status: "failed", message: outcome.message };
  const { complete, incompleteBecause, events } = outcome.replication;
  return {
    ...run,
    events,
    status: complete ? "done" : "incomplete",
    message: incompleteBecause.join("; "),
  };
}

function finite(x: number): number | null {
  return Number.isFinite(x) ? roundFigure(x, "figure") : null;
}
