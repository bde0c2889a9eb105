import type { RandomStream } from "../../../kernel/random.ts";

/** In place of a shard: the caller's cache has answered, or the call was not made. */
export const ROUTE_CACHED = -1;
export const ROUTE_STOPPED = -2;

const ROUTES_MAX = 512;
/** Sample calls draw from the routes of this time, but from no fewer than `ROUTES_MIN`. */
const RECENT_MS = 1000;
const ROUTES_MIN = 16;

/** Where the latest simulated calls of one kind of work went: to which shard, or to none. */
export class Routes {
  private readonly routes = new Int32Array(ROUTES_MAX);
  private readonly atMs = new Float64Array(ROUTES_MAX);
  private first = 0;
  private count = 0;

  add(route: number, nowMs: number): void {
    const slot = this.count++ % ROUTES_MAX;
    this.routes[slot] = route;
    this.atMs[slot] = nowMs;
    this.first = Math.max(this.first, this.count - ROUTES_MAX);
    while (this.count - this.first > ROUTES_MIN && this.atMs[this.first % ROUTES_MAX] < nowMs - RECENT_MS)
      this.first++;
  }

  draw(random: RandomStream): number {
    return this.routes[(this.first + random.integer(this.count - this.first)) % ROUTES_MAX];
  }
}
