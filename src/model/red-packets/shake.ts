import type { RandomStream } from "../../kernel/random.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import { type AccessServer, VERDICT_ACCEPTED } from "../access/access-server.ts";
import type { AnswerOutcome, CountColumn, Refuser, RequestSlot } from "../base/numbers.ts";
import { SHAKE } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { RequestCounts } from "../measure/step-counts.ts";
import {
  BEGUN,
  COLUMN_DEGRADED,
  COLUMN_FULL,
  COLUMN_OFFERED,
  FAILED_ACCESS,
  OUTCOME_NO_LUCK,
  OUTCOME_WON,
} from "../measure/step-counts.ts";
import type { AnswerTally, ShakeTally } from "../measure/tallies.ts";
import { DEGRADED_ANSWER, FULL_ANSWER } from "../requests/dropped-answers.ts";
import type { Feed } from "../requests/step-workflow.ts";
import { FED_FORWARD_MAX_MS } from "../requests/step-workflow.ts";
import type { Client } from "../traffic/client.ts";
import type { Phase } from "../traffic/curve.ts";
import type { ShakeAgain } from "./come-back.ts";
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
import type { NewPacket } from "./new-packet.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";
import type { Sharing } from "./share.ts";

interface ShakeOptions {
  newPacket: NewPacket;
  sharing: Sharing;
  shakers: readonly Shakers[];
  /** Rounds. Each has different players. */
  phases: readonly Phase[];
  /** Changes of the pause between a user's shakes; default none. */
  gaps: readonly ShakeGap[] | undefined;
  /** Users who shake again after an unsuccessful shake; undefined: none do. */
  again: ShakeAgain | undefined;
  /** Random stream for the network and server times of each shake. */
  stream: RandomStream;
}

/**
 * Shake: take part in the draw. Handsets send shakes at the rate of the curve, and the access server answers most of them itself.
 * If a packet is due there and the user may still win, the shake wins: a set creates an order, the winner's own share goes to the
 * wallet, and the rest is shared with a group.
 *
 * Shakes are processed in the order in which they reach the carrier, from the uplink to the answer. This happens late: before
 * another event at the region's carriers or access layer, but at most `lateMaxMs` after the first shake. So many shakes share one
 * event. A shake that wins nothing and is answered in time needs no record either: it takes one turn of a loop.
 *
 * If the draw happens behind the access server, each shake is a call to its user's set. Even then the winners are chosen here,
 * because the access servers count the released packets.
 */
export class Shake extends PacketStep implements Feed {
  private readonly newPacket: NewPacket;
  private readonly sharing: Sharing;
  private readonly shakers: readonly Shakers[];
  readonly coming: ComingShakes;
  private readonly again: ShakeAgain | undefined;
  private readonly entries: readonly CarrierEntry[];
  private readonly access: AccessLayer;
  private readonly client: Client;
  /** By carrier entry: counts of shakes by their start, and of their answers. */
  private readonly begun: readonly ShakeTally[];
  private readonly answers: readonly AnswerTally[];
  private readonly counts: readonly RequestCounts[];
  private readonly upBytes: number;
  private readonly downBytes: number;
  private readonly countFromMs: number;
  /** Whether the draw happens behind the access server. */
  private readonly goesOn: boolean;
  /** Whether each shake needs a record, because it may have to wait for other parts. */
  private readonly areFollowed: boolean;
  /** Random stream for rare cases. */
  private readonly stream: RandomStream;
  private readonly takeHandler: number;
  private readonly createHandler: number;
  /** When the next shake reaches the carrier [ms]. */
  private nextMs = Number.POSITIVE_INFINITY;
  /** When the pending event that takes shakes is due [ms]. */
  private takeAtMs = Number.POSITIVE_INFINITY;
  /** Number of shakes reported to the clock. Many share one event. */
  private reported = 0;
  /** Minimum time between a shake's arrival at the carrier and its first effect on other parts [ms]. */
  private readonly lateMaxMs: number;

  constructor(parts: StepParts, options: ShakeOptions) {
    super(SHAKE, parts);
    this.newPacket = options.newPacket;
    this.sharing = options.sharing;
    this.shakers = options.shakers;
    this.again = options.again;
    const { entries, access, clients, tallies, stream, countFromMs, shakeService } = this.journey.parts;
    const client = clients[SHAKE];
    this.entries = entries;
    this.access = access;
    this.client = client;
    this.begun = tallies.shakes;
    this.counts = tallies.counts;
    this.answers = entries.map((_, entry) => tallies.answersTo(SHAKE, entry));
    this.stream = stream;
    this.countFromMs = countFromMs;
    this.coming = new ComingShakes({
      shakers: this.shakers,
      entries,
      phases: options.phases,
      gaps: options.gaps,
      client,
      service: shakeService,
      stream: options.stream,
    });
    this.goesOn = this.journey.parts.shakesGoOn;
    const { workers, services } = this.journey;
    this.areFollowed = this.goesOn || workers !== undefined || services?.isNeededBy(SHAKE) === true;
    this.upBytes = this.journey.parts.upBytes[SHAKE];
    this.downBytes = this.journey.parts.downBytes[SHAKE];
    this.lateMaxMs = Math.min(FED_FORWARD_MAX_MS, ...entries.map((entry) => entry.cityHalfMs));
    this.takeHandler = this.sim.register(() => this.takeDue(), "shakes");
    this.createHandler = this.sim.register((slot) => this.calls.create(slot, this.sim.now), "won");
    this.journey.feedFrom(this);
  }

  /** Number of shakes processed. */
  get taken(): number {
    return this.coming.passed;
  }

  /** Starts the traffic: the first shake of each carrier to arrive after fromMs. */
  start(fromMs: number): void {
    this.coming.start(fromMs);
    this.nextMs = this.coming.atMs;
    this.waitForNext();
  }

  /** Processes all shakes that have reached their carriers until `nowMs`. */
  catchUp(nowMs: number): void {
    if (this.nextMs <= nowMs) this.takeUntil(nowMs);
  }

  /** Reschedules the next event, because an entry has become congested. */
  hurry(): void {
    this.waitForNext();
  }

  private takeDue(): void {
    this.takeAtMs = Number.POSITIVE_INFINITY;
    this.catchUp(this.sim.now);
    this.sim.tookWorkOf(this.taken - this.reported);
    this.reported = this.taken;
    this.waitForNext();
  }

  private waitForNext(): void {
    if (this.nextMs === Number.POSITIVE_INFINITY) return;
    const atMs = this.nextMs + this.lateMs();
    if (!(atMs < this.takeAtMs)) return;
    this.takeAtMs = atMs;
    this.sim.post(atMs, this.takeHandler);
  }

  /** How late the next shake may be processed [ms]. */
  private lateMs(): number {
    // Congestion may delay a shake by any time, so each must be processed at its own time.
    for (const entry of this.entries) if (entry.isImpaired) return 0;
    return this.lateMaxMs;
  }

  private takeUntil(nowMs: number): void {
    do this.take();
    while (this.nextMs <= nowMs);
  }

  /**
   * Processes the next shake, from the uplink to the answer at the handset. In rare cases it continues with a record, in
   * `Journey`.
   */
  take(): void {
    const { coming, nextMs: nowMs } = this;
    const { fields, row } = coming;
    // `| 0` marks integers for V8, which then needs no checks.
    const entry = fields[row + ENTRY] | 0;
    const user = fields[row + USER] | 0;
    const airPath = fields[row + AIR_PATH];
    const sentMs = fields[row + SENT_MS];
    const deadlineMs = fields[row + DEADLINE_MS];
    const restedMs = fields[row + RESTED_MS];
    const choice = fields[row + CHOICE];
    const workMs = fields[row + WORK_MS];
    const backMs = fields[row + BACK_MS];
    const retransmittedBits = fields[row + RETRANSMITTED] | 0;
    coming.advance();
    this.nextMs = coming.atMs;
    this.client.countFirstAttempt();
    const carrier = this.entries[entry];
    carrier.countMessage((retransmittedBits & SHAKE_RETRANSMITTED) > 0);
    const counted = sentMs >= this.countFromMs;
    if (counted) this.begun[entry].began(sentMs);
    if (carrier.radiosSleep) {
      const wakeMs = carrier.wakeMs(airPath, restedMs, this.stream);
      if (wakeMs > 0) {
        this.journey.delayByRadio(this.record(row), nowMs, wakeMs);
        return;
      }
    }
    if (carrier.isImpaired || this.areFollowed) {
      this.journey.delayByCongestion(this.record(row), nowMs);
      return;
    }
    const clearMs = carrier.sendOverUplink(nowMs, this.upBytes);
    const waitedMs = clearMs - nowMs;
    if (!(waitedMs <= FED_FORWARD_MAX_MS)) {
      this.journey.waitInUplink(this.record(row), clearMs);
      return;
    }
    const server = this.access.pick(entry, choice);
    const enteredMs = nowMs + carrier.cityHalfMs;
    if (server === undefined) {
      this.journey.endWithoutServer(this.record(row), enteredMs + waitedMs);
      return;
    }
    const verdict = server.serveShake(enteredMs, workMs, this.client.workUntilMs(deadlineMs), user);
    if (verdict !== VERDICT_ACCEPTED) {
      this.journey.turnAway(this.record(row), nowMs, enteredMs + waitedMs, server, verdict);
      return;
    }
    const leaveMs = server.departureMs + waitedMs;
    // A user who has given up by then wins nothing.
    if (server.release.isDue(nowMs) && leaveMs <= deadlineMs) {
      const { population } = this.shakers[entry];
      if (population.win(user)) {
        const slot = this.record(row);
        this.journey.enter(slot, enteredMs + waitedMs);
        this.journey.attempts.begin(slot);
        this.won(slot, server, nowMs, leaveMs);
        return;
      }
    }
    if (this.access.hasOutages && this.access.losesPickedResponse(entry, enteredMs + waitedMs, leaveMs)) {
      this.journey.attempts.unanswered(this.record(row), FAILED_ACCESS);
      return;
    }
    const readMs = carrier.sendDrawnResponse(backMs, nowMs, this.downBytes, leaveMs - nowMs);
    if (readMs < Number.POSITIVE_INFINITY)
      carrier.countMessage((retransmittedBits & ANSWER_RETRANSMITTED) > 0);
    if (!(readMs <= deadlineMs)) {
      const slot = this.record(row);
      this.journey.enter(slot, enteredMs + waitedMs);
      const kind = server.rungs.degrades ? DEGRADED_ANSWER : FULL_ANSWER;
      this.journey.responses.handleMissedResponse(slot, readMs, leaveMs, kind, OUTCOME_NO_LUCK);
      return;
    }
    if (!counted) return;
    const column = server.rungs.degrades ? COLUMN_DEGRADED : COLUMN_FULL;
    const answers = this.answers[entry];
    answers.answered(column, OUTCOME_NO_LUCK, sentMs, readMs, server.departureMs - enteredMs);
  }

  /** Creates a record for the last processed shake, whose fields begin at `row`. */
  private record(row: number): number {
    const { fields } = this.coming;
    const sentMs = fields[row + SENT_MS];
    const slot = this.requests.take(SHAKE, fields[row + ENTRY], fields[row + AIR_PATH]);
    this.requests.setMember(slot, fields[row + USER]);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    return slot;
  }

  /** Serves a shake that has a record: a retry, or a delayed shake. */
  override entered(slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void {
    const { requests } = this;
    if (requests.order(slot) >= 0) {
      // The answer about a win was lost. The user gets it again, not a second win.
      this.journey.responses.answer(slot, nowMs, doneMs, server.rungs.degrades, OUTCOME_WON);
      return;
    }
    const { population } = this.shakers[requests.entry(slot)];
    // The cheap check comes first: `win` looks the user up in a large table.
    if (server.release.isDue(nowMs) && population.win(requests.member(slot))) {
      this.won(slot, server, nowMs, doneMs);
    } else if (this.goesOn) {
      this.newPacket.none(slot);
      this.sim.post(Math.max(doneMs, this.sim.now), this.createHandler, slot);
    } else {
      this.journey.responses.answer(slot, nowMs, doneMs, server.rungs.degrades, OUTCOME_NO_LUCK);
    }
  }

  private won(slot: RequestSlot, server: AccessServer, nowMs: number, leaveMs: number): void {
    server.release.take(nowMs);
    this.countWin(slot, COLUMN_OFFERED);
    this.newPacket.won(slot);
    this.sim.post(Math.max(leaveMs, this.sim.now), this.createHandler, slot);
  }

  override settled(slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    if (outcome !== OUTCOME_WON) return;
    this.countWin(slot, COLUMN_FULL);
    this.countWin(slot, COLUMN_FULL + BEGUN);
    this.sharing.follow(slot, atMs);
  }

  private countWin(slot: RequestSlot, column: CountColumn): void {
    const sentMs = this.requests.firstMs(slot);
    if (sentMs < this.countFromMs) return;
    const counts = this.counts[this.requests.entry(slot)];
    counts.count(counts.wins, column, sentMs);
  }

  ended(slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    this.again?.ended(slot, atMs, refusedBy);
  }
}
