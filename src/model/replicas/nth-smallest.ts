/** The n-th smallest value, n >= 1. It sorts in place (a handful of values). */
export function nthSmallest(values: Float64Array, n: number): number {
  for (let i = 1; i < values.length; i++) {
    const value = values[i];
    let j = i;
    while (j > 0 && values[j - 1] > value) {
      values[j] = values[j - 1];
      j--;
    }
    values[j] = value;
  }
  return values[n - 1];
}
