import { allDigitsText, percentText, rateText } from "../../../result/number-text.ts";
import { MISS_LABELS, type MissRow, rowsKey, rowText } from "../../../result/schema/miss.ts";
import { figureText } from "../../../result/text/figure-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { withoutRepeatedRows } from "../../../result/text/repeated-rows.ts";
import { runAmongText } from "../../../result/text/seed-text.ts";
import {
  clockPeriodText,
  isWholeRun,
  ONLY_WARNS,
  onlyWarns,
  partialPeriodText,
  passNotes,
  reasonTexts,
  worstFirst,
  worstRunText,
} from "../../../result/text/verdict-table.ts";
import {
  allVerdicts,
  type CheckedScenario,
  type CheckReport,
  type Judged,
  type JudgedFailure,
} from "../check-report.ts";

/** "7 scenarios, 54 verdicts: 52 pass, 1 fail, 1 undecided, 0 no data" */
export function countsText({ scenarios, counts }: CheckReport): string {
  const all = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const words = Object.entries(counts).map(([word, count]) => `${count} ${word}`);
  return `${countWithNoun(scenarios.length, "scenario")}, ${countWithNoun(all, "verdict")}: ${words.join(", ")}`;
}

/** A sentence for each study that the check has left out. */
export function leftOutText({ leftOut }: CheckReport): string[] {
  return leftOut.map(({ file }) => `Not checked: ${file} is a long study. To check it, name it alone.`);
}

/** The error that ended a scenario's runs, and whether the scenario or hongbao caused it. */
export function errorText({ error, blame }: Pick<CheckedScenario, "error" | "blame">): string | undefined {
  if (error === null) return undefined;
  return `The check was ended by an error in ${blame === undefined ? "hongbao" : "the scenario"}: ${error}`;
}

/** "5 runs with different seeds, simulating 1 in 319 requests" */
export function runText(scenario: CheckedScenario): string {
  const { k, interrupted, error, failures } = scenario;
  const { seeds } = scenario.seeds.length === 0 && failures !== undefined ? failures : scenario;
  const runs = `${countWithNoun(seeds.length, "run")}${seeds.length > 1 ? " with different seeds" : ""}`;
  const scale = k === null || k === 1 ? "" : `, simulating 1 in ${allDigitsText(k)} requests`;
  const ended = error !== null ? ", ended by an ERROR" : interrupted ? ", INTERRUPTED" : "";
  return `${runs}${scale}${ended}`;
}

/** The load that was judged, and the warnings on files of traffic. */
export const loadTexts = (scenario: CheckedScenario): string[] => [
  ...offeredLoadTexts(scenario),
  ...(scenario.load?.warnings ?? []).map((warning) => `Warning: ${warning}.`),
];

/** "Load: requests peak at 230/s.", and the period if it is not the whole run. */
export function offeredLoadTexts(scenario: CheckedScenario): string[] {
  const { load, period } = scenario;
  if (load === undefined) return [];
  const { peakRps, clients, hasFollowing } = load;
  const parts = [
    ...(peakRps > 0 || clients === 0 ? [`requests peak at ${rateText(peakRps)}`] : []),
    ...(clients > 0 ? [countWithNoun(clients, "closed-loop client")] : []),
    ...(hasFollowing ? ["the requests that follow them"] : []),
  ];
  return [
    `Load: ${parts.join(", plus ")}.`,
    ...(period === undefined ? [] : [`Period: only the time${partialPeriodText(scenario)} was checked.`]),
  ];
}

/** How sure the verdicts on budgets are. Undefined if no budget is met: the others show their confidence intervals. */
export function confidenceText({ verdicts }: CheckedScenario): string | undefined {
  if (!verdicts.some(({ verdict }) => verdict === "pass")) return undefined;
  const counts = new Map<number, number>();
  for (const { confidence } of verdicts) counts.set(confidence, (counts.get(confidence) ?? 0) + 1);
  const [[usual] = [0], ...others] = [...counts].sort(([a, n], [b, m]) => m - n || b - a);
  const exceptions = others.map(([of, n]) => `${percentText(1 - of)} for ${countWithNoun(n, "budget")}`);
  const subject = verdicts.length > 1 ? "any budget’s verdict" : `the verdict on “${verdicts[0]?.id}”`;
  return `The risk that random variation made ${subject} wrong is at most ${percentText(1 - usual)}${exceptions.length === 0 ? "" : ` (${exceptions.join(", ")})`}.`;
}

/** The period that a budget covers, unless that is the whole run, and how many of its time windows miss the limit. */
export function scopeTexts(judged: Judged, scenario: CheckedScenario): string[] {
  if (scenario.start === null) return [];
  const { all, bad, allowed, judged: sampled } = judged.slices;
  const tolerance = allowed > 0 ? `; the budget allows ${allowed}` : "";
  const samples = sampled < all ? ` Only ${sampled} had enough samples.` : "";
  const windows = `${bad} of ${all} time windows ${bad === 1 ? "misses" : "miss"} the limit${tolerance}.${samples}`;
  return [
    ...(isWholeRun(judged, scenario.verdicts)
      ? []
      : [`Measured ${clockPeriodText(scenario.start, judged.fromMs, judged.toMs)}.`]),
    ...(all <= 1 ? [] : [windows]),
  ];
}

/** The sentence on the worst run, if there is one. */
export function worstTexts(judged: Judged, scenario: CheckedScenario): string[] {
  const { worst, unit, max, min } = judged;
  if (worst === null) return [];
  return [worstRunText(worst, figureText(worst.value, unit, max, min), scenario)];
}

/** The sentences below a budget that is not met, apart from its rows. */
function detailsOf(judged: Judged, scenario: CheckedScenario): string[] {
  const { verdict, samples, samplesMin, replications, seen } = judged;
  const lacksSamples = verdict === "no data" && samples < samplesMin;
  return [
    ...scopeTexts(judged, scenario),
    ...reasonTexts(judged),
    ...(lacksSamples ? [`Samples: ${allDigitsText(samples)} in ${countWithNoun(replications, "run")}.`] : []),
    ...(seen === undefined ? worstTexts(judged, scenario) : []),
    ...(onlyWarns(judged) ? [ONLY_WARNS] : []),
  ];
}

/** Like `detailsOf`, but without a reason that an undecided budget above it has given. */
export function shownDetails(judged: Judged, scenario: CheckedScenario): string[] {
  const { verdict, why } = judged;
  if (verdict !== "undecided" || why === null) return detailsOf(judged, scenario);
  const first = worstFirst(scenario.verdicts).find((other) => other.verdict === verdict && other.why === why);
  if (first === undefined || first === judged) return detailsOf(judged, scenario);
  return [...detailsOf({ ...judged, why: null }, scenario), `The reason is the same as for “${first.id}”.`];
}

/** The notes below the budgets of a scenario, warnings first. */
export function notesOf(scenario: CheckedScenario): string[] {
  const { caveat, onlyIf, verdicts } = scenario;
  return [
    caveat,
    ...passNotes(verdicts),
    onlyIf?.text,
    chosenScaleText(scenario),
    planText(scenario),
    confidenceText(scenario),
  ].filter((note) => note !== undefined);
}

/** How hongbao chose the scale, and which verdicts have runs at 1/1 behind them. */
export function chosenScaleText(scenario: CheckedScenario): string | undefined {
  const { k, chosenScale } = scenario;
  if (chosenScale === undefined) return undefined;
  const repeat = k === chosenScale.k ? "" : `, and went on at 1/${k}`;
  const judged = allVerdicts(scenario);
  if (judged.length === 0) return undefined;
  const estimates = judged.filter(({ isConfirmed }) => isConfirmed === false);
  const confirmation = confirmationText(estimates, judged.length);
  // The gate has a scale of its own.
  if (chosenScale.k === 1) return estimates.length === 0 ? undefined : confirmation;
  return `The file states no scale, so hongbao chose 1/${chosenScale.k}${repeat}. ${confirmation}`;
}

function confirmationText(estimates: readonly { readonly id: string }[], verdicts: number): string {
  if (estimates.length === 0) return "All verdicts are confirmed at 1/1.";
  if (estimates.length === verdicts) return "The verdicts are estimates, and not confirmed at 1/1.";
  const names = [...new Set(estimates.map(({ id }) => `“${id}”`))];
  return `The verdicts are confirmed at 1/1, except for ${listText(names, 4)}.`;
}

/** Introduces the rows of a missed budget, which prove no cause; undefined without rows. */
export function observedText({ seen, worst }: Judged, { seeds }: CheckedScenario): string | undefined {
  if (seen === undefined || seen.rows.length === 0) return undefined;
  const run = runAmongText(seen.seed, seeds);
  return `Observed in ${seen.seed === worst?.seed ? `the worst run (${run})` : run}`;
}

/** The rows of a missed budget as lines of a message. */
export function seenLines(judged: Judged, scenario: CheckedScenario): string[] {
  const observed = observedText(judged, scenario);
  const rows = (judged.seen?.rows ?? []).map((row) => `${MISS_LABELS[row.kind]}: ${rowText(row)}`);
  return observed === undefined ? [] : [`${observed}:`, ...rows];
}

/** Verdicts that end a build or warn, worst first: by level, then by how far the figure is beyond its limit. */
export function errorsAndWarnings(
  report: CheckReport,
): { scenario: CheckedScenario; judged: Judged | JudgedFailure }[] {
  const rank = ({ level, verdict }: Judged | JudgedFailure) =>
    (level === "error" ? 0 : 2) + (verdict === "fail" ? 0 : 1);
  const margin = (judged: Judged | JudgedFailure) => ("rule" in judged ? 0 : (judged.margin ?? 0));
  return report.scenarios
    .flatMap((scenario) => allVerdicts(scenario).map((judged) => ({ scenario, judged })))
    .filter(({ judged }) => judged.level !== "none")
    .sort((a, b) => rank(a.judged) - rank(b.judged) || margin(a.judged) - margin(b.judged));
}

function countWithNoun(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}

export const planText = ({ hasPlan }: CheckedScenario): string | undefined =>
  hasPlan && "The planned traffic (the key plan) is tested only by hongbao capacity.";

/** A budget's rows, without those that a budget above it has shown for the same run. */
export function shownRows(judged: Judged, { verdicts }: CheckedScenario): readonly MissRow[] {
  const sorted = worstFirst(verdicts);
  const earlier = sorted
    .slice(0, sorted.indexOf(judged))
    .flatMap(({ id, seen }) =>
      seen !== undefined && seen.seed === judged.seen?.seed ? { id, rows: seen.rows } : [],
    );
  return withoutRepeatedRows(judged.seen?.rows ?? [], earlier);
}

/** Stands in for a budget's rows, if a budget above it has the same. */
export function sameRowsText({ id, seen }: Judged, { verdicts }: CheckedScenario): string | undefined {
  if (seen === undefined || seen.rows.length === 0) return undefined;
  const first = worstFirst(verdicts).find((other) => rowsKey(other.seen?.rows ?? []) === rowsKey(seen.rows));
  return first === undefined || first.id === id
    ? undefined
    : `The observations are the same as for “${first.id}”.`;
}
