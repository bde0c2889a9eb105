import { group, min } from "d3-array";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { causes } from "./causes/causes.ts";
import { leavesLittle } from "./causes/tried.ts";
import { goalsLeft } from "./causes/unexplained.ts";
import {
  comparisonOf,
  type Finding,
  isMinorCause,
  type Moment,
  QUESTIONS,
  type Question,
} from "./finding.ts";
import { harms } from "./harms.ts";
import { moments } from "./moments/moments.ts";
import { remedies } from "./remedies.ts";

/**
 * All findings of a run and of the experiments in its result (`reruns`, `cures`): what happened, why, what would help, and the course of
 * the run. Terminal, page and JSON all show the beginning of this list:
 *
 *     for (const finding of findingsOf(result)) plainText(findingText(result, finding))     // finding-text.ts
 *     plainText(headline(result))                                                           // headline.ts: at most 14 words
 *
 * What happened depends on no experiment, so it can be shown before the search for causes. Runs in browsers, too.
 *
 * @param questions only the findings on these questions are worked out
 */
export const findingsOf = (result: Result, questions: readonly Question[] = QUESTIONS): Finding[] =>
  questions.flatMap((question) =>
    withPartsInPlace(SOURCES[question](result).sort((a, b) => rankOf(a) - rankOf(b) || b.weight - a.weight)),
  );

/** "Leaving out only" is about the line before it, so each part of a cause follows that cause. */
function withPartsInPlace(all: readonly Finding[]): Finding[] {
  const runs = new Set(all.map(comparisonOf));
  const wholeOf = (part: Finding) =>
    part.kind === "cause" && runs.has(part.whole?.without) ? part.whole?.without : undefined;
  const parts = group(all, wholeOf);
  return (parts.get(undefined) ?? []).flatMap((one) => [
    one,
    ...((one.kind === "cause" && parts.get(one.without)) || []),
  ]);
}

/** The findings on the course of the run, in order of time. */
export const momentsOf = (result: Result): Moment[] =>
  findingsOf(result, ["when"]).filter((finding) => finding.kind === "moment");

const SOURCES: Readonly<Record<Question, (result: Result) => Finding[]>> = {
  what: harms,
  why: causes,
  help: remedies,
  sure: (result) => [...otherSeeds(result), ...certainty(result)],
  when: moments,
};

/** Maximum number of harms, and of causes, that every medium begins with. */
const FIRST_MAX = { what: 2, why: 3, sure: 2, when: Number.POSITIVE_INFINITY };

/** Kinds that come after proven causes, whatever their count. */
const UNPROVEN: readonly Finding["kind"][] = ["during", "harmless"];

/** Main causes come before minor causes. A size weighs only what other causes leave, which may be less than a minor cause weighs. */
function rankOf(finding: Finding): number {
  if (finding.kind === "cause") return isMinorCause(finding) ? -2 : -3;
  return finding.kind === "tooSmall" ? -3 : UNPROVEN.indexOf(finding.kind);
}

/** Kinds that say little beside another finding on the same question. */
const MINOR: readonly Finding["kind"][] = ["reduced", ...UNPROVEN];

/** A cause that decides no goal says little if it did less than this share of the harm of the first one, or if another seed lacks its effect. */
const SMALL = 0.1;

/** The findings that a reader should see first. By default without how sure they are. */
export function firstFindings(
  result: Result,
  questions: readonly Question[] = ["what", "why", "help"],
): Finding[] {
  return questions.flatMap((question) => {
    const some = findingsOf(result, [question]);
    if (question === "help") return firstRemedies(some);
    const [first, ...others] = some.filter(({ kind }) => kind !== "goals");
    // What the first cause leaves may still miss a goal.
    const left = first && (goalsLeft(result, some) ? comparisonOf(first)?.after.value : undefined);
    // A small cause may be why an outage does not end.
    const isOutlasted = first?.kind === "cause" && first.overMs !== undefined && first.faults.length === 0;
    const small = isOutlasted ? 0 : SMALL * Math.min(first?.weight ?? 0, left || Number.POSITIVE_INFINITY);
    // "All requests were answered" must not stand alone if many answers lack something. The gala leaves out features by design.
    const isDegradedNews = ({ kind, weight }: Finding) =>
      kind === "reduced" && (weight > 0 || (first?.kind === "answered" && !hasPackets(result)));
    const isMinor = (finding: Finding) =>
      (MINOR.includes(finding.kind) && !isDegradedNews(finding)) ||
      (finding.kind === "cause" &&
        finding.goals.length === 0 &&
        finding.recoveredMs === undefined &&
        (finding.weight < small || finding.without.doubt !== undefined));
    // Late messages of several queues must not hide unanswered requests.
    const isLost = ({ kind }: Finding) => Number(kind === "unanswered");
    // Nor must the parts of a cause hide another cause.
    const isPart = (finding: Finding) => Number(finding.kind === "cause" && finding.whole !== undefined);
    const next = others
      .filter((finding) => !isMinor(finding))
      .sort((a, b) => isLost(b) - isLost(a) || isPart(a) - isPart(b));
    const shown = [first, ...next].slice(0, FIRST_MAX[question]);
    return some.filter(
      (finding) =>
        finding.kind === "goals" ||
        finding.kind === "assumes" ||
        shown.includes(finding) ||
        (["reduced", "unfinished"].includes(finding.kind) && finding.weight > 0 && !hasPackets(result)),
    );
  });
}

/** The first remedy, the first one without a condition, one that meets more goals than these, one for lost messages, and one for a goal that is left. What is no remedy, such as a standby, stays. */
function firstRemedies(all: readonly Finding[]): Finding[] {
  const remedies = all.filter((finding) => finding.kind === "remedy");
  const first = [remedies[0], remedies.find(({ condition }) => condition === undefined)];
  const most = Math.max(...first.map((remedy) => remedy?.goals.length ?? 0));
  const better = remedies.filter(({ goals }) => goals.length > most);
  const shown = [
    ...first,
    better.find(
      ({ condition, goals }) => condition === undefined && goals.length >= (better[0]?.goals.length ?? 0),
    ) ?? better[0],
    remedies.find(({ changed }) => changed.measure === "missing"),
  ];
  const met = shown.flatMap((remedy) => remedy?.goals ?? []);
  shown.push(remedies.find(({ goals }) => goals.some((goal) => !met.includes(goal))));
  return all.filter((finding) => finding.kind !== "remedy" || shown.includes(finding));
}

const otherSeeds = ({ missedByChance }: Result): Finding[] =>
  missedByChance === undefined ? [] : [{ question: "sure", kind: "otherSeeds", weight: 0 }];

/** Whether other seeds confirm the causes and remedies that a reader sees first. Those that they do not confirm say so themselves. */
function certainty(result: Result): Finding[] {
  const first = firstFindings(result, ["why", "help"]);
  const fixes = first.filter(({ kind }) => kind === "remedy").length;
  const isOfCause = fixes === 0;
  const isOfSeveral = isOfCause ? first.filter(comparisonOf).length > 1 : fixes > 1;
  // "The cause" would follow the sentence that none was found.
  if (isOfCause && first.some(({ kind }) => kind === "lossesUnexplained")) return [];
  const states = first.flatMap((finding) => {
    const comparison = comparisonOf(finding);
    if (comparison?.unconfirmedGoals?.length || (finding.kind === "remedy" && finding.chance)) return [false];
    return comparison === undefined || comparison.effect === "none" ? [] : [comparison.isConfirmed];
  });
  const [isConfirmed = false] = states;
  const hasOpenGoal = first.some(
    (finding) =>
      finding.kind === "remedy" &&
      (finding.undecided.length + finding.missed.length + finding.changed.closeGoals.length > 0 ||
        (finding.goals.length === 0 && !leavesLittle(finding.changed))),
  );
  const seeds = min(first, (finding) => comparisonOf(finding)?.otherSeeds) ?? 0;
  return states.length === 0 ||
    states.some((state = false) => state !== isConfirmed) ||
    states.includes(false)
    ? []
    : [
        {
          question: "sure",
          kind: "certainty",
          weight: 0,
          isConfirmed,
          isOfCause,
          isOfSeveral,
          hasOpenGoal,
          seeds,
        },
      ];
}
