import type { Simulation } from "../../kernel/simulation.ts";
import { NOBODY } from "../../kernel/waiting-lines.ts";
import type { TaskSlot } from "../base/numbers.ts";
import type { ServiceLink } from "./link.ts";
import type { Servers } from "./servers.ts";
import { CALLER_GONE, CALLER_UNSEEN, TASK_UNACCEPTED, type Tasks } from "./tasks.ts";

/** TCP sends its SYN again after this pause, which doubles each time (RFC 6298) [ms]. */
const FIRST_PAUSE_MS = 1000;

interface ConnectingOptions {
  sim: Simulation;
  tasks: Tasks;
  servers: Servers;
  links: readonly ServiceLink[];
  /** Sets when a try times out [ms]. */
  setEnd: (task: TaskSlot, untilMs: number) => void;
  send: (task: TaskSlot, link: ServiceLink) => void;
}

/**
 * Tries whose connection nobody accepts or refuses: the machine is silent or unreachable, or its listen queue drops them. With a
 * `connectTimeout`, that limit replaces the try's `timeout`, which stands still until the same server accepts a later SYN.
 */
export class Connecting {
  /** Called for a call of another region, whose caller has the terms. */
  unacceptedFromAfar: (task: TaskSlot) => void = () => {};
  /** Called when a try begins to wait. */
  began: (task: TaskSlot) => void = () => {};
  private readonly options: ConnectingOptions;
  private readonly resendHandler: number;

  constructor(options: ConnectingOptions) {
    this.options = options;
    this.resendHandler = options.sim.register((task) => this.resend(task), "call connects again");
  }

  /** Whether a try has a `connectTimeout`. */
  hasTimeout(task: TaskSlot): boolean {
    const { tasks, links } = this.options;
    return links[tasks.link[task]].plan.connectTimeoutMs < Number.POSITIVE_INFINITY;
  }

  /** Lets a try wait for its connection. False if it has no `connectTimeout`: it then goes on like a call that gets no response. */
  waits(task: TaskSlot): boolean {
    const { sim, tasks, links } = this.options;
    const link = links[tasks.link[task]];
    link.unaccepted++;
    if (link.plan.isFromAfar && tasks.caller[task] !== CALLER_UNSEEN) this.unacceptedFromAfar(task);
    if (tasks.caller[task] === CALLER_GONE || !this.hasTimeout(task)) return false;
    this.waitForTimeout(task);
    tasks.resendMs[task] = sim.now + tasks.connectingMs[task] + FIRST_PAUSE_MS;
    if (tasks.resendMs[task] < tasks.dueMs[task]) sim.post(tasks.resendMs[task], this.resendHandler, task);
    return true;
  }

  /** Lets a try wait for the rest of its `connectTimeout`, without another SYN. */
  waitForTimeout(task: TaskSlot): void {
    const { sim, tasks, links } = this.options;
    this.endAt(task, sim.now + links[tasks.link[task]].plan.connectTimeoutMs - tasks.connectingMs[task]);
    tasks.resendMs[task] = Number.POSITIVE_INFINITY;
    tasks.flags[task] |= TASK_UNACCEPTED;
    tasks.rest(task);
    this.began(task);
  }

  private resend(task: TaskSlot): void {
    const { sim, tasks, servers, links, send } = this.options;
    // Another try may use the record by now.
    if ((tasks.flags[task] & TASK_UNACCEPTED) === 0 || tasks.resendMs[task] !== sim.now) return;
    if (tasks.server[task] !== NOBODY && !servers.isMember(tasks.server[task])) return;
    const link = links[tasks.link[task]];
    tasks.wake(task);
    tasks.connectingMs[task] = 2 * tasks.connectingMs[task] + FIRST_PAUSE_MS;
    this.endAt(task, tasks.calledMs[task] + tasks.connectingMs[task] + link.plan.timeoutMs);
    send(task, link);
  }

  private endAt(task: TaskSlot, untilMs: number): void {
    const { sim, tasks, setEnd } = this.options;
    const caller = tasks.caller[task];
    setEnd(task, Math.max(sim.now, caller < 0 ? untilMs : Math.min(untilMs, tasks.cancelsAtMs(caller))));
  }
}
