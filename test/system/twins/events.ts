/** Faults and actions, which these tests call events, and the timetable that all runs share. Times are in seconds. */
import { type NamedSetting, namedSetting } from "../../../src/scenario/parts/actions.ts";
import type { Action, Fault } from "../../../src/scenario/scenario.ts";

export type FaultKind = Fault["kind"];
/** The key that an action sets, with `*` for the names of components. */
export type ActionKind = NamedSetting["pattern"] | WithoutTemplates<Action["set"]>;
/** A template type would absorb the patterns that match it. Unlike a literal, it demands no member of a record. */
type WithoutTemplates<Key> = Key extends string
  ? Record<never, never> extends Record<Key, true>
    ? never
    : Key
  : never;
export type Kind = FaultKind | ActionKind;

/** A fault or an action as a file has it, without its times. */
export type Event = { readonly kind?: FaultKind; readonly [key: string]: unknown };

export interface TimedEvent {
  readonly event: Event;
  readonly at: number;
  /** By default, until the end of the run. */
  readonly duration?: number;
}

/** Servers that an action adds at 0 s are ready and warm by this time. */
export const TRAFFIC_START = 10;
export const EVENT_START = 20;
/** The systems' timers, such as that of a failover, take 15 s. So a whole event outlasts them, and half an event does not. */
export const EVENT_DURATION = 24;
export const RECOVERED_BY = 100;
export const RUN_END = 120;

export const isFault = (event: Event): boolean => event.kind !== undefined;

export const kindOf = ({ kind, set }: Event): Kind =>
  kind ?? namedSetting(String(set))?.pattern ?? (set as ActionKind);

/** The service, queue or external service that an event acts on, if any. */
export const componentOf = ({ service, queue, partner, from, set }: Event): unknown =>
  service ?? queue ?? partner ?? from ?? namedSetting(String(set))?.names[0];

/** Gives an event its times. A rolling update takes as long as it needs, so it gets no duration. */
export function timed(event: Event, at = EVENT_START, duration = EVENT_DURATION): TimedEvent {
  const isRollingUpdate = event.kind === "restartServers" && event.batches === undefined;
  return isRollingUpdate ? { event, at } : { event, at, duration };
}

/** For titles: "loseServers service=web servers=1", "access.admit=50%". */
export function eventText({ kind, ...keys }: Event): string {
  if (kind === undefined) return `${keys.set}=${keys.to}`;
  return [kind, ...Object.entries(keys).map(([key, value]) => `${key}=${value}`)].join(" ");
}
