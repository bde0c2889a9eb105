import { greatestIndex } from "d3-array";
import { bisect } from "../../result/bisect.ts";
import type { MeasuredRate } from "./measured-traffic.ts";

/** Maximum number of measured rates of one kind of traffic. They are part of the scenario, and of each result. */
const STRETCHES_MAX = 10_000;
/** Number of steps in the search for the largest difference to merge. After them, only rounding is left. */
const HALVINGS = 50;

/**
 * Merges rates of traffic until at most 10,000 are left, with the same total. Neighbours that differ least are merged first, so quiet
 * times become coarser before busy times. The highest rate stays alone.
 */
export function mergeRates(traffic: readonly MeasuredRate[]): readonly MeasuredRate[] {
  if (traffic.length <= STRETCHES_MAX) return traffic;
  const whole = withoutHoles(traffic);
  const peak = greatestIndex(whole, ({ rate }) => rate) ?? 0;
  const areFewLeft = (difference: number) => endsWithin(whole, difference, peak).length <= STRETCHES_MAX;
  const difference = bisect({ fails: 0, holds: whole[peak]?.rate ?? 0 }, areFewLeft, { halvings: HALVINGS });
  let first = 0;
  return endsWithin(whole, difference, peak).flatMap((end) => {
    const group = whole.slice(first, end);
    first = end;
    return mergeGroup(group);
  });
}

/** Adds a rate of 0 wherever two periods do not touch. */
function withoutHoles(traffic: readonly MeasuredRate[]): MeasuredRate[] {
  return traffic.flatMap((current, i) => {
    const before = traffic[i - 1]?.to ?? current.from;
    return current.from > before ? [{ from: before, to: current.from, rate: 0 }, current] : [current];
  });
}

/** Ends of the groups of neighbours whose rates differ by at most `difference`. */
function endsWithin(traffic: readonly MeasuredRate[], difference: number, peak: number): number[] {
  const ends: number[] = [];
  let least = Number.POSITIVE_INFINITY;
  let most = Number.NEGATIVE_INFINITY;
  for (let i = 0; i < traffic.length; i++) {
    const rate = (traffic[i] as MeasuredRate).rate;
    [least, most] = [Math.min(least, rate), Math.max(most, rate)];
    if (i > 0 && (most - least > difference || i === peak || i === peak + 1)) {
      ends.push(i);
      [least, most] = [rate, rate];
    }
  }
  return [...ends, traffic.length];
}

function mergeGroup(group: readonly MeasuredRate[]): MeasuredRate[] {
  const from = group[0]?.from ?? 0;
  const to = group.at(-1)?.to ?? 0;
  const requests = group.reduce((sum, part) => sum + part.rate * (part.to - part.from), 0);
  // A single rate stays exactly as it was measured.
  if (group.length === 1) return requests === 0 ? [] : [...group];
  return requests === 0 ? [] : [{ from, to, rate: requests / (to - from) }];
}
