import { least, max } from "d3-array";
import { FAILURE_VERDICTS, type FailureVerdict } from "../../result/ask/failure-verdicts.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import type { AcceptedRisk } from "../../scenario/reasoning/failures/required.ts";

type Risk = NonNullable<GateVerdict["risk"]>;

/** A run with a failure, as the gate sees it. */
export interface GateRun extends Pick<GateVerdict, "omitted" | "reactions"> {
  readonly outcome: FailureVerdict;
  /** A milder outcome under which a file may accept the run, too. */
  readonly acceptedAs?: FailureVerdict;
  /** The share that `upTo` limits. */
  readonly loss: number;
  readonly lostRecords: number;
  /** What an entry of `accept` has to cover; by default, `outcome` and `lostRecords`. */
  readonly risk?: Risk;
  /** Whether the run meets its rule. */
  readonly isMet: boolean;
  /** The goals that the rule asks for and the run misses, in words. */
  readonly missed?: string | undefined;
  /** Why the run cannot show that its rule is met. */
  readonly doubt?: string | undefined;
  readonly replay: string;
}

/** Why a run was not made, did not finish, or tested nothing. */
export interface MissingRun {
  readonly why: string;
}

/** The runs of a failure, by what they mean for its verdict. A run within the accepted risk is neither a miss nor a doubt. */
interface SortedRuns {
  readonly finished: readonly GateRun[];
  readonly misses: readonly GateRun[];
  /** Runs that seem to meet the rule, but cannot show it. */
  readonly doubtful: readonly GateRun[];
  /** Why the first missing run is missing; undefined if all have finished. */
  readonly whyMissing: string | undefined;
}

/**
 * Judges a failure, such as the loss of a server, by its runs. It passes if no run misses its rule, and fails if all do. Confidence intervals
 * would not help here: half a minute has too few requests to prove a goal.
 *
 * @param accepted the risk that the scenario accepts for this failure, if any
 */
export function judgeFailure(
  plannedRuns: readonly (GateRun | MissingRun)[],
  accepted: AcceptedRisk | undefined,
): Omit<GateVerdict, "id" | "text" | "rule"> {
  const runs = sortRuns(plannedRuns, accepted);
  const { finished, misses, whyMissing } = runs;
  const verdict = verdictOf(runs);
  const worstRun = least(decidingRuns(runs), worstFirst);
  const reason = whyMissing ?? worstRun?.missed ?? worstRun?.doubt ?? null;
  return {
    verdict,
    why: verdict === "pass" ? null : reason,
    runs: finished.length,
    misses: misses.length,
    outcome: worstRun?.outcome ?? null,
    loss: max(finished, (run) => run.loss) ?? null,
    lostRecords: max(finished, (run) => run.lostRecords) ?? null,
    ...detailsOf(runs, worstRun, accepted),
    replay: worstRun?.replay ?? null,
  };
}

function sortRuns(
  plannedRuns: readonly (GateRun | MissingRun)[],
  accepted: AcceptedRisk | undefined,
): SortedRuns {
  const finished = plannedRuns.filter((run) => "outcome" in run);
  const notAccepted = finished.filter((run) => !isAccepted(run, accepted));
  return {
    finished,
    misses: notAccepted.filter((run) => !run.isMet),
    doubtful: notAccepted.filter((run) => run.isMet && run.doubt !== undefined),
    whyMissing: plannedRuns.find((run) => "why" in run)?.why,
  };
}

function isAccepted(run: GateRun, accepted: AcceptedRisk | undefined): boolean {
  if (accepted === undefined) return false;
  const isMildEnough = mildnessOf(run.acceptedAs ?? run.outcome) >= mildnessOf(accepted.as);
  return isMildEnough && run.loss <= accepted.upTo && run.lostRecords <= accepted.lostRecords;
}

function verdictOf({ finished, misses, doubtful, whyMissing }: SortedRuns): GateVerdict["verdict"] {
  if (whyMissing !== undefined) return "no data";
  if (misses.length === finished.length) return "fail";
  if (misses.length > 0 || doubtful.length > 0) return "undecided";
  return "pass";
}

/** The runs that best explain the verdict. */
function decidingRuns({ finished, misses, doubtful }: SortedRuns): readonly GateRun[] {
  if (misses.length > 0) return misses;
  if (doubtful.length > 0) return doubtful;
  return finished;
}

/** 0 for the worst outcome, and more for milder ones. */
const mildnessOf = (outcome: FailureVerdict): number => FAILURE_VERDICTS.indexOf(outcome);

/** Orders runs by their outcome, and then by their loss. */
const worstFirst = (a: GateRun, b: GateRun): number =>
  mildnessOf(a.outcome) - mildnessOf(b.outcome) || b.loss - a.loss;

type Details = Pick<GateVerdict, "risk" | "accepted" | "reactions" | "omitted">;

/** The optional members of a verdict. */
function detailsOf(
  { finished, misses, whyMissing }: SortedRuns,
  worstRun: GateRun | undefined,
  accepted: AcceptedRisk | undefined,
): Details {
  const details: Details = {};
  if (misses.length > 0) details.risk = worstRisk(finished.map((run) => run.risk ?? run));
  if (accepted !== undefined) {
    const passesAnyway =
      whyMissing === undefined && finished.every((run) => run.isMet && run.doubt === undefined);
    details.accepted = { ...accepted, isNeeded: !passesAnyway };
  }
  if (worstRun?.reactions?.length) details.reactions = worstRun.reactions;
  if (worstRun?.omitted?.length) details.omitted = worstRun.omitted;
  return details;
}

/** The risk that covers all these risks: the worst outcome, and the most lost records. */
export const worstRisk = (risks: readonly Risk[]): Risk => ({
  outcome: least(risks, ({ outcome }: Risk) => mildnessOf(outcome))?.outcome ?? "no harm",
  lostRecords: max(risks, ({ lostRecords }) => lostRecords) ?? 0,
});
