import { sum } from "d3-array";
import { blockedThreadsText } from "../../../findings/run/blocked-threads.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { missingTimeouts } from "../../changes/settings/blocking-calls.ts";
import { SEEDS } from "../../search/base-run.ts";
import { type Disturbance, disturbancesOf, ownRateOf } from "../../search/disturbance.ts";
import type { DisturbanceWords } from "../../search/disturbance-words.ts";
import { type Boundary, findBoundary, twoDigits } from "../../search/limit/boundary.ts";
import { type LastingLimit, lastingLimit, unmetIn } from "../../search/limit/lasting.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import { assumedCandidates, scenarioCandidates } from "./candidates.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import { explainOverload, LOAD_STEPS, type Overload } from "./overload.ts";
import { findRecoveryFixes, NO_FIXES, type RecoveryFixes } from "./recovery-fixes.ts";
import {
  type CheckedLimit,
  checkLimit,
  lengthsOf,
  ownLengthOf,
  recoveryLimit,
  SHORTEST_MS,
} from "./recovery-limit.ts";
import { weakestOf } from "./weakest.ts";

/** Maximum number of long runs of the search. Runs that check its results come on top. */
const RUNS = 18;
/** The answer names a load that is lower by this factor than the one that was found, which may be on a cliff. */
const MARGIN = 1.125;

/** The fault or spike whose duration was varied. */
interface Subject {
  readonly disturbance: Disturbance;
  readonly words: DisturbanceWords;
  /** Whether the search made up the fault, because the scenario has no disturbance that it could vary. */
  readonly isAssumed: boolean;
  /** Overrides that add that fault, or leave out the scenario's other faults. */
  readonly overrides: Overrides;
  /** First attempts a second at the current load. */
  readonly currentRps: number;
  /** The scale 1/k of the search. */
  readonly k: number;
  /** The runs of the other disturbances, which the system recovers from more easily. */
  readonly others: readonly DisturbanceRuns[];
}

/** How long a disturbance may last before the scenario's own run misses a budget. `without` is that run without the disturbance. */
type BudgetLimit = LastingLimit & { readonly without: TrialOutcome; readonly runMs: number };

interface SafeLoad {
  /** The highest load at which the system recovers from the longest disturbance, and the lowest at which it does not. */
  readonly boundary: Boundary;
  /** A load just below that boundary and its time to recover, if it is worth advising in place of the current load. */
  readonly advised?: { readonly load: number; readonly afterMs: number | null };
}

interface Limits {
  readonly kind: "limits";
  /** The recovery limit at the current load: the system recovers from the duration `below`, and not from `above` [ms]. */
  readonly limit: Boundary & CheckedLimit;
  readonly budgetLimit: BudgetLimit;
  /** The run with the duration `below`, if threads stay blocked in it although requests succeed again. */
  readonly blockedRun: Result | undefined;
  /** Messages that are lost or given up in the run with that duration, if they are many. */
  readonly lostMessages: number | undefined;
  readonly safeLoad: SafeLoad;
  readonly fixes: RecoveryFixes;
  /** Calls and requests that the disturbance loses, and that no timeout ends, in words. */
  readonly endlessWaits: readonly string[];
}

export type RecoveryLimits = Subject & Limits;
export type RecoverySearch = RecoveryLimits | (Subject & Overload);

/**
 * Picks the disturbance that the system recovers from least easily. Finds how long it may last, and then a lower load and fixes with which
 * it may last longer. Undefined if nothing in the scenario could fail.
 */
export async function findRecoveryLimit(
  trials: Trials,
  scenario: Scenario,
): Promise<RecoverySearch | undefined> {
  const { fromMs, toMs } = trials.setup.window;
  const allowedRuns = { left: RUNS };
  const disturbances = disturbancesOf(scenario, fromMs, toMs);
  const isAssumed = disturbances.length === 0;
  const candidates = isAssumed
    ? assumedCandidates(trials, scenario, allowedRuns)
    : await scenarioCandidates(trials, scenario, disturbances, allowedRuns);
  if (candidates[0] === undefined) return undefined;
  const weakest = await weakestOf(candidates[0], candidates.slice(1));
  // The comparison must not use up the runs for fixes.
  if (!isAssumed) allowedRuns.left = RUNS;

  const result = await searchLimits(weakest);
  const { disturbance, words, overrides, k } = weakest;
  const currentRps = ownRateOf(weakest.changed(), disturbance);
  const others = candidates.filter((candidate) => candidate !== weakest);
  return { ...result, disturbance, words, isAssumed, overrides, currentRps, k, others };
}

async function searchLimits(runs: DisturbanceRuns): Promise<Limits | Overload> {
  if (!(await runs.isWell()) || !runs.keepsUp(1)) return explainOverload(runs, (load) => runs.isWell(load));
  const boundary = await recoveryLimit(runs);
  const { fails: tooLongMs } = boundary;
  // A backlog may grow so slowly that only long runs show it. It would look like a failure to recover.
  const staysHealthy = async (load: number) => (await runs.checked(load, 0)).how === "back";
  if (tooLongMs !== null && !(await staysHealthy(1))) return explainOverload(runs, staysHealthy);

  const limit = { ...boundary, ...(await checkLimit(runs, boundary)) };
  const budgetLimit = await cappedByRecovery(runs, await findBudgetLimit(runs), limit);
  const recoveredRun = limit.below === null ? undefined : await runs.resultAfter(limit.below);
  const hasBlockedThreads = recoveredRun !== undefined && blockedThreadsText(recoveredRun) !== undefined;
  const alwaysRecovers = tooLongMs === null && limit.isBelowSure;
  return {
    kind: "limits",
    limit,
    budgetLimit,
    blockedRun: hasBlockedThreads ? recoveredRun : undefined,
    lostMessages: recoveredRun && manyLostMessages(runs.changed(), recoveredRun),
    safeLoad: hasBlockedThreads
      ? { boundary: { holds: null, fails: 1 } }
      : await findSafeLoad(runs, alwaysRecovers),
    fixes: tooLongMs === null ? NO_FIXES : await findRecoveryFixes(runs, tooLongMs),
    endlessWaits: missingTimeouts(runs.changed()).map(({ waiting }) => waiting),
  };
}

/** Varies the duration of the disturbance within the scenario's own run. */
export async function findBudgetLimit(runs: DisturbanceRuns): Promise<BudgetLimit> {
  const { disturbance, trials } = runs;
  const { fromMs, toMs } = trials.setup.window;
  const without = await runs.ownRun(0, SEEDS);
  const limit = await lastingLimit({
    ownMs: disturbance.lastsMs,
    shortestMs: SHORTEST_MS,
    longestMs: toMs - disturbance.atMs,
    hasRunsToSpare: trials.hasRunsToSpare,
    close: without.goalsThatAre("borderline"),
    run: (lastsMs, seeds) => runs.ownRun(lastsMs, seeds),
    runWithout: (seeds) => runs.ownRun(0, seeds),
  });
  return { ...limit, without, runMs: toMs - fromMs };
}

/** Between `below` and `above`, some runs do not recover. So if the budgets seem to be met up to such a duration, their limit is lowered to `below`. */
async function cappedByRecovery(
  runs: DisturbanceRuns,
  budgetLimit: BudgetLimit,
  { below, above, isBelowSure }: CheckedLimit,
): Promise<BudgetLimit> {
  const { kept: longestMet, missed, close } = budgetLimit;
  if (!longestMet || !missed || !isBelowSure || below === null || above === null) return budgetLimit;
  if (longestMet.ms <= below || longestMet.ms >= above) return budgetLimit;
  const outcome = await runs.ownRun(below, longestMet.outcome.trial.seeds);
  return unmetIn(outcome, close).length > 0 ? budgetLimit : { ...budgetLimit, kept: { ms: below, outcome } };
}

/** A system may seem to recover because it throws its backlog away. Undefined if it loses only few messages. */
function manyLostMessages({ queues }: Scenario, { books = {}, scale }: Result): number | undefined {
  const count = sum(queuesByName(queues), ([name, { poison }]) => {
    // A queue with messages that always fail gives them up without any disturbance, too.
    if (poison > 0) return 0;
    const { missing = 0, lost = 0, dead = 0 } = books[name] ?? {};
    return Math.min(missing, lost + dead);
  });
  return count >= REPORTED_MIN * scale.k ? count : undefined;
}

/** Searches the highest load at which the system recovers from the longest disturbance, and checks a slightly lower one with another seed. */
async function findSafeLoad(runs: DisturbanceRuns, isSafeNow: boolean): Promise<SafeLoad> {
  const { longest: longestMs } = lengthsOf(runs.disturbance);
  const isSafe = async (load: number) =>
    (await runs.recovers(load, longestMs)) && runs.recovers(load, ownLengthOf(runs.disturbance));
  const boundary = await findBoundary(isSafeNow, isSafe, LOAD_STEPS);
  if (boundary.holds === null || boundary.holds === 1) return { boundary };
  const load = twoDigits(boundary.holds / MARGIN);
  const { how, afterMs } = await runs.checked(load, longestMs);
  if (how !== "back") return { boundary: { holds: null, fails: boundary.holds } };
  const missesBudgetsAnyway = load > 1 && (await runs.ownRun(0, 1, load)).goalsThatAre("missed").length > 0;
  return missesBudgetsAnyway ? { boundary } : { boundary, advised: { load, afterMs } };
}
