import { type AnswerFinding, blockedIn } from "../../../findings/run/answer-text.ts";
import type { RecoveryFinding } from "../../../findings/run/recovery-text.ts";
import { countText, durationText, percentText } from "../../../result/number-text.ts";
import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import { aboutFile, commandText } from "../../../result/text/command-text.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import { billOf } from "../../../scenario/reasoning/parameters/bill.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { conditionText } from "../../changes/condition.ts";
import { missingTimeouts } from "../../changes/settings/blocking-calls.ts";
import { segmentOf } from "../../changes/suspects/suspects.ts";
import { peakRateOf } from "../../experiment/traffic.ts";
import type { Disturbance } from "../../search/disturbance.ts";
import { slowdownText } from "../../search/disturbance-words.ts";
import { lastingFindings } from "../../search/limit/lasting.ts";
import { testedAt } from "../../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { findRecoveryLimit, type RecoveryLimits, type RecoverySearch } from "./find-recovery-limit.ts";
import { otherBudgetFindings, otherRecoveryFindings } from "./other-disturbances.ts";
import type { Overload } from "./overload.ts";
import { recoversAsWritten, recoveryData, staysDownData } from "./recovery-data.ts";
import { lengthsOf } from "./recovery-limit.ts";
import { staysDownMs } from "./stays-down.ts";

/** Traffic counts as changing if it grows by this factor after the start of a fault. */
const TRAFFIC_GROWTH = 1.1;
/** The two durations at a limit differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.6;
/** Recovery times below this are not reported [ms]. */
const AT_ONCE_MS = 15_000;

type Recovery = Extract<RecoveryFinding, { kind: "recovery" }>;

/** Answers `hongbao ask edge`: how long may a fault or spike last before the system no longer recovers, and before it misses a budget? */
export async function answer(experiment: Experiment): Promise<AnswerDetails> {
  const { trials, scenario } = experiment;
  const search = await findRecoveryLimit(trials, scenario);
  if (search === undefined) {
    const what = "fault, no spike, and no component that others call, so there is nothing to recover from";
    return { tone: "plain", findings: [{ kind: "lacking", what }], tries: [] };
  }
  // The search varies one disturbance alone, and so may overlook that the scenario as written stays down. Its limits would then mislead.
  const isKnownToStayDown = recoversAsWritten(search) === false && !search.isAssumed;
  const downMs = isKnownToStayDown ? undefined : await staysDownMs(trials, scenario);
  if (downMs !== undefined) return staysDownAnswer(search, scenario, downMs);

  const check = search.kind === "limits" ? checkCommand(search, experiment) : null;
  const ofOthers = search.kind === "limits" ? await otherBudgetFindings(search) : [];
  ofOthers.push(...(await otherRecoveryFindings(search)));
  const findings =
    search.kind === "limits" ? limitFindings(search, scenario, ofOthers) : [overloadFinding(search)];
  const hasTrafficSteps = curvesOf(scenario.traffic).some(([, { background }]) => background.length > 1);
  if (search.isAssumed && hasTrafficSteps) findings.push({ kind: "fixedBurst" });
  return { tone: toneOf(search), findings, tries: [], more: { edge: recoveryData(search, check) } };
}

function staysDownAnswer(search: RecoverySearch, scenario: Scenario, forMs: number): AnswerDetails {
  const hasDisturbance = !search.isAssumed || activeFaults(scenario).length > 0;
  const findings: AnswerFinding[] = [
    { kind: "staysDown", forMs, hasDisturbance },
    { kind: "endless", all: missingTimeouts(scenario).map(({ waiting }) => waiting) },
  ];
  return { tone: "bad", findings, tries: [], more: { edge: staysDownData(search) } };
}

/** "good" only if no tested duration keeps the system down or misses a budget, and nothing puts that in doubt. */
function toneOf(search: RecoverySearch): AnswerDetails["tone"] {
  if (search.kind === "overload" || recoversAsWritten(search) === false) return "bad";
  const { limit, blockedRun, lostMessages } = search;
  const alwaysRecovers = limit.above === null && limit.isBelowSure && !blockedRun && !lostMessages;
  const { kept, missed, shorter, close } = search.budgetLimit;
  const alwaysMeetsBudgets =
    kept !== undefined && !kept.outcome.hasCaveat && !missed && !shorter && close.length === 0;
  return alwaysRecovers && alwaysMeetsBudgets && !leavesOutOtherFaults(search) ? "good" : "warn";
}

const leavesOutOtherFaults = ({ isAssumed, overrides }: RecoverySearch): boolean =>
  !isAssumed && overrides.length > 0;

/** What a run without the disturbance lacks, as text that follows "without". */
const absentText = (search: RecoverySearch): string =>
  search.isAssumed || leavesOutOtherFaults(search) ? "any fault" : search.words.one;

const overloadFinding = (search: RecoverySearch & Overload): AnswerFinding => ({
  kind: "overload",
  disturbance: search.disturbance.kind === "faults" ? "any fault" : absentText(search),
  rps: search.currentRps,
  wellAt: search.healthyLoad.holds,
  part: search.component,
  usualShare: search.utilisationWithoutRetries,
});

/** The recovery limit, the limit of the budgets, what would help, and then the findings on other disturbances. */
function limitFindings(
  search: RecoveryLimits,
  scenario: Scenario,
  ofOthers: readonly AnswerFinding[],
): AnswerFinding[] {
  const { disturbance, words, limit, blockedRun, isAssumed } = search;
  const findings = recoveryFindings(search);
  if (limit.above !== null && !blockedRun) findings.push({ kind: "endless", all: search.endlessWaits });
  if (isAssumed) findings.push({ kind: "assumedFault", isInstead: activeFaults(scenario).length > 0 });
  else
    findings.push({
      kind: "ownLength",
      lasts: words.lasts,
      size: slowdownText(disturbance.faults),
      lastsMs: disturbance.lastsMs,
    });
  findings.push(
    ...budgetFindings(search, scenario),
    ...heldTrafficFindings(search, scenario),
    ...otherLoadFindings(search),
    ...fixFindings(search, scenario),
    ...ofOthers,
  );
  if (leavesOutOtherFaults(search)) findings.push({ kind: "oneAtATime" });
  return findings;
}

function recoveryFindings({
  limit,
  words: { lasts },
  blockedRun,
  lostMessages,
}: RecoveryLimits): AnswerFinding[] {
  const { below, above, isBelowSure, isAboveSure, backAfterMs } = limit;
  if (blockedRun) return blockedIn(blockedRun, below ?? 0, lasts, isAboveSure ? above : null);
  // `isBack` is null where seeds disagree.
  const tried: Recovery["tried"][number][] = [];
  if (below !== null) tried.push({ lastsMs: below, isBack: isBelowSure ? true : null });
  if (above !== null) tried.push({ lastsMs: above, isBack: isAboveSure ? false : null });
  const isWide = below !== null && above !== null && isBelowSure && isAboveSure && above > WIDE * below;
  return [withRecoveryTime({ kind: "recovery", lasts, tried, isWide, lostMessages }, backAfterMs)];
}

const withRecoveryTime = (finding: Recovery, afterMs: number | null): Recovery =>
  afterMs !== null && afterMs >= AT_ONCE_MS ? { ...finding, afterMs } : finding;

function budgetFindings(search: RecoveryLimits, scenario: Scenario): AnswerFinding[] {
  const { budgetLimit, limit, words, blockedRun, isAssumed } = search;
  const { kept: longestMet, without: undisturbed, runMs } = budgetLimit;
  if (longestMet === undefined && undisturbed.goalsThatAre("missed").length > 0)
    return [{ kind: "limit", fails: testedAt(`even without ${absentText(search)}`, undisturbed) }];

  const conditions: string[] = [];
  if (leavesOutOtherFaults(search) || (isAssumed && activeFaults(scenario).length > 0))
    conditions.push("without the other faults");
  // The budgets may be met beyond the recovery limit, because the run ends before they show that the system stays down.
  const surelyRecoveredMs = limit.isBelowSure ? (limit.below ?? 0) : 0;
  if (limit.above !== null && (longestMet?.ms ?? 0) > surelyRecoveredMs)
    conditions.push(`within the run of ${durationText(runMs)}`);
  const findings = lastingFindings(words, budgetLimit, conditions.join(" and "));
  // The finding on blocked threads replaces the general caveat.
  return blockedRun ? findings.filter(({ kind }) => kind !== "caveat") : findings;
}

/** The search holds the traffic steady. That is worth saying if the scenario's traffic grows after the fault begins. */
function heldTrafficFindings(
  { disturbance, isAssumed, currentRps }: RecoveryLimits,
  scenario: Scenario,
): AnswerFinding[] {
  const { kind, atMs } = disturbance;
  const startRps = peakRateOf(scenario, atMs, atMs);
  // A fault that the search has made up may come after the scenario's own burst.
  const peakRps = peakRateOf(scenario, isAssumed ? 0 : atMs, scenario.run.to);
  if (kind !== "faults" || peakRps <= TRAFFIC_GROWTH * startRps) return [];
  return [{ kind: "heldTraffic", rps: currentRps, between: [startRps, peakRps] }];
}

function otherLoadFindings(search: RecoveryLimits): AnswerFinding[] {
  const { safeLoad, lostMessages, limit, disturbance } = search;
  if (safeLoad.advised === undefined || lostMessages) return [];
  const { load, afterMs } = safeLoad.advised;
  // That load has a single run. If it is higher and yet recovers much sooner, the run was lucky.
  if (load > 1 && (afterMs ?? 0) + AT_ONCE_MS < (limit.backAfterMs ?? 0)) return [];
  const change = loadText(load, disturbance.kind);
  return [withRecoveryTime(recoveryWith(change, lengthsOf(disturbance).longest, search), afterMs)];
}

/** Another load, as text that fits after "with". Of a spike ("rush"), only the height is changed. */
function loadText(load: number, kind: Disturbance["kind"]): string {
  const isSpike = kind === "rush";
  if (load < 1) {
    const share = percentText(load, 2);
    return isSpike ? `a spike that adds only ${share} as much traffic` : `${share} of the current load`;
  }
  const times = load === 2 ? "twice" : `${load} times`;
  return isSpike ? `a spike that adds ${times} as much traffic` : `${times} the current load`;
}

function fixFindings(search: RecoveryLimits, scenario: Scenario): AnswerFinding[] {
  const { advised, tried, hasWorsening } = search.fixes;
  if (advised.length === 0 && tried.length > 0) {
    const aim = `lets the system recover${hasWorsening ? " without making something else worse" : ""}`;
    return [
      { kind: "helpless", tried: "change", aim },
      { kind: "tried", all: tried },
    ];
  }
  const costUnit = billOf(scenario)?.unit ?? "";
  return advised.map(({ what, condition, cost, recoversMs, afterMs, overrides }) => {
    const change = cost ? `${what}, for ${countText(cost)} ${costUnit} more` : what;
    const finding = withRecoveryTime(recoveryWith(change, recoversMs, search), afterMs);
    return { ...finding, set: overrides, condition: condition && conditionText(condition) };
  });
}

/** With this change, the system recovers from a disturbance of `lastsMs`. If that is not the longest one, the longest one keeps it down. */
function recoveryWith(change: string, lastsMs: number, { words, disturbance }: RecoveryLimits): Recovery {
  const { longest: longestMs } = lengthsOf(disturbance);
  const tried = [{ lastsMs, isBack: true }];
  if (lastsMs < longestMs) tried.push({ lastsMs: longestMs, isBack: false });
  return { kind: "recovery", lasts: words.lasts, change, tried };
}

/** A `hongbao check` that fails in CI if the recovery limit comes closer; null if no such command can be made. */
function checkCommand(search: RecoveryLimits, { trials, scenario, commandOf }: Experiment): string | null {
  const overrides = checkOverrides(search, scenario);
  if (overrides === undefined || !trials.isValid(overrides)) return null;
  const flags = mergeOverrides(trials.setup.overrides, overrides).flatMap((override) => ["--set", override]);
  return aboutFile(commandOf([]), "check", commandText(flags));
}

/** Gives the faults the longest safe duration, and adds a budget on the time to recover from them. */
function checkOverrides(
  { disturbance, overrides, isAssumed, limit, blockedRun }: RecoveryLimits,
  scenario: Scenario,
): Overrides | undefined {
  const { kind, faults } = disturbance;
  const { below, backAfterMs } = limit;
  const [firstFault] = faults;
  if (kind === "rush" || firstFault === undefined || isAssumed) return undefined;
  if (below === null || backAfterMs === null || blockedRun) return undefined;
  // The budget refers to the faults by one name.
  const faultName = firstFault.name ?? firstFault.kind;
  if (faults.some((fault) => (fault.name ?? fault.kind) !== faultName)) return undefined;
  const durationS = Math.max(1, Math.floor(below / 1000));
  const recoveryMaxS = 30 * Math.ceil((below + backAfterMs + AT_ONCE_MS) / 30_000);
  const isRunTooShort = firstFault.at + 1000 * recoveryMaxS > scenario.run.to;
  if (isRunTooShort) return undefined;
  return [
    ...overrides,
    ...faults.map(
      (fault) => `faults.${segmentOf(scenario, scenario.faults.indexOf(fault))}.for=${durationS}s`,
    ),
    `budgets=[{id: comes-back, figure: recovery, fault: ${JSON.stringify(faultName)}, good: 99%, max: ${recoveryMaxS}s}]`,
  ];
}
