import type { MessageId } from "../base/numbers.ts";
import type { Brokers } from "./brokers.ts";
import type { MessageAges } from "./message-ages.ts";
import type { MessageAttempts } from "./message-attempts.ts";
import type { MessageRing } from "./message-ring.ts";
import type { OrderLocks } from "./order-locks.ts";
import type { Partitions } from "./partitions.ts";
import type { QueueCounts } from "./queue-counts.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** A fault of consumers. Without `slower` and `frozen`, they are killed. */
export interface ConsumerImpairment {
  /** Number of real consumers that it hits; default: all. */
  readonly consumers?: number | undefined;
  readonly slower?: number | undefined;
  readonly frozen?: boolean | undefined;
  /** When it begins, and how long it lasts [ms]; default: forever. */
  readonly at?: number;
  readonly for?: number | undefined;
}

/**
 * All consumers of a queue. They take messages from any partition, or each is the only reader of the partitions assigned to it, as in
 * Kafka. Consumers that read the same partitions are one *reader*.
 */
export interface Consumers {
  /** Number of readers. Partitions are assigned to them in turn. */
  readonly readers: number;
  /** Maximum number of unacknowledged messages held at once; 0 without `prefetch`. */
  readonly heldPeak: number;
  /** When a reader can take messages: nowMs or later [ms]; Infinity if it will ask for them itself. */
  freeMs(reader: number, nowMs: number): number;
  /** Gives a reader a batch that begins in a partition. Returns the partition in which that batch ends. */
  take(reader: number, partition: number, nowMs: number): number;
  /** Sets the number of real consumers, including those that stand by. */
  resize(consumers: number, nowMs: number): void;
  /** All consumers shut down after their current batches. */
  shutDown(): void;
  /** A broker has crashed. The messages that consumers have from it return to the queue, and their acknowledgements no longer count. */
  forgetDeliveries(): void;
  impair(impairment: ConsumerImpairment): void;
  mend(impairment: ConsumerImpairment): void;
  /** Mean busy time of a consumer until nowMs [ms]; 0 without a limit on consumers. */
  busyMs(nowMs: number): number;
  /** Total busy time of the simulated consumers until nowMs [ms]. */
  workedMs(nowMs: number): number;
  /** For how long consumers that are faulty, or wait for a partner, will keep the messages that they have now, if the faults last [ms]. */
  stuckForMs(nowMs: number): number;
  /** Whether messages wait in a partition whose only reader is frozen. */
  readonly blocksPartition: boolean;
}

/** What consumers need of their queue. */
export interface QueueParts {
  readonly options: MessageQueueOptions;
  readonly counts: QueueCounts;
  readonly ring: MessageRing;
  readonly partitions: Partitions;
  readonly brokers: Brokers | undefined;
  readonly ages: MessageAges;
  readonly attempts: MessageAttempts;
  /** Only if messages stay in order. */
  readonly locks: OrderLocks | undefined;
  /** Returns a message to the front of its partition, without offering it to consumers yet. */
  putBack(id: MessageId): void;
  /** Called after messages have left their lists, or were finished. */
  releaseFinished(): void;
  /** Offers the messages of a partition to its reader. */
  offer(partition: number): void;
  /** Called when a consumer has joined the group, or has left it. */
  membersChanged(): void;
  /** Offers all messages, after the readers have changed. */
  offerAll(): void;
}
