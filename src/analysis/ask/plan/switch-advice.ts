import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { harmful, remedies } from "../../../findings/run/remedies.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { notesOnGivenUp } from "../../../scenario/services/given-up.ts";
import type { Description } from "../../changes/change.ts";
import { thrownText } from "../../changes/switches.ts";
import { fixRecord } from "../../fixes/fix-list.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import type { SwitchEffect } from "./assess-switch.ts";

const ENDS_OVERLOAD = "however, it ends the overload, so it may pay off in a longer run";
/** Queues that begin empty explain at most this factor between the errors of two runs. */
const HEAD_START = 1.5;

/** The run without any switch, which each switch is compared with. */
export interface PlanBaseline {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly outcome: TrialOutcome;
  readonly result: Result;
}

export type SwitchAdvice = Extract<AnswerFinding, { kind: "messages" | "ofRun" }>;

/** The finding that advises for or against one switch; undefined unless its run proves that it helps or makes things worse. */
export function adviceOn(effect: SwitchEffect, baseline: PlanBaseline): SwitchAdvice | undefined {
  const { trials, scenario, result } = baseline;
  const { does, saved, spoiled, outcome } = effect;
  if (does === "nothing") return undefined;
  const description = descriptionOf(effect, scenario);
  const recordOf = (budgets: readonly string[]) =>
    trials.withEvidence(fixRecord(baseline.outcome, outcome, { ...description, goals: [...budgets] }));
  if (does === "helps") {
    const finding = remedies({ ...result, cures: [recordOf(saved)] }).find(
      (finding) => finding.kind === "remedy",
    );
    return finding && { kind: "ofRun", result, finding };
  }

  if (outcome.losesMoreMessages(baseline.outcome))
    return lostMessages(baseline.outcome, outcome, description.what);
  const [hint] = notesOnGivenUp(scenario, [effect.switch]);
  const finding = harmful(result, recordOf(spoiled), hint);
  if (finding === undefined) return undefined;
  if (spoiled.length > 0 || !endsOverload(baseline.outcome, outcome))
    return { kind: "ofRun", result, finding };
  return { kind: "ofRun", result, finding: { ...finding, isTradeOff: true, hint: ENDS_OVERLOAD } };
}

function descriptionOf(effect: SwitchEffect, scenario: Scenario): Description & { what: string } {
  const isLeftOn = effect.does === "harms" && effect.switch.for === undefined && effect.backMs === undefined;
  const what = `${thrownText(scenario, effect)}${isLeftOn ? " and leaving it on" : ""}`;
  // A switch that refuses one request type on purpose is judged by the other types.
  const [, refusedType] = /^requests\.([^.]+)\.admit$/.exec(effect.switch.set) ?? [];
  return refusedType === undefined ? { what } : { what, refuses: [refusedType] };
}

/** The messages that a switch loses or repeats with the first seed, whichever grows more. */
function lostMessages(before: TrialOutcome, after: TrialOutcome, what: string): SwitchAdvice {
  const increaseOf = (impact: "missing" | "twice") => after.totalOf(impact) - before.totalOf(impact);
  const impact = increaseOf("missing") >= increaseOf("twice") ? "missing" : "twice";
  return {
    kind: "messages",
    what,
    impact,
    before: before.totalOf(impact),
    after: after.totalOf(impact),
    set: after.trial.overrides,
  };
}

function endsOverload(before: TrialOutcome, after: TrialOutcome): boolean {
  const isOverloaded = ({ caveats, unsettled }: TrialOutcome) =>
    unsettled !== undefined || caveats.some(({ kind }) => kind === "saturated");
  return isOverloaded(before) && !isOverloaded(after) && after.lostCore < HEAD_START * before.lostCore;
}
