import { least, max } from "d3-array";
import { FAILURE_VERDICTS, type FailureVerdict } from "../../result/ask/failure-verdicts.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import type { AcceptedRisk } from "../../scenario/failures/required.ts";

type Risk = NonNullable<GateVerdict["risk"]>;

/** A run with a failure, as the gate sees it. */
export interface GateRun extends Pick<GateVerdict, "omitted" | "reactions"> {
  readonly outcome: FailureVerdict;
  /** A milder outcome under which a file may accept it, too: a set has a spare for new orders, but none for its data. */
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

const rankOf = (outcome: FailureVerdict): number => FAILURE_VERDICTS.indexOf(outcome);

export const worstRisk = (risks: readonly Risk[]): Risk => ({
  outcome: least(risks, ({ outcome }: Risk) => rankOf(outcome))?.outcome ?? "no harm",
  lostRecords: max(risks, ({ lostRecords }) => lostRecords) ?? 0,
});

/**
 * A failure passes if no run misses its rule, and fails if all do. Intervals would not help here: half a minute has too few requests to
 * prove a goal.
 */
export function judgeFailure(
  planned: readonly (GateRun | MissingRun)[],
  accepted: AcceptedRisk | undefined,
): Omit<GateVerdict, "id" | "text" | "rule"> {
  const runs = planned.filter((run) => "outcome" in run);
  const misses = runs.filter((run) => !run.isMet && !(accepted && isWithin(run, accepted)));
  const gap = planned.find((run) => "why" in run)?.why;
  const doubtful = runs.filter((run) => run.isMet && run.doubt !== undefined);
  const open = doubtful.filter((run) => !(accepted && isWithin(run, accepted)));
  const worst = least(
    [misses, open].find(({ length }) => length > 0) ?? runs,
    (a, b) => rankOf(a.outcome) - rankOf(b.outcome) || b.loss - a.loss,
  );
  const verdictOf = (): GateVerdict["verdict"] => {
    if (gap !== undefined) return "no data";
    if (misses.length === runs.length) return "fail";
    return misses.length + open.length > 0 ? "undecided" : "pass";
  };
  const verdict = verdictOf();
  const isNeeded = gap !== undefined || doubtful.length > 0 || runs.some(({ isMet }) => !isMet);
  return {
    verdict,
    why: verdict === "pass" ? null : (gap ?? worst?.missed ?? worst?.doubt ?? null),
    runs: runs.length,
    misses: misses.length,
    outcome: worst?.outcome ?? null,
    loss: max(runs, ({ loss }) => loss) ?? null,
    lostRecords: max(runs, ({ lostRecords }) => lostRecords) ?? null,
    ...(misses.length > 0 && { risk: worstRisk(runs.map((run) => run.risk ?? run)) }),
    ...(accepted && { accepted: { ...accepted, isNeeded } }),
    ...(worst?.reactions?.length && { reactions: worst.reactions }),
    ...(worst?.omitted?.length && { omitted: worst.omitted }),
    replay: worst?.replay ?? null,
  };
}

const isWithin = (
  { outcome, acceptedAs = outcome, loss, lostRecords }: GateRun,
  accepted: AcceptedRisk,
): boolean =>
  rankOf(acceptedAs) >= rankOf(accepted.as) && loss <= accepted.upTo && lostRecords <= accepted.lostRecords;
