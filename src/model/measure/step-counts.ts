import { type CountedWindows, WindowedCounts } from "../../stats/time-series.ts";
import type { AnswerOutcome, CountColumn, FailureReason, Refuser, StepNumber } from "../base/numbers.ts";

/** Columns of the counts per step and window. */
export const COLUMN_OFFERED: CountColumn = 0;
export const COLUMN_ATTEMPTS: CountColumn = 1;
export const COLUMN_FULL: CountColumn = 2;
export const COLUMN_DEGRADED: CountColumn = 3;
export const COLUMN_REFUSED: CountColumn = 4;
export const COLUMN_FAILED: CountColumn = 5;
/** Offset of four more columns, which count the ends of requests (COLUMN_FULL to COLUMN_FAILED) in the window in which the request began. */
export const BEGUN = 4;
export const COLUMNS = 10;

/**
 * Which part rejected a request:
 * - access, set: its overload control,
 * - packet: the packet's own queue,
 * - early: the access layer, because it knows that the set would reject the request,
 * - ladder: a ladder that has stopped the step, or for shakes an operator who admits fewer,
 * - later: no part; a page says "later", because the set with the data cannot answer now,
 * - service: a service without free capacity,
 * - admission: operators who admit fewer requests than arrive.
 */
export const REFUSERS = [
  "access",
  "set",
  "packet",
  "early",
  "ladder",
  "later",
  "service",
  "admission",
] as const;
export const REFUSED_BY_ACCESS: Refuser = 0;
export const REFUSED_BY_SET: Refuser = 1;
export const REFUSED_BY_PACKET: Refuser = 2;
export const REFUSED_EARLY: Refuser = 3;
export const REFUSED_BY_LADDER: Refuser = 4;
export const TOLD_LATER: Refuser = 5;
export const REFUSED_BY_SERVICE: Refuser = 6;
export const REFUSED_BY_ADMISSION: Refuser = 7;

/** Why a request got no good answer in time. */
export const FAILURES = [
  "timeout",
  "carrier",
  "access",
  "call",
  "storage",
  "partner",
  "service",
  "lapsed",
] as const;
/** The answer came after the client had stopped waiting. */
export const FAILED_TIMEOUT: FailureReason = 0;
/** Lost in the carrier's network: a link was full or down. */
export const FAILED_CARRIER: FailureReason = 1;
/** The access cluster was down. */
export const FAILED_ACCESS: FailureReason = 2;
/** The set did not answer the call within its deadline: a line was cut, the IDC was down, or the set was too slow. */
export const FAILED_CALL: FailureReason = 3;
/** The set's database was not available. */
export const FAILED_STORAGE: FailureReason = 4;
/** An external system did not answer in time, or answered with an error. */
export const FAILED_PARTNER: FailureReason = 5;
/** A service answered with an error: it was faulty, or a service that it called did not answer. */
export const FAILED_SERVICE: FailureReason = 6;
/** The hold on the user's unit had expired, so the payment was useless. */
export const FAILED_LAPSED: FailureReason = 7;

/** Content of good answers, for all steps. */
export const OUTCOMES = [
  "noLuck",
  "won",
  "sent",
  "granted",
  "empty",
  "opened",
  "gone",
  "shared",
  "done",
  "noneLeft",
] as const;
export const OUTCOME_NO_LUCK: AnswerOutcome = 0;
export const OUTCOME_WON: AnswerOutcome = 1;
export const OUTCOME_SENT: AnswerOutcome = 2;
export const OUTCOME_GRANTED: AnswerOutcome = 3;
export const OUTCOME_EMPTY: AnswerOutcome = 4;
export const OUTCOME_OPENED: AnswerOutcome = 5;
/** The share did not exist any more when it was opened: its hold had expired, or it was never reserved. */
export const OUTCOME_GONE: AnswerOutcome = 6;
export const OUTCOME_SHARED: AnswerOutcome = 7;
/** A request that the scenario defines is done, or the item is sold out. */
export const OUTCOME_DONE: AnswerOutcome = 8;
export const OUTCOME_SOLD_OUT: AnswerOutcome = 9;

/** `StepCounts` as plain data. */
export interface CountedSteps {
  windows: CountedWindows;
  triedAgain: CountedWindows;
  lostByCarrier: CountedWindows;
  offeredAgain: Float64Array;
  refusedBy: Float64Array;
  failedBy: Float64Array;
  outcomes: Float64Array;
}

/**
 * Counts of one district's requests. By step and window: offered, tried, answered, refused and failed requests. By
 * step: the refusing part, the reason of failure, and the content of answers. Simulated counts, not multiplied by the
 * scale.
 *
 * A request is offered in the window in which its first attempt leaves the client. It ends in the window in which the
 * client gets the answer or gives up. Its end is also counted in the window in which it began (`BEGUN`), because most
 * requests of a burst fail after the burst.
 */
export class RequestCounts {
  readonly windows: WindowedCounts;
  /** By step: requests answered after a retry, in the window in which their first attempt left the client. */
  readonly triedAgain: WindowedCounts;
  /** By step: failed requests that the carrier's network lost, in the window in which they began. */
  readonly lostByCarrier: WindowedCounts;
  /**
   * Index of the packets that shakes have won, which are counted like another step. COLUMN_OFFERED is every packet due. COLUMN_FULL
   * is every packet whose winner got the message. Both count in the window in which the shake's first attempt left the
   * client.
   */
  readonly wins: number;
  /** By step: number of new requests of users whose earlier request was unsuccessful. */
  readonly offeredAgain: Float64Array;
  /** Refused requests, by step and refusing part. */
  readonly refusedBy: Float64Array;
  /** Failed requests, by step and reason. */
  readonly failedBy: Float64Array;
  /** Answered requests, by step and content of the answer. */
  readonly outcomes: Float64Array;

  /**
   * @param windowMs width of a window [ms]
   * @param steps number of steps
   */
  constructor(windowMs: number, steps: number) {
    this.wins = steps;
    this.windows = new WindowedCounts((steps + 1) * COLUMNS, windowMs);
    this.triedAgain = new WindowedCounts(steps, windowMs);
    this.lostByCarrier = new WindowedCounts(steps, windowMs);
    this.offeredAgain = new Float64Array(steps);
    this.refusedBy = new Float64Array(steps * REFUSERS.length);
    this.failedBy = new Float64Array(steps * FAILURES.length);
    this.outcomes = new Float64Array(steps * OUTCOMES.length);
  }

  get plain(): CountedSteps {
    const { windows, triedAgain, lostByCarrier, offeredAgain, refusedBy, failedBy, outcomes } = this;
    return {
      windows: windows.plain,
      triedAgain: triedAgain.plain,
      lostByCarrier: lostByCarrier.plain,
      offeredAgain,
      refusedBy,
      failedBy,
      outcomes,
    };
  }

  static of({ windows, triedAgain, lostByCarrier, ...others }: CountedSteps): RequestCounts {
    const counts = new RequestCounts(windows.windowMs, others.offeredAgain.length);
    counts.merge({
      ...others,
      windows: WindowedCounts.of(windows),
      triedAgain: WindowedCounts.of(triedAgain),
      lostByCarrier: WindowedCounts.of(lostByCarrier),
    });
    return counts;
  }

  count(step: StepNumber, column: CountColumn, timeMs: number): void {
    this.windows.add(step * COLUMNS + column, timeMs, 1);
  }

  /** Requests of a step that were refused or failed from fromMs on. fromMs must be the start of a window. */
  unanswered(step: StepNumber, fromMs: number): number {
    const { windows } = this;
    let sum = 0;
    for (let window = fromMs / windows.windowMs; window < windows.windows; window++)
      sum +=
        windows.at(step * COLUMNS + COLUMN_REFUSED, window) +
        windows.at(step * COLUMNS + COLUMN_FAILED, window);
    return sum;
  }

  /** Counts a request as offered, and its first attempt. */
  began(step: StepNumber, timeMs: number): void {
    this.windows.addTwo(step * COLUMNS + COLUMN_OFFERED, timeMs);
  }

  /** Adds (1) or removes (-1) a request that moves between regions, with its current attempt. */
  moved(step: StepNumber, firstMs: number, attemptMs: number, by: 1 | -1): void {
    this.windows.add(step * COLUMNS + COLUMN_OFFERED, firstMs, by);
    this.windows.add(step * COLUMNS + COLUMN_ATTEMPTS, attemptMs, by);
  }

  /** Counts a user who will come back after a request without success. */
  again(step: StepNumber): void {
    this.offeredAgain[step] = this.offeredAgain[step] + 1;
  }

  /** Counts an answer that is read at readMs, to a request that began at firstMs. */
  answered(
    step: StepNumber,
    column: CountColumn,
    outcome: AnswerOutcome,
    firstMs: number,
    readMs: number,
  ): void {
    this.windows.add(step * COLUMNS + column, readMs, 1);
    this.windows.add(step * COLUMNS + column + BEGUN, firstMs, 1);
    const at = step * OUTCOMES.length + outcome;
    this.outcomes[at] = this.outcomes[at] + 1;
  }

  /** Like `answered`, for the first n requests of these arrays. */
  answeredAll(
    step: StepNumber,
    columns: Int32Array,
    outcomes: Int32Array,
    firstMs: Float64Array,
    readMs: Float64Array,
    n: number,
  ): void {
    this.windows.addAll(columns, step * COLUMNS, readMs, n);
    this.windows.addAll(columns, step * COLUMNS + BEGUN, firstMs, n);
    for (let i = 0; i < n; i++) {
      const at = step * OUTCOMES.length + outcomes[i];
      this.outcomes[at] = this.outcomes[at] + 1;
    }
  }

  /**
   * Moves the end of a request from the window of `firstMs` to the window of `askedMs`. Its user was asked to come back later: the first
   * request was at `askedMs`, the repeated one at `firstMs`.
   */
  askedBefore(step: StepNumber, column: CountColumn, firstMs: number, askedMs: number): void {
    this.windows.add(step * COLUMNS + column + BEGUN, firstMs, -1);
    this.windows.add(step * COLUMNS + column + BEGUN, askedMs, 1);
  }

  refused(step: StepNumber, by: Refuser, askedMs: number, timeMs: number): void {
    this.windows.add(step * COLUMNS + COLUMN_REFUSED, timeMs, 1);
    this.windows.add(step * COLUMNS + COLUMN_REFUSED + BEGUN, askedMs, 1);
    const at = step * REFUSERS.length + by;
    this.refusedBy[at] = this.refusedBy[at] + 1;
  }

  failed(step: StepNumber, why: FailureReason, askedMs: number, timeMs: number): void {
    this.windows.add(step * COLUMNS + COLUMN_FAILED, timeMs, 1);
    this.windows.add(step * COLUMNS + COLUMN_FAILED + BEGUN, askedMs, 1);
    if (why === FAILED_CARRIER) this.lostByCarrier.add(step, askedMs, 1);
    const at = step * FAILURES.length + why;
    this.failedBy[at] = this.failedBy[at] + 1;
  }

  /** Adds the counts of another district. */
  merge(other: Omit<CountedSteps, WindowedColumn> & Pick<RequestCounts, WindowedColumn>): void {
    this.windows.merge(other.windows);
    this.triedAgain.merge(other.triedAgain);
    this.lostByCarrier.merge(other.lostByCarrier);
    add(this.offeredAgain, other.offeredAgain);
    add(this.refusedBy, other.refusedBy);
    add(this.failedBy, other.failedBy);
    add(this.outcomes, other.outcomes);
  }
}

type WindowedColumn = "windows" | "triedAgain" | "lostByCarrier";

function add(into: Float64Array, from: Float64Array): void {
  for (let i = 0; i < into.length; i++) into[i] = into[i] + from[i];
}
