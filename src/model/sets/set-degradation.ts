import type { OrderNumber } from "../base/numbers.ts";
import type { Book } from "../queues/book.ts";
import type { SetCellParts, SetFeature } from "./set-cell-parts.ts";

/** By book: the feature without which its messages are postponed. */
const FEATURE_OF_BOOK: Readonly<Partial<Record<string, SetFeature>>> = {
  wallet: "credit",
  lists: "lists",
  avatars: "avatars",
};

/**
 * Applies a set's degradation rules. The `Ladder` decides which rules (*rungs*) are active. Each active rule turns a feature off,
 * which saves work at the logic servers, and may postpone the messages of a queue.
 */
export class SetDegradation {
  /** By rung: logic servers' time saved [ms], and requests with a degraded response. */
  readonly savedMs: Float64Array;
  readonly touched: Float64Array;
  /** Packets shared by users of region `home` that their groups have not been shown yet. */
  readonly unshown: { order: OrderNumber; home: number }[] = [];
  /** Number of postponed packets to show at each check, once sharing is on again. */
  showAtOnce = 0;
  /** Share of a request's work that the active rules leave, as of the last `reduceServiceMs`. */
  workLeft = 1;

  private readonly parts: SetCellParts;
  /** The active rungs for which `workLeft` was computed. */
  private workLeftRungs = 0;
  /** Books whose consumers are stopped, and the active rungs for which they were chosen. */
  private readonly postponedBooks = new Set<Book>();
  private postponedRungs = 0;

  constructor(parts: SetCellParts) {
    this.parts = parts;
    this.savedMs = new Float64Array(parts.gives.length);
    this.touched = new Float64Array(parts.gives.length);
  }

  /** Updates the ladder with the utilisation of the logic servers and of the whole set, and with the metrics of its rungs. */
  updateRules(
    nowMs: number,
    logicUtilisation: number,
    utilisation = logicUtilisation,
    figures?: ArrayLike<number>,
  ): void {
    this.parts.ladder.update(nowMs, logicUtilisation, figures, utilisation);
    this.postponeBooks();
  }

  /** Takes a rung manually, or returns it to automatic control. */
  takeByHand(nowMs: number, rung: number, taken: boolean): void {
    if (taken) this.parts.ladder.take(nowMs, rung);
    else this.parts.ladder.letGo(nowMs, rung);
    this.postponeBooks();
  }

  /** Stops the consumers of a book while its feature is off. */
  private postponeBooks(): void {
    const { activeRungs } = this.parts.ladder;
    if (activeRungs === this.postponedRungs) return;
    this.postponedRungs = activeRungs;
    for (const book of this.parts.office.books) {
      const feature = FEATURE_OF_BOOK[book.name];
      const isPostponed = feature !== undefined && this.isOff(feature);
      if (isPostponed === this.postponedBooks.has(book)) continue;
      if (isPostponed) {
        this.postponedBooks.add(book);
        book.stopConsumers();
      } else {
        this.postponedBooks.delete(book);
        book.resumeConsumers();
      }
    }
  }

  /** Whether a feature is turned off now. */
  isOff(feature: SetFeature): boolean {
    const { activeRungs } = this.parts.ladder;
    return activeRungs !== 0 && ((activeRungs >> this.parts.gives.indexOf(feature)) & 1) === 1;
  }

  /** Whether a feature is omitted from a response. If so, the request is counted as degraded. */
  omitsFeature(feature: SetFeature): boolean {
    return this.isOff(feature) && this.omitsRung(this.parts.gives.indexOf(feature));
  }

  /** Whether the feature of a rung is omitted from a response. If so, the request is counted as degraded. */
  omitsRung(rung: number): boolean {
    if (!this.parts.ladder.active(rung)) return false;
    this.touched[rung] = this.touched[rung] + 1;
    return true;
  }

  /** Returns the service time that is left after the savings of the active rules [ms], and counts the savings. */
  reduceServiceMs(serviceMs: number): number {
    const { ladder, saves } = this.parts;
    const { activeRungs } = ladder;
    if (activeRungs !== this.workLeftRungs) this.updateWorkLeft();
    if (activeRungs === 0) return serviceMs;
    for (let rung = 0; rung < saves.length; rung++) {
      if (ladder.active(rung)) this.savedMs[rung] = this.savedMs[rung] + saves[rung] * serviceMs;
    }
    return serviceMs * this.workLeft;
  }

  private updateWorkLeft(): void {
    const { ladder, saves } = this.parts;
    this.workLeftRungs = ladder.activeRungs;
    this.workLeft = saves.reduce((left, saved, rung) => (ladder.active(rung) ? left - saved : left), 1);
  }
}
