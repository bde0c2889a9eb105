import type { ServerIndex } from "../base/numbers.ts";

/** The cache never holds this call's answer. */
export const NO_ENTRY = -1;

/** A scaled cache has at least this many entries, if the real one does. With fewer, the loss of a small share would be rounded away. */
const ENTRIES_MIN = 4096;

/**
 * Answers of one service that its caller keeps to save calls: in a separate cache that all servers of the caller use, or in the memory
 * of each. The cache starts full, unless it is cold. A missing entry returns with the next answer that arrives before its caller gives up. All entries are
 * equally popular.
 */
export class CallCache {
  /** Calls, and cache hits among them. */
  asked = 0;
  hits = 0;
  /** By server, or of all servers together: whether each entry is present. Entries before `away` cannot be stored. */
  private readonly stores: Uint8Array[] = [];
  private readonly hitShare: number;
  private readonly entries: number;
  /** A simulated call stands for many, so its answer or error changes a block of this many entries. */
  private readonly block: number;
  private readonly isInServers: boolean;
  private readonly isCold: boolean;
  private lostShare = 0;
  private away = 0;

  /**
   * @param hitShare share of the calls that a full cache answers
   * @param entries those of the real cache
   * @param isInServers whether each server of the caller has a cache of its own, with this number of entries
   * @param callShare the share of the real cache's calls that it gets at the run's scale
   */
  constructor(hitShare: number, entries: number, isInServers = false, isCold = false, callShare = 1) {
    const blocks = Math.max(1, Math.round(entries * callShare));
    this.hitShare = hitShare;
    this.block = Math.max(1, Math.round(Math.min(entries, ENTRIES_MIN) / blocks));
    this.entries = blocks * this.block;
    this.isInServers = isInServers;
    this.isCold = isCold;
    this.open(0);
  }

  private open(place: number): Uint8Array {
    const store = new Uint8Array(this.entries).fill(this.isCold ? 0 : 1, this.away);
    this.stores[place] = store;
    return store;
  }

  private storeOf(server: ServerIndex): Uint8Array {
    const place = this.isInServers ? server : 0;
    return this.stores[place] ?? this.open(place);
  }

  /** A server starts: nothing is in its memory. */
  serverStarts(server: ServerIndex): void {
    if (this.isInServers) this.storeOf(server).fill(0);
  }

  /**
   * Entry that a user's call needs. A retry needs the same entry.
   *
   * @param call tells a request's calls apart: the place in the work, or the `callNumber` if the request repeats that work
   */
  entryOf(user: number, call: number, hitShare = this.hitShare): number {
    const u = mixBits(user, call) / 2 ** 32;
    return u < hitShare ? Math.floor((u / hitShare) * this.entries) : NO_ENTRY;
  }

  /** Whether the cache answers a call of this server for an entry. */
  answers(entry: number, server = 0): boolean {
    this.asked++;
    if (entry === NO_ENTRY || this.storeOf(server)[entry] === 0) return false;
    this.hits++;
    return true;
  }

  /** Stores an answer that arrived in time. */
  keep(entry: number, server = 0): void {
    if (entry >= this.away) this.setBlock(entry, server, 1);
  }

  /** Deletes an entry after an error. */
  drop(entry: number, server = 0): void {
    if (entry !== NO_ENTRY) this.setBlock(entry, server, 0);
  }

  private setBlock(entry: number, server: ServerIndex, isPresent: 0 | 1): void {
    const store = this.storeOf(server);
    const first = entry - (entry % this.block);
    for (let i = Math.max(first, this.away); i < first + this.block; i++) store[i] = isPresent;
  }

  /** Takes a further share of the cache out of use; it comes back empty. */
  lose(share: number): void {
    this.lostShare += share;
    this.away = this.entriesAway;
    for (const store of this.stores) store?.fill(0, 0, this.away);
  }

  restore(share: number): void {
    this.lostShare -= share;
    this.away = this.entriesAway;
  }

  private get entriesAway(): number {
    return Math.min(this.entries, Math.round(this.lostShare * this.entries));
  }
}

/** Pseudo-random 32 bits, by the finalizer of MurmurHash3. */
function mixBits(user: number, call: number): number {
  let h = Math.imul(user, 0x9e3779b1) ^ Math.imul(call + 1, 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
