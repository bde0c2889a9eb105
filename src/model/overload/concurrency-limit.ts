import { InFlight } from "./in-flight.ts";
import { type ControlOf, NoControl, type Occupancy } from "./overload-control.ts";

/**
 * Rejects a request that finds `limit` requests in the server. With c workers it is M/M/c/K with K = limit: at most
 * limit - c requests wait.
 */
export class ConcurrencyLimit extends NoControl {
  override readonly followsRequests = true;
  private readonly limit: number;
  private readonly inFlight = new InFlight();

  constructor({ limit }: ControlOf<"concurrencyLimit">) {
    super();
    this.limit = limit;
  }

  override admit(nowMs: number): boolean {
    if (this.inFlight.at(nowMs) >= this.limit) return false;
    this.inFlight.enter();
    return true;
  }

  override ended(_responseMs: number, endMs: number): void {
    this.inFlight.leave(endMs);
  }

  override gone(atMs: number): void {
    this.inFlight.leave(atMs);
  }

  override occupancy(): Occupancy {
    return { inside: this.inFlight.open };
  }
}
