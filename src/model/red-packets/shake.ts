/**
 * The request type "shake": a user shakes the phone to take part in a lottery for red packets.
 *
 * Each access server releases packets over time. A shake wins if a packet is due at its server and its user may still win:
 *
 *     no luck   the access server responds by itself
 *     won       a set creates the packet's order; the winner gets one share, and shares the rest with a group
 *
 * A scenario may place the lottery behind the access servers. Then shakes without luck call a set, too. Winners are still chosen
 * here, because the access servers count the released packets.
 *
 * `ShakeBatches` generates the shakes, and finishes most of those without luck on a fast path. This class gets all others.
 */

import type { AccessServer } from "../access/access-server.ts";
import type { AnswerOutcome, CountColumn, Refuser, RequestSlot } from "../base/numbers.ts";
import { SHAKE } from "../base/step.ts";
import type { RequestCounts } from "../measure/step-counts.ts";
import { BEGUN, COLUMN_FULL, COLUMN_OFFERED, OUTCOME_NO_LUCK, OUTCOME_WON } from "../measure/step-counts.ts";
import type { ShakeAgain } from "./come-back.ts";
import type { Shakers } from "./coming-shakes.ts";
import type { NewPacket } from "./new-packet.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";
import { ShakeBatches, type ShakeTraffic } from "./shake-batches.ts";
import type { Sharing } from "./share.ts";

interface ShakeOptions extends ShakeTraffic {
  newPacket: NewPacket;
  sharing: Sharing;
  /** Users who shake again after an unsuccessful shake; undefined: none do. */
  again: ShakeAgain | undefined;
}

export class Shake extends PacketStep {
  readonly batches: ShakeBatches;
  private readonly newPacket: NewPacket;
  private readonly sharing: Sharing;
  private readonly again: ShakeAgain | undefined;
  /** The users and the counters of each carrier entry. */
  private readonly shakers: readonly Shakers[];
  private readonly counts: readonly RequestCounts[];
  /** The end of the warm-up [ms]. */
  private readonly countFromMs: number;
  private readonly isLotteryInSets: boolean;
  private readonly callSetHandler: number;

  constructor(parts: StepParts, options: ShakeOptions) {
    super(SHAKE, parts);
    const { tallies, countFromMs, shakesGoOn } = this.journey.parts;
    this.newPacket = options.newPacket;
    this.sharing = options.sharing;
    this.again = options.again;
    this.shakers = options.shakers;
    this.counts = tallies.counts;
    this.countFromMs = countFromMs;
    this.isLotteryInSets = shakesGoOn;
    this.batches = new ShakeBatches(parts, options, this);
    this.callSetHandler = this.sim.register((slot) => this.calls.create(slot, this.sim.now), "won");
  }

  /** Decides whether a shake wins. Its access server has accepted it, and finishes its work at `doneMs`. */
  override entered(slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void {
    const { requests } = this;
    const hasWonAlready = requests.order(slot) >= 0;
    if (hasWonAlready) {
      // This is a retry after the response was lost. The user gets that response again, not a second win.
      this.journey.responses.answer(slot, nowMs, doneMs, server.rungs.degrades, OUTCOME_WON);
      return;
    }
    const { population } = this.shakers[requests.entry(slot)];
    // The cheap check comes first: `win` looks the user up in a large table.
    if (server.release.isDue(nowMs) && population.win(requests.member(slot))) {
      this.award(slot, server, nowMs, doneMs);
    } else if (this.isLotteryInSets) {
      this.newPacket.none(slot);
      this.sim.post(Math.max(doneMs, this.sim.now), this.callSetHandler, slot);
    } else {
      this.journey.responses.answer(slot, nowMs, doneMs, server.rungs.degrades, OUTCOME_NO_LUCK);
    }
  }

  /** Gives the server's next packet to a winning shake, and asks a set to create its order. */
  award(slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void {
    server.release.take(nowMs);
    this.countWin(slot, COLUMN_OFFERED);
    this.newPacket.won(slot);
    this.sim.post(Math.max(doneMs, this.sim.now), this.callSetHandler, slot);
  }

  /** The response has reached the user. A winner goes on to share the packet. */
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

  /** The shake was refused or has failed, so its user may shake again. */
  ended(slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    this.again?.ended(slot, atMs, refusedBy);
  }
}
