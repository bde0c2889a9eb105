import type { AirPath } from "../base/numbers.ts";
import type { AccessType } from "./access-type.ts";

/**
 * An air path is (access type) x HALF_MAX_MS + half a round trip time [ms]. That half must be below HALF_MAX_MS, which is
 * 17 minutes.
 */
const HALF_MAX_MS = 2 ** 20;
const TYPES_PER_MS = 1 / HALF_MAX_MS;

/** The access type of an air path, an index of `ACCESS_TYPES`. */
export function accessOf(airPath: AirPath): number {
  return (airPath * TYPES_PER_MS) | 0;
}

/** The air path with this access type and round trip time, which is limited to 35 minutes. */
export function airPathOf(type: number, rttMs: number): AirPath {
  return type * HALF_MAX_MS + Math.min(rttMs / 2, HALF_MAX_MS - 1);
}

/** Half of an air path's round trip time [ms]. */
export function halfMsOf(airPath: AirPath): number {
  return airPath - accessOf(airPath) * HALF_MAX_MS;
}

/** Number of equal parts of [0, 1) in the guide table. */
const PARTS = 256;

/**
 * Draws air paths for messages with the given shares of access types. Each type has an interval of [0, 1) as long as its
 * share. A guide table holds the type at the start of each part (Chen and Asau 1974).
 */
export class AirPathMix {
  private readonly access: readonly AccessType[];
  /** Start and end of each type's interval, and 1 / its length. */
  private readonly from: Float64Array;
  private readonly upTo: Float64Array;
  private readonly inverse: Float64Array;
  private readonly guide = new Uint8Array(PARTS);

  /** @throws RangeError if a weight is below 0, or all weights are 0 */
  constructor(weights: readonly number[], access: readonly AccessType[], name: string) {
    const sum = weights.reduce((total, weight) => total + weight, 0);
    if (!(sum > 0) || weights.some((weight) => !(weight >= 0))) {
      throw new RangeError(`${name}: the shares of access types must be at least 0, and one of them above 0`);
    }
    this.access = access;
    let upTo = 0;
    this.upTo = Float64Array.from(weights, (weight) => (upTo += weight / sum));
    // Rounding may end the interval of the last type too early.
    this.upTo.fill(
      1,
      weights.findLastIndex((weight) => weight > 0),
    );
    this.from = this.upTo.map((_, type) => (type === 0 ? 0 : this.upTo[type - 1]));
    this.inverse = this.upTo.map((end, type) => 1 / (end - this.from[type]));
    for (let part = 0; part < PARTS; part++)
      this.guide[part] = this.upTo.findIndex((end) => part / PARTS < end);
  }

  /** The air path for a uniform draw. */
  airPathAt(draw: number): AirPath {
    let type = this.guide[(draw * PARTS) | 0];
    while (draw >= this.upTo[type]) type++;
    // The position of the draw within the type's interval is uniform again, and selects the round trip.
    const p = (draw - this.from[type]) * this.inverse[type];
    return airPathOf(type, this.access[type].rttMs(p));
  }
}
