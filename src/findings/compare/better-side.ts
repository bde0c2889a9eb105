import { groups, sort } from "d3-array";
import type { Comparison } from "../../result/compare/comparison.ts";
import { ABSENT } from "../../result/compare/scenario-changes.ts";
import { countsUnanswered } from "../../result/figures/metric-notes.ts";
import { withNotes } from "../../result/figures/metric-text.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import { percentText } from "../../result/number-text.ts";
import type { Answer } from "../../result/schema/answer.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { clip } from "../../result/text/terminal-text.ts";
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

/** A share that moves this far belongs in the headline, even if more seeds have to confirm it. */
const LARGE = 0.1;

export const MORE_SEEDS = "More seeds (--seeds) would show whether that is chance.";

/** The meaning of "better" and "perhaps". */
export function surenessText({ confidence, figures }: Pick<Comparison, "confidence" | "figures">): string {
  return `"Better" and "worse" are significant at ${percentText(confidence)} confidence, after a correction for testing ${figures.length} metrics at once. "Perhaps" is significant only without that correction.`;
}

/** The better side, and the goals that B misses: a gain is no good news while goals are missed. */
export function comparisonAnswer({
  figures,
  changes,
  pairs,
  missed,
  perhapsMissed,
  uneven = [],
}: Comparison): Answer {
  const stateOf = (side: "a" | "b", id: string) =>
    missed?.[side].includes(id) ? "missed" : perhapsMissed?.[side].includes(id) ? "perhaps" : "within";
  const answer = betterSide(
    sort(figures, ({ id }) => stateOf("a", id) === stateOf("b", id)),
    changes,
    pairs,
    (id) =>
      stateOf("a", id) === stateOf("b", id) &&
      figures.some((one) => stateOf("a", one.id) !== stateOf("b", one.id)),
  );
  const goals = new Set(
    [missed?.b, perhapsMissed?.b, missed?.a, perhapsMissed?.a].flatMap((ids) => ids ?? []),
  );
  return {
    ...answer,
    tone:
      answer.tone === "good" &&
      (missed?.b.length || perhapsMissed?.b.length || uneven.some(({ side }) => side === "B"))
        ? "warn"
        : answer.tone,
    details: [
      ...answer.details,
      ...uneven.map(
        ({ side, worst, best }) =>
          `The runs of ${side} differ widely: availability is ${percentText(best)} in the best run and ${percentText(worst)} in the worst.`,
      ),
      ...groups(goals, (id) => MISSED_BY[stateOf("a", id)][stateOf("b", id)]).map(([text, ids]) =>
        text.replace("*", () => goalsText(ids)),
      ),
    ],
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

/**
 * The better side, and the figures that show it.
 *
 * @param isMinor whether a figure decides no goal, while another figure does
 */
export function betterSide(
  compared: readonly MovedFigure[],
  changes: Comparison["changes"],
  pairs: number,
  isMinor = (_id: string) => false,
): Answer {
  // Another traffic changes the rate of answers by itself.
  const isOtherTraffic = changes.some(({ path }) => path.startsWith("traffic."));
  const figures = onceEach(compared)
    .filter(({ id }) => !(isOtherTraffic && id.endsWith(".goodput")))
    .map((figure) =>
      omitsLosses(figure, compared)
        ? { ...figure, text: withNotes(figure.text, ["errors are not counted"]) }
        : figure,
    );
  const moved = figures.filter((figure) => isNoticeable(figure) && !isForAnswers(figure, compared));
  const sure = moved.filter(isSureMove);
  const perhaps = moved.filter(
    (figure) =>
      figure.move.startsWith("perhaps") ||
      figure.move === "not judged" ||
      (!isSureMove(figure) && movesManyAnswers(figure)),
  );
  const isSure = sure.length > 0;
  // A latency that counts unanswered requests hides that requests are lost.
  const isLeading = (figure: MovedFigure) => Number(isAskedFor(figure) && !countsUnanswered(figure));
  const all = (isSure ? sure : perhaps).toSorted(
    (figure, other) => isLeading(other) - isLeading(figure) || byNotice(figure, other),
  );
  const [first] = all;
  if (first === undefined) return withoutDifference(compared, moved.length > 0 && pairs > 0);
  const isAgainst = (figure: MovedFigure): boolean => directionOf(figure) !== directionOf(first);
  const isWeighty = (figure: MovedFigure): boolean =>
    isSeenByUsers(figure) &&
    (figure.unit === "share" || (!isMinor(figure.id) && (movesFar(figure) || !movesFar(first))));
  const against =
    all.filter(isAgainst).find(isWeighty) ??
    all.filter(isAgainst).find((figure) => movesFar(figure) || !movesFar(first));
  // A more noticeable figure may have changed in the other direction, but without significance.
  const unsure = isSure
    ? perhaps
        .toSorted(byNotice)
        .find(
          (figure) =>
            (isAgainst(figure) || (movesManyAnswers(figure) && first.unit !== "share")) &&
            byNotice(figure, first) < 0,
        )
    : undefined;
  const side = `${sideText(changes)} ${isSure ? "is" : "may be"}`;
  const doubts = isSure ? [] : [MORE_SEEDS];
  if (against !== undefined && isWeighty(against))
    return {
      tone: "warn",
      headline: `${side} better in one way and worse in another.`,
      details: [...[first, against].map((figure) => capitalised(movedText(figure))), ...doubts],
    };
  if (unsure?.unit === "share" && isAgainst(unsure) && Math.abs(unsure.b - unsure.a) >= LARGE)
    return {
      tone: "warn",
      headline: `${side} ${directionOf(first)} in one way and perhaps ${directionOf(unsure)} in another.`,
      details: [capitalised(movedText(first)), `Perhaps ${movedText(unsure)} ${MORE_SEEDS}`],
    };
  // A rare kind of requests hardly shows in the share of all requests.
  const hardest =
    first.unit === "share" && first.better === "more"
      ? [...sure, ...perhaps].find(
          ({ id, a, b }) =>
            id.endsWith(".answered") && Math.abs(b - a) >= LARGE && (b - a) / (first.b - first.a) > 2,
        )
      : undefined;
  return {
    tone: !isSure ? "warn" : directionOf(first) === "better" ? "good" : "bad",
    headline: `${side} ${movedText(first)}`,
    details: [
      ...(hardest === undefined
        ? []
        : [`${isSureMove(hardest) ? "Much" : "Perhaps much"} ${movedText(hardest)}`]),
      ...(against === undefined
        ? []
        : [`${isSure ? "But another metric is" : "Another metric may be"} ${movedText(against)}`]),
      ...(unsure === undefined ? [] : [`Perhaps ${movedText(unsure)} ${MORE_SEEDS}`]),
      ...doubts,
    ],
  };
}

const isSureMove = ({ move }: MovedFigure): boolean => move === "better" || move === "worse";

/** @param isOpen whether a figure moved noticeably, but within chance */
function withoutDifference(compared: readonly MovedFigure[], isOpen: boolean): Answer {
  const isSame = compared.every(({ a, b }) => a === b);
  return {
    tone: "warn",
    headline: isOpen
      ? "The differences may be chance."
      : `No difference was seen${isSame ? "" : " that users would notice"}.`,
    details: isOpen ? ["More seeds (--seeds) may show a difference."] : [],
  };
}

function sideText(changes: Comparison["changes"]): string {
  const called = calledBy(changes, "after");
  return called === null ? "B" : `${capitalised(called)}, the system`;
}

/** "better: the availability of buy requests went from 97 % to 100 %." */
function movedText(figure: MovedFigure): string {
  const { text, unit, a, b } = figure;
  const valueText = (value: number, other: number) =>
    `${figure.isUnrecovered && value > other ? "over " : ""}${figureText(value, unit, other)}`;
  return `${directionOf(figure)}: the ${inPlainWords(text)} went from ${valueText(a, b)} to ${valueText(b, a)}.`;
}

/** The changes of settings, without the name and description. */
export const settingsIn = (changes: Comparison["changes"]): Comparison["changes"] =>
  changes.filter(({ path }) => path !== "name" && path !== "description");

/** A name for a side by its only changed setting, "with 6 call retries"; null if several settings changed. */
export function calledBy(changes: Comparison["changes"], side: "before" | "after"): string | null {
  const [change, other] = settingsIn(changes);
  return change === undefined || other !== undefined ? null : settingText(change.path, change[side]);
}

/** A setting in words: "with 6 call retries", "with call timeout 2s", "without hedging". */
export function settingText(path: string, written: string): string {
  const names = path.split(".");
  const [group = "", last = ""] = names.length > 1 ? names.slice(-2) : ["", ...names];
  if (group === "consumers" && last === "all") return settingText(names.slice(0, -1).join("."), written);
  if (group === "servers") return `${settingText(group, written)} in ${clip(last, 40)}`;
  const [family = "", part = ""] = names;
  if (names.length === 5 && names[2] === "calls")
    return `${settingText(last, written)} for calls from ${clip(part, 40)} to ${clip(group, 40)}`;
  if (group === "scaling" && ["min", "max"].includes(last) && /^\d+$/.test(written))
    return `with at ${last === "min" ? "least" : "most"} ${written} server${written === "1" ? "" : "s"} of ${clip(part, 40)}`;
  if (path === "traffic.load" && written === ABSENT) return "with the traffic as written";
  if (path === "traffic.load" && /^[\d.]+$/.test(written)) return `with ${written} times the traffic`;
  if (names.length === 3 && last === "admit") return `with ${written} of ${clip(part, 40)} requests admitted`;
  if (names.length === 3 && ["services", "partners", "queues", "requests"].includes(family))
    return `${settingText(last, written)} of ${clip(part, 40)}`;
  const name = last === "count" ? group : last;
  const words = clip(name.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase(), 40);
  const value = clip(written.replace(/^"(.*)"$/, "$1"), 40);
  if (/^faults\..*\.off$/.test(path)) return value === "true" ? "without the fault" : "with the fault";
  if (/^faults\..*\.for$/.test(path)) return `with a fault that lasts ${value}`;
  if (value === "true") return `with ${words}`;
  if (value === "false" || value === ABSENT) return `without ${words}`;
  if (/^[a-z]+$/i.test(value) && words !== name) return `with ${clip(name, 40)}: ${value}`;
  if (!/^[\d.]+$/.test(value) || !words.endsWith("s")) return `with ${words} ${value}`;
  return `with ${value} ${value === "1" ? words.replace(/ies$/, "y").replace(/s$/, "") : words}`;
}
