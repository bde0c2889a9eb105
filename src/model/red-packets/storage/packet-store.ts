import { enlarge } from "../../../kernel/enlarge.ts";
import { InvariantError } from "../../../kernel/invariant.ts";
import { PacketRecords } from "./packet-records.ts";

interface PacketStoreOptions {
  name: string;
  /** Age at which what is left of a packet goes back to its creator [ms]. */
  expiry: number;
  /** How long a closed packet is kept, so that a late retry still gets its answer [ms]. */
  graceMs: number;
}

/** A ref is generation x REF_SLOTS + slot: exact in a float64 while a slot is used less than 2^29 times. */
const REF_SLOTS = 2 ** 24;
const NONE = -1;
/** `doneAtMs` of a share that is reserved but not opened. */
const NOT_OPENED = Number.POSITIVE_INFINITY;

/**
 * The packets in one set, as plain records. Only unfinished packets use memory.
 *
 * A packet is *live* until every share is opened or it expires, then *closed* for `graceMs`, and then its slot is reused. The
 * generation in a ref shows whether its packet still exists. A *claim* is a share granted to a member. The claims of a packet are
 * adjacent, in the order in which they were granted, so scanning them is one memory access. The store counts each packet's shares
 * and remaining fen; the grab engine decides which member may do what, and when.
 */
export class PacketStore extends PacketRecords {
  readonly name: string;
  readonly expiry: number;
  /** Number of live packets. */
  liveCount = 0;

  /** Granted shares, by claim. */
  readonly claimed = new ClaimRecords();

  /** Stores the prefetched data. Otherwise the compiler would drop the reads. */
  prefetched = 0;
  private readonly graceMs: number;
  private slotCount = 0;
  private readonly blocks = new ClaimBlocks();
  /** By slot, for large packets only. */
  private readonly indexes = new Map<number, ClaimIndex>();
  private liveOldest = NONE;
  private liveNewest = NONE;
  private closedOldest = NONE;
  private closedNewest = NONE;

  constructor(options: PacketStoreOptions) {
    super();
    this.name = options.name;
    this.expiry = options.expiry;
    this.graceMs = options.graceMs;
  }

  /** Creates a packet and returns its ref. @throws InvariantError unless amountFen >= shares >= 1, in whole fen */
  create(amountFen: number, shares: number, nowMs: number): number {
    if (!((amountFen | 0) === amountFen && (shares | 0) === shares && amountFen >= shares && shares >= 1)) {
      const problem = `cannot put ${amountFen} fen into ${shares} shares`;
      throw new InvariantError(this.name, problem, { timeMs: nowMs });
    }
    const slot = this.takeSlot(nowMs);
    this.setAmountFen(slot, amountFen);
    this.setRemainingFen(slot, amountFen);
    this.setShares(slot, shares);
    this.setGranted(slot, 0);
    this.setOpened(slot, 0);
    this.setCreatedMs(slot, nowMs);
    this.setFreeAtMs(slot, nowMs);
    this.setVersion(slot, NONE);
    this.setCachedAtMs(slot, nowMs);
    this.setBackupAtMs(slot, nowMs);
    this.setShared(slot, 0);
    this.setMembers(slot, 0);
    this.setClosedMs(slot, Number.POSITIVE_INFINITY);
    this.setClaims(slot, this.takeClaims(shares));
    if (shares > LARGE_PACKET_SHARES) this.indexes.set(slot, { claims: new Map(), done: 0 });
    this.linkLive(slot);
    this.liveCount++;
    return this.refOf(slot);
  }

  /** The slot of a live or closed packet; -1 if its slot was reused. */
  find(ref: number): number {
    // Not ref % REF_SLOTS, which V8 does not inline.
    const generation = Math.floor(ref / REF_SLOTS);
    const slot = (ref - generation * REF_SLOTS) | 0;
    return slot < this.slotCount && this.generation(slot) === generation ? slot : NONE;
  }

  /**
   * Prefetches the record of a packet that will be needed soon. Returns the first of its claims if one is to be
   * opened, otherwise -1.
   */
  prefetch(ref: number, opens: boolean): number {
    const slot = (ref - Math.floor(ref / REF_SLOTS) * REF_SLOTS) | 0;
    if (slot >= this.slotCount) return NONE;
    const claim = this.claims(slot);
    this.prefetched ^= claim;
    if (!opens) return NONE;
    this.prefetched ^= this.older(slot);
    return claim;
  }

  /** Marks a packet as shared; false if it was shared before, or no longer exists. */
  shareOnce(ref: number): boolean {
    const slot = this.find(ref);
    if (slot < 0 || this.shared(slot) === 1) return false;
    this.setShared(slot, 1);
    return true;
  }

  /** The ref of the packet in a slot. */
  refOf(slot: number): number {
    return this.generation(slot) * REF_SLOTS + slot;
  }

  /** Whether the packet in a slot is live at nowMs: neither closed nor expired. */
  isLive(slot: number, nowMs: number): boolean {
    return !this.isClosed(slot) && nowMs < this.createdMs(slot) + this.expiry;
  }

  /** Whether all shares of the packet in a slot are opened, or its rest was refunded. */
  isClosed(slot: number): boolean {
    return this.closedMs(slot) !== Number.POSITIVE_INFINITY;
  }

  /** The i-th granted share of the packet in a slot, counted from 0. */
  claimAt(slot: number, i: number): number {
    return this.claims(slot) + i;
  }

  /** The claim of a member on the packet in a slot; -1 if there is none. */
  claimOf(slot: number, member: number): number {
    if (((this.members(slot) >>> (member & 31)) & 1) === 0) return NONE;
    const first = this.claims(slot);
    const granted = this.granted(slot);
    if (granted > LARGE_PACKET_SHARES) return this.indexes.get(slot)?.claims.get(member) ?? NONE;
    for (let claim = first; claim < first + granted; claim++)
      if (this.claimed.member(claim) === member) return claim;
    return NONE;
  }

  /** Whether a claim has been opened. */
  isOpened(claim: number): boolean {
    return this.claimed.doneAtMs(claim) !== NOT_OPENED;
  }

  /** Number of openings of the packet in a slot that are not acknowledged at `nowMs`. */
  transactionsAt(slot: number, nowMs: number): number {
    const first = this.claims(slot);
    const end = first + this.granted(slot);
    const from = end - first > LARGE_PACKET_SHARES ? this.passDone(slot, nowMs) : first;
    let count = 0;
    for (let claim = from; claim < end; claim++) {
      const doneAtMs = this.claimed.doneAtMs(claim);
      if (doneAtMs > nowMs && doneAtMs !== NOT_OPENED) count++;
    }
    return count;
  }

  /** The first claim of a large packet that is not done at nowMs. Earlier ones are not checked again. */
  private passDone(slot: number, nowMs: number): number {
    const first = this.claims(slot);
    const index = this.indexes.get(slot) as ClaimIndex;
    while (index.done < this.granted(slot) && this.claimed.doneAtMs(first + index.done) <= nowMs)
      index.done++;
    return first + index.done;
  }

  /** Reserves the next share for a member and returns the claim. The caller has checked that a share is left. */
  grant(slot: number, member: number): number {
    if (this.granted(slot) >= this.shares(slot)) {
      throw new InvariantError(this.name, `packet ${this.refOf(slot)} has no share left to grant`);
    }
    const granted = this.granted(slot);
    const claim = this.claims(slot) + granted;
    this.claimed.setMember(claim, member);
    this.claimed.setFen(claim, 0);
    this.claimed.setDoneAtMs(claim, NOT_OPENED);
    this.noteMember(slot, member);
    this.setGranted(slot, granted + 1);
    if (this.indexes.size > 0) this.indexes.get(slot)?.claims.set(member, claim);
    return claim;
  }

  /** Moves a share that is reserved but not opened to another member. */
  handOver(slot: number, claim: number, member: number): void {
    const index = this.indexes.get(slot);
    index?.claims.delete(this.claimed.member(claim));
    index?.claims.set(member, claim);
    this.claimed.setMember(claim, member);
    this.noteMember(slot, member);
  }

  private noteMember(slot: number, member: number): void {
    this.setMembers(slot, this.members(slot) | (1 << (member & 31)));
  }

  /** Pays `amountFen` to a claim, acknowledged at `doneAtMs`. The last claim closes the packet. */
  pay(slot: number, claim: number, amountFen: number, doneAtMs: number): void {
    if (this.isOpened(claim) || !(amountFen >= 1 && amountFen <= this.remainingFen(slot))) {
      throw new InvariantError(
        this.name,
        `packet ${this.refOf(slot)} cannot pay ${amountFen} fen to a claim`,
      );
    }
    this.claimed.setFen(claim, amountFen);
    this.claimed.setDoneAtMs(claim, doneAtMs);
    this.setRemainingFen(slot, this.remainingFen(slot) - amountFen);
    this.setOpened(slot, this.opened(slot) + 1);
    if (this.opened(slot) === this.shares(slot)) this.close(slot, doneAtMs);
  }

  /** When the oldest live packet expires [ms]; Infinity without any. */
  nextExpiryMs(): number {
    if (this.liveOldest === NONE) return Number.POSITIVE_INFINITY;
    return this.createdMs(this.liveOldest) + this.expiry;
  }

  /** Closes the oldest live packet and returns its rest [fen]. Reservations without an opening expire. */
  expireOldest(nowMs: number): number {
    const slot = this.liveOldest;
    const refundFen = this.remainingFen(slot);
    this.setRemainingFen(slot, 0);
    this.close(slot, nowMs);
    return refundFen;
  }

  /** Number of slots ever used, which is the maximum number of packets kept at a time. */
  get slots(): number {
    return this.slotCount;
  }

  /** Amount that all packets hold [fen]. */
  heldFen(): number {
    let sumFen = 0;
    for (let slot = this.liveOldest; slot !== NONE; slot = this.newer(slot)) {
      sumFen += this.remainingFen(slot);
    }
    return sumFen;
  }

  private close(slot: number, nowMs: number): void {
    const older = this.older(slot);
    const newer = this.newer(slot);
    if (older === NONE) this.liveOldest = newer;
    else this.setNewer(older, newer);
    if (newer === NONE) this.liveNewest = older;
    else this.setOlder(newer, older);
    this.liveCount--;
    this.setClosedMs(slot, nowMs);
    this.setNewer(slot, NONE);
    if (this.closedOldest === NONE) this.closedOldest = slot;
    else this.setNewer(this.closedNewest, slot);
    this.closedNewest = slot;
  }

  private linkLive(slot: number): void {
    this.setOlder(slot, this.liveNewest);
    this.setNewer(slot, NONE);
    if (this.liveNewest === NONE) this.liveOldest = slot;
    else this.setNewer(this.liveNewest, slot);
    this.liveNewest = slot;
  }

  private takeSlot(nowMs: number): number {
    const closed = this.closedOldest;
    if (closed !== NONE && this.closedMs(closed) + this.graceMs <= nowMs) {
      this.closedOldest = this.newer(closed);
      this.freeClaims(closed);
      this.setGeneration(closed, this.generation(closed) + 1);
      return closed;
    }
    if (this.slotCount === this.room) this.enlargeSlots();
    return this.slotCount++;
  }

  private freeClaims(slot: number): void {
    this.blocks.giveBack(this.claims(slot), this.shares(slot));
    if (this.indexes.size > 0) this.indexes.delete(slot);
  }

  private takeClaims(shares: number): number {
    const first = this.blocks.take(shares);
    if (this.blocks.used > this.claimed.room)
      this.claimed.enlargeTo(Math.max(2 * this.claimed.room, this.blocks.used));
    return first;
  }

  private enlargeSlots(): void {
    const length = 2 * this.slotCount;
    if (length > REF_SLOTS) throw new InvariantError(this.name, `more than ${REF_SLOTS} packets are alive`);
    this.enlargeTo(length);
  }
}

/** Records of a set's granted shares: 16 bytes each. The shares of a packet are adjacent. */
class ClaimRecords {
  /** Stores the prefetched data. Otherwise the compiler would drop the reads. */
  prefetched = 0;
  private times = new Float64Array(64 * 2);
  private words = new Int32Array(this.times.buffer);

  /** Capacity in claims. */
  get room(): number {
    return this.times.length / 2;
  }

  /** When the opening was acknowledged [ms]; Infinity while the share is reserved but not opened. */
  doneAtMs(claim: number): number {
    return this.times[claim << 1];
  }

  setDoneAtMs(claim: number, ms: number): void {
    this.times[claim << 1] = ms;
  }

  /** The member who owns the share. */
  member(claim: number): number {
    return this.words[(claim << 2) | 2];
  }

  setMember(claim: number, member: number): void {
    this.words[(claim << 2) | 2] = member;
  }

  /** Amount of the share; 0 before it is opened [fen]. */
  fen(claim: number): number {
    return this.words[(claim << 2) | 3];
  }

  setFen(claim: number, fen: number): void {
    this.words[(claim << 2) | 3] = fen;
  }

  /** Prefetches a packet's claims, from `claim` on. */
  prefetch(claim: number): void {
    this.prefetched ^= this.words[claim << 2];
  }

  /** Enlarges the capacity to `claims`. */
  enlargeTo(claims: number): void {
    this.times = enlarge(this.times, claims * 2);
    this.words = new Int32Array(this.times.buffer);
  }
}

/** Allocates the claims of packets: blocks with one claim for each share. A block is reused with its packet's slot. */
class ClaimBlocks {
  /** Number of claims in all blocks. */
  used = 0;
  /** By size: the first claims of free blocks. */
  private readonly free: (number[] | undefined)[] = [];

  /** Allocates a block of this size and returns its first claim. */
  take(size: number): number {
    const free = this.free[size]?.pop();
    if (free !== undefined) return free;
    const first = this.used;
    this.used += size;
    return first;
  }

  giveBack(first: number, size: number): void {
    const free = this.free[size];
    if (free === undefined) this.free[size] = [first];
    else free.push(first);
  }
}

/** Packets with more shares than this have an index. In smaller ones scanning the claims is faster. */
const LARGE_PACKET_SHARES = 128;

/** An index of a large packet's claims by member, so that a packet of 100,000 shares is as fast as a packet of 100. */
interface ClaimIndex {
  claims: Map<number, number>;
  /** Number of first claims that are already acknowledged. */
  done: number;
}
