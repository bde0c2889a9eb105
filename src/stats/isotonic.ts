/** Neighbouring values that share one fitted value. */
interface Pool {
  mean: number;
  weight: number;
  count: number;
}

/**
 * The sequence that never falls and is nearest to the values, by least squares (isotonic regression, by pooling adjacent violators).
 *
 * @param weights a positive weight for each value; default: 1
 */
export function isotonicFit(values: readonly number[], weights: readonly number[] = []): number[] {
  const pools: Pool[] = [];
  for (const [i, value] of values.entries()) {
    const pool = { mean: value, weight: weights[i] ?? 1, count: 1 };
    for (let last = pools.at(-1); last && last.mean > pool.mean; last = pools.at(-1)) {
      pool.weight += last.weight;
      pool.mean += ((last.mean - pool.mean) * last.weight) / pool.weight;
      pool.count += last.count;
      pools.pop();
    }
    pools.push(pool);
  }
  return pools.flatMap(({ mean, count }) => new Array<number>(count).fill(mean));
}
