import type { Answer } from "../answer.ts";
import { amountText, costText } from "../bill.ts";
import { LOAD } from "./axis.ts";
import { brokenThroughout, sharesOfLimit } from "./budget-used.ts";
import type { CapacityResult, Place } from "./capacity-result.ts";
import {
  missedText,
  numbersOf,
  perSecondText,
  requestsText,
  type SearchAnswer,
  valueTexts,
} from "./search-words.ts";
import { nounAt, partText } from "./size-words.ts";
import { isVague } from "./vague.ts";

/** The values that meet all goals, if the search varied another key than the load, such as servers or a partner's latency. */
export function valueAnswer(result: CapacityResult): SearchAnswer {
  const { axis, from, to, bound, assumes, status, find, limit, proven, system } = result;
  const valueWords = (place: Place): string =>
    axis === LOAD ? valueTexts(result, place)[1] : partText(axis, place.text);
  const vary = `--vary ${axis}=LOWEST..HIGHEST`;
  const elsewhere = `This range has no limit in it. To search another: ${vary}`;
  const answer = (
    tone: Answer["tone"],
    place: Place,
    headline: string,
    ...details: readonly string[]
  ): SearchAnswer => ({
    ...{ tone, headline, figure: valueTexts(result, place)[0], more: [] },
    details: [
      ...(assumes === undefined ? [] : [`This assumes that ${assumes}.`]),
      ...details,
      ...(bound === undefined ? [] : [`Larger values were not tested: ${bound}.`]),
    ],
  });
  const isCounted = nounAt(axis) !== undefined;
  const forLoad =
    system === undefined || !isCounted ? "" : ` for ${requestsText(perSecondText(system, system.own.load))}`;
  if (result.isLeast === true)
    return answer(
      "good",
      from,
      `${enoughText(valueWords(from), from)}${forLoad}`,
      ...differenceFromToday(result, from),
    );
  if (status === "all hold")
    return isCounted
      ? answer(
          "good",
          from,
          `${enoughText(valueWords(from), from)}${forLoad}${from.text === "1" ? "" : ", and perhaps fewer"}`,
          elsewhere,
        )
      : answer("good", to, `All goals are met from ${from.text} to ${valueWords(to)}`, elsewhere);
  if (status === "none holds" && brokenThroughout(result).length === 0)
    return answer(
      "warn",
      to,
      `No tested value of ${axis} from ${from.text} to ${to.text} meets all goals`,
      "They miss different goals, so a value between them may meet all. To find it, search a narrower range.",
    );
  if (status === "none holds")
    return answer(
      "bad",
      to,
      isCounted
        ? `Not even ${enoughText(valueWords(to), to)}${forLoad}`
        : axis === LOAD
          ? `Not even ${valueWords(from)} meets all goals`
          : `No value of ${axis} from ${from.text} to ${to.text} meets all goals`,
      `${missedText(result)} at every tested value.`,
      ...(isUnmoved(result)
        ? [`That hardly depends on ${axis}. Ask “why” for the cause.`]
        : [`Ask “why” for the cause${bound === undefined ? `, or search another range: ${vary}` : "."}`]),
    );
  if (limit === null)
    return answer(
      "warn",
      to,
      "The limit is not known",
      `A goal has no figure at an end of ${axis} from ${from.text} to ${to.text}.`,
    );
  const { at, low, high } = limit;
  // There is nothing between two consecutive whole numbers.
  const isClose = isCounted && high.number - low.number <= 1;
  if (!isClose && isVague({ low: low.number, high: high.number }))
    return answer(
      "warn",
      high,
      `The limit lies between ${valueTexts(result, low)[0]} and ${valueWords(high)}`,
      "More runs (--runs) may narrow this range.",
    );
  // Only a whole number was run as it is. At an estimate, about half of the runs miss a goal.
  const sure = proven !== null ? (isCounted ? at : proven.at) : find === "largest" ? low : high;
  const tone = proven === null ? "warn" : "good";
  if (
    isCounted &&
    find !== "largest" &&
    proven !== null &&
    proven.at.number !== sure.number &&
    isCloseAt(result, sure)
  )
    return answer(
      "warn",
      sure,
      `${valueWords(sure)} may be enough${forLoad}, and ${proven.at.text} are`,
      ...differenceFromToday(result, sure),
    );
  if (axis === LOAD && find === "largest" && high.number < 1)
    return answer(
      "bad",
      at,
      `Its traffic does not fit: the first goal breaks at about ${valueWords(at).replace("its", "that")}`,
    );
  if (find === "largest") return answer(tone, sure, `All goals are met up to ${valueWords(sure)}`);
  return answer(
    tone,
    sure,
    isCounted
      ? `${enoughText(valueWords(sure), sure)}${forLoad}${proven === null ? ", by estimate" : ""}`
      : `All goals are met from ${valueWords(sure)} on`,
    ...differenceFromToday(result, sure),
  );
}

/** Figures that differ by less than this share are the same. */
const SAME = 0.05;

/** Whether a goal that all values miss has about the same figure at each of them. */
const isUnmoved = (result: CapacityResult): boolean =>
  brokenThroughout(result).every((budget) => {
    const shares = sharesOfLimit(result.tested, budget).map(({ value }) => value);
    return shares.length > 1 && Math.max(...shares) < (1 + SAME) * Math.min(...shares);
  });

/** Whether the interval of a required goal's figure contains its limit at a tested value. */
function isCloseAt(result: CapacityResult, { number }: Place): boolean {
  const { budgets, tested } = result;
  const figures = tested.points[numbersOf(result).indexOf(number)]?.figures ?? [];
  return budgets.some(({ id, severity, max, min }) => {
    const { low, high } =
      figures[tested.figures.findIndex((figure) => figure.budgeted && figure.id === id)] ?? {};
    return (
      severity === "error" && ((max !== null && (high ?? max) > max) || (min !== null && (low ?? min) < min))
    );
  });
}

const enoughText = (what: string, { text }: Place): string => `${what} ${text === "1" ? "is" : "are"} enough`;

/** "That is 3 fewer than today, and saves 900 EUR/month." */
function differenceFromToday({ axis, system }: CapacityResult, { number }: Place): string[] {
  if (system?.varied === undefined || axis === LOAD) return [];
  const { today, each } = system.varied;
  const more = number - today;
  if (more === 0) return ["That is as many as today."];
  const cost =
    each === null || system.bill === null
      ? ""
      : `, and ${more > 0 ? "costs" : "saves"} ${costText(Math.abs(more) * each, system.bill.unit)}${more > 0 ? " more" : ""}`;
  return [`That is ${amountText(Math.abs(more))} ${more > 0 ? "more" : "fewer"} than today${cost}.`];
}
