import { randomUUID } from "node:crypto";
import type { Queue } from "bullmq";
import type { Redis } from "ioredis";
import type { Task, TaskOutcome } from "../task.ts";
import { ASKED_FOR_S, askForVersion, KEPT_S, keepQueue } from "./names.ts";
import { type RemoteTask, readOutcome } from "./travel.ts";

/**
 * When a run finishes, the queue deletes finished runs that nobody fetched: those older than `age` [s], and all but the newest `count`.
 */
const FINISHED_KEPT = { age: 3600, count: 2000 };

/**
 * The runs that this process requests from the queue, by the names of their jobs. Several processes may request the same run: each records
 * its request, and the last to withdraw it deletes the run.
 */
export class QueuedRuns {
  private readonly queue: Queue<RemoteTask>;
  private readonly redis: Redis;
  private readonly version: string;
  private readonly me = randomUUID();

  constructor(queue: Queue<RemoteTask>, redis: Redis, version: string) {
    this.queue = queue;
    this.redis = redis;
    this.version = version;
  }

  async add(name: string, task: Task): Promise<void> {
    const remoteTask = { version: this.version, task };
    await this.queue.add("run", remoteTask, {
      jobId: name,
      removeOnComplete: FINISHED_KEPT,
      removeOnFail: FINISHED_KEPT,
    });
    await this.redis.expire(this.queue.toKey(name), KEPT_S);
  }

  /** Records requests for these runs, so that other processes do not delete them. */
  async request(names: readonly string[]): Promise<void> {
    const pipeline = this.redis.pipeline();
    for (const name of names)
      pipeline
        .sadd(this.wantedBy(name), this.me)
        .expire(this.wantedBy(name), ASKED_FOR_S)
        .expire(this.queue.toKey(name), KEPT_S);
    await pipeline.exec();
  }

  /** Sorts runs into those that have ended, those missing in the queue, and those still awaited. */
  async statesOf(
    names: readonly string[],
  ): Promise<{ ended: string[]; missing: string[]; awaited: string[] }> {
    const pipeline = this.redis.pipeline();
    for (const name of names) pipeline.hmget(this.queue.toKey(name), "timestamp", "finishedOn");
    const replies = (await pipeline.exec()) ?? [];
    const seen = { ended: [] as string[], missing: [] as string[], awaited: [] as string[] };
    for (const [i, name] of names.entries()) {
      const [failure, reply] = replies[i] ?? [];
      if (failure != null || !Array.isArray(reply)) continue;
      const [addedAt, endedAt] = reply as (string | null)[];
      seen[addedAt == null ? "missing" : endedAt == null ? "awaited" : "ended"].push(name);
    }
    return seen;
  }

  /** Outcomes of finished runs; undefined for a deleted run. */
  async outcomes(names: readonly string[]): Promise<(TaskOutcome | undefined)[]> {
    const pipeline = this.redis.pipeline();
    for (const name of names) pipeline.hmget(this.queue.toKey(name), "returnvalue", "failedReason");
    const replies = (await pipeline.exec()) ?? [];
    return Promise.all(
      names.map(async (_, i) => {
        const reply = replies[i]?.[1];
        const [returned, lost] = Array.isArray(reply) ? (reply as (string | null)[]) : [];
        if (lost != null) return { kind: "failed", message: `its worker stopped responding: ${lost}` };
        if (returned == null) return undefined;
        return (
          (await readOutcome(returned)) ?? {
            kind: "failed",
            message: "the queue returned an invalid outcome",
          }
        );
      }),
    );
  }

  /** Withdraws the requests for these runs. @returns the runs that no other process requests */
  async withdraw(names: readonly string[]): Promise<string[]> {
    const pipeline = this.redis.pipeline();
    for (const name of names) pipeline.srem(this.wantedBy(name), this.me).scard(this.wantedBy(name));
    const replies = (await pipeline.exec()) ?? [];
    return names.filter((_, i) => replies[2 * i + 1]?.[1] === 0);
  }

  /** Deletes runs, except those that a worker has begun. */
  async remove(names: readonly string[]): Promise<void> {
    await Promise.all(names.map((name) => this.queue.remove(name)));
  }

  /**
   * Renews the requests, which expire in case a process dies, and deletes runs that the server has lost from its lists. Call it again
   * before ASKED_FOR_S is over.
   *
   * @returns the number of workers
   */
  async renewRequests(names: readonly string[]): Promise<number> {
    await askForVersion(this.redis, this.version);
    await keepQueue(this.redis, this.queue.toKey);
    await this.request(names);
    await this.remove(await this.forgotten(names));
    return this.queue.getWorkersCount();
  }

  /**
   * Runs that exist in the queue but are in none of its lists, so that no worker would find them. This happens if a server with full memory
   * deletes a list.
   */
  private async forgotten(names: readonly string[]): Promise<string[]> {
    // The order matters: a worker may move a run from the first list to the second meanwhile.
    const lists = await this.redis
      .pipeline()
      .lrange(this.queue.toKey("wait"), 0, -1)
      .lrange(this.queue.toKey("active"), 0, -1)
      .exec();
    if (lists == null || lists.some(([failure]) => failure !== null)) return [];
    const listed = new Set(lists.flatMap(([, list]) => list as string[]));
    return (await this.statesOf(names.filter((name) => !listed.has(name)))).awaited;
  }

  private wantedBy(name: string): string {
    return this.queue.toKey(`${name}:wanted-by`);
  }
}
