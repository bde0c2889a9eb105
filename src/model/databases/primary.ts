import type { Simulation } from "../../kernel/simulation.ts";
import { ackTimeoutMs } from "../../scenario/databases/ack-timeout.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { NEVER } from "../base/never.ts";
import type { TaskSlot } from "../base/numbers.ts";
import { NO_REGION, Stream, type StreamLines } from "../lines/stream.ts";
import { CALLER_GONE, TASK_COMMITS, TASK_HURT, type Tasks } from "../services/tasks.ts";
import type { TermLog } from "./journal.ts";
import type { Term, Topology } from "./topology.ts";

export interface PrimaryOptions {
  sim: Simulation;
  scenario: Scenario;
  tasks: Tasks;
  topology: Topology;
  /** Continues a task whose commit has ended. */
  goOn: (task: TaskSlot) => void;
  lines: StreamLines;
}

/** An instance during its term: it logs writes, streams them to the replicas, and lets commits wait for a synchronous one. */
export class Primary {
  readonly log: TermLog;
  private readonly options: PrimaryOptions;
  private readonly term: Term;
  private readonly streams: readonly Stream[];
  private readonly ackTimeoutMs: number;
  private readonly timeoutHandler: number;
  /** The tasks that wait for a replica, and their writes, oldest first. */
  private readonly waiting: number[] = [];
  private readonly writes: number[] = [];
  private isSynchronous: boolean;
  private hasTimer = false;

  constructor(options: PrimaryOptions, number: number) {
    const { sim, topology } = options;
    const term = topology.terms[number];
    const { roles, primary, fromMs, toMs, heirs } = term;
    this.options = options;
    this.term = term;
    this.log = { term: number, commitMs: [], ackMs: [], user: [], arrivalMs: roles.map(() => []), alone: [] };
    this.ackTimeoutMs = ackTimeoutMs(topology.spec) ?? NEVER;
    this.timeoutHandler = sim.register(() => this.timeOut(), "commit waits too long");
    this.streams = roles.flatMap((role, replica) =>
      role === undefined ? [] : this.streamTo(replica, role.sync),
    );
    this.isSynchronous = roles.some((role) => role?.sync);
    // The failover has already shown that no synchronous replica is there.
    if (number > 0 && this.isSynchronous && this.ackTimeoutMs < NEVER && !heirs.some((i) => roles[i]?.sync))
      this.goAlone(fromMs);
    const crashesMs = topology.down[primary].periodsOf(1).map((period) => period.fromMs);
    // The second event comes after that of the fault, in the same instant.
    for (const atMs of [...crashesMs, toMs].filter(Number.isFinite))
      sim.callAt(atMs, () => sim.callAt(atMs, () => this.release(NEVER, false)));
  }

  /** Commits the write of a task. Returns false if the task has to wait for `goOn`. */
  commit(task: TaskSlot, user: number): boolean {
    const { sim, tasks } = this.options;
    const { log } = this;
    if (!this.isSynchronous && this.mustWait) this.endAlone();
    const write = log.commitMs.push(sim.now) - 1;
    log.ackMs.push(NEVER);
    log.user.push(user);
    for (const stream of this.streams) stream.add();
    if (!this.isSynchronous) {
      this.acknowledge(task, write);
      return true;
    }
    tasks.flags[task] |= TASK_COMMITS;
    this.waiting.push(task);
    this.writes.push(write);
    this.setTimer(sim.now + this.ackTimeoutMs);
    return false;
  }

  private streamTo(replica: number, isSync: boolean): Stream {
    const { sim, scenario, topology, lines } = this.options;
    const { term, log } = this;
    const { region } = topology.instances[replica];
    const to = region === topology.instances[term.primary].region ? NO_REGION : region;
    const back = topology.logPath(term, replica, term.primary);
    const handler = sim.register((write) => this.received(write, stream.isCaughtUp), "replica acknowledges");
    const stream: Stream = new Stream({
      sim,
      path: topology.logPath(term, term.primary, replica),
      bytes: topology.spec.logBytes,
      lines,
      connections: scenario.network.resend === "tcp" ? "one" : undefined,
      destination: () => to,
      arrives: (arrivalMs) => {
        const write = log.arrivalMs[replica].push(arrivalMs) - 1;
        const answerMs = isSync ? back.arrivalMs(arrivalMs) : NEVER;
        if (answerMs < NEVER) sim.post(Math.max(sim.now, answerMs), handler, write);
      },
    });
    return stream;
  }

  /** A synchronous replica has all writes up to this one. @param isCaughtUp whether all later writes have left for it */
  private received(write: number, isCaughtUp: boolean): void {
    const { commitMs } = this.log;
    const nowMs = this.options.sim.now;
    if (!this.isSynchronous && isCaughtUp && nowMs < commitMs[write] + this.ackTimeoutMs) this.endAlone();
    this.release(write, true);
  }

  private setTimer(atMs: number): void {
    if (this.hasTimer || atMs === NEVER) return;
    this.hasTimer = true;
    this.options.sim.post(atMs, this.timeoutHandler);
  }

  private timeOut(): void {
    const { sim, topology } = this.options;
    this.hasTimer = false;
    if (this.writes.length === 0 || sim.now >= this.term.toMs) return;
    const isHeld = this.mustWait || topology.silent[this.term.primary].at(sim.now) === 1;
    const dueMs = (isHeld ? sim.now : this.log.commitMs[this.writes[0]]) + this.ackTimeoutMs;
    if (dueMs > sim.now) this.setTimer(dueMs);
    else {
      this.goAlone(sim.now);
      this.release(NEVER, true);
    }
  }

  /** If only a synchronous replica may be promoted, a primary that is cut off cannot give that replica up. */
  private get mustWait(): boolean {
    const { sim, topology } = this.options;
    return (
      topology.spec.promotion?.candidates === "sync" && topology.fit[this.term.primary].at(sim.now) === 0
    );
  }

  private endAlone(): void {
    const { alone } = this.log;
    this.isSynchronous = true;
    alone[alone.length - 1].toMs = this.options.sim.now;
  }

  private goAlone(fromMs: number): void {
    this.isSynchronous = false;
    this.log.alone.push({ fromMs, toMs: this.term.toMs });
  }

  /** Ends the waiting commits up to a write. */
  private release(last: number, isGood: boolean): void {
    const { tasks, goOn } = this.options;
    while (this.writes.length > 0 && this.writes[0] <= last) {
      const task = this.waiting.shift() as number;
      const write = this.writes.shift() as number;
      tasks.flags[task] = (tasks.flags[task] & ~TASK_COMMITS) | (isGood ? 0 : TASK_HURT);
      if (isGood) this.acknowledge(task, write);
      goOn(task);
    }
  }

  private acknowledge(task: TaskSlot, write: number): void {
    const { sim, tasks } = this.options;
    if (tasks.caller[task] !== CALLER_GONE) this.log.ackMs[write] = sim.now;
  }
}
