import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";

interface CacheOptions {
  /** Time of one look-up [ms]. */
  latencyMs: Distribution;
  /** Probability that a value that was put in has not been evicted. */
  hit: number;
  /** Lifetime of a value [ms]; default: unlimited. */
  expiry?: number | undefined;
  stream: RandomStream;
}

/**
 * A cache whose caller stores the time at which each value was cached.
 *
 * A value is present if it was cached less than `expiry` ago, and after the cache last lost its contents. At each look-up, it may have been
 * evicted with probability 1 - hit. Not modelled: memory, the order of eviction.
 */
export class Cache {
  /** When the last look-up was answered [ms]. */
  doneAtMs = 0;
  hits = 0;
  misses = 0;

  private readonly latencyMs: Distribution;
  private readonly hitChance: number;
  private readonly expiry: number;
  private readonly stream: RandomStream;
  private emptiedAtMs = Number.NEGATIVE_INFINITY;
  /** Number of current reasons for which the cache is down. */
  private losses = 0;

  constructor(options: CacheOptions) {
    this.latencyMs = options.latencyMs;
    this.hitChance = options.hit;
    this.expiry = options.expiry ?? Number.POSITIVE_INFINITY;
    this.stream = options.stream;
  }

  /**
   * Looks up a value at `nowMs` that was cached at `cachedAtMs` (NaN: never). Returns true for a hit. `doneAtMs` is set in both
   * cases.
   */
  lookUp(nowMs: number, cachedAtMs: number): boolean {
    this.doneAtMs = nowMs + this.latencyMs.sample(this.stream);
    // Always drawn, so that losing the cache does not shift later draws.
    const kept = this.stream.chance(this.hitChance);
    const hit = kept && nowMs >= cachedAtMs && this.keeps(nowMs, cachedAtMs);
    if (hit) this.hits++;
    else this.misses++;
    return hit;
  }

  /** Whether a value cached at `cachedAtMs`, perhaps in the future, is neither lost nor expired at `nowMs`. */
  keeps(nowMs: number, cachedAtMs: number): boolean {
    return this.hasSince(cachedAtMs) && nowMs - cachedAtMs < this.expiry;
  }

  /** Whether the cache is down. */
  get isAway(): boolean {
    return this.losses > 0;
  }

  /** Whether the cache has lost nothing since atMs. */
  hasSince(atMs: number): boolean {
    return atMs >= this.emptiedAtMs;
  }

  /**
   * Starts a fault in which the cache is down and loses its contents. Faults may overlap. Every look-up misses until `restore` was called
   * for each.
   */
  lose(): void {
    this.losses++;
    this.emptiedAtMs = Number.POSITIVE_INFINITY;
  }

  /** Removes one of the reasons. After the last, the cache is back, empty. */
  restore(nowMs: number): void {
    if (--this.losses === 0) this.emptiedAtMs = nowMs;
  }
}
