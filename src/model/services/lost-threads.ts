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

/** The blocked threads of each service. A call without an answer also blocks the callers of its caller. */
export function lostThreads(services: Services, nowMs: number): LostThreads[] {
  const { tasks, servers, graph, links, calls } = services;
  const blocked = new Map<number, LostThreads["blocked"][number]>();
  const connected = new Map<number, LostThreads["blocked"][number]>();
  for (let task = 0; task < tasks.used; task++) {
    const isSilent = calls.partners.isOfPartner(tasks.kind[task])
      ? tasks.status[task] === ENDING_TIMED_OUT
      : (tasks.flags[task] & TASK_SILENT) !== 0;
    if (tasks.caller[task] < 0 || !isSilent) continue;
    const fromMs = tasks.calledMs[task];
    const call = links[tasks.link[task]].name;
    let untilMs = fromMs + calls.partners.timeoutMs(task);
    for (let waiting = task; tasks.caller[waiting] >= 0; waiting = tasks.caller[waiting]) {
      untilMs = Math.min(untilMs, tasks.dueMs[waiting]);
      const caller = tasks.caller[waiting];
      if (untilMs <= nowMs || (tasks.flags[caller] & TASK_HOLDS) === 0) break;
      if ((tasks.flags[waiting] & TASK_CONNECTED) !== 0) connected.set(waiting, { call, fromMs, untilMs });
      if (untilMs > (blocked.get(caller)?.untilMs ?? 0)) blocked.set(caller, { call, fromMs, untilMs });
    }
  }
  const serversOf = (service: number) =>
    services.groupsOf(service).flatMap((group) => servers.members[group]);
  const ofThreads = graph.services.flatMap(({ name, threads }, service) => {
    const found = [...blocked].filter(([task]) => graph.serviceOf[tasks.kind[task]] === service);
    if (found.length === 0 || threads === UNLIMITED) return [];
    const all = Math.round(
      sum(serversOf(service), (server) => servers.threads[server] * servers.weight[server]),
    );
    return [{ service: name, what: "threads", all, blocked: found.map(([, wait]) => wait) }];
  });
  const ofPools = links.flatMap(({ plan: { from, to, pool, poolToEachServer } }, link) => {
    const found = [...connected].filter(([task]) => tasks.link[task] === link);
    if (found.length === 0) return [];
    const { name, servers: shards } = graph.services[to];
    const each = pool * (poolToEachServer ? serversOf(to).length : shards.length);
    const what = `connections to ${name}`;
    const all = Math.round(each * servers.weightOf(serversOf(from)));
    return [{ service: graph.services[from].name, what, all, blocked: found.map(([, wait]) => wait) }];
  });
  return [...ofThreads, ...ofPools];
}
