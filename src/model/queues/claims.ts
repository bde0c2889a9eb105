import { range, sort } from "d3-array";
import { doubleRing } from "../../kernel/enlarge.ts";

/** How often a claim was written: 0 while it is owed, 1 when it is correct. */
export const OWED = 0;
export const CREDITED = 1;

/** Positions in a claim's record of 32 bytes: OPENED and PUBLISHED among its four times, the others among its eight words. */
export const OPENED = 0;
export const PUBLISHED = 1;
export const FEN = 4;
export const CLAIMANT = 5;
export const WRITTEN = 6;
/** Twice the number of the claim's publisher, plus 1 once reconciliation has published it again. */
export const SOURCE = 7;

/** A smaller ring just grows. It takes 10 MB. */
const COMPACTED_FROM = 2 ** 18;
/** The ring also grows if more than this share of its older half is still needed, as in a backlog. */
const STRAGGLERS_MAX = 1 / 16;

/** The record of a claim that has left the ring. */
interface Straggler {
  readonly times: number[];
  readonly words: number[];
  readonly about: number;
}

/**
 * The records of claims, by their numbers. Recent claims are in a ring. A claim that stays wrong, such as that of a lost message, moves out
 * of it, so that the ring need not keep all later claims.
 */
export class Claims {
  /** Number of all claims so far, and of the oldest one in the ring. */
  count = 0;
  first = 0;
  private times = new Float64Array(64 * 4);
  private words = new Int32Array(this.times.buffer);
  private indexMask = 63;
  /** A second ring, which grows only in queues that a scenario defines. */
  private abouts = new Float64Array(1);
  private readonly stragglers = new Map<number, Straggler>();
  private readonly finishedBeforeMs: (() => number) | undefined;

  /** @param finishedBeforeMs the time before which no published message is still in its queue [ms]; without it, no claim leaves the ring early */
  constructor(finishedBeforeMs?: () => number) {
    this.finishedBeforeMs = finishedBeforeMs;
  }

  add(openedMs: number, publishedMs: number, amountFen: number, user: number, source: number): number {
    if (this.count - this.first > this.indexMask) this.makeRoom();
    const at = this.count & this.indexMask;
    this.times[at * 4 + OPENED] = openedMs;
    this.times[at * 4 + PUBLISHED] = publishedMs;
    this.words[at * 8 + FEN] = amountFen;
    this.words[at * 8 + CLAIMANT] = user;
    this.words[at * 8 + WRITTEN] = OWED;
    this.words[at * 8 + SOURCE] = source;
    return this.count++;
  }

  /** A claim without a record was credited once. */
  written(claim: number): number {
    if (claim >= this.first) return this.words[(claim & this.indexMask) * 8 + WRITTEN];
    return this.stragglers.get(claim)?.words[WRITTEN] ?? CREDITED;
  }

  time(claim: number, position: number): number {
    return this.stragglerOf(claim)?.times[position] ?? this.times[(claim & this.indexMask) * 4 + position];
  }

  word(claim: number, position: number): number {
    return this.stragglerOf(claim)?.words[position] ?? this.words[(claim & this.indexMask) * 8 + position];
  }

  about(claim: number): number {
    return this.stragglerOf(claim)?.about ?? this.abouts[claim & (this.abouts.length - 1)];
  }

  setTime(claim: number, position: number, ms: number): void {
    if (claim >= this.first) this.times[(claim & this.indexMask) * 4 + position] = ms;
    else this.keep(claim).times[position] = ms;
  }

  setWord(claim: number, position: number, value: number): void {
    if (claim >= this.first) this.words[(claim & this.indexMask) * 8 + position] = value;
    else if (position === WRITTEN && value === CREDITED) this.stragglers.delete(claim);
    else this.keep(claim).words[position] = value;
  }

  /** Only for the newest claim. */
  setAbout(claim: number, about: number): void {
    while (this.abouts.length <= this.indexMask) this.abouts = doubleRing(this.abouts);
    this.abouts[claim & this.indexMask] = about;
  }

  /** Removes correct claims from the old end of the ring. */
  dropCredited(): void {
    while (this.first < this.count && this.written(this.first) === CREDITED) this.first++;
  }

  /** The claims that have a record, the oldest first. */
  *[Symbol.iterator](): Generator<number> {
    const { first } = this;
    yield* sort(this.stragglers.keys());
    for (let claim = first; claim < this.count; claim++) yield claim;
  }

  /** Number of records for which there is memory. */
  get room(): number {
    return this.indexMask + 1 + this.stragglers.size;
  }

  private stragglerOf(claim: number): Straggler | undefined {
    return claim < this.first ? this.stragglers.get(claim) : undefined;
  }

  /** The record of a claim outside the ring. If a late consumer writes a dropped claim again, a recent claim lends it its values. */
  private keep(claim: number): Straggler {
    const at = claim & this.indexMask;
    return this.stragglers.getOrInsertComputed(claim, () => ({
      times: [...this.times.subarray(at * 4, at * 4 + 2)],
      words: [...this.words.subarray(at * 8, at * 8 + 8)],
      about: this.abouts[claim & (this.abouts.length - 1)],
    }));
  }

  private makeRoom(): void {
    if (this.indexMask + 1 >= COMPACTED_FROM && this.dropOlderHalf()) return;
    this.times = doubleRing(this.times);
    this.words = new Int32Array(this.times.buffer);
    this.indexMask = 2 * this.indexMask + 1;
  }

  /** Keeps only the claims that are wrong, or whose message may be delivered again. Returns false if these are too many. */
  private dropOlderHalf(): boolean {
    if (this.finishedBeforeMs === undefined) return false;
    const finishedMs = this.finishedBeforeMs();
    const isNeeded = (claim: number) =>
      this.written(claim) !== CREDITED || this.time(claim, PUBLISHED) >= finishedMs;
    const half = (this.indexMask + 1) / 2;
    const needed = range(this.first, this.first + half).filter(isNeeded);
    if (needed.length > STRAGGLERS_MAX * half) return false;
    for (const claim of this.stragglers.keys()) if (!isNeeded(claim)) this.stragglers.delete(claim);
    for (const claim of needed) this.keep(claim);
    this.first += half;
    return true;
  }
}
