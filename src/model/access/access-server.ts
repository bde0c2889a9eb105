import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { FcfsStation } from "../../kernel/station.ts";
import { type CountedWindows, WindowedCounts } from "../../stats/time-series.ts";
import type { OrderNumber, Refuser, StepNumber } from "../base/numbers.ts";
import { SHAKE } from "../base/step.ts";
import { REFUSED_BY_ACCESS, REFUSED_BY_ADMISSION, REFUSED_BY_LADDER } from "../measure/step-counts.ts";
import type { Occupancy, OverloadControl } from "../overload/overload-control.ts";
import type { Priorities } from "../overload/priorities.ts";
import { BurstBacklog } from "./burst-backlog.ts";
import type { Release } from "./release.ts";

/** The request gets a worker, or passes the check. Negative, unlike every `Refuser`. */
export const VERDICT_ACCEPTED = -2;
/** The request gets neither work nor a response, because its client times out before its turn. */
export const VERDICT_SKIPPED = -3;
/** An access server's decision on a request: accepted, skipped, or the component that refuses it. */
export type AccessVerdict = typeof VERDICT_ACCEPTED | typeof VERDICT_SKIPPED | Refuser;

/** Parts that a region's access servers leave out under load, by decision of the ladder. */
export class AccessRungs {
  /** Remaining share of the work for a shake. */
  workLeft = 1;
  /** Whether answers to shakes are degraded. */
  degrades = false;
  /** Share of the shakes that are rejected on arrival. */
  refusedShare = -0;
  /** Share of the own requests that are rejected because admission is reduced. */
  keptOutShare = -0;
  /** By own request: admitted share of its attempts. */
  readonly letIn: Float64Array;
  /** Whether the ladder rejects shakes, rather than the scenario or an operator. */
  closed = false;
  /** Effect of the ladder, simulated: workers' time saved [ms], shakes degraded, shakes rejected. */
  savedMs = 0;
  degraded = 0;
  refused = 0;
  /** The part of `refused` that results leave out. The ladder watches the whole count. */
  refusedInWarmUp = 0;
  /** Shakes rejected by reduced admission. */
  notAdmitted = 0;

  constructor(letIn: readonly number[] = []) {
    this.letIn = Float64Array.from(letIn);
  }
}

interface AccessServerOptions {
  name: string;
  /** Worker threads that serve first come, first served. */
  workers: number;
  /** Requests that may wait for a worker. Further requests are rejected. */
  queueMax: number;
  /** Traffic of this simulated server, in real servers: about 1, or less if a scale leaves no whole server. */
  speed: number;
  /** Waits up to this length are random, longer ones are an overload [ms]; default: all are random. */
  chanceMs?: number;
  /** For a `BurstBacklog`, which finds overloads whose waits stay below `chanceMs`. Only a server that is smaller than a real one needs it. */
  burstOnsetMs?: number | undefined;
  /** Mean work for a shake [ms], for the `BurstBacklog`. */
  shakeMeanMs?: number;
  createOverload: () => OverloadControl;
  priorities: Priorities;
  rungs: AccessRungs;
  release: Release;
  stream: RandomStream;
  /** Width of the windows in which shakes are counted [ms]. */
  windowMs: number;
}

/**
 * One whole access server. Independent Poisson streams to equal servers are exact, so at scale 1/k a cluster of n servers is
 * simulated by n/k whole servers. (Requests that represent w real ones would distort waits: for 1,000 servers at a load of 0.98,
 * the p99 wait is 0.16 services, but 10.9 with w = 50.)
 *
 * If n/k is not a whole number, the server is slower or faster than a real one by the factor `speed`, which keeps its utilisation
 * exact. Random waits then take 1 / speed as long, and are converted to those of a real server. Waits in an overload are not,
 * because the backlog grows with time at any speed.
 */
export class AccessServer {
  readonly name: string;
  /** Traffic of this simulated server, in real servers. */
  readonly speed: number;
  readonly release: Release;
  /** Number of the server in `BlockingWorkers`. */
  number = 0;
  /** Total requests served, and rejected, and total wait of served requests [ms]. */
  served = 0;
  rejected = 0;
  /** Admitted requests whose clients gave up before their turn. */
  expired = 0;
  /** Whether all real servers behind this simulated one are lost. */
  isGone = false;
  /** Wait of the last rejected request at the head of the queue [ms]; 0 if it was rejected on arrival. */
  heldMs = 0;
  waitSumMs = 0;
  /** Arrived shakes, by window; null before the first. Most systems have hundreds of servers, and no shakes. */
  private shakeWindows: WindowedCounts | null = null;
  private readonly windowMs: number;
  private shakesBefore = 0;
  /** Shakes of the current window, which are not in `shakeWindows` yet, and the window's start and end [ms]. */
  private windowShakes = 0;
  private windowFromMs = -0;
  private windowEndMs = -0;
  /** When the last served request leaves [ms]. */
  departureMs = 0;
  /** Speed relative to a real server. It is lower while some of the real servers are lost. */
  pace: number;
  private readonly chanceMs: number;
  private readonly shakeMeanMs: number;
  private computedMs = -0;

  /** Worker time used before the last crash [ms]. */
  private earlierBusyMs = -0;

  private readonly options: AccessServerOptions;
  // The state of the server's process, which `startProcess` creates.
  private station!: FcfsStation;
  private burst!: BurstBacklog | null;
  private overload!: OverloadControl;
  /** Whether the overload control needs to know the end of every request. */
  private readonly follows: boolean;
  private readonly priorities: Priorities;
  /** Parts that are left out now. */
  readonly rungs: AccessRungs;
  private readonly stream: RandomStream;

  constructor(options: AccessServerOptions) {
    this.name = options.name;
    this.speed = options.speed;
    this.pace = options.speed;
    this.chanceMs = options.chanceMs ?? Number.POSITIVE_INFINITY;
    this.shakeMeanMs = options.shakeMeanMs ?? 0;
    this.options = options;
    this.startProcess();
    this.follows = this.overload.followsRequests;
    this.priorities = options.priorities;
    this.rungs = options.rungs;
    this.release = options.release;
    this.stream = options.stream;
    this.windowMs = options.windowMs;
  }

  private startProcess(): void {
    const { name, workers, queueMax, burstOnsetMs, createOverload } = this.options;
    this.station = new FcfsStation({ servers: workers, waitingMax: queueMax, name });
    this.burst = burstOnsetMs === undefined ? null : new BurstBacklog(burstOnsetMs);
    this.overload = createOverload();
  }

  /** Discards the queue and the overload control after a crash, so that the server comes back like a new server. */
  reset(nowMs: number): void {
    this.earlierBusyMs = this.busyMs(nowMs);
    this.startProcess();
  }

  /**
   * Serves a request that arrives now and needs a worker for a time drawn from `service`. It is skipped
   * if its turn comes after `untilMs`. Step, order and member decide its priority.
   */
  serve(
    nowMs: number,
    service: Distribution,
    untilMs = Number.POSITIVE_INFINITY,
    step: StepNumber = SHAKE,
    order = -1,
    member = 0,
  ): AccessVerdict {
    return this.work(nowMs, service.sample(this.stream), service.mean, untilMs, step, order, member);
  }

  /**
   * Applies the admission limits to an own request. A refused request does not count as arrived.
   * @param follows whether an earlier request of its user was admitted
   */
  checkAdmission(request: number, follows: boolean): AccessVerdict {
    const { keptOutShare, letIn } = this.rungs;
    const isKeptOut = !follows && keptOutShare > 0 && this.stream.chance(keptOutShare);
    const share = letIn[request];
    if (!isKeptOut && (share === 1 || this.stream.chance(share))) return VERDICT_ACCEPTED;
    this.heldMs = 0;
    return REFUSED_BY_ADMISSION;
  }

  /** Serves a shake that needs a worker for `workMs`. See `serve`. Shakes are counted by window. */
  serveShake(nowMs: number, workMs: number, untilMs = Number.POSITIVE_INFINITY, user = 0): AccessVerdict {
    this.countShake(nowMs);
    const { rungs } = this;
    if (rungs.degrades || rungs.refusedShare > 0) return this.serveLess(nowMs, workMs, untilMs, user);
    return this.work(nowMs, workMs, this.shakeMeanMs, untilMs, SHAKE, -1, user);
  }

  private countShake(nowMs: number): void {
    if (nowMs >= this.windowEndMs) {
      this.countWindow();
      const { windowMs } = this;
      this.windowFromMs = Math.floor(nowMs / windowMs) * windowMs;
      this.windowEndMs = this.windowFromMs + windowMs;
    }
    this.windowShakes++;
  }

  /** Whether a shake is rejected on arrival. */
  private rejectsShake(): boolean {
    const { rungs } = this;
    if (rungs.refusedShare === 0 || !this.stream.chance(rungs.refusedShare)) return false;
    if (rungs.closed) rungs.refused++;
    else rungs.notAdmitted++;
    this.refuse(REFUSED_BY_LADDER, 0);
    return true;
  }

  /** Serves a shake while the ladder leaves something out. */
  private serveLess(nowMs: number, workMs: number, untilMs: number, user: number): AccessVerdict {
    const { rungs } = this;
    if (this.rejectsShake()) return REFUSED_BY_LADDER;
    if (!rungs.degrades) return this.work(nowMs, workMs, this.shakeMeanMs, untilMs, SHAKE, -1, user);
    const leftMs = workMs * rungs.workLeft;
    const verdict = this.work(nowMs, leftMs, this.shakeMeanMs * rungs.workLeft, untilMs, SHAKE, -1, user);
    if (verdict === VERDICT_ACCEPTED) {
      rungs.savedMs += workMs - leftMs;
      rungs.degraded++;
    }
    return verdict;
  }

  /** Serves a request that needs a worker for `workMs`, where its type needs `meanMs` on average. See `serve`. */
  work(
    nowMs: number,
    workMs: number,
    meanMs: number,
    untilMs: number,
    step: StepNumber,
    order: OrderNumber,
    member: number,
  ): AccessVerdict {
    const { overload, station } = this;
    const priority = overload.levelMax > 0 ? this.priorities.of(step, order, member, nowMs) : 0;
    if (!overload.admit(nowMs, this.stream, priority)) return this.refuse(REFUSED_BY_ACCESS, 0);
    if (this.follows && this.rejectsAdmitted(nowMs)) return REFUSED_BY_ACCESS;
    const waitMs = this.waitMs(nowMs);
    if (nowMs + waitMs > untilMs) {
      if (this.follows) overload.gone(nowMs + waitMs);
      this.expired++;
      return VERDICT_SKIPPED;
    }
    if (!(station.arrive(nowMs, workMs / this.pace) >= nowMs)) return this.refuse(REFUSED_BY_ACCESS, 0);
    this.burst?.add(nowMs, meanMs / (this.pace * station.servers));
    this.departureMs = nowMs + waitMs + workMs;
    overload.observe(waitMs, nowMs + waitMs);
    this.served++;
    if (waitMs > 0) this.waitSumMs += waitMs;
    if (this.follows) overload.ended(waitMs + workMs, this.departureMs);
    return VERDICT_ACCEPTED;
  }

  /**
   * Applies the overload control to a request that keeps its worker until it is answered. `checkWait`, `compute` and `left`
   * follow. `serve` does all four steps at once.
   */
  checkOverload(nowMs: number, step: StepNumber, order: OrderNumber, member: number): AccessVerdict {
    if (step === SHAKE) {
      this.countShake(nowMs);
      if (this.rejectsShake()) return REFUSED_BY_LADDER;
    }
    const { overload } = this;
    const priority = overload.levelMax > 0 ? this.priorities.of(step, order, member, nowMs) : 0;
    return overload.admit(nowMs, this.stream, priority)
      ? VERDICT_ACCEPTED
      : this.refuse(REFUSED_BY_ACCESS, 0);
  }

  /**
   * Decides on a request that gets a worker after `waitMs`. The overload control may refuse it, and after `untilMs` it is
   * skipped.
   */
  checkWait(nowMs: number, waitMs: number, untilMs: number): AccessVerdict {
    const { overload } = this;
    if (nowMs > untilMs || overload.drops(waitMs, nowMs)) {
      overload.gone(nowMs);
      if (nowMs <= untilMs) return this.refuse(REFUSED_BY_ACCESS, waitMs);
      this.expired++;
      return VERDICT_SKIPPED;
    }
    overload.observe(waitMs, nowMs);
    this.waitSumMs += waitMs;
    return VERDICT_ACCEPTED;
  }

  /** Does the server's own work on a request that keeps its worker. Returns when it is done [ms]. */
  compute(nowMs: number, service: Distribution, step: StepNumber): number {
    const { rungs } = this;
    let workMs = service.sample(this.stream);
    if (step === SHAKE && rungs.degrades) {
      rungs.savedMs += workMs * (1 - rungs.workLeft);
      rungs.degraded++;
      workMs *= rungs.workLeft;
    }
    // Uplinks of two carriers may change the order of two requests.
    this.computedMs = Math.max(this.computedMs, nowMs);
    const waitMs = this.asReal(this.station.waitMs(this.computedMs));
    this.station.arrive(this.computedMs, workMs / this.pace);
    this.served++;
    this.waitSumMs += waitMs;
    this.departureMs = this.computedMs + waitMs + workMs;
    return this.departureMs;
  }

  /** Refuses a request that keeps its worker, because all workers are busy and the queue is full. */
  refuseForFullQueue(nowMs: number): Refuser {
    this.leftUnserved(nowMs);
    return this.refuse(REFUSED_BY_ACCESS, 0);
  }

  /** Reports the end of an admitted request that never got a worker. */
  leftUnserved(nowMs: number): void {
    this.overload.gone(nowMs);
  }

  /** Reports the end of a request that keeps its worker, `responseMs` after its arrival. */
  left(responseMs: number, nowMs: number): void {
    this.overload.ended(responseMs, nowMs);
  }

  /** The wait at a real server of a request that arrives at `nowMs` [ms]. */
  private waitMs(nowMs: number): number {
    const burstMs = this.burst?.waitMs(nowMs) ?? 0;
    return burstMs > 0 ? burstMs : this.asReal(this.station.waitMs(nowMs));
  }

  /** Converts a wait at the simulated server to that at a real one [ms]. */
  private asReal(waitMs: number): number {
    const { pace, chanceMs } = this;
    if (waitMs === 0 || pace === 1) return waitMs;
    return waitMs * pace <= chanceMs ? waitMs * pace : chanceMs + (waitMs - chanceMs / pace);
  }

  private refuse(by: Refuser, heldMs: number): Refuser {
    this.rejected++;
    this.heldMs = heldMs;
    return by;
  }

  /**
   * Whether an admitted request is rejected after all: the queue is full, or the overload control drops it at the head of the
   * queue. The service is first come, first served, so its turn is known in advance.
   */
  private rejectsAdmitted(nowMs: number): boolean {
    const { station, overload } = this;
    if (station.refuses(nowMs)) {
      overload.gone(nowMs);
      this.refuse(REFUSED_BY_ACCESS, 0);
      return true;
    }
    const waitMs = this.waitMs(nowMs);
    if (!overload.drops(waitMs, nowMs + waitMs)) return false;
    station.passBy(nowMs);
    overload.gone(nowMs + waitMs);
    this.refuse(REFUSED_BY_ACCESS, waitMs);
    return true;
  }

  /** The requests that the overload control counts. */
  get occupancy(): Occupancy {
    return this.overload.occupancy();
  }

  /** Total number of arrived requests. */
  get arrived(): number {
    return this.served + this.rejected + this.expired;
  }

  /** Total number of arrived shakes. */
  get shakes(): number {
    return this.shakesBefore + this.windowShakes;
  }

  /** Figures of the server for the result. */
  get snapshot(): { speed: number; shakes: CountedWindows | undefined } {
    this.countWindow();
    return { speed: this.speed, shakes: this.shakeWindows?.plain };
  }

  private countWindow(): void {
    if (this.windowShakes === 0) return;
    this.shakeWindows ??= new WindowedCounts(1, this.windowMs);
    this.shakeWindows.add(0, this.windowFromMs, this.windowShakes);
    this.shakesBefore += this.windowShakes;
    this.windowShakes = 0;
  }

  /** Sets the share of the real servers that are alive, 0..1. Without any, clients cannot connect. */
  keep(aliveShare: number): void {
    this.isGone = aliveShare === 0;
    if (this.isGone) return;
    this.pace = this.speed * aliveShare;
    this.overload.keep?.(aliveShare);
  }

  /** Requests that wait for a worker at nowMs. */
  waitingAt(nowMs: number): number {
    return this.station.waitingAt(nowMs);
  }

  /** Total worker time used [ms]. Its maximum is `workers` times the time passed. */
  busyMs(nowMs: number): number {
    return this.earlierBusyMs + this.station.busyMs(nowMs);
  }
}
