/** What can happen to a part. The names are those in the result's timeline. */
export type TimelineKind =
  | "phase"
  | "fault"
  | "action"
  | "mask"
  | "unmask"
  | "join"
  | "scale"
  | "scaleMissed"
  | "unstarted"
  | "scaleConsumers"
  | "rebalance"
  | "detect"
  | "clear"
  | "probe"
  | "switch"
  | "switchBack"
  | "rung"
  | "overload"
  | "breaker"
  | "connections";

/** Receives the entries of a timeline, in the order of time. */
export type TimelineSink = (entry: TimelineEntry) => void;

export interface TimelineEntry {
  atMs: number;
  untilMs?: number;
  kind: TimelineKind;
  /** Name of the part that is concerned: "set-03", "sz-sh". */
  part: string;
  text: string;
  /** `text` without its reason and its observer: "masked". Absent if `text` has neither. */
  what?: string;
  /** The region that noticed it, if each region decides by itself. */
  observer?: string;
  /** Name of the rung that was taken or given back. */
  rung?: string;
  state?: "up" | "back";
  /** After a route's switch, the path in use; null if no path is left. For connections, the called service. */
  to?: string | null;
  /** Real servers that a scaling rule adds, or stops if it is negative; the change in unstarted servers; servers that have no connection. */
  servers?: number;
  /** Consumers that an autoscaler adds to a queue, or stops if it is negative. */
  consumers?: number;
  /** The set whose own servers or consumers an entry is about, if the scenario has several. */
  set?: string;
  /** In a scaled run: the real servers that come and go together. Each element of `downForMs` represents that many. */
  serverStep?: number;
  /** For a scaling rule that removes failed servers: how long each had been down. */
  downForMs?: number[];
  /** For a circuit breaker that opens: the reason. */
  openedBy?: string;
}

/**
 * The timeline of one district. The timelines are merged by time, district and order of writing, so the result does
 * not depend on the order in which districts ran.
 */
export class TimelineLog {
  readonly entries: TimelineEntry[] = [];
  readonly sink: TimelineSink = (entry) => {
    this.entries.push(entry);
  };

  /** A sink that adds the observer to each entry. */
  seenFrom(observer: string): TimelineSink {
    return (entry) =>
      this.entries.push({
        what: entry.text,
        ...entry,
        text: `${entry.text} (seen from ${observer})`,
        observer,
      });
  }
}
