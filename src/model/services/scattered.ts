/**
 * A pseudo-random number below 2^32 for each whole number, by the finalizer of MurmurHash3. User numbers are consecutive: a weaker
 * hash would call each shard at regular intervals, without queues.
 */
export function scattered(number: number): number {
  const once = Math.imul(number ^ (number >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return (twice ^ (twice >>> 16)) >>> 0;
}

/**
 * Identifies a call by its caller's own call and by the place in the caller's work, below 2^31. A retry has the number of the first
 * attempt, so that sets recognise what they have done before.
 */
export const callNumber = (callersCall: number, place: number): number =>
  scattered(Math.imul(callersCall, 31) + place + 1) >>> 1;

/**
 * A number from 0 to below 1 that decides whether a request needs a part of the work. All attempts of the request get the same number,
 * in any region and set.
 *
 * @param salt of the run's seed
 * @param call the `callNumber` of the part's place
 */
export const drawOfRequest = (salt: number, user: number, step: number, call: number): number =>
  scattered(scattered(scattered(user ^ salt) + step) ^ call) / 2 ** 32;
