import { NEVER } from "../base/never.ts";
import type { MessageId } from "../base/numbers.ts";
import type { MessageRing } from "./message-ring.ts";
import type { OrderLocks } from "./order-locks.ts";
import type { Partitions } from "./partitions.ts";

/** One lock for each partition, as in Kafka. */
export class PartitionLocks implements OrderLocks {
  private readonly ring: MessageRing;
  private readonly partitions: Partitions;
  /** By partition: the deliveries that hold its lock, and when its failed message is tried again [ms]. */
  private readonly holders: Int32Array;
  private readonly retryMs: Float64Array;

  constructor(ring: MessageRing, partitions: Partitions) {
    this.ring = ring;
    this.partitions = partitions;
    this.holders = new Int32Array(partitions.count);
    this.retryMs = new Float64Array(partitions.count);
  }

  acquire(id: MessageId): number {
    const partition = this.ring.partition(id);
    if (this.holders[partition]++ === 0) this.partitions.hold(partition, NEVER);
    return partition;
  }

  extend(partition: number, untilMs: number): void {
    this.retryMs[partition] = untilMs;
  }

  release(partition: number): void {
    if (--this.holders[partition] > 0) return;
    this.partitions.hold(partition, this.retryMs[partition]);
    if (this.ring.waiting[partition] > 0) this.partitions.pollLater(partition);
  }
}
