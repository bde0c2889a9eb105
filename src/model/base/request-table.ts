import type { AirPath, OrderNumber, RequestSlot, SetIndex, StepNumber, TaskSlot } from "./numbers.ts";

/**
 * The requests in progress in one region. A request is a small integer: the slot of a record of 64 bytes. The slot's generation
 * changes with each call and when it is freed, so that late answers are recognised.
 *
 * Records are in one buffer behind several views, not in a typed array for each field. A shake uses its record twice, a tenth of
 * a second and thousands of other shakes apart. With one buffer it fetches one cache line each time instead of fourteen
 * (measured: a third of the whole shake path).
 */
export class RequestTable {
  private times = new Float64Array(CAPACITY * 8);
  private words = new Int32Array(this.times.buffer);
  private halves = new Uint16Array(this.times.buffer);
  private bytes = new Uint8Array(this.times.buffer);
  private freeHead = -1;
  private used = 0;
  private live = 0;
  /** A checksum of prefetched data. It has no meaning. */
  prefetched = 0;

  /** Number of requests in progress. */
  get size(): number {
    return this.live;
  }

  /** Whether there may be no room for all requests of the next second. */
  get isCrowded(): boolean {
    return this.live > SLOTS_MAX / 2;
  }

  /** Takes a slot for a request of this step, without an attempt, order or set. */
  take(step: StepNumber, entry: number, airPath: AirPath): RequestSlot {
    let slot = this.freeHead;
    if (slot === -1) {
      if (this.used === this.times.length / 8) this.grow();
      slot = this.used++;
    } else {
      this.freeHead = this.words[(slot << 4) | 13];
    }
    this.live++;
    this.times[(slot << 3) | 3] = airPath;
    this.times[(slot << 3) | 4] = -1;
    this.bytes[(slot << 6) | 56] = step;
    this.bytes[(slot << 6) | 57] = entry;
    this.bytes[(slot << 6) | 58] = 0;
    return slot;
  }

  /** Takes a slot for the next request of the same user about the same order, from the same place in the network. */
  takeNext(step: StepNumber, after: RequestSlot): RequestSlot {
    const slot = this.take(step, this.entry(after), this.airPath(after));
    this.setOrder(slot, this.order(after));
    this.setMember(slot, this.member(after));
    this.bytes[(slot << 6) | 59] = FOLLOWS;
    return slot;
  }

  /** Invalidates all calls made for the request and returns the tag of a new one. */
  renew(slot: RequestSlot): RequestSlot {
    const generation = (this.words[(slot << 4) | 12] + 1) | 0;
    this.words[(slot << 4) | 12] = generation;
    return generation;
  }

  free(slot: RequestSlot): void {
    this.renew(slot);
    this.bytes[(slot << 6) | 59] = RESTS;
    this.words[(slot << 4) | 13] = this.freeHead;
    this.freeHead = slot;
    this.live--;
  }

  /** When the first attempt left the handset [ms]. */
  firstMs(slot: RequestSlot): number {
    return this.times[slot << 3];
  }

  setFirstMs(slot: RequestSlot, ms: number): void {
    this.times[slot << 3] = ms;
  }

  /** When the attempt under way left the handset [ms]. */
  attemptMs(slot: RequestSlot): number {
    return this.times[(slot << 3) | 1];
  }

  /** Records another attempt. */
  attempt(slot: RequestSlot, ms: number): void {
    this.times[(slot << 3) | 1] = ms;
    this.bytes[(slot << 6) | 58] = this.bytes[(slot << 6) | 58] + 1;
  }

  /** Continues a request that began in another region, with the attempt that left the handset at `attemptMs`. */
  resume(slot: RequestSlot, attemptMs: number, attempts: number, follows: boolean): void {
    this.times[(slot << 3) | 1] = attemptMs;
    this.bytes[(slot << 6) | 58] = attempts;
    this.bytes[(slot << 6) | 59] = follows ? FOLLOWS : RESTS;
  }

  /** Attempts so far. */
  attempts(slot: RequestSlot): number {
    return this.bytes[(slot << 6) | 58];
  }

  /** When the attempt under way entered the access layer [ms]. */
  enteredMs(slot: RequestSlot): number {
    return this.times[(slot << 3) | 2];
  }

  setEnteredMs(slot: RequestSlot, ms: number): void {
    this.times[(slot << 3) | 2] = ms;
  }

  /** Air path through the carrier's network, as the entry drew it: access type and round trip. */
  airPath(slot: RequestSlot): AirPath {
    return this.times[(slot << 3) | 3];
  }

  /** Order that the request is about, or has created; -1 if none. */
  order(slot: RequestSlot): OrderNumber {
    return this.times[(slot << 3) | 4];
  }

  setOrder(slot: RequestSlot, order: OrderNumber): void {
    this.times[(slot << 3) | 4] = order;
  }

  /** Number of the user (shake, send, share) or of the member of the packet's group (grab, open). */
  member(slot: RequestSlot): number {
    return this.words[(slot << 4) | 10];
  }

  setMember(slot: RequestSlot, member: number): void {
    this.words[(slot << 4) | 10] = member;
  }

  /** Ring key of the user of a new order. In free slots this word links to the next free slot. */
  ringKey(slot: RequestSlot): number {
    return this.words[(slot << 4) | 13];
  }

  setRingKey(slot: RequestSlot, key: number): void {
    this.words[(slot << 4) | 13] = key;
  }

  /** Amount of the new order [fen]. */
  amountFen(slot: RequestSlot): number {
    return this.words[(slot << 4) | 11];
  }

  /** Shares of the packet to be created. */
  shares(slot: RequestSlot): number {
    return this.halves[(slot << 5) | 30];
  }

  setNewPacket(slot: RequestSlot, amountFen: number, shares: number): void {
    this.words[(slot << 4) | 11] = amountFen;
    this.halves[(slot << 5) | 30] = shares;
  }

  /** Place of an own request in the program. It shares its field with `shares`, because own requests create no packets. */
  place(slot: RequestSlot): number {
    return this.halves[(slot << 5) | 30];
  }

  setPlace(slot: RequestSlot, place: number): void {
    this.halves[(slot << 5) | 30] = place;
  }

  /** Whether the answer lacks an optional part so far. */
  isDegraded(slot: RequestSlot): boolean {
    return (this.words[(slot << 4) | 11] & 1) === 1;
  }

  setDegraded(slot: RequestSlot, isDegraded: boolean): void {
    this.words[(slot << 4) | 11] = (this.call(slot) << 1) | (isDegraded ? 1 : 0);
  }

  /**
   * Distinguishes a user's own requests of one type, and the visits that services make for one request or message. All attempts have the
   * same number, which is below 2^31.
   */
  call(slot: RequestSlot): number {
    return this.words[(slot << 4) | 11] >>> 1;
  }

  /** Numbers a new request or visit, whose answer is not degraded yet. */
  setCall(slot: RequestSlot, call: number): void {
    this.words[(slot << 4) | 11] = call << 1;
  }

  /** Task of the service that visits a set with this request. */
  task(slot: RequestSlot): TaskSlot {
    return this.enteredMs(slot);
  }

  setTask(slot: RequestSlot, task: TaskSlot): void {
    this.setEnteredMs(slot, task);
    this.bytes[(slot << 6) | 59] = OF_SERVICE;
  }

  isOfService(slot: RequestSlot): boolean {
    return (this.bytes[(slot << 6) | 59] & OF_SERVICE) !== 0;
  }

  /** Whether the request is a shake that won nothing, but still goes to a set for its answer. It creates no packet. */
  isLuckless(slot: RequestSlot): boolean {
    return this.step(slot) === 0 && this.shares(slot) === 0;
  }

  /** Whether the current call only tests if a masked set can create orders. */
  isProbe(slot: RequestSlot): boolean {
    return this.stateOf(slot) === PROBES;
  }

  setProbe(slot: RequestSlot): void {
    this.setState(slot, PROBES);
  }

  /** Whether the request follows from an earlier request of its user. */
  follows(slot: RequestSlot): boolean {
    return (this.bytes[(slot << 6) | 59] & FOLLOWS) !== 0;
  }

  /** Continues the request of a user who was told to come back later. Returns its new slot. */
  comeBack(slot: RequestSlot): number {
    const askedMs = this.askedMs(slot);
    const next = this.takeNext(this.step(slot), slot);
    this.bytes[(next << 6) | 59] = FOLLOWS | BACK;
    // This field is free, because the request creates no packet.
    this.words[(next << 4) | 11] = askedMs;
    return next;
  }

  /** When the user first sent the request, before any "later" [ms]. For returning users it is a whole number. */
  askedMs(slot: RequestSlot): number {
    return this.isBack(slot) ? this.words[(slot << 4) | 11] : this.firstMs(slot);
  }

  isBack(slot: RequestSlot): boolean {
    return (this.bytes[(slot << 6) | 59] & BACK) !== 0;
  }

  /** Whether servers work on the current attempt while its user waits. */
  isAwaited(slot: RequestSlot): boolean {
    return this.stateOf(slot) === AWAITED;
  }

  setAwaited(slot: RequestSlot): void {
    this.setState(slot, AWAITED);
  }

  /** Marks that no part works on the request until its next attempt. */
  rest(slot: RequestSlot): void {
    this.setState(slot, RESTS);
  }

  /** Whether servers still work on an attempt that its user has given up. */
  isLeft(slot: RequestSlot): boolean {
    return this.stateOf(slot) === LEFT;
  }

  /** Marks the current attempt as given up. Work on it continues in its slot, and the request continues in the returned one. */
  leave(slot: RequestSlot): number {
    const next = this.takeNext(this.step(slot), slot);
    this.times[next << 3] = this.firstMs(slot);
    this.times[(next << 3) | 1] = this.attemptMs(slot);
    this.bytes[(next << 6) | 58] = this.attempts(slot);
    this.bytes[(next << 6) | 59] = this.bytes[(slot << 6) | 59] & KEPT;
    this.setNewPacket(next, this.amountFen(slot), this.shares(slot));
    this.setRingKey(next, this.ringKey(slot));
    this.setState(slot, LEFT);
    return next;
  }

  private stateOf(slot: RequestSlot): number {
    return this.bytes[(slot << 6) | 59] & STATES;
  }

  private setState(slot: RequestSlot, state: number): void {
    const at = (slot << 6) | 59;
    this.bytes[at] = (this.bytes[at] & KEPT) | state;
  }

  /** Changes when a call to a set begins or ends, and when the slot is freed. */
  generation(slot: RequestSlot): number {
    return this.words[(slot << 4) | 12];
  }

  /** Number of the step, see `step.ts`. */
  step(slot: RequestSlot): StepNumber {
    return this.bytes[(slot << 6) | 56];
  }

  /** Index of the carrier entry in the region. */
  entry(slot: RequestSlot): number {
    return this.bytes[(slot << 6) | 57];
  }

  /** Set of the current call. */
  set(slot: RequestSlot): SetIndex {
    return this.halves[(slot << 5) | 31];
  }

  setSet(slot: RequestSlot, set: SetIndex): void {
    this.halves[(slot << 5) | 31] = set;
  }

  /** Prefetches the records of requests that will be needed soon. */
  prefetch(slots: Int32Array, count: number): void {
    const { words } = this;
    let prefetched = 0;
    for (let i = 0; i < count; i++) prefetched ^= words[slots[i] << 4];
    this.prefetched = prefetched;
  }

  private grow(): void {
    // `used` is computed as int32.
    if (this.used === SLOTS_MAX)
      throw Object.assign(new RangeError(`more than ${SLOTS_MAX} requests are under way`), {
        name: "TableFullError",
      });
    const larger = new Float64Array(this.times.length * 2);
    larger.set(this.times);
    this.times = larger;
    this.words = new Int32Array(larger.buffer);
    this.halves = new Uint16Array(larger.buffer);
    this.bytes = new Uint8Array(larger.buffer);
  }
}

/** States of a request: no work in progress, a probe of the router, work for a waiting user, work for a user who has given up. */
const RESTS = 0;
const PROBES = 1;
const AWAITED = 2;
const LEFT = 3;
const STATES = 3;
/** Flag: the request follows from an earlier request of its user. */
const FOLLOWS = 4;
/** Flag: the user was told to come back later, and has returned. Both flags apply to all attempts. */
const BACK = 16;
const KEPT = FOLLOWS | BACK;
/** Flag: a service visits a set. */
const OF_SERVICE = 8;

const CAPACITY = 1024;
export const SLOTS_MAX = 2 ** 25;
