import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { WaitingLines } from "../../kernel/waiting-lines.ts";
import { CallDeadlines } from "../base/call-deadlines.ts";
import type { CallEnding, ServerIndex, TaskSlot } from "../base/numbers.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import { Impairments } from "../network/impairments.ts";
import { Client, RetryBudget } from "../traffic/client.ts";
import { CallBreakers } from "./call-breakers.ts";
import { CallCache } from "./call-cache.ts";
import type { LinkPlan } from "./graph.ts";
import { Gauges } from "./levels.ts";
import type { Servers } from "./servers.ts";
import { TASK_AWAITS_POOL, type Tasks } from "./tasks.ts";

/** How a try ends. */
export const ENDING_OK: CallEnding = 0;
/** The server's queue was full, or its overload control rejected the task. */
export const ENDING_REFUSED: CallEnding = 1;
export const ENDING_TIMED_OUT: CallEnding = 2;
/** The caller's pool had no free connection, or the called service refused one. */
export const ENDING_NO_CONNECTION: CallEnding = 3;
/** The caller's circuit breaker was open, or the caller made no call. */
export const ENDING_STOPPED: CallEnding = 4;
/** No server was available, or the server was lost. */
export const ENDING_LOST: CallEnding = 5;
/** The server returned an error: one of its own calls had failed, or it is faulty. */
export const ENDING_FAILED: CallEnding = 6;
export const TRY_ENDINGS = [
  "answered",
  "refused",
  "timedOut",
  "noConnection",
  "stopped",
  "lost",
  "failed",
] as const;

/** Retries that each calling server can save up. */
const RETRY_BURST = 10;

interface LinkOptions {
  sim: Simulation;
  plan: LinkPlan;
  name: string;
  /** Shards of the called service. */
  shards: number;
  /** Share of all calls to the service that is made. */
  calledShare: number;
  /** Number of calling servers. */
  callers: number;
  /** Traffic of a simulated server of the caller, in real servers. */
  callerSize: number;
  /** The pool of connections; undefined: no limit. */
  pool: ConnectionPool | undefined;
  tasks: Tasks;
  servers: Servers;
  /** Called when a task's caller gives up. */
  due: (task: TaskSlot) => void;
  /** Called when a try has had no answer for `hedgeMs`. */
  hedge: (task: TaskSlot) => void;
  /** Called when a try has waited for a connection for `poolTimeoutMs`. */
  poolDue: (task: TaskSlot) => void;
  /** Called when operators have changed the size of the pool. */
  poolResized: (link: ServiceLink, pool: ConnectionPool) => void;
  /** One simulated call stands for k. */
  k: number;
  sink?: TimelineSink | undefined;
}

/** The retries of a link's calls. @param callers number of calling servers */
export function clientOf(
  { timeoutMs, retries, pauseMs, backOff, retryShare }: LinkPlan,
  callers: number,
): Client {
  const burst = RETRY_BURST * Math.max(1, callers);
  return new Client(
    { timeoutMs: [timeoutMs], retries, retryPause: pauseMs, backOff, jitter: 0.5, retryWhenBusy: true },
    retryShare === undefined ? undefined : new RetryBudget({ share: retryShare, burst }),
  );
}

/** The connection from one service to another, with the caller's timeout, retries, pool, cache and breaker. */
export class ServiceLink {
  readonly name: string;
  /** Operators can change these terms. */
  plan: LinkPlan;
  /** Share of all callers' calls to the service that is made. */
  private calledShare: number;
  /** Share of this caller's calls that is made. */
  madeShare: number;
  readonly client: Client;
  readonly pool: ConnectionPool | undefined;
  readonly cache: CallCache | undefined;
  /** Current faults of the network between the two services. */
  readonly impairments = new Impairments();
  readonly breakers: CallBreakers | undefined;
  /** Calls, and their tries. */
  calls = 0;
  tries = 0;
  /** Connections that were neither accepted nor refused. */
  unaccepted = 0;
  /** Numbers of tries and of whole calls, by ending (`TRY_ENDINGS`). */
  readonly endings = new Float64Array(TRY_ENDINGS.length);
  readonly outcomes = new Float64Array(TRY_ENDINGS.length);
  /** Calls that wait for an answer. */
  readonly waiting = new Gauges(1);
  /** Requests that wait for a partner without a task, in addition to `waiting`. */
  readonly asking = new Gauges(1);
  private readonly sim: Simulation;
  private readonly tasks: Tasks;
  private readonly due: (task: TaskSlot) => void;
  private readonly poolDue: (task: TaskSlot) => void;
  private readonly poolResized: LinkOptions["poolResized"];
  private deadlines: CallDeadlines | undefined;
  private readonly hedges: CallDeadlines | undefined;
  private readonly poolDeadlines: CallDeadlines | undefined;

  constructor({
    sim,
    plan,
    name,
    shards,
    calledShare,
    callers,
    callerSize,
    pool,
    tasks,
    servers,
    due,
    hedge,
    poolDue,
    poolResized,
    k,
    sink,
  }: LinkOptions) {
    this.plan = plan;
    this.calledShare = calledShare;
    this.madeShare = plan.madeShare * calledShare;
    this.name = name;
    this.tasks = tasks;
    this.sim = sim;
    this.due = due;
    this.poolResized = poolResized;
    const { timeoutMs, breaker, cache } = plan;
    this.cache =
      cache &&
      new CallCache(
        cache.hitShare,
        cache.entries,
        cache.isInServers,
        cache.isCold,
        cache.isInServers ? callerSize : 1 / k,
      );
    this.client = clientOf(plan, callers);
    if (pool !== undefined) this.pool = pool;
    this.breakers =
      breaker && new CallBreakers({ name, terms: breaker, shards, servers, callerSize, k, sink });
    this.deadlines = this.deadlinesAfter(timeoutMs, due);
    this.hedges = this.deadlinesAfter(plan.hedgeMs, hedge);
    this.poolDue = (task) => {
      if ((tasks.flags[task] & TASK_AWAITS_POOL) !== 0) poolDue(task);
    };
    this.poolDeadlines = this.deadlinesAfter(plan.poolTimeoutMs, this.poolDue);
  }

  /** @param due called for each task that has no answer after `ms` */
  private deadlinesAfter(ms: number, due: (task: TaskSlot) => void): CallDeadlines | undefined {
    const { sim, tasks } = this;
    if (ms === Number.POSITIVE_INFINITY) return undefined;
    return new CallDeadlines(sim, ms, (task, version) => tasks.version[task] === version, due);
  }

  /** Changes the terms of all calls that begin from now on. */
  change(terms: Partial<Pick<LinkPlan, "timeoutMs" | "pool" | "madeShare">>): void {
    this.plan = { ...this.plan, ...terms };
    this.madeShare = this.plan.madeShare * this.calledShare;
    const { timeoutMs, pool } = terms;
    // Calls under way keep their deadlines.
    if (timeoutMs !== undefined) this.deadlines = this.deadlinesAfter(timeoutMs, this.due);
    if (pool === undefined || this.pool === undefined) return;
    this.plan = { ...this.plan, pool: pool * (this.plan.mergedPools ?? 1) };
    this.pool.resizeTo(this.plan.pool, this.sim.now);
    this.poolResized(this, this.pool);
  }

  /** Whether all calls are made, and the network neither delays nor loses them. */
  get isPlain(): boolean {
    return this.madeShare === 1 && this.networkMs === 0 && this.impairments.survival === 1;
  }

  /** Current round trip of the network [ms]. */
  get networkMs(): number {
    return this.plan.networkMs + this.impairments.extraRttMs;
  }

  /** Changes the share of all callers' calls to the service that is made. */
  make(share: number): void {
    this.calledShare = share;
    this.change({});
  }

  /** Schedules the second try of a hedged call. */
  setHedge(task: TaskSlot): void {
    this.hedges?.set(task, this.tasks.version[task]);
  }

  /** Schedules the end of a try's wait for a connection. */
  setPoolDeadline(task: TaskSlot): void {
    this.poolDeadlines?.set(task, this.tasks.version[task]);
  }

  /** Schedules the end of the wait of a try that has come back into its pool's queue [ms]. */
  setPoolDeadlineAt(task: TaskSlot, atMs: number): void {
    const { sim, tasks } = this;
    const version = tasks.version[task];
    if (atMs === Number.POSITIVE_INFINITY) return;
    sim.callAt(atMs, () => {
      if (tasks.version[task] === version) this.poolDue(task);
    });
  }

  /** Schedules the timeout of a task's try. */
  setDeadline(task: TaskSlot): void {
    this.deadlines?.set(task, this.tasks.version[task]);
  }
}

/**
 * Connections of each server of one service to each shard of another, or to each of its servers. Callers queue for a connection,
 * or fail.
 */
export class ConnectionPool {
  readonly waits: boolean;
  readonly waitsWhenDown: boolean;
  /** Maximum number of connections of each calling server to each shard, or server. */
  max: number;
  readonly shards: number;
  readonly toEachServer: boolean;
  /** Totals over all servers: connections in use, and callers that wait for one. */
  readonly inUse = new Gauges(1);
  readonly waiting = new Gauges(1);
  /** `max` over time. */
  readonly allowed = new Gauges(1);
  /** Calls that found no free connection, and calls that failed because they could wait no longer for one. */
  crowded = 0;
  turnedAway = 0;
  /** Calls that waited for a shard that was down, or for its successor. */
  outageWaits = 0;
  /** By calling server and shard: connections in use, tasks that wait for a connection, and `isWaking`. */
  protected used = new Int32Array(64);
  private readonly queue = new WaitingLines();
  private waking = new Int32Array(64);
  /** Connections in use, by calling and called server. */
  private readonly usedTo = new Map<number, number>();

  constructor(shards: number, { pool, poolWaits, poolWaitsWhenDown, poolToEachServer }: LinkPlan) {
    this.max = pool;
    this.allowed.change(0, pool, 0);
    this.shards = shards;
    this.waits = poolWaits;
    this.waitsWhenDown = poolWaitsWhenDown;
    this.toEachServer = poolToEachServer;
  }

  resizeTo(max: number, nowMs: number): void {
    this.allowed.change(0, max - this.max, nowMs);
    this.max = max;
  }

  /** Takes a connection to a shard; false if none is free. */
  take(server: ServerIndex, shard: number, nowMs: number): boolean {
    const at = this.placeOf(server, shard);
    const used = this.used[at];
    if (used >= this.max) return false;
    this.used[at] = used + 1;
    this.inUse.change(0, 1, nowMs);
    return true;
  }

  isFull(server: ServerIndex, shard: number): boolean {
    const at = this.placeOf(server, shard);
    return !this.toEachServer && this.used[at] >= this.max;
  }

  /** Takes a connection to a server of a shard; false if none is free. */
  takeTo(server: ServerIndex, shard: number, called: number, nowMs: number): boolean {
    const to = server * SERVERS_MAX + called;
    const usedTo = this.usedTo.get(to) ?? 0;
    if (usedTo >= this.max) return false;
    this.usedTo.set(to, usedTo + 1);
    const at = this.placeOf(server, shard);
    this.used[at] = this.used[at] + 1;
    this.inUse.change(0, 1, nowMs);
    return true;
  }

  /** Index of a calling server and a shard in `used`. */
  protected placeOf(server: ServerIndex, shard: number): number {
    const at = server * this.shards + shard;
    if (at >= this.used.length) {
      this.used = enlarge(this.used, 2 * at);
      this.waking = enlarge(this.waking, 2 * at);
    }
    return at;
  }

  /** Counts an attempt that has, or has not, got a connection. Only a called service with a limit keeps this count. */
  countAttempt(_server: number, _shard: number, _isConnected: boolean): void {}

  /** Whether a call that got no connection was refused by the called service. Otherwise its own pool is full. */
  isLimitedByService(_server: number, _shard: number): boolean {
    return false;
  }

  /** Whether a shard refuses connections, because it is down. Only a service with a limit does. */
  isDown(_shard: number): boolean {
    return false;
  }

  /** Whether a shard has refused connections since a time [ms], because it was down. */
  wasDownSince(_shard: number, _atMs: number): boolean {
    return false;
  }

  giveBack(server: ServerIndex, shard: number, called: number, nowMs: number): void {
    this.inUse.change(0, -1, nowMs);
    const at = server * this.shards + shard;
    this.used[at] = this.used[at] - 1;
    if (!this.toEachServer) return;
    const to = server * SERVERS_MAX + called;
    this.usedTo.set(to, (this.usedTo.get(to) ?? 0) - 1);
  }

  /** Adds a task to the queue for connections. */
  join(server: ServerIndex, shard: number, task: TaskSlot, nowMs: number): void {
    this.waiting.change(0, 1, nowMs);
    this.queue.join(server * this.shards + shard, task);
  }

  /** Number of tasks that wait for a connection. */
  protected lengthOfQueue(server: ServerIndex, shard: number): number {
    return this.queue.length(server * this.shards + shard);
  }

  /** The task that has waited longest for a connection, or -1. */
  first(server: ServerIndex, shard: number): number {
    return this.queue.first(server * this.shards + shard);
  }

  /** Removes a task from the queue. */
  leave(server: ServerIndex, shard: number, task: TaskSlot, nowMs: number): void {
    this.waiting.change(0, -1, nowMs);
    this.queue.leave(server * this.shards + shard, task);
  }

  /** Whether `Calls.serveWaiting` is giving connections to the tasks of this queue. */
  isWaking(server: ServerIndex, shard: number): boolean {
    const at = this.placeOf(server, shard);
    return this.waking[at] === 1;
  }

  setWaking(server: ServerIndex, shard: number, isWaking: boolean): void {
    const at = this.placeOf(server, shard);
    this.waking[at] = Number(isWaking);
  }
}

/** Upper limit on the servers of a run. */
const SERVERS_MAX = 2 ** 24;
