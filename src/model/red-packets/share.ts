import type { Distribution } from "../../kernel/distribution.ts";
import type { QuasiRandomDraws } from "../../kernel/even-draws.ts";
import type { RequestSlot } from "../base/numbers.ts";
import { SHARE } from "../base/step.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";

interface SharingOptions {
  /** By step that creates the packet: number of shares that the owner keeps. */
  kept: readonly number[];
  /** Time from the answer that brought the packet until its owner shares it [ms]. */
  delay: Distribution;
  /** Draws the delay. */
  draws: QuasiRandomDraws;
}

/**
 * Share: pass a packet on to a group, some seconds after it is won or sent. The packet's set records that, and shows it to the
 * members of the group in all regions (`FanOut`).
 */
export class Sharing extends PacketStep {
  private readonly options: SharingOptions;

  constructor(parts: StepParts, options: SharingOptions) {
    super(SHARE, parts);
    this.options = options;
  }

  /** Schedules the sharing of a packet that its owner got at `atMs`, if it has shares for others. */
  follow(slot: RequestSlot, atMs: number): void {
    const { requests } = this;
    const { kept, delay, draws } = this.options;
    if (requests.shares(slot) <= kept[requests.step(slot)]) return;
    const share = requests.takeNext(SHARE, slot);
    const delayMs = delay.quantile(draws.next());
    this.journey.sendFirstAttempt(share, Math.max(this.sim.now, atMs + delayMs), delayMs);
  }
}
