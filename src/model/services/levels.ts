/** Numbers that go up and down, such as threads taken, and their integrals over time. */
export class Gauges {
  readonly value: Float64Array;
  /** `value` x now minus this is the integral, so a change costs one addition. */
  private readonly offset: Float64Array;
  /** Factor on each integral. */
  readonly factor: Float64Array;
  private readonly addedMs: Float64Array;

  constructor(count: number) {
    this.value = new Float64Array(count);
    this.factor = new Float64Array(count).fill(1);
    this.offset = new Float64Array(count);
    this.addedMs = new Float64Array(count);
  }

  change(at: number, by: number, nowMs: number): void {
    this.value[at] = this.value[at] + by;
    this.offset[at] = this.offset[at] + by * nowMs;
  }

  /** Adds to an integral whose gauge is measured elsewhere [ms]. */
  add(at: number, ms: number): void {
    this.addedMs[at] = this.addedMs[at] + ms;
  }

  /** The integral from the start until now [ms]. */
  sumMs(at: number, nowMs: number): number {
    return this.addedMs[at] + this.factor[at] * this.unweightedMs(at, nowMs);
  }

  /** The integral of the gauge's own value [ms]. */
  unweightedMs(at: number, nowMs: number): number {
    return this.value[at] * nowMs - this.offset[at];
  }
}
