import { exclusionText } from "../../../findings/capacity/exclusion-words.ts";
import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { warningText } from "../../../findings/run/caveat.ts";
import type { LimitFinding, Tested } from "../../../findings/run/limit-text.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { countsErrors } from "../../../result/figures/figure-groups.ts";
import { factorText, percentText } from "../../../result/number-text.ts";
import { faultlessOverrides } from "../../capacity/trying.ts";
import { OWN_RUN } from "../../search/doubts.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { type Try, testedAt } from "../../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import {
  findHeadroom,
  type LoadHeadroom,
  type LoadLimit,
  type SafeLoad,
  type TestedLoad,
} from "./find-headroom.ts";
import { uncoveredText } from "./uncovered-impact.ts";

/** A limit this close to the current load counts as equal. */
const NEAR = 0.05;
/** The safe and the unsafe load differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.25;
/** An estimate of the limit is too rough to print if its interval is wider than this share. */
const ROUGH = 0.1;

/** Answers `hongbao ask room`: how much can the load grow? A scenario with faults is searched twice: with them, and without them. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const removeFaults = faultlessOverrides(scenario, trials.setup.window);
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
  const runs = [
    ...(headroom.safe ? [{ ...headroom.safe, load: printedLoad(headroom.safe.load, "down") }] : []),
    ...(headroom.kind === "limit"
      ? [{ ...headroom.unsafe, load: printedLoad(headroom.unsafe.load, "up") }]
      : []),
  ];
  return runs
    .filter(({ load }) => load !== 1)
    .map(({ load, outcome }) => ({ what: `${loadText(load)}${suffix}`, outcome }));
}

function toneOf(headroom: LoadHeadroom): AnswerDetails["tone"] {
  if (headroom.alwaysMissed.length > 0 || headroom.kind === "queue grows at any load") return "bad";
  if (headroom.byChance.length > 0 || hasUncoveredImpact(headroom)) return "warn";
  if (headroom.kind === "no budget to judge" || headroom.kind === "no load meets") return "bad";
  if (headroom.kind === "limit" && headroom.limit.high < 1) return "bad";
  const { safe } = headroom;
  return safe === undefined || safe.load <= 1 || safeLoadCaveat(headroom, safe) ? "warn" : "good";
}

/**
 * First the budgets that no load meets, then the limit of the others, then what that limit does not say.
 *
 * @param given a condition of all these runs, which begins the sentences: "without the faults"
 */
function findingsOf(headroom: LoadHeadroom, loadText: LoadText, given?: string): AnswerFinding[] {
  const limits = missedAtAnyLoad(headroom).map((fails): LimitFinding => ({ kind: "limit", fails }));
  const findings: AnswerFinding[] = [...limits, { kind: "byChance", all: headroom.byChance }];
  if (headroom.kind === "met at highest load") {
    const at = `even ${loadText(printedLoad(headroom.safe.load, "down"))}`;
    findings.push({ kind: "limit", holds: metAt(at, headroom) });
  }
  if (headroom.kind === "queue grows at any load") {
    const { lowestTested } = headroom;
    findings.push({
      kind: "limit",
      fails: missedAt(`even ${loadText(lowestTested.load)}`, lowestTested, []),
    });
  }
  if (headroom.kind === "unproven") findings.push({ kind: "unproven", all: headroom.budgets });
  if (headroom.kind === "limit") {
    const { safe, gap, tippingRuns, firstMissed, judged } = headroom;
    findings.push(limitFinding(headroom, loadText, given === undefined));
    if (tippingRuns !== undefined) findings.push({ kind: "tipping", runs: tippingRuns });
    if (gap !== undefined) findings.push({ kind: "limit", fails: missedAt(loadText(gap.load), gap, judged) });
    else if (safe === undefined) findings.push({ kind: "unproven", all: firstMissed });
  }
  findings.push(...impactFindings(headroom, loadText), { kind: "needingLoad", all: headroom.needingLoad });
  if (given === undefined) return findings;
  return findings.map((finding) => (finding.kind === "limit" ? { ...finding, given } : finding));
}

function metAt(at: string, { current, judged }: LoadHeadroom): NonNullable<LimitFinding["holds"]> {
  const others = [...current.readings.keys()].filter((budget) => !judged.includes(budget));
  return { at, met: judged, others };
}

/** Names the safe and the unsafe load, which were both run. Budgets are never called met at the estimate between them: half of the runs there miss one. */
function limitFinding(
  headroom: LoadHeadroom & LoadLimit,
  loadText: LoadText,
  isAsWritten: boolean,
): LimitFinding {
  const { limit, firstMissed, current } = headroom;
  const safe = headroom.safe && printedLoad(headroom.safe.load, "down");
  const unsafe = printedLoad(headroom.unsafe.load, "up");
  const spansCurrentLoad = safe !== undefined && safe < 1 && unsafe > 1;
  // "At 95 % and at 105 % of the current load" is easier to compare than "at 95 %, and with 5 % more".
  const text = spansCurrentLoad && unsafe < 2 ? shareOfLoadText : loadText;
  const about = Math.max(safe ?? 0, Math.min(unsafe, printedLoad(limit.at, "down")));
  const isAtCurrentLoad = about === 1 || (limit.low < 1 && limit.high > 1 && Math.abs(limit.at - 1) < NEAR);
  const estimate = isAtCurrentLoad ? "at about the current load" : text(about, "about ");
  const finding = {
    kind: "limit",
    fails: missedAt(text(unsafe), headroom.unsafe, firstMissed),
    hasNoHeadroom: isAsWritten && unsafe <= 1 && firstMissed.some((id) => current.stateOf(id) === "missed"),
    estimate: !limit.isLeap && limit.high - limit.low <= ROUGH * limit.at ? estimate : undefined,
    isWide: safe !== undefined && unsafe > WIDE * safe,
    isAroundCurrent: spansCurrentLoad,
  } as const;
  return safe === undefined ? finding : { ...finding, holds: metAt(text(safe, "up to "), headroom) };
}

/** Budgets whose estimate is beyond the limit at a load. They only "may be missed" unless the seeds agree. */
function missedAt(at: string, { outcome, exclusion }: TestedLoad, budgets: readonly string[]): Tested {
  if (exclusion) return { at, missed: [], why: exclusionText(exclusion) };
  const { missed, undecided = [], why } = testedAt(at, outcome, budgets);
  return {
    at,
    missed,
    undecided: missed.length + undecided.length > 0 ? undecided : budgets,
    ...(why && { why }),
  };
}

/** What goes wrong at loads that meet the budgets. */
function impactFindings(headroom: LoadHeadroom, loadText: LoadText): AnswerFinding[] {
  const findings: AnswerFinding[] = [
    { kind: "uncovered", all: headroom.uncoveredNow.map(uncoveredText), tried: "even at the current load" },
  ];
  const { safe } = headroom;
  if (safe === undefined) return findings;
  const { load, impacts } = safe.uncovered;
  findings.push({
    kind: "uncovered",
    all: impacts.map(uncoveredText),
    tried: `${load > 1 ? "" : "even "}${loadText(printedLoad(load, "down"))}`,
  });
  const caveat = hasUncoveredImpact(headroom) ? undefined : safeLoadCaveat(headroom, safe);
  if (caveat !== undefined)
    findings.push({ kind: "caveat", run: `the run ${loadText(printedLoad(safe.load, "down"))}`, caveat });
  return findings;
}

function hasUncoveredImpact(headroom: LoadHeadroom): boolean {
  if (headroom.uncoveredNow.length > 0) return true;
  return headroom.safe !== undefined && headroom.safe.uncovered.impacts.length > 0;
}

/** The warning about the run at the safe load, if there is one. */
function safeLoadCaveat({ kind, current }: LoadHeadroom, { outcome }: SafeLoad): string | undefined {
  // If the search has left out a budget on availability, the others may be met only because requests fail.
  const isAvailabilityMissed = outcome
    .goalsThatAre("missed")
    .some((budget) => countsErrors(outcome.budgetOf(budget)));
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

/** The budgets that are missed and have no safe load, grouped by the load at which a run showed that. */
function missedAtAnyLoad(headroom: LoadHeadroom): Tested[] {
  const { current, lowest = current, alwaysMissed, byChance, judged } = headroom;
  const hasNoSafeLoad = headroom.kind === "no load meets";
  const missedInSearch = hasNoSafeLoad ? headroom.firstMissed : [];
  const missedNow = current.goalsThatAre("missed");
  // A lower load makes a minimum throughput harder to meet, so that budget is reported at the current load.
  const throughput = alwaysMissed.filter((budget) => isOn(current.budgetOf(budget), "responses", "rate"));
  const onlyAtLowest = missedInSearch.filter((budget) => current.stateOf(budget) === "kept");
  const atBothLoads = [...alwaysMissed, ...missedInSearch].filter(
    (budget) => !throughput.includes(budget) && !onlyAtLowest.includes(budget),
  );
  const evenAtLowest = testedAt("even at an eighth of the current load", lowest, atBothLoads);

  // The search leaves out a whole budget if one of its regions or components has no limit.
  const skipped = missedNow.filter((budget) => ![...alwaysMissed, ...byChance, ...judged].includes(budget));
  // The lowest load may have too few requests for a verdict. No other sentence would then name these budgets.
  const unreported = hasNoSafeLoad
    ? missedNow.filter((budget) => judged.includes(budget) && !evenAtLowest.missed.includes(budget))
    : [];
  const groups: Tested[] = [
    evenAtLowest,
    testedAt("at an eighth of the current load, though not at the current load", lowest, onlyAtLowest),
    { at: "at the current load", missed: [...throughput, ...skipped, ...unreported], undecided: byChance },
  ];
  if (hasNoSafeLoad && missedInSearch.length + unreported.length === 0)
    groups.push(testedAt("at the current load", current));
  return groups.filter(({ missed, undecided = [] }) => missed.length + undecided.length > 0);
}

/** A load as answers print it: whole per cent, or three digits. It is rounded away from the limit. */
function printedLoad(load: number, way: "down" | "up"): number {
  const unit = 10 ** (Math.floor(Math.log10(load)) - (load < 1 ? 1 : 2));
  const units = way === "down" ? Math.floor(load / unit + 1e-6) : Math.ceil(load / unit - 1e-6);
  return Number((unit * units).toPrecision(3));
}

/** "at 91 % of the current load", "with 17 % more load", "at 2.4 times the current load" */
type LoadText = (load: number, before?: string) => string;

/** Words for the loads of an answer. If any limit is twice the current load or more, all are factors, so that readers can compare them. */
function loadWords(headrooms: readonly LoadHeadroom[]): LoadText {
  const areFactors = headrooms.some(
    (headroom) =>
      headroom.kind === "met at highest load" || (headroom.kind === "limit" && headroom.unsafe.load >= 2),
  );
  return (load, before = "") => {
    if (load === 1) return `${before || "at "}the current load`;
    if (load < 1) return shareOfLoadText(load, before);
    return areFactors
      ? `at ${before}${factorText(load, 3)} times the current load`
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
