import { Table } from "../../kernel/table.ts";
import { WaitingLines } from "../../kernel/waiting-lines.ts";
import { PERIOD_MS } from "../../scenario/services/cpu-limit.ts";
import type { ServerIndex, TaskSlot } from "../base/numbers.ts";
import { Cores, type CoresOptions, NOTHING_MS } from "./cores.ts";

/** Reasons for which a server stands still: it has used up its limit, or a fault has frozen it. */
const THROTTLED = 1;
const FAULTY = 2;

/** Columns, by server. */
class PeriodTable extends Table {
  /** When the latest period in which it worked began [ms]. */
  beganMs = new Float64Array(this.room).fill(Number.NEGATIVE_INFINITY);
  /** Core time used in that period, and when it was last added up [ms]. */
  usedMs = new Float64Array(this.room);
  addedMs = new Float64Array(this.room);
  /** Reasons for which it stands still. */
  still = new Uint8Array(this.room);
  /** Whether an event will check its use. */
  isChecked = new Uint8Array(this.room);

  makeRoom(server: ServerIndex): void {
    this.moveInto(new PeriodTable(2 * server));
  }
}

/**
 * Cores with a CPU limit, as Linux applies it. A server works at full speed until it has used its limit x 100 ms of core time. Then it is
 * throttled until the next period of 100 ms. Periods of different servers begin at different times.
 *
 * Use is added up when the number of working cores changes. One event for each server checks it at the earliest time at which the limit
 * can be used up.
 */
export class LimitedCores extends Cores {
  private readonly periods = new PeriodTable(this.room);
  /** By server: tasks that need a core while it stands still. */
  private readonly late = new WaitingLines();
  private readonly checkHandler: number;
  private readonly resumeHandler: number;

  constructor(options: CoresOptions) {
    super(options);
    const { sim } = options;
    this.checkHandler = sim.register((server) => this.check(server), "CPU limit is checked");
    this.resumeHandler = sim.register((server) => this.resume(server), "CPU limit begins anew");
  }

  override use(task: TaskSlot, server: ServerIndex): void {
    if (server >= this.room) this.makeRoom(server);
    const { periods } = this;
    if (periods.still[server] !== 0) {
      this.late.join(server, task);
      return;
    }
    this.addUp(server);
    super.use(task, server);
    if (periods.isChecked[server] === 0) this.planCheck(server);
  }

  protected override end(task: TaskSlot): void {
    const server = this.tasks.server[task];
    if (this.tasks.isDead(task)) super.end(task);
    else if (this.periods.still[server] !== 0) this.halted.join(server, task);
    else {
      this.addUp(server);
      super.end(task);
    }
  }

  protected override endFirst(server: ServerIndex): void {
    this.addUp(server);
    super.endFirst(server);
  }

  /** Cores at work if nothing keeps the server from working. */
  private busy(server: ServerIndex): number {
    return Math.min(this.present[server], this.servers.cores[server]);
  }

  /** Adds up the core time used in this period. Call this before the number of working cores changes. */
  private addUp(server: ServerIndex): void {
    const { periods, servers, sim } = this;
    const nowMs = sim.now;
    const busy = periods.still[server] === 0 ? this.busy(server) : 0;
    const beforeMs = periods.beganMs[server];
    if (nowMs - beforeMs >= PERIOD_MS) {
      // Whole numbers, so that periods of 100 ms add up exactly. 61 spreads the servers over a period.
      const firstMs = (61 * server) % PERIOD_MS;
      const beganMs = firstMs + PERIOD_MS * Math.floor((nowMs - firstMs) / PERIOD_MS);
      const group = servers.group[server];
      const count = busy === 0 ? 1 : (beganMs - beforeMs) / PERIOD_MS;
      servers.periods[group] = servers.periods[group] + count;
      periods.beganMs[server] = beganMs;
      periods.usedMs[server] = 0;
      periods.addedMs[server] = Math.max(beganMs, periods.addedMs[server]);
    }
    periods.usedMs[server] = periods.usedMs[server] + busy * (nowMs - periods.addedMs[server]);
    periods.addedMs[server] = nowMs;
  }

  /** Schedules a check for the earliest time at which the server can have used up its limit. Needs its use added up. */
  private planCheck(server: ServerIndex): void {
    const { periods, servers, sim } = this;
    const cores = servers.cores[server];
    const limit = servers.cpuLimit[server];
    if (limit >= cores) return;
    periods.isChecked[server] = 1;
    const nextMs = periods.beganMs[server] + PERIOD_MS;
    const atMs = sim.now + (limit * PERIOD_MS - periods.usedMs[server]) / cores;
    // A nanosecond later, so that work that exactly uses up the limit ends first.
    const checkMs = NOTHING_MS + (atMs < nextMs ? atMs : nextMs + (limit * PERIOD_MS) / cores);
    sim.post(checkMs, this.checkHandler, server);
  }

  private check(server: ServerIndex): void {
    const { periods, servers, sim } = this;
    periods.isChecked[server] = 0;
    if (periods.still[server] !== 0 || this.present[server] === 0) return;
    this.addUp(server);
    if (periods.usedMs[server] < servers.cpuLimit[server] * PERIOD_MS) {
      this.planCheck(server);
      return;
    }
    const group = servers.group[server];
    servers.throttled[group] = servers.throttled[group] + 1;
    servers.working.change(group, -this.busy(server), sim.now);
    this.halt(server, THROTTLED);
    sim.post(periods.beganMs[server] + PERIOD_MS, this.resumeHandler, server);
  }

  private resume(server: ServerIndex): void {
    // The server may have been lost meanwhile.
    if ((this.periods.still[server] & THROTTLED) === 0) return;
    this.servers.working.change(this.servers.group[server], this.busy(server), this.sim.now);
    this.release(server, THROTTLED);
  }

  override freeze(server: ServerIndex): void {
    if (server >= this.room) this.makeRoom(server);
    this.halt(server, FAULTY);
  }

  override thaw(server: ServerIndex): void {
    this.release(server, FAULTY);
  }

  private halt(server: ServerIndex, reason: number): void {
    const { still } = this.periods;
    this.addUp(server);
    if (still[server] === 0) super.freeze(server);
    still[server] = still[server] | reason;
  }

  private release(server: ServerIndex, reason: number): void {
    const { still } = this.periods;
    this.addUp(server);
    still[server] = still[server] & ~reason;
    if (still[server] === 0) super.thaw(server);
  }

  protected override goOn(server: ServerIndex): void {
    for (let left = this.late.length(server); left > 0; left--) super.use(this.late.take(server), server);
    super.goOn(server);
    if (this.present[server] > 0 && this.periods.isChecked[server] === 0) this.planCheck(server);
  }

  override lose(server: ServerIndex): Set<number> {
    const { periods, servers, late, sim } = this;
    if (server >= this.room) return super.lose(server);
    if ((periods.still[server] & THROTTLED) !== 0)
      servers.working.change(servers.group[server], this.busy(server), sim.now);
    periods.still[server] = periods.still[server] & ~THROTTLED;
    const idle = super.lose(server);
    while (late.length(server) > 0) idle.add(late.take(server));
    // The server that replaces it has used nothing.
    periods.usedMs[server] = 0;
    periods.addedMs[server] = sim.now;
    return idle;
  }

  protected override makeRoom(server: ServerIndex): void {
    super.makeRoom(server);
    this.periods.makeRoom(server);
  }
}
