import { pathOf } from "../../../result/override-path.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { losesWrites, regressedGoals } from "../../fixes/drawbacks.ts";
import { worsensQuietDay } from "../../fixes/quiet-day.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import type { Trials } from "../../search/trials.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import { lengthsOf } from "./recovery-limit.ts";
import { type Remedy, remediesFor } from "./remedies.ts";

/** Maximum number of advised fixes of each sort: free ones, and others. Actions of operators are counted separately. */
const ADVISED_MAX = { free: 2, paid: 1 };
/** Number of fixes that are tried even if the search has used up its runs. */
const TRIED_MIN = 3;

export interface RecoveryFix extends Remedy {
  /** The duration of the disturbance that the system recovers from with this fix, and the time that it then needs [ms]. */
  readonly recoversMs: number;
  readonly afterMs: number | null;
}

export interface RecoveryFixes {
  readonly advised: readonly RecoveryFix[];
  /** All fixes that were tried, in words. */
  readonly tried: readonly string[];
  /** Whether one of them lets the system recover, but makes something else worse. */
  readonly hasWorsening: boolean;
}

export const NO_FIXES: RecoveryFixes = { advised: [], tried: [], hasWorsening: false };

/**
 * Finds fixes that at least double the recovery limit. All candidates get one cheap run; those that pass are checked one by one.
 *
 * @param tooLongMs the shortest disturbance that the system does not recover from today
 */
export async function findRecoveryFixes(runs: DisturbanceRuns, tooLongMs: number): Promise<RecoveryFixes> {
  const { longest: longestMs } = lengthsOf(runs.disturbance);
  const targetMs = Math.min(longestMs, twoDigits(2 * tooLongMs));
  const candidates = await affordableCandidates(runs, targetMs);
  const recoversWith = await Promise.all(candidates.map((fix) => runs.recovers(1, targetMs, fix.overrides)));

  const advised: RecoveryFix[] = [];
  const worsening = new Set<Remedy>();
  for (const fix of candidates.filter((_, i) => recoversWith[i])) {
    if (!addsToAdvice(fix, advised)) continue;
    if (await isWorsening(runs.trials, fix)) {
      worsening.add(fix);
      continue;
    }
    const recoversMs = (await runs.recovers(1, longestMs, fix.overrides)) ? longestMs : targetMs;
    const { how, afterMs } = await runs.checked(1, recoversMs, fix.overrides);
    if (how === "back") advised.push({ ...fix, recoversMs, afterMs });
  }
  const tried = candidates.map((fix) =>
    worsening.has(fix) ? `${fix.what} (the system recovers, but something else gets worse)` : fix.what,
  );
  return { advised, tried, hasWorsening: worsening.size > 0 };
}

/** As many candidates as runs are left. If runs are short, also all later ones that cost money or are actions of operators. */
async function affordableCandidates(runs: DisturbanceRuns, targetMs: number): Promise<Remedy[]> {
  const { trials, overrides } = runs;
  const collapsedRun = await runs.resultAfter(targetMs);
  const areRunsShort = await runs.isSmall();
  const candidates = remediesFor(runs.changed(), collapsedRun, await trials.result(overrides));
  const countMax = Math.max(TRIED_MIN, runs.runs.left);
  return candidates
    .filter((fix) => trials.isValid([...overrides, ...fix.overrides]))
    .filter(({ isFree, isAction }, i) => i < countMax || (areRunsShort && (!isFree || isAction)));
}

function addsToAdvice(fix: Remedy, advised: readonly Remedy[]): boolean {
  const keys = fix.overrides.map(pathOf);
  // A fix that changes all the keys of an advised one adds only risks.
  if (advised.some(({ overrides }) => overrides.every((override) => keys.includes(pathOf(override)))))
    return false;
  const ofSameSort = advised.filter(
    ({ isFree, isAction }) => isFree === fix.isFree && isAction === fix.isAction,
  );
  return ofSameSort.length < (fix.isFree ? ADVISED_MAX.free : ADVISED_MAX.paid);
}

/** Whether a fix misses a budget that the scenario meets, loses writes, or makes things worse without the disturbance. */
async function isWorsening(trials: Trials, { overrides }: Remedy): Promise<boolean> {
  const { k } = trials.setup.window;
  const [before, after] = await trials.run([
    { overrides: [], k, seeds: 1 },
    { overrides, k, seeds: 1 },
  ]);
  if (before && after && (regressedGoals(before, after).length > 0 || losesWrites(before, after)))
    return true;
  return worsensQuietDay({ trials, scenario: trials.scenarioAt([]) as Scenario }, overrides, k);
}
