import { enlarge } from "./enlarge.ts";

/**
 * Reads the first words that the events with these arguments will need, and changes nothing. The reads must be
 * independent of each other, and the result must be used, or the compiler removes them.
 */
export type PrefetchReads = (args: Int32Array, count: number) => void;

/**
 * Prefetches memory for coming events.
 *
 * The record of a request or a packet was written seconds and a hundred thousand events ago, so it lies in far
 * memory. That takes a fifth of a microsecond to answer, but answers many reads at once. So the data for a few dozen
 * coming events is read together, which saves 6 to 9 % of a round's CPU time. No result depends on it.
 */
export class Prefetcher {
  private readonly prefetches: PrefetchReads[] = [];
  /** By prefetch function: the arguments gathered for it, and their number. */
  private readonly args: Int32Array[] = [];
  private readonly counts: number[] = [];
  /** By handler: its prefetch function, or -1. */
  private prefetchOf = new Int16Array(64).fill(-1);

  /** Registers a prefetch function for the events of a handler, during set-up. */
  register(handler: number, prefetch: PrefetchReads): void {
    if (handler >= this.prefetchOf.length) {
      const { length } = this.prefetchOf;
      this.prefetchOf = enlarge(this.prefetchOf, 2 * handler).fill(-1, length);
    }
    this.prefetchOf[handler] = this.prefetches.length;
    this.prefetches.push(prefetch);
    this.args.push(new Int32Array(64));
    this.counts.push(0);
  }

  /** Adds an event that will fire soon. */
  add(handler: number, arg: number): void {
    const prefetch = this.prefetchOf[handler] ?? -1;
    if (prefetch < 0) return;
    const count = this.counts[prefetch];
    let args = this.args[prefetch];
    if (count === args.length) {
      args = enlarge(args, 2 * count);
      this.args[prefetch] = args;
    }
    args[count] = arg;
    this.counts[prefetch] = count + 1;
  }

  /** Prefetches the data for all events that were added. */
  prefetch(): void {
    const { prefetches, args, counts } = this;
    for (let i = 0; i < prefetches.length; i++) {
      const count = counts[i];
      if (count === 0) continue;
      prefetches[i](args[i], count);
      counts[i] = 0;
    }
  }
}
