import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { allDigitsText, countText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets, usedSteps } from "../../result/steps.ts";
import { msg, type Sentence, type SourcedNumber, sumAt, withText } from "../../result/text/message.ts";
import { countWithDigits, roundedCountText } from "../../result/text/people-text.ts";
import { typeName } from "../../result/text/type-name.ts";
import { ownRequestNoun, requestNoun } from "../first-screen/words.ts";
import { countIn } from "../form/cells.ts";

/** Maximum number of kinds of requests that a sentence names. */
export const NAMED_MAX = 3;
export const TENTH = 0.1;

/** "browse and buy requests"; "requests" if these are all kinds, or too many to name. */
export function kinds(result: Result, steps: readonly Step[]): Sentence {
  const all = usedSteps(result);
  if (steps.length === all.length && all.length > 1) return ["requests"];
  if (steps.length > NAMED_MAX) return ["requests"];
  const isPlain = steps.every((step) => ownRequestNoun(result, step) === undefined);
  const named = steps.map(
    (step, i): Sentence =>
      isPlain && i < steps.length - 1 ? [{ name: typeName(step) }] : requestNoun(result, step),
  );
  return named.flatMap((label, i) => (i === 0 ? label : [i === named.length - 1 ? " and " : ", ", ...label]));
}

/** Messages that never arrive are counted with the late ones. */
export const lateWords = (result: Result): string =>
  (hasPackets(result) ? result.money.missingCredits : sumAt(result, "books", "*", "missing").value) > 0
    ? "late or missing"
    : "late";

/** A noun in the plural, or in the singular after "1". */
export function singularOrPlural({ value }: SourcedNumber, noun: Sentence): Sentence {
  const last = noun.at(-1);
  return roundedCountText(value) === "1" && typeof last === "string" && last.endsWith("s")
    ? [...noun.slice(0, -1), last.slice(0, -1)]
    : noun;
}

export const count = (number: SourcedNumber) => withText(number, roundedCountText);

/** Requests or messages, and how many there were in all. */
interface Part {
  readonly count: SourcedNumber;
  readonly of: SourcedNumber;
}

/** "21,700 of 22,400", with as many digits as distinguish the two counts. */
function exactPartOf({ count, of }: Part): Sentence {
  const digits = [2, 3].find((n) => countWithDigits(count.value, n) !== countWithDigits(of.value, n));
  const text = (value: number) =>
    digits === undefined ? allDigitsText(Math.round(value)) : countWithDigits(value, digits);
  return msg`${withText(count, text)} of ${withText(of, text)}`;
}

/** "11,300 of 66,000" */
export function partOf(result: Result, part: Part): Sentence {
  const some = countIn(result, part.count);
  const all = countIn(result, part.of);
  return some.text === all.text && part.count.value < part.of.value
    ? exactPartOf(part)
    : msg`${some} of ${all}`;
}

/** A number of requests a second, which may be small. */
export const perSecond = (number: SourcedNumber) =>
  withText(number, (value) => (value < 10 ? countText(value, 2) : roundedCountText(value)));

/** Whether a count is a large enough share of all requests to need a sentence. */
export const areManyRequests = (result: Result, { value }: SourcedNumber): boolean =>
  value > LOSS_SHARES.some * sumAt(result, "totals", "*", "offered").value;
