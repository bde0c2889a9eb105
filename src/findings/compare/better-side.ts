import { groups, sort } from "d3-array";
import type { Comparison } from "../../result/compare/comparison.ts";
import { countsUnanswered } from "../../result/figures/metric-notes.ts";
import { withNotes } from "../../result/figures/metric-text.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import { percentText } from "../../result/number-text.ts";
import type { Goal } from "../../result/result.ts";
import type { Answer } from "../../result/schema/answer.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import {
  byNotice,
  directionOf,
  isAskedFor,
  isForAnswers,
  isNoticeable,
  isSeenByUsers,
  type MovedFigure,
  movesFar,
  movesManyAnswers,
  omitsLosses,
  onceEach,
} from "./noticed.ts";
import { calledBy } from "./setting-text.ts";

/** A share that moves this far belongs in the headline, even if more seeds have to confirm it. */
const LARGE = 0.1;

export const MORE_SEEDS = "More seeds would show whether that is chance.";

/** The meaning of "better" and "perhaps". */
export function surenessText({ confidence, figures }: Pick<Comparison, "confidence" | "figures">): string {
  return `"Better" and "worse" are significant at ${percentText(confidence)} confidence, after a correction for testing ${figures.length} metrics at once. "Perhaps" is significant only without that correction.`;
}

/** The answer of a comparison of two scenarios, A and B: whether B is better, and which goals each side misses. */
export function comparisonAnswer(comparison: Comparison): Answer {
  const { figures: metrics, changes, pairs, missed, perhapsMissed, uneven = [] } = comparison;
  const stateOf = (side: "a" | "b", id: string) => {
    if (missed?.[side].includes(id)) return "missed";
    return perhapsMissed?.[side].includes(id) ? "perhaps" : "within";
  };
  // A metric that changes the verdict of its goal comes first, and outweighs those that do not.
  const isDecisive = (id: string) => stateOf("a", id) !== stateOf("b", id);
  const isAnyDecisive = metrics.some(({ id }) => isDecisive(id));
  const decisiveFirst = sort(metrics, ({ id }) => !isDecisive(id));
  const answer = betterSide(decisiveFirst, changes, pairs, (id) => isAnyDecisive && !isDecisive(id));

  const goalsAtRisk = (side: "a" | "b") => [...(missed?.[side] ?? []), ...(perhapsMissed?.[side] ?? [])];
  const goals = new Set([...goalsAtRisk("b"), ...goalsAtRisk("a")]);
  const goalSentences = groups(goals, (id) => MISSED_BY[stateOf("a", id)][stateOf("b", id)]).map(
    ([template, ids]) => template.replace("*", () => goalsText(ids)),
  );
  const unevenSentences = uneven.map(
    ({ side, worst, best }) =>
      `The runs of ${side} differ widely: availability is ${percentText(best)} in the best run and ${percentText(worst)} in the worst.`,
  );
  // A gain is no good news while B still has problems.
  const hasProblems = goalsAtRisk("b").length > 0 || uneven.some(({ side }) => side === "B");
  return {
    ...answer,
    tone: answer.tone === "good" && hasProblems ? "warn" : answer.tone,
    details: [...answer.details, ...unevenSentences, ...goalSentences],
  };
}

/** The answer for two single runs if a budget has opposite verdicts in them; otherwise undefined. */
export function changedVerdicts(
  a: readonly Goal[],
  b: readonly Goal[],
  changes: Comparison["changes"],
): Answer | undefined {
  const pairs = b.flatMap((goal) => {
    const earlier = a.find(({ id }) => id === goal.id);
    return goal.isKept !== null && earlier?.isKept === !goal.isKept ? { goal, earlier } : [];
  });
  if (pairs.length === 0) return undefined;
  const isWorse = pairs.some(({ goal }) => !goal.isKept);
  const clauses = groups(pairs, ({ goal }) => (goal.isKept ? "meets" : "misses")).map(
    ([verb, same]) => `${verb} ${goalsText(same.map(({ goal }) => goal.id))}`,
  );
  const valueText = ({ value, unit, max, min }: Goal) =>
    value === null ? "no data" : figureText(value, unit, max, min);
  return {
    tone: isWorse ? "bad" : b.every(({ isKept }) => isKept) ? "good" : "warn",
    headline: `${sideText(changes)} now ${clauses.join(", and ")}.`,
    details: pairs
      .slice(0, 2)
      .map(({ goal, earlier }) => `The ${goal.text} went from ${valueText(earlier)} to ${valueText(goal)}.`),
  };
}

/** Sentences about goals, by their state in A and in B. */
const MISSED_BY = {
  missed: {
    missed: "Both A and B miss *.",
    perhaps: "A misses *, and B may, too.",
    within: "Only A misses *.",
  },
  perhaps: {
    missed: "B misses *, and A may, too.",
    perhaps: "Both A and B may miss *.",
    within: "A may miss *.",
  },
  within: { missed: "Only B misses *.", perhaps: "B may miss *.", within: "" },
} as const;

/** The metrics that moved noticeably from A to B. */
interface Moves {
  /** The metric for the headline. It is sure if any is. */
  readonly main: MovedFigure;
  /** The metrics that moved the other way, and are as certain as `main`. The most noticeable comes first. */
  readonly opposite: readonly MovedFigure[];
  /** Those whose move is significant, and those whose move may be chance. */
  readonly sure: readonly MovedFigure[];
  readonly unsure: readonly MovedFigure[];
}

/**
 * Whether B is better or worse than A. The metric that users notice most decides, unless an important one moved the other way.
 *
 * @param pairs the number of pairs of runs
 * @param isMinor whether a metric decides no goal, while another metric does
 */
export function betterSide(
  compared: readonly MovedFigure[],
  changes: Comparison["changes"],
  pairs: number,
  isMinor = (_id: string) => false,
): Answer {
  const moved = noticeableMoves(compared, changes);
  const moves = classified(moved);
  if (moves === undefined) return withoutDifference(compared, moved.length > 0 && pairs > 0);
  const { main, opposite } = moves;
  const isSure = isSureMove(main);
  const subject = `${sideText(changes)} ${isSure ? "is" : "may be"}`;
  const doubts = isSure ? [] : [MORE_SEEDS];

  const isComparable = (metric: MovedFigure) => movesFar(metric) || !movesFar(main);
  const tradeOff = opposite
    .filter(isSeenByUsers)
    .find((metric) => metric.unit === "share" || (!isMinor(metric.id) && isComparable(metric)));
  if (tradeOff !== undefined)
    return {
      tone: "warn",
      headline: `${subject} better in one way and worse in another.`,
      details: [capitalised(movedText(main)), capitalised(movedText(tradeOff)), ...doubts],
    };

  const rival = unsureRival(moves);
  const rivalSentences = rival === undefined ? [] : [`Perhaps ${movedText(rival)} ${MORE_SEEDS}`];
  if (rival?.unit === "share" && isOpposite(rival, main) && isLargeMove(rival))
    return {
      tone: "warn",
      headline: `${subject} ${directionOf(main)} in one way and perhaps ${directionOf(rival)} in another.`,
      details: [capitalised(movedText(main)), ...rivalSentences],
    };

  const details: string[] = [];
  const mostAffected = mostAffectedRequestType(moves);
  if (mostAffected)
    details.push(`${isSureMove(mostAffected) ? "Much" : "Perhaps much"} ${movedText(mostAffected)}`);
  const exception = opposite.find(isComparable);
  if (exception)
    details.push(`${isSure ? "But another metric is" : "Another metric may be"} ${movedText(exception)}`);
  const toneIfSure = directionOf(main) === "better" ? "good" : "bad";
  return {
    tone: isSure ? toneIfSure : "warn",
    headline: `${subject} ${movedText(main)}`,
    details: [...details, ...rivalSentences, ...doubts],
  };
}

/** The metrics that moved enough to be noticed, and not only as a side effect of more or fewer responses. */
function noticeableMoves(compared: readonly MovedFigure[], changes: Comparison["changes"]): MovedFigure[] {
  // Other traffic changes the rate of responses by itself.
  const hasOtherTraffic = changes.some(({ path }) => path.startsWith("traffic."));
  return onceEach(compared)
    .filter(({ id }) => !(hasOtherTraffic && id.endsWith(".goodput")))
    .filter((metric) => isNoticeable(metric) && !isForAnswers(metric, compared))
    .map((metric) =>
      omitsLosses(metric, compared)
        ? { ...metric, text: withNotes(metric.text, ["errors are not counted"]) }
        : metric,
    );
}

/** Undefined if all moves are well within chance. */
function classified(moved: readonly MovedFigure[]): Moves | undefined {
  const sure = moved.filter(isSureMove);
  const unsure = moved
    .filter((metric) => !isSureMove(metric))
    .filter(
      (metric) =>
        metric.move.startsWith("perhaps") || metric.move === "not judged" || movesManyAnswers(metric),
    );
  // Metrics with a budget come first. But a latency that counts errors as slow would hide that requests fail.
  const priorityOf = (metric: MovedFigure) => Number(isAskedFor(metric) && !countsUnanswered(metric));
  const candidates = sure.length > 0 ? sure : unsure;
  const ranked = candidates.toSorted((a, b) => priorityOf(b) - priorityOf(a) || byNotice(a, b));
  const [main] = ranked;
  if (main === undefined) return undefined;
  return { main, opposite: ranked.filter((metric) => isOpposite(metric, main)), sure, unsure };
}

/** A metric that users notice more than the sure main one, and that would change the answer if more seeds confirmed it. */
function unsureRival({ main, unsure }: Moves): MovedFigure | undefined {
  if (!isSureMove(main)) return undefined;
  return unsure
    .toSorted(byNotice)
    .filter((metric) => byNotice(metric, main) < 0)
    .find((metric) => isOpposite(metric, main) || (movesManyAnswers(metric) && main.unit !== "share"));
}

/** The availability of a request type, if it moved over twice as far as the main share. A rare type hardly shows in the total. */
function mostAffectedRequestType({ main, sure, unsure }: Moves): MovedFigure | undefined {
  if (main.unit !== "share" || main.better !== "more") return undefined;
  return [...sure, ...unsure]
    .filter((metric) => metric.id.endsWith(".answered") && isLargeMove(metric))
    .find(({ a, b }) => (b - a) / (main.b - main.a) > 2);
}

const isOpposite = (metric: MovedFigure, other: MovedFigure): boolean =>
  directionOf(metric) !== directionOf(other);

const isLargeMove = ({ a, b }: MovedFigure): boolean => Math.abs(b - a) >= LARGE;

const isSureMove = ({ move }: MovedFigure): boolean => move === "better" || move === "worse";

/** @param mayBeChance whether a metric moved noticeably, but within chance */
function withoutDifference(compared: readonly MovedFigure[], mayBeChance: boolean): Answer {
  const isSame = compared.every(({ a, b }) => a === b);
  return {
    tone: "warn",
    headline: mayBeChance
      ? "The differences may be chance."
      : `No difference was seen${isSame ? "" : " that users would notice"}.`,
    details: mayBeChance ? ["More seeds may show a difference."] : [],
  };
}

function sideText(changes: Comparison["changes"]): string {
  const called = calledBy(changes, "after");
  return called === null ? "B" : `${capitalised(called)}, the system`;
}

/** "better: the availability of buy requests went from 97 % to 100 %." */
function movedText(metric: MovedFigure): string {
  const { text, unit, a, b } = metric;
  const valueText = (value: number, other: number) =>
    `${metric.isUnrecovered && value > other ? "over " : ""}${figureText(value, unit, other)}`;
  return `${directionOf(metric)}: the ${inPlainWords(text)} went from ${valueText(a, b)} to ${valueText(b, a)}.`;
}
