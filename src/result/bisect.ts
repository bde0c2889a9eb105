/**
 * Narrows the range between a value at which a condition fails and one at which it holds, and returns the end at which it holds.
 * It stops after `halvings` steps, or when the ends are at most `precision` apart.
 */
export function bisect(
  ends: { readonly fails: number; readonly holds: number },
  condition: (value: number) => boolean,
  { precision = 0, halvings = Number.POSITIVE_INFINITY },
): number {
  let { fails, holds } = ends;
  for (let i = 0; i < halvings && Math.abs(holds - fails) > precision; i++) {
    const middle = (fails + holds) / 2;
    if (condition(middle)) holds = middle;
    else fails = middle;
  }
  return holds;
}
