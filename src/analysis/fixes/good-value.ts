import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { usualMs } from "../../scenario/patience.ts";
import { connectionDemands, exceedsLimit } from "../../scenario/reasoning/flow/connections.ts";
import { estimateLoad } from "../../scenario/reasoning/flow/flow.ts";
import type { NumberParameter } from "../../scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { TOO_SHORT } from "../changes/settings/blocking-calls.ts";
import type { Trial } from "../search/base-run.ts";
import type { Screen } from "../search/coarse-scale.ts";
import { brokenGoals, type TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";

/** A good value has at most this many times the errors, or the duplicate messages, of the current value. */
const WORSE_FACTOR_MAX = 1.5;
/** With a good value, the metric of a marginal goal is at most this many times its limit, or its current value if that is higher. */
const MARGINAL_FACTOR_MAX = 1.25;

/** What the searches for the ranges of all settings have in common. */
export interface RangeSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  /** The runs without changes, at the scenario's own scale. */
  readonly unchanged: TrialOutcome;
  /** The coarse scale at which values are tried first. */
  readonly screen: Screen;
  /** Limits on errors at which a coarse run ends early. */
  readonly until: NonNullable<Trial["until"]>;
  /** Goals so close to their limits that chance decides them. */
  readonly marginalGoals: readonly string[];
  /** Whether an outage lasts to the end of the run. */
  readonly isOutageLasting: boolean;
  /** If given, a range is of interest only if a new value meets one of these goals. */
  readonly saving: readonly string[] | undefined;
}

/** The goals that all values in the range of a setting must meet. */
export interface Aim {
  readonly setting: NumberParameter;
  readonly goals: readonly string[];
  /** Whether these are all goals of the scenario. */
  readonly coversAllGoals: boolean;
}

/** Whether a value belongs in the range of its setting: its run meets the goals, and has no drawback that these goals overlook. */
export function isGoodValue(search: RangeSearch, aim: Aim, outcome: TrialOutcome): boolean {
  if (!aim.goals.every((goal) => outcome.stateOf(goal) === "kept")) return false;
  // A goal that is missed anyway does not limit the errors.
  if (!aim.coversAllGoals && hasFarMoreErrors(search, outcome)) return false;

  const changed = search.trials.scenarioAt(outcome.trial.overrides) as Scenario;
  if (isTimeoutTooTight(aim.setting, search.scenario, changed)) return false;
  if (causesLackOfConnections(search, aim.setting, changed)) return false;
  return !isWorseForMessages(search, outcome) && !worsensMarginalGoal(search, outcome);
}

const hasFarMoreErrors = ({ unchanged, screen }: RangeSearch, outcome: TrialOutcome): boolean =>
  outcome.affectedCount("unanswered") >
  WORSE_FACTOR_MAX * unchanged.affectedCount("unanswered") + REPORTED_MIN * screen.k;

/** A timeout close to the usual response time fails all calls on a slightly slower day. A fallback may hide these failures from the goals. */
function isTimeoutTooTight({ path }: NumberParameter, scenario: Scenario, changed: Scenario): boolean {
  const [, caller, callee] = /^services\.([^.]+)\.calls\.([^.]+)\.timeout$/.exec(path) ?? [];
  if (caller === undefined || callee === undefined) return false;
  const timeoutIn = ({ services }: Scenario) => services?.[caller]?.calls[callee]?.timeout ?? 0;
  return timeoutIn(changed) < Math.min(timeoutIn(scenario), TOO_SHORT * usualMs(scenario, callee));
}

/** Pools that exceed a connection limit may meet the goals only because this run never fills them. */
function causesLackOfConnections(
  { trials, unchanged }: RangeSearch,
  { path }: NumberParameter,
  changed: Scenario,
): boolean {
  if (!/\.(pool|maxConnections)$/.test(path)) return false;
  return (
    lacksConnections(changed) && !lacksConnections(trials.scenarioAt(unchanged.trial.overrides) as Scenario)
  );
}

const lacksConnections = (scenario: Scenario): boolean =>
  connectionDemands(scenario, estimateLoad(scenario)).some(exceedsLimit);

/** Whether more messages are handled twice, or lost. */
function isWorseForMessages({ unchanged, screen }: RangeSearch, outcome: TrialOutcome): boolean {
  const duplicatesMax = Math.max(WORSE_FACTOR_MAX * unchanged.totalOf("twice"), REPORTED_MIN * screen.k);
  const unchangedAtSameScale = outcome.trial.k === screen.k ? screen.as : unchanged;
  return outcome.totalOf("twice") > duplicatesMax || outcome.losesMoreMessages(unchangedAtSameScale);
}

/** Whether a goal that chance decides with the current value is now clearly missed, or far beyond its limit. */
function worsensMarginalGoal({ unchanged, marginalGoals }: RangeSearch, outcome: TrialOutcome): boolean {
  const isClearlyMissed = (goal: string) => outcome.replications.length > 1 || !outcome.isClose(goal);
  if (brokenGoals(unchanged, outcome).some((goal) => marginalGoals.includes(goal) && isClearlyMissed(goal)))
    return true;
  // With few requests, a run is too close to call even far beyond the limit. Distances are logarithms.
  const distanceMax = (goal: string) =>
    Math.max(0, unchanged.distanceOf(goal)) + Math.log(MARGINAL_FACTOR_MAX);
  return !marginalGoals.every((goal) => outcome.distanceOf(goal) <= distanceMax(goal));
}
