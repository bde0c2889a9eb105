import { range, sort } from "d3-array";
import { NEVER } from "../base/never.ts";
import { exposureMs } from "../replicas/exposure.ts";
import type { Journal, TermLog } from "./journal.ts";
import type { LagCheck, Term, Topology } from "./topology.ts";

/** What the loss of a primary has cost. */
interface Loss {
  readonly failedMs: number;
  /** The term of its successor; undefined if it has none, and never returns. */
  readonly term: Term | undefined;
  /** Acknowledged writes that are gone, the period that they cover, and its start [ms]. */
  readonly writes: number;
  readonly periodMs: number;
  readonly firstMs: number;
  /** Writes from before the failure that are gone, acknowledged or not. */
  readonly lacked: number;
  /** The time that the successor would have needed to apply the rest of its log [ms]. */
  readonly unappliedMs: number;
  /** The longest time for which one of the last writes that were kept was acknowledged, but on no heir [ms]. */
  readonly exposedMs: number;
}

/** The fate of all writes to a database, from the journals of all regions. Writes are numbered by their commits, and all times are in ms. */
export class History {
  readonly topology: Topology;
  readonly logs: readonly TermLog[];
  readonly commitMs: readonly number[];
  readonly ackMs: readonly number[];
  readonly user: readonly number[];
  /** When a write was lost with its primary; Infinity if it was not. */
  readonly lostMs: Float64Array;
  /** By instance: when a write arrives, and from when reads see it. */
  readonly arrivalMs: readonly Float64Array[];
  readonly visibleMs: readonly Float64Array[];
  readonly losses: Loss[] = [];
  /** The instances that have the data in the end: the primary, or if that is lost for good, all that are not. */
  readonly keepers: readonly number[];
  /** By instance: until when it is busy with applying writes. */
  private readonly busyMs: number[];
  /** Number of writes in the terms so far. */
  private count = 0;

  /** @param k one simulated write stands for k */
  constructor(topology: Topology, journals: readonly Journal[], endedMs: number, k: number) {
    const { terms, instances, down } = topology;
    this.topology = topology;
    // A failover that has begun decides what is lost, even if the run ends before it does.
    this.logs = sort(
      journals.flatMap(({ logs }) => logs),
      ({ term }) => term,
    ).filter(({ term }) => terms[term].failedMs < endedMs);
    this.commitMs = this.logs.flatMap(({ commitMs }) => commitMs);
    this.ackMs = this.logs.flatMap(({ ackMs }) => ackMs);
    this.user = this.logs.flatMap(({ user }) => user);
    const never = () => new Float64Array(this.commitMs.length).fill(NEVER);
    this.lostMs = never();
    this.arrivalMs = instances.map(never);
    this.visibleMs = instances.map(never);
    this.busyMs = instances.map(() => 0);
    for (const log of this.logs) {
      const term = terms[log.term];
      if (log.term > 0) this.promote(term);
      for (const [i, arrivals] of this.arrivalMs.entries())
        arrivals.set(i === term.primary ? log.commitMs : log.arrivalMs[i], this.count);
      this.count += log.commitMs.length;
      for (const i of instances.keys()) this.apply(term, i, k);
    }
    const { primary } = terms[this.logs.length - 1];
    const survivors = range(instances.length).filter(
      (i) => down[i].at(NEVER) === 0 || down[i].sinceMs(NEVER) >= endedMs,
    );
    this.keepers = survivors.includes(primary) ? [primary] : survivors;
    if (!survivors.includes(primary)) this.lose(down[primary].sinceMs(NEVER), survivors);
  }

  isOnAny(instances: readonly number[], write: number): boolean {
    return instances.some((i) => this.arrivalMs[i][write] < NEVER);
  }

  /** The number of writes from before a failure that have reached none of the candidates at the time of a check. */
  lackedAt({ atMs, failedMs, candidates }: LagCheck): number {
    return range(this.count).filter(
      (write) =>
        this.commitMs[write] <= failedMs &&
        this.lostMs[write] >= failedMs &&
        candidates.every((i) => this.arrivalMs[i][write] > atMs),
    ).length;
  }

  /** The other instances get the older writes that they lack as soon as the new primary reaches them. */
  private promote(term: Term): void {
    this.lose(term.failedMs, term.heirs, term);
    this.busyMs[term.primary] = term.fromMs;
    for (const [i, arrivals] of this.arrivalMs.entries()) {
      const reachedMs = this.topology.path(term, term.primary, i).arrivalMs(term.fromMs);
      for (let write = 0; write < this.count; write++)
        if (this.lostMs[write] === NEVER) arrivals[write] = Math.min(arrivals[write], reachedMs);
    }
  }

  /** Drops the writes that none of the heirs has. An instance that has them is rewound before it follows the new primary. */
  private lose(failedMs: number, heirs: readonly number[], term?: Term): void {
    let writes = 0;
    let lacked = 0;
    let firstMs = NEVER;
    let lastMs = failedMs;
    for (let write = 0; write < this.count; write++) {
      if (this.lostMs[write] < NEVER || this.isOnAny(heirs, write)) continue;
      this.lostMs[write] = Math.max(failedMs, this.commitMs[write]);
      for (const arrivals of this.arrivalMs) arrivals[write] = NEVER;
      if (this.commitMs[write] <= failedMs) lacked++;
      if (this.ackMs[write] === NEVER) continue;
      writes++;
      firstMs = Math.min(firstMs, this.commitMs[write]);
      lastMs = Math.max(lastMs, this.ackMs[write]);
    }
    const unappliedMs = term === undefined ? 0 : Math.max(0, this.busyMs[term.primary] - term.fromMs);
    this.losses.push({
      exposedMs: exposureMs(
        this.count,
        heirs,
        (write) => this.ackMs[write],
        (write, i) => this.arrivalMs[i][write],
      ),
      failedMs,
      term,
      writes,
      lacked,
      firstMs,
      periodMs: Math.max(0, lastMs - firstMs),
      unappliedMs,
    });
  }

  /** A replica applies one write after another, and only while it runs. The primary shows all that it has. */
  private apply({ roles, fromMs }: Term, instance: number, k: number): void {
    const role = roles[instance];
    const arrivals = this.arrivalMs[instance];
    const visible = this.visibleMs[instance];
    const running = this.topology.path({ fromMs, toMs: NEVER }, instance, instance);
    const usualMs = 1000 / (role?.applyRate ?? NEVER);
    const slowness = this.topology.replaySlowness(instance);
    for (let write = 0; write < this.count; write++) {
      if (arrivals[write] === NEVER) continue;
      if (role === undefined) visible[write] = Math.min(visible[write], Math.max(fromMs, arrivals[write]));
      else if (visible[write] === NEVER) {
        const startMs = running.leaveMs(Math.max(this.busyMs[instance], arrivals[write]));
        if (startMs === NEVER) return;
        const eachMs = usualMs * slowness.at(startMs);
        this.busyMs[instance] = startMs + k * eachMs;
        visible[write] = startMs + eachMs + role.lag;
      }
    }
  }
}
