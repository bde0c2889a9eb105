import { shakeGaps } from "../../model/assembly/clients.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Result } from "../../result/result.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { followingRequests, peakLoadOf } from "../../scenario/traffic-outline.ts";

/** The peaks of the traffic curves in the simulated period. Closed clients, earlier requests and operators make traffic differ from its curve. */
export function collectPeaks({ params, nowMs }: WorldSnapshot): NonNullable<Result["curvePeakRps"]> {
  const { scenario, fromMs } = params;
  const toMs = Math.min(params.toMs, nowMs);
  const differing = [...followingRequests(scenario), ...(shakeGaps(scenario).length > 0 ? ["shake"] : [])];
  const steps = curvesOf(scenario.traffic)
    .filter(([name, { closed }]) => closed === undefined && !differing.includes(name))
    .map(([name, curve]) => [name, peakLoadOf(scenario, [curve])(fromMs, toMs)] as const)
    .filter(([, rps]) => rps > 0);
  return { all: peakLoadOf(scenario)(fromMs, toMs), steps: Object.fromEntries(steps) };
}
