/** Messages that publishers keep on their disks while the queue is full or out of reach, in order. */
export class Spill {
  /** Maximum number of messages kept at once. */
  peak = 0;
  private messages: number[] = [];
  private keys: number[] = [];
  private publishedMs: number[] = [];
  /** By message: the earliest publication of it and all following messages [ms]. */
  private earliestMs: number[] = [];
  /** Number of messages at the start of the arrays that have returned to the queue. */
  private returned = 0;

  get size(): number {
    return this.messages.length - this.returned;
  }

  /** When the oldest message kept was published [ms]; Infinity without messages. */
  get oldestMs(): number {
    return this.size > 0 ? this.earliestMs[this.returned] : Number.POSITIVE_INFINITY;
  }

  /** @param key the message's user or, once the publisher has chosen it, its partition */
  keep(publishedMs: number, message: number, key: number): void {
    this.messages.push(message);
    this.keys.push(key);
    this.publishedMs.push(publishedMs);
    const { earliestMs } = this;
    for (let i = earliestMs.length - 1; i >= this.returned && earliestMs[i] > publishedMs; i--)
      earliestMs[i] = publishedMs;
    earliestMs.push(publishedMs);
    this.peak = Math.max(this.peak, this.size);
  }

  /** Returns the oldest message to the queue. */
  giveBack(put: (publishedMs: number, message: number, key: number) => void): void {
    const { returned } = this;
    this.returned++;
    put(this.publishedMs[returned], this.messages[returned], this.keys[returned]);
    if (this.returned < RETURNED_MAX || this.size > this.returned) return;
    this.messages = this.messages.slice(this.returned);
    this.keys = this.keys.slice(this.returned);
    this.publishedMs = this.publishedMs.slice(this.returned);
    this.earliestMs = this.earliestMs.slice(this.returned);
    this.returned = 0;
  }
}

/** Number of returned messages after which the arrays are shortened. */
const RETURNED_MAX = 1024;
