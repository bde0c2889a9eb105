import { group, groups, least } from "d3-array";
import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import { callId, unqualified } from "../../result/component-id.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import type { Overrides } from "../../result/override-path.ts";
import { listText } from "../../result/text/listed.ts";
import { estimateLoad } from "../../scenario/flow/flow.ts";
import { type NumberParameter, numberParametersOf } from "../../scenario/parameters/dials.ts";
import { usualMs } from "../../scenario/patience.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { connectionDemands, exceedsLimit } from "../../scenario/services/connections.ts";
import { onlyBuffers } from "../changes/lacking.ts";
import { TOO_SHORT } from "../changes/settings/blocking-calls.ts";
import { SEEDS } from "../search/base-run.ts";
import { type Screen, screenOf } from "../search/coarse-scale.ts";
import { withManySeeds } from "../search/doubts.ts";
import { findBoundary } from "../search/limit/boundary.ts";
import { lossLimitsOf, withMissesOfRun } from "../search/losses.ts";
import { brokenGoals, reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";
import { worsensQuietDay } from "./quiet-day.ts";

/** Factors on the current value. */
const FACTORS = [1 / 8, 1 / 4, 1 / 2, 1, 2, 4, 8];
/** Precision of a range's ends, as a factor. */
const BRACKET_RATIO_MAX = 1.1;
/** Additional factors if a range extends beyond the values tried. */
const OUTER_FACTORS = [4, 32];
/** A goal has come nearer if its distance from the limit is at most this share of the former one. Smaller changes may be chance. */
const NEARER = 0.9;
/** While a goal is missed, a value in a range loses at most this many times as many requests as the current one. */
const WORSE = 1.5;
/** A value in a range takes a goal that is close to its limit at most this many times as far. */
const BEYOND = 1.25;
/** Factor between the lower end of a range without an upper end and the advised value. */
const ABOVE_END = 1.5;
/** How often an end is moved inwards if it is not confirmed, each time twice as far. */
const STEPS_MAX = 5;

/** Settings that operators can change at once, at no cost. */
const SETTINGS: readonly NumberParameter["role"][] = ["wait", "retry", "room", "breaker"];

/** Values of a setting that meet the most goals. */
export interface Range {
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

interface Value {
  readonly factor: number;
  readonly text: string;
  readonly overrides: Overrides;
  readonly outcome: TrialOutcome;
}

export interface Settings {
  readonly own: TrialOutcome;
  readonly screen: Screen;
  /** Settings that can break a goal, those with a bad current value first. */
  readonly ranges: readonly Range[];
  /** Values that meet missed goals, but are never advised: "client.retries=2". */
  readonly risky: readonly { readonly set: string; readonly goals: readonly string[] }[];
  /** Settings that decide no goal at any value tried. */
  readonly free: readonly NumberParameter[];
}

/** A finding for the risky values that meet the same goals, among these. */
export const riskyFindings = (risky: Settings["risky"], wanted: readonly string[]): AnswerFinding[] =>
  groups(risky, ({ goals }) => goals.filter((goal) => wanted.includes(goal)).join()).map(([, same]) => ({
    kind: "risky",
    all: wanted.filter((goal) => same[0]?.goals.includes(goal)),
    tried: listText(
      same.map(({ set }) => set),
      undefined,
      "or",
    ),
  }));

/** Retries by users and services. More of them, or shorter pauses between them, multiply an overload, so they are never an improvement. */
export const isRetry = ({ path }: NumberParameter): boolean =>
  /^(client|network|requests\..+|services\..+)\.(callR|r)etries$/.test(path);

/** The pauses between retries, and their growth. */
const RETRY_PAUSE = /\.(retryPause|backOff)$/;

/** Settings to consider; default: all. */
interface Wanted {
  readonly isSetting?: (dial: NumberParameter) => boolean;
  /** Only settings with another value that meets one of these goals. */
  readonly saving?: readonly string[];
}

/** Finds for each timeout, retry, pool and circuit breaker the range in which all goals are met, with the others unchanged. */
export async function settings(
  trials: Trials,
  scenario: Scenario,
  { isSetting = () => true, saving }: Wanted = {},
): Promise<Settings> {
  const { k: asked } = trials.setup.window;
  const unchanged = await trials.runOne({ overrides: [], k: asked, seeds: SEEDS });
  const own = withMissesOfRun(unchanged, scenario);
  const screen = await screenOf(trials, own);
  const until = lossLimitsOf(scenario, own).filter(({ goal }) => own.stateOf(goal) === "kept");
  // In an overload that lasts to the end, a longer queue only holds requests until the traffic stops.
  const isLasting = hasLastingOutage(await trials.result());
  const isAdvisable = (dial: NumberParameter, factor: number) => {
    const { path } = dial;
    if (factor <= 1) return factor === 1 || !RETRY_PAUSE.test(path);
    const isBuffer = path.endsWith(".queue")
      ? isLasting
      : onlyBuffers(scenario, { key: path, name: path.split(".")[1] ?? "" });
    return !isRetry(dial) && !isBuffer;
  };
  const all = numberParametersOf(scenario).filter((dial) => SETTINGS.includes(dial.role) && isSetting(dial));
  const dials = saving === undefined || own.isQuick ? all : await settingsNearGoals(saving);

  const tried = new Map<NumberParameter, Map<number, TrialOutcome>>();
  const tryAll = async (factors: readonly number[], chosen: readonly NumberParameter[]) => {
    const runs = chosen.flatMap((dial) =>
      factors.flatMap((factor) => {
        const overrides = overridesAt(dial, factor);
        return overrides !== undefined && trials.isValid(overrides) ? [{ dial, factor, overrides }] : [];
      }),
    );
    const outcomes = await trials.run(
      runs.map(({ overrides }) => ({ overrides, k: screen.k, seeds: 1, until })),
    );
    for (const [i, { dial, factor }] of runs.entries()) {
      const byFactor = tried.get(dial) ?? new Map<number, TrialOutcome>();
      tried.set(dial, byFactor.set(factor, outcomes[i] as TrialOutcome));
    }
  };
  // A setting without effect at both ends is not tried in between.
  await tryAll([FACTORS[0] as number, FACTORS.at(-1) as number], dials);
  const effective = dials.filter((dial) =>
    [...(tried.get(dial)?.values() ?? [])].some((outcome) => !outcome.isSameAs(screen.as)),
  );
  await tryAll(FACTORS.slice(1, -1), effective);

  const advisable = (dial: NumberParameter, byFactor: ReadonlyMap<number, TrialOutcome> = new Map()) =>
    [...byFactor].flatMap(([factor, outcome]) => (isAdvisable(dial, factor) ? [outcome] : []));
  const goalsKeptIn = (outcome: TrialOutcome) =>
    screen.goals.filter((goal) => outcome.stateOf(goal) === "kept");
  // If a goal is at its limit, chance would decide the ends of its range.
  const { marginalGoals } = own;
  const isDecided = (goal: string) => !marginalGoals.includes(goal);

  const decidesGoal = (dial: NumberParameter) =>
    [...(tried.get(dial)?.values() ?? [])].some(
      (outcome) => goalsKeptIn(outcome).join() !== goalsKeptIn(screen.as).join(),
    );

  const found = await Promise.all(effective.map((dial) => rangeOf(dial, tried.get(dial) ?? new Map())));
  const ranges = found.filter((range) => range !== undefined);
  return {
    own,
    screen,
    ranges: ranges.sort((a, b) => Number(a.isGood) - Number(b.isGood)),
    risky: dials.flatMap((dial) => {
      const values = [...(tried.get(dial) ?? [])].flatMap(([factor, outcome]) => {
        const goals = goalsKeptIn(outcome).filter((goal) => own.stateOf(goal) === "missed");
        // Requests that fail are not slow, so an outage may meet a goal on latency.
        const losesMore = isClearlyMore(
          outcome.affectedCount("unanswered"),
          own.affectedCount("unanswered"),
          outcome.trial.k,
        );
        return !isAdvisable(dial, factor) && goals.length > 0 && !losesMore ? { factor, goals } : [];
      });
      const nearest = least(values, ({ factor }) => Math.abs(Math.log(factor)));
      return nearest ? { set: `${dial.path}=${dial.times(nearest.factor)?.text}`, goals: nearest.goals } : [];
    }),
    free: dials.filter((dial) => !ranges.some((range) => range.dial === dial) && !decidesGoal(dial)),
  };

  /** Settings that may meet one of these goals. If all settings of a kind together bring none nearer, the kind is skipped. */
  async function settingsNearGoals(goals: readonly string[]): Promise<NumberParameter[]> {
    const kinds = [
      ...group(all, ({ role }) => (role === "wait" || role === "retry" ? role : "other")).values(),
    ];
    const isNearer = (outcome: TrialOutcome) =>
      goals.some(
        (goal) =>
          outcome.stateOf(goal) === "kept" || outcome.distanceOf(goal) < NEARER * screen.as.distanceOf(goal),
      );
    const found = await Promise.all(
      kinds.map(async (kind) => {
        const ends = [FACTORS[0] as number, FACTORS.at(-1) as number].map((factor) =>
          kind.flatMap((dial) => overridesAt(dial, factor) ?? []),
        );
        if (!ends.every((overrides) => trials.isValid(overrides))) return kind;
        const outcomes = await trials.run(ends.map((overrides) => ({ overrides, k: screen.k, seeds: 1 })));
        return outcomes.some(isNearer) ? kind : [];
      }),
    );
    return found.flat();
  }

  /** Undefined if no value breaks a goal, or if none meets them all. */
  async function rangeOf(
    dial: NumberParameter,
    byFactor: ReadonlyMap<number, TrialOutcome>,
    unconfirmed: readonly string[] = [],
  ): Promise<Range | undefined> {
    const factors = [...byFactor.keys()].sort((a, b) => a - b);
    // The largest set of goals that any value meets, preferably the current one.
    const [wanted = []] = [screen.as, ...advisable(dial, byFactor)]
      .map((outcome) => goalsKeptIn(outcome).filter((goal) => isDecided(goal) && !unconfirmed.includes(goal)))
      .sort((a, b) => b.length - a.length);
    if (wanted.length === 0) return undefined;
    // A goal that is missed anyway does not limit the impact.
    const lostMax =
      wanted.length < own.readings.size
        ? WORSE * own.affectedCount("unanswered") + REPORTED_MIN * screen.k
        : Number.POSITIVE_INFINITY;
    const isGood = (outcome: TrialOutcome) =>
      wanted.every((goal) => outcome.stateOf(goal) === "kept") &&
      outcome.affectedCount("unanswered") <= lostMax &&
      !isTighterThanUsual(dial, outcome) &&
      // Goals may be met only because this run never fills the pools.
      !(/\.(pool|maxConnections)$/.test(dial.path) && lacksConnections(outcome) && !lacksConnections(own)) &&
      outcome.totalOf("twice") <= Math.max(WORSE * own.totalOf("twice"), REPORTED_MIN * screen.k) &&
      !outcome.losesMoreMessages(outcome.trial.k === screen.k ? screen.as : own) &&
      !brokenGoals(own, outcome).some(
        (goal) => !isDecided(goal) && (outcome.replications.length > 1 || !outcome.isClose(goal)),
      ) &&
      // With few requests, a run is too close to call even far beyond the limit.
      marginalGoals.every(
        (goal) => outcome.distanceOf(goal) <= Math.max(0, own.distanceOf(goal)) + Math.log(BEYOND),
      );
    const good = longest(factors.map((factor) => isGood(byFactor.get(factor) as TrialOutcome)));
    // A short timeout may meet a goal on latency at too high a price, and a long one a goal on availability.
    const gained = wanted.filter((goal) => screen.as.stateOf(goal) !== "kept");
    const otherRange = () =>
      gained.length === 0 ? undefined : rangeOf(dial, byFactor, [...unconfirmed, ...gained]);
    if (good === undefined) return otherRange();
    if (good.length === factors.length) return undefined;
    const first = factors[good.from] as number;
    const last = factors[good.from + good.length - 1] as number;
    const isIn = first <= 1 && last >= 1;
    if (!isIn && !isAdvisable(dial, first)) return undefined;
    const middle = Math.sqrt(first * last);
    // More answers may miss a goal on latency. A range that excludes such values would be bad advice.
    const isFarBetter = (factor: number) =>
      (factor < first || factor > last) &&
      byFactor.get(factor)?.peopleBySeed.length !== 0 &&
      reducedImpacts(screen.as, byFactor.get(factor) as TrialOutcome, 1 / 4).includes("unanswered");
    if (isIn && Number.isFinite(lostMax) && factors.some(isFarBetter)) return undefined;
    // Only settings that meet a wanted goal with another value are of interest.
    if (saving?.every((goal) => isIn || !wanted.includes(goal))) return otherRange();
    const better = isIn ? undefined : await valueAt(dial, middle);
    // Other seeds may confirm only some of the goals.
    const unmet = wanted.filter((goal) => better !== undefined && better.outcome.stateOf(goal) !== "kept");
    if (unmet.length > 0) return rangeOf(dial, byFactor, [...unconfirmed, ...unmet]);
    // Meeting goals by answering fewer requests is no improvement.
    if (better && (!isGood(better.outcome) || reducedImpacts(better.outcome, own).includes("unanswered")))
      return otherRange();
    const isHeld = async (factor: number) => {
      const overrides = overridesAt(dial, factor) ?? [];
      const outcome = await trials.runOne({ overrides, k: screen.k, seeds: 1, until });
      return isGood(outcome);
    };
    /** An end of the range, confirmed with other seeds at the scenario's own scale. */
    const endOf = async (way: 1 | -1, there: number, beyond: number | undefined) => {
      const next = beyond === undefined ? OUTER_FACTORS.map((times) => there * times ** way) : [beyond];
      const up = [there, ...next]
        .filter((factor) => trials.isValid(overridesAt(dial, factor) ?? []))
        .map((factor) => (factor / middle) ** way);
      const isGoodAt = (x: number) => isHeld(middle * x ** way);
      const { holds, fails } = await findBoundary(true, isGoodAt, { up, down: [], close: BRACKET_RATIO_MAX });
      if (fails === null) return undefined;
      let end = holds ?? 1;
      for (
        let step = 0;
        step < STEPS_MAX;
        end = Math.max(1, end / BRACKET_RATIO_MAX ** (2 ** step)), step++
      ) {
        const factor = middle * end ** way;
        // The current value stays in its range.
        if (isIn && factor ** way < 1) break;
        const value = await valueAt(dial, factor);
        // A goal that a fault misses anyway hides the drawback of a value on all other days.
        const isWorsening = () =>
          Number.isFinite(lostMax) && worsensQuietDay({ trials, scenario }, value.overrides, screen.k);
        // With blocked threads, a saturated part or retries, a few runs may collapse.
        const isSure = async () =>
          (!value.outcome.hasCaveat && !value.outcome.replications.some(({ isRetrying }) => isRetrying)) ||
          isGood(await withManySeeds(trials, own, value.outcome));
        if (isGood(value.outcome) && !(await isWorsening()) && (await isSure())) return value;
      }
      return valueAt(dial, isIn ? 1 : middle);
    };
    const from = await endOf(-1, first, factors[good.from - 1]);
    // "Or more" would recommend any number of retries.
    const to =
      (await endOf(1, last, factors[good.from + good.length])) ??
      (isIn && isRetry(dial) ? await valueAt(dial, 1) : undefined);
    // A range without an upper end has no middle.
    const modest =
      first > 1 && from !== undefined && to === undefined && ABOVE_END * from.factor < middle
        ? await valueAt(dial, ABOVE_END * from.factor)
        : undefined;
    const advised = modest !== undefined && isGood(modest.outcome) ? modest : better;
    const isSwitchedOff = advised !== undefined && (await staysClosed(dial, advised));
    return { dial, from, to, isGood: isIn, better: advised, isSwitchedOff };
  }

  /** A timeout close to the usual response time fails all calls on a slightly slower day. A fallback may hide these failures from the goals. */
  function isTighterThanUsual({ path }: NumberParameter, { trial }: TrialOutcome): boolean {
    const [, from = "", to] = /^services\.([^.]+)\.calls\.([^.]+)\.timeout$/.exec(path) ?? [];
    if (to === undefined) return false;
    const timeoutIn = ({ services }: Scenario) => services?.[from]?.calls[to]?.timeout ?? 0;
    const timeout = timeoutIn(trials.scenarioAt(trial.overrides) as Scenario);
    return timeout < Math.min(timeoutIn(scenario), TOO_SHORT * usualMs(scenario, to));
  }

  function lacksConnections({ trial }: TrialOutcome): boolean {
    const changed = trials.scenarioAt(trial.overrides) as Scenario;
    return connectionDemands(changed, estimateLoad(changed)).some(exceedsLimit);
  }

  async function staysClosed({ path }: NumberParameter, { overrides }: Value): Promise<boolean> {
    const [, from, to = ""] = /^services\.([^.]+)\.calls\.([^.]+)\.breaker\./.exec(path) ?? [];
    if (from === undefined) return false;
    const { timeline } = await trials.result(overrides);
    return !timeline.some(({ kind, part }) => kind === "breaker" && unqualified(part) === callId(from, to));
  }

  async function valueAt(dial: NumberParameter, factor: number): Promise<Value> {
    const overrides = overridesAt(dial, factor) ?? [];
    const outcome = await trials.runOne({ overrides, k: asked, seeds: SEEDS });
    return { factor, text: dial.times(factor)?.text ?? dial.text, overrides, outcome };
  }
}

/** Overrides for a factor; empty for the current value, undefined if there is no such value. */
const overridesAt = (dial: NumberParameter, factor: number): Overrides | undefined =>
  Math.abs(factor - 1) < 1e-9 ? [] : dial.times(factor)?.overrides;

/** The longest run of good neighbours. */
function longest(isGood: readonly boolean[]): { from: number; length: number } | undefined {
  let best: { from: number; length: number } | undefined;
  for (let from = 0; from < isGood.length; from++) {
    let length = 0;
    while (isGood[from + length]) length++;
    if (length > (best?.length ?? 0)) best = { from, length };
  }
  return best;
}
