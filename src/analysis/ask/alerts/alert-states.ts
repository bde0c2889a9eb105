/** When an alert was pending and firing [s]. */
export interface AlertStates {
  readonly pending: readonly number[];
  readonly firing: readonly number[];
}

/** Joins the evaluations at which an alert was in a state: the first and the last of each period. */
export function periodsOf(times: readonly number[], evaluatedS: number): [fromS: number, toS: number][] {
  const periods: [number, number][] = [];
  for (const second of times) {
    const last = periods.at(-1);
    if (last !== undefined && second - last[1] <= evaluatedS) last[1] = second;
    else periods.push([second, second]);
  }
  return periods;
}
