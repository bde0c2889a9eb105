import { greatest, range } from "d3-array";
import { isSameLoad } from "../../findings/capacity/loads.ts";
import { nounAt } from "../../findings/capacity/size-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { Bottleneck, System, SystemPart } from "../../result/capacity/system.ts";
import type { Result } from "../../result/result.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { billOf } from "../../scenario/reasoning/parameters/bill.ts";
import { placesAt } from "../../scenario/reasoning/parameters/places-at.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { replacedCaveat } from "../check/confirmation.ts";
import { answeredIn } from "../check/figures-of-runs.ts";
import type { Window } from "../execute/task.ts";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { bottlenecksOfMiss } from "./bottleneck.ts";
import { componentLoads } from "./component-loads.ts";
import { demandOf } from "./demand.ts";
import { lostCampus } from "./failure-limits.ts";
import { caveatAt, findingsOf } from "./findings.ts";
import { labFindings } from "./lab-findings.ts";
import { largerFor, MARGINS } from "./larger.ts";
import { rankedComponents, unrankedComponents } from "./ranked-components.ts";
import type { SystemFindings } from "./seen.ts";
import { faultlessOverrides, type SearchContext, trialsIn, tryOnce } from "./trying.ts";

/** A search for a limit that has ended. */
interface FinishedSearch {
  /** The key that was varied: the load, a size, or any other number. */
  readonly axis: string;
  readonly tested: SearchRuns;
  readonly table: SweepResult;
  /** A shorter period of the run that has shown the same limit as the whole run. */
  readonly peakWindow: Window | undefined;
  /** The estimate of the limit; if there is none, an end of the range. */
  readonly limit: number;
  readonly isFound: boolean;
  /** Whether a value near the limit passed a check. */
  readonly isProven: boolean;
  /** The tested value that the report calls safe. */
  readonly safeValue: number | undefined;
  /** The id of the budget that is missed first beyond the limit. */
  readonly firstMissedBudget: string | undefined;
}

/** What the runs of a search show. */
interface Observations {
  readonly findings: SystemFindings;
  /** The whole result of one run at each tested value. A lab has none. */
  readonly results: readonly Result[];
}

/** Maximum number of runs for `systemOf`: one for each attempt at a larger system, and one without a data centre. */
export const RUNS_BESIDE = MARGINS.length + 1;

/**
 * Describes the system behind a limit, for the report: its traffic, its cost and the utilisations of its components. After a search
 * for the load, it also names the bottlenecks, and makes a few more runs: with a larger system, and without a data centre.
 *
 * @returns undefined if a load cannot be told as a rate of requests
 */
export async function systemOf(context: SearchContext, search: FinishedSearch): Promise<System | undefined> {
  const observations = await observationsOf(context, search);
  if (observations === undefined) return undefined;
  const { findings, results } = observations;
  const { tested } = search;
  const { window } = context.trials.setup;
  const scenario = context.trials.scenarioAt([]);
  const architecture = architectureOf(scenario);
  const isLoadSearch = search.axis === LOAD;

  const clusterShortage = isLoadSearch ? clusterShortageAtFirstMiss(tested) : undefined;
  // If the cluster lacks nodes or quota, no component is to blame.
  const hasBottleneck = isLoadSearch && search.isFound && clusterShortage === undefined;
  const bottlenecks = architecture && hasBottleneck ? await bottlenecksOf(context, search) : [];
  const components = isLoadSearch
    ? rankedComponents(context, findings, { ...search, hasBottleneck, bottlenecks })
    : unrankedComponents(findings);
  const plannedTraffic = plannedTrafficOf(context, findings.own);
  const hasFaults = faultlessOverrides(scenario, window).length > 0;

  const system: System = {
    clusterShortage,
    doubt: architecture?.doubts?.[0],
    own: findings.own,
    plan: plannedTraffic,
    goals: findings.goals,
    needs: findings.needs,
    parts: components,
    bottlenecks: bottlenecks.length > 0 ? bottlenecks : undefined,
    command: context.command,
    bill: billOf(scenario) ?? null,
    demand: architecture && isLoadSearch ? demandOf(architecture, window) : undefined,
    unlimited: findings.unlimited?.length ? findings.unlimited : undefined,
    caveat: architecture && caveatOf(architecture, search, results),
    hasFaults: hasFaults ? true : undefined,
    hasOneSet: architecture?.sets.count === 1 ? true : undefined,
    isMetWithoutFaults: hasFaults && (await areFaultsToBlame(context, search)) ? true : undefined,
    varied: variedCountOf(context, search),
    loads: metricsByValue(findings, tested, components),
    components: architecture && isLoadSearch ? utilisationsOf(architecture, search, observations) : undefined,
    larger: null,
    lost: null,
  };
  if (hasBottleneck) system.larger = await largerSystemOf(context, search, findings, system);
  // A capacity plan tests its own failures.
  if (architecture && isLoadSearch && plannedTraffic === null && runsLeft(context, tested) > 0)
    system.lost = await lostCampus(context, architecture);
  return withoutUndefined(system);
}

const observationsOf = (context: SearchContext, search: FinishedSearch) =>
  byKind<AnyScenario, Promise<Observations | undefined>>(context.trials.scenarioAt([]), {
    architecture: (scenario) => observeArchitecture(scenario, context, search),
    lab: async (lab) => {
      const findings = labFindings(lab, search.tested.values, search.table);
      return findings && { findings, results: [] };
    },
  });

async function observeArchitecture(
  scenario: Scenario,
  { trials }: SearchContext,
  { axis, tested, limit }: FinishedSearch,
): Promise<Observations | undefined> {
  const { values, span } = tested;
  // Twice as many clients that wait for their responses do not send twice as many requests.
  const hasWaitingClients = curvesOf(scenario.traffic).some(([, curve]) => curve.closed !== undefined);
  if (axis === LOAD && hasWaitingClients) return undefined;

  const results: Result[] = [];
  for (const value of values) results.push(await trials.result(overridesOf([axis], span.texts(value))));
  const limitIndex = values.findLastIndex((value) => value <= limit);
  const findings = findingsOf(scenario, values, results as [Result, ...Result[]], limitIndex, axis === LOAD);
  return { findings, results };
}

function clusterShortageAtFirstMiss(tested: SearchRuns): string | undefined {
  const load = tested.values.find((value) => tested.breaks(value));
  return load === undefined ? undefined : clusterShortageIn(tested.replications(load)).clusterShortage;
}

/**
 * The components behind the first missed budget, in the nearest run beyond the limit that misses it. The seed matters: in a run that
 * meets the budget, another component may be the busiest.
 */
async function bottlenecksOf(
  { trials }: SearchContext,
  { tested, limit, firstMissedBudget }: FinishedSearch,
): Promise<Bottleneck[]> {
  const budget = tested.binding.find(({ id }) => id === firstMissedBudget);
  if (budget === undefined) return [];
  for (const load of tested.values.filter((value) => value > limit)) {
    const runs = tested.replications(load);
    const excessOfRun = (index: number) => tested.ofSeed(budget, load, index).plain;
    const worstIndex = greatest(range(runs.length), excessOfRun) ?? 0;
    // The result of the first seed is at hand, while another seed needs a new run.
    const run = runs[excessOfRun(0) > 0 ? 0 : worstIndex];
    if (run !== undefined && excessOfRun(worstIndex) > 0) {
      const overrides = overridesOf([LOAD], tested.span.texts(load));
      const result = await trials.on([], [run.seed]).result(overrides);
      return bottlenecksOfMiss(trials.scenarioAt(overrides) as Scenario, result, budget.id);
    }
  }
  return [];
}

function plannedTrafficOf({ plan }: SearchContext, today: System["own"]): System["plan"] {
  if (plan === undefined) return null;
  const load = plan(today);
  return { load: rounded(load), perSecond: rounded((today.perSecond * load) / today.load) };
}

/** The warning that a check would give at the safe value, although all budgets are met. */
function caveatOf(
  scenario: Scenario,
  { tested, safeValue, isProven }: FinishedSearch,
  results: readonly Result[],
): System["caveat"] {
  if (safeValue === undefined) return undefined;
  const runs = tested.replications(safeValue);
  const result = results[tested.values.indexOf(safeValue)];
  return caveatAt(scenario, result, runs, isProven ? replacedCaveat(runs) : undefined);
}

/** Whether every tested value of a key misses a budget, but one run without the scenario's faults meets all. */
async function areFaultsToBlame(context: SearchContext, { axis, tested }: FinishedSearch): Promise<boolean> {
  const isAlwaysMissed = tested.values.every((value) => tested.broken(value).length > 0);
  if (axis === LOAD || !isAlwaysMissed || runsLeft(context, tested) <= 0) return false;
  const { trials } = context;
  const runWithoutFaults = await tryOnce(
    context,
    faultlessOverrides(trials.scenarioAt([]), trials.setup.window),
  );
  return runWithoutFaults.holds;
}

/** If the search varied a count, such as servers: today's count, and the cost of one more. */
function variedCountOf({ trials }: SearchContext, { axis, tested }: FinishedSearch): System["varied"] {
  if (nounAt(axis) === undefined) return undefined;
  const today = countAt(trials.scenarioAt([]), axis);
  const { span } = tested;
  const costAt = (count: number) => billOf(trials.scenarioAt(overridesOf([axis], span.texts(count))))?.total;
  const lowestCost = costAt(span.low);
  const highestCost = costAt(span.last);
  if (today <= 0) return undefined;
  if (lowestCost === undefined || highestCost === undefined) return { today, each: null };
  const unitCost = (highestCost - lowestCost) / (span.last - span.low);
  return { today, each: unitCost > 0 ? rounded(unitCost) : null };
}

/** The number at a key of the scenario, summed over regions and data centres. */
function countAt(scenario: AnyScenario, key: string): number {
  let places = placesAt(scenario, key);
  if (places.length === 0) {
    // The key may name an element of a list by its id: "stations.web.servers".
    const [list, id, ...rest] = key.split(".");
    places = placesAt(scenario, [list, "*", ...rest].join("."), id);
  }
  return places.reduce((sum, { value }) => sum + value, 0);
}

/** For each tested value: the share of requests that got a response, and the peak utilisation of each component. */
function metricsByValue(
  findings: SystemFindings,
  tested: SearchRuns,
  components: readonly SystemPart[],
): System["loads"] {
  return findings.tried.map(({ load, utilisations, parts }, index) => {
    const answered = findings.answered?.[index] ?? answeredIn(tested.replications(load));
    const busy = components.map(({ name }) => {
      const utilisation = utilisations?.get(name) ?? parts.get(name)?.busy;
      return utilisation === undefined ? null : rounded(utilisation);
    });
    return { answered: rounded(answered), busy };
  });
}

/** The utilisations at today's load and at the safe load, as far as these were tested. */
function utilisationsOf(
  scenario: Scenario,
  { tested, safeValue }: FinishedSearch,
  { findings, results }: Observations,
): System["components"] {
  const resultAt = (load: number) => results[tested.values.findIndex((value) => isSameLoad(value, load))];
  const utilisations: System["components"] = {};
  const todaysResult = resultAt(findings.own.load);
  if (todaysResult) utilisations.today = componentLoads(scenario, todaysResult);
  if (safeValue === undefined) return utilisations;
  const safeResult = resultAt(safeValue);
  if (safeResult) utilisations.limit = { load: safeValue, components: componentLoads(scenario, safeResult) };
  return utilisations;
}

/** A system for the planned or current load, or else one that relieves the next bottleneck. */
async function largerSystemOf(
  context: SearchContext,
  { tested, limit, peakWindow }: FinishedSearch,
  findings: SystemFindings,
  { plan, own, parts }: System,
): Promise<System["larger"]> {
  const { trials } = context;
  const wantedLoad = (plan ?? own).load;
  // A capacity plan finds its own sizes. Labs get no plan.
  const hasCapacityPlan = plan !== null && architectureOf(trials.scenarioAt([])) !== undefined;
  if (hasCapacityPlan && wantedLoad > limit) return null;
  const peakContext = peakWindow ? { ...context, trials: trialsIn(trials, peakWindow) } : context;
  // One run is kept for the loss of a data centre.
  return largerFor(peakContext, findings, parts, limit, wantedLoad, runsLeft(context, tested) - 1);
}

const runsLeft = ({ runsMax }: SearchContext, tested: SearchRuns): number =>
  runsMax + tested.spareRuns - tested.runs;

const rounded = (value: number): number => roundFigure(value, "figure");
