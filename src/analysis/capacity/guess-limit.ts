import { LOAD } from "../../result/capacity/axis.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Window } from "../execute/task.ts";
import { SEEDS } from "../search/base-run.ts";
import { bracketOf } from "../search/limit/bracket.ts";
import { searchNear } from "../search/limit/search.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { busyByLoad } from "./parts-full.ts";
import { peakWindow } from "./peak.ts";
import { replicationsAtPoints, type SearchContext, trialsIn } from "./trying.ts";

/** Two loads on both sides of the limit, which cheap runs have found and whole runs have confirmed. */
export interface Guess {
  /** It has the margin that a proof needs. */
  readonly good: number;
  readonly bad: number;
  /** The part of the run that was enough to find it. */
  readonly window: Window;
}

/** With fewer events in a run, a search can afford many seeds on both sides of the limit. Beyond the maximum, it tries no load. */
const EVENTS_MIN = 500_000;
export const EVENTS_MAX = 30e6;
/** The limit is searched up to this multiple of the load at which a component should be saturated. */
const REACH = 1.5;
/** Precision of the limit, as a share of it. */
const BRACKET_SHARE_MAX = 0.03;
/** Factor on the limit at which a check is soon decided. */
const BELOW = 0.94;
/** Factor on the limit at which a budget is clearly missed. */
const ABOVE = 1.03;
/** A single run is enough to show a miss by this logarithm. */
const CLEAR_LOG_DISTANCE = Math.log(2);

/** The load at which the busiest part of the run at a tested load would be full; infinite if no part has a limit. */
export async function loadWhenFull(
  { trials }: SearchContext,
  { span }: SearchRuns,
  load: number,
): Promise<number> {
  const result = await trials.result(overridesOf([LOAD], span.texts(load)));
  const parts = busyByLoad([result], 0).flatMap((byName) => [...byName.values()]);
  return load / Math.max(0, ...parts.map(({ busy }) => busy));
}

/** Factor on the saturating load at which a check is soon decided. */
const BELOW_FULL = 0.92;
/** Factor on the saturating load at which a budget is clearly missed. */
export const ABOVE_FULL = 1.06;
/** Below this multiple of the first load, each per cent of the limit matters. */
const NEAR = 1.25;

/** Two loads on both sides of the load at which a part is full, without a run at that edge, where chance decides. Undefined if goals have another limit. */
export async function aroundFull(
  { trials }: SearchContext,
  tested: SearchRuns,
  from: number,
  full: number,
): Promise<Guess | undefined> {
  const { span } = tested;
  const good = span.snap(BELOW_FULL * full);
  const bad = span.snap(ABOVE_FULL * full);
  if (
    good < NEAR * from ||
    ABOVE_FULL * full > span.last ||
    !trials.isValid(overridesOf([LOAD], span.texts(bad)))
  )
    return undefined;
  await tested.test([good], 1);
  if (!tested.holds(good)) return undefined;
  await tested.test([bad], 1);
  return tested.breaks(bad) ? { good, bad, window: trials.setup.window } : undefined;
}

/**
 * Brackets the limit cheaply: from the utilisation, or else, for long runs, with one seed and the peak alone. Undefined if the command limits
 * the number of runs, and if whole runs disagree.
 *
 * @param from a tested load
 */
export async function guessLimit(
  searching: SearchContext,
  tested: SearchRuns,
  from: number,
): Promise<Guess | undefined> {
  const { trials, limits, runsMax, spareRuns } = searching;
  const { span } = tested;
  if (!spareRuns || span.grain !== undefined || !tested.holds(from)) return undefined;
  const full = await loadWhenFull(searching, tested, from);
  const events = ((tested.replications(from)[0]?.events ?? 0) * full) / from;
  if (full > span.last || events > EVENTS_MAX) return undefined;
  const direct = await aroundFull(searching, tested, from, full);
  if (direct !== undefined || events < EVENTS_MIN) return direct;
  const overridesAt = (load: number) => overridesOf([LOAD], span.texts(span.snap(load)));
  const scenario =
    trials.isValid(overridesAt(ABOVE * REACH * full)) && architectureOf(trials.scenarioAt(overridesAt(full)));
  if (!scenario) return undefined;

  const window = peakWindow(scenario, trials.setup.window);
  const atPeak = { ...searching, trials: trialsIn(trials, window) };
  const isWhole = window === trials.setup.window;
  const near = new SearchAxis({
    low: from,
    high: span.snap(REACH * full),
    step: undefined,
    whole: false,
    text: (x) => span.text(x),
  });
  const cheap = new SearchRuns(near, limits, runsMax, (wanted) =>
    replicationsAtPoints(atPeak, [LOAD], wanted, isWhole),
  );
  const pair = await searchNear(cheap, full, { seeds: 1, close: BRACKET_SHARE_MAX });
  if (isWhole) await tested.test(cheap.values, 1);
  if (typeof pair === "string" || !cheap.breaks(pair.bad)) return undefined;

  const { at } = bracketOf(cheap, pair.good, pair.bad);
  const testedNear = (load: number) =>
    tested.values.find((x) => span.areClose(x, load, BRACKET_SHARE_MAX / 2)) ?? span.snap(load);
  const good = Math.max(from, testedNear(BELOW * at));
  const bad = testedNear(ABOVE * at);
  await tested.test([good, bad], 1);
  const misses = tested.broken(bad).map((goal) => tested.reading(goal, bad).excess.log);
  if (misses.length > 0 && Math.max(...misses) < CLEAR_LOG_DISTANCE) await tested.test([bad], SEEDS);
  return tested.holds(good) && tested.breaks(bad) ? { good, bad, window } : undefined;
}
