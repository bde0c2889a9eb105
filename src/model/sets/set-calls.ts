import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import type { AccessRungs } from "../access/access-server.ts";
import type { CallDeadlines } from "../base/call-deadlines.ts";
import {
  levelsOf,
  REPLY_WROTE_NOTHING,
  STATUS_GIVEN_UP,
  STATUS_LATER,
  STATUS_NONE_LEFT,
  STATUS_NOT_THERE,
  STATUS_OK,
  STATUS_PACKET_BUSY,
  STATUS_SET_BUSY,
  STATUS_UNAVAILABLE,
  waitOf,
} from "../base/mail.ts";
import type {
  AnswerOutcome,
  CallEnding,
  FailureReason,
  OrderNumber,
  Refuser,
  RequestSlot,
  SetIndex,
  SetStatus,
  StepNumber,
} from "../base/numbers.ts";
import { setOfOrder } from "../base/order-number.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN, GRAB, SEND, SHAKE, SHARE } from "../base/step.ts";
import type { Router } from "../masking/router.ts";
import type { BlastCounts } from "../measure/blast-counts.ts";
import {
  END_ANSWERED,
  END_FAILED,
  END_LATER,
  END_REFUSED,
  FIRST_CALL_FAILED,
} from "../measure/blast-counts.ts";
import type { WriteCalls } from "../measure/set-writes.ts";
import {
  FAILED_CALL,
  FAILED_LAPSED,
  FAILED_STORAGE,
  OUTCOME_EMPTY,
  OUTCOME_GONE,
  OUTCOME_GRANTED,
  OUTCOME_NO_LUCK,
  OUTCOME_OPENED,
  OUTCOME_SENT,
  OUTCOME_SHARED,
  OUTCOME_SOLD_OUT,
  OUTCOME_WON,
  REFUSED_BY_LADDER,
  REFUSED_BY_PACKET,
  REFUSED_BY_SET,
  REFUSED_EARLY,
  TOLD_LATER,
} from "../measure/step-counts.ts";
import type { Steps } from "../network/step-function.ts";
import type { CalleeBreakers } from "../overload/callee-breakers.ts";
import type { CalleeLevels } from "../overload/callee-levels.ts";
import type { Journey } from "../requests/journey.ts";
import { ENDING_OK, ENDING_STOPPED } from "../services/link.ts";

/** Parts and settings of a region's calls to sets. */
interface SetCallsOptions {
  sim: Simulation;
  requests: RequestTable;
  router: Router;
  access: AccessLayer;
  /** 1 while the whole region is down. */
  regionLost: Steps;
  /** Number of sets in all regions. */
  sets: number;
  /** By set, if a budget needs the outages of sets. */
  writes: readonly WriteCalls[] | undefined;
  /** Sets where this region creates orders, in the order of the router's numbers. */
  ownSets: readonly number[];
  /** Whether these sets are in this region. A missing answer over a line does not prove that a set has failed. */
  setsAreHere: boolean;
  /** Whether a probe of a masked set is separate from the order, because at scale 1/k it represents one user, not k. */
  probesApart: boolean;
  journey: Journey;
  /** Creates the deadlines, with functions that check whether a call is open and that handle its timeout. */
  deadlines: (
    isOpen: (slot: RequestSlot, tag: number) => boolean,
    due: (slot: RequestSlot) => void,
  ) => CallDeadlines;
  /** Sends the call to the set at `leaveMs`. */
  post: (slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number) => void;
  /** Maximum number of sets that a new order tries. */
  createTries: number;
  /** Maximum number of retries for a call about an existing order. */
  callRetries: number;
  /** A call that takes longer counts as slow for its set's health [ms]. */
  slowMs: number;
  /** Parts that the region's access servers leave out of their answers. */
  rungs: AccessRungs;
  /** Counts of each fault's effects. */
  blasts: readonly BlastCounts[];
  /** The sets' current admission levels, if access servers know them. */
  levels?: CalleeLevels | undefined;
  /** Circuit breakers for sets and regions that do not answer, if the scenario has any. */
  breakers?: CalleeBreakers | undefined;
  /** The requests that the scenario defines, if any. */
  own?: OwnVisits | undefined;
}

/** What `SetCalls` needs to know of the requests that a scenario defines, and the receiver of their answers. */
export interface OwnVisits {
  /** By place of the program: whether the visit that begins there writes to the database. */
  readonly changes: Uint8Array;
  /** Whether any request may use another set than that of its data. If not, masks are useless. */
  readonly isAnyFree: boolean;
  /** Whether the requests of a step use cells. `CellCalls` reports their successes, and counts what services do for them. */
  usesCells(step: StepNumber): boolean;
  choosesSet(step: StepNumber): boolean;
  placeOfProbe(place: number): number;
  wasSlow(slot: RequestSlot): void;
  /** @param waitMs time until brokers have confirmed the messages of the visit */
  visited(slot: RequestSlot, nowMs: number, degraded: boolean, order: OrderNumber, waitMs: number): void;
  /** Called if a set has not done the work of a service. */
  refused(slot: RequestSlot, reply: VisitReply): void;
}

/** Why a set has not done the work of a service. */
export type VisitReply = "failed" | "soldOut" | "lapsed";

/** By step: outcome for the user if the set's answer is STATUS_OK. */
const OUTCOME_WHEN_OK = [OUTCOME_WON, OUTCOME_SENT, OUTCOME_GRANTED, OUTCOME_OPENED, OUTCOME_SHARED];

/** A call that is known in advance may be made early by this share of its timeout. */
const AHEAD_SHARE = 0.01;

/**
 * Calls of a region's access layer to the sets, each with a timeout. A new order may try several sets. All other calls go to the
 * set in the order's number and can be repeated safely.
 */
export class SetCalls {
  /** Requests that were told to come back later after a failed call to a masked set. */
  toldLater = 0;
  /** By set, for those that take the orders of this region: calls that got a reply, and calls that timed out. */
  readonly replied: Float64Array;
  readonly timedOut: Float64Array;
  /** By set: attempts of its users, and those that failed in a shared service. The gala's attempts count only if they call a service. */
  readonly attempts: Float64Array;
  readonly sharedFailed: Float64Array;
  readonly writes: readonly WriteCalls[] | undefined;

  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly router: Router;
  private readonly access: AccessLayer;
  private readonly regionLost: Steps;
  private readonly ownSets: readonly number[];
  private readonly ownIndex: Int16Array;
  private readonly setsAreHere: boolean;
  private readonly probesApart: boolean;
  private readonly journey: Journey;
  private readonly deadlines: CallDeadlines;
  private readonly post: (slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number) => void;
  /** Sets that have failed for new orders in progress, and retried calls. */
  readonly tried: SetsTried;
  readonly again: CallRetries;
  private readonly slowMs: number;
  /** By request: when its call was made [ms]. */
  private calledMs = new Float64Array(1024);
  private readonly blasts: readonly BlastCounts[];

  private readonly rungs: AccessRungs;
  private readonly levels: CalleeLevels | undefined;
  private readonly breakers: CalleeBreakers | undefined;
  private readonly own: OwnVisits | undefined;
  private readonly callHandler: number;

  constructor(options: SetCallsOptions) {
    this.sim = options.sim;
    this.callHandler = this.sim.register((slot) => this.make(slot, this.sim.now), "call a set");
    this.requests = options.requests;
    this.router = options.router;
    this.access = options.access;
    this.regionLost = options.regionLost;
    this.ownSets = options.ownSets;
    this.ownIndex = new Int16Array(1 + Math.max(-1, ...options.ownSets)).fill(-1);
    options.ownSets.forEach((set, index) => {
      this.ownIndex[set] = index;
    });
    this.replied = new Float64Array(this.ownIndex.length);
    this.timedOut = new Float64Array(this.ownIndex.length);
    this.writes = options.writes;
    this.attempts = new Float64Array(options.sets);
    this.sharedFailed = new Float64Array(options.sets);
    this.setsAreHere = options.setsAreHere;
    this.probesApart = options.probesApart;
    this.journey = options.journey;
    this.deadlines = options.deadlines(
      (slot, tag) => this.requests.generation(slot) === tag,
      (slot) => this.overdue(slot),
    );
    this.post = options.post;
    this.tried = new SetsTried(options.createTries);
    this.again = new CallRetries(options.callRetries);
    this.slowMs = options.slowMs;
    this.blasts = options.blasts;
    this.rungs = options.rungs;
    this.levels = options.levels;
    this.breakers = options.breakers;
    this.own = options.own;
  }

  /** Creates a new order for a request's user, now. */
  create(slot: RequestSlot, nowMs: number): void {
    const { requests, router } = this;
    this.journey.catchUp();
    // A call that creates nothing does not test a masked set's database.
    const index = requests.isLuckless(slot)
      ? router.chooseAfter([], requests.ringKey(slot))
      : router.choose(requests.ringKey(slot), nowMs);
    if (index >= 0 && this.probesSeparately(this.ownSets[index])) {
      this.probe(slot, index, nowMs);
      this.createIn(router.chooseAfter([index], requests.ringKey(slot)), slot, nowMs);
    } else this.createIn(index, slot, nowMs);
  }

  /** Tests whether a masked set can create orders, with a call that no user waits for. */
  private probe(slot: RequestSlot, index: number, nowMs: number): void {
    const { requests } = this;
    const probe = requests.takeNext(requests.step(slot), slot);
    requests.setProbe(probe);
    if (requests.step(slot) < FIRST_OWN) requests.setNewPacket(probe, 0, 1);
    else {
      requests.setPlace(probe, (this.own as OwnVisits).placeOfProbe(requests.place(slot)));
      requests.setCall(probe, requests.call(slot));
      requests.attempt(probe, requests.attemptMs(slot));
    }
    requests.setSet(probe, this.ownSets[index]);
    this.make(probe, nowMs);
  }

  private createIn(index: number, slot: RequestSlot, nowMs: number): void {
    const set = this.ownSets[index];
    if (set === undefined) {
      this.tried.forget(slot);
      this.fail(slot, nowMs, FAILED_STORAGE);
      return;
    }
    this.requests.setSet(slot, set);
    // A masked set gets only its probe, which must be sent.
    if (this.router.isMasked(index) || !this.keepsBack(slot, set)) this.make(slot, nowMs);
    else if (!this.triesOther(slot, nowMs)) this.refuse(slot, nowMs, nowMs, REFUSED_EARLY);
  }

  /**
   * Calls the set of the request's order. If the call leaves within a few milliseconds, it is made now. Otherwise it is made when
   * it leaves, because its timeout starts then.
   */
  call(slot: RequestSlot, set: SetIndex, leaveMs: number): void {
    if (this.keepsBack(slot, set)) {
      this.refuse(slot, this.sim.now, leaveMs, REFUSED_EARLY);
      return;
    }
    // This check comes last, because a call that the breaker lets through must be made.
    if (this.breakers !== undefined && !this.breakers.admits(set, this.sim.now)) {
      this.tellLater(slot, this.sim.now, leaveMs);
      return;
    }
    this.requests.setSet(slot, set);
    if (leaveMs > this.sim.now + AHEAD_SHARE * this.deadlines.lengthMs)
      this.sim.post(leaveMs, this.callHandler, slot);
    else this.make(slot, leaveMs);
  }

  private count(calls: Float64Array, slot: RequestSlot): void {
    const set = this.requests.set(slot);
    if (set < calls.length) calls[set]++;
  }

  /** Records the end of a call that writes. A response such as "sold out" is neither a write nor a failure. */
  private recordWrite(
    writes: readonly WriteCalls[],
    slot: RequestSlot,
    status: SetStatus,
    flags: number,
  ): void {
    const { requests } = this;
    const step = requests.step(slot);
    if (step === GRAB || step === SHARE || requests.isLuckless(slot)) return;
    if (step >= FIRST_OWN && this.own?.changes[requests.place(slot)] === 0) return;
    const { triedMs, succeededMs, failedMs } = writes[requests.set(slot)];
    if (status === STATUS_UNAVAILABLE || status === STATUS_LATER || status === STATUS_SET_BUSY)
      failedMs.push(this.calledMs[slot]);
    else if (status === STATUS_OK && (flags & REPLY_WROTE_NOTHING) === 0) {
      triedMs.push(this.calledMs[slot]);
      succeededMs.push(this.sim.now);
    }
  }

  private keepsBack(slot: RequestSlot, set: SetIndex): boolean {
    const { levels, requests, sim } = this;
    if (levels === undefined) return false;
    return levels.keepsBack(set, requests.step(slot), requests.order(slot), requests.member(slot), sim.now);
  }

  private make(slot: RequestSlot, leaveMs: number): void {
    const tag = this.requests.renew(slot);
    this.deadlines.set(slot, tag);
    if (slot >= this.calledMs.length) this.calledMs = enlarge(this.calledMs, 2 * slot);
    this.calledMs[slot] = leaveMs;
    this.post(slot, tag, this.requests.set(slot), leaveMs);
  }

  /** Handles a set's answer. The call may have timed out before. */
  answered(
    nowMs: number,
    slot: RequestSlot,
    tag: number,
    status: SetStatus,
    value: number,
    flags: number,
  ): void {
    const { requests } = this;
    if (requests.generation(slot) !== tag) return;
    const degraded = (flags & 1) === 1;
    this.levels?.learn(requests.set(slot), levelsOf(flags), nowMs);
    this.journey.catchUp();
    // This ends the call, even if the answer is lost on its way to the client.
    requests.renew(slot);
    const step = requests.step(slot);
    this.count(this.replied, slot);
    if (this.writes !== undefined) this.recordWrite(this.writes, slot, status, flags);
    this.report(slot, status !== STATUS_UNAVAILABLE && status !== STATUS_LATER, nowMs, flags);
    this.tellBreaker(slot, status !== STATUS_UNAVAILABLE, nowMs);
    if (requests.isProbe(slot)) {
      requests.free(slot);
      return;
    }
    switch (status) {
      case STATUS_OK:
        this.tried.forget(slot);
        if (step >= FIRST_OWN) {
          this.again.forget(slot);
          // A service's call ends here. A user's request may go on.
          if (requests.isOfService(slot)) this.countForFaults(slot, END_ANSWERED, nowMs);
          this.own?.visited(slot, nowMs, degraded, value, waitOf(flags));
          return;
        }
        if (step === SHAKE || step === SEND) requests.setOrder(slot, value);
        this.answer(slot, nowMs, degraded, OUTCOME_WHEN_OK[step]);
        return;
      case STATUS_NONE_LEFT:
        this.answer(
          slot,
          nowMs,
          degraded,
          step === SHAKE ? OUTCOME_NO_LUCK : step < FIRST_OWN ? OUTCOME_EMPTY : OUTCOME_SOLD_OUT,
        );
        return;
      case STATUS_NOT_THERE:
        if (step < FIRST_OWN) this.answer(slot, nowMs, degraded, OUTCOME_GONE);
        else this.fail(slot, nowMs, FAILED_LAPSED);
        return;
      case STATUS_PACKET_BUSY:
        this.refuse(slot, nowMs, nowMs, REFUSED_BY_PACKET);
        return;
      case STATUS_GIVEN_UP:
        this.refuse(slot, nowMs, nowMs, REFUSED_BY_LADDER);
        return;
      case STATUS_LATER:
        this.countFirstFailure(slot, nowMs);
        this.tellLater(slot, nowMs, nowMs);
        return;
      case STATUS_SET_BUSY:
        if (!this.triesOther(slot, nowMs)) this.refuse(slot, nowMs, nowMs, REFUSED_BY_SET);
        return;
      default:
        this.callFailed(slot, nowMs, FAILED_STORAGE);
    }
  }

  /** Handles a call that has timed out, or that the set reports as too late. */
  overdue(slot: RequestSlot): void {
    const nowMs = this.deadlines.nowMs;
    this.journey.catchUp();
    this.requests.renew(slot);
    this.count(this.timedOut, slot);
    if (this.writes !== undefined) this.recordWrite(this.writes, slot, STATUS_UNAVAILABLE, 0);
    if (this.setsAreHere) this.report(slot, false, nowMs);
    this.tellBreaker(slot, false, nowMs);
    if (this.requests.isProbe(slot)) this.requests.free(slot);
    else if (!this.callsAgain(slot, nowMs)) this.callFailed(slot, nowMs, FAILED_CALL);
  }

  /** Handles a call whose user's deadline had passed before it reached the set. This says nothing about the set's health. */
  expired(slot: RequestSlot): void {
    const nowMs = this.sim.now;
    this.journey.catchUp();
    this.requests.renew(slot);
    this.tellBreaker(slot, false, nowMs);
    if (this.requests.isProbe(slot)) this.requests.free(slot);
    else {
      this.countFirstFailure(slot, nowMs);
      this.tried.forget(slot);
      this.fail(slot, nowMs, FAILED_CALL);
    }
  }

  /** Repeats a call to an order's set, a limited number of times. */
  private callsAgain(slot: RequestSlot, nowMs: number): boolean {
    if (this.creates(slot) || this.livesInMasked(slot)) return false;
    if (this.breakers?.isClosed(this.requests.set(slot)) === false) return false;
    const before = this.again.has(slot);
    if (!this.again.take(slot)) return false;
    if (!before) this.countForFaults(slot, FIRST_CALL_FAILED, nowMs);
    this.make(slot, nowMs);
    return true;
  }

  /** Handles a failed call: a new order tries another set, an order in a masked set must wait, and other requests fail. */
  private callFailed(slot: RequestSlot, nowMs: number, why: FailureReason): void {
    this.countFirstFailure(slot, nowMs);
    if (this.triesOther(slot, nowMs)) return;
    if (this.livesInMasked(slot)) {
      this.toldLater++;
      this.tellLater(slot, nowMs, nowMs);
    } else this.fail(slot, nowMs, why);
  }

  private livesInMasked(slot: RequestSlot): boolean {
    if (this.creates(slot)) return false;
    const index = this.ownIndex[this.requests.set(slot)] ?? -1;
    return index >= 0 && this.router.isMasked(index);
  }

  /** Whether any set can do the work, because the user has no order yet. */
  private creates(slot: RequestSlot): boolean {
    const step = this.requests.step(slot);
    return step === SHAKE || step === SEND || (step >= FIRST_OWN && this.requests.order(slot) < 0);
  }

  /** Sends the request's answer. */
  answer(slot: RequestSlot, nowMs: number, degraded: boolean, outcome: AnswerOutcome): void {
    this.again.forget(slot);
    this.countForFaults(slot, END_ANSWERED, nowMs);
    if (this.requests.isOfService(slot)) {
      this.own?.refused(slot, outcome === OUTCOME_SOLD_OUT ? "soldOut" : "failed");
      return;
    }
    const plain = this.rungs.degrades && this.requests.step(slot) === SHAKE;
    this.journey.responses.answer(slot, nowMs, nowMs, degraded || plain, outcome);
  }

  private refuse(slot: RequestSlot, nowMs: number, leaveMs: number, by: Refuser): void {
    this.again.forget(slot);
    this.countForFaults(slot, END_REFUSED, nowMs);
    if (this.endsVisit(slot)) return;
    this.journey.responses.refuse(slot, nowMs, leaveMs, by);
  }

  /** Tells the user to come back later. Only this set can do the work, and the packet is safe. */
  private tellLater(slot: RequestSlot, nowMs: number, leaveMs: number): void {
    this.again.forget(slot);
    this.countForFaults(slot, END_LATER, nowMs);
    if (this.endsVisit(slot)) return;
    this.journey.responses.refuse(slot, nowMs, leaveMs, TOLD_LATER);
  }

  private fail(slot: RequestSlot, nowMs: number, why: FailureReason): void {
    this.again.forget(slot);
    this.countForFaults(slot, END_FAILED, nowMs);
    if (this.endsVisit(slot, why === FAILED_LAPSED ? "lapsed" : "failed")) return;
    this.journey.responses.fail(slot, nowMs, nowMs, why);
  }

  /** Whether a service made the call. If so, it continues without an answer. */
  private endsVisit(slot: RequestSlot, reply: VisitReply = "failed"): boolean {
    if (!this.requests.isOfService(slot)) return false;
    this.own?.refused(slot, reply);
    return true;
  }

  /** Counts the first failed call of a request. */
  countFirstFailure(slot: RequestSlot, nowMs: number): void {
    if (!this.tried.has(slot) && !this.again.has(slot)) this.countForFaults(slot, FIRST_CALL_FAILED, nowMs);
  }

  /** Counts a request that has ended, or whose first call has failed, for the faults that may have caused it. */
  countForFaults(slot: RequestSlot, how: number, nowMs: number): void {
    const { requests } = this;
    // A user who returns was counted before.
    if (this.blasts.length === 0 || requests.isBack(slot)) return;
    if (requests.isOfService(slot) && this.own?.usesCells(requests.step(slot))) return;
    const home = this.homeOf(slot, requests.ringKey(slot));
    for (const blast of this.blasts) blast.count(home, how, nowMs);
  }

  countAttempt(slot: RequestSlot, ringKey: number): void {
    this.attempts[this.homeOf(slot, ringKey)]++;
  }

  /** Counts a failed call to a shared service for the set of its user, who is affected even if the set gets no call. */
  countSharedCall(slot: RequestSlot, ending: CallEnding, ringKey: number): void {
    if (ending !== ENDING_OK && ending !== ENDING_STOPPED) this.sharedFailed[this.homeOf(slot, ringKey)]++;
  }

  /** The set of a request's order. A new order belongs to the set at its place on the ring, even if it is created elsewhere. */
  private homeOf(slot: RequestSlot, ringKey: number): SetIndex {
    return this.creates(slot)
      ? this.ownSets[this.router.ring.lookup(ringKey)]
      : setOfOrder(this.requests.order(slot));
  }

  /**
   * Reports a call to its set's health, if the set belongs to this region. Grabs do not count, because the cache may answer them.
   * Own requests that do not write count apart from those that do.
   */
  private report(slot: RequestSlot, ok: boolean, nowMs: number, flags = 0): void {
    const { requests, own } = this;
    const step = requests.step(slot);
    if (step === GRAB || step === SHARE || requests.isLuckless(slot) || this.hasCallerCrashed(slot)) return;
    const isSlow = nowMs - this.calledMs[slot] > this.slowMs;
    if (own?.usesCells(step) && !requests.isProbe(slot) && (ok || requests.isOfService(slot))) {
      if (isSlow) own.wasSlow(slot);
      return;
    }
    this.tellRouter(
      requests.set(slot),
      ok,
      isSlow,
      nowMs,
      step < FIRST_OWN || (own?.changes[requests.place(slot)] !== 0 && (flags & REPLY_WROTE_NOTHING) === 0),
      own?.usesCells(step) ? own.choosesSet(step) : this.creates(slot),
    );
  }

  /** Whether the server that made a call has gone down since, so that it never learns the outcome. */
  hasCallerCrashed(slot: RequestSlot): boolean {
    const { access, regionLost, requests, sim } = this;
    // A separate probe has no server, and its failure cannot mask a set.
    if (!access.hasOutages || requests.isProbe(slot)) return false;
    if (!requests.isOfService(slot)) return access.crashMs(slot, requests.enteredMs(slot)) <= sim.now;
    return regionLost.at(sim.now) === 1 || regionLost.sinceMs(sim.now) > this.calledMs[slot];
  }

  /** See `Router.report`. The router knows only the sets where this region creates orders. */
  tellRouter(
    set: SetIndex,
    ok: boolean,
    isSlow: boolean,
    nowMs: number,
    proves: boolean,
    isNew: boolean,
  ): void {
    const index = this.ownIndex[set] ?? -1;
    if (index >= 0 && this.own?.isAnyFree !== false)
      this.router.report(index, ok, isSlow, nowMs, proves, isNew);
  }

  /** Reports a call to its set's breaker. New orders do not count, because they can use other sets. */
  private tellBreaker(slot: RequestSlot, ok: boolean, nowMs: number): void {
    if (this.breakers === undefined) return;
    const { requests } = this;
    if (this.creates(slot)) return;
    this.breakers.report(requests.set(slot), ok, this.calledMs[slot], nowMs);
  }

  /** Sends a new order to another set after a failure, a limited number of times. */
  private triesOther(slot: RequestSlot, nowMs: number): boolean {
    const next = this.nextSet(slot);
    if (next !== undefined) this.createIn(this.ownIndex[next], slot, nowMs);
    return next !== undefined;
  }

  /** The set that a new order tries first, perhaps as a probe; undefined if all are masked. */
  firstSet(slot: RequestSlot): number | undefined {
    return this.ownSets[this.router.choose(this.requests.ringKey(slot), this.sim.now)];
  }

  /** Whether a new order's first set gets a separate probe. At scale 1/k, only one of the k users that a request represents is the probe. */
  probesSeparately(set: SetIndex): boolean {
    return this.probesApart && this.router.isMasked(this.ownIndex[set]);
  }

  /** The set for the other users of a request that sends a separate probe; undefined if all sets are masked. */
  setBesideProbe(slot: RequestSlot): number | undefined {
    return this.ownSets[this.router.chooseAfter([], this.requests.ringKey(slot))];
  }

  /** The set that a new order tries after a failure; undefined if it has no try or no set left. */
  nextSet(slot: RequestSlot): number | undefined {
    const { requests, tried } = this;
    if (!this.creates(slot) || requests.isLuckless(slot)) return undefined;
    const failed = tried.next(slot, this.ownIndex[requests.set(slot)]);
    if (failed === undefined) return undefined;
    const next = this.router.chooseAfter(failed, requests.ringKey(slot));
    if (next < 0) tried.forget(slot);
    return this.ownSets[next];
  }
}

/** By request: sets that have failed for its new order. Few orders need an entry. */
class SetsTried {
  /** Maximum number of sets that one order has tried. */
  most = 1;

  private readonly triesMax: number;
  private readonly failed = new Map<number, number[]>();

  /** @param triesMax sets that a new order may try */
  constructor(triesMax: number) {
    this.triesMax = triesMax;
  }

  has(slot: RequestSlot): boolean {
    return this.failed.has(slot);
  }

  /** Adds a failed set. Returns all failed sets, or undefined if the order may not try another one; then its entry is deleted. */
  next(slot: RequestSlot, set: SetIndex): readonly number[] | undefined {
    const failed = this.failed.get(slot) ?? [];
    failed.push(set);
    if (failed.length >= this.triesMax) {
      this.failed.delete(slot);
      return undefined;
    }
    this.failed.set(slot, failed);
    this.most = Math.max(this.most, failed.length + 1);
    return failed;
  }

  /** Deletes the entry of an order that is created or given up. */
  forget(slot: RequestSlot): void {
    if (this.failed.size > 0) this.failed.delete(slot);
  }
}

/** By request: number of retried calls. Few requests need an entry. */
class CallRetries {
  /** Maximum number of tries for one call. */
  most = 1;

  private readonly retriesMax: number;
  private readonly made = new Map<number, number>();

  /** @param retriesMax maximum number of retries for a call */
  constructor(retriesMax: number) {
    this.retriesMax = retriesMax;
  }

  /** Whether a call of the request has been retried. */
  has(slot: RequestSlot): boolean {
    return this.made.has(slot);
  }

  /** Counts a retry; false if none is left. If true, the retry must be made. */
  take(slot: RequestSlot): boolean {
    const made = this.made.get(slot) ?? 0;
    if (made >= this.retriesMax) return false;
    this.made.set(slot, made + 1);
    this.most = Math.max(this.most, made + 2);
    return true;
  }

  /** Deletes the entry of a request that has ended. */
  forget(slot: RequestSlot): void {
    if (this.made.size > 0) this.made.delete(slot);
  }
}
