import { group } from "d3-array";
import type { Result } from "../../result/result.ts";
import { causes } from "../causes/causes.ts";
import { goalsLeft } from "../causes/unexplained.ts";
import { comparisonOf, type Finding, isMinorCause, type Question } from "./finding.ts";
import { remedies } from "./remedies.ts";

/**
 * All findings of a run and of the experiments in its result (`reruns`, `cures`): why it went wrong, and what would help. The form shows them.
 *
 * @param questions only the findings on these questions are worked out
 */
export const findingsOf = (result: Result, questions: readonly Question[]): Finding[] =>
  questions.flatMap((question) =>
    withPartsInPlace(SOURCES[question](result).sort((a, b) => rankOf(a) - rankOf(b) || b.weight - a.weight)),
  );

/** Each part of a cause follows that cause. */
function withPartsInPlace(all: readonly Finding[]): Finding[] {
  const runs = new Set(all.map(comparisonOf));
  const wholeOf = (part: Finding) => (part.kind === "cause" && runs.has(part.whole) ? part.whole : undefined);
  const parts = group(all, wholeOf);
  return (parts.get(undefined) ?? []).flatMap((one) => [
    one,
    ...((one.kind === "cause" && parts.get(one.without)) || []),
  ]);
}

const SOURCES: Readonly<Record<Question, (result: Result) => Finding[]>> = {
  why: causes,
  help: remedies,
};

/** Main causes come before minor causes. A size weighs only what other causes leave, which may be less than a minor cause weighs. */
function rankOf(finding: Finding): number {
  if (finding.kind === "cause") return isMinorCause(finding) ? -2 : -3;
  return finding.kind === "tooSmall" ? -3 : Number(finding.kind === "harmless");
}

/** A cause that decides no goal says little if it caused less than this share of the impact of the first one, or if another seed lacks its effect. */
const SMALL = 0.1;

/** Maximum number of causes in a terminal. */
const CAUSES_MAX = 3;

/** The causes and fixes that a reader should see first. */
export const firstFindings = (result: Result, questions: readonly Question[]): Finding[] =>
  firstOf(result, findingsOf(result, questions));

export function firstOf(result: Result, all: readonly Finding[]): Finding[] {
  const on = (wanted: Question) => all.filter(({ question }) => question === wanted);
  return [...firstCauses(result, on("why")), ...firstRemedies(on("help"))];
}

function firstCauses(result: Result, all: readonly Finding[]): Finding[] {
  const [first, ...others] = all;
  // What the first cause leaves may still miss a goal.
  const left = first && (goalsLeft(result, all) ? comparisonOf(first)?.after.value : undefined);
  // A small cause may be why an outage does not end.
  const isOutlasted = first?.kind === "cause" && first.overMs !== undefined && first.faults.length === 0;
  const small = isOutlasted ? 0 : SMALL * Math.min(first?.weight ?? 0, left || Number.POSITIVE_INFINITY);
  const isMinor = (finding: Finding) =>
    finding.kind === "harmless" ||
    (finding.kind === "cause" &&
      finding.goals.length === 0 &&
      finding.recoveredMs === undefined &&
      (finding.weight < small || finding.without.doubt !== undefined));
  // The parts of a cause must not hide another cause.
  const isPart = (finding: Finding) => Number(finding.kind === "cause" && finding.whole !== undefined);
  const next = others.filter((finding) => !isMinor(finding)).sort((a, b) => isPart(a) - isPart(b));
  const shown = [first, ...next].slice(0, CAUSES_MAX);
  return all.filter((finding) => shown.includes(finding));
}

/** The first remedy, the first one without a condition, one that meets more goals than these, one for lost messages, and one for a goal that is left. What is no remedy, such as a standby, stays. */
function firstRemedies(all: readonly Finding[]): Finding[] {
  const remedies = all.filter((finding) => finding.kind === "remedy");
  const first = [remedies[0], remedies.find(({ cure }) => cure.condition === undefined)];
  const most = Math.max(...first.map((remedy) => remedy?.goals.length ?? 0));
  const better = remedies.filter(({ goals }) => goals.length > most);
  const shown = [
    ...first,
    better.find(
      ({ cure, goals }) => cure.condition === undefined && goals.length >= (better[0]?.goals.length ?? 0),
    ) ?? better[0],
    remedies.find(({ changed }) => changed.measure === "missing"),
  ];
  const met = shown.flatMap((remedy) => remedy?.goals ?? []);
  shown.push(remedies.find(({ goals }) => goals.some((goal) => !met.includes(goal))));
  return all.filter((finding) => finding.kind !== "remedy" || shown.includes(finding));
}
