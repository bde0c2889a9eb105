import type { FailureGroup, Mode, WrittenFault } from "./modes.ts";

/** What the catalogue knows about a part that can fail. */
export interface PartFacts {
  readonly group: FailureGroup;
  /** Its name within the group. A dot separates a place: "web.eu", "db.us-b", "sz.mobile". */
  readonly part: string;
  /** "One of 3 servers of fraud-check" */
  readonly title: string;
  /** The part of the file that it belongs to: "services/web", "sets/set-07", "carriers/sz/mobile", "services/web > partners/bank". */
  readonly owner: string;
  /** The names under which requests reach it (see `reach.ts`); undefined for a place or a network, which any request may use. */
  readonly reachedAs?: readonly string[];
  /** Of the requests that need such a part, the share that no other part can serve; 0 if it has a spare. */
  readonly share: number;
  /** Whether its sets cannot replace it. `share` is then 0 or 1, and refers to the requests of those sets, which the run counts. */
  readonly isOfSets?: boolean;
  /** The longest time that the file gives health checks and failovers to replace it [ms]. */
  readonly takeoverMs?: number;
  /** Its region, if other regions may have like parts. */
  readonly region?: string | undefined;
  /** The set that it belongs to. */
  readonly set?: string | undefined;
  /** Whether it belongs to another shard or set than the part with the plain name of its service or queue. */
  readonly isLaterShard?: boolean;
  /** Whether only neutral defaults describe it, so that the author of the file may not know it. */
  readonly isAssumed?: boolean;
}

export interface Part extends PartFacts {
  /** Begins the label of a failure, if the title would be ambiguous there: "Every server of web". */
  readonly subject?: string;
  readonly modes: Readonly<Record<string, Mode>>;
  /** The keys that name it in a fault. A cell needs a fault for each of its services. */
  readonly targets: readonly WrittenFault[];
  /** Parts of a group with the same value are alike; undefined if no other part is. */
  readonly likeness?: string | undefined;
}
