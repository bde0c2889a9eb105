import type { TimelineEvent } from "../result.ts";

/** What a failover led to. */
export const SAME_LEADER = "the same primary is back";
export const OTHER_LEADER = "another replica is the primary";

/** An event with a short text, without the reason and the observer. */
export type EventWithFacts = TimelineEvent & { what: string };

/** An event with its facts as members. Older results have them only in `text`. */
export function withFacts(event: TimelineEvent): EventWithFacts {
  const { kind, text, what, rung } = event;
  // The scenario names rounds and faults, so their texts contain no facts.
  const isComplete =
    what !== undefined || rung !== undefined || kind === "phase" || kind === "fault" || kind === "action";
  return { ...laterFactsIn(event), ...event, ...(isComplete ? { what: what ?? text } : factsIn(event)) };
}

/** The members that results up to version 0.50 lack, from the texts of these versions. */
function laterFactsIn({ kind, text }: TimelineEvent): Partial<TimelineEvent> {
  if (kind === "scale") {
    const [verb, count] = text.split(" ");
    return { servers: (verb === "stops" ? -1 : 1) * Number(count) };
  }
  if (kind === "connections") {
    const [, to, servers = 1] = /^no connection to (\S+)(?: on (\d+))?/.exec(text) ?? [];
    return to === undefined ? { servers: 0 } : { to, servers: Number(servers) };
  }
  const [, openedBy] =
    (kind === "breaker" && /^calls stopped:? ?(.*?)(?: \(seen from [^)]*\))?$/.exec(text)) || [];
  return openedBy === undefined ? {} : { openedBy };
}

function factsIn({ kind, text }: TimelineEvent): Partial<TimelineEvent> & { what: string } {
  const [, words = text, observer] = /^(.*) \(seen from ([^)]*)\)$/.exec(text) ?? [];
  const seen = observer === undefined ? {} : { observer };
  if (kind === "rung") {
    const [, rung, state] = /^(.*) given (up|back)/.exec(words) ?? [];
    return rung === undefined
      ? { what: words }
      : { what: words, rung, state: state === "up" ? "up" : "back" };
  }
  if (kind === "switch" || kind === "switchBack") {
    const [, to] = / to (.*)$/.exec(words) ?? [];
    return { what: words, ...seen, ...(to === undefined ? {} : { to: to === "no line" ? null : to }) };
  }
  if (kind === "failover") return { what: words.endsWith(" leads again") ? SAME_LEADER : OTHER_LEADER };
  return { what: words.replace(/:.*$/, ""), ...seen };
}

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
    const { rung, state: way = kind } = withFacts(event);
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
