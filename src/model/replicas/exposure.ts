import { range } from "d3-array";

/** Number of writes before a failure that show how long a write is on its way. */
export const LAST_WRITES = 20;

/**
 * The longest time for which one of the last writes was acknowledged, but on no replica that survives a failure [ms]. The failure would have
 * lost the write in that time. Writes that it did lose are left out.
 *
 * @param count number of writes so far, which are numbered from 0
 */
export function exposureMs(
  count: number,
  survivors: readonly number[],
  ackMs: (write: number) => number,
  arrivalMs: (write: number, replica: number) => number,
): number {
  const exposures = range(Math.max(0, count - LAST_WRITES), count).map(
    (write) => Math.min(...survivors.map((replica) => arrivalMs(write, replica))) - ackMs(write),
  );
  return Math.max(0, ...exposures.filter(Number.isFinite));
}
