import { REPORTED_MIN, windowsWithLosses } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { faultsAtOnset, fullWithoutFault } from "../changes/observed-parts.ts";
import { partsUnderSuspicion, type Suspect } from "../changes/suspects/suspects.ts";
import { type IsKept, keptOrSpared, MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { lossesOfOne } from "../search/losses.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { CauseSearch } from "./cause-search.ts";
import { type Causes, causesOf, oneByOne } from "./causes.ts";
import { withoutAlike } from "./follow-up-runs.ts";
import { isAction, isBurst, isFault } from "./suspect-stages.ts";

/** If there are too many suspects to try, a scale this many times as coarse selects some. */
const COARSER = 8;

/** Number of the stages of suspects up to that of saturated parts. */
const USUAL_STAGES = 3;

/** An impact that is left without all suspects points to another cause from this share on. */
const OTHER_CAUSE_SHARE = { unanswered: 1 / 3, late: 1 / 2 };

/** The causes that runs at scale 1/k show. The next kind of suspects is tried only for goals without a cause. */
export async function searchStages(
  search: CauseSearch,
  open: readonly string[],
  k: number,
): Promise<ReadonlyMap<string, Causes>> {
  const { trials, scenario, own, isQuick, stages, faults } = search;
  const found = new Map(open.map((goal) => [goal, { goal, ways: [] } as Causes]));
  const isKept = await judgeAt(search, k);
  let isExplainedTogether = false;
  for (const stage of isQuick ? observedFirst(search, k) : stages) {
    const left = open.filter((goal) => found.get(goal)?.ways.length === 0);
    const isExplained = left.length < open.length || isExplainedTogether;
    if (isQuick && isExplained ? !(await isImpactLeft(search, left, k)) : left.length === 0) break;
    const fresh = stage.filter((suspect) => search.isNew(suspect));
    const more =
      fresh.length <= trials.runsLeftAt(k)
        ? fresh
        : stage === faults
          ? await likeliestSuspects(search, fresh, k)
          : [];
    if (more.length < fresh.length) trials.noteLimit();
    if (more.length === 0 && stage !== faults) continue;
    search.suspects = [...search.suspects, ...more];
    const until = isQuick ? [] : lossesOfOne(left, scenario, own);
    const probe = async (groups: readonly (readonly number[])[]) =>
      (await search.runsWithout(groups, k, 1, until)).map(
        (outcome) => new Set(left.filter((goal) => isKept(outcome, goal))),
      );
    const all = isQuick
      ? await oneByOne(left, search.suspects.length, probe)
      : await causesOf(left, search.suspects.length, probe, (i) => search.suspects[i]?.isMore === true);
    for (const causes of all) found.set(causes.goal, causes);
    if (isQuick && stage === faults)
      isExplainedTogether = (await withoutAlike(search, [isFault], k)).some(({ helps }) => helps);
  }
  return found;
}

/** A search that cannot afford all suspects begins with those that the run shows where it misses its goals: the full part, and the faults at work when another miss began. */
function observedFirst(search: CauseSearch, k: number): readonly Suspect[][] {
  const { trials, scenario, result, stages, faults } = search;
  const runs = trials.runsLeftAt(k);
  if (stages.slice(0, USUAL_STAGES).flat().length <= runs) return stages;
  const atOnset = faultsAtOnset(result);
  // The size of a service that scales is up to its rule, which is a suspect of its own.
  const fixed = fullWithoutFault(result).filter(({ load }) => !scenario.services?.[load.name]?.scaling);
  const parts = partsUnderSuspicion(scenario, result, fixed);
  const struck = faults.filter(({ incidents }) => incidents.some((place) => atOnset.includes(place)));
  return parts.length === 0 ? stages : [[...parts, ...struck].slice(0, runs), ...stages];
}

/** Whether another cause is at work: without all suspects so far, some of these goals are still missed, or most late messages are still late. */
async function isImpactLeft(search: CauseSearch, left: readonly string[], k: number): Promise<boolean> {
  const { result, stages } = search;
  const [as] = (await search.runsWithout([[]], k, 1)) as [TrialOutcome];
  const missed = left.filter((goal) => goal !== MOST_ANSWERED_GOAL);
  const late = as.affectedCount("late");
  const isLate = late > Math.max(REPORTED_MIN * k, as.affectedCount("unanswered"));
  if (missed.length === 0 && !isLate) return false;
  const rest = await search.affordableWithout([...search.suspects.keys()], k);
  if (rest === undefined) return false;
  const isMuchLeft = (impactKind: "unanswered" | "late", name?: string) =>
    rest.affectedCount(impactKind, name) >=
    Math.max(REPORTED_MIN * k, OTHER_CAUSE_SHARE[impactKind] * as.affectedCount(impactKind, name));
  // A rest of the same losses is no other cause. But without a fault, a safeguard or a scaling rule may only have reacted to a burst.
  const isTrigger = (one: Suspect) => isFault(one) || isAction(one) || isBurst(one);
  const lacksTrigger = !search.suspects.some(isTrigger) && stages.flat().some(isTrigger);
  const isLost = lacksTrigger || stepsOf(result).some((step) => isMuchLeft("unanswered", step));
  const isMissed = (goal: string) =>
    rest.stateOf(goal) === "missed" && (isLost || !rest.isOf("availability", goal));
  return missed.some(isMissed) || (isLate && isMuchLeft("late"));
}

/**
 * The suspects that the remaining runs allow, first those that began with the losses. If there is time for a coarser scale, it excludes rules
 * without effect there, so that saturated parts can be tried.
 */
async function likeliestSuspects(
  search: CauseSearch,
  some: readonly Suspect[],
  k: number,
): Promise<readonly Suspect[]> {
  const { trials, result, goals } = search;
  const coarse = COARSER * k;
  const isTried = some.length + 1 <= trials.runsLeftAt(coarse) - COARSER;
  const isKept = isTried ? await judgeAt(search, coarse) : undefined;
  const trial = (suspect: Suspect) => ({ overrides: suspect.overrides, k: coarse, seeds: 1 });
  const outcomes = isTried ? await trials.run(some.map(trial)) : [];
  const farFrom = distanceToLosses(result);
  return some
    .map((suspect, i) => {
      const outcome = outcomes[i];
      const far = farFrom(suspect);
      const isPointedTo = outcome === undefined || goals.some((goal) => isKept?.(outcome, goal) === true);
      const isLikely = isPointedTo || (far === 0 && suspect.faults.length > 0);
      return { suspect, far, isLikely, lost: outcome?.affectedCount("unanswered") ?? 0 };
    })
    .filter(({ isLikely }) => isLikely)
    .sort((a, b) => a.far - b.far || a.lost - b.lost)
    .slice(0, trials.runsLeftAt(k))
    .map(({ suspect }) => suspect);
}

async function judgeAt(search: CauseSearch, k: number): Promise<IsKept> {
  const { trials, own, isQuick } = search;
  const [as = own] = isQuick ? await trials.run([{ overrides: [], k, seeds: 1 }]) : [];
  return keptOrSpared(() => as);
}

/** Losses begin at most this long after their cause, and rules act at most this long after losses begin. */
const SOON_MS = 30_000;

/** Time between the start of a suspect and the nearest start of losses, in units of `SOON_MS`. */
function distanceToLosses(result: Result): (suspect: Suspect) => number {
  const lossWindows = windowsWithLosses(result);
  const begins = lossWindows.filter(({ atMs }, i) => lossWindows[i - 1]?.toMs !== atMs);
  return ({ sinceMs = Number.POSITIVE_INFINITY }) =>
    Math.min(...begins.map(({ atMs }) => Math.floor(Math.abs(sinceMs - atMs) / SOON_MS)));
}
