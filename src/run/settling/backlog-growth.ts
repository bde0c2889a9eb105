import { sum, variance } from "d3-array";
import { BACKLOGS } from "../../model/assembly/services.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { withoutPlace } from "../../result/component-id.ts";
import type { Figure } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import { inPartWindows } from "../../scenario/budgets/budget-span.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { trendPeriod } from "./around-faults.ts";
import { isRelieved } from "./relief.ts";

/**
 * How the backlogs of services grew while traffic was steady. Latencies may not show it yet: callers may have given up on calls that still take
 * a service's cores from others.
 *
 * @param onPath the services and partners that a budget's requests need
 */
export function backlogGrowth(
  world: WorldSnapshot,
  result: Result,
  onPath: ReadonlySet<string>,
): NonNullable<Figure["backlogs"]> {
  const { fromMs: startMs, k } = world.params;
  const steady = trendPeriod({ world, result }, onPath);
  const { fromMs, toMs } = inPartWindows(steady.tail ?? steady, startMs);
  /** Number of windows of a step, after which traffic is the same again. */
  const every = Math.max(1, Math.round((steady.repeatsMs ?? 0) / PART_WINDOW_MS));
  const [first, end] = [fromMs, toMs].map((ms) => (ms - startMs) / PART_WINDOW_MS) as [number, number];
  return world.series.flatMap(({ values }) =>
    Array.from(values.get(BACKLOGS) ?? []).flatMap(([part, metrics]) => {
      const of = withoutPlace(part);
      if (!onPath.has(of)) return [];
      // Each value is that of the end of its window.
      const byWindow = (metrics.get("calls") ?? []).map(Number);
      if (isRelieved(steady, world.params, (window) => byWindow[window] ?? 0)) return [];
      const waiting = byWindow
        .slice(Math.max(0, first - 1), end)
        .filter((_, i, all) => (all.length - 1 - i) % every === 0);
      const steps = waiting.slice(1).map((calls, i) => k * (calls - (waiting[i] as number)));
      const scatter = variance(steps);
      return scatter === undefined
        ? []
        : [
            {
              of,
              grown: sum(steps),
              overMs: steps.length * every * PART_WINDOW_MS,
              steps: steps.length,
              scatter,
            },
          ];
    }),
  );
}
