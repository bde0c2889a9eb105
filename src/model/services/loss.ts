import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { Calls } from "./calls.ts";
import type { Cores } from "./cores.ts";
import type { FrozenServers } from "./frozen.ts";
import { ENDING_LOST, ENDING_STOPPED } from "./link.ts";
import type { Servers } from "./servers.ts";
import {
  CALLER_GONE,
  TASK_ADRIFT,
  TASK_CONNECTED,
  TASK_DEAD,
  TASK_HOLDS,
  TASK_SILENT,
  type Tasks,
} from "./tasks.ts";

interface ServiceParts {
  sim: Simulation;
  tasks: Tasks;
  servers: Servers;
  cores: Cores;
  frozen: FrozenServers;
  calls: Calls;
}

/** A server is lost with all its tasks. Callers notice the closed connections at once. */
export function loseServer(
  { sim, tasks, servers, cores, frozen, calls }: ServiceParts,
  server: ServerIndex,
): void {
  servers.lose(server, 1, sim.now);
  const queued: number[] = [];
  while (servers.queue.length(server) > 0) queued.push(servers.call(server, sim.now));
  // No event is scheduled for these tasks.
  const idle = cores.lose(server);
  for (const task of frozen.lose(server))
    if ((tasks.flags[task] & TASK_HOLDS) === 0) queued.push(task);
    else idle.add(task);
  const held = tasks.heldBy(server);
  for (const task of held) {
    servers.takeThread(server, -1, sim.now);
    tasks.flags[task] = (tasks.flags[task] & ~TASK_HOLDS) | TASK_DEAD;
  }
  for (const task of queued) calls.over(task, ENDING_LOST);
  for (const task of held) {
    // A task that has ended meanwhile may have passed its record on.
    if ((tasks.flags[task] & TASK_DEAD) !== 0 && tasks.caller[task] !== CALLER_GONE)
      calls.leave(task, ENDING_LOST);
    if (idle.has(task)) tasks.rest(task);
  }
  // Closes the server's connections: those of its own calls, and those of callers that it never answered.
  for (let task = 0; task < tasks.used; task++) {
    const caller = tasks.caller[task];
    const isSilent =
      (tasks.flags[task] & TASK_SILENT) !== 0 && tasks.server[task] === server && caller !== CALLER_GONE;
    if (isSilent) calls.leave(task, ENDING_LOST);
    else if ((tasks.flags[task] & (TASK_CONNECTED | TASK_ADRIFT)) !== 0 && tasks.isDead(caller))
      calls.leave(task, ENDING_STOPPED);
  }
}
