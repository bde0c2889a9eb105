import type { AnswerOutcome, CountColumn, StepNumber } from "../base/numbers.ts";
import { SHAKE } from "../base/step.ts";
import { Latencies, type LatencyGrid, type TimedSteps } from "./latencies.ts";
import { type CountedSteps, RequestCounts } from "./step-counts.ts";

/**
 * Number of answers that are collected before they are counted, for most steps and for shakes, which are most of all
 * requests. A batch finds all its data in the cache.
 */
const BATCH = 256;
const SHAKES_BATCH = 1024;

/**
 * Counts and latencies of one region's requests, by carrier entry. All entries share one object, unless the scenario
 * needs figures by carrier.
 */
export class Tallies {
  readonly counts: readonly RequestCounts[];
  readonly latencies: readonly Latencies[];
  /** Collects new shakes, by carrier entry. */
  readonly shakes: readonly ShakeTally[];
  /** Collects answers, by carrier entry and step. */
  readonly answers: readonly (readonly AnswerTally[])[];

  /**
   * @param entries number of carrier entries
   * @param isPerEntry whether each entry is counted separately
   * @param windowMs width of the windows of counts [ms]
   */
  constructor(entries: number, isPerEntry: boolean, windowMs: number, grid: LatencyGrid) {
    const steps = grid.client.length;
    const tallies = makeForEntries(entries, isPerEntry, () => {
      const counts = new RequestCounts(windowMs, steps);
      const latencies = new Latencies(grid);
      const answersTo = (step: StepNumber) =>
        new AnswerTally(counts, latencies, step, step === SHAKE ? SHAKES_BATCH : BATCH);
      const answers = Array.from({ length: steps }, (_, step) => answersTo(step));
      return { counts, latencies, answers, shakes: new ShakeTally(counts) };
    });
    this.counts = tallies.map(({ counts }) => counts);
    this.latencies = tallies.map(({ latencies }) => latencies);
    this.shakes = tallies.map(({ shakes }) => shakes);
    this.answers = tallies.map(({ answers }) => answers);
  }

  /** Collects the answers to requests of a step through a carrier entry. */
  answersTo(step: StepNumber, entry: number): AnswerTally {
    return this.answers[entry][step];
  }

  /** All counts: one object per carrier if carriers are counted separately, otherwise one. */
  countsOf(): RequestCounts[] {
    this.settle();
    return [...new Set(this.counts)];
  }

  /** All latencies, in the same order as `countsOf`. */
  latenciesOf(): Latencies[] {
    this.settle();
    return [...new Set(this.latencies)];
  }

  /** Counts and latencies as plain data. */
  get plain(): { counts: CountedSteps[]; latencies: TimedSteps[] } {
    return {
      counts: this.countsOf().map(({ plain }) => plain),
      latencies: this.latenciesOf().map(({ plain }) => plain),
    };
  }

  private settle(): void {
    for (const shakes of this.shakes) shakes.settle();
    for (const answers of this.answers.flat()) answers.settle();
  }
}

function makeForEntries<T>(entries: number, isPerEntry: boolean, make: () => T): T[] {
  const shared = make();
  return Array.from({ length: entries }, () => (isPerEntry ? make() : shared));
}

/**
 * Answers to requests of one step, collected in batches before they are counted. The counts are not read during a
 * batch, and a batch finds all its data in the cache.
 */
export class AnswerTally {
  private readonly counts: RequestCounts;
  private readonly latencies: Latencies;
  private readonly step: StepNumber;
  private readonly firstMs: Float64Array;
  private readonly readMs: Float64Array;
  private readonly clientMs: Float64Array;
  private readonly serviceMs: Float64Array;
  private readonly column: Int32Array;
  private readonly outcome: Int32Array;
  private read = 0;

  /** @param batch number of answers in a batch */
  constructor(counts: RequestCounts, latencies: Latencies, step: StepNumber, batch: number) {
    this.counts = counts;
    this.latencies = latencies;
    this.step = step;
    this.firstMs = new Float64Array(batch);
    this.readMs = new Float64Array(batch);
    this.clientMs = new Float64Array(batch);
    this.serviceMs = new Float64Array(batch);
    this.column = new Int32Array(batch);
    this.outcome = new Int32Array(batch);
  }

  /**
   * Adds an answer that is read at readMs, to a request whose first attempt was sent at firstMs. `column` is COLUMN_FULL or
   * COLUMN_DEGRADED.
   */
  answered(
    column: CountColumn,
    outcome: AnswerOutcome,
    firstMs: number,
    readMs: number,
    serviceMs: number,
  ): void {
    if (this.read === this.column.length) this.settle();
    const at = this.read++;
    this.column[at] = column;
    this.outcome[at] = outcome;
    this.firstMs[at] = firstMs;
    this.readMs[at] = readMs;
    this.serviceMs[at] = serviceMs;
  }

  /** Counts a request that was answered after a retry. */
  triedAgain(firstMs: number): void {
    this.counts.triedAgain.add(this.step, firstMs, 1);
  }

  /** Counts the answers collected so far. */
  settle(): void {
    const { counts, step, column, outcome, firstMs, readMs, clientMs, serviceMs, read } = this;
    for (let i = 0; i < read; i++) clientMs[i] = readMs[i] - firstMs[i];
    counts.answeredAll(step, column, outcome, firstMs, readMs, read);
    this.latencies.addAll(step, firstMs, clientMs, serviceMs, read);
    this.read = 0;
  }
}

/** New shakes, collected in batches before they are counted. The counts are not read during a batch. */
export class ShakeTally {
  private readonly counts: RequestCounts;
  private readonly sentMs = new Float64Array(SHAKES_BATCH);
  private sent = 0;

  constructor(counts: RequestCounts) {
    this.counts = counts;
  }

  /** Adds a shake that leaves its client. */
  began(sentMs: number): void {
    if (this.sent === SHAKES_BATCH) this.settle();
    this.sentMs[this.sent++] = sentMs;
  }

  /** Counts the shakes collected so far. */
  settle(): void {
    const { counts, sentMs, sent } = this;
    for (let i = 0; i < sent; i++) counts.began(SHAKE, sentMs[i]);
    this.sent = 0;
  }
}
