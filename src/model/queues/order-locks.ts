import type { MessageId } from "../base/numbers.ts";

/** Keeps messages in order. Messages that must not overtake each other share a lock, and join no new batch while that lock is held. */
export interface OrderLocks {
  /** Holds the lock of a message for one more delivery, and returns the lock's number. */
  acquire(id: MessageId): number;
  /** Keeps a lock that is held until a failed message may be tried again. */
  extend(lock: number, untilMs: number): void;
  release(lock: number): void;
}
