import { range } from "d3-array";
import { NO_LIMIT, type Unit } from "../../../../scenario/units/unit.ts";
import { amountOf } from "./typed-values.ts";

const decades = (from: number, to: number, digits: readonly number[]): number[] =>
  range(from, to).flatMap((power) => digits.map((digit) => Number(`${digit}e${power}`)));

const FINE = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];
const COUNTS = [...range(20), ...decades(1, 13, FINE).filter((count) => count >= 20)];
const SECONDS = [1, 2, 3, 5, 10, 20, 30, 45, 60, 120, 180, 300, 600, 1800, 3600];

/** The round values that the buttons of a field go through, by the first word of its unit. */
const ROUND: Readonly<Record<string, readonly number[]>> = {
  duration: [0, ...decades(-1, 3, [1, 2, 3, 5]), ...SECONDS.map((seconds) => 1000 * seconds)],
  share: [0, 0.001, 0.01, 0.05, ...decades(-1, 0, range(1, 10)), 0.95, 0.98, 0.99, 0.995, 0.999, 0.9999, 1],
  factor: decades(-1, 4, FINE),
};

/** The next round values below and above a value. A field without a number, or a time of zero, begins with `first`. */
export function stepsFrom(
  text: string,
  unit: Unit<number>,
  first: string,
): { less?: string | undefined; more?: string | undefined } {
  const amount = amountOf(text, unit);
  if (amount === undefined || amount === NO_LIMIT) return { less: first, more: first };
  if (amount === 0 && unit.name.startsWith("duration")) return { more: first };
  const round = ROUND[unit.name.split(" ")[0] ?? ""] ?? COUNTS;
  const [less, more] = [round.findLast((value) => value < amount), round.find((value) => value > amount)].map(
    (value) => (value === undefined ? undefined : unit.print(value)),
  );
  return { less, more };
}
