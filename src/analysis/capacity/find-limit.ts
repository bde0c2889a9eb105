import { sort } from "d3-array";
import { sharesOfLimit } from "../../findings/capacity/budget-used.ts";
import { atText } from "../../findings/capacity/search-words.ts";
import { nounAt } from "../../findings/capacity/size-words.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import {
  CAPACITY_FORMAT,
  CAPACITY_VERSION,
  type CapacityBudget,
  type CapacityResult,
  type Place,
} from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { busyText, neededScale } from "../../result/figures/busy-components.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { overloadsOf } from "../../run/settling/overload.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Range } from "../../scenario/units/range.ts";
import { SHORT_EVENTS } from "../check/decide.ts";
import { crossing, isExcessKnown, isMeasured } from "../experiment/excess.ts";
import type { Bracket } from "../search/limit/bracket.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { answerAssumptions } from "./answer-assumptions.ts";
import { fittingRange } from "./fitting-range.ts";
import { type LoadRange, usualLoads } from "./load-range.ts";
import { checkAt } from "./proof.ts";
import { breaksBetween, type Found, RUNS_MIN, search, searchInside } from "./search.ts";
import { RUNS_BESIDE, systemOf } from "./system.ts";
import { unlessTooCoarse } from "./too-coarse.ts";
import {
  type Note,
  overloads,
  replicationsAtPoints,
  type SearchContext,
  tableOf,
  tellKnown,
} from "./trying.ts";

/** A limit is unknown if the upper end of its interval is more than this multiple of the lower end. */
const VAGUE = 1.3;

/**
 * Searches a range of one key, and returns the answer as a document.
 *
 * @param endSeeds number of seeds that have to agree that both ends of the range pass, or that both fail
 * @param known earlier runs at values of the range
 */
export async function findLimit(
  axis: string,
  range: Range,
  searching: SearchContext,
  endSeeds?: number,
  known?: LoadRange,
): Promise<CapacityResult> {
  const { limits, runsMax, trials } = searching;
  const isArchitecture = architectureOf(trials.scenarioAt([])) !== undefined;
  const overridesAt = (x: number) => overridesOf([axis], [range.text(x)]);
  const scenarioAt = (x: number) => architectureOf(trials.scenarioAt(overridesAt(x))) as Scenario;
  const { range: fitting, bound } =
    isArchitecture && axis !== LOAD ? fittingRange(range, scenarioAt) : { range };
  const span = new SearchAxis(fitting);
  const most = axis === LOAD ? Math.max(RUNS_MIN, runsMax - RUNS_BESIDE) : runsMax;
  // Runs may be worth a guess, and yet so short that a check demands all its seeds.
  const guessed = known?.guess && known.tested.replications(known.guess.good);
  const hasSpareRuns = guessed === undefined || guessed.some(({ events }) => events < SHORT_EVENTS);
  const tested: SearchRuns = new SearchRuns(
    span,
    limits,
    most,
    (wanted) => {
      tellKnown(searching, axis, tested);
      return replicationsAtPoints(searching, [axis], wanted);
    },
    known?.tested,
    hasSpareRuns ? searching.spareRuns : 0,
  );
  const usual = axis === LOAD ? usualLoads(trials.scenarioAt([]), searching.plan) : undefined;
  const bracketed = await search(tested, endSeeds, known?.guess, usual && sort([usual.own, usual.planned]));
  // A run in which a light component was busy has wrong metrics, so it sets no limit.
  const busy = neededScale(upToFirstMiss(tested, bracketed.bracket).flatMap((x) => tested.replications(x)));
  const searched: Found = busy
    ? { status: "no data", notes: [{ text: `today's limit is unknown, because ${busyText(busy)}` }] }
    : bracketed;
  const inside = searched.status === "none holds" && axis !== LOAD ? await searchInside(tested) : undefined;
  const least =
    searched.status === "all hold" && isArchitecture && nounAt(axis) !== undefined
      ? await provenLeast(tested, (x) => trials.isValid(overridesAt(x)))
      : undefined;
  if (isArchitecture && nounAt(axis) !== undefined) await runEachSize(tested);
  const isOverloaded = (x: number) => overloadsOf(trials.scenarioAt(overridesAt(x))).length > 0;
  const found =
    searched.bracket === undefined
      ? searched
      : { ...searched, bracket: limitBelowOverload(span, searched.bracket, isOverloaded) };
  const { status, notes } = found;
  const proven = found.proven ?? least;
  if (axis === LOAD && isArchitecture && found.bracket !== undefined && known?.guess === undefined)
    await runBeyondLimit(tested, found.bracket);
  const table = await tableOf(searching, [axis], tested, tested.values);
  const answer =
    proven?.x ??
    found.bracket?.good ??
    (status !== "all hold" ? undefined : axis === LOAD ? span.last : span.low);
  const first = found.bracket && firstSeen(tested, table, found.bracket);
  const system = await systemOf(searching, {
    axis,
    tested,
    table,
    peakWindow: known?.guess?.window,
    limit: found.bracket?.at ?? (status === "none holds" ? span.low : span.last),
    isFound: found.bracket !== undefined && found.bracket.high <= VAGUE * found.bracket.low,
    isProven: proven !== undefined,
    safeValue: answer,
    firstMissedBudget: first,
  });
  const broken = found.bracket === undefined ? [] : brokenBefore(tested, found.bracket);
  const isGrowing = found.bracket !== undefined && isMissedOnlyLater(tested, table, found.bracket);
  // No budget is missed then, and the answer already says what the cluster lacks.
  const isOfCluster = isGrowing && system?.clusterShortage !== undefined;
  const budgets = budgetsOf(tested, found, broken, first);
  const next = budgets.find(({ id, breaks }) => breaks !== null && id !== first && !broken.includes(id));
  const limit = limitOf(span, found.bracket);
  const recommended = isArchitecture
    ? recommendedOverrides(axis, (limit.limit?.at ?? placeOf(span, span.low)).text, status, system)
    : undefined;
  const assumes = answerAssumptions(
    recommended && architectureOf(trials.scenarioAt(recommended)),
    answer === undefined ? [] : tested.replications(answer),
  );
  const missed =
    axis === LOAD && proven ? tested.values.find((x) => x > proven.x && tested.breaks(x)) : undefined;
  const result: CapacityResult = {
    format: CAPACITY_FORMAT,
    version: CAPACITY_VERSION,
    axis,
    from: placeOf(span, span.low),
    to: placeOf(span, span.last),
    ...(bound !== undefined && { bound }),
    ...(assumes !== undefined && { assumes }),
    status,
    ...(least !== undefined && { isLeast: true as const }),
    ...limit,
    ...(found.gap !== undefined && { gap: placeOf(span, found.gap) }),
    ...(inside !== undefined && { inside: placeOf(span, inside) }),
    proven: proven === undefined ? null : { at: placeOf(span, proven.x), seeds: proven.seeds },
    ...(missed !== undefined && { missed: placeOf(span, missed) }),
    first: isOfCluster ? null : (first ?? null),
    ...(isGrowing && !isOfCluster && { isGrowing }),
    next: next?.id ?? null,
    budgets,
    runs: tested.runs,
    notes: [
      ...[
        ...notes,
        ...(isOfCluster || busy ? [] : overloads(tested, upToFirstMiss(tested, found.bracket))),
      ].map((note) => withUnit(note, axis, system)),
      ...(broken.length > 0
        ? [`the search ignores budgets that only warn. Missed before the limit: ${goalsText(broken)}`]
        : []),
    ],
    ...(system && { system }),
    values: tested.values,
    tested: table,
  };
  const { text } =
    theLimit(result) ?? ((status === "all hold") === (axis === LOAD) ? result.to : result.from);
  return unlessTooCoarse(result, trials.scenarioAt(overridesOf([axis], [text])), trials.setup, busy);
}

/** The tested values from the passing end to the first miss. What happens beyond it changes no answer. */
function upToFirstMiss({ values }: SearchRuns, bracket: Bracket | undefined): number[] {
  if (bracket === undefined) return values;
  const { good, bad } = bracket;
  return bad < good ? values.filter((x) => x >= bad).reverse() : values.filter((x) => x <= bad);
}

/** The search knows its values only as numbers: "at 140 requests a second," for "at 2". */
const withUnit = ({ at, text }: Note, axis: string, system: System | undefined): string =>
  at === undefined ? text : `${atText({ axis, system }, { text: at, number: Number(at) })}, ${text}`;

/** Up to this many sizes, each is run, so that the answer can say what it would mean. */
const SIZES_MAX = 6;

/** Runs the sizes that the search skipped, if there are few. */
async function runEachSize(tested: SearchRuns): Promise<void> {
  const { low, last, grain } = tested.span;
  if (grain === undefined || (last - low) / grain >= SIZES_MAX) return;
  const sizes = Array.from({ length: Math.round((last - low) / grain) + 1 }, (_, i) => low + i * grain);
  const missing = sizes.filter((x) => !tested.values.includes(x));
  if (missing.length > 0 && tested.affords(missing, 1)) await tested.test(missing, 1);
}

/** The smallest size of a range, if it passes a check, and if the scenario accepts no smaller one: no server is no answer. */
async function provenLeast(tested: SearchRuns, isValid: (x: number) => boolean): Promise<Found["proven"]> {
  const { low, grain = 1 } = tested.span;
  const proof = isValid(low - grain) ? undefined : await checkAt(tested, low);
  return proof?.passes ? { x: low, seeds: proof.seeds } : undefined;
}

/** The overrides of the layout that an answer recommends; undefined if it recommends none. */
function recommendedOverrides(
  axis: string,
  text: string,
  status: CapacityResult["status"],
  system: System | undefined,
): Overrides | undefined {
  if (axis === LOAD) return system?.larger?.sets;
  const hasAnswer = status === "found" || status === "all hold";
  return hasAnswer && nounAt(axis) !== undefined ? overridesOf([axis], [text]) : undefined;
}

/** A run at this many times the limit shows whether few requests are affected there, or all. The search may have done one nearby. */
const [BEYOND, NEARBY] = [1.1, [1.05, 1.25]] as const;

async function runBeyondLimit(tested: SearchRuns, { at }: Bracket): Promise<void> {
  if (tested.values.some((x) => x >= NEARBY[0] * at && x <= NEARBY[1] * at)) return;
  const x = Number((BEYOND * at).toPrecision(4));
  if (tested.affords([x], 1)) await tested.test([x], 1);
}

/** The goal that is missed first. An overload breaks several at once: then it is the goal whose figure is farthest beyond its limit. */
function firstSeen(tested: SearchRuns, table: SweepResult, { first, bad }: Bracket): string | undefined {
  const text = tested.span.text(bad);
  const beyond = tested.budgets.map((budget) => {
    const at = sharesOfLimit(table, budget).find((point) => point.text === text);
    return { id: budget.id, value: budget.severity === "error" ? (at?.value ?? 0) : 0 };
  });
  const most = beyond.reduce((a, b) => (b.value > a.value ? b : a), { id: "", value: 1 });
  const isSeen = beyond.some(({ id, value }) => id === first && value > 1);
  return isSeen || most.id === "" ? first : most.id;
}

/** Whether no figure is beyond its limit just beyond the limit, where goals count as missed because waits keep growing. */
const isMissedOnlyLater = (tested: SearchRuns, table: SweepResult, { bad }: Bracket): boolean =>
  overloads(tested, [bad]).length > 0 &&
  tested.budgets.every(
    (budget) =>
      budget.severity === "warn" ||
      sharesOfLimit(table, budget).some(({ text, value }) => text === tested.span.text(bad) && value <= 1),
  );

function limitOf(span: SearchAxis, bracket: Bracket | undefined): Pick<CapacityResult, "find" | "limit"> {
  if (bracket === undefined) return { find: null, limit: null };
  const { good, bad, at, low, high } = bracket;
  const end = good < bad ? span.low : span.last;
  // On a grid, the limit is a value that meets all budgets, so it cannot be the failing value itself.
  const inside = (x: number) => (x === bad ? x + Math.sign(good - bad) * (span.grain ?? 0) : x);
  const place = (x: number) => placeOf(span, span.towards(inside(x), end));
  return {
    find: good < bad ? "largest" : "smallest",
    limit: { at: place(at), low: place(low), high: place(high) },
  };
}

function placeOf(span: SearchAxis, x: number): Place {
  return { number: x, text: span.text(x) };
}

/** Budgets of severity `warn` that fail although all required budgets are still met. */
export function brokenBefore(tested: SearchRuns, { good, bad, at }: Bracket): string[] {
  const way = Math.sign(bad - good);
  const warnings = tested.judged.filter(({ limit }) => limit.severity === "warn");
  const broken = warnings.filter((warning) => {
    const before = tested.reading(warning, good);
    const beyond = tested.reading(warning, bad);
    if (before.excess.plain > 0) return isExcessKnown(before.excess);
    return isMeasured(before, beyond) && beyond.excess.plain > 0 && way * crossing(before, beyond) < way * at;
  });
  return broken.map(({ id }) => id);
}

/** The budgets in the order in which they fail, from the passing end of the range; budgets that never fail come last. */
function budgetsOf(
  tested: SearchRuns,
  { bracket }: Found,
  broken: readonly string[],
  firstId: string | undefined,
): CapacityBudget[] {
  const { span } = tested;
  const way = bracket === undefined ? 1 : Math.sign(bracket.bad - bracket.good);
  const [from, to] = way > 0 ? [span.low, span.last] : [span.last, span.low];
  const breaksAt = (x: number) =>
    placeOf(span, span.grain === undefined ? span.snap(x) : span.towards(x, to));
  const ordered = tested.budgets.map((budget) => {
    const { id } = budget;
    const first = id === firstId ? bracket : undefined;
    // A budget that is met at the limit fails beyond it, even if a single seed failed earlier.
    const since = bracket === undefined || broken.includes(id) ? from : bracket.good;
    const interval = breaksBetween(tested, id, since, to) ?? first;
    const at = first?.at ?? interval?.at;
    return {
      ...budget,
      breaks: at === undefined ? null : breaksAt(at),
      between:
        interval === undefined
          ? null
          : ([interval.good, interval.bad].map((x) => placeOf(span, x)) as [Place, Place]),
      order: at === undefined ? Number.POSITIVE_INFINITY : way * at,
    };
  });
  return ordered
    .sort((a, b) => (a.id === firstId ? -1 : b.id === firstId ? 1 : a.order - b.order))
    .map(({ order: _, ...budget }) => budget);
}

/**
 * Keeps the limit below the load that overloads a part. That load follows from the scenario, without a run.
 *
 * @param isOverloaded whether the scenario is overloaded at a value
 */
function limitBelowOverload(
  span: SearchAxis,
  bracket: Bracket,
  isOverloaded: (x: number) => boolean,
): Bracket {
  const { good, bad } = bracket;
  if (!isOverloaded(bad) || isOverloaded(good)) return bracket;
  let stable = good;
  let full = bad;
  for (;;) {
    const middle = span.snap((stable + full) / 2);
    if (middle === stable || middle === full) break;
    if (isOverloaded(middle)) full = middle;
    else stable = middle;
  }
  const isBeyond = (x: number) => (x - full) * Math.sign(bad - good) >= 0;
  const belowOverload = (x: number) => (isBeyond(x) ? full : x);
  const at = isBeyond(bracket.at) ? (good + full) / 2 : bracket.at;
  return { ...bracket, at, low: belowOverload(bracket.low), high: belowOverload(bracket.high) };
}
