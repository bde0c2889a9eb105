import { max } from "d3-array";
import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { NEVER } from "../base/never.ts";
import type { DeliveryId, MessageId } from "../base/numbers.ts";
import type { QueueParts } from "./consumers.ts";
import { Deliveries, type Delivery } from "./deliveries.ts";
import { NEVER_MS } from "./message-attempts.ts";
import { agesAtWork } from "./queue-options.ts";

/** The messages that pooled consumers are working on. The work on each ends with an event, and follows the consumers' speed. */
export class PooledWork {
  readonly deliveries: Deliveries;
  /** Factor by which faults lengthen all work; Infinity if no consumer works. */
  slower = 1;
  /** Whether messages age while healthy consumers have them. */
  private readonly agesAtWork: boolean;
  private readonly parts: QueueParts;
  private readonly simulation: Simulation;
  /** By delivery: the work that was left at the last change of speed [ms at normal speed]. */
  private leftMs = new Float64Array(0);
  private readonly endHandler: number;

  constructor(parts: QueueParts) {
    const { simulation, name } = parts.options;
    this.agesAtWork = agesAtWork(parts.options);
    this.parts = parts;
    this.simulation = simulation;
    this.deliveries = new Deliveries(parts);
    this.endHandler = simulation.register((deliveryId) => this.end(deliveryId), `${name} consumer done`);
  }

  /** Delivers a waiting message. Its work ends at endMs, unless the speed changes before. */
  begin(id: MessageId, endMs: number): Delivery {
    const deliveryId = this.deliveries.open(id, 0, this.slower === 1 && !this.agesAtWork);
    this.endAt(deliveryId, endMs);
    return this.deliveries.all[deliveryId];
  }

  private endAt(deliveryId: DeliveryId, endMs: number): void {
    this.deliveries.all[deliveryId].endMs = endMs;
    if (endMs < NEVER_MS) this.simulation.post(endMs, this.endHandler, deliveryId);
  }

  /** From now on, the remaining work takes `slower` times as long as normal. */
  slow(slower: number): void {
    if (slower === this.slower) return;
    const { deliveries } = this;
    const nowMs = this.simulation.now;
    this.leftMs = enlarge(this.leftMs, deliveries.all.length);
    deliveries.all.forEach(({ isWithConsumer, endMs }, deliveryId) => {
      if (!isWithConsumer || endMs === nowMs) return;
      if (this.slower < NEVER) this.leftMs[deliveryId] = (endMs - nowMs) / this.slower;
      if (slower > 1) deliveries.interrupt(deliveryId);
      else if (!this.agesAtWork) deliveries.resume(deliveryId);
      this.endAt(deliveryId, nowMs + slower * this.leftMs[deliveryId]);
    });
    this.slower = slower;
  }

  /** For how long faulty or calling consumers will keep the messages that they have now, if their faults last [ms]. */
  stuckForMs(nowMs: number): number {
    const { deliveries } = this;
    if (this.slower === 1 && this.parts.options.partner === undefined) return 0;
    const open = deliveries.all.filter((delivery) => deliveries.isOpen(delivery));
    return max(open, ({ endMs, dueMs }) => Math.min(endMs, dueMs) - nowMs) ?? 0;
  }

  private end(deliveryId: DeliveryId): void {
    const { isWithConsumer, endMs } = this.deliveries.all[deliveryId];
    // A change of speed leaves the event of the earlier end behind.
    if (!isWithConsumer || endMs !== this.simulation.now) return;
    this.deliveries.complete(deliveryId);
    this.parts.releaseFinished();
  }
}
