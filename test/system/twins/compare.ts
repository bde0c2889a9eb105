/** Finds the metrics in which two twins differ by more than chance. */
import { isDeepStrictEqual } from "node:util";
import { mean } from "d3-array";
import { agree, type Metrics } from "./metrics.ts";
import type { System } from "./systems.ts";
import { identityOf, measure, type Twin } from "./twin.ts";

export type Twins = readonly [Twin, Twin];

export interface Difference {
  readonly metric: string;
  /** Each twin's mean over the seeds. */
  readonly values: readonly (number | null)[];
}

const SEEDS_FOR_ALARM = 6;
/** A difference of up to twice the tolerance can still be chance after six seeds. */
const SEEDS_FOR_NARROW_ALARM = 24;
const HEALTHY_AVAILABILITY = 0.98;

/**
 * Adds seeds for as long as the means of some metric differ. So twins that agree usually cost one run each.
 *
 * @throws if the comparison could not show a difference
 */
export async function differencesOf(
  twins: Twins,
  isCompared: (metric: string) => boolean = () => true,
  isExact = false,
): Promise<Difference[]> {
  await assertMeaningful(twins);
  const [first, second] = twins;
  const firstRuns = [await measure(first, 1)];
  const secondRuns = [await measure(second, 1)];
  let suspects = Object.entries({ ...firstRuns[0], ...secondRuns[0] }).filter(([metric]) =>
    isCompared(metric),
  );
  if (suspects.length === 0) throw new Error("no metric is compared");
  const meansOf = (metric: string) => [meanOf(firstRuns, metric), meanOf(secondRuns, metric)] as const;
  for (let seed = 2; ; seed++) {
    suspects = suspects.filter(
      ([metric, { tolerance }]) => !agree(...meansOf(metric), tolerance, isExact ? 0 : 1),
    );
    const isNarrow = suspects.every(([metric, { tolerance }]) => agree(...meansOf(metric), tolerance, 2));
    if (isExact || suspects.length === 0 || seed > (isNarrow ? SEEDS_FOR_NARROW_ALARM : SEEDS_FOR_ALARM))
      break;
    firstRuns.push(await measure(first, seed));
    secondRuns.push(await measure(second, seed));
  }
  return suspects.map(([metric]) => ({ metric, values: meansOf(metric) }));
}

const meanOf = (runs: readonly Metrics[], metric: string): number | null =>
  mean(runs, (metrics) => metrics[metric]?.value) ?? null;

async function assertMeaningful(twins: Twins): Promise<void> {
  if (identityOf(twins[0]) === identityOf(twins[1])) throw new Error("the twins are the same file");
  for (const { system } of twins) await assertHealthy(system);
  if (twins.every(({ events }) => events.length === 0)) return;
  if (!(await hasEffect(twins[0])) && !(await hasEffect(twins[1])))
    throw new Error("the events change no metric");
}

/** Two systems that serve nothing would agree, too. */
async function assertHealthy(system: System): Promise<void> {
  for (const [metric, { value }] of Object.entries(await measure({ system, events: [] }, 1)))
    if (value === null || (metric.startsWith("run-availability") && value < HEALTHY_AVAILABILITY))
      throw new Error(`without events, ${metric} of ${system.name} is ${value}`);
}

const hasEffect = async (twin: Twin): Promise<boolean> =>
  !isDeepStrictEqual(await measure(twin, 1), await measure({ ...twin, events: [] }, 1));
