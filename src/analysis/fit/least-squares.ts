import { greatest, range, sum } from "d3-array";
import { bisect } from "../../result/bisect.ts";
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

/** The normal equations of least squares, `matrix × weights = rightSide`. All sums are over the points, each divided by its variance. */
interface Equations {
  /** The sum of quantity i × quantity j. */
  readonly matrix: (i: number, j: number) => number;
  /** The sum of quantity i × value. */
  readonly rightSide: readonly number[];
  /** The sum of value × value. */
  readonly squaredValues: number;
}

/** Weights that are not free to change, by the index of their quantity. */
type FixedWeights = ReadonlyMap<number, number>;

const CONFIDENCE = 0.99;
/** The given variances are worth as much as those measured with this number of further points. */
const PRIOR_POINTS = 10;
const BISECTIONS = 20;
/** The diagonal is raised by this share, which keeps the equations solvable if two quantities always change together. */
const RIDGE = 1e-9;

/**
 * Finds the range of each weight that explains the points with a confidence of 99 %, by least squares with weights from 0 to `maxWeights`.
 * Starting from the best fit, it moves one weight down, and then up, until the error is too large. The other weights are fitted again at
 * each step (a profile likelihood).
 *
 * @returns for each quantity, all weights at the lower and at the upper end of its range
 */
export function explanations(
  points: readonly Point[],
  maxWeights: Weights,
): [least: Weights, most: Weights][] {
  const equations = normalEquations(points, maxWeights.length);
  const bestFit = boundedFit(equations, maxWeights, new Map());
  const errorMax = acceptableError(squaredError(equations, bestFit), points.length - maxWeights.length);

  return maxWeights.map((maxWeight, i) => {
    const fitWith = (weight: number) => boundedFit(equations, maxWeights, new Map([[i, weight]]));
    const isAcceptable = (weight: number) => squaredError(equations, fitWith(weight)) <= errorMax;
    // At this weight, the quantity alone would explain far more than all values.
    const excessiveWeight = 2 * Math.sqrt(equations.squaredValues / (equations.matrix(i, i) || 1));
    const bestWeight = bestFit[i] ?? 0;
    const lowestWeight = furthestAcceptable(bestWeight, 0, isAcceptable);
    const highestWeight = furthestAcceptable(bestWeight, Math.min(maxWeight, excessiveWeight), isAcceptable);
    return [fitWith(lowestWeight), fitWith(highestWeight)];
  });
}

function normalEquations(points: readonly Point[], quantityCount: number): Equations {
  const sumOver = (term: (point: Point) => number) => sum(points, (point) => term(point) / point.variance);
  const quantity = (point: Point, i: number) => point.of[i] ?? 0;
  const indices = range(quantityCount);
  const cellAt = (i: number, j: number) => {
    const cell = sumOver((point) => quantity(point, i) * quantity(point, j));
    return i === j ? cell * (1 + RIDGE) : cell;
  };
  const cells = indices.map((i) => indices.map((j) => cellAt(i, j)));
  return {
    matrix: (i, j) => cells[i]?.[j] ?? 0,
    rightSide: indices.map((i) => sumOver((point) => quantity(point, i) * point.value)),
    squaredValues: sumOver(({ value }) => value * value),
  };
}

/** The sum of (value − weighted quantities)² / variance over all points, multiplied out so that it needs only the equations. */
function squaredError({ matrix, rightSide, squaredValues }: Equations, weights: Weights): number {
  const terms = weights.map((weight, i) => {
    const leftSide = sum(weights, (otherWeight, j) => matrix(i, j) * otherWeight);
    return weight * (leftSide - 2 * (rightSide[i] ?? 0));
  });
  return squaredValues + sum(terms);
}

/** The largest error within the confidence interval. `sparePoints` is the number of points less the number of weights. */
function acceptableError(bestError: number, sparePoints: number): number {
  const degreesOfFreedom = PRIOR_POINTS + Math.max(0, sparePoints);
  // If the points are further from the best fit than chance allows, they vary for other reasons, too.
  const varianceFactor = Math.max(1, (PRIOR_POINTS + bestError) / degreesOfFreedom);
  return bestError + varianceFactor * tQuantile((1 + CONFIDENCE) / 2, degreesOfFreedom) ** 2;
}

/** The best weights within their bounds. The weight that is furthest outside is fixed at its bound, until all are inside. */
function boundedFit(equations: Equations, maxWeights: Weights, fixed: FixedWeights): Weights {
  const weights = solve(equations, fixed);
  const distances = weights.map((weight, index) => {
    const bound = Math.min(Math.max(weight, 0), maxWeights[index] ?? 0);
    // Scaled by the size of the quantity, so that different weights can be compared.
    const excess = Math.abs(weight - bound) * Math.sqrt(equations.matrix(index, index));
    return { index, bound, excess };
  });
  const outside = distances.filter(({ index, excess }) => !fixed.has(index) && excess !== 0);
  const furthest = greatest(outside, ({ excess }) => excess);
  if (furthest === undefined) return weights;
  return boundedFit(equations, maxWeights, new Map(fixed).set(furthest.index, furthest.bound));
}

/** Solves the equations for the weights that are not fixed. */
function solve({ matrix, rightSide }: Equations, fixed: FixedWeights): Weights {
  const indices = range(rightSide.length);
  const freeIndices = indices.filter((i) => !fixed.has(i));
  const rows = freeIndices.map((i) => {
    const fixedTerms = sum(fixed, ([j, weight]) => matrix(i, j) * weight);
    return [...freeIndices.map((j) => matrix(i, j)), (rightSide[i] ?? 0) - fixedTerms];
  });
  const freeWeights = gaussJordan(rows);
  return indices.map((i) => fixed.get(i) ?? freeWeights[freeIndices.indexOf(i)] ?? 0);
}

/** Solves linear equations by elimination, which overwrites the rows. Each row has its coefficients, and then its right side. */
function gaussJordan(rows: readonly number[][]): number[] {
  for (const [i, pivotRow] of rows.entries()) {
    for (const row of rows) {
      if (row === pivotRow) continue;
      const factor = (row[i] ?? 0) / (pivotRow[i] || 1);
      if (factor === 0) continue;
      for (let j = i; j < row.length; j++) row[j] = (row[j] ?? 0) - factor * (pivotRow[j] ?? 0);
    }
  }
  return rows.map((row, i) => (row.at(-1) ?? 0) / (row[i] || 1));
}

/** The acceptable number that is closest to `target`, by bisection. `start` is acceptable. */
function furthestAcceptable(start: number, target: number, isAcceptable: (value: number) => boolean): number {
  if (isAcceptable(target)) return target;
  return bisect({ fails: target, holds: start }, isAcceptable, { halvings: BISECTIONS });
}
