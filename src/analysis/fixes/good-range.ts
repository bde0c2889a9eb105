import { greatest } from "d3-array";
import { callId, unqualified } from "../../result/component-id.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { NumberParameter } from "../../scenario/reasoning/parameters/dials.ts";
import { SEEDS } from "../search/base-run.ts";
import type { Screen } from "../search/coarse-scale.ts";
import { withManySeeds } from "../search/doubts.ts";
import { findBoundary } from "../search/limit/boundary.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";
import { type Aim, isGoodValue, type RangeSearch } from "./good-value.ts";
import { worsensQuietDay } from "./quiet-day.ts";

/** Precision of a range's ends, as a factor. */
const BRACKET_RATIO_MAX = 1.1;
/** Further factors on the outermost sample, if that is still good. */
const OUTER_FACTORS = [4, 32];
/** A range without an upper end has no middle. The advised value is this many times its lower end. */
const ABOVE_END_FACTOR = 1.5;
/** How often an end is moved inwards if it is not confirmed, each time twice as far. */
const STEPS_MAX = 5;
/** A value is far better than the current one if it avoids more than this share of the errors. */
const FAR_BETTER_SHARE = 1 / 4;

/** A coarse run with one setting multiplied by a factor. */
export interface Sample {
  readonly setting: NumberParameter;
  readonly factor: number;
  readonly outcome: TrialOutcome;
  readonly isAdvisable: boolean;
}

/** Values of a setting that meet the most goals. */
export interface Range {
  /** The setting. */
  readonly dial: NumberParameter;
  /** Undefined if the range has no end in this direction. */
  readonly from: Value | undefined;
  readonly to: Value | undefined;
  /** Whether the current value is in the range. */
  readonly isGood: boolean;
  /** A run with a value from the middle of the range, if the current value is outside. */
  readonly better: Value | undefined;
  /** Whether a circuit breaker never opens with the better value. */
  readonly isSwitchedOff?: boolean;
}

/** A value of a setting, and its runs with several seeds at the scenario's own scale. */
interface Value {
  readonly factor: number;
  readonly text: string;
  readonly overrides: Overrides;
  readonly outcome: TrialOutcome;
}

/** Neighbouring samples that are all good: a range whose ends are not yet exact. Its numbers are factors on the current value. */
interface Span {
  readonly lowest: Sample;
  readonly highest: Sample;
  readonly middle: number;
  /** The next samples outside the span, if there are any. */
  readonly below: Sample | undefined;
  readonly above: Sample | undefined;
  readonly hasCurrentValue: boolean;
}

type Verdict =
  | { readonly kind: "span"; readonly span: Span; readonly better: Value | undefined }
  /** These goals are out of reach, but there may be a range for the others. */
  | { readonly kind: "unreachable"; readonly goals: readonly string[] }
  | { readonly kind: "noRange" };

/**
 * The range of good values of one setting. It aims at the most goals that any sample meets, and gives up goals until some neighbouring samples are
 * good. Then it finds the exact ends. Undefined if every value is good, or none.
 */
export async function rangeOf(
  search: RangeSearch,
  setting: NumberParameter,
  samples: readonly Sample[],
  isRetry: boolean,
): Promise<Range | undefined> {
  // If a goal is at its limit, chance would decide the ends of its range.
  const ignoredGoals = [...search.marginalGoals];
  for (;;) {
    const goals = mostGoalsMet(search.screen, samples, ignoredGoals);
    if (goals.length === 0) return undefined;
    const aim = { setting, goals, coversAllGoals: goals.length >= search.unchanged.readings.size };
    const verdict = await verdictOn(search, aim, samples);
    if (verdict.kind === "noRange") return undefined;
    if (verdict.kind === "span") return exactRange(search, aim, verdict, isRetry);
    ignoredGoals.push(...verdict.goals);
  }
}

/** The largest set of goals that an advisable value meets. The current value wins a tie. */
function mostGoalsMet(screen: Screen, samples: readonly Sample[], ignoredGoals: readonly string[]): string[] {
  const outcomes = samples.filter(({ isAdvisable }) => isAdvisable).map(({ outcome }) => outcome);
  const goalSets = [screen.as, ...outcomes].map((outcome) =>
    goalsMetIn(screen, outcome).filter((goal) => !ignoredGoals.includes(goal)),
  );
  return greatest(goalSets, (goals) => goals.length) ?? [];
}

/** The goals that a run meets, among those that the coarse scale can judge. */
export const goalsMetIn = (screen: Screen, outcome: TrialOutcome): string[] =>
  screen.goals.filter((goal) => outcome.stateOf(goal) === "kept");

/** Decides whether the samples show a range for this aim. If the current value is outside, it confirms the middle with other seeds. */
async function verdictOn(search: RangeSearch, aim: Aim, samples: readonly Sample[]): Promise<Verdict> {
  const { unchanged, screen, saving } = search;
  // A short timeout may meet a goal on latency at too high a price, and a long one a goal on availability.
  const gainedGoals = aim.goals.filter((goal) => screen.as.stateOf(goal) !== "kept");
  const withoutGains: Verdict =
    gainedGoals.length === 0 ? { kind: "noRange" } : { kind: "unreachable", goals: gainedGoals };

  const span = longestGoodSpan(search, aim, samples);
  if (span === undefined) return withoutGains;
  const isEveryValueGood = span.below === undefined && span.above === undefined;
  if (isEveryValueGood) return { kind: "noRange" };

  if (span.hasCurrentValue) {
    if (!aim.coversAllGoals && excludesFarBetterValue(screen, span, samples)) return { kind: "noRange" };
    return saving === undefined ? { kind: "span", span, better: undefined } : withoutGains;
  }

  if (!span.lowest.isAdvisable) return { kind: "noRange" };
  if (saving !== undefined && !saving.some((goal) => aim.goals.includes(goal))) return withoutGains;
  const better = await runValue(search.trials, aim.setting, span.middle);
  const unconfirmedGoals = aim.goals.filter((goal) => better.outcome.stateOf(goal) !== "kept");
  if (unconfirmedGoals.length > 0) return { kind: "unreachable", goals: unconfirmedGoals };
  // Meeting goals by answering fewer requests is no improvement.
  const hasMoreErrors = reducedImpacts(better.outcome, unchanged).includes("unanswered");
  if (hasMoreErrors || !isGoodValue(search, aim, better.outcome)) return withoutGains;
  return { kind: "span", span, better };
}

/** Undefined if no sample is good. */
function longestGoodSpan(search: RangeSearch, aim: Aim, samples: readonly Sample[]): Span | undefined {
  const sorted = samples.toSorted((a, b) => a.factor - b.factor);
  const isGood = sorted.map(({ outcome }) => isGoodValue(search, aim, outcome));
  let longest = { start: 0, length: 0 };
  for (const start of sorted.keys()) {
    let length = 0;
    while (isGood[start + length]) length++;
    if (length > longest.length) longest = { start, length };
  }
  if (longest.length === 0) return undefined;

  const end = longest.start + longest.length;
  const lowest = sorted[longest.start] as Sample;
  const highest = sorted[end - 1] as Sample;
  return {
    lowest,
    highest,
    middle: Math.sqrt(lowest.factor * highest.factor),
    below: sorted[longest.start - 1],
    above: sorted[end],
    hasCurrentValue: lowest.factor <= 1 && highest.factor >= 1,
  };
}

/** A value that answers far more requests may miss a goal on latency. A range that excludes such a value would be bad advice. */
function excludesFarBetterValue(
  screen: Screen,
  { lowest, highest }: Span,
  samples: readonly Sample[],
): boolean {
  return samples.some(({ factor, outcome }) => {
    const isOutside = factor < lowest.factor || factor > highest.factor;
    const ranToEnd = outcome.peopleBySeed.length > 0;
    return (
      isOutside && ranToEnd && reducedImpacts(screen.as, outcome, FAR_BETTER_SHARE).includes("unanswered")
    );
  });
}

/** Finds the ends of a span, and the value to advise. */
async function exactRange(
  search: RangeSearch,
  aim: Aim,
  { span, better }: Extract<Verdict, { kind: "span" }>,
  isRetry: boolean,
): Promise<Range> {
  const { trials } = search;
  const { setting } = aim;
  const from = await confirmedEnd(search, aim, span, DOWN);
  let to = await confirmedEnd(search, aim, span, UP);
  // "Or more" would recommend any number of retries.
  if (to === undefined && isRetry && span.hasCurrentValue) to = await runValue(trials, setting, 1);

  let advised = better;
  const isOpenAbove = span.lowest.factor > 1 && from !== undefined && to === undefined;
  if (isOpenAbove && ABOVE_END_FACTOR * from.factor < span.middle) {
    const modestValue = await runValue(trials, setting, ABOVE_END_FACTOR * from.factor);
    if (isGoodValue(search, aim, modestValue.outcome)) advised = modestValue;
  }
  const isSwitchedOff = advised !== undefined && (await isBreakerAlwaysClosed(trials, setting, advised));
  return { dial: setting, from, to, isGood: span.hasCurrentValue, better: advised, isSwitchedOff };
}

/** A direction from the middle of a span, as an exponent: the factor at a distance is `middle * distance ** direction`. */
type Direction = typeof UP | typeof DOWN;
const UP = 1;
const DOWN = -1;

/**
 * One end of a range: found by bisection at the coarse scale, then moved inwards until other seeds confirm it at the scenario's own scale.
 * Undefined if all values in this direction are good.
 */
async function confirmedEnd(
  search: RangeSearch,
  aim: Aim,
  span: Span,
  direction: Direction,
): Promise<Value | undefined> {
  const { trials, screen, until } = search;
  const factorAt = (distance: number) => span.middle * distance ** direction;
  const isGoodAt = async (distance: number) => {
    const overrides = overridesAt(aim.setting, factorAt(distance)) ?? [];
    return isGoodValue(search, aim, await trials.runOne({ overrides, k: screen.k, seeds: 1, until }));
  };
  const distances = factorsAroundEnd(span, direction)
    .filter((factor) => trials.isValid(overridesAt(aim.setting, factor) ?? []))
    .map((factor) => (factor / span.middle) ** direction);
  const boundary = await findBoundary(true, isGoodAt, { up: distances, down: [], close: BRACKET_RATIO_MAX });
  if (boundary.fails === null) return undefined;

  let distance = boundary.holds ?? 1;
  for (let step = 0; step < STEPS_MAX; step++) {
    const factor = factorAt(distance);
    const wouldExcludeCurrentValue = span.hasCurrentValue && factor ** direction < 1;
    if (wouldExcludeCurrentValue) break;
    const value = await runValue(trials, aim.setting, factor);
    if (await isSafeEnd(search, aim, value)) return value;
    distance = Math.max(1, distance / BRACKET_RATIO_MAX ** (2 ** step));
  }
  return runValue(trials, aim.setting, span.hasCurrentValue ? 1 : span.middle);
}

/** The factor of the last good sample in a direction, and the factors to try beyond it. */
function factorsAroundEnd(span: Span, direction: Direction): number[] {
  const lastGood = direction === UP ? span.highest : span.lowest;
  const firstBad = direction === UP ? span.above : span.below;
  if (firstBad !== undefined) return [lastGood.factor, firstBad.factor];
  return [lastGood.factor, ...OUTER_FACTORS.map((times) => lastGood.factor * times ** direction)];
}

async function isSafeEnd(search: RangeSearch, aim: Aim, { overrides, outcome }: Value): Promise<boolean> {
  if (!isGoodValue(search, aim, outcome)) return false;
  // A goal that a fault misses anyway hides the drawback of a value on all other days.
  if (!aim.coversAllGoals && (await worsensQuietDay(search, overrides, search.screen.k))) return false;
  // With blocked threads, a saturated component or retries, a few of many runs may collapse.
  const mayCollapse = outcome.hasCaveat || outcome.replications.some(({ isRetrying }) => isRetrying);
  return (
    !mayCollapse || isGoodValue(search, aim, await withManySeeds(search.trials, search.unchanged, outcome))
  );
}

/** Whether the setting belongs to a circuit breaker that never opens with this value. */
async function isBreakerAlwaysClosed(
  trials: Trials,
  { path }: NumberParameter,
  { overrides }: Value,
): Promise<boolean> {
  const [, caller, callee] = /^services\.([^.]+)\.calls\.([^.]+)\.breaker\./.exec(path) ?? [];
  if (caller === undefined || callee === undefined) return false;
  const { timeline } = await trials.result(overrides);
  return !timeline.some(
    ({ kind, part }) => kind === "breaker" && unqualified(part) === callId(caller, callee),
  );
}

async function runValue(trials: Trials, setting: NumberParameter, factor: number): Promise<Value> {
  const overrides = overridesAt(setting, factor) ?? [];
  const outcome = await trials.runOne({ overrides, k: trials.setup.window.k, seeds: SEEDS });
  return { factor, text: setting.times(factor)?.text ?? setting.text, overrides, outcome };
}

/** Overrides that multiply a setting by a factor; empty for the current value, undefined if there is no such value. */
export const overridesAt = (setting: NumberParameter, factor: number): Overrides | undefined =>
  Math.abs(factor - 1) < 1e-9 ? [] : setting.times(factor)?.overrides;
