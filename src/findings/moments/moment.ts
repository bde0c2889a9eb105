import type { Spell } from "../../result/derived/spells.ts";
import type { Result, StepSeries } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  type FormattedNumber,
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

/** An event in the course of the run, or a window in which a part was saturated. It names no cause. */
export interface Moment {
  readonly atMs: number;
  readonly at: FormattedNumber;
  readonly text: Sentence;
  /** Empty if there is nothing to add. */
  readonly detail: Sentence;
  /** The faulty or overloaded part. Absent if it is unknown, and the moment is only a symptom. */
  readonly part?: string;
  readonly event: keyof typeof ROLES;
  readonly role: (typeof ROLES)[keyof typeof ROLES];
  /** Whether a terminal leaves it out. */
  readonly isDetail?: boolean;
  /** For a fault: its indexes in `incidents`. */
  readonly incidents?: readonly number[];
  /** The end of a fault or spike, if it has one. */
  readonly until?: SourcedNumber | undefined;
  /** Saturated or missing parts, and when. */
  readonly full?: { readonly text: Sentence; readonly spans: readonly Span[] };
}

/** The kinds of moments. Each is a trigger, a part that gave way, a protection, an intervention, the end of the disturbance, or a disturbance without end. */
const ROLES = {
  fault: "fault",
  rush: "fault",
  overload: "broke",
  throttling: "broke",
  health: "broke",
  connections: "broke",
  breaker: "broke",
  route: "broke",
  masking: "broke",
  queueLag: "broke",
  retries: "broke",
  losses: "broke",
  standstill: "broke",
  degradation: "saved",
  fallback: "saved",
  operator: "hand",
  scaling: "hand",
  rebalance: "broke",
  recovery: "end",
  caughtUp: "end",
  unrecovered: "open",
} as const;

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
  ...outcomes: readonly (keyof StepSeries)[]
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

/** Calls an only set "database", and "set-03/1" a replica. The gala keeps its sets. */
function withDatabaseWords(result: Result, text: Sentence): Sentence {
  if (hasPackets(result)) return text;
  const words = text.map((part) =>
    typeof part === "object" && "name" in part ? { name: databaseWords(result, part.name) } : part,
  );
  // "database: database down" repeats itself.
  return /^database: database\b/.test(plainText(words)) ? words.slice(2) : words;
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
