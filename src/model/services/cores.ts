import { power } from "../../kernel/power.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { Table } from "../../kernel/table.ts";
import { NOBODY, WaitingLines } from "../../kernel/waiting-lines.ts";
import type { ServerIndex, TaskSlot } from "../base/numbers.ts";
import type { Servers } from "./servers.ts";
import { TASK_DEAD, TASK_FROZEN, type Tasks } from "./tasks.ts";

export interface CoresOptions {
  sim: Simulation;
  tasks: Tasks;
  servers: Servers;
  /** Called when a task has had the core time that it needed. */
  done: (task: TaskSlot) => void;
}

/** Less remaining work than this counts as done [ms]. */
export const NOTHING_MS = 1e-6;

/** Columns, by server. */
class CoreTable extends Table {
  /** Tasks that use a core or wait for one. */
  protected present = new Int32Array(this.room);
  /** Root of the heap of tasks that take turns. */
  protected top = new Int32Array(this.room).fill(NOBODY);
  /** How far the clock of received service lags, when the lag was last updated, and when the heap's first task is due [ms]. */
  protected lagMs = new Float64Array(this.room);
  protected readMs = new Float64Array(this.room);
  protected dueMs = new Float64Array(this.room);
}

/**
 * The cores of each server. Threads take turns on them, as under an operating system: each of n threads gets a rate of min(1,
 * cores / n) (processor sharing). An event loop works on one task after another.
 *
 * A task that finds a free core gets an event for its end. Tasks that share cores stand in a heap: all get the same rate, so one
 * clock of received service tells which task ends next (Kleinrock 1967). The clock is the time minus the delay that sharing has
 * caused.
 */
export class Cores extends CoreTable {
  protected readonly sim: Simulation;
  protected readonly tasks: Tasks;
  protected readonly servers: Servers;
  private readonly done: (task: TaskSlot) => void;
  /** By server: tasks that wait for a core where threads do not take turns. */
  private readonly queue = new WaitingLines();
  /** By server: tasks that should have ended while it stood still. */
  protected readonly halted = new WaitingLines();
  private readonly doneHandler: number;
  private readonly dueHandler: number;

  constructor({ sim, tasks, servers, done }: CoresOptions) {
    super(64);
    this.sim = sim;
    this.tasks = tasks;
    this.servers = servers;
    this.done = done;
    this.doneHandler = sim.register((task) => this.end(task), "service works");
    this.dueHandler = sim.register((server) => this.endFirst(server), "threads take turns");
  }

  /** Number of tasks on a server that have no core to themselves. */
  waitingOn(server: ServerIndex): number {
    return server < this.room ? Math.max(0, this.present[server] - this.servers.cores[server]) : 0;
  }

  /** Gives a task `needMs` of a core on its server. */
  use(task: TaskSlot, server: ServerIndex): void {
    const { tasks, servers, sim } = this;
    if (server >= this.room) this.makeRoom(server);
    const present = this.present[server];
    if (present < servers.cores[server]) {
      this.present[server] = present + 1;
      servers.working.change(servers.group[server], 1, sim.now);
      const atMs = sim.now + tasks.needMs[task];
      tasks.needMs[task] = atMs - this.lagMs[server];
      sim.post(atMs, this.doneHandler, task);
    } else if (servers.takeTurns[server] === 1) {
      this.read(server);
      this.present[server] = present + 1;
      tasks.needMs[task] = tasks.needMs[task] + sim.now - this.lagMs[server];
      this.share(task, server);
    } else {
      this.present[server] = present + 1;
      this.queue.join(server, task);
    }
  }

  /** Ends a task's use of a core, unless sharing or a freeze has delayed it. */
  protected end(task: TaskSlot): void {
    const { tasks, servers, sim } = this;
    const flags = tasks.flags[task];
    if ((flags & (TASK_DEAD | TASK_FROZEN)) === 0) {
      const server = tasks.server[task];
      const takesTurns = servers.takeTurns[server] === 1;
      const isCrowded = this.present[server] > servers.cores[server];
      if (takesTurns && isCrowded) this.read(server);
      const leftMs = tasks.needMs[task] + this.lagMs[server] - sim.now;
      if (leftMs > NOTHING_MS) {
        if (takesTurns) this.share(task, server);
        else sim.post(sim.now + leftMs, this.doneHandler, task);
        return;
      }
      this.leave(server);
      if (takesTurns) {
        if (this.top[server] !== NOBODY) this.plan(server);
      } else if (isCrowded) this.callNext(server);
    } else if ((flags & TASK_DEAD) === 0) {
      this.halted.join(tasks.server[task], task);
      return;
    }
    this.done(task);
  }

  /** Stops a server's clock. */
  freeze(server: ServerIndex): void {
    if (server >= this.room) this.makeRoom(server);
    if (this.servers.takeTurns[server] === 1) this.read(server);
    else this.readMs[server] = this.sim.now;
    // Makes the event for the heap's first task outdated.
    this.dueMs[server] = -1;
  }

  /** Restarts a frozen server's clock. */
  thaw(server: ServerIndex): void {
    const { sim } = this;
    this.lagMs[server] = this.lagMs[server] + sim.now - this.readMs[server];
    this.readMs[server] = sim.now;
    this.goOn(server);
  }

  /** Continues the work of a server that stood still. */
  protected goOn(server: ServerIndex): void {
    for (let left = this.halted.length(server); left > 0; left--) this.end(this.halted.take(server));
    if (this.servers.takeTurns[server] === 1 && this.top[server] !== NOBODY) this.plan(server);
  }

  /**
   * A fault of a server begins or ends: tasks that share its cores or wait for one need `factorOf` times as long from now on. A task with a
   * core to itself ends as planned.
   */
  changePace(server: ServerIndex, factorOf: (task: TaskSlot) => number): void {
    if (server >= this.room) return;
    const { tasks, queue, sim } = this;
    for (let left = queue.length(server); left > 0; left--) {
      const task = queue.take(server);
      tasks.needMs[task] = factorOf(task) * tasks.needMs[task];
      queue.join(server, task);
    }
    if (this.top[server] === NOBODY) return;
    const isStill = this.dueMs[server] === -1;
    if (!isStill) this.read(server);
    const clockMs = (isStill ? this.readMs[server] : sim.now) - this.lagMs[server];
    const sharing = this.sharing(server);
    this.top[server] = NOBODY;
    for (const task of sharing) {
      tasks.needMs[task] = clockMs + factorOf(task) * (tasks.needMs[task] - clockMs);
      this.insert(task, server);
    }
    if (!isStill) this.plan(server);
  }

  /** The tasks in a server's heap. */
  private sharing(server: ServerIndex): number[] {
    const { next, other } = this.tasks;
    const all = [this.top[server]].filter((task) => task !== NOBODY);
    for (const task of all) all.push(...[next[task], other[task]].filter((below) => below !== NOBODY));
    return all;
  }

  private leave(server: ServerIndex): void {
    const { servers } = this;
    const left = this.present[server] - 1;
    this.present[server] = left;
    if (left < servers.cores[server]) servers.working.change(servers.group[server], -1, this.sim.now);
  }

  /** Gives a free core to the task that has waited longest. */
  private callNext(server: ServerIndex): void {
    const { tasks, sim } = this;
    const task = this.queue.take(server);
    const atMs = sim.now + tasks.needMs[task];
    tasks.needMs[task] = atMs - this.lagMs[server];
    sim.post(atMs, this.doneHandler, task);
  }

  /** How many times as long as alone a task takes. If the result is below 1, each task has a core of its own. */
  private slowdown(server: ServerIndex): number {
    const tasksPerCore = this.present[server] / this.servers.cores[server];
    const growth = this.servers.crowding[server];
    return growth === 0 || tasksPerCore <= 1 ? tasksPerCore : power(tasksPerCore, 1 + growth);
  }

  /** Updates a server's clock. Call this before the number of tasks changes while they share cores. */
  private read(server: ServerIndex): void {
    const nowMs = this.sim.now;
    const slowdown = this.slowdown(server);
    if (slowdown > 1)
      this.lagMs[server] = this.lagMs[server] + (nowMs - this.readMs[server]) * (1 - 1 / slowdown);
    this.readMs[server] = nowMs;
  }

  /** Lets a task take turns with the others. */
  private share(task: TaskSlot, server: ServerIndex): void {
    this.insert(task, server);
    if (this.top[server] === task) this.plan(server);
  }

  /** Adds a task to the heap. */
  private insert(task: TaskSlot, server: ServerIndex): void {
    const { tasks } = this;
    tasks.next[task] = NOBODY;
    tasks.other[task] = NOBODY;
    this.top[server] = this.merged(this.top[server], task);
  }

  /** Schedules the end of the heap's first task, if no other task comes. Needs an up-to-date clock. */
  private plan(server: ServerIndex): void {
    const { sim } = this;
    const leftMs = this.tasks.needMs[this.top[server]] + this.lagMs[server] - sim.now;
    const atMs = sim.now + Math.max(0, leftMs) * Math.max(1, this.slowdown(server));
    this.dueMs[server] = atMs;
    sim.post(atMs, this.dueHandler, server);
  }

  protected endFirst(server: ServerIndex): void {
    const { tasks, sim } = this;
    const task = this.top[server];
    // The event is outdated: another task ended first, or the server is frozen.
    if (this.dueMs[server] !== sim.now || task === NOBODY) return;
    this.read(server);
    // More tasks have come since, so this one takes longer.
    if (tasks.needMs[task] + this.lagMs[server] - sim.now > NOTHING_MS) {
      this.plan(server);
      return;
    }
    this.top[server] = this.merged(tasks.next[task], tasks.other[task]);
    this.leave(server);
    if (this.top[server] !== NOBODY) this.plan(server);
    this.done(task);
  }

  /** Merges two heaps. It is a skew heap with the branches `next` and `other` (Sleator and Tarjan 1986). */
  private merged(a: number, b: number): number {
    if (a === NOBODY) return b;
    if (b === NOBODY) return a;
    const { next, other, needMs } = this.tasks;
    const first = needMs[b] < needMs[a] ? b : a;
    let above = first;
    let below = first === a ? b : a;
    for (;;) {
      const branch = other[above];
      other[above] = next[above];
      if (branch === NOBODY) {
        next[above] = below;
        return first;
      }
      if (needMs[below] < needMs[branch]) {
        next[above] = below;
        above = below;
        below = branch;
      } else {
        next[above] = branch;
        above = branch;
      }
    }
  }

  /** Removes a lost server's tasks. Returns those without a scheduled event. */
  lose(server: ServerIndex): Set<number> {
    const { servers, sim } = this;
    const idle = new Set<number>();
    if (server >= this.room) return idle;
    while (this.halted.length(server) > 0) idle.add(this.halted.take(server));
    while (this.queue.length(server) > 0) idle.add(this.queue.take(server));
    for (const task of this.sharing(server)) idle.add(task);
    const busy = Math.min(this.present[server], servers.cores[server]);
    servers.working.change(servers.group[server], -busy, sim.now);
    this.present[server] = 0;
    this.top[server] = NOBODY;
    return idle;
  }

  protected makeRoom(server: ServerIndex): void {
    this.moveInto(new CoreTable(2 * server));
  }
}
