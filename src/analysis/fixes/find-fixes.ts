import { errorsIn } from "../../result/derived/evidence.ts";
import type { Result } from "../../result/result.ts";
import type { KindOfChange, TriedChange } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { fullWithoutFault } from "../changes/observed-parts.ts";
import { switchesThrown } from "../changes/switches.ts";
import { coarseScale, finestFor } from "../search/coarse-scale.ts";
import { MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import { ownOutcome } from "../search/losses.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { RunLimitError, type Trials, unlessRunLimit } from "../search/trials.ts";
import { addSecondServers, combineSettings, completeFixes, improveFixes } from "./find-combination.ts";
import { findNeededSizes } from "./find-needed-sizes.ts";
import { addUnconditional, safeSettings, trySettings, tuneSettings } from "./find-settings.ts";
import { trySizes, trySizesAlone, tuneSizes } from "./find-sizes.ts";
import { findValues } from "./find-values.ts";
import { FixList, type FixSearch, type Found } from "./fix-list.ts";
import { fullRanking, type Ranking, shortRanking } from "./rank.ts";
import { withSafetyMargin } from "./safety-margin.ts";
import type { Settings } from "./setting-ranges.ts";
import { standbyAdvice, standbyEvidence } from "./standby.ts";
import { inOtherDisturbances, withManyRuns } from "./stress-tests.ts";
import { triedRecord } from "./tried-changes.ts";

/** A quick search uses a scale at which it can afford this many runs. */
const QUICK_RUNS = 12;
/** Number of cures that are tried with many seeds and in other disturbances, if runs or time are scarce. */
const STRESSED = 2;

export interface Cures extends Pick<FixList, "own" | "left" | "maybe"> {
  readonly result: Result;
  /** Best first. */
  readonly cures: readonly Found[];
  /** Better values of timeouts, retries, pools and breakers, and values that are never advised; undefined if none were tried. */
  readonly values?: Settings | undefined;
  /** Changes that were tried, and are not advised. */
  readonly tried: readonly TriedChange[];
  /** Kinds of changes that were not finished for lack of runs. */
  readonly untried: readonly KindOfChange[];
}

/** The search of `hongbao run`: a single fix for each goal, among saturated parts only. Out of runs, it keeps what it has found. */
export async function quickFixes(
  trials: Trials,
  scenario: Scenario,
  seeds = trials.setup.seeds,
): Promise<Cures> {
  const search = await quickSearch(trials, scenario);
  const { list } = search;
  const evidence = await standbyEvidence(search);
  await trySingleChanges(search);
  await completeFixes(search, seeds);
  const isStuck = list.found.length === 0;
  const isComplete = !list.isOutOfRuns;
  await addUnconditional(search);
  const cures = await stressed(search, shortRanking(search));
  if (isStuck) cures.push(...(await standbyAdvice(search, evidence, isComplete)));
  return report(search, cures);
}

/** The search of `hongbao ask cure`: it tunes each change to the smallest value that is enough, and tries more combinations. */
export async function cure(trials: Trials, scenario: Scenario): Promise<Cures> {
  const search = await fullSearch(trials, scenario);
  const { list } = search;
  const evidence = await standbyEvidence(search);
  const values = await tuneChanges(search);
  const hasNoFix = list.found.length === 0;
  await addUnconditional(search);
  const cures = await stressed(search, fullRanking(search), (outcome) => list.own.isQuick || outcome.isQuick);
  const staysDown =
    list.isOutageLeft && cures.every(({ cure }) => 2 * errorsIn(cure) > list.own.affectedCount("unanswered"));
  if (hasNoFix || staysDown)
    cures.push(...(await standbyAdvice(search, evidence, !list.isOutOfRuns, hasNoFix ? [] : list.left)));
  if (list.left.length > 0 && cures.length > 0) await trySizesAlone(search, cures);
  return { ...report(search, cures), values };
}

async function quickSearch(trials: Trials, scenario: Scenario): Promise<FixSearch> {
  const list = await emptyList(trials, scenario);
  // Many unanswered requests are reason enough for a cure, even if no goal is missed.
  if (mainImpactKind(list.own) !== undefined) list.aimAtLosses();
  const factorMax = finestFor(trials, QUICK_RUNS) / trials.setup.window.k;
  const coarse = await coarseScale(trials, list.own, list.missed, factorMax).catch(unlessRunLimit);
  return { trials, scenario, list, coarse: coarse ?? list.own.trial.k };
}

async function fullSearch(trials: Trials, scenario: Scenario): Promise<FixSearch> {
  const list = await emptyList(trials, scenario);
  const coarse = await coarseScale(trials, list.own, list.missed);
  return { trials, scenario, list, coarse };
}

async function emptyList(trials: Trials, scenario: Scenario): Promise<FixList> {
  const result = await trials.result();
  return new FixList(await ownOutcome(trials, scenario), result);
}

/**
 * Changes without a price come first, in the order of an experienced engineer; then larger sizes, then prepared switches. A long run affords
 * few changes, so sizes come first if a part was full without a fault.
 */
async function trySingleChanges(search: FixSearch): Promise<void> {
  const { list } = search;
  const settings = () => stage(search, "settings", () => trySettings(search, settingsFor(search)));
  const sizes = () => stage(search, "sizes", () => trySizes(search).then(() => addSecondServers(search)));
  const isTooSmall = !list.own.isShort && fullWithoutFault(list.result).length > 0;
  await (isTooSmall ? sizes() : settings());
  if (list.open.length === 0) return;
  await (isTooSmall ? settings() : sizes());
  if (search.scenario.switches)
    await stage(search, "switches", () => trySettings(search, switchesFor(search)));
  await findNeededSizes(search);
}

/** The kinds of changes of a quick search, their combinations, and last other values of all settings, which take most runs. */
async function tuneChanges(search: FixSearch): Promise<Settings | undefined> {
  const { list, scenario } = search;
  await stage(search, "settings", () => tuneSettings(search, settingsFor(search)));
  await combineSettings(search);
  // A setting that halves the losses does not make more servers needless.
  if (list.isOutageLeft) list.open = [...new Set([...list.open, MOST_ANSWERED_GOAL])];
  await stage(search, "sizes", () => tuneSizes(search).then(() => addSecondServers(search)));
  if (scenario.switches) await stage(search, "switches", () => tuneSettings(search, switchesFor(search)));
  await findNeededSizes(search);
  await improveFixes(search);
  const known = list.found.length;
  const values = await stage(search, "values", () => findValues(search));
  if (list.found.length > known) await improveFixes(search);
  return values;
}

const settingsFor = ({ scenario, list }: FixSearch) => safeSettings(scenario, list.result);

const switchesFor = ({ trials, scenario, list }: FixSearch) =>
  switchesThrown(scenario, list.result, trials.setup.window);

/** Tries one kind of changes, or records that the runs are used up. */
async function stage<Out>(
  { list }: FixSearch,
  kind: KindOfChange,
  find: () => Promise<Out>,
): Promise<Out | undefined> {
  // Goals that are met only with a condition are worth one more search: larger sizes need none.
  if (kind !== "sizes" && list.left.length === 0 && !list.open.includes(MOST_ANSWERED_GOAL)) list.open = [];
  const { skipped } = list;
  let found: Out | undefined;
  try {
    if (!list.isOutOfRuns) found = await find();
  } catch (error) {
    if (!(error instanceof RunLimitError)) throw error;
    list.isOutOfRuns = true;
  }
  if (list.isOutOfRuns || list.skipped > skipped) list.untried.push(kind);
  return found;
}

/** The cures in their final order, after the best ones, and any with cheap runs, were tried with many seeds and in other disturbances. */
async function stressed(
  search: FixSearch,
  ranking: Ranking,
  isCheap: (outcome: TrialOutcome) => boolean = () => false,
): Promise<Found[]> {
  const { own } = search.list;
  const cures = ranking.shortlist();
  for (const [i, cure] of cures.entries())
    if (i < STRESSED || isCheap(cure.outcome)) {
      const safe = await withSafetyMargin(search, await withManyRuns(search, own, cure));
      cures[i] = await inOtherDisturbances(search, own, safe);
    }
  return ranking.finalOrder(cures);
}

function report({ trials, list }: FixSearch, cures: readonly Found[]): Cures {
  const { own, result, left, untried } = list;
  return {
    own,
    result,
    left,
    untried,
    cures: cures.map((found) =>
      found.cure.standby ? found : { ...found, cure: trials.withEvidence(found.cure) },
    ),
    maybe: list.maybe.filter(({ goals }) => list.isOutOfRuns && goals.some((goal) => left.includes(goal))),
    tried: list.tried
      .beside(cures.map(({ change }) => change))
      .map((attempt) => triedRecord(trials, attempt)),
  };
}
