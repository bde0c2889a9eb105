import { isRoughCount, scaledCountText } from "../../result/derived/significance.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { FULL } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import {
  type FormattedNumber,
  pathText,
  type Sentence,
  type SourcedNumber,
  withText,
} from "../../result/text/message.ts";
import { approximateCountText, countWithDigits, roundedCountText } from "../../result/text/people-text.ts";
import type { ReportCell } from "../../result/text/report-table.ts";

type CountedRun = Pick<Result, "books"> & { readonly scale: Pick<Result["scale"], "k"> };

/** The counts of a book that come from simulated requests, not from the queue's own messages. */
const OF_REQUESTS = /publishedTwice|unconfirmed/;

/** The real requests or messages that each sample of a count stands for. */
function weightOf({ scale, books = {} }: CountedRun, { from }: SourcedNumber): number {
  const counted = Object.entries(books).filter(([queue]) => from.includes(`${pathText(["books", queue])}.`));
  if (counted.length === 0 || OF_REQUESTS.test(from)) return scale.k;
  return Math.max(...counted.map(([, { weight = scale.k }]) => weight));
}

/**
 * A count of requests or messages, with the digits that its samples carry, and marked if they are few. Not for parts, faults or goals, which are not scaled.
 *
 * @param text default: three digits at 1/1, and at most two at a coarser scale
 */
export function countIn(
  run: CountedRun,
  count: SourcedNumber,
  text?: (value: number) => string,
): FormattedNumber {
  const k = weightOf(run, count);
  const withDigits = (value: number) => countWithDigits(value, run.scale.k > 1 ? 2 : 3);
  return withText(count, (value) => scaledCountText(value, k, text ?? withDigits));
}

/** "about 410 million", or "~60,000" if the count is rough. */
export const approximateCountIn = (result: Result, count: SourcedNumber): FormattedNumber =>
  countIn(
    result,
    count,
    isRoughCount(count.value, weightOf(result, count)) ? roundedCountText : approximateCountText,
  );

export const percent = (share: SourcedNumber): FormattedNumber =>
  withText(share, (value) => percentText(value, 2));

/** A busy share. Unlike an availability, it has no use for the digits near 100 %. */
export const utilisation = (share: SourcedNumber, digits = 2): FormattedNumber =>
  withText(share, (value) => percentText(value >= FULL ? 1 : value, digits));

export const lasting = (ms: SourcedNumber, digits?: number): FormattedNumber =>
  withText(ms, (value) => durationText(value, digits));

export const asSentence = (cell: ReportCell): Sentence =>
  typeof cell === "string" ? [{ name: cell }] : cell;

/** All names, each in quotes: an id may be any word. */
export const quotedList = (ids: readonly string[]): string => ids.map((id) => `“${id}”`).join(", ");

/** "budget “up”", "budgets “up”, “fast”" */
export const budgetsText = (ids: readonly string[]): string =>
  `budget${ids.length === 1 ? "" : "s"} ${quotedList(ids)}`;

/** The items whose conditions hold, of a list of `condition && item`. */
export const present = <Item>(items: readonly (Item | false | undefined)[]): Item[] =>
  items.filter((item): item is Item => item !== false && item !== undefined);
