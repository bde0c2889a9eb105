import type { RandomStream } from "../../kernel/random.ts";
import type { Overload } from "../../scenario/parts/overload.ts";

/** What a server's control needs to know beside the scenario's values. */
export interface ServerView {
  /** Number of priorities, of which 0 is the most important; default 1. */
  levels?: number;
  /** When the first window ends [ms]; default a whole window. Independent servers are not in step. */
  firstWindow?: number;
  /** What a real server's request counts in the limit of a simulated server; default 1. */
  requestWeight?: number;
  /** Minimum limit of the control `gradient`. */
  least?: number;
}

/** The parameters of one kind of control, with numbers of requests as the simulated server sees them. */
export type ControlOf<Kind extends Overload["kind"]> = Extract<Overload, { kind: Kind }> & ServerView;

/** The requests that a control counts, if it limits their number: waiting requests, or all that have not left. */
export interface Occupancy {
  waiting?: number;
  inside?: number;
}

/**
 * How a part protects itself from overload. Each server that decides by itself has its own object.
 *
 * The part calls `admit` when a request arrives and `drops` when a worker is free for it. It reports when services
 * begin (`observe`), when served requests leave (`ended`), and when unserved requests leave (`gone`). It may report
 * these times in advance; the control uses each report only once its time has come.
 */
export interface OverloadControl {
  /** Whether the control needs every call; otherwise `admit` and `observe` are enough. */
  readonly followsRequests: boolean;
  /** Current share of requests that are rejected, 0 to 1, as far as the control knows. */
  readonly rejectShare: number;
  /** Highest admission level; 0 if requests have no priorities. */
  readonly levelMax: number;
  /** Requests with a priority above this are currently rejected; levelMax if all are admitted. */
  readonly level: number;
  /**
   * Whether a request that arrives at nowMs is admitted. Calls must be in the order of time. Priority 0 is the most
   * important.
   */
  admit(nowMs: number, stream: RandomStream, priority?: number): boolean;
  /** Whether an admitted request is dropped at the head of the queue, when its service could begin at startMs. */
  drops(waitMs: number, startMs: number): boolean;
  /** A request's service begins at startMs, after waitMs in the queue. */
  observe(waitMs: number, startMs: number): void;
  /** A served request leaves at endMs, responseMs after its arrival. */
  ended(responseMs: number, endMs: number): void;
  /** An admitted request leaves unserved at atMs: it was dropped, timed out or given up. */
  gone(atMs: number): void;
  /** For the invariants of a run, which compare it with the requests in progress. Reports made in advance count already. */
  occupancy(): Occupancy;
  /** Only for a limit that several real servers add up to: sets the share of these servers that are up. */
  keep?(share: number): void;
}

/** Admits all requests. The other controls extend this class and override what they decide. */
export class NoControl implements OverloadControl {
  readonly followsRequests: boolean = false;
  readonly rejectShare: number = 0;
  readonly levelMax: number = 0;
  readonly level: number = 0;

  admit(_nowMs: number, _stream: RandomStream, _priority?: number): boolean {
    return true;
  }

  drops(_waitMs: number, _startMs: number): boolean {
    return false;
  }

  observe(_waitMs: number, _startMs: number): void {}

  ended(_responseMs: number, _endMs: number): void {}

  gone(_atMs: number): void {}

  occupancy(): Occupancy {
    return {};
  }
}
