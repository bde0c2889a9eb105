import { COARSE_BURST } from "../../scenario/reasoning/scale/partners.ts";
import { Pool } from "../base/pool.ts";
import { RateLimit } from "../base/rate-limit.ts";

export interface LimitsOptions {
  /** Maximum concurrent calls, and maximum calls a second; Infinity: no limit. */
  connections: number;
  ratePerS: number;
  /** Calls beyond the rate limit that the partner accepts at once; default: none. */
  burst?: number | undefined;
  /** Number of groups that divide the share of one queue; default 1. */
  groups?: number;
  /** One simulated call stands for k. */
  k: number;
}

/** The part of a partner's connections and rate limit that a group of callers uses together. Their calls must come in the order of time. */
export class PartnerLimits {
  /** The group's calls, and the total time for which they would hold connections if none had to wait [ms]. */
  calls = 0;
  wantedMs = 0;
  readonly pool: Pool | undefined;
  readonly limit: RateLimit | undefined;
  /** Shares of the connections and of the rate limit that the group's region or queue may use, and that others use. */
  poolShare = 1;
  limitShare = 1;
  poolElsewhere = 0;
  limitElsewhere = 0;
  /** The fractions of a queue's shares that this group may use. */
  poolOfGroup = 1;
  limitOfGroup = 1;
  readonly groups: number;
  /** A group may have a fraction of a connection, but its pool has whole ones. So a call blocks its connection this many times as long. */
  heldFactor = 1;
  /** Makes the calls of a sample station until now. Call it before a reading or a change. */
  catchUp: (nowMs: number) => void = () => {};
  private readonly options: LimitsOptions;

  constructor(options: LimitsOptions) {
    const { connections, ratePerS, k } = options;
    this.options = options;
    this.groups = options.groups ?? 1;
    this.pool = connections < Number.POSITIVE_INFINITY ? new Pool({ servers: connections, k }) : undefined;
    this.limit = ratePerS < Number.POSITIVE_INFINITY ? new RateLimit({ ratePerS, k }) : undefined;
  }

  /** How long a call waits for its turn [ms]. With `burst`, the first calls after a pause do not wait. */
  limitedMs(nowMs: number, limit: RateLimit): number {
    const { burst, k } = this.options;
    if (burst === undefined) return limit.backlogMs(nowMs);
    return (
      Math.max(0, limit.backlogAt(nowMs) + 1 - Math.max(1, (this.limitOfGroup * burst) / k)) / limit.ratePerMs
    );
  }

  /** Whether the partner rejects a call now: its token bucket of size `burst` is empty, or its connections are in use. */
  isFull(nowMs: number, burst: number): boolean {
    const { limit, pool, options } = this;
    if (pool !== undefined && pool.backlogMs(nowMs) > 0) return true;
    const places = Math.max(options.k === 1 ? 1 : COARSE_BURST, (this.limitOfGroup * burst) / options.k);
    return limit !== undefined && limit.backlogAt(nowMs) > places - 1;
  }

  /** Simulated connections that this group may use; Infinity: no limit. */
  get ownConnections(): number {
    return (this.pool?.capacity ?? Number.POSITIVE_INFINITY) / this.heldFactor;
  }

  /** Sets the share of the rate limit that the region or queue may use, and this group's fraction of that share. */
  shareLimit(share: number, ofGroup: number, nowMs: number): void {
    this.catchUp(nowMs);
    this.limitShare = share;
    this.limitOfGroup = ofGroup;
    this.limitElsewhere = 1 - share;
    this.limit?.slow(nowMs, 1 / (share * ofGroup));
  }

  /** Sets the share of the connections that the region or queue may use, and this group's fraction of that share. */
  sharePool(share: number, ofGroup: number, nowMs: number): void {
    const { pool, options } = this;
    if (pool === undefined) return;
    this.catchUp(nowMs);
    const connections = options.connections * share;
    const whole = Math.max(1, Math.round(connections));
    this.poolShare = pool.isWhole ? whole / options.connections : share;
    this.poolOfGroup = ofGroup;
    this.poolElsewhere = 1 - share;
    if (!pool.isWhole) {
      pool.resize(connections * ofGroup, nowMs);
      return;
    }
    const servers = Math.ceil(whole / this.groups);
    if (servers !== pool.capacity) pool.resize(servers, nowMs);
    const heldFactor = servers / (whole * ofGroup);
    if (heldFactor !== this.heldFactor) pool.stretch(heldFactor / this.heldFactor, nowMs);
    this.heldFactor = heldFactor;
  }
}
