/**
 * Distributes whole objects by shares that add up to 1. Each share gets its rounded number, and at least `least`.
 * Surplus objects are taken from the shares that are furthest above their exact number.
 */
export function distributeByShares(count: number, shares: readonly number[], least = 1): number[] {
  let sum = 0;
  let before = 0;
  const own = shares.map((share) => {
    sum += share;
    const upTo = Math.round(count * sum);
    const mine = upTo - before;
    before = upTo;
    return share > 0 ? Math.max(least, mine) : 0;
  });
  const ownOf = (i: number) => own[i] ?? 0;
  const beyond = (i: number) =>
    ownOf(i) > least ? ownOf(i) - count * (shares[i] ?? 0) : Number.NEGATIVE_INFINITY;
  for (let more = own.reduce((total, mine) => total + mine, 0) - count; more > 0; more--) {
    const most = shares.reduce((best, _, i) => (beyond(i) > beyond(best) ? i : best), 0);
    if (ownOf(most) > least) own[most] = ownOf(most) - 1;
  }
  return own;
}
