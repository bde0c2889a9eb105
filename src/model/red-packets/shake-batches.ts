/**
 * The fast path for shakes, the lottery requests that make up most of the traffic (`shake.ts`). Nearly every shake meets no
 * obstacle and wins nothing. Such a shake needs neither an event of its own nor a record in the `RequestTable`.
 *
 * **Batching.** Shakes are processed lazily, in the order in which they reach the carrier: before any other event at the region's
 * carriers or access servers (`catchUp`), and at most `batchMaxMs` late.
 *
 * **The common case only.** At the first exception, a shake gets a record and continues on the general path, `Journey`:
 *
 *     stage               exceptions
 *     1. crossCarrier     a sleeping radio, congestion, a queue at the uplink
 *     2. visitServer      no server, a refusal, a win
 *     3. respondNoLuck    a lost or late response
 *
 * A shake's data and random draws are in a `row` of `ComingShakes`. The stages pass no times as arguments, because V8 would allocate
 * those numbers on the heap. `| 0` tells V8 that a number is an integer.
 */

import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import { type AccessServer, VERDICT_ACCEPTED } from "../access/access-server.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { SHAKE } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { COLUMN_DEGRADED, COLUMN_FULL, FAILED_ACCESS, OUTCOME_NO_LUCK } from "../measure/step-counts.ts";
import type { AnswerTally, ShakeTally } from "../measure/tallies.ts";
import { DEGRADED_ANSWER, FULL_ANSWER } from "../requests/dropped-answers.ts";
import type { Journey } from "../requests/journey.ts";
import type { Feed } from "../requests/step-workflow.ts";
import { FED_FORWARD_MAX_MS } from "../requests/step-workflow.ts";
import type { Client } from "../traffic/client.ts";
import type { Phase } from "../traffic/curve.ts";
import {
  AIR_PATH,
  ANSWER_RETRANSMITTED,
  BACK_MS,
  CHOICE,
  ComingShakes,
  DEADLINE_MS,
  ENTRY,
  RESTED_MS,
  RETRANSMITTED,
  SENT_MS,
  SHAKE_RETRANSMITTED,
  type ShakeGap,
  type Shakers,
  USER,
  WORK_MS,
} from "./coming-shakes.ts";
import type { StepParts } from "./packet-step.ts";

export interface ShakeTraffic {
  shakers: readonly Shakers[];
  /** Rounds. Each has different players. */
  phases: readonly Phase[];
  /** Changes of the pause between a user's shakes; default none. */
  gaps: readonly ShakeGap[] | undefined;
  /** Random stream for the network and server times of each shake. */
  stream: RandomStream;
}

/** Takes over the shakes that win. */
interface Lottery {
  award(slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void;
}

export class ShakeBatches implements Feed {
  readonly coming: ComingShakes;
  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly journey: Journey;
  private readonly lottery: Lottery;
  private readonly shakers: readonly Shakers[];
  private readonly entries: readonly CarrierEntry[];
  private readonly access: AccessLayer;
  private readonly client: Client;
  /** By carrier entry: counts of shakes by their start, and of their answers. */
  private readonly begun: readonly ShakeTally[];
  private readonly answers: readonly AnswerTally[];
  private readonly upBytes: number;
  private readonly downBytes: number;
  private readonly countFromMs: number;
  /** Whether each shake needs a record, because it may have to wait for a set, a worker or a service. */
  private readonly isFastPathOff: boolean;
  /** Random stream for the time that a radio takes to wake up. */
  private readonly stream: RandomStream;
  private readonly takeHandler: number;
  /** When the next shake reaches the carrier [ms]. */
  private nextMs = Number.POSITIVE_INFINITY;
  /** When the pending event that takes shakes is due [ms]. */
  private takeAtMs = Number.POSITIVE_INFINITY;
  /** Number of shakes reported to the clock. Many share one event. */
  private reported = 0;
  /** Minimum time between a shake's arrival at the carrier and its first effect on other components [ms]. */
  private readonly batchMaxMs: number;
  /** When the current shake reached the carrier, and how long it waited at the uplink [ms]. */
  private arrivalMs = Number.NaN;
  private uplinkWaitMs = Number.NaN;

  constructor({ sim, requests, journey }: StepParts, traffic: ShakeTraffic, lottery: Lottery) {
    const { parts, workers, services } = journey;
    const { entries, tallies } = parts;
    this.sim = sim;
    this.requests = requests;
    this.journey = journey;
    this.lottery = lottery;
    this.shakers = traffic.shakers;
    this.entries = entries;
    this.access = parts.access;
    this.client = parts.clients[SHAKE];
    this.begun = tallies.shakes;
    this.answers = entries.map((_, entry) => tallies.answersTo(SHAKE, entry));
    this.stream = parts.stream;
    this.countFromMs = parts.countFromMs;
    this.coming = new ComingShakes({ ...traffic, entries, client: this.client, service: parts.shakeService });
    this.isFastPathOff = parts.shakesGoOn || workers !== undefined || services?.isNeededBy(SHAKE) === true;
    this.upBytes = parts.upBytes[SHAKE];
    this.downBytes = parts.downBytes[SHAKE];
    this.batchMaxMs = Math.min(FED_FORWARD_MAX_MS, ...entries.map((entry) => entry.cityHalfMs));
    this.takeHandler = sim.register(() => this.takeBatch(), "shakes");
    journey.feedFrom(this);
  }

  /** Number of shakes processed. */
  get taken(): number {
    return this.coming.passed;
  }

  /** Starts the traffic: the first shake of each carrier to arrive after fromMs. */
  start(fromMs: number): void {
    this.coming.start(fromMs);
    this.nextMs = this.coming.atMs;
    this.scheduleBatch();
  }

  /** Processes all shakes that have reached their carriers until `nowMs`. */
  catchUp(nowMs: number): void {
    if (this.nextMs <= nowMs) this.takeUntil(nowMs);
  }

  /** Reschedules the next event, because an entry has become congested. */
  hurry(): void {
    this.scheduleBatch();
  }

  private takeBatch(): void {
    this.takeAtMs = Number.POSITIVE_INFINITY;
    this.catchUp(this.sim.now);
    this.sim.tookWorkOf(this.taken - this.reported);
    this.reported = this.taken;
    this.scheduleBatch();
  }

  private scheduleBatch(): void {
    if (this.nextMs === Number.POSITIVE_INFINITY) return;
    const atMs = this.nextMs + this.batchMs();
    if (!(atMs < this.takeAtMs)) return;
    this.takeAtMs = atMs;
    this.sim.post(atMs, this.takeHandler);
  }

  /** How long the next shake may wait for others to join its batch [ms]. */
  private batchMs(): number {
    // Congestion may delay a shake by any time, so each must be processed at its own time.
    for (const entry of this.entries) if (entry.isImpaired) return 0;
    return this.batchMaxMs;
  }

  private takeUntil(nowMs: number): void {
    do this.take();
    while (this.nextMs <= nowMs);
  }

  /** Processes the next shake. Public, because tracing wraps it. */
  take(): void {
    const { coming } = this;
    const { fields, row } = coming;
    const entry = fields[row + ENTRY] | 0;
    const sentMs = fields[row + SENT_MS];
    this.arrivalMs = this.nextMs;
    coming.advance();
    this.nextMs = coming.atMs;
    this.client.countFirstAttempt();
    this.entries[entry].countMessage((fields[row + RETRANSMITTED] & SHAKE_RETRANSMITTED) > 0);
    if (sentMs >= this.countFromMs) this.begun[entry].began(sentMs);
    this.crossCarrier(row, entry);
  }

  private crossCarrier(row: number, entry: number): void {
    const { arrivalMs } = this;
    const carrier = this.entries[entry];
    if (carrier.radiosSleep) {
      const { fields } = this.coming;
      const wakeMs = carrier.wakeMs(fields[row + AIR_PATH], fields[row + RESTED_MS], this.stream);
      if (wakeMs > 0) {
        this.journey.delayByRadio(this.record(row), arrivalMs, wakeMs);
        return;
      }
    }
    if (carrier.isImpaired || this.isFastPathOff) {
      this.journey.delayByCongestion(this.record(row), arrivalMs);
      return;
    }
    const uplinkEndMs = carrier.sendOverUplink(arrivalMs, this.upBytes);
    this.uplinkWaitMs = uplinkEndMs - arrivalMs;
    if (this.uplinkWaitMs <= FED_FORWARD_MAX_MS) this.visitServer(row, entry);
    else this.journey.waitInUplink(this.record(row), uplinkEndMs);
  }

  private visitServer(row: number, entry: number): void {
    const { arrivalMs, uplinkWaitMs } = this;
    const { fields } = this.coming;
    const server = this.access.pick(entry, fields[row + CHOICE]);
    // A server must get its requests in the order of time, so the short wait at the uplink is added afterwards.
    const queuedMs = arrivalMs + this.entries[entry].cityHalfMs;
    const enteredMs = queuedMs + uplinkWaitMs;
    if (server === undefined) {
      this.journey.endWithoutServer(this.record(row), enteredMs);
      return;
    }
    const user = fields[row + USER] | 0;
    const deadlineMs = fields[row + DEADLINE_MS];
    const verdict = server.serveShake(
      queuedMs,
      fields[row + WORK_MS],
      this.client.workUntilMs(deadlineMs),
      user,
    );
    if (verdict !== VERDICT_ACCEPTED) {
      this.journey.turnAway(this.record(row), arrivalMs, enteredMs, server, verdict);
      return;
    }
    const doneMs = server.departureMs + uplinkWaitMs;
    const isUserWaiting = doneMs <= deadlineMs;
    if (server.release.isDue(arrivalMs) && isUserWaiting && this.shakers[entry].population.win(user)) {
      const slot = this.record(row);
      this.journey.enter(slot, enteredMs);
      this.journey.attempts.begin(slot);
      this.lottery.award(slot, server, arrivalMs, doneMs);
      return;
    }
    this.respondNoLuck(row, entry, server);
  }

  private respondNoLuck(row: number, entry: number, server: AccessServer): void {
    const { arrivalMs, uplinkWaitMs } = this;
    const { fields } = this.coming;
    const carrier = this.entries[entry];
    const queuedMs = arrivalMs + carrier.cityHalfMs;
    const enteredMs = queuedMs + uplinkWaitMs;
    const doneMs = server.departureMs + uplinkWaitMs;
    if (this.access.hasOutages && this.access.losesPickedResponse(entry, enteredMs, doneMs)) {
      this.journey.attempts.unanswered(this.record(row), FAILED_ACCESS);
      return;
    }
    const receivedMs = carrier.sendDrawnResponse(
      fields[row + BACK_MS],
      arrivalMs,
      this.downBytes,
      doneMs - arrivalMs,
    );
    const isDelivered = receivedMs < Number.POSITIVE_INFINITY;
    if (isDelivered) carrier.countMessage((fields[row + RETRANSMITTED] & ANSWER_RETRANSMITTED) > 0);
    const isInTime = receivedMs <= fields[row + DEADLINE_MS];
    if (!isInTime) {
      const slot = this.record(row);
      this.journey.enter(slot, enteredMs);
      const kind = server.rungs.degrades ? DEGRADED_ANSWER : FULL_ANSWER;
      this.journey.responses.handleMissedResponse(slot, receivedMs, doneMs, kind, OUTCOME_NO_LUCK);
      return;
    }
    const sentMs = fields[row + SENT_MS];
    if (sentMs < this.countFromMs) return;
    const column = server.rungs.degrades ? COLUMN_DEGRADED : COLUMN_FULL;
    this.answers[entry].answered(column, OUTCOME_NO_LUCK, sentMs, receivedMs, server.departureMs - queuedMs);
  }

  /** Creates the record with which a shake leaves the fast path. */
  private record(row: number): RequestSlot {
    const { fields } = this.coming;
    const sentMs = fields[row + SENT_MS];
    const slot = this.requests.take(SHAKE, fields[row + ENTRY], fields[row + AIR_PATH]);
    this.requests.setMember(slot, fields[row + USER]);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    return slot;
  }
}
