import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";

/**
 * Number of cells in the table, and of cells at each end that use the exact distribution, because its quantile function is steep
 * there.
 */
const CELLS = 1024;
const EXACT_CELLS = 8;

/**
 * A distribution drawn from a table of its quantiles, for the legs of a database, which are drawn 10^8 times in a run.
 *
 * It uses one uniform number for a draw, like the exact distribution, so random streams stay in step. It interpolates between
 * 1,024 points and is exact in the outer 8 cells at each end. For a lognormal with p99 = 4 medians a draw is within 0.05 % and
 * the mean within 0.002 %. Share one table among all users of a distribution: it takes 8 KiB.
 */
export class TabulatedLaw implements Distribution {
  readonly mean: number;
  private readonly law: Distribution;
  private readonly quantiles = new Float64Array(CELLS + 1);

  constructor(law: Distribution) {
    this.law = law;
    this.mean = law.mean;
    for (let cell = EXACT_CELLS; cell <= CELLS - EXACT_CELLS; cell++) {
      this.quantiles[cell] = law.quantile(cell / CELLS);
    }
  }

  sample(stream: RandomStream): number {
    return this.quantile(stream.uniform());
  }

  quantile(p: number): number {
    const x = p * CELLS;
    const cell = Math.floor(x);
    if (cell < EXACT_CELLS || cell >= CELLS - EXACT_CELLS) return +this.law.quantile(p);
    const below = this.quantiles[cell];
    return below + (x - cell) * (this.quantiles[cell + 1] - below);
  }

  cdf(x: number): number {
    return this.law.cdf(x);
  }
}
