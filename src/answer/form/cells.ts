import { type FormattedNumber, type Sentence, type SourcedNumber, withText } from "../../result/message.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { countWithDigits } from "../../result/people-text.ts";
import type { ReportCell } from "../../result/report-table.ts";
import type { Result } from "../../result/result.ts";

/** A count with three digits. At a coarse scale, the third one would be chance. */
export const countIn = ({ scale }: Result, count: SourcedNumber): FormattedNumber =>
  withText(count, (value) => countWithDigits(value, scale.k > 1 ? 2 : 3));

export const percent = (share: SourcedNumber): FormattedNumber =>
  withText(share, (value) => percentText(value, 2));

export const lasting = (ms: SourcedNumber, digits?: number): FormattedNumber =>
  withText(ms, (value) => durationText(value, digits));

export const asSentence = (cell: ReportCell): Sentence =>
  typeof cell === "string" ? [{ name: cell }] : cell;

/** All names, each in quotes: an id may be any word. */
export const quotedList = (ids: readonly string[]): string => ids.map((id) => `“${id}”`).join(", ");

/** The items whose conditions hold, of a list of `condition && item`. */
export const present = <Item>(items: readonly (Item | false | undefined)[]): Item[] =>
  items.filter((item): item is Item => item !== false && item !== undefined);
