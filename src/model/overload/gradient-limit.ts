import type { ControlOf } from "./overload-control.ts";
import { ResponseLimit } from "./response-limit.ts";

/** Requests that Envoy admits at once while it measures response times without a queue. */
export const GRADIENT_LIMIT_MIN = 3;

/** Smallest and largest factor by which the limit changes in a window. */
const GRADIENT_MIN = 0.5;
const GRADIENT_MAX = 2;

/**
 * A concurrency limit that needs no target, like Envoy's gradient controller. It measures response times without a
 * queue, and compares each window's mean with them. The new limit is gradient x limit + sqrt(gradient x limit), where
 * the gradient is (1 + buffer) x shortest / mean.
 *
 * With c workers that are always busy, a response takes limit / c services (Little's law). So the limit settles at a +
 * sqrt(a) with a = (1 + buffer) x c, at any speed of the workers.
 *
 * Measuring takes whole windows: one in which earlier requests leave, then windows until `requests` responses arrived.
 * Not modelled: an extra measurement after five windows at the minimum limit.
 */
export class GradientLimit extends ResponseLimit {
  private readonly params: ControlOf<"gradient">;
  private readonly limitMin: number;
  /** Mean response time without a queue [ms], when to measure it next [ms], and the limit before the measurement. */
  private shortestMs = -0;
  private measuresAtMs = -0;
  private limitBefore: number;
  private state: "leaving" | "measuring" | "adapting" = "measuring";

  constructor(params: ControlOf<"gradient">) {
    super(params.least ?? GRADIENT_LIMIT_MIN, params);
    this.params = params;
    this.limitMin = this.limit;
    this.limitBefore = this.limit;
  }

  protected override adapt(): void {
    if (this.state === "leaving") {
      this.state = "measuring";
      this.resetMean();
    } else if (this.state === "measuring") this.measure();
    else if (this.windowEndMs >= this.measuresAtMs) {
      this.state = "leaving";
      this.limitBefore = this.limit;
      this.limit = this.limitMin;
    } else this.follow();
  }

  private measure(): void {
    if (this.count < this.params.requests) return;
    this.shortestMs = this.sumMs / this.count;
    this.measuresAtMs = this.windowEndMs + this.params.every;
    this.limit = this.limitBefore;
    this.state = "adapting";
    this.resetMean();
  }

  private follow(): void {
    if (this.count === 0) return;
    const { buffer, max, requestWeight = 1 } = this.params;
    const gradient = ((1 + buffer) * this.shortestMs * this.count) / this.sumMs;
    const scaledLimit = this.limit * Math.min(GRADIENT_MAX, Math.max(GRADIENT_MIN, gradient));
    this.limit = Math.min(max, Math.max(this.limitMin, scaledLimit + Math.sqrt(scaledLimit * requestWeight)));
    this.resetMean();
  }
}
