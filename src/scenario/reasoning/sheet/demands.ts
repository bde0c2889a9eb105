/** The demand on each resource over time. Apart from token buckets, it is linear in the rate of each request type. */
import { max, sum } from "d3-array";
import type { DistributionSpec } from "../../../kernel/distribution.ts";
import { valueByHandAt } from "../../names.ts";
import { withoutPartsGivenUp } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import { meanMs } from "../../services/times.ts";
import { MAX_CONNECTIONS, type Resource } from "./resource.ts";
import { resourcesAt } from "./resources.ts";
import type { Traffic } from "./traffic.ts";

/** `demand` is that with all request types at their peaks, which may come at different times. */
export interface Demand extends Resource {
  /** By step of the traffic. */
  readonly series: readonly number[];
  readonly peak: number;
  /** The start of the last step with the peak, apart from faults. The actions of that time count. */
  readonly peakMs: number;
  /** If a fault leaves a link only a share of its bandwidth: that share. The amounts above are divided by it. */
  readonly bandwidthShare?: number;
}

export const withSeries = (resource: Omit<Demand, "series" | "peak">, series: readonly number[]): Demand => ({
  ...resource,
  series,
  peak: max(series) ?? 0,
});

export function demandsOf(scenario: Scenario, { peaks, shapes, startsMs }: Traffic): Map<string, Demand> {
  const atPeaks = resourcesAt(scenario, peaks);
  const byShape = shapes.map(({ rates, shares }) => ({
    resources: shapes.length === 1 ? atPeaks : resourcesAt(scenario, rates),
    shares,
  }));
  return new Map(
    [...atPeaks].map(([key, resource]) => {
      const parts = byShape
        .map(({ resources, shares }) => ({ demand: resources.get(key)?.demand ?? 0, shares }))
        .filter(({ demand }) => demand > 0);
      // Pools keep their connections open at any load.
      const demandIn = (step: number) =>
        resource.kind === MAX_CONNECTIONS
          ? resource.demand
          : Math.min(
              resource.demand,
              sum(parts, ({ demand, shares }) => demand * (shares[step] ?? 0)),
            );
      const series = startsMs.map((_, step) => demandIn(step));
      const peakMs = startsMs[series.lastIndexOf(max(series) ?? 0)] ?? 0;
      return [key, withSeries({ ...withPoolAt(scenario, resource, peakMs), peakMs }, series)];
    }),
  );
}

function withPoolAt(scenario: Scenario, resource: Resource, atMs: number): Resource {
  const { pool, each } = resource;
  const size = pool && valueByHandAt(scenario, pool.key, atMs);
  return size ? { ...resource, each: (each * size) / pool.size, pool: { ...pool, size } } : resource;
}

/** The scenario once all its degradation rules have acted. The gala's rules do not name the work that they turn off, but its share. */
export function degraded(scenario: Scenario): Scenario {
  const { ladder, access, sets } = scenario;
  const lighter = withoutPartsGivenUp(scenario);
  const [ofAccess = 0, ofSets = 0] = [ladder.access.rungs, ladder.rungs].map((rungs) =>
    sum<{ saves: number }>(rungs, ({ saves }) => saves),
  );
  if (ofAccess + ofSets === 0) return lighter;
  const shortened = (time: DistributionSpec, saved: number) =>
    constantTime(Math.max(0, 1 - saved) * meanMs(time));
  return {
    ...lighter,
    access: { ...access, serviceTime: shortened(access.serviceTime, ofAccess) },
    sets: { ...sets, logic: { ...sets.logic, serviceTime: shortened(sets.logic.serviceTime, ofSets) } },
  };
}

/** Arithmetic needs only the mean of a time. */
export const constantTime = (ms: number): DistributionSpec => ({ kind: "constant", value: ms });
