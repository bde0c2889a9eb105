import { durationText } from "../../../result/number-text.ts";

/** A run that ends sooner needs no estimate [ms]. */
const LONG_MS = 3000;

/** Estimates the rest of a run from its progress since the first message, which leaves out the warm-up. */
export class TimeLeft {
  private first: { readonly share: number; readonly atMs: number } | undefined;
  private isLong = false;

  /** "about 40 s left"; undefined for a short run. */
  text(share: number, atMs: number): string | undefined {
    this.first ??= { share, atMs };
    const done = share - this.first.share;
    const leftMs = done > 0 ? ((atMs - this.first.atMs) * (1 - share)) / done : 0;
    this.isLong ||= leftMs >= LONG_MS;
    return this.isLong ? `about ${durationText(1000 * Math.ceil(leftMs / 1000), 2)} left` : undefined;
  }
}
