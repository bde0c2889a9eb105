import { sort } from "d3-array";
import { isUnusedSet } from "../../findings/first-screen/failover-text.ts";
import { faultGroupsOf } from "../../findings/first-screen/fault-groups.ts";
import type { Result, TimelineEvent } from "../../result/result.ts";
import { shorten } from "../safe-text.ts";
import { setNames } from "./faults.ts";

/** An event that stands beside the map until the next one. */
export type Caption = readonly [atMs: number, text: string];

/** Maximum number of captions other than faults, and of letters in each. A run may have thousands of events. */
const EVENTS_MAX = 400;
const LETTERS_MAX = 140;

/** The events of a run by time. Of simultaneous events, a fault comes last, and so is shown. */
export function captionsOf(result: Result): Caption[] {
  const faults = faultGroupsOf(result);
  const events = result.timeline.flatMap((event) => captionOf(result, event));
  const every = Math.ceil(events.length / EVENTS_MAX);
  const all = [
    ...events.filter((_, i) => i % every === 0),
    ...faults.flatMap(({ untilMs, short }): Caption[] =>
      untilMs === null ? [] : [[untilMs, `Fault ends: ${short}`]],
    ),
    ...faults.map(({ atMs, text }): Caption => [atMs, text]),
  ];
  return sort(all, ([atMs]) => atMs).map(([atMs, text]) => [atMs, `${shorten(text, LETTERS_MAX)}.`]);
}

function captionOf(result: Result, event: TimelineEvent): Caption[] {
  const { kind, atMs, untilMs, part, text, rung = "", state } = event;
  // A reason follows a colon. The scenario's own names may have one, too.
  const { what = kind === "action" || kind === "fault" ? text : text.replace(/:.*$/, "") } = event;
  if (kind === "probe" || (kind === "fault" && result.incidents !== undefined)) return [];
  if (kind === "phase") return [[atMs, `Start of ${part}`]];
  if (kind === "switch" || kind === "switchBack") return [[atMs, `Route ${part} switches ${what}`]];
  if (kind === "rung")
    return [[atMs, `Degradation: “${rung}” is turned ${state === "up" ? "off" : "on again"} (${part})`]];
  // A server that health checks take out would hide the fault that broke it.
  if (kind === "mask" || kind === "unmask")
    return setNames(result).includes(part) ? [[atMs, `${part} is ${kind}ed`]] : [];
  // The text of a failover tells of its end.
  if (kind === "failover")
    return untilMs === null || isUnusedSet(result, part) ? [] : [[untilMs ?? atMs, `${part}: ${what}`]];
  return [[atMs, `${part}: ${what}`]];
}
