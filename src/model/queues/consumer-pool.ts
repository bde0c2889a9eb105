import { Pool } from "../base/pool.ts";
import { InFlight } from "../overload/in-flight.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

type ConsumerOptions = Pick<MessageQueueOptions, "consumers" | "k" | "prefetch" | "fetch" | "partner">;

/**
 * Consumers that share their messages: when they are free, and when they begin with a message.
 *
 * Without `prefetch` a consumer holds one batch, and fetches the next when that is finished. With `prefetch`,
 * consumers fetch ahead. All of them share a limit on unacknowledged messages, and a free consumer takes the next
 * message.
 *
 * One consumer that holds P messages, each fetched in D and served in S, is a machine repairman model with P machines.
 * Its utilisation is 1 - p0, with 1 / p0 = sum of P! / (P - n)! (S / D)^n over n = 0..P.
 */
export class ConsumerPool {
  /** Maximum number of unacknowledged messages held at once; 0 without `prefetch`. */
  heldPeak = 0;
  private readonly pool: Pool;
  private readonly fetch: number;
  /** Simulated messages that all consumers together may hold. */
  private heldMax: number;
  private readonly held: InFlight | undefined;
  private readonly options: ConsumerOptions;

  constructor(options: ConsumerOptions) {
    const { consumers, k, prefetch, fetch = 0 } = options;
    this.options = options;
    // A partner's response time may change abruptly. So no work may begin early, based on earlier times.
    const abrupt = options.partner === undefined ? {} : { burstRequests: 0, meanOver: 1 };
    this.pool = new Pool({ servers: consumers, k, ...abrupt });
    this.fetch = fetch;
    this.heldMax = this.heldMaxOf(consumers);
    this.held = prefetch === undefined ? undefined : new InFlight();
  }

  resize(consumers: number, nowMs: number): void {
    this.pool.resize(consumers, nowMs);
    this.heldMax = this.heldMaxOf(consumers);
  }

  private heldMaxOf(consumers: number): number {
    const { prefetch, k } = this.options;
    return prefetch === undefined ? 0 : Math.max(1, Math.round((consumers * prefetch) / k));
  }

  /** Mean busy time of a consumer until nowMs [ms]; 0 without a limit on consumers. */
  busyMs(nowMs: number): number {
    if (this.pool.isEndless) return 0;
    return this.pool.busyMs(nowMs) / this.pool.capacity;
  }

  /** Total busy time of the simulated consumers until nowMs [ms]. */
  workedMs(nowMs: number): number {
    return this.pool.busyMs(nowMs);
  }

  /** When the next consumer can take messages: nowMs or later [ms]. */
  freeMs(nowMs: number): number {
    const { held } = this;
    if (held === undefined) return nowMs + this.pool.backlogMs(nowMs);
    return held.at(nowMs) < this.heldMax ? nowMs : held.nextMs;
  }

  /** How many messages can be taken at nowMs, which must not be before `freeMs`. */
  room(nowMs: number): number {
    return this.held === undefined ? Number.POSITIVE_INFINITY : this.heldMax - this.held.at(nowMs);
  }

  /** When work begins on messages that are taken at nowMs [ms]. */
  startMs(nowMs: number): number {
    const fetchedMs = nowMs + this.fetch;
    return this.held === undefined ? fetchedMs : fetchedMs + this.pool.backlogMs(fetchedMs);
  }

  /** Messages were taken at nowMs, and their work of workMs begins at startMs. */
  take(nowMs: number, startMs: number, workMs: number, messages: number): void {
    const { pool, fetch } = this;
    // Without `prefetch`, a consumer waits for its messages and cannot do other work.
    if (this.held === undefined) pool.arrive(startMs - fetch, fetch + workMs, messages);
    else pool.arrive(startMs > this.startMs(nowMs) ? startMs : nowMs + fetch, workMs, messages);
  }

  /** A consumer holds a message until atMs, when it is acknowledged or returned. */
  hold(atMs: number, nowMs: number): void {
    const { held } = this;
    if (held === undefined) return;
    held.enter();
    held.leave(atMs);
    this.heldPeak = Math.max(this.heldPeak, held.at(nowMs));
  }
}
