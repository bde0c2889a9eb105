/** What a statistic is of all but one, each left out in turn. */
export function withoutEach<T>(all: readonly T[], statistic: (values: readonly T[]) => number): number[] {
  return all.map((_, left) => statistic(all.filter((_, i) => i !== left)));
}
