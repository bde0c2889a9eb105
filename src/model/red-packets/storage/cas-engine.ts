import type { Distribution } from "../../../kernel/distribution.ts";
import { enlarge } from "../../../kernel/enlarge.ts";
import type { RandomStream } from "../../../kernel/random.ts";
import type { Cache } from "../../sets/cache.ts";
import { GRAB_OUTCOME, type GrabOutcome } from "./grab-engine.ts";
import { PacketEngine, type PacketEngineOptions } from "./packet-engine.ts";

interface CasEngineOptions extends PacketEngineOptions {
  /** Time of one operation on the counter in the cache [ms]. */
  operationMs: Distribution;
  /** Maximum number of retries after a lost race. */
  retries: number;
  /** What happens to a member who lost every race: may continue without a reserved share, or is rejected. */
  losers: "pass" | "refuse";
  /** The cache that holds the counters; default: a cache that is never lost. */
  cache?: Cache | undefined;
  /** Random stream for the operations' times. */
  operations: RandomStream;
}

const OPEN = 1;

/**
 * The engine of 2015. A grab decrements a counter in the cache by compare-and-swap, and an opening is a transaction in the
 * database. There is no queue. Members who lose too many races may continue, because grabs need not be exact. Openings are exact:
 * the first members to open get the shares, and the last ones have "grabbed" but find the packet empty.
 *
 * A lost counter is computed from the database, which knows only the openings. While the cache is down, no swap is possible, and
 * every grab counts as a lost race.
 *
 * A grab reads the counter (one operation) and swaps it (another one). A failed swap returns the current value, so a retry costs
 * one operation.
 */
export class CasEngine extends PacketEngine {
  private readonly operationMs: Distribution;
  private readonly retries: number;
  private readonly losers: "pass" | "refuse";
  private readonly operations: RandomStream;
  private readonly races = new CounterRaces();
  private readonly counters: CachedCounters;
  /** By slot: members who may open without a reserved share, and whether they have found the packet empty. */
  private readonly through = new Map<number, Map<number, boolean>>();

  constructor(options: CasEngineOptions) {
    super(options);
    this.operationMs = options.operationMs;
    this.retries = options.retries;
    this.losers = options.losers;
    this.operations = options.operations;
    this.counters = new CachedCounters(options.cache);
  }

  override needsDatabase(ref: number): boolean {
    const { store, counters } = this;
    const slot = store.find(ref);
    if (slot < 0 || !counters.inReach) return false;
    return !counters.has(slot, store.createdMs(slot), Number.POSITIVE_INFINITY);
  }

  grab(nowMs: number, ref: number, member: number): GrabOutcome {
    const { store, counters } = this;
    const slot = store.find(ref);
    let seenMs = nowMs + this.operation();
    if (slot < 0) return this.answer(seenMs, GRAB_OUTCOME.gone);
    if (store.claimOf(slot, member) >= 0 || this.wasLetThrough(slot, member))
      return this.answer(seenMs, GRAB_OUTCOME.granted);
    if (!counters.inReach) {
      if (this.hasExpired(slot, seenMs)) return this.answer(seenMs, GRAB_OUTCOME.gone);
      this.counts.withoutCache++;
      return this.loses(slot, member, seenMs);
    }
    if (!counters.has(slot, store.createdMs(slot), seenMs)) {
      seenMs = this.readCounter(slot, seenMs);
      if (seenMs === Number.POSITIVE_INFINITY) return this.answer(nowMs, GRAB_OUTCOME.unavailable);
    }
    const full = store.granted(slot) - counters.forgottenOf(slot) >= store.shares(slot);
    if (full) return this.answer(seenMs, GRAB_OUTCOME.empty);
    if (this.hasExpired(slot, seenMs)) return this.answer(seenMs, GRAB_OUTCOME.gone);
    for (let attempt = 0; attempt <= this.retries; attempt++) {
      const swapMs = seenMs + this.operation();
      if (this.races.swap(slot, seenMs, swapMs)) {
        this.reserve(slot, member);
        this.answer(swapMs, GRAB_OUTCOME.granted);
        this.firstTime = true;
        return GRAB_OUTCOME.granted;
      }
      this.counts.lostRaces++;
      seenMs = swapMs;
    }
    return this.loses(slot, member, seenMs);
  }

  /**
   * Whether a packet has expired and its rest was refunded, which its page shows. A counter may not know that a packet is empty,
   * but the database does.
   */
  private hasExpired(slot: number, atMs: number): boolean {
    const { store } = this;
    return !store.isLive(slot, atMs) && store.opened(slot) < store.shares(slot);
  }

  /**
   * Computes a counter that the cache has lost from the openings in the database. Returns Infinity if the database does not
   * answer.
   */
  private readCounter(slot: number, nowMs: number): number {
    const { store, database, counters } = this;
    this.counts.countersRead++;
    const thereMs = database.read(this.sim.now, store.version(slot), nowMs);
    if (thereMs === Number.POSITIVE_INFINITY) return thereMs;
    const opened = Math.max(0, store.opened(slot) - database.versionsMissed);
    counters.putBack(slot, thereMs, store.granted(slot) - opened);
    return thereMs;
  }

  /** Reserves a share. If forgotten grabs have reserved all shares, the member may continue without one. */
  private reserve(slot: number, member: number): void {
    const { store } = this;
    if (store.granted(slot) < store.shares(slot)) store.grant(slot, member);
    else {
      this.counters.replaceForgotten(slot);
      this.letThrough(slot, member);
    }
  }

  private loses(slot: number, member: number, atMs: number): GrabOutcome {
    if (this.losers === "refuse") return this.answer(atMs, GRAB_OUTCOME.refused);
    this.counts.letThrough++;
    this.letThrough(slot, member);
    return this.answer(atMs, GRAB_OUTCOME.granted);
  }

  open(nowMs: number, ref: number, member: number): GrabOutcome {
    const { store } = this;
    const slot = store.find(ref);
    if (slot < 0) return this.answer(nowMs, GRAB_OUTCOME.gone);
    const claim = store.claimOf(slot, member);
    if (claim >= 0 && store.isOpened(claim)) return this.paid(claim, nowMs);
    if (claim < 0 && !this.wasLetThrough(slot, member)) {
      return this.answer(nowMs, store.isLive(slot, nowMs) ? GRAB_OUTCOME.notGranted : GRAB_OUTCOME.gone);
    }
    return this.transact(OPEN, slot, nowMs, ref, member);
  }

  protected perform(_kind: number, ref: number, member: number, nowMs: number): GrabOutcome {
    const { store } = this;
    const slot = store.find(ref);
    if (slot < 0) return this.answer(nowMs, GRAB_OUTCOME.gone);
    const claim = store.claimOf(slot, member);
    if (claim >= 0 && store.isOpened(claim)) return this.paid(claim, nowMs);
    if (store.opened(slot) === store.shares(slot)) {
      this.noteEmpty(slot, member);
      return this.answer(nowMs, GRAB_OUTCOME.empty);
    }
    if (!store.isLive(slot, nowMs)) return this.answer(nowMs, GRAB_OUTCOME.gone);
    return this.pay(slot, claim >= 0 ? claim : this.shareFor(slot, member), member, nowMs);
  }

  protected override created(slot: number): void {
    this.races.reset(slot);
    this.counters.reset(slot);
    this.through.delete(slot);
  }

  /**
   * The share for a member without a reservation: the next free one (-1), or one reserved for a slower member, who then loses it.
   */
  private shareFor(slot: number, member: number): number {
    const { store } = this;
    const granted = store.granted(slot);
    if (granted < store.shares(slot)) return -1;
    let i = 0;
    while (store.isOpened(store.claimAt(slot, i))) i++;
    const claim = store.claimAt(slot, i);
    this.letThrough(slot, store.claimed.member(claim));
    store.handOver(slot, claim, member);
    return claim;
  }

  private wasLetThrough(slot: number, member: number): boolean {
    return this.through.get(slot)?.has(member) === true;
  }

  private letThrough(slot: number, member: number): void {
    const members = this.through.get(slot) ?? new Map<number, boolean>();
    this.through.set(slot, members.set(member, false));
  }

  private noteEmpty(slot: number, member: number): void {
    const members = this.through.get(slot);
    if (members?.get(member) !== false) return;
    members.set(member, true);
    this.counts.emptyWhenOpened++;
  }

  private operation(): number {
    return this.operationMs.sample(this.operations);
  }
}

/**
 * The counters of grabs, one for each packet, which exist only in a cache. A lost counter is computed again from the openings in
 * the database, and forgets grabs without an opening.
 */
class CachedCounters {
  /** Undefined if the cache is never lost. */
  private readonly cache: Cache | undefined;
  /** By slot, for lost counters: when they were restored [ms], and how many grabs they have forgotten. */
  private readonly againMs = new Map<number, number>();
  private readonly forgotten = new Map<number, number>();

  constructor(cache: Cache | undefined) {
    this.cache = cache;
  }

  /** Resets the counter of a slot for a new packet. */
  reset(slot: number): void {
    this.againMs.delete(slot);
    this.forgotten.delete(slot);
  }

  /** Whether the cache can be reached. */
  get inReach(): boolean {
    return this.cache === undefined || !this.cache.isAway;
  }

  /** Whether the counter of a packet created at createdMs is in the cache at nowMs. */
  has(slot: number, createdMs: number, nowMs: number): boolean {
    const { cache } = this;
    if (cache === undefined || cache.hasSince(createdMs)) return true;
    const againMs = this.againMs.get(slot);
    return againMs !== undefined && cache.hasSince(againMs) && againMs <= nowMs;
  }

  /** Restores a counter at `atMs` without the forgotten grabs, unless another member has restored it or is about to. */
  putBack(slot: number, atMs: number, forgotten: number): void {
    const againMs = this.againMs.get(slot);
    if (againMs !== undefined && this.cache?.hasSince(againMs) === true) return;
    this.againMs.set(slot, atMs);
    this.forgotten.set(slot, forgotten);
  }

  /** Number of grabs that a counter has forgotten. */
  forgottenOf(slot: number): number {
    return this.forgotten.size === 0 ? 0 : (this.forgotten.get(slot) ?? 0);
  }

  /** Counts a grab beyond the granted shares, which replaces a forgotten one. */
  replaceForgotten(slot: number): void {
    this.forgotten.set(slot, this.forgottenOf(slot) - 1);
  }
}

/** Number of swaps stored for each counter. More cannot overlap. */
const SWAPS_MAX = 8;

/**
 * Decides which compare-and-swap on a counter in a cache succeeds: a swap at s of a value read at r succeeds if no other swap of
 * the counter falls between r and s.
 *
 * Swaps are computed in advance, in the order in which they begin. If two overlap, exactly one succeeds: here the one computed
 * first, in reality the first swap. The number of winners is equal, and their times differ by less than an operation.
 */
export class CounterRaces {
  /** By counter: when the winners read and swapped, in a ring. */
  private readMs = new Float64Array(SWAPS_MAX);
  private swapMs = new Float64Array(SWAPS_MAX).fill(Number.NEGATIVE_INFINITY);
  private at = new Uint8Array(1);

  /** Clears a counter's history. */
  reset(counter: number): void {
    if (counter >= this.at.length) {
      const length = Math.max(2 * this.at.length, counter + 1);
      const before = this.swapMs.length;
      this.readMs = enlarge(this.readMs, length * SWAPS_MAX);
      this.swapMs = enlarge(this.swapMs, length * SWAPS_MAX).fill(Number.NEGATIVE_INFINITY, before);
      this.at = enlarge(this.at, length);
    }
    this.swapMs.fill(Number.NEGATIVE_INFINITY, counter * SWAPS_MAX, (counter + 1) * SWAPS_MAX);
  }

  /** Whether the swap at `swapMs` of a value read at `readMs` succeeds. A successful swap is stored. */
  swap(counter: number, readMs: number, swapMs: number): boolean {
    const first = counter * SWAPS_MAX;
    for (let i = first; i < first + SWAPS_MAX; i++) {
      const otherMs = this.swapMs[i];
      if (otherMs > readMs && otherMs <= swapMs) return false;
      if (swapMs > this.readMs[i] && swapMs <= otherMs) return false;
    }
    const at = first + this.at[counter];
    this.readMs[at] = readMs;
    this.swapMs[at] = swapMs;
    this.at[counter] = (this.at[counter] + 1) % SWAPS_MAX;
    return true;
  }
}
