/**
 * Stores the requests in progress in one region, without allocating objects: a pool of fixed-size records with a free list.
 *
 * A request is known by its *slot*, the index of its record. Slots are reused, so each has a *generation* counter, by which a late
 * response is recognised as outdated. A request's type is called its *step*. An *order* is the record of a red packet, and a *set* is
 * the cell of servers and database that stores it.
 *
 * All records lie in one buffer with a typed view for each size of field (`request-layout.ts`). Using a request thus loads one cache
 * line, where an array for each field would load fourteen. Accessors spell out their index, so that V8 can inline them cheaply.
 */
import type { AirPath, OrderNumber, RequestSlot, SetIndex, StepNumber, TaskSlot } from "./numbers.ts";
import {
  F64_AIR_PATH,
  F64_ATTEMPT_MS,
  F64_ENTERED_MS,
  F64_FIRST_MS,
  F64_ORDER,
  F64_SHIFT,
  FLAG_BACK,
  FLAG_FOLLOWS,
  FLAG_OF_SERVICE,
  FLAGS_OF_ALL_ATTEMPTS,
  I32_AMOUNT_FEN,
  I32_ASKED_MS,
  I32_CALL_AND_DEGRADED,
  I32_GENERATION,
  I32_MEMBER,
  I32_NEXT_FREE,
  I32_RING_KEY,
  I32_SHIFT,
  STATE_AWAITED,
  STATE_LEFT,
  STATE_MASK,
  STATE_PROBE,
  STATE_RESTING,
  U8_ATTEMPTS,
  U8_ENTRY,
  U8_SHIFT,
  U8_STATUS,
  U8_STEP,
  U16_PLACE,
  U16_SET,
  U16_SHARES,
  U16_SHIFT,
} from "./request-layout.ts";
import { SHAKE } from "./step.ts";

const INITIAL_SLOTS = 1024;
/** With more slots, the index of a byte would overflow a 32-bit integer. */
export const SLOTS_MAX = 2 ** 25;

export class RequestTable {
  private f64 = new Float64Array(INITIAL_SLOTS << F64_SHIFT);
  private i32 = new Int32Array(this.f64.buffer);
  private u16 = new Uint16Array(this.f64.buffer);
  private u8 = new Uint8Array(this.f64.buffer);
  /** The first slot of the free list; -1 if the list is empty. */
  private freeHead = -1;
  /** Number of slots that have ever been taken. */
  private used = 0;
  private live = 0;
  /** The result of `prefetch`, stored only so that V8 does not remove its reads. */
  prefetched = 0;

  // Slots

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
      if (this.used === this.f64.length >> F64_SHIFT) this.grow();
      slot = this.used++;
    } else {
      this.freeHead = this.i32[(slot << I32_SHIFT) | I32_NEXT_FREE];
    }
    this.live++;
    this.f64[(slot << F64_SHIFT) | F64_AIR_PATH] = airPath;
    this.f64[(slot << F64_SHIFT) | F64_ORDER] = -1;
    this.u8[(slot << U8_SHIFT) | U8_STEP] = step;
    this.u8[(slot << U8_SHIFT) | U8_ENTRY] = entry;
    this.u8[(slot << U8_SHIFT) | U8_ATTEMPTS] = 0;
    return slot;
  }

  /** Takes a slot for the next request of the same user about the same order, from the same place in the network. */
  takeNext(step: StepNumber, after: RequestSlot): RequestSlot {
    const slot = this.take(step, this.entry(after), this.airPath(after));
    this.setOrder(slot, this.order(after));
    this.setMember(slot, this.member(after));
    this.u8[(slot << U8_SHIFT) | U8_STATUS] = FLAG_FOLLOWS;
    return slot;
  }

  free(slot: RequestSlot): void {
    this.renew(slot);
    this.u8[(slot << U8_SHIFT) | U8_STATUS] = STATE_RESTING;
    this.i32[(slot << I32_SHIFT) | I32_NEXT_FREE] = this.freeHead;
    this.freeHead = slot;
    this.live--;
  }

  /** Changes when a call to a set begins or ends, and when the slot is freed. */
  generation(slot: RequestSlot): number {
    return this.i32[(slot << I32_SHIFT) | I32_GENERATION];
  }

  /** Begins a new generation and returns it. Responses to earlier calls are then outdated. */
  renew(slot: RequestSlot): RequestSlot {
    const generation = (this.i32[(slot << I32_SHIFT) | I32_GENERATION] + 1) | 0;
    this.i32[(slot << I32_SHIFT) | I32_GENERATION] = generation;
    return generation;
  }

  /** Loads records that will be needed soon into the processor's cache. */
  prefetch(slots: Int32Array, count: number): void {
    const { i32 } = this;
    let prefetched = 0;
    for (let i = 0; i < count; i++) prefetched ^= i32[slots[i] << I32_SHIFT];
    this.prefetched = prefetched;
  }

  private grow(): void {
    if (this.used === SLOTS_MAX)
      throw Object.assign(new RangeError(`more than ${SLOTS_MAX} requests are under way`), {
        name: "TableFullError",
      });
    const larger = new Float64Array(this.f64.length * 2);
    larger.set(this.f64);
    this.f64 = larger;
    this.i32 = new Int32Array(larger.buffer);
    this.u16 = new Uint16Array(larger.buffer);
    this.u8 = new Uint8Array(larger.buffer);
  }

  // Fields of every request

  /** Number of the step, see `step.ts`. */
  step(slot: RequestSlot): StepNumber {
    return this.u8[(slot << U8_SHIFT) | U8_STEP];
  }

  /** Index of the entry through which the user's carrier reaches the region. */
  entry(slot: RequestSlot): number {
    return this.u8[(slot << U8_SHIFT) | U8_ENTRY];
  }

  /** The client's access network (WiFi, 4G, ...) and its round-trip time, packed into one number. */
  airPath(slot: RequestSlot): AirPath {
    return this.f64[(slot << F64_SHIFT) | F64_AIR_PATH];
  }

  /** Number of the user (shake, send, share) or of the member of the packet's group (grab, open). */
  member(slot: RequestSlot): number {
    return this.i32[(slot << I32_SHIFT) | I32_MEMBER];
  }

  setMember(slot: RequestSlot, member: number): void {
    this.i32[(slot << I32_SHIFT) | I32_MEMBER] = member;
  }

  /** Order that the request is about, or has created; -1 if none. */
  order(slot: RequestSlot): OrderNumber {
    return this.f64[(slot << F64_SHIFT) | F64_ORDER];
  }

  setOrder(slot: RequestSlot, order: OrderNumber): void {
    this.f64[(slot << F64_SHIFT) | F64_ORDER] = order;
  }

  /** Set of the current call. */
  set(slot: RequestSlot): SetIndex {
    return this.u16[(slot << U16_SHIFT) | U16_SET];
  }

  setSet(slot: RequestSlot, set: SetIndex): void {
    this.u16[(slot << U16_SHIFT) | U16_SET] = set;
  }

  /** Whether the request follows from an earlier request of its user. */
  follows(slot: RequestSlot): boolean {
    return (this.u8[(slot << U8_SHIFT) | U8_STATUS] & FLAG_FOLLOWS) !== 0;
  }

  // Attempts

  /** When the first attempt left the client [ms]. */
  firstMs(slot: RequestSlot): number {
    return this.f64[(slot << F64_SHIFT) | F64_FIRST_MS];
  }

  setFirstMs(slot: RequestSlot, ms: number): void {
    this.f64[(slot << F64_SHIFT) | F64_FIRST_MS] = ms;
  }

  /** When the current attempt left the client [ms]. */
  attemptMs(slot: RequestSlot): number {
    return this.f64[(slot << F64_SHIFT) | F64_ATTEMPT_MS];
  }

  /** Attempts so far. */
  attempts(slot: RequestSlot): number {
    return this.u8[(slot << U8_SHIFT) | U8_ATTEMPTS];
  }

  /** Records another attempt. */
  attempt(slot: RequestSlot, ms: number): void {
    this.f64[(slot << F64_SHIFT) | F64_ATTEMPT_MS] = ms;
    this.u8[(slot << U8_SHIFT) | U8_ATTEMPTS] = this.u8[(slot << U8_SHIFT) | U8_ATTEMPTS] + 1;
  }

  /** Continues a request that began in another region, with the attempt that left the client at `attemptMs`. */
  resume(slot: RequestSlot, attemptMs: number, attempts: number, follows: boolean): void {
    this.f64[(slot << F64_SHIFT) | F64_ATTEMPT_MS] = attemptMs;
    this.u8[(slot << U8_SHIFT) | U8_ATTEMPTS] = attempts;
    this.u8[(slot << U8_SHIFT) | U8_STATUS] = follows ? FLAG_FOLLOWS : STATE_RESTING;
  }

  /** When the current attempt entered the access layer [ms]. */
  enteredMs(slot: RequestSlot): number {
    return this.f64[(slot << F64_SHIFT) | F64_ENTERED_MS];
  }

  setEnteredMs(slot: RequestSlot, ms: number): void {
    this.f64[(slot << F64_SHIFT) | F64_ENTERED_MS] = ms;
  }

  // The state of the current attempt: resting, a probe, awaited or left

  /** Marks that no component works on the request until its next attempt. */
  rest(slot: RequestSlot): void {
    this.setState(slot, STATE_RESTING);
  }

  /** Whether the current call only tests if a masked set can create orders. */
  isProbe(slot: RequestSlot): boolean {
    return this.stateOf(slot) === STATE_PROBE;
  }

  setProbe(slot: RequestSlot): void {
    this.setState(slot, STATE_PROBE);
  }

  /** Whether servers work on the current attempt while its user waits. */
  isAwaited(slot: RequestSlot): boolean {
    return this.stateOf(slot) === STATE_AWAITED;
  }

  setAwaited(slot: RequestSlot): void {
    this.setState(slot, STATE_AWAITED);
  }

  /** Whether servers still work on an attempt that its user has given up. */
  isLeft(slot: RequestSlot): boolean {
    return this.stateOf(slot) === STATE_LEFT;
  }

  /** Marks the current attempt as given up. Work on it continues in its slot, and the request continues in the returned one. */
  leave(slot: RequestSlot): number {
    const next = this.takeNext(this.step(slot), slot);
    this.f64[(next << F64_SHIFT) | F64_FIRST_MS] = this.firstMs(slot);
    this.f64[(next << F64_SHIFT) | F64_ATTEMPT_MS] = this.attemptMs(slot);
    this.u8[(next << U8_SHIFT) | U8_ATTEMPTS] = this.attempts(slot);
    this.u8[(next << U8_SHIFT) | U8_STATUS] = this.u8[(slot << U8_SHIFT) | U8_STATUS] & FLAGS_OF_ALL_ATTEMPTS;
    // This copies the other fields of both unions, too.
    this.setNewPacket(next, this.amountFen(slot), this.shares(slot));
    this.setRingKey(next, this.ringKey(slot));
    this.setState(slot, STATE_LEFT);
    return next;
  }

  private stateOf(slot: RequestSlot): number {
    return this.u8[(slot << U8_SHIFT) | U8_STATUS] & STATE_MASK;
  }

  private setState(slot: RequestSlot, state: number): void {
    const at = (slot << U8_SHIFT) | U8_STATUS;
    this.u8[at] = (this.u8[at] & FLAGS_OF_ALL_ATTEMPTS) | state;
  }

  // Requests that create a red packet

  /** The user's key on the hash ring, which chooses the set for a new order. */
  ringKey(slot: RequestSlot): number {
    return this.i32[(slot << I32_SHIFT) | I32_RING_KEY];
  }

  setRingKey(slot: RequestSlot, key: number): void {
    this.i32[(slot << I32_SHIFT) | I32_RING_KEY] = key;
  }

  /** Amount of the new order [fen, 0.01 yuan]. */
  amountFen(slot: RequestSlot): number {
    return this.i32[(slot << I32_SHIFT) | I32_AMOUNT_FEN];
  }

  /** Number of shares into which the new packet is divided. */
  shares(slot: RequestSlot): number {
    return this.u16[(slot << U16_SHIFT) | U16_SHARES];
  }

  setNewPacket(slot: RequestSlot, amountFen: number, shares: number): void {
    this.i32[(slot << I32_SHIFT) | I32_AMOUNT_FEN] = amountFen;
    this.u16[(slot << U16_SHIFT) | U16_SHARES] = shares;
  }

  /** Whether the request is a shake that won nothing, but still goes to a set for its response. It creates no packet. */
  isLuckless(slot: RequestSlot): boolean {
    return this.step(slot) === SHAKE && this.shares(slot) === 0;
  }

  // Users who come back later

  /** Continues the request of a user who was told to come back later. Returns its new slot. */
  comeBack(slot: RequestSlot): number {
    const askedMs = this.askedMs(slot);
    const next = this.takeNext(this.step(slot), slot);
    this.u8[(next << U8_SHIFT) | U8_STATUS] = FLAG_FOLLOWS | FLAG_BACK;
    this.i32[(next << I32_SHIFT) | I32_ASKED_MS] = askedMs;
    return next;
  }

  /** Whether the user was told to come back later, and has returned. */
  isBack(slot: RequestSlot): boolean {
    return (this.u8[(slot << U8_SHIFT) | U8_STATUS] & FLAG_BACK) !== 0;
  }

  /** When the user first sent the request, before any "later" [ms]. For returning users it is a whole number. */
  askedMs(slot: RequestSlot): number {
    return this.isBack(slot) ? this.i32[(slot << I32_SHIFT) | I32_ASKED_MS] : this.firstMs(slot);
  }

  // Request types that the scenario defines, and their services' visits to sets

  /** The program counter: how far the request is in the list of work of its type. */
  place(slot: RequestSlot): number {
    return this.u16[(slot << U16_SHIFT) | U16_PLACE];
  }

  setPlace(slot: RequestSlot, place: number): void {
    this.u16[(slot << U16_SHIFT) | U16_PLACE] = place;
  }

  /**
   * Distinguishes a user's requests of one type, and the visits that services make for one request or message. All attempts have the
   * same number. It takes the upper 31 bits of its field, and `isDegraded` takes the lowest bit.
   */
  call(slot: RequestSlot): number {
    return this.i32[(slot << I32_SHIFT) | I32_CALL_AND_DEGRADED] >>> 1;
  }

  /** Numbers a new request or visit, whose response is not degraded yet. */
  setCall(slot: RequestSlot, call: number): void {
    this.i32[(slot << I32_SHIFT) | I32_CALL_AND_DEGRADED] = call << 1;
  }

  /** Whether the response lacks an optional feature so far. */
  isDegraded(slot: RequestSlot): boolean {
    return (this.i32[(slot << I32_SHIFT) | I32_CALL_AND_DEGRADED] & 1) === 1;
  }

  setDegraded(slot: RequestSlot, isDegraded: boolean): void {
    this.i32[(slot << I32_SHIFT) | I32_CALL_AND_DEGRADED] = (this.call(slot) << 1) | (isDegraded ? 1 : 0);
  }

  /** Whether the record is a service's visit to a set, and not a user's request. */
  isOfService(slot: RequestSlot): boolean {
    return (this.u8[(slot << U8_SHIFT) | U8_STATUS] & FLAG_OF_SERVICE) !== 0;
  }

  /** Task of the service that visits a set. A visit enters no access server, so the task is stored in `enteredMs`. */
  task(slot: RequestSlot): TaskSlot {
    return this.enteredMs(slot);
  }

  setTask(slot: RequestSlot, task: TaskSlot): void {
    this.setEnteredMs(slot, task);
    this.u8[(slot << U8_SHIFT) | U8_STATUS] = FLAG_OF_SERVICE;
  }
}
