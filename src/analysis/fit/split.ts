import { mean } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { logLatencyRatio } from "./dashboard.ts";
import type { Learned } from "./learn.ts";
import type { Play } from "./play.ts";
import type { Latency, Stretch } from "./stretches.ts";
import { type Distributions, type Lognormal, type RequestTime, withDistributions } from "./times.ts";

/** Tried shares of the time that saturates a part, in a sum of several times. */
const SHARES = [0.05, 0.2, 0.35, 0.5, 0.65, 0.8, 0.95];
/** A simulated latency within this difference from the measured one, as a logarithm, may be right. */
const LOG_TOLERANCE = 0.04;

/** Kinds of time, in the order in which their parts usually saturate: CPU, waits in a service, partners. */
const ORDER = ["logic", "wait", "partner"] as const;
const rankOf = ({ kind, isAdded }: RequestTime): number => (isAdded ? ORDER.length : ORDER.indexOf(kind));

/**
 * Divides the sum of several times. At low load only their sum is visible, but the busiest period outside the peak may show which of them
 * saturates a part.
 *
 * @returns the most likely split, and the two most different splits that the data allow
 */
export async function splits(
  scenario: Scenario,
  before: Stretch | undefined,
  { latencies, learned, play }: { latencies: readonly Latency[]; learned: Learned; play: Play },
): Promise<{ likely: Distributions; extremes: readonly [Distributions, Distributions] }> {
  const at = (share: number) => withShare(learned, share);
  const ends = [at(SHARES[0] as number), at(SHARES.at(-1) as number)] as const;
  if (before === undefined) return { likely: learned.distributions, extremes: ends };
  const deviations = await Promise.all(
    SHARES.map(async (share) => {
      const results = await play(withDistributions(scenario, at(share)), before, 1);
      return mean(latencies, ({ middle }) => logLatencyRatio(results, middle, before)) ?? 0;
    }),
  );
  const least = Math.min(...deviations);
  const most = Math.max(...deviations);
  if (most - least < 2 * LOG_TOLERANCE) return { likely: learned.distributions, extremes: ends };
  const [low, likely, high] = [-LOG_TOLERANCE, 0, LOG_TOLERANCE].map((off) =>
    at(shareWhere(deviations, off)),
  ) as [Distributions, Distributions, Distributions];
  return { likely, extremes: [low, high] };
}

/** The share at which a curve over SHARES crosses a value; if it never does, the share where it is closest. */
function shareWhere(deviations: readonly number[], value: number): number {
  const i = deviations.findIndex(
    (off, at) => at > 0 && (off - value) * ((deviations[at - 1] as number) - value) <= 0,
  );
  if (i < 0) {
    const distances = deviations.map((off) => Math.abs(off - value));
    return SHARES[distances.indexOf(Math.min(...distances))] as number;
  }
  const [a, b] = [deviations[i - 1], deviations[i]] as [number, number];
  const [from, to] = [SHARES[i - 1], SHARES[i]] as [number, number];
  return a === b ? from : from + ((value - a) / (b - a)) * (to - from);
}

/** Divides the sums so that the time of the part that saturates first has this share. */
function withShare({ distributions, sums }: Learned, share: number): Distributions {
  const changed = new Map<RequestTime, Lognormal>(distributions);
  for (const times of sums) {
    const [first, ...others] = times.toSorted((a, b) => rankOf(a) - rankOf(b));
    const whole = times.reduce((sum, time) => sum + (distributions.get(time)?.median ?? 0), 0);
    const rest = others.reduce((sum, time) => sum + (distributions.get(time)?.median ?? 0), 0);
    for (const time of times) {
      const distribution = distributions.get(time) as Lognormal;
      const part = time === first ? share : ((1 - share) * distribution.median) / rest;
      changed.set(time, { ...distribution, median: whole * part });
    }
  }
  return changed;
}
