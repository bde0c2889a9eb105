import type { ControlOf } from "./overload-control.ts";
import { ResponseLimit } from "./response-limit.ts";

/**
 * A concurrency limit that finds its own size by additive increase and multiplicative decrease (Chiu and Jain 1989),
 * as in Netflix's concurrency-limits. Once a window it compares the mean response time with a target. Above it the
 * limit shrinks by the factor `backOff`; otherwise it grows by one request if the window reached it.
 */
export class AdaptiveLimit extends ResponseLimit {
  private readonly params: ControlOf<"adaptiveLimit">;

  constructor(params: ControlOf<"adaptiveLimit">) {
    super(params.initial, params);
    this.params = params;
  }

  protected override adapt(): void {
    if (this.count === 0) return;
    const { min, max, target, requestWeight = 1, backOff } = this.params;
    if (this.sumMs / this.count > target) this.limit = Math.max(min, this.limit * backOff);
    else if (this.reached) this.limit = Math.min(max, this.limit + requestWeight);
    this.resetMean();
  }
}
