import type { RandomStream } from "../../../kernel/random.ts";
import type { Simulation } from "../../../kernel/simulation.ts";
import { NOBODY } from "../../../kernel/waiting-lines.ts";
import type { CallEnding, ServerIndex, TaskSlot } from "../../base/numbers.ts";
import type { Servers } from "../servers.ts";
import { CALLER_UNSEEN, TASK_BALANCED, TASK_CANCELS, type Tasks } from "../tasks.ts";

/** Single calls that one simulated call may send ahead. */
export const SINGLE_CALLS_MAX = 8;

interface SingleCallsOptions {
  sim: Simulation;
  tasks: Tasks;
  servers: Servers;
  random: RandomStream;
  /** Sends a try that times out at `untilMs`. */
  send: (task: TaskSlot, untilMs: number) => void;
  cancel: (task: TaskSlot) => void;
}

/** Takes the outcome of a single call, while its task still has its flags. */
type OnEnd = (ending: CallEnding, task: TaskSlot) => void;

/** Unseen calls that are simulated, because a few of them decide much. Each stands only for itself, and needs no connection. */
export class SingleCalls {
  private readonly options: SingleCallsOptions;
  private readonly onEnds = new Map<TaskSlot, OnEnd>();

  constructor(options: SingleCallsOptions) {
    this.options = options;
  }

  /** Makes a call like a simulated try, to a server, or with `NOBODY` to the server that the balancer chooses. */
  make(like: TaskSlot, server: ServerIndex, onEnd: OnEnd): void {
    const { sim, tasks, random, send } = this.options;
    const task = tasks.takeNext(like);
    tasks.caller[task] = CALLER_UNSEEN;
    tasks.isSingle[task] = 1;
    // Another request needs other parts of the work.
    tasks.call[task] = random.integer(2 ** 30);
    tasks.tries[task] = 1;
    tasks.calledMs[task] = sim.now;
    tasks.connectingMs[task] = 0;
    tasks.server[task] = server;
    tasks.failedServer[task] = NOBODY;
    tasks.flags[task] = tasks.flags[like] & TASK_CANCELS;
    this.onEnds.set(task, onEnd);
    send(task, tasks.dueMs[like]);
  }

  /** Ends a call whose server has finished with it. */
  over(task: TaskSlot, ending: CallEnding): void {
    this.close(task, ending);
    this.options.tasks.free(task);
  }

  /** Ends a call for its caller, while the server may still work on it. */
  leave(task: TaskSlot, ending: CallEnding): void {
    const { tasks, cancel } = this.options;
    const cancels = (tasks.flags[task] & TASK_CANCELS) !== 0;
    this.close(task, ending);
    tasks.abandon(task);
    if (cancels) cancel(task);
  }

  private close(task: TaskSlot, ending: CallEnding): void {
    const { tasks, servers } = this.options;
    if ((tasks.flags[task] & TASK_BALANCED) !== 0) servers.openCalls[tasks.server[task]]--;
    tasks.flags[task] &= ~TASK_BALANCED;
    const onEnd = this.onEnds.get(task) as OnEnd;
    this.onEnds.delete(task);
    onEnd(ending, task);
  }
}
