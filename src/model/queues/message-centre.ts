import { enlarge } from "../../kernel/enlarge.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { Histogram } from "../../stats/histogram.ts";
import { NEVER } from "../base/never.ts";
import { CLAIMANT, Claims, CREDITED, FEN, OPENED, OWED, PUBLISHED, SOURCE, WRITTEN } from "./claims.ts";
import { WrongPeriods } from "./wrong-periods.ts";

interface MessageCentreOptions {
  name: string;
  /** A credit that takes longer than this after the opening is overdue [ms]. */
  allowedLag: number;
  /** Width of the windows of `overdue`, and when the first begins [ms]; default 0. */
  windowMs: number;
  fromMs?: number;
  /** Share of repeated records that are not recognised as duplicates, and written again; default none. */
  unrecognised?: { share: number; stream: RandomStream };
  /** See `Claims`. */
  finishedBeforeMs?: (() => number) | undefined;
}

const WRITTEN_MAX = 255;

/**
 * What a set owes its users: an opened share is a claim until its amount is in the wallet.
 *
 * Claims are numbered as they arise, and dropped once they are credited. A claim is credited
 * once, however often that is tried. Only duplicates that are `unrecognised` are written again, and count as excess
 * until they are taken back. Times may lie in the future, because a consumer's batch is computed at once.
 */
export class MessageCentre {
  owedFen = 0;
  creditedFen = 0;
  credits = 0;
  /** Credits that reconciliation made. */
  repairs = 0;
  /** Credits that came later than allowed. */
  lateCredits = 0;
  /** Repeated credits that were recognised and not written. */
  duplicatesStopped = 0;
  /** Duplicate credits, the number of them that were taken back, and the excess in the wallets now [fen]. */
  writtenTwice = 0;
  takenBack = 0;
  excessFen = 0;
  /** Sum and maximum of the time from opening to credit [ms]. */
  lagSumMs = 0;
  lagMaxMs = 0;

  readonly name: string;
  readonly allowedLag: number;
  readonly windowMs: number;
  private readonly fromMs: number;
  /** By window: change in the number of wrong claims, which are overdue or written twice. */
  private changes = new Float64Array(64);
  private windows = 0;
  /** By window: late credits that were due in it. */
  private lateCounts = new Float64Array(64);
  /** Time from opening to credit [ms]. */
  readonly lags = new Histogram();
  /** When the first late credit was due, and when the last one arrived [ms]. */
  private firstDueMs = Number.POSITIVE_INFINITY;
  private lastLateMs = 0;
  private readonly corrected = new WrongPeriods();
  /** Since when there have been duplicate credits without a pause [ms]; `NEVER` while there are none. */
  private excessSinceMs = NEVER;
  private readonly unrecognised: MessageCentreOptions["unrecognised"];

  readonly records: Claims;

  constructor(options: MessageCentreOptions) {
    this.name = options.name;
    this.allowedLag = options.allowedLag;
    this.windowMs = options.windowMs;
    this.fromMs = options.fromMs ?? 0;
    this.unrecognised = options.unrecognised;
    this.records = new Claims(options.finishedBeforeMs);
  }

  /**
   * Adds a claim for a share that was opened at openedMs, with a message published at publishedMs. Returns its number.
   */
  owe(openedMs: number, publishedMs: number, amountFen: number, user = 0, publisher = 0): number {
    const claim = this.records.add(openedMs, publishedMs, amountFen, user, 2 * publisher);
    this.owedFen += amountFen;
    return claim;
  }

  /** Credits a claim at atMs; `repaired` if reconciliation does it. Returns false if the claim was credited before. */
  credit(claim: number, atMs: number, repaired = false): boolean {
    const { records } = this;
    if (records.written(claim) !== OWED) {
      if (!this.writesAgain(claim, atMs)) this.duplicatesStopped++;
      return false;
    }
    const amountFen = records.word(claim, FEN);
    const openedMs = records.time(claim, OPENED);
    if (repaired || (records.word(claim, SOURCE) & 1) === 1) this.repairs++;
    records.setWord(claim, WRITTEN, CREDITED);
    this.owedFen -= amountFen;
    this.creditedFen += amountFen;
    this.credits++;
    const lagMs = atMs - openedMs;
    this.lagSumMs += lagMs;
    this.lags.add(lagMs);
    if (lagMs > this.lagMaxMs) this.lagMaxMs = lagMs;
    if (lagMs > this.allowedLag) this.noteLate(openedMs + this.allowedLag, atMs);
    // Claims that may be written again must stay stored.
    if (this.unrecognised === undefined) records.dropCredited();
    return true;
  }

  /** Whether a repeated record is written again, at atMs, because it is not recognised as a duplicate. */
  private writesAgain(claim: number, atMs: number): boolean {
    const { unrecognised } = this;
    if (unrecognised === undefined || !unrecognised.stream.chance(unrecognised.share)) return false;
    const written = this.records.written(claim);
    if (written === WRITTEN_MAX) return false;
    this.records.setWord(claim, WRITTEN, written + 1);
    this.writtenTwice++;
    this.excessSinceMs = Math.min(this.excessSinceMs, atMs);
    this.excessFen += this.records.word(claim, FEN);
    this.firstDueMs = Math.min(this.firstDueMs, atMs);
    this.change(atMs, 1);
    return true;
  }

  /** Number of duplicate credits of a claim. */
  excessOf(claim: number): number {
    return Math.max(0, this.records.written(claim) - CREDITED);
  }

  /** Takes the duplicate credits of a claim out of the wallet, at atMs. */
  takeBack(claim: number, atMs: number): void {
    const duplicates = this.excessOf(claim);
    this.takenBack += duplicates;
    this.excessFen -= duplicates * this.records.word(claim, FEN);
    this.records.setWord(claim, WRITTEN, CREDITED);
    this.lastLateMs = Math.max(this.lastLateMs, atMs);
    this.corrected.add(Math.min(this.excessSinceMs, atMs), atMs);
    if (this.takenBack === this.writtenTwice) this.excessSinceMs = NEVER;
    this.change(atMs, -duplicates);
  }

  /** Whether at nowMs every claim is credited exactly once. */
  isRightAt(nowMs: number): boolean {
    return this.credits === this.claims && this.writtenTwice === this.takenBack && this.lastLateMs <= nowMs;
  }

  get claims(): number {
    return this.records.count;
  }

  /** Whether a claim is still owed. */
  isOwed(claim: number): boolean {
    return this.records.written(claim) === OWED;
  }

  /** When a claim was opened [ms]. It must have a record. */
  openedAtMs(claim: number): number {
    return this.records.time(claim, OPENED);
  }

  publishedAtMs(claim: number): number {
    return this.records.time(claim, PUBLISHED);
  }

  publisherOf(claim: number): number {
    return this.records.word(claim, SOURCE) >> 1;
  }

  /** Notes that reconciliation publishes the message of a claim again at atMs. */
  republish(claim: number, atMs: number): void {
    this.records.setTime(claim, PUBLISHED, atMs);
    this.records.setWord(claim, SOURCE, this.records.word(claim, SOURCE) | 1);
  }

  /** The user of a claim: the messages of a user may have to stay in order. */
  userOf(claim: number): number {
    return this.records.word(claim, CLAIMANT);
  }

  /** The data that a claim's message is about (`requests/custom/about.ts`). */
  aboutOf(claim: number): number {
    return this.records.about(claim);
  }

  setAbout(claim: number, about: number): void {
    this.records.setAbout(claim, about);
  }

  /** Number of claims that are overdue and not credited at nowMs. */
  missingAt(nowMs: number): number {
    let missing = 0;
    for (const claim of this.records) {
      if (this.isOwed(claim) && this.openedAtMs(claim) + this.allowedLag < nowMs) missing++;
    }
    return missing;
  }

  /** The amount that is still owed, although its messages were published before beforeMs [fen]. */
  fenOwed(beforeMs: number): number {
    let fen = 0;
    for (const claim of this.records)
      if (this.isOwed(claim) && this.publishedAtMs(claim) < beforeMs) fen += this.records.word(claim, FEN);
    return fen;
  }

  /** Number of the newest claims in a row that are all still owed. */
  get lastOwed(): number {
    let count = 0;
    while (this.isOwed(this.claims - 1 - count)) count++;
    return count;
  }

  /** The start of each second with a claim that is still owed, although its message was published before beforeMs [ms]. */
  secondsOwed(beforeMs: number): number[] {
    const starts = new Set<number>();
    for (const claim of this.records) {
      const atMs = this.publishedAtMs(claim);
      if (this.isOwed(claim) && this.fromMs <= atMs && atMs < beforeMs) starts.add(atMs - (atMs % 1000));
    }
    return [...starts];
  }

  /**
   * When the last overdue or duplicate credit was corrected [ms]; 0 if there was none, null if some remain at nowMs,
   * the end of the run.
   */
  rightAgainAtMs(nowMs: number): number | null {
    return this.missingAt(nowMs) > 0 || this.writtenTwice > this.takenBack ? null : this.lastLateMs;
  }

  /** The periods with a duplicate credit, or with an open claim that became overdue. The last has no end if some remain at nowMs. */
  wrongPeriods(nowMs: number): Span[] {
    let fromMs = this.excessSinceMs;
    for (const claim of this.records) {
      const openedMs = this.openedAtMs(claim);
      if (this.isOwed(claim) && openedMs + this.allowedLag < nowMs) fromMs = Math.min(fromMs, openedMs);
    }
    return mergedSpans([...this.corrected.spans, ...(fromMs < NEVER ? [{ fromMs, toMs: NEVER }] : [])]);
  }

  /** When a credit was first overdue [ms]; null if none was until nowMs. */
  firstWrongAtMs(nowMs: number): number | null {
    let firstMs = this.firstDueMs;
    for (const claim of this.records) {
      if (this.isOwed(claim)) firstMs = Math.min(firstMs, this.openedAtMs(claim) + this.allowedLag);
    }
    return firstMs < nowMs ? firstMs : null;
  }

  /** Violated invariants, given the amount opened in the set [fen]; empty if the books balance. */
  audit(openedFen: number): string[] {
    const broken: string[] = [];
    if (this.owedFen + this.creditedFen !== openedFen || this.owedFen < 0)
      broken.push(
        `${this.name}: owed ${this.owedFen} + credited ${this.creditedFen} fen is not the ${openedFen} fen opened`,
      );
    if (this.excessFen < 0)
      broken.push(`${this.name}: ${-this.excessFen} fen more were taken back than paid twice`);
    return broken;
  }

  /** By window up to nowMs: credits that were due in it, and came late or are still missing. */
  lateByWindow(nowMs: number): Float64Array {
    return this.stillMissing(this.windowAt(nowMs)).map(
      (missing, window) => missing + (this.lateCounts[window] ?? 0),
    );
  }

  /** Number of missing overdue credits and duplicate credits, at the end of each window up to nowMs. */
  overdue(nowMs: number): Float64Array {
    const windows = Math.ceil(Math.max(0, nowMs - this.fromMs) / this.windowMs);
    const series = new Float64Array(windows);
    let wrong = 0;
    const stillMissing = this.stillMissing(windows);
    for (let window = 0; window < windows; window++) {
      wrong += (window < this.windows ? this.changes[window] : 0) + stillMissing[window];
      series[window] = wrong;
    }
    return series;
  }

  private stillMissing(windows: number): Float64Array {
    const changes = new Float64Array(windows);
    for (const claim of this.records) {
      const window = this.windowAt(this.openedAtMs(claim) + this.allowedLag);
      if (this.isOwed(claim) && window < windows) changes[window] = changes[window] + 1;
    }
    return changes;
  }

  private noteLate(dueMs: number, creditedMs: number): void {
    this.lateCredits++;
    this.firstDueMs = Math.min(this.firstDueMs, dueMs);
    this.lastLateMs = Math.max(this.lastLateMs, creditedMs);
    this.corrected.add(dueMs - this.allowedLag, creditedMs);
    const due = this.windowAt(dueMs);
    if (due >= this.lateCounts.length) this.lateCounts = enlarge(this.lateCounts, 2 * (due + 1));
    this.lateCounts[due] = this.lateCounts[due] + 1;
    this.change(dueMs, 1);
    this.change(creditedMs, -1);
  }

  private change(atMs: number, difference: number): void {
    const window = this.windowAt(atMs);
    if (window >= this.changes.length) this.changes = enlarge(this.changes, 2 * (window + 1));
    if (window >= this.windows) this.windows = window + 1;
    this.changes[window] = this.changes[window] + difference;
  }

  /** The window that contains a moment. Earlier moments count in the first window. */
  private windowAt(atMs: number): number {
    return Math.max(0, Math.floor((atMs - this.fromMs) / this.windowMs));
  }
}
