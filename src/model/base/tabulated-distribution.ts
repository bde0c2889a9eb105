import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";

/**
 * Number of bins in the table, and of bins at each end that use the exact distribution, because its quantile function is steep
 * there.
 */
const BINS = 1024;
const EXACT_BINS = 8;
/** A bin whose ends differ by more than this factor is exact, too. It may span the gap between the parts of a mixture. */
const RISE_MAX = 1.25;

/**
 * A distribution drawn from a table of its quantiles, for the legs of a database, which are drawn 10^8 times in a run.
 *
 * It uses one uniform number for a draw, like the exact distribution, so random streams stay in step. It interpolates between
 * 1,024 points and is exact in the outer 8 bins at each end. For a lognormal with p99 = 4 medians a draw is within 0.05 % and
 * the mean within 0.002 %. Share one table among all users of a distribution: it takes 8 KiB.
 */
export class TabulatedDistribution implements Distribution {
  readonly mean: number;
  private readonly exact: Distribution;
  private readonly quantiles = new Float64Array(BINS + 1);

  constructor(exact: Distribution) {
    this.exact = exact;
    this.mean = exact.mean;
    for (let bin = EXACT_BINS; bin <= BINS - EXACT_BINS; bin++) {
      this.quantiles[bin] = exact.quantile(bin / BINS);
    }
  }

  sample(stream: RandomStream): number {
    return this.quantile(stream.uniform());
  }

  quantile(p: number): number {
    const x = p * BINS;
    const bin = Math.floor(x);
    if (bin < EXACT_BINS || bin >= BINS - EXACT_BINS) return +this.exact.quantile(p);
    const below = this.quantiles[bin];
    const above = this.quantiles[bin + 1];
    return above > RISE_MAX * below ? +this.exact.quantile(p) : below + (x - bin) * (above - below);
  }

  cdf(x: number): number {
    return this.exact.cdf(x);
  }
}
