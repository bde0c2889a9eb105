import type { Simulation } from "../../kernel/simulation.ts";
import type { MessageCentre } from "./message-centre.ts";
import type { MessageQueue } from "./queue.ts";

export interface ReconciliationOptions {
  name: string;
  simulation: Simulation;
  centre: MessageCentre;
  queue: MessageQueue;
  /** Number of real claims that a simulated claim stands for. */
  k: number;
  /** Time between scans [ms]. */
  every: number;
  /** Minimum and maximum age of claims to check [ms]; default: no maximum. */
  lag: number;
  reach?: number | undefined;
  /** Repairs per second of the real job. */
  rate: number;
  /** Claims per second that the real job reads; default: unlimited. */
  scan?: number | undefined;
  /** Whether the job and the records of a publisher can reach each other; default: always. */
  reaches?: (publisher: number, atMs: number) => boolean;
  /** Whether a repair is the message again, because only its consumer can make the call that it needs. Default: the job writes the record. */
  republishes?: boolean;
}

/**
 * Repeatedly compares opened shares with the wallets, credits missing amounts and takes back duplicate credits.
 *
 * A claim is repaired only if it is older than `lag` and was published before the queue's watermark. Its message is
 * then acknowledged, dead or lost, so a credit that is only late is never repaired. A scan reads all claims up to the
 * age `reach` that are not known to be correct, at scan / k. Repairs run one after another at rate / k, each after its
 * claim was read.
 */
export class Reconciliation {
  /** Missing claims that the job credited itself. */
  repaired = 0;

  private readonly options: ReconciliationOptions;
  private readonly gapMs: number;
  private readonly readMs: number;
  private readonly scanHandler: number;
  private readonly publishHandler: number;
  private repairsEndMs = 0;
  private untilMs = Number.NEGATIVE_INFINITY;

  constructor(options: ReconciliationOptions) {
    this.options = options;
    this.gapMs = (1000 * options.k) / options.rate;
    this.readMs = options.scan === undefined ? 0 : (1000 * options.k) / options.scan;
    const { simulation, queue, centre } = options;
    this.publishHandler = simulation.register(
      (claim) => queue.publish(simulation.now, claim, centre.userOf(claim)),
      `${options.name} publishes`,
    );
    this.scanHandler = options.simulation.register(() => this.scan(), options.name);
  }

  /** Scans every `every` from now on. No claim is repaired after untilMs. */
  start(untilMs: number): void {
    this.untilMs = untilMs;
    this.scheduleNext(this.options.simulation.now + this.options.every);
  }

  private scan(): void {
    const { simulation, centre, queue, lag, reach = Number.POSITIVE_INFINITY, every } = this.options;
    const nowMs = simulation.now;
    const publishedBeforeMs = queue.watermarkMs(nowMs);
    let readAtMs = nowMs;
    for (const claim of centre.records) {
      const openedMs = centre.openedAtMs(claim);
      if (openedMs > nowMs - lag) break;
      if (openedMs < nowMs - reach) continue;
      readAtMs += this.readMs;
      const excess = centre.excessOf(claim);
      if (excess === 0 && (!centre.isOwed(claim) || centre.publishedAtMs(claim) >= publishedBeforeMs))
        continue;
      if (this.options.reaches?.(centre.publisherOf(claim), nowMs) === false) continue;
      const atMs = Math.max(readAtMs, this.repairsEndMs) + this.gapMs;
      // The next scan finds the repairs for which this interval is too short. One repair is always allowed: otherwise
      // slow repairs would never begin.
      if (atMs > Math.max(nowMs + every, readAtMs + this.gapMs) || atMs > this.untilMs) break;
      this.repairsEndMs = atMs;
      if (excess > 0) centre.takeBack(claim, atMs);
      else if (this.options.republishes) {
        centre.republish(claim, atMs);
        simulation.post(atMs, this.publishHandler, claim);
      } else if (centre.credit(claim, atMs, true)) this.repaired++;
    }
    // A scan that takes longer than the interval delays the next scan.
    this.scheduleNext(Math.max(nowMs + every, readAtMs));
  }

  private scheduleNext(atMs: number): void {
    if (atMs <= this.untilMs) this.options.simulation.at(atMs, this.scanHandler);
  }
}
