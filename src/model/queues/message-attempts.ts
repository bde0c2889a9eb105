import { power } from "../../kernel/power.ts";
import type { MessageId } from "../base/numbers.ts";
import type { Brokers } from "./brokers.ts";
import { CombinedChance } from "./chance.ts";
import type { DeadLetters } from "./dead-letters.ts";
import type { MessageAges } from "./message-ages.ts";
import type { MessageRing } from "./message-ring.ts";
import type { MessageStore } from "./message-store.ts";
import type { QueueCounts } from "./queue-counts.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** Work behind a call without answer or timeout ends later than this, that is never [ms]. */
export const NEVER_MS = 1e14;

interface AttemptParts {
  options: MessageQueueOptions;
  counts: QueueCounts;
  ring: MessageRing;
  store: MessageStore;
  ages: MessageAges;
  brokers: Brokers | undefined;
  deadLetters: DeadLetters;
  /** The handler that returns a message to its list. */
  retryHandler: number;
}

/** What becomes of a message that a consumer has worked on: its effect, and then an acknowledgement, a retry or a dead letter. */
export class MessageAttempts {
  /** Chance that the acknowledgement of a successful attempt is lost. */
  readonly ackLoss: CombinedChance;
  /** Lets the seed decide which messages are poison; 0 to 1. */
  private readonly poisonOffset: number;
  private readonly parts: AttemptParts;

  constructor(parts: AttemptParts) {
    const { ackLoss = 0, poison = 0, stream } = parts.options;
    this.parts = parts;
    this.ackLoss = new CombinedChance(ackLoss);
    this.poisonOffset = poison > 0 ? stream.uniform() : 0;
  }

  /** Lets a message take effect at effectMs, unless the attempt fails. Returns whether the consumer's acknowledgement arrives. */
  process(message: number, effectMs: number): boolean {
    const { options, counts } = this.parts;
    const ackLoss = (1 - options.failure) * this.ackLoss.value;
    const draw = options.failure + ackLoss > 0 ? options.stream.uniform() : 1;
    if (draw < options.failure || effectMs >= NEVER_MS || this.isPoison(message)) return false;
    if (!options.consume(message, effectMs)) counts.duplicates++;
    return draw >= options.failure + ackLoss;
  }

  /** Finishes a message whose acknowledgement comes at atMs, which may be later than nowMs. */
  acknowledge(id: MessageId, atMs: number, nowMs: number): void {
    const { counts, ring, store, brokers } = this.parts;
    if (ring.tries(id) > 0) counts.recovered++;
    brokers?.acknowledge(ring.partition(id), ring.message(id), ring.publishedMs(id), atMs, nowMs);
    store.leave(id, "acked");
  }

  /** An acknowledgement arrives now. It counts even if the message has become visible again: a copy that still waits is dropped. */
  acknowledgeNow(id: MessageId): void {
    const { options, counts, ring, ages, deadLetters } = this.parts;
    const nowMs = options.simulation.now;
    if (!ring.isFinished(id)) {
      if (ring.isListed(id)) ring.remove(id);
      this.acknowledge(id, nowMs, nowMs);
      return;
    }
    const letter = deadLetters.withdraw(id);
    if (letter === undefined) return;
    ages.noteAge(nowMs - letter.publishedMs);
    counts.dead--;
    counts.acked++;
  }

  isLast(id: MessageId): boolean {
    return this.parts.ring.tries(id) >= this.parts.options.retries;
  }

  /** The pause before the next attempt at a message that has failed [ms]. */
  pauseMs(id: MessageId): number {
    const { retryPause, backOff = 1, retryPauseMax = Number.POSITIVE_INFINITY } = this.parts.options;
    return Math.min(retryPauseMax, retryPause * power(backOff, this.parts.ring.tries(id)));
  }

  /**
   * An attempt fails at atMs. Returns when the next one may begin [ms], or 0 if the message is dead. If messages are in order, the caller
   * keeps this one at the front of its partition until then.
   */
  fail(id: MessageId, atMs: number, pauseMs: number): number {
    const { options, counts, ring, store, deadLetters, retryHandler } = this.parts;
    if (this.isLast(id)) {
      deadLetters.add(ring, id, atMs);
      store.leave(id, "dead");
      return 0;
    }
    ring.countTry(id);
    ring.release(id);
    counts.retried++;
    if (options.ordered !== true) options.simulation.post(atMs + pauseMs, retryHandler, id);
    return atMs + pauseMs;
  }

  /** Whether a message fails at every attempt. Such messages are spread evenly, and fail again when they are replayed. */
  private isPoison(message: number): boolean {
    const { poison = 0 } = this.parts.options;
    return poison > 0 && (this.poisonOffset + message * Math.SQRT2) % 1 < poison;
  }
}
