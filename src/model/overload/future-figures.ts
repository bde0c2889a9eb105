import { doubleRing } from "../../kernel/enlarge.ts";

/**
 * Keeps figures that are known in advance until they apply. Stations without events report the start and end of a
 * service as soon as the request arrives. The reports are nearly in the order of time, so each figure is inserted from
 * the end of the ring.
 */
export class FutureFigures {
  /** Number and sum of the figures that the last call of `takeUntil` removed. */
  count = 0;
  sum = 0;

  private atMs = new Float64Array(64);
  private figures = new Float64Array(64);
  private head = 0;
  private size = 0;

  /** Number of figures that do not apply yet. */
  get pending(): number {
    return this.size;
  }

  add(atMs: number, figure: number): void {
    if (this.size === this.atMs.length) {
      this.atMs = doubleRing(this.atMs);
      this.figures = doubleRing(this.figures);
    }
    const indexMask = this.atMs.length - 1;
    let at = (this.head + this.size) & indexMask;
    for (let later = this.size++; later > 0; later--) {
      const before = (at - 1) & indexMask;
      if (this.atMs[before] <= atMs) break;
      this.atMs[at] = this.atMs[before];
      this.figures[at] = this.figures[before];
      at = before;
    }
    this.atMs[at] = atMs;
    this.figures[at] = figure;
  }

  /** Removes all figures that apply at nowMs, and stores their number and sum. */
  takeUntil(nowMs: number): void {
    this.count = 0;
    this.sum = 0;
    while (this.size > 0 && this.atMs[this.head] <= nowMs) {
      this.sum += this.figures[this.head];
      this.count++;
      this.head = (this.head + 1) & (this.atMs.length - 1);
      this.size--;
    }
  }
}
