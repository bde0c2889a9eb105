import type { ServerIndex } from "../base/numbers.ts";

/** Terms of a rolling update, as of a Deployment in Kubernetes. */
export interface UpdateTerms {
  /** Servers that may run beyond the wanted number, and of the wanted number, those that may be missing. */
  readonly surge: (servers: number) => number;
  readonly unavailable: (servers: number) => number;
  /** How long an old server keeps its connections after its last request [ms]. */
  readonly drainMs: number;
}

interface RollingUpdateOptions {
  terms: UpdateTerms;
  /** The servers to replace. */
  old: readonly number[];
  /** Wanted number of servers. */
  wanted: () => number;
  /** Servers that serve, and those that start. */
  serving: () => readonly number[];
  starting: () => ReadonlyMap<number, number>;
  /** Starts another server. */
  add: () => void;
  /** Stops a server for good. */
  remove: (server: ServerIndex, drainMs: number) => void;
  /** Called once, when only new servers are left and all of them serve. */
  ended: () => void;
}

/**
 * Replaces the servers of a shard. `goOn` starts new servers and stops old ones as far as both limits allow. It is called again when a new
 * server serves.
 */
export class RollingUpdate {
  private readonly options: RollingUpdateOptions;
  private readonly old: Set<number>;
  private isActing = false;
  private isDone = false;
  private hasEnded = false;

  constructor(options: RollingUpdateOptions) {
    this.options = options;
    this.old = new Set(options.old);
  }

  goOn(): void {
    // Servers that need no time to start call this from within `add`.
    if (this.isActing || this.hasEnded) return;
    this.isActing = true;
    while (!this.isDone && this.act());
    this.isDone = this.old.size === 0;
    this.isActing = false;
    this.hasEnded = this.isDone && this.options.starting().size === 0;
    if (this.hasEnded) this.options.ended();
  }

  /** Starts or stops one server; false if neither is possible now. */
  private act(): boolean {
    const { terms, wanted, serving, starting, add, remove } = this.options;
    const here = serving();
    for (const server of this.old)
      if (!here.includes(server) && !starting().has(server)) this.old.delete(server);
    const servers = wanted();
    const surge = terms.surge(servers);
    // With neither, the update would never begin.
    const unavailable = Math.max(surge === 0 ? 1 : 0, terms.unavailable(servers));
    const all = here.length + starting().size;
    if (all < servers + surge && all - this.old.size < servers) {
      add();
      return true;
    }
    const [unready] = [...this.old].filter((server) => !here.includes(server));
    const [first] = this.old;
    const leaving = unready ?? (here.length > servers - unavailable ? first : undefined);
    if (leaving === undefined) return false;
    this.old.delete(leaving);
    remove(leaving, terms.drainMs);
    return true;
  }
}
