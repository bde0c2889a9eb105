import { errorsIn } from "../../result/derived/evidence.ts";
import type { KindOfChange, TriedChange } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isUnconditional } from "../changes/change.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import { coarseScale, finestFor } from "../search/coarse-scale.ts";
import { ownOutcome } from "../search/losses.ts";
import { type Trials, unlessRunLimit } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { addFix } from "./add-fix.ts";
import { addCombination } from "./combination.ts";
import { findValues } from "./find-values.ts";
import { FixList, type FixSearch, type Found } from "./fix-list.ts";
import { ranked, shortlist } from "./rank.ts";
import type { Settings } from "./setting-ranges.ts";
import { addSingleChanges } from "./single-changes.ts";
import { standbyAdvice, standbyEvidence } from "./standby.ts";
import { inOtherDisturbances, withManyRuns } from "./stress-tests.ts";
import { triedRecord } from "./tried-changes.ts";

/** A quick search uses a scale at which it can afford this many runs. */
const QUICK_RUNS = 12;
/** Number of cures that are tried with many seeds and in other disturbances, if runs or time are scarce. */
const STRESSED = 2;

export interface Cures extends Pick<FixList, "own" | "left" | "aims" | "result"> {
  /** Best first. */
  readonly cures: readonly Found[];
  /** Better values of timeouts, retries, pools and breakers, and values that are never advised; undefined if none were tried. */
  readonly values: Settings | undefined;
  /** Changes that were tried, and are not advised. */
  readonly tried: readonly TriedChange[];
  /** Kinds of changes that were not finished for lack of runs. */
  readonly untried: readonly KindOfChange[];
}

/** The search as `hongbao run` makes it, within a limit on events. Out of runs, it keeps what it has found. */
export async function quickFixes(
  trials: Trials,
  scenario: Scenario,
  seeds = trials.setup.seeds,
): Promise<Cures> {
  const result = await trials.result();
  const list = new FixList(await ownOutcome(trials, scenario), result);
  const { own, missed } = list;
  const factorMax = finestFor(trials, QUICK_RUNS) / trials.setup.window.k;
  const coarse = (await coarseScale(trials, own, missed, factorMax).catch(unlessRunLimit)) ?? own.trial.k;
  return findFixes({
    trials,
    scenario,
    list,
    coarse,
    isThorough: false,
    seeds: seeds.slice(0, own.seedsAtLimit),
  });
}

/** The search as `hongbao ask cure` makes it. If all budgets are met although users had errors, it searches only if runs are cheap. */
export async function cure(trials: Trials, scenario: Scenario): Promise<Cures> {
  const result = await trials.result();
  const own = await ownOutcome(trials, scenario);
  const list = new FixList(own, result, own.isShort && trials.hasRunsToSpare && wentWrong(result));
  const coarse = await coarseScale(trials, own, list.missed);
  const seeds = trials.setup.seeds.slice(0, own.isQuick ? SEEDS_MAX : own.seedsAtLimit);
  return findFixes({ trials, scenario, list, coarse, isThorough: true, seeds });
}

async function findFixes(search: FixSearch): Promise<Cures> {
  const { trials, list, isThorough } = search;
  const evidence = await standbyEvidence(search);
  const sparing = await addSingleChanges(search);
  await addCombination(search);
  // Other values of all settings take most runs, and so come last.
  const known = list.found.length;
  const values = isThorough ? await findValues(search) : undefined;
  if (list.found.length > known) await addCombination(search);
  // If there is no fix without a condition, the setting that avoids most errors is worth knowing, even if it reaches no aim.
  for (const change of list.isAboutLosses ? sparing : [])
    if (!list.found.some((fix) => isUnconditional(fix.change))) await addFix(search, [change], { place: 0 });

  const cures = await stressed(search);
  const errors = list.own.affectedCount("unanswered");
  const staysDown = list.isOutageLeft && cures.every(({ cure }) => 2 * errorsIn(cure) > errors);
  const tried = list.tried.beside(cures.map(({ change }) => change));
  const standbys = cures.length === 0 || staysDown ? await standbyAdvice(search, evidence) : [];
  const { own, result, left, aims } = list;
  return {
    own,
    result,
    left,
    aims,
    values,
    cures: [...cures.map((fix) => ({ ...fix, cure: trials.withEvidence(fix.cure) })), ...standbys],
    tried: tried.map((attempt) => triedRecord(trials, attempt)),
    untried: [...list.untried],
  };
}

/** The fixes in their final order, after the best ones were tried with many seeds and in other disturbances. A thorough search tries all cheap ones. */
async function stressed(search: FixSearch): Promise<Found[]> {
  const { own } = search.list;
  const fixes = shortlist(search);
  for (const [i, fix] of fixes.entries())
    if (i < STRESSED || (search.isThorough && (own.isQuick || fix.outcome.isQuick)))
      fixes[i] = await inOtherDisturbances(search, own, await withManyRuns(search, own, fix));
  return ranked(search, fixes);
}
