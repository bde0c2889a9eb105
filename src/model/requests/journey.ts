import type { Distribution } from "../../kernel/distribution.ts";
import type { PrefetchReads } from "../../kernel/foresight.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import type { AccessServer } from "../access/access-server.ts";
import type { BlockingWorkers } from "../access/blocking-workers.ts";
import type {
  AnswerDetail,
  AnswerKind,
  AnswerOutcome,
  FailureReason,
  Refuser,
  RequestSlot,
  StepNumber,
} from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN, GRAB, OPEN, SEND, SHAKE, SHARE } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { DIRECT_AIR_PATH } from "../carriers/direct-entry.ts";
import type { ChainCounts } from "../measure/chain-counts.ts";
import type { RequestCounts } from "../measure/step-counts.ts";
import {
  COLUMN_ATTEMPTS,
  COLUMN_DEGRADED,
  COLUMN_FULL,
  FAILED_ACCESS,
  FAILED_CARRIER,
  FAILED_LAPSED,
  FAILED_TIMEOUT,
  TOLD_LATER,
} from "../measure/step-counts.ts";
import type { Tallies } from "../measure/tallies.ts";
import type { Client } from "../traffic/client.ts";
import { Attempts } from "./attempts.ts";
import { BUSY_PAGE, DEGRADED_ANSWER, DroppedAnswers, ERROR_PAGE, FULL_ANSWER } from "./dropped-answers.ts";
import type { Feed, NeededServices, StepWorkflow } from "./step-workflow.ts";
import { FED_FORWARD_MAX_MS, NOT_REFUSED } from "./step-workflow.ts";

/** Parts and settings of a region's journeys. */
interface JourneyOptions {
  sim: Simulation;
  requests: RequestTable;
  entries: readonly CarrierEntry[];
  /** Only if clients in the data centre send requests: their way to the access servers. */
  direct: CarrierEntry | undefined;
  access: AccessLayer;
  /** By step. */
  clients: readonly Client[];
  /** How long a user waits for the answer to one attempt, by step and access type [ms]. */
  timeoutsMs: readonly (readonly number[])[];
  chain: ChainCounts;
  tallies: Tallies;
  /** Whether access servers forward shakes to sets like other requests, instead of answering them. */
  readonly shakesGoOn: boolean;
  /** Time that an access server takes to answer a shake, and to forward another request [ms]. */
  shakeService: Distribution;
  relayService: Distribution;
  /** Bytes of a request and of its answer, by step. */
  upBytes: readonly number[];
  downBytes: readonly number[];
  /** Requests that began before this belong to the warm-up and are not counted [ms]. */
  countFromMs: number;
  stream: RandomStream;
}

/** Users who may be served by another region than their own. */
export interface Travellers {
  /** The additional one-way delay between a request's user and this region [ms]. */
  delayMs(slot: RequestSlot): number;
  /** Passes an attempt that comes off the air to the region to which its user has moved; false if it stays here. */
  takesAway(slot: RequestSlot): boolean;
}

/**
 * The common path of every request: handset, carrier, access server, the step's own part, access server, carrier, handset.
 * `Attempts` decides what the handset does without an answer.
 *
 * An attempt *comes off the air* when the radio network passes it to the carrier's uplink. This is its first event, except for
 * shakes (`Shake`). Its way through the uplink and the access server is computed at once, without events.
 */
export class Journey {
  readonly parts: JourneyOptions;
  /** Answers to users who were told to return later, and did. */
  answeredLater = 0;
  /** Maximum number of attempts for one request. */
  attemptsMost = 1;
  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly entries: readonly CarrierEntry[];
  private readonly direct: CarrierEntry | undefined;
  private readonly access: AccessLayer;
  /** Settings that all steps have in common. */
  private readonly client: Client;
  private readonly counts: readonly RequestCounts[];
  private readonly tallies: Tallies;
  private readonly shakeService: Distribution;
  private readonly relayService: Distribution;
  private readonly upBytes: readonly number[];
  private readonly downBytes: readonly number[];
  private readonly countFromMs: number;
  private readonly stream: RandomStream;
  /** The steps' own parts, behind the access server. */
  readonly steps = new StepWorkflows();
  private feed: Feed | undefined;
  /** Only with `access.blocking`: workers that stay busy until their requests are answered. */
  workers: BlockingWorkers | undefined;
  /** Only if steps need services: makes their calls. */
  services: NeededServices | undefined;
  /** Only if users move between regions. */
  travellers: Travellers | undefined;
  private readonly arriveHandler: number;
  private readonly enterHandler: number;
  private readonly serveHandler: number;
  readonly attempts: Attempts;
  private readonly dropped: DroppedAnswers;

  constructor(options: JourneyOptions) {
    this.parts = options;
    this.sim = options.sim;
    this.requests = options.requests;
    this.entries = options.entries;
    this.direct = options.direct;
    this.access = options.access;
    this.client = options.clients[SHAKE];
    this.counts = options.tallies.counts;
    this.tallies = options.tallies;
    this.shakeService = options.shakeService;
    this.relayService = options.relayService;
    this.upBytes = options.upBytes;
    this.downBytes = options.downBytes;
    this.countFromMs = options.countFromMs;
    this.stream = options.stream;
    const prefetch: PrefetchReads = (slots, count) => this.requests.prefetch(slots, count);
    this.arriveHandler = this.sim.register(
      (slot) => this.arrive(slot),
      "first attempt off the air",
      prefetch,
    );
    this.enterHandler = this.sim.register((slot) => this.comeOffAir(slot), "come off the air");
    this.serveHandler = this.sim.register((slot) => this.leaveUplink(slot), "through");
    this.attempts = new Attempts({
      sim: this.sim,
      requests: this.requests,
      clients: options.clients,
      timeoutsMs: options.timeoutsMs,
      stream: this.stream,
      send: (slot) => this.attempt(slot, this.sim.now),
      left: (slot, next) => this.steps.left(this.requests.step(slot), slot, next),
      gaveUp: (slot, why, atMs) => this.gaveUp(slot, why, atMs),
    });
    this.dropped = new DroppedAnswers(this.sim, (slot, kind, detail, leaveMs) =>
      this.answerAgain(slot, kind, detail, leaveMs),
    );
  }

  /** Whether requests carry the deadline of their handset. */
  get tellsDeadlines(): boolean {
    return this.client.tellsDeadlines;
  }

  /** Sets the traffic that has to catch up before each event at the carriers or access servers. */
  feedFrom(feed: Feed): void {
    this.feed = feed;
  }

  /** Call this before each event at the carriers or access servers. */
  catchUp(): void {
    this.feed?.catchUp(this.sim.now);
  }

  /**
   * Sends a request's first attempt at `sentMs`, now or later. It counts when it comes off the air, which is its first event. The
   * handset's radio has been idle for `idleMs`.
   */
  begin(slot: RequestSlot, sentMs: number, idleMs: number): void {
    const entry = this.entryOf(slot);
    const airPath = this.requests.airPath(slot);
    let airMs = entry.accessMs(airPath, this.stream);
    entry.countTransit();
    if (entry.radiosSleep) airMs += entry.wakeMs(airPath, idleMs, this.stream);
    if (this.travellers !== undefined) airMs += this.travellers.delayMs(slot);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    this.sim.post(sentMs + airMs, this.arriveHandler, slot);
  }

  /** A first attempt comes off the air now. Its times are in the request table. */
  arrive(slot: RequestSlot): void {
    this.catchUp();
    this.client.countFirstAttempt();
    this.parts.chain.request(this.requests.step(slot));
    if (this.isCounted(slot)) {
      const step = this.requests.step(slot);
      const firstMs = this.requests.firstMs(slot);
      // A user who returns was counted before.
      if (this.requests.isBack(slot)) this.countsOf(slot).count(step, COLUMN_ATTEMPTS, firstMs);
      else this.countsOf(slot).began(step, firstMs);
    }
    const nowMs = this.sim.now;
    if (this.entryOf(slot).isImpaired) this.enterNetwork(slot, nowMs);
    else this.enter(slot, nowMs);
  }

  /** Handles an attempt that is already counted and comes off the air at `nowMs` into a congested network. */
  enterNetwork(slot: RequestSlot, nowMs: number): void {
    const delayMs = this.congestionMs(slot);
    if (delayMs > 0) this.landAt(slot, nowMs + delayMs);
    else this.enter(slot, nowMs);
  }

  /** Handles a counted attempt that waited `wakeMs` for its radio. Without the wait it would have come off the air at `nowMs`. */
  enterNetworkAfterRadio(slot: RequestSlot, nowMs: number, wakeMs: number): void {
    const delayMs = wakeMs + this.congestionMs(slot);
    this.landAt(slot, Math.max(nowMs + delayMs, this.sim.now));
  }

  /** Handles an attempt that waits in the uplink until `clearMs`; Infinity: it was dropped there. */
  enterAfterUplink(slot: RequestSlot, clearMs: number): void {
    if (clearMs < Number.POSITIVE_INFINITY) this.sim.post(clearMs, this.serveHandler, slot);
    else this.landAt(slot, this.resendMs(slot, this.requests.attemptMs(slot)));
  }

  /** Handles an attempt that came off the air at `nowMs` and found no access server at `enteredMs`, or was rejected by it. */
  endAtAccess(slot: RequestSlot, nowMs: number, enteredMs: number, server: AccessServer | undefined): void {
    this.requests.setEnteredMs(slot, enteredMs);
    if (server === undefined) this.attempts.unanswered(slot, FAILED_ACCESS);
    else if (server.skipped) this.attempts.unanswered(slot, FAILED_TIMEOUT);
    else this.refuse(slot, nowMs, enteredMs + server.heldMs, server.refusedBy);
  }

  /**
   * Handles an answer that left at `leaveMs` and reaches the handset too late, at `readMs`; Infinity: it was dropped. `kind` and `detail`
   * are those of `DroppedAnswers`.
   */
  endWithLateAnswer(
    slot: RequestSlot,
    readMs: number,
    leaveMs: number,
    kind: AnswerKind,
    detail: AnswerDetail,
  ): void {
    const isDropped = readMs === Number.POSITIVE_INFINITY;
    const againMs = isDropped ? this.resendMs(slot, leaveMs) : Number.POSITIVE_INFINITY;
    if (againMs < this.attempts.deadlineMs(slot)) {
      // Calls that are still open must not answer the request a second time.
      this.requests.renew(slot);
      this.dropped.hold(againMs, slot, kind, detail, leaveMs);
    } else this.attempts.unanswered(slot, isDropped ? FAILED_CARRIER : FAILED_TIMEOUT);
  }

  private answerAgain(slot: RequestSlot, kind: AnswerKind, detail: AnswerDetail, leaveMs: number): void {
    const nowMs = this.sim.now;
    this.catchUp();
    if (kind === BUSY_PAGE) this.refuse(slot, nowMs, leaveMs, detail as Refuser);
    else if (kind === ERROR_PAGE) this.fail(slot, nowMs, leaveMs, detail as FailureReason);
    else this.answer(slot, nowMs, leaveMs, kind === DEGRADED_ANSWER, detail as AnswerOutcome);
  }

  /** When TCP repeats a message of a request that was first sent at `firstMs`, and has just been dropped; Infinity if never [ms]. */
  private resendMs(slot: RequestSlot, firstMs: number): number {
    return this.entryOf(slot).resendMs(this.requests.airPath(slot), firstMs, this.sim.now);
  }

  /** The delay of an attempt by a congested network [ms]. */
  private congestionMs(slot: RequestSlot): number {
    const { requests } = this;
    const bytes = this.upBytes[requests.step(slot)];
    return this.entryOf(slot).congestionMs(requests.airPath(slot), bytes, this.stream);
  }

  /**
   * Sends an answer from the access layer to the handset at `leaveMs`. This ends the request, unless the answer is lost or too
   * late.
   *
   * @param degraded whether an optional part is missing
   */
  answer(slot: RequestSlot, nowMs: number, leaveMs: number, degraded: boolean, outcome: AnswerOutcome): void {
    if (this.workers !== undefined) this.freeWorker(slot, leaveMs, this.workers);
    if (this.isAbandoned(slot)) return;
    const step = this.requests.step(slot);
    const readMs = this.readMs(slot, nowMs, leaveMs, degraded ? DEGRADED_ANSWER : FULL_ANSWER, outcome);
    if (!(readMs < Number.POSITIVE_INFINITY)) return;
    if (this.isCounted(slot)) {
      const tally = this.tallies.answersTo(step, this.requests.entry(slot));
      const isBack = this.requests.isBack(slot);
      const column = degraded || isBack || this.services?.lacksAny(slot) ? COLUMN_DEGRADED : COLUMN_FULL;
      const serviceMs = leaveMs - this.requests.enteredMs(slot);
      const firstMs = this.requests.firstMs(slot);
      tally.answered(column, outcome, firstMs, readMs, serviceMs);
      if (this.requests.attempts(slot) > 1) tally.triedAgain(firstMs);
      if (isBack) {
        this.answeredLater++;
        this.countsOf(slot).askedBefore(step, column, firstMs, this.requests.askedMs(slot));
      }
    }
    this.steps.settled(step, slot, outcome, readMs);
    this.requests.free(slot);
  }

  /** Sends a busy page to the handset at `leaveMs`. If it says "later", WeChat's client does not retry at once. */
  refuse(slot: RequestSlot, nowMs: number, leaveMs: number, by: Refuser): void {
    if (this.workers !== undefined) this.freeWorker(slot, leaveMs, this.workers);
    if (this.isAbandoned(slot)) return;
    const readMs = this.readMs(slot, nowMs, leaveMs, BUSY_PAGE, by);
    if (!(readMs < Number.POSITIVE_INFINITY)) return;
    const step = this.requests.step(slot);
    if (by !== TOLD_LATER) {
      if (this.attempts.triesAgainWhenBusy(slot)) {
        this.attempts.again(slot, readMs, true);
        return;
      }
    } else if (step >= FIRST_OWN && this.attempts.triesAgain(slot)) {
      // The database is unavailable, which is an error for clients of own requests, as in `fail`.
      this.attempts.again(slot, readMs);
      return;
    }
    if (by === TOLD_LATER && this.steps.comesBack(step, slot, readMs)) {
      this.requests.free(slot);
      return;
    }
    if (this.isCounted(slot)) this.countsOf(slot).refused(step, by, this.requests.askedMs(slot), readMs);
    this.ended(slot, readMs, by);
  }

  /**
   * Sends an error page to the handset at `leaveMs`. WeChat's client shows it. Clients of own requests retry, unless the error is
   * permanent.
   */
  fail(slot: RequestSlot, nowMs: number, leaveMs: number, why: FailureReason): void {
    if (this.workers !== undefined) this.freeWorker(slot, leaveMs, this.workers);
    if (this.isAbandoned(slot)) return;
    const readMs = this.readMs(slot, nowMs, leaveMs, ERROR_PAGE, why);
    if (!(readMs < Number.POSITIVE_INFINITY)) return;
    const { requests } = this;
    const isTried = requests.step(slot) >= FIRST_OWN && why !== FAILED_LAPSED;
    if (isTried && this.attempts.triesAgain(slot)) this.attempts.again(slot, readMs);
    else this.gaveUp(slot, why, readMs);
  }

  /** Ends the work on an attempt without an answer, because its user gives up by then or has done so. */
  abandon(slot: RequestSlot, atMs = this.sim.now): void {
    if (this.workers !== undefined) this.freeWorker(slot, atMs, this.workers);
    if (!this.isAbandoned(slot)) this.attempts.unanswered(slot, FAILED_TIMEOUT);
  }

  /** Whether the attempt's user has given up. If so, this frees its slot. */
  private isAbandoned(slot: RequestSlot): boolean {
    if (!this.requests.isLeft(slot)) return false;
    this.requests.free(slot);
    return true;
  }

  /** Ends a request that has failed. Its user knows at `atMs`. */
  private gaveUp(slot: RequestSlot, why: FailureReason, atMs: number): void {
    const { requests } = this;
    if (this.isCounted(slot))
      this.countsOf(slot).failed(requests.step(slot), why, requests.askedMs(slot), atMs);
    this.ended(slot, atMs, NOT_REFUSED);
  }

  /** Adds (1) or removes (-1) the counts of a request that moves between regions. */
  recount(slot: RequestSlot, by: 1 | -1): void {
    const { requests } = this;
    if (this.isCounted(slot))
      this.countsOf(slot).moved(requests.step(slot), requests.firstMs(slot), requests.attemptMs(slot), by);
  }

  private countsOf(slot: RequestSlot): RequestCounts {
    return this.counts[this.requests.entry(slot)];
  }

  private isCounted(slot: RequestSlot): boolean {
    return this.requests.firstMs(slot) >= this.countFromMs;
  }

  private comeOffAir(slot: RequestSlot): void {
    this.catchUp();
    this.enter(slot, this.sim.now);
  }

  private leaveUplink(slot: RequestSlot): void {
    this.catchUp();
    this.serve(slot, this.sim.now, this.sim.now);
  }

  /** Sends another attempt from the handset. */
  attempt(slot: RequestSlot, nowMs: number): void {
    this.steps.retried(this.requests.step(slot), slot);
    this.requests.attempt(slot, nowMs);
    this.attemptsMost = Math.max(this.attemptsMost, this.requests.attempts(slot));
    if (this.isCounted(slot)) this.countsOf(slot).count(this.requests.step(slot), COLUMN_ATTEMPTS, nowMs);
    const entry = this.entryOf(slot);
    const airPath = this.requests.airPath(slot);
    let accessMs = entry.accessMs(airPath, this.stream);
    if (this.travellers !== undefined) accessMs += this.travellers.delayMs(slot);
    entry.countTransit();
    // The previous attempt has woken the radio.
    if (entry.radiosSleep) entry.radios++;
    this.landAt(slot, nowMs + accessMs + this.congestionMs(slot));
  }

  /**
   * The attempt comes off the air at atMs, unless the handset has timed out by then and closed the connection.
   */
  landAt(slot: RequestSlot, atMs: number): void {
    if (atMs <= this.attempts.deadlineMs(slot) && atMs < Number.POSITIVE_INFINITY)
      this.sim.post(atMs, this.enterHandler, slot);
    else this.attempts.unanswered(slot, FAILED_CARRIER);
  }

  /** Passes an attempt that comes off the air to the carrier's uplink. */
  enter(slot: RequestSlot, nowMs: number): void {
    if (this.travellers?.takesAway(slot)) return;
    const bytes = this.upBytes[this.requests.step(slot)];
    const clearMs = this.entryOf(slot).enter(nowMs, bytes);
    if (clearMs - nowMs <= FED_FORWARD_MAX_MS) this.serve(slot, nowMs, clearMs);
    else this.enterAfterUplink(slot, clearMs);
  }

  /**
   * Passes an attempt that leaves the uplink at `clearMs` to an access server. Servers take requests in the order of `nowMs`,
   * which is the same for all carriers. The time from `nowMs` to `clearMs` is added to the server's answer.
   */
  serve(slot: RequestSlot, nowMs: number, clearMs: number): void {
    const { requests } = this;
    const step = requests.step(slot);
    const { cityHalfMs } = this.entryOf(slot);
    const server = this.access.pick(requests.entry(slot), this.stream.uniform());
    const enteredMs = nowMs + cityHalfMs;
    if (this.workers !== undefined && server !== undefined) {
      this.enterBlocking(slot, server, nowMs, clearMs + cityHalfMs, this.workers);
      return;
    }
    const untilMs = this.client.workUntilMs(this.attempts.deadlineMs(slot));
    if (
      server === undefined ||
      !(step === SHAKE
        ? server.serveShake(enteredMs, this.shakeService.sample(this.stream), untilMs, requests.member(slot))
        : (step < FIRST_OWN || server.admits(step - FIRST_OWN, requests.follows(slot))) &&
          server.serve(
            enteredMs,
            this.relayService,
            untilMs,
            step,
            requests.order(slot),
            requests.member(slot),
          ))
    ) {
      this.endAtAccess(slot, nowMs, clearMs + cityHalfMs, server);
      return;
    }
    requests.setEnteredMs(slot, clearMs + cityHalfMs);
    const doneMs = server.departureMs + (clearMs - nowMs);
    if (step < FIRST_OWN && doneMs > this.attempts.deadlineMs(slot)) {
      // The server has done the work all the same.
      this.attempts.unanswered(slot, FAILED_TIMEOUT);
      return;
    }
    this.attempts.begin(slot);
    this.served(step, slot, server, nowMs, doneMs);
  }

  /**
   * Continues after the access server's own work, done at `doneMs`: first with the services that the step needs, then with the
   * step.
   */
  private served(
    step: StepNumber,
    slot: RequestSlot,
    server: AccessServer,
    nowMs: number,
    doneMs: number,
  ): void {
    if (this.services?.isNeededBy(step)) this.services.call(slot, server, doneMs);
    else this.steps.entered(step, slot, server, nowMs, doneMs);
  }

  /** Passes an attempt to a server whose workers stay busy until the answer. It needs a free worker. */
  private enterBlocking(
    slot: RequestSlot,
    server: AccessServer,
    nowMs: number,
    enteredMs: number,
    workers: BlockingWorkers,
  ): void {
    const { requests } = this;
    const step = requests.step(slot);
    requests.setEnteredMs(slot, enteredMs);
    const isLetIn =
      (step < FIRST_OWN || server.admits(step - FIRST_OWN, requests.follows(slot))) &&
      server.letsIn(enteredMs, step, requests.order(slot), requests.member(slot));
    if (!isLetIn) {
      this.endAtAccess(slot, nowMs, enteredMs, server);
      return;
    }
    this.attempts.begin(slot);
    if (!workers.enter(slot, server, nowMs, enteredMs)) {
      server.turnsAway(enteredMs);
      this.refuse(slot, nowMs, enteredMs, server.refusedBy);
    }
  }

  /** Frees the worker of an answered attempt. */
  private freeWorker(slot: RequestSlot, leaveMs: number, workers: BlockingWorkers): void {
    workers.leave(slot, leaveMs)?.left(leaveMs - this.requests.enteredMs(slot), leaveMs);
  }

  /** Starts the work on an attempt that has got a worker at `nowMs`. */
  work(slot: RequestSlot, server: AccessServer, nowMs: number): void {
    const { requests } = this;
    const step = requests.step(slot);
    const enteredMs = requests.enteredMs(slot);
    const startMs = Math.max(nowMs, enteredMs);
    if (
      !server.begins(startMs, startMs - enteredMs, this.client.workUntilMs(this.attempts.deadlineMs(slot)))
    ) {
      this.workers?.leave(slot, startMs);
      if (server.skipped) this.abandon(slot);
      else this.refuse(slot, nowMs, startMs, server.refusedBy);
      return;
    }
    const doneMs = server.compute(startMs, step === SHAKE ? this.shakeService : this.relayService, step);
    if (step < FIRST_OWN && doneMs > this.attempts.deadlineMs(slot)) this.abandon(slot, doneMs);
    else this.served(step, slot, server, nowMs, doneMs);
  }

  private entryOf(slot: RequestSlot): CarrierEntry {
    const { requests, direct } = this;
    return direct !== undefined && requests.airPath(slot) === DIRECT_AIR_PATH
      ? direct
      : this.entries[requests.entry(slot)];
  }

  /** When the handset reads an answer that leaves the access layer at `leaveMs` [ms]; Infinity if it is lost or too late. */
  private readMs(
    slot: RequestSlot,
    nowMs: number,
    leaveMs: number,
    kind: AnswerKind,
    detail: AnswerDetail,
  ): number {
    const { requests } = this;
    const entry = this.entryOf(slot);
    const airPath = requests.airPath(slot);
    const bytes = this.downBytes[requests.step(slot)];
    // An answer that is sent again has its first `leaveMs`, in the past.
    const aheadMs = Math.max(0, leaveMs - nowMs);
    let readMs = entry.down(nowMs, airPath, bytes, this.stream, aheadMs);
    if (this.travellers !== undefined) readMs += this.travellers.delayMs(slot);
    if (readMs <= this.attempts.deadlineMs(slot) && readMs < Number.POSITIVE_INFINITY) return readMs;
    this.endWithLateAnswer(slot, readMs, leaveMs, kind, detail);
    return Number.POSITIVE_INFINITY;
  }

  private ended(slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    this.steps.ended(this.requests.step(slot), slot, atMs, refusedBy);
    this.requests.free(slot);
  }
}

/**
 * The five steps of one region. They are not in an array, because V8 could not inline calls to an array of five classes.
 * This saves 1 to 2 % of an evening.
 */
class StepWorkflows {
  private shake: StepWorkflow = NOTHING;
  private send: StepWorkflow = NOTHING;
  private grab: StepWorkflow = NOTHING;
  private open: StepWorkflow = NOTHING;
  private share: StepWorkflow = NOTHING;
  /** All requests that the scenario defines. */
  private own: StepWorkflow = NOTHING;

  /** Registers the workflow of a step, during set-up. */
  handle(step: StepNumber, workflow: StepWorkflow): void {
    if (step === SHAKE) this.shake = workflow;
    else if (step === SEND) this.send = workflow;
    else if (step === GRAB) this.grab = workflow;
    else if (step === OPEN) this.open = workflow;
    else if (step === SHARE) this.share = workflow;
    else this.own = workflow;
  }

  /** See `StepWorkflow`. */
  entered(step: StepNumber, slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void {
    if (step === GRAB) this.grab.entered(slot, server, nowMs, doneMs);
    else if (step === OPEN) this.open.entered(slot, server, nowMs, doneMs);
    else if (step === SHAKE) this.shake.entered(slot, server, nowMs, doneMs);
    else if (step === SHARE) this.share.entered(slot, server, nowMs, doneMs);
    else if (step === SEND) this.send.entered(slot, server, nowMs, doneMs);
    else this.own.entered(slot, server, nowMs, doneMs);
  }

  settled(step: StepNumber, slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    if (step === GRAB) this.grab.settled(slot, outcome, atMs);
    else if (step === OPEN) this.open.settled(slot, outcome, atMs);
    else if (step === SHAKE) this.shake.settled(slot, outcome, atMs);
    else if (step === SHARE) this.share.settled(slot, outcome, atMs);
    else if (step === SEND) this.send.settled(slot, outcome, atMs);
    else this.own.settled(slot, outcome, atMs);
  }

  retried(step: StepNumber, slot: RequestSlot): void {
    if (step >= FIRST_OWN) this.own.retried?.(slot);
  }

  left(step: StepNumber, slot: RequestSlot, next: number): void {
    if (step === SEND) this.send.left?.(slot, next);
    else if (step >= FIRST_OWN) this.own.left?.(slot, next);
  }

  comesBack(step: StepNumber, slot: RequestSlot, atMs: number): boolean {
    return step === OPEN && this.open.comesBack?.(slot, atMs) === true;
  }

  ended(step: StepNumber, slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    if (step === SHAKE) this.shake.ended?.(slot, atMs, refusedBy);
    else if (step === SEND) this.send.ended?.(slot, atMs, refusedBy);
    else if (step >= FIRST_OWN) this.own.ended?.(slot, atMs, refusedBy);
  }
}

const NOTHING: StepWorkflow = { entered: () => {}, settled: () => {} };
