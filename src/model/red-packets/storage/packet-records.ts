import { enlarge } from "../../../kernel/enlarge.ts";

/** Large buffers begin 16 bytes into a cache line, so records begin with the next one, 6 cells on. */
const FIRST = 6;

/**
 * Records of the packets in a set's slots: a cache line of 64 bytes each, which is all that a grab reads, and half a
 * line more for openings.
 *
 * Records are in two buffers behind two views each, like those of requests. Minutes and thousands of other packets
 * pass between two accesses to one, and every separate array would cost another cache miss. Offsets are
 * written as literals below, as in `EventSlots`, and count from FIRST.
 */
export class PacketRecords {
  private times = new Float64Array(16 * 8 + FIRST);
  private words = new Int32Array(this.times.buffer);
  private halves = new Float64Array(16 * 4 + FIRST);
  private halfWords = new Int32Array(this.halves.buffer);
  /** By slot: when the packet was last put into the backup cache [ms]. */
  private readonly backedUpMs = new Map<number, number>();

  /** Capacity in slots. */
  get room(): number {
    return (this.times.length - FIRST) / 8;
  }

  /** When the packet's own queue is free [ms]. */
  freeAtMs(slot: number): number {
    return this.times[(slot << 3) + 6];
  }

  setFreeAtMs(slot: number, ms: number): void {
    this.times[(slot << 3) + 6] = ms;
  }

  createdMs(slot: number): number {
    return this.times[(slot << 3) + 7];
  }

  setCreatedMs(slot: number, ms: number): void {
    this.times[(slot << 3) + 7] = ms;
  }

  /** When the packet was closed [ms]; Infinity while it is live. */
  closedMs(slot: number): number {
    return this.times[(slot << 3) + 8];
  }

  setClosedMs(slot: number, ms: number): void {
    this.times[(slot << 3) + 8] = ms;
  }

  /** Number of times that the slot was used before. */
  generation(slot: number): number {
    return this.words[(slot << 4) + 18];
  }

  setGeneration(slot: number, generation: number): void {
    this.words[(slot << 4) + 18] = generation;
  }

  /** The packet's first claim. */
  claims(slot: number): number {
    return this.words[(slot << 4) + 19];
  }

  setClaims(slot: number, claim: number): void {
    this.words[(slot << 4) + 19] = claim;
  }

  /** Number of shares, of granted shares (including opened ones), and of opened shares. */
  shares(slot: number): number {
    return this.words[(slot << 4) + 20];
  }

  setShares(slot: number, shares: number): void {
    this.words[(slot << 4) + 20] = shares;
  }

  granted(slot: number): number {
    return this.words[(slot << 4) + 21];
  }

  setGranted(slot: number, granted: number): void {
    this.words[(slot << 4) + 21] = granted;
  }

  opened(slot: number): number {
    return this.words[(slot << 4) + 22];
  }

  setOpened(slot: number, opened: number): void {
    this.words[(slot << 4) + 22] = opened;
  }

  /** A bit for each remainder modulo 32 of the members with a share. It identifies most members without one. */
  members(slot: number): number {
    return this.words[(slot << 4) + 23];
  }

  setMembers(slot: number, bits: number): void {
    this.words[(slot << 4) + 23] = bits;
  }

  /** Amount left, and initial amount [fen]. */
  remainingFen(slot: number): number {
    return this.halfWords[(slot << 3) + 14];
  }

  setRemainingFen(slot: number, fen: number): void {
    this.halfWords[(slot << 3) + 14] = fen;
  }

  amountFen(slot: number): number {
    return this.halfWords[(slot << 3) + 15];
  }

  setAmountFen(slot: number, fen: number): void {
    this.halfWords[(slot << 3) + 15] = fen;
  }

  /** Neighbours in the list of live or of closed packets. */
  older(slot: number): number {
    return this.halfWords[(slot << 3) + 16];
  }

  setOlder(slot: number, other: number): void {
    this.halfWords[(slot << 3) + 16] = other;
  }

  newer(slot: number): number {
    return this.halfWords[(slot << 3) + 17];
  }

  setNewer(slot: number, other: number): void {
    this.halfWords[(slot << 3) + 17] = other;
  }

  /** Whether the packet was shared, 0 or 1. */
  shared(slot: number): number {
    return this.halfWords[(slot << 3) + 19];
  }

  setShared(slot: number, shared: number): void {
    this.halfWords[(slot << 3) + 19] = shared;
  }

  /** The packet's newest version. */
  version(slot: number): number {
    return this.times[(slot << 3) + 12];
  }

  setVersion(slot: number, version: number): void {
    this.times[(slot << 3) + 12] = version;
  }

  /** When the packet was cached, or will be after a read in progress [ms]. */
  cachedAtMs(slot: number): number {
    return this.times[(slot << 3) + 13];
  }

  setCachedAtMs(slot: number, ms: number): void {
    this.times[(slot << 3) + 13] = ms;
  }

  /** When the packet was put into the backup cache [ms]. Few sets have one. */
  backupAtMs(slot: number): number {
    return this.backedUpMs.get(slot) ?? this.createdMs(slot);
  }

  setBackupAtMs(slot: number, ms: number): void {
    if (ms === this.createdMs(slot)) this.backedUpMs.delete(slot);
    else this.backedUpMs.set(slot, ms);
  }

  /** Until when a transaction without contention keeps the packet's row locked [ms]. */
  heldUntilMs(slot: number): number {
    return this.halves[(slot << 2) + 6];
  }

  setHeldUntilMs(slot: number, ms: number): void {
    this.halves[(slot << 2) + 6] = ms;
  }

  protected enlargeTo(slots: number): void {
    this.times = enlarge(this.times, slots * 8 + FIRST);
    this.words = new Int32Array(this.times.buffer);
    this.halves = enlarge(this.halves, slots * 4 + FIRST);
    this.halfWords = new Int32Array(this.halves.buffer);
  }
}
