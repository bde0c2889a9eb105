import { NEVER } from "../base/never.ts";

/** The acknowledged writes that one failure has lost. */
export interface WriteLoss {
  readonly failedMs: number;
  writes: number;
  /** The first lost commit, and the time from it to the failure, or to the last lost acknowledgement if that is later [ms]. */
  firstMs: number;
  periodMs: number;
}

/** Counts the acknowledged writes of a replica group that are on no disk any longer, or that a new primary never received. */
export class LostWrites {
  count = 0;
  readonly losses: WriteLoss[] = [];

  /** By the number of an item: its writes, and its lost writes. */
  private readonly writesByItem: number[] = [];
  private lostByItem: number[] = [];
  private writes = 0;
  private firstWriteMs = NEVER;

  /** @param item number of the scenario's item that the write changes; -1: none */
  noteWrite(beganMs: number, item: number): void {
    if (this.writes++ === 0) this.firstWriteMs = beganMs;
    if (item >= 0) this.writesByItem[item] = (this.writesByItem[item] ?? 0) + 1;
  }

  ofItem(item: number): number {
    return this.lostByItem[item] ?? 0;
  }

  add(failedMs: number, beganMs: number, acknowledgedMs: number, item: number): void {
    if (item >= 0) this.lostByItem[item] = this.ofItem(item) + 1;
    this.extendLoss(failedMs, 1, beganMs, acknowledgedMs);
  }

  /** Loses all remaining writes, including the writes that the log has forgotten. */
  addAll(failedMs: number): void {
    if (this.count === this.writes) return;
    this.lostByItem = [...this.writesByItem];
    this.extendLoss(failedMs, this.writes - this.count, this.firstWriteMs, failedMs);
  }

  private extendLoss(failedMs: number, writes: number, fromMs: number, toMs: number): void {
    const { losses } = this;
    if (losses.at(-1)?.failedMs !== failedMs)
      losses.push({ failedMs, writes: 0, firstMs: failedMs, periodMs: 0 });
    const loss = losses[losses.length - 1];
    const lastMs = Math.max(toMs, loss.firstMs + loss.periodMs);
    loss.firstMs = Math.min(loss.firstMs, fromMs);
    loss.periodMs = lastMs - loss.firstMs;
    loss.writes += writes;
    this.count += writes;
  }
}
