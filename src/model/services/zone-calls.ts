/**
 * Counts the calls that a balancer with `routing: sameZone` sends to each data centre, beside the calls that equally busy servers would get there.
 * All arrays are by location.
 */
export class ZoneCalls {
  readonly calls: Float64Array;
  /** The share of the servers that get calls. */
  readonly serverShares: Float64Array;
  allCalls = 0;
  /** `evenCalls` and `allCalls` when the servers last changed. */
  private readonly evenBefore: Float64Array;
  private allBefore = 0;

  constructor(locations: number) {
    this.calls = new Float64Array(locations);
    this.serverShares = new Float64Array(locations);
    this.evenBefore = new Float64Array(locations);
  }

  count(location: number): void {
    this.calls[location]++;
    this.allCalls++;
  }

  /** The calls that a location would have got so far, if all servers got equally many. */
  evenCalls(location: number): number {
    return this.evenBefore[location] + this.serverShares[location] * (this.allCalls - this.allBefore);
  }

  setServerShares(shareIn: (location: number) => number): void {
    for (const location of this.calls.keys()) {
      this.evenBefore[location] = this.evenCalls(location);
      this.serverShares[location] = shareIn(location);
    }
    this.allBefore = this.allCalls;
  }
}
