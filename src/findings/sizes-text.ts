import { allDigitsText, factorText } from "../result/number-text.ts";
import type { Cure } from "../result/schema/fixes.ts";
import { constant, dividedBy, joined, msg, type Sentence, withText } from "../result/text/message.ts";

/** "15 servers of web instead of 6, and twice the carrier bandwidth" */
export function sizesText(
  more: readonly Pick<Cure["more"][number], "what" | "isCounted" | "from" | "to">[],
): Sentence {
  const each = more.map(({ what, isCounted, from, to }) =>
    isCounted
      ? msg`${withText(constant(to), allDigitsText)} ${{ name: what }} instead of ${withText(constant(from), allDigitsText)}`
      : msg`${withText(dividedBy(constant(to), constant(from)), timesText)} the ${{ name: what }}`,
  );
  return joined(each, ", and ");
}

/** "twice", "2.5 times" */
export function timesText(factor: number): string {
  const text = factorText(factor, 2);
  return text === "2" ? "twice" : `${text} times`;
}
