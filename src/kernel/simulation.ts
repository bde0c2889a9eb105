import { EventList } from "./event-list.ts";
import { Prefetcher, type PrefetchReads } from "./foresight.ts";
import { InvariantError } from "./invariant.ts";
import { ClockWatch, StandstillError } from "./standstill.ts";

// A *district* is a part of a model that shares no state with other parts, such as one data centre. Each district has its own
// `Simulation`, and `Federation` passes messages between them. A small model is a single `Simulation`.

/** Called when an event fires; `arg` is the int32 given when it was scheduled. */
export type Handler = (arg: number) => void;

export interface SimulationOptions {
  /** District number, 0 to 511: the second key of the order of events. */
  id?: number;
  /** A simulation whose clock, event list and handlers this one shares: for districts on the same thread. */
  beside?: Simulation;
  /** How errors name this simulation. */
  name?: string;
  /**
   * Cap on fired events. A run that hits it stops and sets `capHit`. Districts on the same clock share the cap of the first.
   */
  eventsMax?: number;
  /**
   * Maximum number of events at the same simulated time. If it is exceeded, and there were also more than twenty for each pending event, a
   * `StandstillError` is thrown. Default 10 million. Districts on the same clock share the limit of the first.
   */
  atOnceMax?: number;
  /** Seed of the run, for error messages only. */
  seed?: string;
}

export interface SimulationCounters {
  /** Fired events of all districts on this clock; `pending` likewise. */
  eventsFired: number;
  pending: number;
  /** Events scheduled by this district; `cancelled` likewise. */
  scheduled: number;
  cancelled: number;
}

/** Tie keys are district * 2^44 + sequence: unique, and exact in a float64 for 512 districts. */
const TIE_KEYS_PER_DISTRICT = 2 ** 44;
const DISTRICTS_MAX = 512;
/** Events between two checks of the clock and of `pause`: about 25 ms of CPU time. */
const CHECK_EVERY = 32_768;
const AT_ONCE_MAX = 10_000_000;
/** Number of events whose names are collected for the error when time stands still. */
const STANDSTILL_SAMPLE = 1000;

/** State that districts on the same thread share: a clock, an event list and a table of handlers. */
interface Engine {
  readonly events: EventList;
  /** Reads the data of the next events early, so that it is in the processor's cache at their turn. Changes no result. */
  readonly foresight: Prefetcher;
  readonly handlers: Handler[];
  readonly handlerNames: string[];
  readonly eventsMax: number;
  readonly watch: ClockWatch;
  nowMs: number;
  fired: number;
  /** The next check is due when this number of events has fired. */
  checkAt: number;
  capHit: boolean;
}

/**
 * One clock and its pending events: a district, or a whole model that needs no districts.
 *
 * Events fire in the order of (time, district, sequence of scheduling). Handlers are registered once, during set-up.
 * An event is a handler's number and an int32, so scheduling allocates nothing.
 */
export class Simulation {
  readonly id: number;
  readonly name: string;

  private readonly engine: Engine;
  /** Copies of the engine's fields, which are needed for every scheduled event. */
  protected readonly events: EventList;
  private readonly seed: string | undefined;
  private readonly tieBase: number;
  private readonly calls: ((() => void) | undefined)[] = [];
  private readonly callsFree: number[] = [];
  private readonly callHandler: number;
  protected nextTie: number;
  /** Number of tie keys used for messages to other districts, and of events with the tie key of another district. */
  private sentCount = 0;
  private deliveredCount = 0;
  private cancelledCount = 0;

  constructor(options: SimulationOptions = {}) {
    this.id = options.id ?? 0;
    this.name = options.name ?? `simulation ${this.id}`;
    if (!Number.isInteger(this.id) || this.id < 0 || this.id >= DISTRICTS_MAX) {
      throw new InvariantError(this.name, `id must be an integer from 0 to ${DISTRICTS_MAX - 1}`);
    }
    const foresight = new Prefetcher();
    this.engine = options.beside?.engine ?? {
      events: new EventList(undefined, foresight),
      foresight,
      handlers: [],
      handlerNames: [],
      eventsMax: options.eventsMax ?? Number.POSITIVE_INFINITY,
      watch: new ClockWatch(options.atOnceMax ?? AT_ONCE_MAX),
      nowMs: 0,
      fired: 0,
      checkAt: Math.min(CHECK_EVERY, options.eventsMax ?? CHECK_EVERY),
      capHit: false,
    };
    this.events = this.engine.events;
    this.seed = options.seed;
    this.tieBase = this.id * TIE_KEYS_PER_DISTRICT;
    this.nextTie = this.tieBase;
    this.callHandler = this.register((slot) => this.takeCall(slot)?.(), "call");
  }

  /** Simulated time [ms]. */
  get now(): number {
    return this.engine.nowMs;
  }

  /** True once `eventsMax` has stopped a run: everything measured is incomplete. */
  get capHit(): boolean {
    return this.engine.capHit;
  }

  /** Number of events fired, including other districts on the same clock. */
  get eventsFired(): number {
    return this.engine.fired;
  }

  /** Number of events ever scheduled here, including messages from other districts. */
  get scheduled(): number {
    return this.nextTie - this.tieBase - this.sentCount + this.deliveredCount;
  }

  /** Number of pending events, including other districts on the same clock. */
  get pending(): number {
    return this.events.size;
  }

  /**
   * Registers `fn` as a handler and returns its number. Call it during set-up, not for each event.
   *
   * @param prefetch gets the arguments of the handler's next events, some dozens before their turn, if many events are pending
   */
  register(fn: Handler, name?: string, prefetch?: PrefetchReads): number {
    const { handlers, handlerNames, foresight } = this.engine;
    handlers.push(fn);
    if (prefetch !== undefined) foresight.register(handlers.length - 1, prefetch);
    handlerNames.push(name ?? (fn.name || `handler ${handlers.length - 1}`));
    return handlers.length - 1;
  }

  /**
   * Schedules handler(arg) at timeMs and returns the event's id.
   * @throws InvariantError for a time in the past or not finite, and for an arg that is not an int32.
   */
  at(timeMs: number, handler: number, arg = 0): number {
    if (!(timeMs >= this.engine.nowMs && timeMs < Number.POSITIVE_INFINITY)) this.refuseTime(timeMs, handler);
    if ((arg | 0) !== arg) this.refuseArg(arg, handler);
    return this.events.push(timeMs, this.nextTie++, handler, arg);
  }

  /**
   * Like `at`, for an event that is never cancelled: it has no id, and needs less time and memory while it is far in the future.
   */
  post(timeMs: number, handler: number, arg = 0): void {
    if (!(timeMs >= this.engine.nowMs && timeMs < Number.POSITIVE_INFINITY)) this.refuseTime(timeMs, handler);
    if ((arg | 0) !== arg) this.refuseArg(arg, handler);
    this.events.post(timeMs, this.nextTie++, handler, arg);
  }

  /** Schedules handler(arg) delayMs from now. */
  after(delayMs: number, handler: number, arg = 0): number {
    return this.at(this.engine.nowMs + delayMs, handler, arg);
  }

  /** Cold path: schedules a closure. It allocates; hot parts register a handler instead. */
  callAt(timeMs: number, fn: () => void): number {
    const slot = this.callsFree.pop() ?? this.calls.length;
    this.calls[slot] = fn;
    return this.at(timeMs, this.callHandler, slot);
  }

  /** Cancels a scheduled event; false when it has fired or was cancelled before. */
  cancel(id: number): boolean {
    if (!this.events.cancel(id)) return false;
    this.cancelledCount++;
    // `events.cancel` leaves the cancelled event in `handler` and `arg`. An event of `callAt` must release its closure.
    const { handler, arg } = this.events;
    if (handler === this.callHandler) this.takeCall(arg);
    return true;
  }

  /** Time of the next event [ms]; Infinity when none is pending. */
  nextTime(): number {
    return this.events.peekTime();
  }

  /** Fires all events with time < endMs, then sets the clock to endMs. False when the cap stopped it. */
  runBefore(endMs: number): boolean {
    this.checkEnd(endMs);
    if (!this.fireBefore(endMs)) return false;
    this.engine.nowMs = endMs;
    return true;
  }

  /**
   * Fires all events with time <= timeMs, then sets the clock to timeMs. Returns false when the cap stopped it or
   * `pause` returned true. `pause` is called now and then, between two events; the next run continues from there.
   */
  runUntil(timeMs: number, pause?: () => boolean): boolean {
    this.checkEnd(timeMs);
    if (!this.fireBefore(nextAfter(timeMs), pause)) return false;
    this.engine.nowMs = timeMs;
    return true;
  }

  /** For `Federation`: as `runBefore`, but leaves the clock at the last event, and may pause as `runUntil` does. */
  fireBefore(endMs: number, pause?: () => boolean): boolean {
    const { engine, events } = this;
    const { handlers, eventsMax } = engine;
    for (;;) {
      while (engine.fired < engine.checkAt) {
        if (!events.popBefore(endMs)) return true;
        engine.nowMs = events.timeMs;
        engine.fired++;
        handlers[events.handler](events.arg);
      }
      if (engine.fired >= eventsMax) {
        if (events.peekTime() >= endMs) return true;
        engine.capHit = true;
        return false;
      }
      engine.checkAt = Math.min(engine.fired + CHECK_EVERY, eventsMax);
      if (engine.watch.standsStill(engine.nowMs, engine.fired, events.size)) this.refuseStandstill();
      if (pause?.() === true) return false;
    }
  }

  /**
   * Reports that the present event took as much work as `events` events, so that the next check, at which a run may pause, is due sooner.
   */
  tookWorkOf(events: number): void {
    this.engine.checkAt -= events;
  }

  /** Fires events until none is pending; the clock stays at the last. False when the cap stopped it. */
  runIdle(): boolean {
    return this.fireBefore(Number.POSITIVE_INFINITY);
  }

  counters(): SimulationCounters {
    return {
      eventsFired: this.engine.fired,
      scheduled: this.scheduled,
      cancelled: this.cancelledCount,
      pending: this.events.size,
    };
  }

  /** For `Federation`: the next tie key of this district, for a message that it sends. */
  takeTieKey(): number {
    this.sentCount++;
    return this.nextTie++;
  }

  /** For `Federation`: delivers a message's event, whose tie key is its sender's. */
  deliver(timeMs: number, tieKey: number, handler: number, arg: number): void {
    if (!(timeMs >= this.engine.nowMs && timeMs < Number.POSITIVE_INFINITY)) this.refuseTime(timeMs, handler);
    this.deliveredCount++;
    this.events.post(timeMs, tieKey, handler, arg);
  }

  private takeCall(slot: number): (() => void) | undefined {
    const fn = this.calls[slot];
    this.calls[slot] = undefined;
    this.callsFree.push(slot);
    return fn;
  }

  private checkEnd(endMs: number): void {
    if (endMs >= this.engine.nowMs && endMs < Number.POSITIVE_INFINITY) return;
    throw new InvariantError(this.name, `cannot run to ${endMs} ms`, this.context());
  }

  private refuseStandstill(): never {
    const { engine, events } = this;
    const seen = new Map<string, number>();
    const endMs = nextAfter(engine.nowMs);
    for (let i = 0; i < STANDSTILL_SAMPLE && events.popBefore(endMs); i++) {
      const name = engine.handlerNames[events.handler];
      seen.set(name, (seen.get(name) ?? 0) + 1);
      engine.handlers[events.handler](events.arg);
    }
    const names = [...seen].sort((a, b) => b[1] - a[1]).map(([name]) => name);
    throw new StandstillError(this.name, engine.nowMs, names);
  }

  private refuseTime(timeMs: number, handler: number): never {
    const name = this.engine.handlerNames[handler] ?? `unknown handler ${handler}`;
    throw new InvariantError(this.name, `cannot schedule "${name}" at ${timeMs} ms`, this.context());
  }

  private refuseArg(arg: number, handler: number): never {
    const name = this.engine.handlerNames[handler] ?? `unknown handler ${handler}`;
    throw new InvariantError(this.name, `"${name}" was given ${arg}, not an int32`, this.context());
  }

  private context(): { timeMs: number; seed?: string } {
    return this.seed === undefined
      ? { timeMs: this.engine.nowMs }
      : { timeMs: this.engine.nowMs, seed: this.seed };
  }
}

/** The float64 that follows a finite x >= 0: turns "up to and with x" into "before". */
function nextAfter(x: number): number {
  const bits = new BigInt64Array(1);
  const value = new Float64Array(bits.buffer);
  value[0] = x + 0;
  bits[0] = bits[0] + 1n;
  return value[0];
}
