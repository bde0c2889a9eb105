/** Names of members that hold simulated times: atMs, fromMs, rightAgainAtMs ... */
const MOMENT = /(?:^at|At|^from|^to|^until|^ended)Ms$/;

/** Significant digits, far more than any estimate's precision. */
const DIGITS = 6;

/**
 * Rounds a number of a result. Integers stay as they are. Times keep three decimals (1 us), because six digits would shift midnight by a second.
 * Other numbers keep six significant digits, and at least whole units, so that large sums still add up.
 *
 * @param name the member's name, which identifies times
 */
export function roundFigure(figure: number, name: string): number {
  // Negative zero would not survive writing and reading.
  if (Number.isInteger(figure)) return figure === 0 ? 0 : figure;
  const rounded = MOMENT.test(name)
    ? Number(figure.toFixed(3))
    : Math.abs(figure) >= 10 ** (DIGITS - 1)
      ? Math.round(figure)
      : Number(figure.toPrecision(DIGITS));
  return rounded === 0 ? 0 : rounded;
}
