import { NEVER } from "../base/never.ts";
import type { SetIndex, StepNumber } from "../base/numbers.ts";
import type { Path } from "../network/paths.ts";
import type { BrokerCluster } from "./broker-cluster.ts";

interface ConfirmationParts {
  /** By queue: whether its publishers wait for the broker. */
  confirms: readonly boolean[];
  /** By step: the timeout of its requests [ms]. */
  timeoutsMs: readonly number[];
  /** The brokers of a set's queue; undefined if they never fail. */
  clusterOf(queue: number, set: SetIndex): BrokerCluster | undefined;
  /** The path from a publisher to a queue; undefined if the queue is in the publisher's set. */
  pathTo(queue: number, publisher: number): Path | undefined;
  /** Counts a publication that is not confirmed in time. */
  giveUp(queue: number, set: SetIndex, publisher: number, atMs: number, user: number): void;
}

/**
 * When brokers confirm the messages of a district's publishers. A publisher tries for the timeout of its request. A message that has reached
 * a broker by then is stored later, although its request has failed.
 */
export class Confirmations {
  private readonly parts: ConfirmationParts;

  constructor(parts: ConfirmationParts) {
    this.parts = parts;
  }

  timeoutMs(step: StepNumber): number {
    return this.parts.timeoutsMs[step];
  }

  /**
   * When the confirmation of a message that is published at atMs arrives [ms], in time or not; 0 if the queue confirms nothing. Infinity if
   * the queue will never store the message, which is then not to be published.
   */
  confirmedMs(
    queue: number,
    set: SetIndex,
    publisher: number,
    user: number,
    step: StepNumber,
    atMs: number,
  ): number {
    const { parts } = this;
    if (!parts.confirms[queue]) return 0;
    const path = parts.pathTo(queue, publisher);
    const cluster = parts.clusterOf(queue, set);
    const giveUpMs = atMs + this.timeoutMs(step);
    const leaveMs = path?.leaveMs(atMs) ?? atMs;
    const delayMs = leaveMs === NEVER ? 0 : (path?.at(leaveMs) ?? 0);
    const arrivalMs = leaveMs + delayMs;
    const storedMs = cluster?.storedMs(user, arrivalMs) ?? arrivalMs;
    const confirmedMs = storedMs + delayMs;
    if (confirmedMs <= giveUpMs && confirmedMs < NEVER) return confirmedMs;
    parts.giveUp(queue, set, publisher, atMs, user);
    const isTaken =
      storedMs <= giveUpMs || (leaveMs <= giveUpMs && cluster?.accepts(user, arrivalMs) !== false);
    return isTaken ? confirmedMs : NEVER;
  }
}
