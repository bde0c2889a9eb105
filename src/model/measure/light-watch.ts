/** Notices when a light component becomes busy. A scaled run leaves out the waits for such a component, so its metrics are then wrong. */
import type { Simulation } from "../../kernel/simulation.ts";
import { EXCESS_MS, EXCESS_USES } from "../../scenario/scale/light-load.ts";
import { counterIncrease } from "./part-series.ts";

const EVERY_MS = 1000;

/** The consumers or locks of a light component. All times are sums over its places, in real-world units. */
export interface LightResource {
  /** The component's key in the scenario. */
  readonly key: string;
  /** The highest utilisation at which the resource is light. */
  readonly loadMax: number;
  /** The time for which its places were used, and for which they existed, since the start [ms]. */
  usedMs(): number;
  capacityMs(): number;
  /** Number of simulated calls or messages that have used a place. */
  uses(): number;
}

/** Watches the light resources of one district. */
export class LightWatch {
  /** The keys of the components that were busy at some time. */
  readonly busy = new Set<string>();

  /** @param before called before each reading */
  constructor(
    sim: Simulation,
    resources: readonly LightResource[],
    { startMs, endMs }: { startMs: number; endMs: number },
    before: () => void,
  ) {
    if (resources.length === 0) return;
    const tests = resources.map((resource) => ({ key: resource.key, isBusy: busyTest(resource) }));
    const handler = sim.register(() => {
      before();
      for (const { key, isBusy } of tests) if (isBusy()) this.busy.add(key);
      if (sim.now + EVERY_MS <= endMs) sim.at(sim.now + EVERY_MS, handler);
    }, "look at light components");
    sim.at(startMs, handler);
  }
}

/** Single readings of a small sample vary too much. So use beyond `loadMax` adds up, until it is too much for chance (a CUSUM test). */
function busyTest({ loadMax, usedMs, capacityMs, uses }: LightResource): () => boolean {
  const newUsedMs = counterIncrease(usedMs);
  const newCapacityMs = counterIncrease(capacityMs);
  let excessMs = 0;
  return () => {
    const places = newCapacityMs() / EVERY_MS;
    excessMs = Math.max(0, excessMs + newUsedMs() - loadMax * places * EVERY_MS);
    const meanUseMs = usedMs() / Math.max(1, uses());
    return excessMs > Math.max(EXCESS_USES * meanUseMs, EXCESS_MS * places);
  };
}
