import { sum } from "d3-array";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import { mergeOverrides, type Overrides, pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Drawback } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { combined } from "../changes/change.ts";
import type { SettingChange } from "../changes/settings/change.ts";
import { withoutFaults } from "../changes/suspects/suspects.ts";
import { trafficUnderSuspicion } from "../changes/suspects/traffic-suspects.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";

/** Whether a change applies only while the disturbance lasts, or to the fault itself. */
export const changesDisturbance = (change: Overrides): boolean =>
  change.some((set) => /^(actions|switches|faults|traffic)\b/.test(pathOf(set)));

/**
 * Whether a lasting change makes things worse on a day without faults and bursts: it misses a goal, loses requests, makes users retry or degrades answers. A tight limit, or a short
 * timeout with retries, may help in an outage, and fail all other days.
 *
 * @param k the scale, 1/k
 */
export async function worsensQuietDay(
  { trials, scenario }: { readonly trials: Trials; readonly scenario: Scenario },
  change: Overrides,
  k: number,
): Promise<boolean> {
  const bursts = trafficUnderSuspicion(scenario, await trials.result()).filter(({ isBurst }) => isBurst);
  const faultless = withoutFaults(scenario);
  const off = mergeOverrides(
    faultless,
    bursts.flatMap(({ overrides }) => overrides),
  );
  if (off.length === 0 || changesDisturbance(change)) return false;
  const run = (overrides: Overrides) => trials.withoutEventLimit.runIfAffordable({ overrides, k, seeds: 1 });
  /** The runs of a day with and without the change. Most changes have no impact at all, which needs no second run. */
  const dayWithProblems = async (day: Overrides) => {
    const after = await run(mergeOverrides(day, change));
    return after === undefined || !isWorse(after) ? undefined : { after, before: await run(day) };
  };
  const quiet = await dayWithProblems(off);
  if (quiet !== undefined && (quiet.before === undefined || isWorse(quiet.after, quiet.before))) return true;
  if (faultless.length === 0 || bursts.length === 0) return false;
  // A burst that the system takes without any impact is part of an ordinary day.
  const busy = await dayWithProblems(faultless);
  return busy?.before !== undefined && !isWorse(busy.before) && isWorse(busy.after, busy.before);
}

/** Share of the answers that a change may degrade beyond the share of the run that faults cover. */
const DEGRADED_MAX = 0.4;

/** Whether callers go on without an answer long after the faults. Then the change hides an overload that does not end. */
function degradesForGood(outcome: TrialOutcome, { incidents = [], clock }: Result): boolean {
  if (incidents.length === 0 || !outcome.trial.overrides.some((set) => set.endsWith(".whenFailed=goOn")))
    return false;
  const faultyMs = sum(incidents, ({ atMs, untilMs }) => (untilMs ?? clock.toMs) - atMs);
  return (
    outcome.totalOf("degraded") / outcome.affectedCount("asked") >
    DEGRADED_MAX + faultyMs / (clock.toMs - clock.fromMs)
  );
}

/** Fewer unanswered requests may be chance. */
const FEW_MIN = 5;

/** @param before the run to compare with; default: a flawless one */
function isWorse(after: TrialOutcome, before?: TrialOutcome): boolean {
  const isMore = (count: (outcome: TrialOutcome) => number, share: number) => {
    const was = before === undefined ? 0 : count(before);
    return (
      isClearlyMore(count(after), was, after.trial.k) &&
      count(after) - was > share * after.affectedCount("asked")
    );
  };
  // A short run has too few losses for a clear difference, even if they use up a goal.
  const isEndangered = (goal: string) =>
    countsErrors(after.budgetOf(goal)) &&
    (before?.affectedCount("unanswered") ?? 0) === 0 &&
    after.affectedCount("unanswered") >= FEW_MIN * after.trial.k;
  return (
    after.goalsThatAre("missed").some((goal) => before?.stateOf(goal) !== "missed") ||
    after.closeGoals.some(isEndangered) ||
    // Users of mobile networks retry on any day, which a long run cannot afford to find out.
    (after.isQuick &&
      after.replications[0]?.hasUserRetries === true &&
      !before?.replications[0]?.hasUserRetries) ||
    isMore((outcome) => outcome.affectedCount("unanswered"), LOSS_SHARES.few) ||
    isMore((outcome) => outcome.totalOf("degraded"), LOSS_SHARES.some)
  );
}

/**
 * Why changes are not advised although their run shows no drawback: they do harm on other days, or they move a job that misses a goal even without
 * other traffic. Undefined if they do neither.
 *
 * @param k the scale 1/k of the further runs
 */
export async function lastingDrawback(
  trials: Trials,
  changes: readonly SettingChange[],
  outcome: TrialOutcome,
  k: number,
): Promise<Drawback | undefined> {
  if (degradesForGood(outcome, await trials.result())) return { kind: "harmsQuietDay" };
  for (const { jobAlone } of changes) {
    if (jobAlone === undefined) continue;
    const alone = await trials.runIfAffordable({ overrides: jobAlone, k, seeds: 1 });
    if (alone === undefined || alone.goalsThatAre("missed").length > 0) return { kind: "movesHarm" };
  }
  const lasting = combined(changes.filter(({ overrides }) => !changesDisturbance(overrides))).overrides;
  const scenario = trials.scenarioAt([]) as Scenario;
  const isWorsening = lasting.length > 0 && (await worsensQuietDay({ trials, scenario }, lasting, k));
  return isWorsening ? { kind: "harmsQuietDay" } : undefined;
}
