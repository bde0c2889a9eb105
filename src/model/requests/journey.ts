/**
 * The path that every request takes from its client to the work that it asks for. The methods of `Journey` are in this order:
 *
 *     1. client          sendFirstAttempt, sendRetry  <----------------------+
 *           | access network (WiFi, 4G, ...)                                 |
 *     2. carrier         attemptReachesCarrier, crossUplink                  | timeout or retry
 *           | uplink, which the carrier's users share                        | (attempts.ts)
 *     3. access server   reachAccessServer                                   |
 *           |                                                                |
 *     4. request type    continueWithStep, such as red-packets/grab.ts       |
 *           |                                                                |
 *     5. response        answer, refuse or fail (responses.ts)  -------------+
 *
 * A request makes one or more *attempts*. Its data is in a row of the `RequestTable`, its *slot*, and its request type is called
 * its *step*. An attempt's first event is its arrival at the carrier. The way from there through the access server is usually
 * computed within that event, so most times in the arguments lie a little ahead of `nowMs`:
 *
 *     sentMs --access network--> nowMs --uplink--> uplinkEndMs --city network--> enteredMs --server's queue and work--> doneMs
 *     client                     carrier                                         access server                          stage 4
 */
import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import {
  type AccessServer,
  type AccessVerdict,
  VERDICT_ACCEPTED,
  VERDICT_SKIPPED,
} from "../access/access-server.ts";
import type { BlockingWorkers } from "../access/blocking-workers.ts";
import type { RequestSlot, StepNumber } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN, SHAKE } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { DIRECT_AIR_PATH } from "../carriers/direct-entry.ts";
import {
  COLUMN_ATTEMPTS,
  FAILED_ACCESS,
  FAILED_CARRIER,
  FAILED_TIMEOUT,
  type RequestCounts,
} from "../measure/step-counts.ts";
import type { Client } from "../traffic/client.ts";
import { Attempts } from "./attempts.ts";
import type { JourneyOptions, Travellers } from "./journey-options.ts";
import { Responses } from "./responses.ts";
import { FED_FORWARD_MAX_MS, type Feed, type NeededServices } from "./step-workflow.ts";
import { StepWorkflows } from "./step-workflows.ts";

/**
 * Whether an access server stops an attempt whose client has timed out by the end of the server's work. It does so for the built-in
 * request types. Those that a scenario defines, from `FIRST_OWN` on, continue: their servers do not notice a timeout, so abandoned
 * attempts still load services and sets, as in a real retry storm. `Attempts` times their clients out.
 */
function stopsAfterTimeout(step: StepNumber): boolean {
  return step < FIRST_OWN;
}

/** Moves the requests of one region along their path. */
export class Journey {
  /** The components of the region that requests pass. */
  readonly parts: JourneyOptions;
  /** Timeouts and retries of the clients. */
  readonly attempts: Attempts;
  /** The work of each request type, behind the access server. */
  readonly steps = new StepWorkflows();
  /** The way back to the client. */
  readonly responses: Responses;
  /** Only with `access.blocking`: workers that stay busy until their requests are answered. */
  workers: BlockingWorkers | undefined;
  /** Only if steps need services: makes their calls. */
  services: NeededServices | undefined;
  /** Only if users move between regions. */
  travellers: Travellers | undefined;
  /** The most attempts that any request has made. */
  attemptsMost = 1;

  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly entries: readonly CarrierEntry[];
  private readonly direct: CarrierEntry | undefined;
  private readonly access: AccessLayer;
  /** Client settings that all steps have in common. */
  private readonly client: Client;
  private readonly counts: readonly RequestCounts[];
  /** Service times of an access server: for a shake, which it answers itself, and for a request that it passes on [ms]. */
  private readonly shakeService: Distribution;
  private readonly relayService: Distribution;
  /** By step: size of a request. */
  private readonly upBytes: readonly number[];
  private readonly countFromMs: number;
  private readonly stream: RandomStream;
  private feed: Feed | undefined;
  private readonly firstArrivalHandler: number;
  private readonly arrivalHandler: number;
  private readonly uplinkHandler: number;

  constructor(options: JourneyOptions) {
    const { sim, requests } = options;
    this.parts = options;
    this.sim = sim;
    this.requests = requests;
    this.entries = options.entries;
    this.direct = options.direct;
    this.access = options.access;
    this.client = options.clients[SHAKE];
    this.counts = options.tallies.counts;
    this.shakeService = options.shakeService;
    this.relayService = options.relayService;
    this.upBytes = options.upBytes;
    this.countFromMs = options.countFromMs;
    this.stream = options.stream;
    this.firstArrivalHandler = sim.register(
      (slot) => this.firstAttemptReachesCarrier(slot),
      "first attempt reaches carrier",
      (slots, count) => requests.prefetch(slots, count),
    );
    this.arrivalHandler = sim.register((slot) => this.attemptReachesCarrier(slot), "attempt reaches carrier");
    this.uplinkHandler = sim.register((slot) => this.leaveUplink(slot), "attempt leaves uplink");
    this.attempts = new Attempts({
      sim,
      requests,
      clients: options.clients,
      timeoutsMs: options.timeoutsMs,
      stream: options.stream,
      send: (slot) => this.sendRetry(slot, sim.now),
      left: (slot, next) => this.steps.left(requests.step(slot), slot, next),
      gaveUp: (slot, reason, atMs) => this.responses.endAsFailed(slot, reason, atMs),
    });
    this.responses = new Responses(options, this);
  }

  // 1. The client sends an attempt.

  /** Sends a request's first attempt at `sentMs`, now or later. The client's radio has been idle for `idleMs`, and may be asleep. */
  sendFirstAttempt(slot: RequestSlot, sentMs: number, idleMs: number): void {
    const entry = this.entryOf(slot);
    const airPath = this.requests.airPath(slot);
    let airMs = entry.drawAndCountAirMs(airPath, this.stream);
    if (entry.radiosSleep) airMs += entry.wakeMs(airPath, idleMs, this.stream);
    if (this.travellers !== undefined) airMs += this.travellers.delayMs(slot);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    this.sim.post(sentMs + airMs, this.firstArrivalHandler, slot);
  }

  /** Sends another attempt. `Attempts` decides whether and when. */
  sendRetry(slot: RequestSlot, nowMs: number): void {
    this.steps.retried(this.requests.step(slot), slot);
    this.requests.attempt(slot, nowMs);
    this.attemptsMost = Math.max(this.attemptsMost, this.requests.attempts(slot));
    if (this.isCounted(slot)) this.countsOf(slot).count(this.requests.step(slot), COLUMN_ATTEMPTS, nowMs);
    const entry = this.entryOf(slot);
    let airMs = entry.drawAndCountAirMs(this.requests.airPath(slot), this.stream);
    if (this.travellers !== undefined) airMs += this.travellers.delayMs(slot);
    // The previous attempt has woken the radio, so the retry counts as a message that did not wait.
    if (entry.radiosSleep) entry.radioChecks++;
    this.scheduleArrival(slot, nowMs + airMs + this.drawCongestionMs(slot));
  }

  /** Lets an attempt reach the carrier at `atMs`, unless its client has timed out by then and closed the connection. */
  scheduleArrival(slot: RequestSlot, atMs: number): void {
    if (atMs <= this.attempts.deadlineMs(slot) && atMs < Number.POSITIVE_INFINITY)
      this.sim.post(atMs, this.arrivalHandler, slot);
    else this.attempts.unanswered(slot, FAILED_CARRIER);
  }

  // 2. The attempt passes the carrier.

  /** Counts a new request, and passes its first attempt to the uplink. */
  firstAttemptReachesCarrier(slot: RequestSlot): void {
    this.catchUp();
    this.client.countFirstAttempt();
    // For the metrics of round trips and hops for each request.
    this.parts.chain.countRequest(this.requests.step(slot));
    if (this.isCounted(slot)) {
      const step = this.requests.step(slot);
      const firstMs = this.requests.firstMs(slot);
      // A user who was told to come back later was counted at the first visit.
      if (this.requests.isBack(slot)) this.countsOf(slot).count(step, COLUMN_ATTEMPTS, firstMs);
      else this.countsOf(slot).began(step, firstMs);
    }
    const nowMs = this.sim.now;
    if (this.entryOf(slot).isImpaired) this.delayByCongestion(slot, nowMs);
    else this.crossUplink(slot, nowMs);
  }

  /** Passes a retry, or an attempt that was delayed, to the uplink. Its request is counted already. */
  private attemptReachesCarrier(slot: RequestSlot): void {
    this.catchUp();
    this.crossUplink(slot, this.sim.now);
  }

  /** Delays a first attempt, which would have reached the carrier at `nowMs`, if the access network is congested. */
  delayByCongestion(slot: RequestSlot, nowMs: number): void {
    const delayMs = this.drawCongestionMs(slot);
    if (delayMs > 0) this.scheduleArrival(slot, nowMs + delayMs);
    else this.crossUplink(slot, nowMs);
  }

  /** Delays a first attempt, which would have reached the carrier at `nowMs`, by congestion and by `wakeMs` for its sleeping radio. */
  delayByRadio(slot: RequestSlot, nowMs: number, wakeMs: number): void {
    const delayMs = wakeMs + this.drawCongestionMs(slot);
    this.scheduleArrival(slot, Math.max(nowMs + delayMs, this.sim.now));
  }

  private drawCongestionMs(slot: RequestSlot): number {
    const { requests } = this;
    const bytes = this.upBytes[requests.step(slot)];
    return this.entryOf(slot).congestionMs(this.sim.now, requests.airPath(slot), bytes, this.stream);
  }

  /** Sends an attempt over the carrier's uplink. Only a long wait there needs an event of its own. */
  crossUplink(slot: RequestSlot, nowMs: number): void {
    if (this.travellers?.takesAway(slot)) return;
    const bytes = this.upBytes[this.requests.step(slot)];
    const uplinkEndMs = this.entryOf(slot).sendOverUplink(nowMs, bytes);
    if (uplinkEndMs - nowMs <= FED_FORWARD_MAX_MS) this.reachAccessServer(slot, nowMs, uplinkEndMs);
    else this.waitInUplink(slot, uplinkEndMs);
  }

  /** Keeps an attempt in the uplink until `uplinkEndMs`. Infinity means that the uplink dropped it, and TCP may send it again. */
  waitInUplink(slot: RequestSlot, uplinkEndMs: number): void {
    const { requests, sim } = this;
    if (uplinkEndMs < Number.POSITIVE_INFINITY) {
      sim.post(uplinkEndMs, this.uplinkHandler, slot);
      return;
    }
    const resendMs = this.entryOf(slot).tcpResendMs(
      requests.airPath(slot),
      requests.attemptMs(slot),
      sim.now,
    );
    this.scheduleArrival(slot, resendMs);
  }

  private leaveUplink(slot: RequestSlot): void {
    this.catchUp();
    this.reachAccessServer(slot, this.sim.now, this.sim.now);
  }

  // 3. An access server accepts or refuses the attempt.

  /**
   * Passes an attempt that leaves the uplink at `uplinkEndMs` to an access server. A server needs its requests in the order of
   * time, whichever carrier they use. So it is told `nowMs`, and the short wait in the uplink is added afterwards.
   */
  reachAccessServer(slot: RequestSlot, nowMs: number, uplinkEndMs: number): void {
    const { requests } = this;
    const step = requests.step(slot);
    const entry = this.entryOf(slot);
    const server = this.access.pick(requests.entry(slot), this.stream.uniform());
    const enteredMs = uplinkEndMs + entry.cityHalfMs;
    if (server === undefined) {
      this.endWithoutServer(slot, enteredMs);
      return;
    }
    if (this.workers !== undefined) {
      this.waitForWorker(slot, server, nowMs, enteredMs, this.workers);
      return;
    }
    const verdict = this.offerToServer(slot, server, entry, nowMs);
    if (verdict !== VERDICT_ACCEPTED) {
      this.turnAway(slot, nowMs, enteredMs, server, verdict);
      return;
    }
    this.enter(slot, enteredMs);
    const uplinkWaitMs = uplinkEndMs - nowMs;
    const doneMs = server.departureMs + uplinkWaitMs;
    if (stopsAfterTimeout(step) && doneMs > this.attempts.deadlineMs(slot)) {
      // The client has timed out by then, so the server's work is wasted.
      this.attempts.unanswered(slot, FAILED_TIMEOUT);
      return;
    }
    this.attempts.begin(slot);
    this.continueWithStep(step, slot, server, nowMs, doneMs);
  }

  /** Records that an attempt reaches the server that was just picked, at `enteredMs`. */
  enter(slot: RequestSlot, enteredMs: number): void {
    this.requests.setEnteredMs(slot, enteredMs);
    if (this.access.hasOutages) this.access.connect(slot, this.requests.entry(slot));
  }

  /** Lets the server decide on an attempt, and do its own work if it accepts. */
  private offerToServer(
    slot: RequestSlot,
    server: AccessServer,
    entry: CarrierEntry,
    nowMs: number,
  ): AccessVerdict {
    const { requests } = this;
    const step = requests.step(slot);
    const member = requests.member(slot);
    // `enteredMs` without the wait in the uplink: see `reachAccessServer`.
    const offeredMs = nowMs + entry.cityHalfMs;
    const untilMs = this.client.workUntilMs(this.attempts.deadlineMs(slot));
    if (step === SHAKE)
      return server.serveShake(offeredMs, this.shakeService.sample(this.stream), untilMs, member);
    const admission = this.checkAdmission(step, slot, server);
    if (admission !== VERDICT_ACCEPTED) return admission;
    return server.serve(offeredMs, this.relayService, untilMs, step, requests.order(slot), member);
  }

  /** Admission limits apply only to request types that the scenario defines, whose steps begin at `FIRST_OWN`. */
  private checkAdmission(step: StepNumber, slot: RequestSlot, server: AccessServer): AccessVerdict {
    if (step < FIRST_OWN) return VERDICT_ACCEPTED;
    return server.checkAdmission(step - FIRST_OWN, this.requests.follows(slot));
  }

  /** Ends an attempt that finds all of its access servers down at `enteredMs`. */
  endWithoutServer(slot: RequestSlot, enteredMs: number): void {
    this.requests.setEnteredMs(slot, enteredMs);
    this.attempts.unanswered(slot, FAILED_ACCESS);
  }

  /** Ends an attempt that reached `server` at `enteredMs`, and was skipped or refused. */
  turnAway(
    slot: RequestSlot,
    nowMs: number,
    enteredMs: number,
    server: AccessServer,
    verdict: AccessVerdict,
  ): void {
    this.enter(slot, enteredMs);
    if (verdict === VERDICT_SKIPPED) this.attempts.unanswered(slot, FAILED_TIMEOUT);
    else this.responses.refuse(slot, nowMs, enteredMs + server.heldMs, verdict);
  }

  /** With `access.blocking`: queues an attempt for a worker of its server. `startOnWorker` follows, now or later. */
  private waitForWorker(
    slot: RequestSlot,
    server: AccessServer,
    nowMs: number,
    enteredMs: number,
    workers: BlockingWorkers,
  ): void {
    const { requests } = this;
    const step = requests.step(slot);
    this.enter(slot, enteredMs);
    let verdict = this.checkAdmission(step, slot, server);
    if (verdict === VERDICT_ACCEPTED)
      verdict = server.checkOverload(enteredMs, step, requests.order(slot), requests.member(slot));
    if (verdict !== VERDICT_ACCEPTED) {
      this.turnAway(slot, nowMs, enteredMs, server, verdict);
      return;
    }
    this.attempts.begin(slot);
    const hasPlace = workers.enter(slot, server, nowMs, enteredMs);
    if (!hasPlace) this.responses.refuse(slot, nowMs, enteredMs, server.refuseForFullQueue(enteredMs));
  }

  /** With `access.blocking`: does the server's own work on an attempt that has got a worker at `nowMs`. */
  startOnWorker(slot: RequestSlot, server: AccessServer, nowMs: number): void {
    const { requests } = this;
    const step = requests.step(slot);
    const enteredMs = requests.enteredMs(slot);
    const startMs = Math.max(nowMs, enteredMs);
    const untilMs = this.client.workUntilMs(this.attempts.deadlineMs(slot));
    const verdict = server.checkWait(startMs, startMs - enteredMs, untilMs);
    if (verdict !== VERDICT_ACCEPTED) {
      this.workers?.leave(slot, startMs);
      if (verdict === VERDICT_SKIPPED) this.responses.abandon(slot);
      else this.responses.refuse(slot, nowMs, startMs, verdict);
      return;
    }
    const doneMs = server.compute(startMs, step === SHAKE ? this.shakeService : this.relayService, step);
    if (stopsAfterTimeout(step) && doneMs > this.attempts.deadlineMs(slot))
      this.responses.abandon(slot, doneMs);
    else this.continueWithStep(step, slot, server, nowMs, doneMs);
  }

  // 4. The request type does its own work, and ends it with a call to `responses`.

  /** Continues at `doneMs`, after the access server's work. If the step needs services, they are called first. */
  private continueWithStep(
    step: StepNumber,
    slot: RequestSlot,
    server: AccessServer,
    nowMs: number,
    doneMs: number,
  ): void {
    if (this.services?.isNeededBy(step)) this.services.call(slot, server, doneMs);
    else this.steps.entered(step, slot, server, nowMs, doneMs);
  }

  // Used at all stages.

  /** The carrier entry that a request uses; `direct` for a client in the data centre. */
  entryOf(slot: RequestSlot): CarrierEntry {
    const { requests, direct } = this;
    return direct !== undefined && requests.airPath(slot) === DIRECT_AIR_PATH
      ? direct
      : this.entries[requests.entry(slot)];
  }

  /** Whether a request began after the warm-up. */
  isCounted(slot: RequestSlot): boolean {
    return this.requests.firstMs(slot) >= this.countFromMs;
  }

  countsOf(slot: RequestSlot): RequestCounts {
    return this.counts[this.requests.entry(slot)];
  }

  /** Adds (1) or removes (-1) the counts of a request that moves between regions. */
  recount(slot: RequestSlot, by: 1 | -1): void {
    const { requests } = this;
    if (this.isCounted(slot))
      this.countsOf(slot).moved(requests.step(slot), requests.firstMs(slot), requests.attemptMs(slot), by);
  }

  /** Whether requests carry the deadline of their client. */
  get tellsDeadlines(): boolean {
    return this.client.tellsDeadlines;
  }

  /** Registers the traffic that `catchUp` processes. */
  feedFrom(feed: Feed): void {
    this.feed = feed;
  }

  /**
   * Processes the shakes that are due. They are too many for an event each, and are handled in batches (`ShakeBatches`). Call this
   * first in each event at the carriers or access servers, so that these get all their traffic in the order of time.
   */
  catchUp(): void {
    this.feed?.catchUp(this.sim.now);
  }
}
