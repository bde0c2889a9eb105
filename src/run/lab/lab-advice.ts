import type { LabSource } from "../../model/lab/lab-source.ts";
import type { ResponseBlocks } from "../../model/lab/passage.ts";
import type { LabAdvice, LabEstimate } from "../../result/lab/lab-result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { mser5 } from "../../stats/mser.ts";

/** The precision that advice on a run's length aims at: half of the 95 % interval, as a share of the mean. */
const WANTED = 0.01;
/** With fewer replications, the interval is unreliable. */
const REPLICATIONS_MIN = 5;

/** Advice on the length of a run, for each source. */
export class LabAdviceTally {
  private readonly blocks = new Map<string, ResponseBlocks>();

  add({ id, blocks }: LabSource): void {
    const before = this.blocks.get(id);
    if (before === undefined) this.blocks.set(id, blocks);
    else before.merge(blocks);
  }

  /**
   * The length of the warm-up, and the run length that makes the mean precise. The warm-up is found by MSER-5 on the mean response times over
   * all replications, in the order in which requests began (Welch 1983; White, Cobb and Spratt 2000).
   */
  advice(id: string, warmup: number, mean: LabEstimate | null): LabAdvice {
    const length = lengthAdvice(mean);
    const refused = (tooShort: string): LabAdvice => ({
      source: id,
      warmup: null,
      change: null,
      ...length,
      tooShort,
    });
    const blocks = this.blocks.get(id);
    const used =
      blocks === undefined ? [] : [...blocks.counts.keys()].filter((i) => (blocks.counts[i] ?? 0) > 0);
    if (blocks === undefined || used.length < VALUES_MIN)
      return refused(`it has ${used.length} blocks of responses, and ${VALUES_MIN} are needed`);
    const { cut, reliable } = mser5(used.map((i) => (blocks.sums[i] ?? 0) / (blocks.counts[i] ?? 1)));
    if (!reliable) return refused("the warm-up takes more than half of the run");
    const over = (used[cut] ?? 0) * blocks.size;
    const own = meanFrom(blocks, Math.ceil(warmup / blocks.size));
    const change = over > warmup ? meanFrom(blocks, used[cut] ?? 0) / own - 1 : 0;
    return { source: id, warmup: over, change: roundFigure(change, "figure"), ...length, tooShort: null };
  }
}

/** The advice for a source whose first requests are part of the experiment: none, because a longer run has no more of these requests. */
export function noWarmup(source: string, mean: LabEstimate | null): LabAdvice {
  const { precision } = lengthAdvice(mean);
  return { source, warmup: null, change: null, precision, longer: null, tooShort: null };
}

/** On fewer values MSER-5 minimises noise. */
const VALUES_MIN = 100;

function lengthAdvice(mean: LabEstimate | null): Pick<LabAdvice, "precision" | "longer"> {
  if (
    mean === null ||
    mean.low === null ||
    mean.high === null ||
    mean.n < REPLICATIONS_MIN ||
    !(mean.estimate > 0)
  )
    return { precision: null, longer: null };
  const precision = (mean.high - mean.low) / 2 / mean.estimate;
  return {
    precision: roundFigure(precision, "figure"),
    longer: roundFigure((precision / WANTED) ** 2, "figure"),
  };
}

function meanFrom({ sums, counts }: ResponseBlocks, block: number): number {
  const total = (values: Float64Array) => values.subarray(block).reduce((sum, x) => sum + x, 0);
  return total(sums) / total(counts);
}
