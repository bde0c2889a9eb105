import { sum } from "d3-array";
import { UNLIMITED } from "./graph.ts";
import { ENDING_TIMED_OUT } from "./link.ts";
import type { Services } from "./services.ts";
import { TASK_CONNECTED, TASK_HOLDS, TASK_SILENT } from "./tasks.ts";

/** Threads of a service, or connections of its pool, that are blocked when a run ends, because a call gets no answer in time. */
export interface LostThreads {
  service: string;
  /** "threads", or "connections to mail". */
  what: string;
  /** Number of them in all its servers. */
  all: number;
  blocked: {
    /** The call without an answer, as "web > mail". */
    call: string;
    /** When it was made, and when its caller gives up; Infinity: never [ms]. */
    fromMs: number;
    untilMs: number;
  }[];
}

/** By task: the call without an answer for which it waits. */
type Waits = Map<number, LostThreads["blocked"][number]>;

/** The blocked threads of each service, then the blocked connections of each pool. */
export function lostThreads(services: Services, nowMs: number): LostThreads[] {
  const { tasks, servers, graph, links } = services;
  const { withThread, withConnection } = blockedTasks(services, nowMs);
  const serversOf = (service: number) =>
    services.groupsOf(service).flatMap((group) => servers.members[group]);
  const lost: LostThreads[] = [];
  for (const [service, { name, threads, isSampled, size }] of graph.services.entries()) {
    const blocked = waitsOf(withThread, (task) => graph.serviceOf[tasks.kind[task]] === service);
    if (blocked.length === 0 || threads === UNLIMITED) continue;
    const allThreads = sum(serversOf(service), (server) =>
      isSampled ? threads * size : servers.threads[server],
    );
    lost.push({ service: name, what: "threads", all: Math.round(allThreads), blocked });
  }
  for (const [link, { plan }] of links.entries()) {
    const blocked = waitsOf(withConnection, (task) => tasks.link[task] === link);
    if (blocked.length === 0) continue;
    const callee = graph.services[plan.to];
    const poolsPerServer = plan.poolToEachServer ? serversOf(plan.to).length : callee.servers.length;
    const { isSampled, size } = graph.services[plan.from];
    const all = Math.round(plan.pool * poolsPerServer * serversOf(plan.from).length * (isSampled ? size : 1));
    lost.push({
      service: graph.services[plan.from].name,
      what: `connections to ${callee.name}`,
      all,
      blocked,
    });
  }
  return lost;
}

const waitsOf = (waits: Waits, isWanted: (task: number) => boolean): LostThreads["blocked"] =>
  [...waits].filter(([task]) => isWanted(task)).map(([, wait]) => wait);

/**
 * The tasks that hold a thread or a connection while they wait for a call that gets no answer. Such a call blocks its caller, the caller of
 * that caller, and so on, up to the first that has timed out or holds no thread.
 */
function blockedTasks(
  { tasks, links, calls }: Services,
  nowMs: number,
): { withThread: Waits; withConnection: Waits } {
  const withThread: Waits = new Map();
  const withConnection: Waits = new Map();
  for (let task = 0; task < tasks.used; task++) {
    const getsNoAnswer = calls.partners.isOfPartner(tasks.kind[task])
      ? tasks.status[task] === ENDING_TIMED_OUT
      : (tasks.flags[task] & TASK_SILENT) !== 0;
    if (tasks.caller[task] < 0 || !getsNoAnswer) continue;
    const fromMs = tasks.calledMs[task];
    const call = links[tasks.link[task]].name;
    let untilMs = fromMs + calls.partners.timeoutMs(task);
    for (let awaited = task; tasks.caller[awaited] >= 0; awaited = tasks.caller[awaited]) {
      untilMs = Math.min(untilMs, tasks.dueMs[awaited]);
      const caller = tasks.caller[awaited];
      if (untilMs <= nowMs || (tasks.flags[caller] & TASK_HOLDS) === 0) break;
      if ((tasks.flags[awaited] & TASK_CONNECTED) !== 0)
        withConnection.set(awaited, { call, fromMs, untilMs });
      // A task with parallel calls is blocked until the last of them ends.
      if (untilMs > (withThread.get(caller)?.untilMs ?? 0)) withThread.set(caller, { call, fromMs, untilMs });
    }
  }
  return { withThread, withConnection };
}
