import type { StepNumber } from "../base/numbers.ts";

/**
 * The work that requests cause behind the access servers, by step, as counted at one region's edge. The sum over all
 * edges is the total.
 *
 * A *hop* is one message from one place to another: from the access layer to an IDC or back, out of an IDC, or over
 * one line. Messages of clients are not hops. Messages that a line loses count, too.
 */
export class ChainCounts {
  /**
   * Requests whose first attempt left the access network here, except shakes that `ShakeBatches` handles without an event.
   */
  readonly requests: Float64Array;
  /** Round trips that begin here: calls to sets, and the round trips before them. */
  readonly roundTrips: Float64Array;
  readonly hops: Float64Array;
  /** Messages sent over a line from here, and their bytes. A message that crosses two lines counts twice. */
  readonly lineMessages: Float64Array;
  readonly lineBytes: Float64Array;

  /** @param steps number of steps */
  constructor(steps: number) {
    this.requests = new Float64Array(steps);
    this.roundTrips = new Float64Array(steps);
    this.hops = new Float64Array(steps);
    this.lineMessages = new Float64Array(steps);
    this.lineBytes = new Float64Array(steps);
  }

  countRequest(step: StepNumber): void {
    this.requests[step] = this.requests[step] + 1;
  }

  trip(step: StepNumber, trips: number): void {
    this.roundTrips[step] = this.roundTrips[step] + trips;
  }

  hop(step: StepNumber, hops = 1): void {
    this.hops[step] = this.hops[step] + hops;
  }

  /** Counts a message over a line, which is also a hop. */
  line(step: StepNumber, bytes: number): void {
    this.hop(step);
    this.lineMessages[step] = this.lineMessages[step] + 1;
    this.lineBytes[step] = this.lineBytes[step] + bytes;
  }
}
