import { connectionRefusers } from "../../result/parts/bottlenecks.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { constant, joined, msg, type Sentence } from "../../result/text/message.ts";
import { keepsConnections } from "../run/connections-text.ts";
import { count } from "../run/count-text.ts";
import { type Event, firstEvents, type TimedEvent } from "./events.ts";
import { type Moment, moment } from "./moment.ts";

/** Nobody notices a lack of connections up to this length [ms], as when an old server finishes its last requests. */
const NOTICED_MS = 1000;

/**
 * When servers of a service first had no connection to another service, because that refused more. The timeline has an event whenever more
 * servers lack connections, and one with 0 servers when the shortage is over.
 */
export function refusedConnections(result: Result): Moment[] {
  const isNoticed = ({ part: service, atMs }: Event) =>
    !eventsSince(result, service, atMs).some((later) => isEnd(later) && later.atMs <= atMs + NOTICED_MS);
  const starts = firstEvents(result, ["connections"], ({ part }) => part, isNoticed);
  return starts.map((start) => {
    const { at, part: service, text } = start;
    // Requests fail only once these servers have started, so the time would seem wrong without this remark.
    const remark = areServersStarting(result, start) ? ", counting those that are still starting" : "";
    const sentence = msg`${{ name: service }} has ${{ name: text }}${remark}`;
    return moment(result, at, "connections", sentence, joined(detailsOf(result, start)), service);
  });
}

const eventsSince = ({ timeline }: Result, service: string, fromMs: number): Event[] =>
  timeline.filter(({ kind, part, atMs }) => kind === "connections" && part === service && atMs >= fromMs);

const isEnd = (event: Event): boolean => event.servers === 0;

const scalingsOf = ({ timeline }: Result, service: string): Event[] =>
  timeline.filter(({ kind, part }) => kind === "scale" && part === service);

function areServersStarting(result: Result, { part: service, at }: TimedEvent): boolean {
  const startMs = Number(scenarioValue(result, "services", service, "start", "takes"));
  return startMs >= NOTICED_MS && scalingsOf(result, service).some(({ atMs }) => atMs === at.value);
}

/** How far the shortage grew, and what holds the connections. */
function detailsOf(result: Result, { part: service, at, servers }: TimedEvent): Sentence[] {
  const details: Sentence[] = [];
  const events = eventsSince(result, service, at.value);
  const end = events.findIndex(isEnd);
  const shortage = end < 0 ? events : events.slice(0, end);
  const serversMax = shortage.at(-1)?.servers;
  if (serversMax && serversMax !== servers)
    details.push(msg`later on as many as ${count(constant(serversMax))} servers`);

  // Without new servers, a reader who adds up the pools would not see what holds the other connections.
  const [callee = ""] = connectionRefusers({ ...result, timeline: events });
  const hasTimeouts = Boolean(result.services?.[callee]?.timedOut);
  if (hasTimeouts && keepsConnections(result, service, callee) && scalingsOf(result, service).length === 0)
    details.push(["calls that time out keep their connections"]);
  return details;
}
