import { exclusionText } from "../../findings/capacity/exclusion-words.ts";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { BudgetValues } from "../../result/capacity/curve.ts";
import type { Sheet } from "../../result/capacity/sheet.ts";
import type { System } from "../../result/capacity/system.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { growingQueues } from "../../run/settling/growing-queues.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { plainDecimal } from "../../scenario/units/decimal.ts";
import { faultsUnderSuspicion } from "../changes/suspects/suspects.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import type { Limit } from "../check/limit.ts";
import type { Window } from "../execute/task.ts";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import { requiredIn, screen } from "../experiment/judge.ts";
import { windowOf } from "../search/base-run.ts";
import type { SearchPoint, SearchRuns, SearchSpace } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { Trials } from "../search/trials.ts";
import { makePlan } from "../sweep/make-plan.ts";
import { budgetValues, tabulate } from "../sweep/tabulate.ts";
import { notPassedIn, printedCheck } from "./printed-check.ts";

/** The scenario and the options of a search. */
export interface SearchContext {
  readonly trials: Trials<Window>;
  /** Set if `trials` have other processing times than the file, whose own times the failure gate uses. */
  readonly trialsAsWritten?: Trials<Window>;
  readonly limits: readonly Limit[];
  /** Whether each value must pass the file's failure gate. */
  readonly requiresGate?: boolean;
  readonly runsMax: number;
  /** Number of further runs that are allowed if runs are short. */
  readonly spareRuns?: number;
  /** Command-line options that apply to all runs. */
  readonly flags: readonly string[];
  /** The command of this search, without its ranges. */
  readonly command: string;
  /** Whether a capacity plan has to find all its options, today's limit and a change of design, however long that takes. */
  readonly isFull?: boolean;
  /** The sizing sheet for the load that the search is about. */
  readonly sheet?: Sheet | undefined;
  /** Returns the planned load, given the scenario's load. */
  readonly plan?: ((own: System["own"]) => number) | undefined;
}

/** The same trials in another part of the run, or at another scale. */
export const trialsIn = ({ setup, options }: Trials<Window>, window: Window): Trials<Window> =>
  new Trials({ ...setup, window }, options);

export const atLoad = (load: number): string[] => [`${LOAD}=${plainDecimal(load)}`];

/** Tells which tested values are closest to the limit, on both sides of it. */
export function tellKnown({ trials }: SearchContext, axis: string, tested: SearchRuns): void {
  const { values, span } = tested;
  const met = values.filter((x) => tested.holds(x));
  const missed = values.filter((x) => tested.breaks(x));
  const isMoreBetter = Math.max(...met) > Math.max(...missed);
  const nearest = (all: readonly number[], isLeast: boolean) =>
    isLeast ? Math.min(...all) : Math.max(...all);
  const at = (x: number) => `at ${axis}=${span.text(x)}`;
  const missText = (x: number) => {
    const exclusion = tested.exclusionAt(x);
    if (exclusion) return `${exclusionText(exclusion)} ${at(x)}`;
    return `${clusterShortageIn(tested.replications(x)).clusterShortage ? "the cluster is full" : "a budget is missed"} ${at(x)}`;
  };
  const texts = [
    ...(met.length > 0 ? [`all budgets are met ${at(nearest(met, isMoreBetter && missed.length > 0))}`] : []),
    ...(missed.length > 0 ? [missText(nearest(missed, !isMoreBetter))] : []),
  ];
  if (texts.length > 0) trials.options.onFinding?.(texts.join(", "));
}

/** @param withResult whether to keep whole results, from which the components of an architecture are read */
export function replicationsAtPoints(
  { trials }: SearchContext,
  axes: readonly string[],
  wanted: readonly SearchPoint[],
  withResult = architectureOf(trials.scenarioAt([])) !== undefined,
): Promise<Replication[][]> {
  return trials.replications(
    wanted.map(({ values, seeds }) => ({ overrides: overridesOf(axes, values), seeds, withResult })),
  );
}

/** Lets the proofs of a search rest on whole checks of its budgets. */
export function confirmWithChecks(
  tested: SearchRuns<SearchSpace>,
  { trials, limits }: SearchContext,
  axes: readonly string[],
): void {
  tested.confirm = async (x) => {
    const overrides = overridesOf(axes, tested.span.texts(x));
    const checked = await printedCheck(trials, overrides, "budgets");
    const { ofRuns } = notPassedIn(checked, trials.scenarioAt(overrides));
    const open = ofRuns.filter((verdict) => limits.some(({ id }) => id === budgetIdOf(verdict)));
    const isEstimate = checked.verdicts.some(({ isConfirmed }) => isConfirmed === false);
    if (open.length === 0) tested.unconfirmedK = isEstimate ? checked.window.k : undefined;
    return { seeds: checked.replications.length, open };
  };
}

/** A note if the check behind a proof was too large for a run at 1/1. */
export const estimateNotes = ({ unconfirmedK: k }: SearchRuns<SearchSpace>): string[] =>
  k === undefined
    ? []
    : [
        `this is an estimate at the scale 1/${k}, and is not confirmed at 1/1. \`hongbao check\` confirms a close verdict`,
      ];

/** A note on the whole check that has kept a search from a proof. */
export function refutationNotes({ refutation, span }: SearchRuns<SearchSpace>): Note[] {
  return (refutation?.open.slice(0, 1) ?? []).map(({ id, why }) => ({
    at: span.texts(refutation?.x ?? 0).join(" and "),
    text: `a check does not pass budget “${id}”${why === null ? "" : `: ${why}`}`,
  }));
}

/** The table of all tested values, in the format of a sweep. Values may have different numbers of seeds. */
export function tableOf<Searched extends SearchSpace>(
  { trials, flags }: SearchContext,
  axes: readonly string[],
  tested: SearchRuns<Searched>,
  all: readonly number[],
): Promise<SweepResult> {
  const points = all.map((x) => {
    const values = tested.span.texts(x);
    return {
      values,
      scenario: trials.scenarioAt(overridesOf(axes, values)),
      seeds: tested.replications(x).length,
    };
  });
  const { seeds, window } = trials.setup;
  const { version } = trials.options;
  const { plan } = makePlan({ version, seeds, axes, points, flags, window, withResult: false });
  // A run may have a finer scale than the plan's, under another key.
  const keys = plan.points.flatMap(({ jobs }) => jobs);
  const runs = all.flatMap((x) => tested.replications(x));
  return tabulate(plan, async (key) => ({
    kind: "done",
    replication: runs[keys.indexOf(key)] as Replication,
  }));
}

/** A remark on a search, perhaps about the value at which it holds. */
export interface Note {
  readonly at?: string;
  readonly text: string;
}

/** A note on the first value at which a part is permanently overloaded, because its budgets have no meaningful figures. */
export function overloads<Searched extends SearchSpace>(
  tested: SearchRuns<Searched>,
  values: readonly number[],
): Note[] {
  const all = values.flatMap((x) =>
    tested.judged.flatMap(({ id }) => {
      const unsettled = unsettledIn(budgetFigures(tested.replications(x), id));
      return unsettled === undefined ? [] : [{ at: tested.span.texts(x).join(" and "), text: unsettled.why }];
    }),
  );
  return all.slice(0, 1);
}

/** Simulates the scenario once with overrides. Returns whether all required goals are met without a growing queue, their metrics, and the result of an architecture. */
export async function tryOnce(
  { trials, limits }: SearchContext,
  overrides: Overrides,
): Promise<{ holds: boolean; values: BudgetValues; result: Result | undefined }> {
  const architecture = architectureOf(trials.scenarioAt([]));
  const { k } = architecture === undefined ? { k: 1 } : windowOf(architecture, trials.setup.window);
  const result = architecture && (await trialsIn(trials, { ...trials.setup.window, k }).result(overrides));
  const [outcome] = await trials.run([{ overrides, k, seeds: 1 }]);
  const runs = outcome?.replications ?? [];
  const { state } = screen(requiredIn(limits, runs), runs);
  const changed = architectureOf(trials.scenarioAt(overrides));
  const hasGrowingQueue = changed && result && growingQueues(changed, result).length > 0;
  // One seed may have too few samples of a goal.
  return {
    holds: (state === "met" || state === "untested") && !hasGrowingQueue,
    values: budgetValues(runs),
    result,
  };
}

/** The overrides that leave out the faults of a run; none for a lab. */
export function faultlessOverrides(input: AnyScenario, window: Window): string[] {
  const scenario = architectureOf(input);
  if (scenario === undefined) return [];
  const { fromMs, toMs } = windowOf(scenario, window);
  return faultsUnderSuspicion(scenario, fromMs, toMs).flatMap(({ overrides }) => overrides);
}
