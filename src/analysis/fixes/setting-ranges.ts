import { groups, least } from "d3-array";
import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { listText } from "../../result/text/listed.ts";
import { type NumberParameter, numberParametersOf } from "../../scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { onlyBuffers } from "../changes/lacking.ts";
import { SEEDS } from "../search/base-run.ts";
import { type Screen, screenOf } from "../search/coarse-scale.ts";
import { lossLimitsOf, withMissesOfRun } from "../search/losses.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";
import { goalsMetIn, overridesAt, type Range, rangeOf, type Sample } from "./good-range.ts";
import type { RangeSearch } from "./good-value.ts";

/** The factors on its current value with which a setting is sampled: first the extremes, then those in between. */
const EXTREME_FACTORS = [1 / 8, 8];
const INNER_FACTORS = [1 / 4, 1 / 2, 1, 2, 4];
/** A goal has come nearer if its distance from the limit is less than this share of the former one. Smaller changes may be chance. */
const NEARER_SHARE = 0.9;

/** The roles of the settings that operators can change at once, at no cost. */
const SETTING_ROLES: readonly NumberParameter["role"][] = ["wait", "retry", "room", "breaker"];

export interface Settings {
  /** The runs without changes. */
  readonly own: TrialOutcome;
  readonly screen: Screen;
  /** Settings that can break a goal, those with a bad current value first. */
  readonly ranges: readonly Range[];
  /** Values that meet missed goals, but are never advised: "client.retries=2". */
  readonly risky: readonly { readonly set: string; readonly goals: readonly string[] }[];
  /** Settings that decide no goal at any value tried. */
  readonly free: readonly NumberParameter[];
}

/** Which settings to consider; default: all. */
interface Selection {
  readonly isSetting?: (setting: NumberParameter) => boolean;
  /** Only settings with another value that meets one of these goals. */
  readonly saving?: readonly string[];
}

/**
 * Finds for each timeout, retry, pool and circuit breaker the range of values that meet the goals, with the other settings unchanged. It samples
 * each setting at a coarse scale, from an eighth to eight times its value. `rangeOf` then makes a range of the samples.
 */
export async function settings(
  trials: Trials,
  scenario: Scenario,
  { isSetting = () => true, saving }: Selection = {},
): Promise<Settings> {
  const search = await startSearch(trials, scenario, saving);
  const { unchanged, screen } = search;
  let candidates = numberParametersOf(scenario).filter(
    (setting) => SETTING_ROLES.includes(setting.role) && isSetting(setting),
  );
  if (saving !== undefined && !unchanged.isQuick)
    candidates = await promisingSettings(search, candidates, saving);

  // A setting without effect at both extremes is not tried in between.
  const extremeSamples = await sample(search, candidates, EXTREME_FACTORS);
  const effectiveSettings = candidates.filter((setting) =>
    extremeSamples.some((extreme) => extreme.setting === setting && !extreme.outcome.isSameAs(screen.as)),
  );
  const innerSamples = await sample(search, effectiveSettings, INNER_FACTORS);
  const samplesBySetting = Map.groupBy([...extremeSamples, ...innerSamples], ({ setting }) => setting);
  const samplesOf = (setting: NumberParameter) => samplesBySetting.get(setting) ?? [];

  const searches = effectiveSettings.map((setting) =>
    rangeOf(search, setting, samplesOf(setting), isRetry(setting)),
  );
  const ranges = (await Promise.all(searches)).filter((range) => range !== undefined);
  const hasRange = (setting: NumberParameter) => ranges.some(({ dial }) => dial === setting);
  return {
    own: unchanged,
    screen,
    ranges: ranges.sort((a, b) => Number(a.isGood) - Number(b.isGood)),
    risky: candidates
      .map((setting) => riskyValue(search, samplesOf(setting)))
      .filter((value) => value !== undefined),
    free: candidates.filter((setting) => !hasRange(setting) && !decidesGoal(screen, samplesOf(setting))),
  };
}

/** Runs the scenario without changes, and chooses the scale for the samples. */
async function startSearch(
  trials: Trials,
  scenario: Scenario,
  saving: Selection["saving"],
): Promise<RangeSearch> {
  const outcome = await trials.runOne({ overrides: [], k: trials.setup.window.k, seeds: SEEDS });
  const unchanged = withMissesOfRun(outcome, scenario);
  const screen = await screenOf(trials, unchanged);
  const until = lossLimitsOf(scenario, unchanged).filter(({ goal }) => unchanged.stateOf(goal) === "kept");
  const isOutageLasting = hasLastingOutage(await trials.result());
  const { marginalGoals } = unchanged;
  return { trials, scenario, unchanged, screen, until, marginalGoals, isOutageLasting, saving };
}

/** Saves runs: changes all timeouts together, then all retries, then the rest, and drops a kind that brings none of these goals nearer. */
async function promisingSettings(
  { trials, screen }: RangeSearch,
  candidates: readonly NumberParameter[],
  goals: readonly string[],
): Promise<NumberParameter[]> {
  const isNearer = (outcome: TrialOutcome, goal: string) =>
    outcome.stateOf(goal) === "kept" || outcome.distanceOf(goal) < NEARER_SHARE * screen.as.distanceOf(goal);
  const mayHelp = async (kind: readonly NumberParameter[]) => {
    const extremes = EXTREME_FACTORS.map((factor) =>
      kind.flatMap((setting) => overridesAt(setting, factor) ?? []),
    );
    if (!extremes.every((overrides) => trials.isValid(overrides))) return true;
    const outcomes = await trials.run(extremes.map((overrides) => ({ overrides, k: screen.k, seeds: 1 })));
    return outcomes.some((outcome) => goals.some((goal) => isNearer(outcome, goal)));
  };
  const kinds = [
    ...Map.groupBy(candidates, ({ role }) => (role === "wait" || role === "retry" ? role : "other")).values(),
  ];
  const isPromising = await Promise.all(kinds.map(mayHelp));
  return kinds.filter((_, i) => isPromising[i]).flat();
}

/** Runs each setting with each factor that the scenario accepts, at the coarse scale. */
async function sample(
  search: RangeSearch,
  candidates: readonly NumberParameter[],
  factors: readonly number[],
): Promise<Sample[]> {
  const { trials, screen, until } = search;
  const variants = [];
  for (const setting of candidates) {
    for (const factor of factors) {
      const overrides = overridesAt(setting, factor);
      if (overrides !== undefined && trials.isValid(overrides)) variants.push({ setting, factor, overrides });
    }
  }
  const outcomes = await trials.run(
    variants.map(({ overrides }) => ({ overrides, k: screen.k, seeds: 1, until })),
  );
  return variants.map(({ setting, factor }, i) => ({
    setting,
    factor,
    outcome: outcomes[i] as TrialOutcome,
    isAdvisable: isAdvisable(search, setting, factor),
  }));
}

/** More retries, shorter pauses between them, and larger buffers are never advised, even if they meet a goal. */
function isAdvisable(
  { scenario, isOutageLasting }: RangeSearch,
  setting: NumberParameter,
  factor: number,
): boolean {
  const { path } = setting;
  if (factor === 1) return true;
  if (factor < 1) return !RETRY_PAUSE.test(path);
  if (isRetry(setting)) return false;
  // In an overload that lasts to the end, a longer queue only holds requests until the traffic stops.
  if (path.endsWith(".queue")) return !isOutageLasting;
  return !onlyBuffers(scenario, { key: path, name: path.split(".")[1] ?? "" });
}

/** Retries by users and services. More of them, or shorter pauses between them, multiply an overload, so they are never an improvement. */
export const isRetry = ({ path }: NumberParameter): boolean =>
  /^(client|network|requests\..+|services\..+)\.(callR|r)etries$/.test(path);

/** The pauses between retries, and their growth. */
const RETRY_PAUSE = /\.(retryPause|backOff)$/;

/** Of the values of one setting that meet missed goals but are never advised, the nearest to the current value. */
function riskyValue({ unchanged, screen }: RangeSearch, samples: readonly Sample[]) {
  const gainedGoals = (outcome: TrialOutcome) =>
    goalsMetIn(screen, outcome).filter((goal) => unchanged.stateOf(goal) === "missed");
  // Requests that fail are not slow, so an outage may meet a goal on latency.
  const hasMoreErrors = (outcome: TrialOutcome) =>
    isClearlyMore(
      outcome.affectedCount("unanswered"),
      unchanged.affectedCount("unanswered"),
      outcome.trial.k,
    );
  const riskySamples = samples.filter(
    ({ isAdvisable, outcome }) => !isAdvisable && gainedGoals(outcome).length > 0 && !hasMoreErrors(outcome),
  );
  const nearest = least(riskySamples, ({ factor }) => Math.abs(Math.log(factor)));
  if (nearest === undefined) return undefined;
  const { setting, factor, outcome } = nearest;
  return { set: `${setting.path}=${setting.times(factor)?.text}`, goals: gainedGoals(outcome) };
}

/** Whether some value of a setting meets other goals than the current value. */
const decidesGoal = (screen: Screen, samples: readonly Sample[]): boolean =>
  samples.some(({ outcome }) => goalsMetIn(screen, outcome).join() !== goalsMetIn(screen, screen.as).join());

/** One finding for each group of risky values that meet the same of these goals. */
export function riskyFindings(risky: Settings["risky"], wantedGoals: readonly string[]): AnswerFinding[] {
  const byGoals = groups(risky, ({ goals }) => goals.filter((goal) => wantedGoals.includes(goal)).join());
  return byGoals.map(([, values]) => {
    const overrides = values.map(({ set }) => set);
    const metGoals = wantedGoals.filter((goal) => values[0]?.goals.includes(goal));
    return { kind: "risky", all: metGoals, tried: listText(overrides, undefined, "or") };
  });
}
