import type { TimelineEvent } from "../result.ts";

/** What a failover led to. */
export const SAME_LEADER = "the same primary is back";
export const OTHER_LEADER = "another replica is the primary";

/** Events that begin a state, and events that end one. A ladder rung goes "up", then "back". */
const BEGINS: ReadonlySet<string> = new Set(["mask", "switch", "up"]);
const ENDS: ReadonlySet<string> = new Set(["unmask", "switch", "switchBack", "back"]);

/**
 * Adds ends to the events of one observer, in order of time: a mask ends with its unmask, a rung when it is given back, a route switch with the
 * next one, a fault as the scenario says. Null if a state lasted to the end.
 */
export function withEnds(events: readonly TimelineEvent[]): TimelineEvent[] {
  const open = new Map<string, TimelineEvent>();
  return events.map((event): TimelineEvent => {
    const { atMs, untilMs = null, kind, part } = event;
    if (kind === "fault" || kind === "action") return { ...event, untilMs };
    const { rung, state: way = kind } = event;
    const what = JSON.stringify([part, rung]);
    const before = open.get(what);
    if (before !== undefined && ENDS.has(way)) {
      before.untilMs = atMs;
      open.delete(what);
    }
    if (!BEGINS.has(way)) return event;
    const begun = { ...event, untilMs };
    open.set(what, begun);
    return begun;
  });
}
