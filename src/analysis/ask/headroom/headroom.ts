import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { warningText } from "../../../findings/run/caveat.ts";
import type { LimitFinding, Tested } from "../../../findings/run/limit-text.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { factorText, percentText } from "../../../result/number-text.ts";
import { faultsUnderSuspicion } from "../../changes/suspects/suspects.ts";
import { OWN_RUN } from "../../search/doubts.ts";
import type { Bracket } from "../../search/limit/bracket.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { type Try, testedAt } from "../../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import type { ConfirmedLimit } from "./confirm-limit.ts";
import { findHeadroom, type LoadHeadroom } from "./find-headroom.ts";
import { LOAD_MAX } from "./load-runs.ts";
import { uncoveredText } from "./uncovered-impact.ts";

/** A limit this close to the current load counts as equal. */
const NEAR = 0.05;
/** The safe and the unsafe load differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.25;

/** Answers `hongbao ask room`: how much can the load grow? A scenario with faults is searched twice: with them, and without them. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { fromMs, toMs } = trials.setup.window;
  const removeFaults = faultsUnderSuspicion(scenario, fromMs, toMs).flatMap(({ overrides }) => overrides);
  const [asWritten, withoutFaults] = await Promise.all([
    findHeadroom({ trials, scenario, overrides: [] }),
    removeFaults.length === 0 ? undefined : findHeadroom({ trials, scenario, overrides: removeFaults }),
  ]);
  const loadText = loadWords(withoutFaults ? [asWritten, withoutFaults] : [asWritten]);
  const unseen = asWritten.current.goalsThatAre("unseen");
  const unseenWithoutFaults = withoutFaults?.current.goalsThatAre("unseen") ?? [];
  const onlyWarning = scenario.budgets.filter(({ severity }) => severity === "warn").map(({ id }) => id);

  const mainFindings = findingsOf(asWritten, loadText);
  const furtherFindings = withoutFaults ? findingsOf(withoutFaults, loadText, "without the faults") : [];
  const tries: Try[] = [{ what: "unchanged", outcome: asWritten.current }];
  if (withoutFaults) tries.push({ what: "without the faults", outcome: withoutFaults.current });
  tries.push(...triedLoads(asWritten, loadText, ""));
  if (withoutFaults) tries.push(...triedLoads(withoutFaults, loadText, ", without the faults"));
  return {
    tone: toneOf(asWritten),
    findings: [
      ...mainFindings,
      ...currentRunCaveats(asWritten),
      ...furtherFindings.filter((finding) => !mainFindings.some((earlier) => repeats(finding, earlier))),
      { kind: "warning", all: onlyWarning },
      { kind: "unseen", all: unseen },
      {
        kind: "unseen",
        tried: " without the faults",
        all: unseenWithoutFaults.filter((budget) => !unseen.includes(budget)),
      },
    ],
    tries,
    more: {
      room: { as: headroomData(asWritten), without: withoutFaults ? headroomData(withoutFaults) : null },
    },
  };
}

function repeats(finding: AnswerFinding, earlier: AnswerFinding): boolean {
  if (finding.kind === "uncovered" && earlier.kind === "uncovered")
    return finding.tried === earlier.tried && finding.all.every((impact) => earlier.all.includes(impact));
  return JSON.stringify(finding) === JSON.stringify(earlier);
}

/** The runs at the safe and the unsafe load, unless that is the current one. */
function triedLoads(headroom: LoadHeadroom, loadText: LoadText, suffix: string): Try[] {
  const runs: { load: number; outcome: TrialOutcome }[] = [];
  if ("safe" in headroom) runs.push(headroom.safe);
  if (headroom.kind === "limit") runs.push({ load: headroom.limit.unsafe, outcome: headroom.unsafeOutcome });
  return runs
    .filter(({ load }) => load !== 1)
    .map(({ load, outcome }) => ({ what: `${loadText(load)}${suffix}`, outcome }));
}

function toneOf(headroom: LoadHeadroom): AnswerDetails["tone"] {
  const { alwaysMissed, byChance, unsteady } = headroom;
  if (alwaysMissed.length + unsteadyAndMissed(headroom).length > 0) return "bad";
  if (byChance.length + unsteady.length > 0 || hasUncoveredImpact(headroom)) return "warn";
  if (!("safe" in headroom)) return "bad";
  if (headroom.kind === "limit" && isAtCurrentLoad(headroom.limit)) return "warn";
  if (headroom.kind === "limit" && headroom.limit.at < 1) return "bad";
  return safeLoadCaveat(headroom) ? "warn" : "good";
}

/**
 * First the budgets that no load meets, then the limit of the others, then what that limit does not say.
 *
 * @param given a condition of all these runs, which begins the sentences: "without the faults"
 */
function findingsOf(headroom: LoadHeadroom, loadText: LoadText, given?: string): AnswerFinding[] {
  const limits = missedAtAnyLoad(headroom).map((fails): LimitFinding => ({ kind: "limit", fails }));
  const findings: AnswerFinding[] = [...limits, { kind: "byChance", all: headroom.byChance }];
  if (headroom.kind === "met at highest load")
    findings.push({ kind: "limit", holds: metAt(`even at ${LOAD_MAX} times the current load`, headroom) });
  if (headroom.kind === "limit") {
    findings.push(limitFinding(headroom, loadText, given === undefined));
    if (headroom.tippingRuns !== undefined) findings.push({ kind: "tipping", runs: headroom.tippingRuns });
  }
  findings.push(...impactFindings(headroom, loadText));
  if (headroom.kind === "limit" && headroom.gap !== undefined)
    findings.push({ kind: "limit", fails: { at: loadText(headroom.gap.load), missed: headroom.gap.missed } });
  const missedNow = unsteadyAndMissed(headroom);
  findings.push(
    { kind: "needingLoad", all: headroom.needingLoad },
    { kind: "noLimit", all: missedNow },
    { kind: "close", all: headroom.unsteady.filter((budget) => !missedNow.includes(budget)) },
  );
  if (given === undefined) return findings;
  return findings.map((finding) => (finding.kind === "limit" ? { ...finding, given } : finding));
}

function metAt(at: string, { current, judged }: LoadHeadroom): NonNullable<LimitFinding["holds"]> {
  const others = [...current.readings.keys()].filter((budget) => !judged.includes(budget));
  return { at, met: judged, others };
}

/** Names the safe and the unsafe load, which were both run. Budgets are never called met at the estimate between them: half of the runs there miss one. */
function limitFinding(
  headroom: LoadHeadroom & ConfirmedLimit,
  loadText: LoadText,
  isAsWritten: boolean,
): LimitFinding {
  const { limit, firstMissed, undecided, whyNoVerdict: why, gap } = headroom;
  const { about, safe, unsafe } = limit;
  const spansCurrentLoad = safe < 1 && unsafe > 1;
  // "At 95 % and at 105 % of the current load" is easier to compare than "at 95 %, and with 5 % more".
  const text = spansCurrentLoad && unsafe < 2 ? shareOfLoadText : loadText;
  let estimate: string | undefined;
  if (about !== undefined)
    estimate = isAtCurrentLoad(limit) || about === 1 ? "at about the current load" : text(about, "about ");

  const missed = firstMissed.filter((budget) => !undecided.includes(budget));
  const finding = {
    kind: "limit",
    holds: metAt(text(safe, gap === undefined ? "up to " : ""), headroom),
    hasNoHeadroom: isAsWritten && missed.length > 0 && unsafe <= 1,
    estimate,
    isWide: unsafe > WIDE * safe,
    isAroundCurrent: firstMissed.length > 0 && spansCurrentLoad,
  } as const;
  if (firstMissed.length === 0) return finding;
  const fails = { at: text(unsafe), missed, undecided };
  return { ...finding, fails: why ? { ...fails, why } : fails };
}

/** What goes wrong at loads that meet the budgets. */
function impactFindings(headroom: LoadHeadroom, loadText: LoadText): AnswerFinding[] {
  const findings: AnswerFinding[] = [
    { kind: "uncovered", all: headroom.uncoveredNow.map(uncoveredText), tried: "even at the current load" },
  ];
  if (!("safe" in headroom)) return findings;
  const { load, impacts } = headroom.safe.uncovered;
  findings.push({
    kind: "uncovered",
    all: impacts.map(uncoveredText),
    tried: `${load > 1 ? "" : "even "}${loadText(load)}`,
  });
  const caveat = hasUncoveredImpact(headroom) ? undefined : safeLoadCaveat(headroom);
  if (caveat !== undefined)
    findings.push({ kind: "caveat", run: `the run ${loadText(headroom.safe.load)}`, caveat });
  return findings;
}

function hasUncoveredImpact(headroom: LoadHeadroom): boolean {
  if (headroom.uncoveredNow.length > 0) return true;
  return "safe" in headroom && headroom.safe.uncovered.impacts.length > 0;
}

/** The warning about the run at the safe load, if there is one. */
function safeLoadCaveat({
  kind,
  safe,
  current,
}: Extract<LoadHeadroom, { safe: unknown }>): string | undefined {
  const { outcome } = safe;
  // If the search has left out a budget on availability, the others may be met only because requests fail.
  const isAvailabilityMissed = outcome
    .goalsThatAre("missed")
    .some((budget) => outcome.isOf("availability", budget));
  if (isAvailabilityMissed && errorRateOf(outcome) > Math.max(LOSS_SHARES.some, 2 * errorRateOf(current)))
    return `${percentText(errorRateOf(outcome), 2)} of all requests were errors`;
  if (kind === "met at highest load") return warningText(outcome.caveats);
  // The warnings of the current load have a finding of their own.
  return warningText(
    outcome.caveats.filter((caveat) => !current.caveats.some((known) => known.kind === caveat.kind)),
  );
}

const errorRateOf = (outcome: TrialOutcome): number =>
  outcome.affectedCount("unanswered") / outcome.affectedCount("asked");

/** Blocked threads or missing messages in the current run, which may be why no load is safe. If all is met, `../answer.ts` adds the caveats. */
function currentRunCaveats(headroom: LoadHeadroom): AnswerFinding[] {
  const { current } = headroom;
  if (toneOf(headroom) !== "bad" && current.goalsMissedIn(0).length === 0) return [];
  return current.caveats
    .filter(({ kind }) => kind === "blocked" || kind === "missing")
    .map(({ text }) => ({ kind: "caveat", run: OWN_RUN, caveat: text }));
}

/** Budgets that the current load misses, and that chance decides at lower loads. */
const unsteadyAndMissed = ({ unsteady, current }: LoadHeadroom): string[] =>
  unsteady.filter((budget) => current.stateOf(budget) === "missed");

/** The budgets that are missed and have no safe load, grouped by the load at which a run showed that. */
function missedAtAnyLoad(headroom: LoadHeadroom): Tested[] {
  const { current, lowest = current, alwaysMissed, byChance, unsteady, judged } = headroom;
  const hasNoSafeLoad = headroom.kind === "missed at lowest load";
  const missedInSearch = hasNoSafeLoad ? headroom.firstMissed : [];
  const missedNow = current.goalsThatAre("missed");
  // A lower load makes a minimum throughput harder to meet, so that budget is reported at the current load.
  const throughput = alwaysMissed.filter((budget) => current.isOf("goodput", budget));
  const onlyAtLowest = missedInSearch.filter((budget) => current.stateOf(budget) === "kept");
  const atBothLoads = [...alwaysMissed, ...missedInSearch].filter(
    (budget) => !throughput.includes(budget) && !onlyAtLowest.includes(budget),
  );
  const evenAtLowest = testedAt("even at an eighth of the current load", lowest, atBothLoads);

  // The search leaves out a whole budget if one of its regions or components has no limit.
  const skipped = missedNow.filter(
    (budget) => ![...alwaysMissed, ...byChance, ...unsteady, ...judged].includes(budget),
  );
  // The lowest load may have too few requests for a verdict. No other sentence would then name these budgets.
  const unreported = hasNoSafeLoad
    ? missedNow.filter((budget) => judged.includes(budget) && !evenAtLowest.missed.includes(budget))
    : [];
  const groups: Tested[] = [
    evenAtLowest,
    testedAt("at an eighth of the current load, though not at the current load", lowest, onlyAtLowest),
    {
      ...testedAt("at the current load", current, unsteadyAndMissed(headroom)),
      missed: [...throughput, ...unsteadyAndMissed(headroom), ...skipped, ...unreported],
      undecided: byChance,
    },
  ];
  if (hasNoSafeLoad && missedInSearch.length + unreported.length === 0)
    groups.push(testedAt("at the current load", current));
  return groups.filter(({ missed, undecided = [] }) => missed.length + undecided.length > 0);
}

/** Whether the limit may be on either side of the current load. */
const isAtCurrentLoad = ({ at, low, high }: Bracket): boolean =>
  low < 1 && high > 1 && Math.abs(at - 1) < NEAR;

/** "at 91 % of the current load", "with 17 % more load", "at 2.4 times the current load" */
type LoadText = (load: number, before?: string) => string;

/** Words for the loads of an answer. If any limit is twice the current load or more, all are factors, so that readers can compare them. */
function loadWords(headrooms: readonly LoadHeadroom[]): LoadText {
  const areFactors = headrooms.some(
    (headroom) =>
      headroom.kind === "met at highest load" || (headroom.kind === "limit" && headroom.limit.unsafe >= 2),
  );
  return (load, before = "") => {
    if (load === 1) return `${before || "at "}the current load`;
    if (load < 1) return shareOfLoadText(load, before);
    return areFactors
      ? `at ${before}${factorText(load, load < 2 ? 3 : 2)} times the current load`
      : `with ${before}${percentText(load - 1, 2)} more load`;
  };
}

const shareOfLoadText = (load: number, before = ""): string =>
  `at ${before}${percentText(load, load < 1 ? 2 : 3)} of the current load`;

function headroomData(headroom: LoadHeadroom) {
  const limit = headroom.kind === "limit" ? headroom.limit : undefined;
  const firstMissed = "firstMissed" in headroom ? headroom.firstMissed : [];
  return {
    factor: limit?.at ?? null,
    low: limit?.low ?? null,
    high: limit?.high ?? null,
    first: firstMissed[0] ?? null,
    never: [...headroom.alwaysMissed],
  };
}
