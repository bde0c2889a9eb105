import { Histogram } from "../../stats/histogram.ts";

/** Times with their mean, standard deviation and quantiles. */
export class Times {
  readonly histogram = new Histogram({ wide: true });
  /** The first value. `sums` holds differences from it, which stay exact even if all values are nearly equal. */
  private first = -0;
  private sum = -0;
  private squares = -0;

  add(ms: number): void {
    if (this.histogram.count === 0) this.first = ms;
    this.histogram.add(ms);
    const more = ms - this.first;
    this.sum += more;
    this.squares += more * more;
  }

  /** NaN for none. */
  get meanMs(): number {
    return this.first + this.sum / this.histogram.count;
  }

  /** NaN for fewer than two. */
  get sdMs(): number {
    const n = this.histogram.count;
    return Math.sqrt(Math.max(0, this.squares - (this.sum * this.sum) / n) / (n - 1));
  }
}

/** Reasons for a request without service that the client learns: no place was free, or overload control refused it. */
export type LostHow = "refused" | "shed";

/** Reasons that the client does not learn: the request was lost on a link, or ran out of patience. */
export type Silence = "lost" | "abandoned";

/** The results of counted requests, at a stop or on the whole path of a source. */
export class RequestStats {
  offered = 0;
  refused = 0;
  shed = 0;
  lost = 0;
  abandoned = 0;
  timedOut = 0;
  done = 0;
  /** Number of requests that waited. */
  waited = 0;
  /** Waits of requests that were served or gave up. */
  readonly waits = new Times();
  /** Times from arrival to departure of served requests. */
  readonly responses = new Times();
  /** Numbers of served requests that took at least given times. */
  readonly slower: readonly { readonly thanMs: number; n: number }[];

  constructor(slowerThanMs: readonly number[] = []) {
    this.slower = slowerThanMs.map((thanMs) => ({ thanMs, n: 0 }));
  }

  abandon(waitMs: number): void {
    this.abandoned++;
    this.wait(waitMs);
  }

  finish(waitMs: number, responseMs: number): void {
    this.done++;
    this.wait(waitMs);
    this.responses.add(responseMs);
    for (const slower of this.slower) if (responseMs >= slower.thanMs) slower.n++;
  }

  private wait(waitMs: number): void {
    if (waitMs > 0) this.waited++;
    this.waits.add(waitMs);
  }
}

/** Replaces earlier totals by their growth since then. */
export function replaceByGrowth<Total extends string>(
  totals: Record<Total, number>,
  now: Readonly<Record<Total, number>>,
): void {
  for (const total of Object.keys(now) as Total[]) totals[total] = now[total] - totals[total];
}

/** Maximum number of blocks of requests. */
const BLOCKS_MAX = 1000;

/** Mean response times in the order in which requests began, which show the warm-up (Welch 1983). */
export class ResponseBlocks {
  /** Requests in a block. */
  readonly size: number;
  /** By block: sum of the responses [ms], and how many. */
  readonly sums: Float64Array;
  readonly counts: Float64Array;

  /** Of the first `requests` of a run. */
  constructor(requests: number) {
    this.size = Math.ceil(requests / BLOCKS_MAX);
    const blocks = Math.ceil(requests / this.size);
    this.sums = new Float64Array(blocks);
    this.counts = new Float64Array(blocks);
  }

  /** Request `number`, counted from 0 in the order of beginning, was answered. */
  add(number: number, responseMs: number): void {
    const block = Math.floor(number / this.size);
    if (block >= this.sums.length) return;
    this.sums[block] = this.sums[block] + responseMs;
    this.counts[block] = this.counts[block] + 1;
  }

  /** Adds the response times of another replication. */
  merge(other: ResponseBlocks): void {
    for (let i = 0; i < this.sums.length; i++) {
      this.sums[i] = this.sums[i] + other.sums[i];
      this.counts[i] = this.counts[i] + other.counts[i];
    }
  }
}

/** The possible ends of a request. */
export type Fate = "done" | LostHow | Silence | "timedOut";

/** The source of a request, with the counters for its outcome. */
export interface Origin {
  readonly id: string;
  readonly passage: RequestStats;
  readonly blocks: ResponseBlocks;
  done: number;
  ended(user: number): void;
}

/** How a request has ended; one record is used again for all of them. */
export interface PassageEnd {
  source: Origin;
  user: number;
  /** Its place in the order in which requests of the lab began, from 0. */
  number: number;
  /** First attempt [ms]. */
  beganMs: number;
  /** Total wait at all stops [ms], of the attempt that was answered; NaN if a client got no answer. */
  waitedMs: number;
  attempts: number;
  outcome: Fate;
  /** Id of the stop where the last attempt failed; empty if it was answered, or if nobody knows. */
  at: string;
}
