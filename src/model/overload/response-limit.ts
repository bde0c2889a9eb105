import { FutureFigures } from "./future-figures.ts";
import { InFlight } from "./in-flight.ts";
import { type ControlOf, NoControl, type Occupancy } from "./overload-control.ts";

/** Limits the number of requests inside, and adapts the limit once a window to the response times. */
export abstract class ResponseLimit extends NoControl {
  override readonly followsRequests = true;
  /** Maximum number of requests inside. */
  limit: number;

  /** When the current window ends [ms]; while `adapt` runs, when the previous window ended. */
  protected windowEndMs: number;
  /** Sum and number of the responses since the last reset, and whether a request was rejected in this window. */
  protected sumMs = -0;
  protected count = 0;
  protected reached = false;
  private readonly window: number;
  private readonly inFlight = new InFlight();
  private readonly responses = new FutureFigures();

  constructor(limit: number, { window, firstWindow = window }: ControlOf<"adaptiveLimit" | "gradient">) {
    super();
    this.limit = limit;
    this.window = window;
    this.windowEndMs = firstWindow;
  }

  /** Sets the limit for the next window. */
  protected abstract adapt(): void;

  override admit(nowMs: number): boolean {
    while (nowMs >= this.windowEndMs) this.closeWindow(nowMs);
    // Admits at least one request: without responses the limit would never change.
    if (this.inFlight.at(nowMs) >= Math.max(1, Math.floor(this.limit))) {
      this.reached = true;
      return false;
    }
    this.inFlight.enter();
    return true;
  }

  override ended(responseMs: number, endMs: number): void {
    this.inFlight.leave(endMs);
    this.responses.add(endMs, responseMs);
  }

  override gone(atMs: number): void {
    this.inFlight.leave(atMs);
  }

  override occupancy(): Occupancy {
    return { inside: this.inFlight.open };
  }

  protected resetMean(): void {
    this.sumMs = 0;
    this.count = 0;
  }

  private closeWindow(nowMs: number): void {
    const { responses, window } = this;
    responses.takeUntil(this.windowEndMs);
    this.sumMs += responses.sum;
    this.count += responses.count;
    this.adapt();
    this.reached = false;
    // Windows in which no request leaves change nothing.
    const passed = responses.pending > 0 ? 1 : 1 + Math.floor((nowMs - this.windowEndMs) / window);
    this.windowEndMs += passed * window;
  }
}
