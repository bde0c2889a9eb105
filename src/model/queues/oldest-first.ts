import type { MessageId } from "../base/numbers.ts";

/** Messages by the time of their publication, in a binary heap. */
export class OldestFirst {
  private readonly ids: MessageId[] = [];
  private readonly timesMs: number[] = [];

  get isEmpty(): boolean {
    return this.ids.length === 0;
  }

  get oldest(): MessageId {
    return this.ids[0];
  }

  add(id: MessageId, publishedMs: number): void {
    const { ids, timesMs } = this;
    let at = ids.length;
    while (at > 0 && timesMs[(at - 1) >> 1] > publishedMs) at = this.fill(at, (at - 1) >> 1);
    ids[at] = id;
    timesMs[at] = publishedMs;
  }

  removeOldest(): void {
    const { ids, timesMs } = this;
    const last = ids.length - 1;
    let at = 0;
    for (let child = 1; child < last; child = 2 * at + 1) {
      if (timesMs[child + 1] < timesMs[child]) child++;
      if (timesMs[last] <= timesMs[child]) break;
      at = this.fill(at, child);
    }
    this.fill(at, last);
    ids.pop();
    timesMs.pop();
  }

  /** Moves an entry into a gap, and returns the new gap. */
  private fill(gap: number, from: number): number {
    this.ids[gap] = this.ids[from];
    this.timesMs[gap] = this.timesMs[from];
    return from;
  }
}
