import type { Answer } from "../schema/answer.ts";
import type { Span } from "../span.ts";

/** A period of a measurement, with its latency [ms]. */
export interface Wait extends Span {
  /** Requests a second. */
  readonly load: number;
  /** Absent if no request was answered. */
  readonly measured?: number;
  /** The lowest and highest latency of single runs; absent without runs. */
  readonly predicted?: readonly [least: number, most: number];
}

/** The test of a model on a peak that was not used for fitting. */
export interface Prediction {
  readonly name: string;
  readonly description: string;
  readonly about: string;
  readonly answer: Answer;
  /** The start of the clock for all times: "2015-02-18T20:00:00". */
  readonly start: string;
  /** The period that was used for fitting; absent if the model was tested without fitting. */
  readonly learned?: Span & { readonly load: number };
  readonly peak: Span & { readonly load: number };
  /** The latency that the picture shows: "browse p50". */
  readonly figure: string;
  /** The quiet period, and the peak with the time before it. */
  readonly parts: readonly (readonly Wait[])[];
  /** All figures of the peak. */
  readonly figures: readonly (readonly [name: string, predicted: string, measured: string])[];
  /** The changes of the file, as a diff. */
  readonly changes: readonly string[];
}
