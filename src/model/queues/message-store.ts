import type { MessageId } from "../base/numbers.ts";
import type { MessageAges } from "./message-ages.ts";
import type { MessageRing } from "./message-ring.ts";
import type { QueueCounts } from "./queue-counts.ts";
import type { MessageQueueOptions } from "./queue-options.ts";
import type { UserLocks } from "./user-locks.ts";

/** Why a message leaves its queue. A `republished` message returns to its publisher. */
type MessageExit = "acked" | "dead" | "lost" | "expired" | "republished";

interface StoreParts {
  options: MessageQueueOptions;
  counts: QueueCounts;
  ring: MessageRing;
  ages: MessageAges;
  userLocks: UserLocks | undefined;
  /** Called after a message has expired. */
  releaseFinished(): void;
}

/** The only way into and out of a queue's ring. So every message has its `ttl`, its last age is recorded, and its exit is counted. */
export class MessageStore {
  private readonly parts: StoreParts;
  private readonly expiryHandler: number;

  constructor(parts: StoreParts) {
    const { simulation, name } = parts.options;
    this.parts = parts;
    this.expiryHandler = simulation.register((id) => this.expire(id), `${name} expiry`);
  }

  /** Gives a message its id, and starts its `ttl`. The message is not in a list yet. */
  enter(message: number, publishedMs: number, partition: number): MessageId {
    const { simulation, ttl } = this.parts.options;
    const id = this.parts.ring.add(message, publishedMs, partition);
    this.parts.userLocks?.add(id);
    if (ttl !== undefined) simulation.post(simulation.now + ttl, this.expiryHandler, id);
    return id;
  }

  /** Finishes a message. The caller takes it out of its list. */
  leave(id: MessageId, exit: MessageExit): void {
    const { options, counts, ring, ages } = this.parts;
    ages.note(id, options.simulation.now);
    if (exit === "dead") counts.dead++;
    else if (exit === "republished") counts.republished++;
    // No work is lost with the copy of a message that was processed before.
    else if (exit === "acked" || ring.isHandled(id)) counts.acked++;
    else {
      counts.lost++;
      if (exit === "expired") counts.expired++;
    }
    ring.finish(id);
    this.parts.userLocks?.remove(id);
  }

  /** Drops a message that is in no list, if its `ttl` is over. Returns whether it did. */
  dropIfExpired(id: MessageId): boolean {
    if (!this.parts.ring.isExpired(id)) return false;
    this.leave(id, "expired");
    this.parts.releaseFinished();
    return true;
  }

  /** The `ttl` of a message is over. A consumer that holds it may still acknowledge it. */
  private expire(id: MessageId): void {
    const { ring } = this.parts;
    if (ring.isFinished(id)) return;
    ring.markExpired(id);
    if (!ring.isListed(id)) return;
    ring.remove(id);
    this.dropIfExpired(id);
  }
}
