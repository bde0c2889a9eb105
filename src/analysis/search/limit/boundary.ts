interface SearchSteps {
  /** Values to try, from 1 upwards and downwards, until the outcome changes. */
  readonly up: readonly number[];
  readonly down: readonly number[];
  /** The search ends when the two values at the limit differ by at most this factor. */
  readonly close: number;
}

/** The largest value that passes, and the smallest that does not; null if none was found. */
export interface Boundary {
  readonly holds: number | null;
  readonly fails: number | null;
}

/**
 * Finds the largest value that passes, with one run for each value: away from 1 until the outcome changes, then by bisection.
 *
 * @param own whether value 1 passes
 */
export async function findBoundary(
  own: boolean,
  isHeld: (x: number) => Promise<boolean>,
  { up, down, close }: SearchSteps,
): Promise<Boundary> {
  let holds = own ? 1 : null;
  let fails = own ? null : 1;
  for (const x of own ? up : down) {
    if (await isHeld(x)) holds = x;
    else fails = x;
    if (holds !== null && fails !== null) break;
  }
  return holds === null || fails === null ? { holds, fails } : halve({ holds, fails }, close, isHeld);
}

/** Bisects between a value that passes and a larger one that does not, until they differ by at most this factor. */
export async function halve(
  { holds, fails }: { readonly holds: number; readonly fails: number },
  close: number,
  isHeld: (x: number) => Promise<boolean>,
): Promise<{ holds: number; fails: number }> {
  if (fails / holds <= close) return { holds, fails };
  const between = Math.sqrt(holds * fails);
  return halve(
    (await isHeld(between)) ? { holds: between, fails } : { holds, fails: between },
    close,
    isHeld,
  );
}

/** Rounds to two significant digits, because a search knows no limit more exactly. */
export const twoDigits = (value: number): number => Number(value.toPrecision(2));
