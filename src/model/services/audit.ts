import type { ServiceLink } from "./link.ts";
import type { Servers } from "./servers.ts";
import { CALLER_GONE, TASK_BALANCED, TASK_HOLDS, type Tasks } from "./tasks.ts";

/** Contradictions between the counts of calls and threads, in words. */
export function audit(tasks: Tasks, servers: Servers, links: readonly ServiceLink[]): string[] {
  const waiting = new Int32Array(links.length);
  const held = new Int32Array(servers.count);
  const open = new Int32Array(servers.count);
  for (let task = 0; task < tasks.used; task++) {
    // The two tries of a hedged call are one call.
    if (tasks.caller[task] !== CALLER_GONE && !(tasks.twin[task] > 0 && tasks.twin[task] <= task))
      waiting[tasks.link[task]]++;
    if ((tasks.flags[task] & TASK_HOLDS) !== 0) held[tasks.server[task]]++;
    if ((tasks.flags[task] & TASK_BALANCED) !== 0) open[tasks.server[task]]++;
  }
  return [
    ...links.flatMap(({ name, calls, outcomes, waiting: { value } }, link) => {
      const ended = outcomes.reduce((sum, count) => sum + count, 0);
      return calls === ended + value[0] && value[0] === waiting[link]
        ? []
        : [
            `${name}: of ${calls} calls ${ended} have ended, ${value[0]} are waited for, ${waiting[link]} under way`,
          ];
    }),
    ...Array.from(open).flatMap((count, server) =>
      count === servers.openCalls[server]
        ? []
        : [`server ${server}: ${count} calls open, ${servers.openCalls[server]} counted`],
    ),
    ...Array.from(held).flatMap((count, server) =>
      count + servers.kept[server] === servers.busy[server] && count <= servers.threads[server]
        ? []
        : [
            `server ${server}: ${count} of ${servers.threads[server]} threads held, ${servers.busy[server]} counted`,
          ],
    ),
  ];
}
