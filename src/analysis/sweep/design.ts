import { openStream, type RandomStream } from "../../kernel/random.ts";
import { type Axis, gapOf, stepCount, valueCount, valuesOf } from "./axis.ts";

/** How the values of several axes are combined: all combinations, the n-th values of all axes, or a number of random points. */
export type Design = { kind: "grid" } | { kind: "list" } | { kind: "random"; points: number; seed: string };

/** One value for each axis, in their order, as --set takes them. */
export type PointValues = readonly string[];

/** More points than this are probably a mistake. */
const POINTS_MAX = 100_000;

/**
 * The points of a sweep. Random ones are a Latin hypercube (McKay, Beckman, Conover 1979): each axis is cut into as
 * many strata as there are points, and each stratum is used once. Duplicate points are left out.
 *
 * @throws RangeError if there are too many points, or if lists have unequal lengths
 */
export function pointsOf(axes: readonly Axis[], design: Design): PointValues[] {
  const sizes = axes.map(valueCount);
  switch (design.kind) {
    case "grid": {
      refuseMany(sizes.reduce((product, size) => product * size, 1));
      return unique(grid(axes.map(valuesOf)));
    }
    case "list": {
      const [length = 0] = sizes;
      const other = axes[sizes.findIndex((size) => size !== length)];
      if (other !== undefined)
        throw new RangeError(`a list needs the same number of values for each key: ${lengths(axes, sizes)}`);
      refuseMany(length);
      const columns = axes.map(valuesOf);
      return unique(Array.from({ length }, (_, i) => columns.map((column) => column[i] ?? "")));
    }
    case "random": {
      const { points, seed } = design;
      refuseMany(points);
      const columns = axes.map((axis) => strata(axis, points, openStream(seed, `sweep/${axis.path}`)));
      return unique(Array.from({ length: points }, (_, i) => columns.map((column) => column[i] ?? "")));
    }
  }
}

function refuseMany(points: number): void {
  if (points > POINTS_MAX) throw new RangeError(`${points} points are too many, at most ${POINTS_MAX}`);
}

/** The first axis changes slowest, as in nested loops. */
function grid(columns: readonly (readonly string[])[]): string[][] {
  const none: string[][] = [[]];
  return columns.reduce(
    (rows, column) => rows.flatMap((row) => column.map((value) => [...row, value])),
    none,
  );
}

function lengths(axes: readonly Axis[], sizes: readonly number[]): string {
  return axes.map(({ path }, i) => `${path} has ${sizes[i]}`).join(", ");
}

/** A value from each of `points` equal strata of an axis, in random order. */
function strata({ items }: Axis, points: number, stream: RandomStream): string[] {
  const order = Array.from({ length: points }, (_, i) => i);
  for (let i = points - 1; i > 0; i--) {
    const j = Math.floor(stream.uniform() * (i + 1));
    [order[i], order[j]] = [order[j] as number, order[i] as number];
  }
  return order.map((stratum) => {
    const at = ((stratum + stream.uniform()) / points) * items.length;
    const item = items[Math.min(items.length - 1, Math.floor(at))] as Axis["items"][number];
    if (typeof item === "string") return item;
    const { low, high, step, whole, text } = item;
    const share = at - Math.floor(at);
    if (step === undefined && !whole) return text(low + share * (high - low));
    const count = stepCount(item);
    return text(low + Math.min(count - 1, Math.floor(share * count)) * gapOf(item));
  });
}

function unique(points: readonly string[][]): string[][] {
  return [...new Map(points.map((point) => [JSON.stringify(point), point])).values()];
}
