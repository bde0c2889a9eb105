/** What a queue counts, in simulated messages. At any time, published = acked + dead + lost + unfinished + onDisk. */
export class QueueCounts {
  readonly name: string;
  published = 0;
  acked = 0;
  retried = 0;
  dead = 0;
  lost = 0;
  /** Lost messages that had waited for longer than `ttl`. */
  expired = 0;
  /** Messages that a consumer processed again. */
  duplicates = 0;
  /** Acknowledged messages that needed more than one attempt. */
  recovered = 0;
  /** Dead messages that were returned to the queue. */
  replayed = 0;
  /** Publications that were repeated after the loss of a broker, and deliveries after that of a broker or a consumer. */
  republished = 0;
  redelivered = 0;
  /** Messages that found the queue full and went to their publishers' disks. */
  spilled = 0;
  /** Messages that are on their publishers' disks now, because the queue is full or has no broker for them. */
  onDisk = 0;
  batches = 0;
  /** The longest time from the delivery of a message until its consumer was done with it [ms]. */
  heldMaxMs = -0;
  /** Messages that exceeded `visibilityTimeout` at a working consumer, if the queue then went past them or past the start of their batch. */
  overdueSkipped = 0;
  /** Maximum depth, when it was reached [ms], and when the queue drained after that [ms]; Infinity if not yet. */
  depthPeak = 0;
  peakAtMs = 0;
  drainedAtMs = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Messages in the queue or with its consumers. */
  get unfinished(): number {
    return this.published - this.acked - this.dead - this.lost - this.onDisk;
  }

  /** Violated invariants; empty if all messages are accounted for. */
  audit(): string[] {
    return this.unfinished >= 0
      ? []
      : [`${this.name}: ${-this.unfinished} more messages are done than were published`];
  }
}
