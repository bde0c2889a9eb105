import { greatest, max, sum } from "d3-array";
import { blockedThreadsText } from "../../../findings/run/blocked-threads.ts";
import { hasRetries } from "../../../findings/run/caveat.ts";
import { areManyRequests } from "../../../findings/run/count-text.ts";
import type { OverloadedPart } from "../../../findings/run/recovery-text.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import type { Overrides } from "../../../result/override-path.ts";
import { pathOf } from "../../../result/override-path.ts";
import { saturatedBottlenecks } from "../../../result/parts/bottlenecks.ts";
import { UTILISATION_CROWDED } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { plus, sumAt } from "../../../result/text/message.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/flow/flow.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { missingTimeouts } from "../../changes/settings/blocking-calls.ts";
import { losesWrites, regressedGoals } from "../../fixes/drawbacks.ts";
import { worsensQuietDay } from "../../fixes/quiet-day.ts";
import { SEEDS } from "../../search/base-run.ts";
import { type Disturbance, disturbancesOf, ownRateOf } from "../../search/disturbance.ts";
import type { DisturbanceWords } from "../../search/disturbance-words.ts";
import { type Boundary, findBoundary, twoDigits } from "../../search/limit/boundary.ts";
import { type LastingLimit, lastingLimit, unmetIn } from "../../search/limit/lasting.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import { assumedCandidates, scenarioCandidates } from "./candidates.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import {
  type CheckedLimit,
  checkLimit,
  lengthsOf,
  ownLengthOf,
  recoveryLimit,
  SHORTEST_MS,
} from "./recovery-limit.ts";
import { type Remedy, remediesFor } from "./remedies.ts";
import { weakestOf } from "./weakest.ts";

/** Maximum number of long runs of the search. Runs that check its results come on top. */
const RUNS = 18;
/** Factors on the current load. The search for a load ends between two of them. */
const LOADS = { up: [1.5, 2.25], down: [1 / 1.5, 1 / 2.25, 1 / 4], close: Number.POSITIVE_INFINITY };
/** The answer names a load that is lower by this factor than the one that was found, which may be on a cliff. */
const MARGIN = 1.125;
/** Number of remedies in the answer: free ones, and others. */
const FREE = 2;
const PAID = 1;
/** Remedies that are tried even if the search has used up its runs. */
const TRIED_MIN = 3;

/** Findings about the limit of recovery. */
export interface RecoveryFindings {
  readonly disturbance: Disturbance;
  readonly words: DisturbanceWords;
  /** Whether the scenario lacks the fault. */
  readonly isAssumed: boolean;
  /** Overrides that add the fault, or leave out the other faults. */
  readonly overrides: Overrides;
  /** First attempts a second at the current load. */
  readonly ownRps: number;
  readonly lengths: { readonly shortest: number; readonly longest: number };
  readonly k: number;
  /** The largest load at which the system is well without a disturbance, and the smallest at which it is not. */
  readonly well: Boundary;
  /** The part that fails without any disturbance. */
  readonly overloaded?: OverloadedPart | undefined;
  /** Its utilisation without retries, if only these overload it. */
  readonly usualShare?: number | undefined;
  /** The durations at today's load that the search found; undefined if the system is not well without a disturbance. */
  readonly limit?: Boundary & CheckedLimit;
  /** The run with the longest disturbance after which requests are answered again, if it has blocked threads for good. */
  readonly blocked?: Result;
  /** Messages that are lost or given up in that run, if they are many. A backlog that is thrown away is soon gone. */
  readonly lostMessages?: number;
  /** The largest load at which it recovers from the longest disturbance, and the smallest at which it does not. */
  readonly safe: Boundary;
  /** A slightly lower load and its time to recover, unless it is the current one, or a higher one that misses goals without any disturbance. */
  readonly otherLoad?: { readonly load: number; readonly afterMs: number | null };
  /** How long the disturbance may last in the scenario's own run, and that run without it. */
  readonly goal?: LastingLimit & { readonly without: TrialOutcome; readonly runMs: number };
  /** Changes with which the system recovers from a disturbance that it does not recover from today [ms]. */
  readonly remedies: readonly (Remedy & { readonly recoversMs: number; readonly afterMs: number | null })[];
  /** Calls and requests that the disturbance loses, and that no timeout ends, in words. */
  readonly endless?: readonly string[];
  /** All changes that were tried, in words. */
  readonly changes?: readonly string[];
  /** Whether the system recovers with one of them that has another drawback. */
  readonly hasWorsening?: boolean;
  /** The other faults that were tried. */
  readonly others: readonly DisturbanceRuns[];
}

/** Undefined if nothing could fail. */
export async function findRecoveryLimit(
  trials: Trials,
  scenario: Scenario,
): Promise<RecoveryFindings | undefined> {
  const { fromMs, toMs } = trials.setup.window;
  const left = { left: RUNS };
  const own = disturbancesOf(scenario, fromMs, toMs);
  const isAssumed = own.length === 0;
  const all = isAssumed
    ? assumedCandidates(trials, scenario, left)
    : await scenarioCandidates(trials, scenario, own, left);
  if (all[0] === undefined) return undefined;
  const weakest = await weakestOf(all[0], all.slice(1));
  // The comparison must not use up the runs for remedies.
  if (!isAssumed) left.left = RUNS;
  return { ...(await searchRecovery(weakest)), isAssumed, others: all.filter((one) => one !== weakest) };
}

async function searchRecovery(
  runs: DisturbanceRuns,
): Promise<Omit<RecoveryFindings, "isAssumed" | "others">> {
  const { disturbance, words, overrides } = runs;
  const lengths = lengthsOf(disturbance);
  const common = { disturbance, words, overrides, lengths, ownRps: ownRateOf(runs.changed(), disturbance) };
  const overloaded = async (isWell: (load: number) => Promise<boolean>) => {
    const well = await findBoundary(false, async (load) => runs.keepsUp(load) && isWell(load), LOADS);
    const quiet = await runs.quietResult();
    const part = overloadedIn(quiet);
    const usualShare = hasRetries(quiet) ? usualShareOf(runs.changed(), part) : undefined;
    return {
      ...common,
      k: runs.k,
      well,
      overloaded: part,
      usualShare,
      safe: { holds: null, fails: null },
      remedies: [],
    };
  };
  if (!(await runs.isWell()) || !runs.keepsUp(1)) return overloaded((load) => runs.isWell(load));
  const limit = await recoveryLimit(runs);
  // A backlog may grow so slowly that only long runs show it. It would look like a failure to recover.
  const staysWell = async (load: number) => (await runs.checked(load, 0)).how === "back";
  if (limit.fails !== null && !(await staysWell(1))) return overloaded(staysWell);
  const checked = await checkLimit(runs, limit);
  const goal = await belowCollapse(runs, await goalLimit(runs), checked);
  const recovered = checked.below === null ? undefined : await runs.resultAfter(checked.below);
  const blocked = recovered && blockedThreadsText(recovered) && recovered;
  const safe = blocked
    ? { safe: { holds: null, fails: 1 } }
    : await safeLoad(runs, limit.fails === null && checked.isBelowSure);
  const changes = limit.fails === null ? { remedies: [] } : await helpfulRemedies(runs, limit.fails);
  return {
    ...common,
    k: runs.k,
    goal,
    ...safe,
    ...changes,
    well: { holds: 1, fails: null },
    endless: missingTimeouts(runs.changed()).map(({ waiting }) => waiting),
    limit: { ...limit, ...checked },
    ...(blocked && { blocked }),
    ...(recovered && lostMessagesIn(runs.changed(), recovered)),
  };
}

/** The bottleneck of a run without any disturbance; if nearly all requests are answered, the queue with the longest backlog. */
function overloadedIn(result: Result): OverloadedPart | undefined {
  const depthOf = (queue: string) => max(result.series.parts.queues?.[queue]?.depth ?? [], Number) ?? 0;
  const queue = greatest(Object.keys(result.books ?? {}), depthOf);
  const affected = plus(unansweredRequests(result), sumAt(result, "totals", "*", "answered", "degraded"));
  if (queue && depthOf(queue) >= REPORTED_MIN * result.scale.k && !areManyRequests(result, affected))
    return { name: queue, isQueue: true };
  const bottleneck = saturatedBottlenecks(result).find(({ load }) =>
    ["services", "partners"].includes(load.kind.family),
  );
  return bottleneck && { name: bottleneck.load.name, isQueue: false };
}

/** The calculated utilisation of a service, if it has headroom. */
function usualShareOf(scenario: Scenario, part: OverloadedPart | undefined): number | undefined {
  const load = part?.isQueue === false ? estimateLoad(scenario).services.get(part.name) : undefined;
  return load !== undefined && utilisationOf(load) < UTILISATION_CROWDED ? utilisationOf(load) : undefined;
}

/** Messages that always fail are given up without any disturbance, too, so their queues do not count. */
function lostMessagesIn(
  { queues }: Scenario,
  { books = {}, scale }: Result,
): Pick<RecoveryFindings, "lostMessages"> {
  const lostMessages = sum(queuesByName(queues), ([name, { poison }]) => {
    const { missing = 0, lost = 0, dead = 0 } = books[name] ?? {};
    return poison > 0 ? 0 : Math.min(missing, lost + dead);
  });
  return lostMessages >= REPORTED_MIN * scale.k ? { lostMessages } : {};
}

/** The largest load at which the system recovers from the longest disturbance, checked with another seed. */
async function safeLoad(
  runs: DisturbanceRuns,
  isSafeNow: boolean,
): Promise<Pick<RecoveryFindings, "safe" | "otherLoad">> {
  const { longest } = lengthsOf(runs.disturbance);
  const isSafe = async (load: number) =>
    (await runs.recovers(load, longest)) && runs.recovers(load, ownLengthOf(runs.disturbance));
  const safe = await findBoundary(isSafeNow, isSafe, LOADS);
  if (safe.holds === null || safe.holds === 1) return { safe };
  const load = twoDigits(safe.holds / MARGIN);
  const { how, afterMs } = await runs.checked(load, longest);
  if (how !== "back") return { safe: { holds: null, fails: safe.holds } };
  const isUseless = load > 1 && (await runs.ownRun(0, 1, load)).goalsThatAre("missed").length > 0;
  return isUseless ? { safe } : { safe, otherLoad: { load, afterMs } };
}

/** Varies the duration of the disturbance within the scenario's own run. */
export async function goalLimit(runs: DisturbanceRuns): Promise<NonNullable<RecoveryFindings["goal"]>> {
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

/** Some long runs have stayed down after durations between the checked ones, so the goals are not safe there either. */
async function belowCollapse<Limit extends LastingLimit>(
  runs: DisturbanceRuns,
  goal: Limit,
  { below, above, isBelowSure }: CheckedLimit,
): Promise<Limit> {
  const { kept, missed, close } = goal;
  if (!kept || !missed || !isBelowSure || below === null || above === null) return goal;
  if (kept.ms <= below || kept.ms >= above) return goal;
  const outcome = await runs.ownRun(below, kept.outcome.trial.seeds);
  return unmetIn(outcome, close).length > 0 ? goal : { ...goal, kept: { ms: below, outcome } };
}

/** Remedies with which the system recovers from the longest disturbance, or at least from twice the disturbance that is too much today. */
async function helpfulRemedies(
  runs: DisturbanceRuns,
  tooMuchMs: number,
): Promise<Pick<RecoveryFindings, "remedies" | "changes" | "hasWorsening">> {
  const { trials, overrides, disturbance } = runs;
  const { longest } = lengthsOf(disturbance);
  const recoversMs = Math.min(longest, twoDigits(2 * tooMuchMs));
  const down = await runs.resultAfter(recoversMs);
  const isSmall = await runs.isSmall();
  const all = remediesFor(runs.changed(), down, await trials.result(overrides))
    .filter((remedy) => trials.isValid([...overrides, ...remedy.overrides]))
    .filter(
      ({ isFree, isAction }, i) =>
        i < Math.max(TRIED_MIN, runs.runs.left) || (isSmall && (!isFree || isAction)),
    );
  const isHelpful = await Promise.all(all.map((remedy) => runs.recovers(1, recoversMs, remedy.overrides)));
  const remedies: RecoveryFindings["remedies"][number][] = [];
  const worsening = new Set<Remedy>();
  for (const remedy of all.filter((_, i) => isHelpful[i])) {
    const alike = remedies.filter(
      ({ isFree, isAction }) => isFree === remedy.isFree && isAction === remedy.isAction,
    );
    // A change of the same settings as an advised one adds only risks.
    const isRedundant = remedies.some(({ overrides }) =>
      overrides.every((set) => remedy.overrides.map(pathOf).includes(pathOf(set))),
    );
    if (isRedundant || alike.length >= (remedy.isFree ? FREE : PAID)) continue;
    if (await isWorsening(trials, remedy)) {
      worsening.add(remedy);
      continue;
    }
    const lastsMs = (await runs.recovers(1, longest, remedy.overrides)) ? longest : recoversMs;
    const { how, afterMs } = await runs.checked(1, lastsMs, remedy.overrides);
    if (how === "back") remedies.push({ ...remedy, recoversMs: lastsMs, afterMs });
  }
  const noteOn = (remedy: Remedy) =>
    worsening.has(remedy) ? " (the system recovers, but something else gets worse)" : "";
  return {
    remedies,
    changes: all.map((one) => `${one.what}${noteOn(one)}`),
    hasWorsening: worsening.size > 0,
  };
}

/** Whether a remedy misses a goal that the scenario meets, loses writes, or makes things worse without the disturbance. */
async function isWorsening(trials: Trials, { overrides }: Remedy): Promise<boolean> {
  const { k } = trials.setup.window;
  const [before, after] = await trials.run([[], overrides].map((overrides) => ({ overrides, k, seeds: 1 })));
  if (before && after && (regressedGoals(before, after).length > 0 || losesWrites(before, after)))
    return true;
  return worsensQuietDay({ trials, scenario: trials.scenarioAt([]) as Scenario }, overrides, k);
}
