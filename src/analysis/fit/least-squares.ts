import { greatest, sum } from "d3-array";
import { tQuantile } from "../../stats/student.ts";

/** A measured value, and the quantities whose weighted sum explains it. */
export interface Point {
  readonly value: number;
  readonly of: readonly number[];
  /** Variance of the value by chance and rounding. */
  readonly variance: number;
}

/** The weight of each quantity. */
type Weights = readonly number[];

const CONFIDENCE = 0.99;
/** The given variances are worth as much as those measured with this number of further points. */
const KNOWN = 10;
/** Number of times that the distance to the end of a range is halved. */
const HALVINGS = 20;
/** Keeps the equations solvable if two quantities always change together. */
const TINY = 1e-9;

/**
 * Weighted least squares with weights from 0 to `most`: for each quantity, the explanations with its lowest and with its highest weight
 * that explain the points with a confidence of 99 %. The other weights are then the best ones.
 */
export function explanations(points: readonly Point[], most: Weights): [least: Weights, most: Weights][] {
  const count = most.length;
  const degrees = KNOWN + Math.max(0, points.length - count);
  const product = (a: (point: Point) => number, b: (point: Point) => number) =>
    sum(points, (point) => (a(point) * b(point)) / point.variance);
  const numbers = Array.from({ length: count }, (_, i) => i);
  const nth = numbers.map((i) => (point: Point) => point.of[i] ?? 0);
  const measured = ({ value }: Point) => value;
  const squares = nth.map((a, i) => nth.map((b, j) => product(a, b) * (i === j ? 1 + TINY : 1)));
  const wanted = nth.map((a) => product(a, measured));
  const errorOf = (weights: Weights) =>
    product(measured, measured) +
    sum(numbers, (i) => {
      const own = sum(numbers, (j) => (squares[i]?.[j] ?? 0) * (weights[j] ?? 0));
      return (weights[i] ?? 0) * (own - 2 * (wanted[i] ?? 0));
    });

  /** The best weights if some are given. The weight that passes its bound furthest is set to this bound, until none does. */
  const bestWeights = (given: ReadonlyMap<number, number>): Weights => {
    const weights = solved(squares, wanted, given);
    const passing = numbers.flatMap((i) => {
      const weight = weights[i] ?? 0;
      const bound = Math.min(Math.max(weight, 0), most[i] ?? 0);
      const by = Math.abs(weight - bound) * Math.sqrt(squares[i]?.[i] ?? 0);
      return given.has(i) || by === 0 ? [] : [{ i, bound, by }];
    });
    const worst = greatest(passing, ({ by }) => by);
    return worst === undefined ? weights : bestWeights(new Map([...given, [worst.i, worst.bound]]));
  };

  const best = bestWeights(new Map());
  // If the points are further from the curve than chance allows, they vary for other reasons, too.
  const scale = Math.max(1, (KNOWN + errorOf(best)) / degrees);
  const limit = errorOf(best) + scale * tQuantile((1 + CONFIDENCE) / 2, degrees) ** 2;
  return numbers.map((i) => {
    const at = (weight: number) => bestWeights(new Map([[i, weight]]));
    const isExplained = (weight: number) => errorOf(at(weight)) <= limit;
    // Far above this weight, the quantity alone would explain more than all values.
    const beyond = Math.min(
      most[i] ?? 0,
      2 * Math.sqrt(product(measured, measured) / (squares[i]?.[i] || 1)),
    );
    return [
      at(furthestValid(best[i] ?? 0, 0, isExplained)),
      at(furthestValid(best[i] ?? 0, beyond, isExplained)),
    ];
  });
}

/** The number closest to `to` that still holds; `from` does. */
function furthestValid(from: number, to: number, holds: (at: number) => boolean): number {
  if (holds(to)) return to;
  let known = from;
  let beyond = to;
  for (let i = 0; i < HALVINGS; i++) {
    const middle = (known + beyond) / 2;
    if (holds(middle)) known = middle;
    else beyond = middle;
  }
  return known;
}

/** Solves symmetric linear equations by elimination, in which some unknowns are given. */
function solved(
  squares: readonly (readonly number[])[],
  wanted: readonly number[],
  given: ReadonlyMap<number, number>,
): Weights {
  const free = wanted.map((_, i) => i).filter((i) => !given.has(i));
  const rows = free.map((i) => {
    const known = sum(given, ([j, weight]) => (squares[i]?.[j] ?? 0) * weight);
    return [...free.map((j) => squares[i]?.[j] ?? 0), (wanted[i] ?? 0) - known];
  });
  rows.forEach((pivot, i) => {
    for (const row of rows) {
      const factor = row === pivot ? 0 : (row[i] ?? 0) / (pivot[i] || 1);
      if (factor !== 0)
        for (let j = i; j < row.length; j++) row[j] = (row[j] ?? 0) - factor * (pivot[j] ?? 0);
    }
  });
  return wanted.map((_, i) => {
    const row = rows[free.indexOf(i)] ?? [];
    return given.get(i) ?? (row.at(-1) ?? 0) / (row[free.indexOf(i)] || 1);
  });
}
