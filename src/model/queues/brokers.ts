export interface BrokerOptions {
  /** Number of brokers that have partitions. Partitions are assigned to them in turn. */
  count: number;
  /** How often a broker flushes new messages and acknowledgements to its disk and its copy [ms]. */
  flush: number;
  /** Whether a publication is acknowledged after the flush, or on receipt. */
  acknowledge: "flushed" | "taken";
  /** How long a publisher waits for an acknowledgement before it publishes again [ms]. */
  publishTimeout: number;
}

/**
 * Which brokers hold a queue's partitions, which of them are down, and what they acknowledged recently. After the loss
 * of a broker, messages that were not flushed are delivered again or lost.
 */
export class Brokers {
  readonly options: BrokerOptions;
  private readonly partitions: number;
  /** By broker: 1 while its partitions stand still. */
  private readonly isOut: Uint8Array;
  /** By broker: 1 if it has lost its connections and its memory, and does not just stand still. */
  private readonly crashed: Uint8Array;
  /** By broker: when it was last lost [ms]. */
  private readonly lostAtMs: Float64Array;
  /** By partition: messages acknowledged since the last flush, and when each was published and acknowledged [ms]. */
  private readonly acks: Acks[];

  constructor(options: BrokerOptions, partitions: number) {
    this.options = options;
    this.partitions = partitions;
    this.isOut = new Uint8Array(options.count);
    this.crashed = new Uint8Array(options.count);
    this.lostAtMs = new Float64Array(options.count);
    this.acks = Array.from({ length: partitions }, () => ({
      messages: [],
      publishedMs: [],
      atMs: [],
      cleanupAt: ACKS_MIN,
    }));
  }

  /** Whether the partition's broker is up. */
  isUp(partition: number): boolean {
    return this.isOut[partition % this.options.count] === 0;
  }

  /** Whether the partition's broker has crashed, so that acknowledgements do not reach it. */
  hasCrashed(partition: number): boolean {
    return this.crashed[partition % this.options.count] === 1;
  }

  get areAllUp(): boolean {
    return !this.isOut.includes(1);
  }

  /** Whether any partition has a broker that is up. */
  get isAnyUp(): boolean {
    return this.isUp(this.nearestUp(0));
  }

  /** Whether the partition's broker is lost, and publishers still send messages to it. */
  isLossUnnoticed(partition: number, nowMs: number): boolean {
    const { publishTimeout, count } = this.options;
    return !this.isUp(partition) && nowMs < this.lostAtMs[partition % count] + publishTimeout;
  }

  /** The partition itself, or the next one whose broker is up; the partition itself if all brokers are down. */
  nearestUp(partition: number): number {
    for (let step = 0; step < this.partitions; step++) {
      const other = (partition + step) % this.partitions;
      if (this.isUp(other)) return other;
    }
    return partition;
  }

  /** The last flush before nowMs [ms]. Flushes happen half an interval after its multiples, because faults usually begin at round times. */
  flushedMs(nowMs: number): number {
    const { flush } = this.options;
    return (Math.floor(nowMs / flush - 0.5) + 0.5) * flush;
  }

  /** Records that a message is acknowledged at atMs, which may be later than nowMs. */
  acknowledge(partition: number, message: number, publishedMs: number, atMs: number, nowMs: number): void {
    const acks = this.acks[partition];
    if (acks.atMs.length >= acks.cleanupAt) this.dropFlushed(acks, nowMs);
    acks.messages.push(message);
    acks.publishedMs.push(publishedMs);
    acks.atMs.push(atMs);
  }

  private dropFlushed(acks: Acks, nowMs: number): void {
    const flushedMs = this.flushedMs(nowMs);
    const unflushed = [...acks.atMs.keys()].filter((i) => acks.atMs[i] > flushedMs);
    acks.messages = unflushed.map((i) => acks.messages[i]);
    acks.publishedMs = unflushed.map((i) => acks.publishedMs[i]);
    acks.atMs = unflushed.map((i) => acks.atMs[i]);
    acks.cleanupAt = Math.max(ACKS_MIN, 2 * unflushed.length);
  }

  /** A broker crashes at nowMs. */
  lose(broker: number, nowMs: number): void {
    this.stall(broker, nowMs);
    this.crashed[broker] = 1;
  }

  /** A broker stops at nowMs, but keeps all that it has. */
  stall(broker: number, nowMs: number): void {
    this.lostAtMs[broker] = nowMs;
    this.isOut[broker] = 1;
  }

  /** The broker is back, or another has taken over. */
  replace(broker: number): void {
    this.isOut[broker] = 0;
    this.crashed[broker] = 0;
  }

  partitionsOf(broker: number): number[] {
    const { count } = this.options;
    return Array.from({ length: this.partitions }, (_, partition) => partition).filter(
      (partition) => partition % count === broker,
    );
  }

  /**
   * Removes the acknowledgements of a partition since its last flush, which the broker's copy does not have. Passes
   * each such message to `onForgotten`.
   */
  forget(
    partition: number,
    nowMs: number,
    onForgotten: (message: number, publishedMs: number) => void,
  ): void {
    const acks = this.acks[partition];
    const flushedMs = this.flushedMs(nowMs);
    acks.messages.forEach((message, i) => {
      if (acks.atMs[i] > flushedMs) onForgotten(message, acks.publishedMs[i]);
    });
    clear(acks);
  }
}

interface Acks {
  messages: number[];
  publishedMs: number[];
  atMs: number[];
  /** Number of messages at which the flushed ones are removed. */
  cleanupAt: number;
}

const ACKS_MIN = 256;

function clear(acks: Acks): void {
  acks.messages.length = 0;
  acks.publishedMs.length = 0;
  acks.atMs.length = 0;
}
