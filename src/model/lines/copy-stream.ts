import type { Simulation } from "../../kernel/simulation.ts";
import { NEVER } from "../base/never.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { Path } from "../network/paths.ts";
import { CommitWaits } from "./commit-waits.ts";
import { Stream, type StreamLines } from "./stream.ts";

/** A shorter delay of a copy is not worth a report [ms]. */
const REPORTED_MS = 1;

/** The fields of a waiting copy, and their number. */
const SET = 0;
const REPLICA = 1;
const VERSION = 2;
const COMMIT_MS = 3;
const SENT_MS = 4;
const IS_HELD = 5;
const IS_REGION_AWAITED = 6;
const FIELDS = 7;

interface CopyStreamOptions {
  sim: Simulation;
  to: RegionIndex;
  path: Path;
  lines: StreamLines;
  bytes: number;
  ackTimeoutMs: number | undefined;
  /** Tells a set the earliest arrival of a copy; `NEVER`: it waits until a second report. */
  report: (set: number, replica: number, version: number, arrivalMs: number) => void;
}

/**
 * The writes of sets on their way from one region to the replicas in another. They wait for the line, like the log of a database. A replica
 * group computes arrivals in advance, so it gets a report of each delay.
 *
 * A copy that a commit has counted keeps its arrival, because a real commit would have waited for it; that wait goes to `commitWaits`.
 * The write's other copies to that region travel with it, and keep their arrivals, too. The exception is a wait beyond `ackTimeout`.
 */
export class CopyStream {
  readonly commitWaits: CommitWaits;
  private readonly options: CopyStreamOptions;
  private readonly stream: Stream;
  /** When the path stops working permanently [ms]. The group itself simulates what that does to commits. */
  private readonly cutForGoodMs: number;
  /** The copies in their order. Those from the index `oldest` to `end` have no time of arrival yet. */
  private readonly copies: number[] = [];
  private oldest = 0;
  private end = 0;

  constructor(options: CopyStreamOptions) {
    const { sim, to, path, lines, bytes } = options;
    this.options = options;
    this.cutForGoodMs = path.works(NEVER) ? NEVER : path.sinceMs(NEVER);
    this.commitWaits = new CommitWaits(options.ackTimeoutMs);
    this.stream = new Stream({
      sim,
      path,
      bytes,
      lines,
      connections: undefined,
      destination: () => to,
      arrives: (atMs) => this.arrive(atMs),
    });
  }

  /**
   * @param commitMs the duration of the commit, if it waits for this copy; otherwise 0
   * @param isRegionAwaited whether the commit waits for this copy, or for another copy to the same region
   */
  add(set: number, replica: number, version: number, commitMs: number, isRegionAwaited: boolean): void {
    const { copies } = this;
    const { sim, path, ackTimeoutMs, report } = this.options;
    // The group itself knows of a path that never works again.
    if (path.leaveMs(sim.now) === NEVER) return;
    const at = this.append();
    copies[at + SET] = set;
    copies[at + REPLICA] = replica;
    copies[at + VERSION] = version;
    copies[at + COMMIT_MS] = commitMs;
    copies[at + SENT_MS] = sim.now;
    copies[at + IS_HELD] = 0;
    copies[at + IS_REGION_AWAITED] = Number(isRegionAwaited);
    this.stream.add();
    if (this.oldest > at || (isRegionAwaited && ackTimeoutMs === undefined)) return;
    copies[at + IS_HELD] = 1;
    report(set, replica, version, NEVER);
  }

  /** Ends the run: the commits whose copies have not arrived have waited until now. */
  finish(): void {
    for (let at = this.oldest; at < this.end; at += FIELDS) this.noteWait(at, this.options.sim.now);
  }

  private append(): number {
    if (2 * this.oldest >= this.end) {
      this.copies.copyWithin(0, this.oldest, this.end);
      this.end -= this.oldest;
      this.oldest = 0;
    }
    this.end += FIELDS;
    return this.end - FIELDS;
  }

  private arrive(arrivalMs: number): void {
    const { copies, oldest: at } = this;
    const { ackTimeoutMs = NEVER, report } = this.options;
    this.oldest += FIELDS;
    const isLate =
      this.noteWait(at, arrivalMs) > (copies[at + IS_REGION_AWAITED] === 1 ? ackTimeoutMs : REPORTED_MS);
    if (!isLate && copies[at + IS_HELD] === 0) return;
    report(copies[at + SET], copies[at + REPLICA], copies[at + VERSION], isLate ? arrivalMs : 0);
  }

  /** Returns how much later a copy arrives than on a path with unlimited bandwidth [ms]. */
  private noteWait(at: number, arrivalMs: number): number {
    const { path } = this.options;
    const sentMs = this.copies[at + SENT_MS];
    const commitMs = this.copies[at + COMMIT_MS];
    const dueMs = path.arrivalMs(sentMs);
    if (commitMs > 0) this.commitWaits.add(sentMs, commitMs, Math.min(arrivalMs, this.cutForGoodMs) - dueMs);
    return arrivalMs - dueMs;
  }
}
