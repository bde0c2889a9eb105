/** Neighbouring values that share one fitted value. */
interface Pool {
  mean: number;
  count: number;
}

/** The sequence that never falls and is nearest to the values, by least squares (isotonic regression, by pooling adjacent violators). */
export function isotonicFit(values: readonly number[]): number[] {
  const pools: Pool[] = [];
  for (const value of values) {
    const pool = { mean: value, count: 1 };
    for (let last = pools.at(-1); last && last.mean > pool.mean; last = pools.at(-1)) {
      pool.count += last.count;
      pool.mean += ((last.mean - pool.mean) * last.count) / pool.count;
      pools.pop();
    }
    pools.push(pool);
  }
  return pools.flatMap(({ mean, count }) => new Array<number>(count).fill(mean));
}
