import { type AnswerFinding, blockedIn } from "../../findings/run/answer-text.ts";
import { blockedThreadsText } from "../../findings/run/blocked-threads.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import { durationText } from "../../result/number-text.ts";
import type { Overrides } from "../../result/override-path.ts";
import { faultTarget, faultText } from "../../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { duration as durationUnit } from "../../scenario/units/unit.ts";
import { segmentOf } from "../changes/suspects/suspects.ts";
import { SEEDS } from "../search/base-run.ts";
import { type DisturbanceWords, disturbanceWords, slowdownText } from "../search/disturbance-words.ts";
import { type LastingLimit, lastingFindings, lastingLimit, unmetIn } from "../search/limit/lasting.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { type Try, testedAt } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/** The shortest duration that is tried [ms]. */
const SHORTEST_MS = 10;
/** Duration to try first, for a fault without one [ms]. */
const DEFAULT_MS = 1000;

/** The fault whose duration is varied, and the runs that it is compared with. */
interface VariedFault {
  readonly fault: Fault;
  readonly words: DisturbanceWords;
  /** The override that turns this fault off. */
  readonly turnOff: string;
  /** The other faults are "turned off" if they miss a budget by themselves, which would hide the limit of this fault. */
  readonly otherFaults: "none" | "left on" | "turned off";
  /** The scenario with only this fault turned off. */
  readonly withoutFault: TrialOutcome;
  /** As `withoutFault`, but also without the other faults if the search turns them off. */
  readonly baseline: TrialOutcome;
  readonly overridesAt: (durationMs: number) => Overrides;
}

/**
 * Answers `hongbao ask duration`: how long may the scenario's first fault last while all budgets are met? Runs the scenario without the
 * fault, searches for the longest duration that meets the budgets, and then looks for impact that the budgets do not show.
 */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  // Restarts are left out, because a shorter deployment is no gentler.
  const candidates = scenario.faults.filter(
    (fault) => !fault.off && fault.at < trials.setup.window.toMs && !hasTrait(fault, "restarts servers"),
  );
  const [fault] = candidates;
  if (fault === undefined) return { tone: "warn", findings: [noFaultFinding(scenario)], tries: [] };

  const varied = await runBaselines(trials, scenario, fault);
  const limit = await searchLimit(trials, varied);
  const blockedThreads = await blockedThreadFindings(trials, varied, limit);
  const endlessFault = await endlessFaultFindings(trials, fault, limit);
  const missedBudgets = limit.missed === undefined ? [] : unmetIn(limit.missed.outcome, limit.close);

  const findings = [...blockedThreads, ...limitFindings(varied, limit, blockedThreads), ...endlessFault];
  if (limit.kept === undefined) findings.push(...startTimeFindings(varied, scenario));
  else findings.push(...wholeRunBudgetFindings(missedBudgets, scenario));
  if (fault.for !== undefined) {
    const size = slowdownText([fault]);
    findings.push({ kind: "ownLength", lasts: varied.words.lasts, size, lastsMs: fault.for });
  }
  if (candidates.length > 1) findings.push({ kind: "firstOnly", all: [varied.turnOff] });

  const duration = {
    fault: faultText(fault),
    part: faultTarget(fault).part,
    longestMs: limit.kept?.ms ?? null,
    missedMs: limit.missed?.ms ?? null,
    missed: missedBudgets,
  };
  return {
    tone: toneOf(varied, limit, [...blockedThreads, ...endlessFault]),
    findings,
    tries: [{ what: "without the fault", outcome: varied.withoutFault }, ...triedDurations(limit)],
    more: { duration },
  };
}

const runWith = (trials: Trials, overrides: Overrides, seeds = SEEDS): Promise<TrialOutcome> =>
  trials.runOne({ overrides, k: trials.setup.window.k, seeds });

const missesBudget = (outcome: TrialOutcome): boolean => outcome.goalsThatAre("missed").length > 0;

/** Runs the scenario without the fault, and decides whether the other faults stay on during the search. */
async function runBaselines(trials: Trials, scenario: Scenario, fault: Fault): Promise<VariedFault> {
  const keyAt = (index: number) => `faults.${segmentOf(scenario, index)}`;
  const faultIndex = scenario.faults.indexOf(fault);
  const turnOff = `${keyAt(faultIndex)}.off=true`;
  const turnOffOthers = [...scenario.faults.entries()]
    .filter(([index, other]) => index !== faultIndex && !other.off)
    .map(([index]) => `${keyAt(index)}.off=true`);
  const setDuration = (ms: number) => `${keyAt(faultIndex)}.for=${durationUnit.print(ms)}`;
  const words = disturbanceWords({ kind: "faults", faults: [fault], atMs: fault.at }, scenario);

  const withoutFault = await runWith(trials, [turnOff]);
  const common = { fault, words, turnOff, withoutFault };
  const hasOtherFaults = turnOffOthers.length > 0;
  if (hasOtherFaults && missesBudget(withoutFault)) {
    const baseline = await runWith(trials, [...turnOffOthers, turnOff]);
    const overridesAt = (ms: number) => [...turnOffOthers, setDuration(ms)];
    return { ...common, otherFaults: "turned off", baseline, overridesAt };
  }
  const otherFaults = hasOtherFaults ? "left on" : "none";
  return { ...common, otherFaults, baseline: withoutFault, overridesAt: (ms) => [setDuration(ms)] };
}

/** In the result, `kept` is the longest duration that meets all budgets, and `missed` is the next longer one. */
function searchLimit(trials: Trials, { fault, baseline, overridesAt }: VariedFault): Promise<LastingLimit> {
  return lastingLimit({
    ownMs: fault.for ?? DEFAULT_MS,
    shortestMs: SHORTEST_MS,
    longestMs: Math.max(trials.setup.window.toMs - fault.at, fault.for ?? 0),
    hasRunsToSpare: trials.hasRunsToSpare,
    close: baseline.goalsThatAre("borderline"),
    runWithout: (seeds) => runWith(trials, baseline.trial.overrides, seeds),
    // A budget for the time during or after the fault needs whole windows within the run.
    isValid: (ms) => trials.isValid(overridesAt(ms)),
    run: (ms, seeds) => runWith(trials, overridesAt(ms), seeds),
  });
}

/** Warns if threads stay blocked after the longest duration that meets the budgets. */
async function blockedThreadFindings(
  trials: Trials,
  varied: VariedFault,
  { kept }: LastingLimit,
): Promise<AnswerFinding[]> {
  if (varied.otherFaults === "left on") {
    // Threads that are blocked without this fault, too, are the impact of another fault.
    const resultWithoutFault = await trials.result([varied.turnOff]);
    if (blockedThreadsText(resultWithoutFault) !== undefined) return [];
  }
  if (kept === undefined) return [];
  return blockedIn(await trials.result(varied.overridesAt(kept.ms)), kept.ms, varied.words.lasts);
}

/** Warns if the scenario's fault never ends and causes a leak. The search cannot see that, because every duration that it tries ends. */
async function endlessFaultFindings(
  trials: Trials,
  fault: Fault,
  limit: LastingLimit,
): Promise<AnswerFinding[]> {
  if (fault.for !== undefined || limit.missed !== undefined) return [];
  const { unsettled } = await runWith(trials, []);
  if (unsettled === undefined) return [];
  return [{ kind: "caveat", run: "a run in which the fault does not end", caveat: unsettled }];
}

/** States the limit, after the budgets that are missed even without the fault. */
function limitFindings(
  { words, withoutFault, otherFaults }: VariedFault,
  limit: LastingLimit,
  blockedThreads: readonly AnswerFinding[],
): AnswerFinding[] {
  const findings: AnswerFinding[] = [];
  if (missesBudget(withoutFault)) {
    findings.push({ kind: "limit", fails: testedAt(`even without ${words.one}`, withoutFault) });
    // It is no news then that the shortest duration misses a budget, too.
    if (otherFaults === "none" && limit.kept === undefined) return findings;
  }
  const condition = otherFaults === "turned off" ? "without the other faults" : undefined;
  findings.push(...lastingFindings(words, limit, condition));
  // The finding on blocked threads replaces the general caveat about the same run.
  return blockedThreads.length > 0 ? findings.filter(({ kind }) => kind !== "caveat") : findings;
}

/** Explains why even the shortest loss of servers misses a budget: they need time to start again. */
function startTimeFindings({ fault, baseline }: VariedFault, { services }: Scenario): AnswerFinding[] {
  if (!hasTrait(fault, "stops servers")) return [];
  const startMs = services?.[fault.service]?.start.takes;
  if (!startMs || missesBudget(baseline)) return [];
  return [{ kind: "startTime", all: [durationText(startMs)] }];
}

/** Names the first missed budget that covers the whole run. It hardly notices a short outage: 2 s of 5 min are less than 1 %. */
function wholeRunBudgetFindings(
  missedBudgets: readonly string[],
  { budgets, run }: Scenario,
): AnswerFinding[] {
  const coversWholeRun = (budget: Readonly<Record<string, unknown>>) =>
    (countsErrors(budget) || isOn(budget, "response time")) &&
    budget.when === undefined &&
    budget.slices === undefined;
  const goal = missedBudgets.find((id) =>
    budgets.some((budget) => budget.id === id && coversWholeRun(budget)),
  );
  return goal === undefined ? [] : [{ kind: "wholeRun", goal, runMs: run.to }];
}

/** "bad" if no duration meets the budgets, and "good" if the scenario's own duration is within a limit that nothing puts in doubt. */
function toneOf(
  { fault, withoutFault }: VariedFault,
  { kept, missed, shorter, close }: LastingLimit,
  warnings: readonly AnswerFinding[],
): AnswerDetails["tone"] {
  if (kept === undefined) return "bad";
  const scenarioDurationMs = fault.for ?? Number.POSITIVE_INFINITY;
  if (missed !== undefined && scenarioDurationMs >= missed.ms) return "warn";
  if (warnings.length > 0 || kept.outcome.hasCaveat || missesBudget(withoutFault)) return "warn";
  const hasUndecidedBudgets = close.length > 0;
  const isMissedBelowLimit = shorter !== undefined;
  return hasUndecidedBudgets || isMissedBelowLimit ? "warn" : "good";
}

/** One row for each duration that was run. Durations that the findings do not name are marked as intermediate. */
function triedDurations({ tries, kept, missed, shorter }: LastingLimit): Try[] {
  const namedDurationsMs = [kept?.ms, missed?.ms, shorter?.ms];
  return tries.map(({ ms, outcome }) => {
    const row = { what: `with a duration of ${durationText(ms)}`, outcome };
    return namedDurationsMs.includes(ms) ? row : { ...row, isIntermediate: true };
  });
}

function noFaultFinding(scenario: Scenario): AnswerFinding {
  const hasRestarts = scenario.faults.some((fault) => hasTrait(fault, "restarts servers"));
  const exception = hasRestarts ? ", apart from restarts, which this question leaves out" : "";
  return {
    kind: "lacking",
    what: `fault whose duration could be varied${exception}`,
    example: `--set 'faults=[{kind: lockTable, ${exampleLockTarget(scenario)}, at: 10s}]'`,
  };
}

/** The keys with which an example of a locked table names one of the scenario's services. */
function exampleLockTarget({ services = {} }: Scenario): string {
  const entries = Object.entries(services);
  // The database is usually the last service that has named kinds of work.
  const database = entries.findLast(([, { does }]) => !Array.isArray(does)) ?? entries.at(-1);
  if (database === undefined) return "service: db, work: order";
  const [name, { does }] = database;
  const work = Array.isArray(does) ? undefined : Object.keys(does)[0];
  return work === undefined ? `service: ${name}` : `service: ${name}, work: ${work}`;
}
