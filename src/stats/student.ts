import { logGamma } from "../kernel/special-functions.ts";

/** Quantiles by p and df: a verdict asks for the same few hundreds of times. */
const quantiles = new Map<string, number>();

/** Quantile of Student's t with `df` degrees of freedom (any df > 0). Right to about 12 digits. */
export function tQuantile(p: number, df: number): number {
  if (!(p > 0 && p < 1) || !(df > 0)) throw new RangeError(`no t quantile at ${p} with ${df} degrees`);
  return quantiles.getOrInsertComputed(`${p}/${df}`, () => bisectedQuantile(p, df));
}

/** Bisects the distribution function, which is a regularised incomplete beta function. */
function bisectedQuantile(p: number, df: number): number {
  if (p === 0.5) return 0;
  if (p < 0.5) return -bisectedQuantile(1 - p, df);
  let low = 0;
  let high = 2;
  while (tUpperTail(high, df) > 1 - p) high *= 2;
  for (let i = 0; i < 200; i++) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) break;
    if (tUpperTail(middle, df) > 1 - p) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** The two-sided p-value of Student's t with `df` degrees of freedom. */
export function tBeyond(t: number, df: number): number {
  return Number.isFinite(t) ? Math.min(1, 2 * tUpperTail(Math.abs(t), df)) : 0;
}

/** P(T > t) for t >= 0. */
function tUpperTail(t: number, df: number): number {
  return incompleteBeta(df / (df + t * t), df / 2, 0.5) / 2;
}

/** Regularised incomplete beta function I_x(a, b) by its continued fraction (modified Lentz). */
function incompleteBeta(x: number, a: number, b: number): number {
  if (x <= 0) return 0;
  if (x >= 1) return 1;
  if (x > (a + 1) / (a + b + 2)) return 1 - incompleteBeta(1 - x, b, a);
  const front = Math.exp(logGamma(a + b) - logGamma(a) - logGamma(b) + a * Math.log(x) + b * Math.log1p(-x));
  let c = 1;
  let d = 1 / (1 - ((a + b) * x) / (a + 1));
  let h = d;
  for (let m = 1; m < 1000; m++) {
    const even = (m * (b - m) * x) / ((a + 2 * m - 1) * (a + 2 * m));
    d = 1 / (1 + even * d);
    c = 1 + even / c;
    h *= d * c;
    const odd = (-(a + m) * (a + b + m) * x) / ((a + 2 * m) * (a + 2 * m + 1));
    d = 1 / (1 + odd * d);
    c = 1 + odd / c;
    h *= d * c;
    if (Math.abs(d * c - 1) < 1e-15) break;
  }
  return (front * h) / a;
}
