import { z } from "zod";
import { durationText } from "../number-text.ts";

/** Members that say how a metric counted what it could not measure. They depend on the run, unlike the metric's name. */
export const metricNotesShape = {
  /** The latency with which errors count, if there were any and no other budget limits them [ms]. */
  errorsCountAsMs: z.number().optional(),
  /** The age with which lost messages count, if there were any and no other budget limits them [ms]. */
  lostCountAsMs: z.number().optional(),
  /** The age with which the messages of a permanently stopped queue count [ms]. */
  stoppedCountAsMs: z.number().optional(),
  /** Set if a recovery time leaves out the outage of a later fault. */
  ignoresLaterFault: z.literal(true).optional(),
  /** Set if the run ended before the recovery, so that the value is only a lower bound. */
  isUnrecovered: z.literal(true).optional(),
};

export type MetricNotes = z.infer<z.ZodObject<typeof metricNotesShape>>;

const MEMBERS = Object.keys(metricNotesShape) as (keyof MetricNotes)[];

/** Copies the notes that are set, and no other member. */
export const metricNotesOf = (source: Readonly<MetricNotes>): MetricNotes =>
  Object.fromEntries(MEMBERS.flatMap((name) => (source[name] === undefined ? [] : [[name, source[name]]])));

/** Whether a latency counts errors as slow responses. */
export const countsUnanswered = ({ errorsCountAsMs }: Readonly<MetricNotes>): boolean =>
  errorsCountAsMs !== undefined;

export const STOPPED_QUEUE = "the queue has stopped permanently";

/** The notes in words: "errors count as taking 15 s". */
export function metricNoteTexts(notes: Readonly<MetricNotes>): string[] {
  const countAs = (subject: string, ms: number | undefined) =>
    ms === undefined ? [] : [`${subject} count as taking ${durationText(ms)}`];
  return [
    ...countAs("errors", notes.errorsCountAsMs),
    ...countAs("lost messages", notes.lostCountAsMs),
    ...countAs("messages in the stopped queue", notes.stoppedCountAsMs),
    ...(notes.ignoresLaterFault ? ["ignoring a later fault"] : []),
    ...(notes.isUnrecovered ? ["not reached before the run ended"] : []),
  ];
}
