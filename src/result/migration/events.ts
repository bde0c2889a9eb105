/** Early releases had the facts of an event only in its text, and counted simulated servers. */
import { z } from "zod";
import { unqualified } from "../component-id.ts";
import { OTHER_LEADER, SAME_LEADER } from "../derived/event-facts.ts";
import { type Result, resultSchema, type TimelineEvent } from "../result.ts";
import { serversOf } from "../servers.ts";

/** `serverSize`: the real servers that each simulated one represents. */
export const oldEventSchema = resultSchema.shape.timeline.element.extend({
  serverSize: z.number().optional(),
});

export function migratedEvent(
  result: Result,
  { serverSize, ...stored }: z.infer<typeof oldEventSchema>,
): TimelineEvent {
  const event = withFacts(stored);
  const { kind, part, servers = 0, serverStep } = event;
  if ((kind !== "scale" && kind !== "unstarted") || serverStep !== undefined) return event;
  const initial = serversOf(result, unqualified(part)).count;
  const size = serverSize ?? initial / Math.max(1, Math.round(initial / result.scale.k));
  return size === 1 ? event : { ...event, servers: servers * size, serverStep: size };
}

export function withFacts(event: TimelineEvent): TimelineEvent {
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
