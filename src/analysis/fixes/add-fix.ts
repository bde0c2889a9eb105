/** The last step of each fix: it runs at the scenario's own scale, and joins either the fixes or the changes that were only tried. */
import { SEEDS } from "../search/base-run.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { drawbackOf, effectOf } from "./drawbacks.ts";
import type { Details, FixList, FixSearch } from "./fix-list.ts";
import type { Candidate } from "./loop/candidates.ts";
import { changeOf, type Design } from "./loop/design.ts";
import { findDesign, type LoopTerms } from "./loop/loop.ts";
import { lastingDrawback } from "./quiet-day.ts";
import { withConnectionLimits } from "./sizing.ts";

/** Factor within which a thorough search finds the smallest sufficient number. */
const THOROUGH_PRECISION = 1.06;
/** Share of the errors that a purchase may leave if it meets no goal. */
const ERRORS_LEFT_MAX = 0.15;

/** Runs the loop with the seeds and the precision of a search. */
export function designOf(
  { trials, seeds, isThorough }: FixSearch,
  terms: Omit<LoopTerms, "seeds" | "precision">,
): Promise<Design | undefined> {
  const precision = isThorough ? THOROUGH_PRECISION : undefined;
  return findDesign(trials.on([], seeds), { ...terms, seeds: seeds.length, precision });
}

interface FixTerms extends Details {
  /** Whether the runs at the scenario's own scale show a gain; by default they do. */
  readonly isWanted?: (outcome: TrialOutcome) => boolean;
  /** The change as it was first tried, if it has been reduced since. */
  readonly candidate?: Candidate;
}

/** Adds changes as one fix, unless they gain nothing or have a drawback. Returns false if no runs are left to tell. */
export async function addFix(
  { trials, scenario, list, coarse }: FixSearch,
  changes: readonly Candidate[],
  { isWanted = () => true, candidate, ...details }: FixTerms = {},
): Promise<boolean> {
  const change = changeOf(changes);
  const { k } = list.own.trial;
  const outcome = await trials.runIfAffordable({ overrides: change.overrides, k, seeds: SEEDS });
  if (outcome === undefined) return false;
  if (!isWanted(outcome) || (change.isPurchase && !isWorthBuying(list, outcome))) return true;
  const drawback =
    drawbackOf(list.own, outcome, change.refuses) ??
    (await lastingDrawback(trials, changes, outcome, coarse));
  if (drawback === undefined) list.add(outcome, change, details);
  else {
    const asTried = withConnectionLimits(scenario, change, change.sizes ?? []);
    list.tried.add({ change: asTried, k, effect: effectOf(list.own, outcome, drawback) }, candidate);
  }
  return true;
}

/** Nobody buys servers that meet no missed goal and leave many errors. */
export function isWorthBuying({ missed, own: unchanged }: FixList, outcome: TrialOutcome): boolean {
  if (missed.length === 0 || missed.some((goal) => outcome.stateOf(goal) === "kept")) return true;
  return outcome.affectedCount("unanswered") <= ERRORS_LEFT_MAX * unchanged.affectedCount("unanswered");
}
