import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { RequestSlot } from "../base/numbers.ts";
import { OPEN } from "../base/step.ts";
import type { OpenLater } from "./come-back.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";

interface OpeningOptions {
  /** Time from the answer to a grab until the user opens the share [ms]. */
  delay: Distribution;
  /** Share of members who never open what they have grabbed. */
  neverOpened: number;
  stream: RandomStream;
  /** Handles users whose set cannot write now. */
  later: OpenLater;
}

/**
 * Open: learn and receive the amount. The set draws the amount, commits it, and answers without waiting for the wallet, which is
 * credited through a queue.
 */
export class Opening extends PacketStep {
  private readonly options: OpeningOptions;

  constructor(parts: StepParts, options: OpeningOptions) {
    super(OPEN, parts);
    this.options = options;
  }

  /** Schedules the opening of a share that was granted at `atMs`, if its member ever opens it. */
  follow(slot: RequestSlot, atMs: number): void {
    const { delay, neverOpened, stream } = this.options;
    if (stream.chance(neverOpened)) return;
    const open = this.requests.takeNext(OPEN, slot);
    const delayMs = delay.sample(stream);
    this.journey.sendFirstAttempt(open, Math.max(this.sim.now, atMs + delayMs), delayMs);
  }

  comesBack(slot: RequestSlot, atMs: number): boolean {
    return this.options.later.postpone(slot, atMs);
  }
}
