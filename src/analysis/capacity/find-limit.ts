import { sort } from "d3-array";
import { atText } from "../../findings/capacity/search-words.ts";
import { nounAt } from "../../findings/capacity/size-words.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import {
  CAPACITY_FORMAT,
  CAPACITY_VERSION,
  type CapacityResult,
} from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import type { Overrides } from "../../result/override-path.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { overloadsOf } from "../../run/settling/overload.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Range } from "../../scenario/units/range.ts";
import { SHORT_EVENTS } from "../check/decide.ts";
import type { Window } from "../execute/task.ts";
import type { Bracket } from "../search/limit/bracket.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { answerAssumptions } from "./answer-assumptions.ts";
import { type BudgetOrder, budgetOrderOf, placeOf } from "./budget-order.ts";
import { excludeValues, searchWithGate } from "./exclusions.ts";
import { fittingRange } from "./fitting-range.ts";
import type { Guess } from "./guess-limit.ts";
import { type LoadRange, usualLoads } from "./load-range.ts";
import { checkAt } from "./proof.ts";
import { type Found, firstMissedAfter, RUNS_MIN, search, searchInside } from "./search.ts";
import { RUNS_BESIDE, systemOf } from "./system.ts";
import { unlessTooCoarse } from "./too-coarse.ts";
import {
  confirmWithChecks,
  estimateNotes,
  overloads,
  refutationNotes,
  replicationsAtPoints,
  type SearchContext,
  tableOf,
  tellKnown,
} from "./trying.ts";

/** A limit is too vague to name its bottleneck if the upper end of its interval is more than this multiple of the lower end. */
const INTERVAL_RATIO_MAX = 1.3;
/** If a range has at most this many sizes, each is run, so that the report can compare them all. */
const SIZES_MAX = 6;
/** Factor on the limit for one more run, which shows whether few requests are affected there, or all. */
const BEYOND_LIMIT = 1.1;
/** A run between these factors on the limit shows that, too. */
const NEAR_BEYOND_LIMIT = { low: 1.05, high: 1.25 };

/** One key that is varied, and the runs at its values. */
interface LimitSearch {
  readonly axis: string;
  readonly tested: SearchRuns;
  readonly context: SearchContext;
}

/** What all runs of a search have shown. */
interface Outcome extends Found {
  /** A value that meets all budgets, although both ends of the range miss some. */
  readonly inside?: number | undefined;
  /** Whether `proven` is the smallest size that the scenario accepts. */
  readonly isLeast?: true;
}

/** A search that has ended. */
export interface Searched extends LimitSearch {
  readonly outcome: Outcome;
  /** Why the range was cut, if it was. */
  readonly bound: string | undefined;
  /** The period of the run that was enough to find the limit. */
  readonly peakWindow: Window | undefined;
}

/**
 * Searches a range of one key (`axis`) for the value at which the first budget is missed.
 *
 * @param endSeeds number of seeds that have to agree that both ends of the range pass, or that both fail
 * @param known earlier runs at values of the range
 */
export async function searchRange(
  axis: string,
  range: Range,
  context: SearchContext,
  endSeeds?: number,
  known?: LoadRange,
): Promise<Searched> {
  const { trials } = context;
  const architectureAt = (value: number) =>
    trials.scenarioAt(overridesOf([axis], [range.text(value)])) as Scenario;
  // Beyond some number of servers, a database refuses their connections. The range ends there, and `bound` says so.
  const { range: usefulRange, bound } =
    isArchitecture(context) && axis !== LOAD ? fittingRange(range, architectureAt) : { range };
  const limitSearch = { axis, context, tested: searchRunsOf(axis, usefulRange, context, known) };
  const outcome = await outcomeOf(limitSearch, endSeeds, known?.guess);
  return { ...limitSearch, outcome, bound, peakWindow: known?.guess?.window };
}

/** Searches a range. An answer about another key than the load also passes the file's failure gate; a load has its limits after failures. */
export async function findLimit(
  axis: string,
  range: Range,
  context: SearchContext,
  endSeeds?: number,
  known?: LoadRange,
): Promise<CapacityResult> {
  const searchIn = (terms: SearchContext) => searchRange(axis, range, terms, endSeeds, known);
  return limitResultOf(
    await (axis === LOAD ? searchIn(context) : searchWithGate(context, searchIn, answersOf)),
  );
}

/** The values that the report calls enough. */
function answersOf(searched: Searched): Overrides[] {
  const { axis, context, tested, outcome } = searched;
  const { span } = tested;
  const namesBothEnds = outcome.status === "all hold" && !isSize(axis, context);
  const values = namesBothEnds ? [span.low, span.last] : [safeValueOf(searched, outcome) ?? outcome.inside];
  return values.filter((value) => value !== undefined).map((value) => overridesOf([axis], span.texts(value)));
}

/** The result that the command stores. It takes a few more runs, which show what sets the limit. */
export async function limitResultOf(searched: Searched): Promise<CapacityResult> {
  const { axis, context } = searched;
  const { trials } = context;
  const result = await resultOf(searched);
  // The scale must be fine enough for the value that the headline names.
  const isAboutUpperEnd = axis === LOAD ? result.status === "all hold" : result.status !== "all hold";
  const namedValue = theLimit(result) ?? (isAboutUpperEnd ? result.to : result.from);
  const namedScenario = trials.scenarioAt(overridesOf([axis], [namedValue.text]));
  return unlessTooCoarse(result, namedScenario, trials.setup);
}

function searchRunsOf(
  axis: string,
  range: Range,
  context: SearchContext,
  known: LoadRange | undefined,
): SearchRuns {
  // A search for the load keeps a few runs for `systemOf`.
  const runsMax = axis === LOAD ? Math.max(RUNS_MIN, context.runsMax - RUNS_BESIDE) : context.runsMax;
  // A guess makes spare runs unnecessary, unless runs are so short that a check demands all its seeds.
  const runsAtGuess = known?.guess && known.tested.replications(known.guess.good);
  const needsSpareRuns = runsAtGuess === undefined || runsAtGuess.some(({ events }) => events < SHORT_EVENTS);
  const tested: SearchRuns = new SearchRuns(
    new SearchAxis(range),
    context.limits,
    runsMax,
    (points) => {
      tellKnown(context, axis, tested);
      return replicationsAtPoints(context, [axis], points);
    },
    known?.tested,
    needsSpareRuns ? context.spareRuns : 0,
  );
  confirmWithChecks(tested, context, [axis]);
  excludeValues(tested, context, [axis]);
  return tested;
}

/** Runs the search, and then the further values that the report needs. */
async function outcomeOf(
  limitSearch: LimitSearch,
  endSeeds: number | undefined,
  guess: Guess | undefined,
): Promise<Outcome> {
  const { axis, tested, context } = limitSearch;
  const found = await search(tested, endSeeds, guess, axis === LOAD ? loadsToJudge(context) : []);
  const outcome = await reviewed(limitSearch, found);
  if (isSize(axis, context)) await runEachSize(tested);
  if (outcome.bracket === undefined) return outcome;

  const bracket = limitBelowOverload(limitSearch, outcome.bracket);
  if (axis === LOAD && isArchitecture(context) && guess === undefined)
    await runBeyondLimit(tested, bracket.at);
  return { ...outcome, bracket };
}

/** Today's load and the planned load, in ascending order. */
function loadsToJudge({ trials, plan }: SearchContext): number[] {
  const { own: todaysLoad, planned } = usualLoads(trials.scenarioAt([]), plan);
  return sort([todaysLoad, planned]);
}

/** If the range has no limit, looks for another value to name. */
async function reviewed({ axis, tested, context }: LimitSearch, found: Found): Promise<Outcome> {
  if (found.status === "none holds" && axis !== LOAD) return { ...found, inside: await searchInside(tested) };
  if (found.status !== "all hold" || !isSize(axis, context)) return found;

  // If the scenario accepts no smaller size, such as zero servers, the lower end is the minimum. It still has to pass a check.
  const { low, grain = 1 } = tested.span;
  if (context.trials.isValid(overridesOf([axis], tested.span.texts(low - grain)))) return found;
  const proof = await checkAt(tested, low);
  return proof?.passes ? { ...found, proven: { x: low, seeds: proof.seeds }, isLeast: true } : found;
}

/** Runs the sizes that the search skipped, if there are few. */
async function runEachSize(tested: SearchRuns): Promise<void> {
  const { low, last, grain } = tested.span;
  if (grain === undefined || (last - low) / grain >= SIZES_MAX) return;
  const sizes = Array.from({ length: Math.round((last - low) / grain) + 1 }, (_, i) => low + i * grain);
  const skippedSizes = sizes.filter((size) => !tested.values.includes(size));
  if (skippedSizes.length > 0 && tested.affords(skippedSizes, 1)) await tested.test(skippedSizes, 1);
}

async function runBeyondLimit(tested: SearchRuns, limit: number): Promise<void> {
  const { low, high } = NEAR_BEYOND_LIMIT;
  if (tested.values.some((load) => load >= low * limit && load <= high * limit)) return;
  const load = Number((BEYOND_LIMIT * limit).toPrecision(4));
  if (tested.affords([load], 1)) await tested.test([load], 1);
}

/** Keeps the estimate of the limit short of the first value that overloads a component. That value follows from the scenario, without a run. */
function limitBelowOverload({ axis, tested: { span }, context }: LimitSearch, bracket: Bracket): Bracket {
  const isOverloaded = (value: number) =>
    overloadsOf(context.trials.scenarioAt(overridesOf([axis], span.texts(value)))).length > 0;
  const { good, bad } = bracket;
  if (!isOverloaded(bad) || isOverloaded(good)) return bracket;

  let stableValue = good;
  let overloadedValue = bad;
  for (;;) {
    const middle = span.snap((stableValue + overloadedValue) / 2);
    if (middle === stableValue || middle === overloadedValue) break;
    if (isOverloaded(middle)) overloadedValue = middle;
    else stableValue = middle;
  }
  const reachesOverload = (value: number) => (value - overloadedValue) * Math.sign(bad - good) >= 0;
  const capped = (value: number) => (reachesOverload(value) ? overloadedValue : value);
  const at = reachesOverload(bracket.at) ? (good + overloadedValue) / 2 : bracket.at;
  return { ...bracket, at, low: capped(bracket.low), high: capped(bracket.high) };
}

async function resultOf(limitSearch: Searched): Promise<CapacityResult> {
  const { axis, tested, context, outcome, bound, peakWindow } = limitSearch;
  const { span } = tested;
  const { status, bracket, proven, gap, inside } = outcome;
  const table = await tableOf(context, [axis], tested, tested.values);
  const budgetOrder = budgetOrderOf(tested, table, bracket);
  const safeValue = safeValueOf(limitSearch, outcome);
  const system = await systemOf(context, {
    axis,
    tested,
    table,
    peakWindow,
    limit: bracket?.at ?? (status === "none holds" ? span.low : span.last),
    isFound: bracket !== undefined && bracket.high <= INTERVAL_RATIO_MAX * bracket.low,
    isProven: proven !== undefined,
    safeValue,
    firstMissedBudget: budgetOrder.first,
  });
  const { find, limit } = limitOf(span, bracket);
  const advisedScenario = advisedScenarioOf(limitSearch, status, limit, system);
  const missedLoad = axis === LOAD && proven ? firstMissedAfter(tested, proven.x) : undefined;
  // If only a lack of nodes or quota sets the limit, the report says so, and blames no budget.
  const isClusterLimit = budgetOrder.isGrowing && system?.clusterShortage !== undefined;
  const optionalPlace = (value: number | undefined) =>
    value === undefined ? undefined : placeOf(span, value);
  return withoutUndefined<CapacityResult>({
    format: CAPACITY_FORMAT,
    version: CAPACITY_VERSION,
    axis,
    from: placeOf(span, span.low),
    to: placeOf(span, span.last),
    bound,
    assumes: answerAssumptions(
      advisedScenario,
      safeValue === undefined ? [] : tested.replications(safeValue),
    ),
    status,
    isLeast: outcome.isLeast,
    find,
    limit,
    gap: optionalPlace(gap),
    inside: optionalPlace(inside),
    proven: proven ? { at: placeOf(span, proven.x), seeds: proven.seeds } : null,
    missed: optionalPlace(missedLoad),
    excluded: tested.excludedAmong(tested.values),
    first: isClusterLimit ? null : (budgetOrder.first ?? null),
    isGrowing: budgetOrder.isGrowing && !isClusterLimit ? true : undefined,
    next: budgetOrder.next ?? null,
    budgets: budgetOrder.budgets,
    runs: tested.runs,
    notes: notesOf(limitSearch, outcome, budgetOrder, system, isClusterLimit),
    system,
    values: tested.values,
    tested: table,
  });
}

/** The tested value that the report calls safe; undefined if there is none. */
function safeValueOf(
  { axis, tested: { span } }: LimitSearch,
  { status, proven, bracket }: Outcome,
): number | undefined {
  if (proven) return proven.x;
  if (bracket) return bracket.good;
  if (status !== "all hold") return undefined;
  return axis === LOAD ? span.last : span.low;
}

/** The limit and its interval, each rounded towards the end of the range that meets all budgets. */
function limitOf(span: SearchAxis, bracket: Bracket | undefined): Pick<CapacityResult, "find" | "limit"> {
  if (bracket === undefined) return { find: null, limit: null };
  const { good, bad, at, low, high } = bracket;
  const goodEnd = good < bad ? span.low : span.last;
  // With steps, such as whole servers, the limit is a value that meets all budgets. So it lies a step before the value that missed one.
  const stepBeforeBad = bad + Math.sign(good - bad) * (span.grain ?? 0);
  const rounded = (value: number) =>
    placeOf(span, span.towards(value === bad ? stepBeforeBad : value, goodEnd));
  return {
    find: good < bad ? "largest" : "smallest",
    limit: { at: rounded(at), low: rounded(low), high: rounded(high) },
  };
}

/** The architecture with the sizes that the result advises; undefined if it advises none. */
function advisedScenarioOf(
  { axis, tested: { span }, context }: LimitSearch,
  status: CapacityResult["status"],
  limit: CapacityResult["limit"],
  system: System | undefined,
): Scenario | undefined {
  const { trials } = context;
  if (axis === LOAD && system?.larger && isArchitecture(context))
    return trials.scenarioAt(system.larger.sets) as Scenario;
  if (!isSize(axis, context) || (status !== "found" && status !== "all hold")) return undefined;
  const size = limit?.at.text ?? span.text(span.low);
  return architectureOf(trials.scenarioAt(overridesOf([axis], [size])));
}

function notesOf(
  { axis, tested }: LimitSearch,
  outcome: Outcome,
  { earlyWarnings }: BudgetOrder,
  system: System | undefined,
  isClusterLimit: boolean,
): string[] {
  const ofCheck = outcome.proven
    ? estimateNotes(tested).map((text) => ({ at: undefined, text }))
    : refutationNotes(tested);
  const notes = [...outcome.notes, ...ofCheck];
  if (!isClusterLimit) notes.push(...overloads(tested, upToFirstMiss(tested, outcome.bracket)));
  if (earlyWarnings.length > 0)
    notes.push({
      text: `the search ignores budgets that only warn. Missed before the limit: ${goalsText(earlyWarnings)}`,
    });
  // A note names its value as a bare number, such as the load 2. The reader gets "at 140 requests/s".
  return notes.map(({ at, text }) =>
    at === undefined ? text : `${atText({ axis, system }, { text: at, number: Number(at) })}, ${text}`,
  );
}

/** The tested values from the end that meets all budgets to the first miss. Values beyond it do not change the result. */
function upToFirstMiss({ values }: SearchRuns, bracket: Bracket | undefined): number[] {
  if (bracket === undefined) return values;
  const { good, bad } = bracket;
  return bad < good
    ? values.filter((value) => value >= bad).reverse()
    : values.filter((value) => value <= bad);
}

const isArchitecture = ({ trials }: SearchContext): boolean =>
  architectureOf(trials.scenarioAt([])) !== undefined;

/** Whether a key counts components of an architecture, such as servers. */
const isSize = (axis: string, context: SearchContext): boolean =>
  isArchitecture(context) && nounAt(axis) !== undefined;
