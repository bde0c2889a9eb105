import type { RandomStream } from "../../kernel/random.ts";
import type { AirPath, AnswerOutcome, OrderNumber, RequestSlot } from "../base/numbers.ts";
import { GRAB } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { OUTCOME_GRANTED } from "../measure/step-counts.ts";
import type { AttemptDraw } from "../traffic/crowd.ts";
import type { Opening } from "./open.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";

/**
 * Grab: reserve a share. A group member requests a share of the packet, and the set answers at once whether one is left. A member
 * who gets a share opens it next. Most members come too late, and get their answer as fast.
 */
export class Grabbing extends PacketStep implements AttemptDraw {
  /** Air path of the last drawn member. */
  entry = 0;
  airPath = -0;
  airMs = -0;
  resent = false;

  private readonly opening: Opening;
  private readonly entries: readonly CarrierEntry[];
  /** Cumulative share of users by entry. */
  private readonly entryUpTo: readonly number[];
  private readonly stream: RandomStream;

  constructor(
    parts: StepParts,
    options: {
      opening: Opening;
      entries: readonly CarrierEntry[];
      entryUpTo: readonly number[];
      stream: RandomStream;
    },
  ) {
    super(GRAB, parts);
    this.opening = options.opening;
    this.entries = options.entries;
    this.entryUpTo = options.entryUpTo;
    this.stream = options.stream;
  }

  /**
   * Draws the air path of a member's attempt, through any carrier. The radio has been idle since the message that showed the
   * packet, `idleMs` ago.
   */
  draw(idleMs: number): void {
    const u = this.stream.uniform();
    let entry = 0;
    while (entry < this.entries.length - 1 && u >= this.entryUpTo[entry]) entry++;
    const carrier = this.entries[entry];
    this.entry = entry;
    this.airPath = carrier.draw(this.stream);
    this.airMs = carrier.accessMs(this.airPath, this.stream);
    if (carrier.radiosSleep) this.airMs += carrier.wakeMs(this.airPath, idleMs, this.stream);
    this.resent = carrier.resent;
  }

  /** Handles a member's attempt, sent at `sentMs`, when it comes off the air. */
  reach(
    order: OrderNumber,
    member: number,
    entry: number,
    airPath: AirPath,
    sentMs: number,
    resent: boolean,
  ): void {
    this.entries[entry].count(resent);
    const slot = this.requests.take(GRAB, entry, airPath);
    this.requests.setOrder(slot, order);
    this.requests.setMember(slot, member);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    this.journey.arrive(slot);
  }

  override settled(slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    if (outcome === OUTCOME_GRANTED) this.opening.follow(slot, atMs);
  }
}
