import type { Spell } from "../../result/derived/spells.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  joined,
  plainText,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  times,
  withTimeText,
} from "../../result/text/message.ts";
import { databaseWords } from "../first-screen/words.ts";
import { type Moment, ROLES } from "../run/finding.ts";

/** The start of a window of `series.steps` or `series.parts`. */
export function startOf(
  result: Result,
  length: "stepWindowMs" | "partWindowMs",
  window: number,
): SourcedNumber {
  return plus(sumAt(result, "series", "fromMs"), times(constant(window), sumAt(result, "series", length)));
}

/** The start and the end of some windows of `series.steps`. */
export const timesOf = (result: Result, [from, to]: Spell) => ({
  at: startOf(result, "stepWindowMs", from),
  until: startOf(result, "stepWindowMs", to),
});

/** The window of `series.steps` that begins at a time. */
export const windowAt = ({ series }: Result, atMs: number): number =>
  Math.ceil((atMs - series.fromMs) / series.stepWindowMs);

/** Requests of all steps in some windows, by outcome. */
export function requests(
  result: Result,
  span: readonly [number, number],
  ...outcomes: readonly string[]
): SourcedNumber {
  return outcomes.map((name) => sumAt(result, "series", "steps", "*", name, span)).reduce(plus);
}

/** The time of a timeline event. */
export const eventAt = (result: Result, event: number): SourcedNumber =>
  sumAt(result, "timeline", event, "atMs");

/** The start of a window, or of a fault within it, because no effect comes before its cause. */
export function sinceFault(result: Result, at: SourcedNumber, windowMs: number): SourcedNumber {
  const struck = result.timeline.findIndex(
    ({ kind, atMs }) => kind === "fault" && atMs > at.value && atMs < at.value + windowMs,
  );
  return struck < 0 ? at : eventAt(result, struck);
}

/** Replaces "set-03" by "database set-03", or by "database" if there is only one. The gala keeps its sets. */
function withDatabaseWords(result: Result, text: Sentence): Sentence {
  if (hasPackets(result)) return text;
  const words = text.map((part) =>
    typeof part === "object" && "name" in part ? { name: databaseWords(result, part.name) } : part,
  );
  // "database: database down" repeats itself.
  if (/^database: database\b/.test(plainText(words))) return words.slice(2);
  // "database set-01: database 3 times as slow" repeats itself, too.
  const isNumbered = /^database set-\d+: database /.test(plainText(words));
  return words.map((part, i) =>
    isNumbered && i === 2 && typeof part === "object" && "name" in part
      ? { name: part.name.replace(/^database /, "") }
      : part,
  );
}

/** @param part the faulty or overloaded part, if it is a single one */
export const moment = (
  result: Result,
  at: SourcedNumber,
  event: Moment["event"],
  text: Sentence,
  detail: Sentence = [],
  part?: string,
): Moment => ({
  question: "when",
  kind: "moment",
  weight: 0,
  atMs: at.value,
  at: withTimeText(result, at),
  text: withDatabaseWords(result, text),
  // Late requests may still be in flight then, and meet a later fault.
  detail:
    at.value > result.clock.toMs && ROLES[event] !== "end" && event !== "unrecovered"
      ? joined([["after the traffic had ended"], ...(detail.length === 0 ? [] : [detail])])
      : detail,
  event,
  role: ROLES[event],
  ...(part === undefined ? {} : { part }),
});
