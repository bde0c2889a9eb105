import { sort } from "d3-array";
import type { Result } from "../../result/result.ts";
import { causes } from "../causes/causes.ts";
import { goalsLeft } from "../causes/unexplained.ts";
import { comparisonOf, type Finding, type FindingOf, isMinorCause, type Question } from "./finding.ts";
import { remedies } from "./remedies.ts";

/**
 * All findings of a run and of the experiments in its result (`reruns`, `cures`): why it went wrong, and what would help. The form shows them.
 *
 * @param questions only the findings on these questions are worked out
 */
export const findingsOf = (result: Result, questions: readonly Question[]): Finding[] =>
  questions.flatMap((question) =>
    withMembersInPlace(
      SOURCES[question](result).sort((a, b) => rankOf(a) - rankOf(b) || b.weight - a.weight),
    ),
  );

const SOURCES: Readonly<Record<Question, (result: Result) => Finding[]>> = {
  why: causes,
  help: remedies,
};

/** Main causes come first, then minor causes, then other findings, and last the faults that did not matter. */
function rankOf(finding: Finding): number {
  switch (finding.kind) {
    case "cause":
      return isMinorCause(finding) ? 1 : 0;
    // A size is a main cause, although its weight may be small: it counts only the impact that other causes leave.
    case "tooSmall":
      return 0;
    case "harmless":
      return 3;
    default:
      return 2;
  }
}

/** Moves each cause that is a member of a larger cause (`whole`) to directly behind that cause. */
function withMembersInPlace(findings: readonly Finding[]): Finding[] {
  const comparisons = new Set(findings.map(comparisonOf));
  const wholeOf = (finding: Finding) =>
    finding.kind === "cause" && comparisons.has(finding.whole) ? finding.whole : undefined;
  const byWhole = Map.groupBy(findings, wholeOf);
  const membersOf = (finding: Finding) =>
    finding.kind === "cause" ? (byWhole.get(finding.without) ?? []) : [];
  return findings
    .filter((finding) => wholeOf(finding) === undefined)
    .flatMap((finding) => [finding, ...membersOf(finding)]);
}

/** A cause is small if it caused less than this share of the impact of the first one. */
const SMALL = 0.1;

/** Maximum number of causes in a terminal. */
const CAUSES_MAX = 3;

/** The causes and fixes that a reader should see first. */
export const firstFindings = (result: Result, questions: readonly Question[]): Finding[] =>
  firstOf(result, findingsOf(result, questions));

export function firstOf(result: Result, findings: readonly Finding[]): Finding[] {
  const about = (wanted: Question) => findings.filter(({ question }) => question === wanted);
  return [...firstCauses(result, about("why")), ...firstFixes(about("help"))];
}

/** The first cause, and further ones that decide a goal, prevent the recovery, or are large and confirmed by other seeds. */
function firstCauses(result: Result, findings: readonly Finding[]): Finding[] {
  const [first, ...others] = findings;
  if (first === undefined) return [];
  const weightMin = notableWeight(result, first, findings);
  const isNotable = (finding: Finding) => {
    if (finding.kind !== "cause") return finding.kind !== "harmless";
    if (finding.goals.length > 0 || finding.recoveredMs !== undefined) return true;
    return finding.weight >= weightMin && finding.without.doubt === undefined;
  };
  // The members of one cause must not crowd out another cause.
  const isMember = (finding: Finding) => finding.kind === "cause" && finding.whole !== undefined;
  const shown = [first, ...sort(others.filter(isNotable), isMember)].slice(0, CAUSES_MAX);
  return findings.filter((finding) => shown.includes(finding));
}

/** The weight below which a cause is small next to the first cause. */
function notableWeight(result: Result, first: Finding, findings: readonly Finding[]): number {
  // If an outage outlasts its spike, even a small cause may be why it does not end.
  const isOutlastedSpike = first.kind === "cause" && first.overMs !== undefined && first.faults.length === 0;
  if (isOutlastedSpike) return 0;
  // If the impact that the first cause leaves still misses a goal, other causes are measured against that rest.
  const rest = comparisonOf(first)?.after.value;
  return SMALL * (rest && goalsLeft(result, findings) ? Math.min(first.weight, rest) : first.weight);
}

/** The first fix, and further ones that each offer something new. Other findings, such as the need for a standby, all stay. */
function firstFixes(findings: readonly Finding[]): Finding[] {
  const fixes = findings.filter((finding) => finding.kind === "remedy");
  const isUnconditional = ({ cure }: FindingOf<"remedy">) => cure.condition === undefined;
  const shown = [fixes[0], fixes.find(isUnconditional)];

  // A fix that meets more goals than these two, if possible without a condition.
  const shownGoalCount = Math.max(...shown.map((fix) => fix?.goals.length ?? 0));
  const stronger = fixes.filter(({ goals }) => goals.length > shownGoalCount);
  const strongerGoalCount = stronger[0]?.goals.length ?? 0;
  shown.push(
    stronger.find((fix) => isUnconditional(fix) && fix.goals.length >= strongerGoalCount) ?? stronger[0],
  );
  // A fix for missing messages, and one for a goal that no other shown fix meets.
  shown.push(fixes.find(({ changed }) => changed.measure === "missing"));
  const metGoals = shown.flatMap((fix) => fix?.goals ?? []);
  shown.push(fixes.find(({ goals }) => goals.some((goal) => !metGoals.includes(goal))));
  return findings.filter((finding) => finding.kind !== "remedy" || shown.includes(finding));
}
