import type { IdcDistrict } from "../model/assembly/idc-district.ts";
import { counterIncrease } from "../model/measure/part-series.ts";
import type { World } from "../model/world.ts";
import { memberId } from "../result/component-id.ts";

/** Interval between samples of the lags [ms]. One sample a window would miss short lags. */
const SAMPLE_MS = 1000;

/**
 * Records how consistent the data is over time: money owed and stale reads by campus, mean and longest lag by replica. Call it before the
 * run.
 */
export function recordConsistency(world: World): void {
  if (world.params.plan.sets.length === 0) return;
  world.idcs.forEach((idc, i) => {
    const series = world.series[world.edges.length + i];
    if (series === undefined) return;
    const { k } = world.params;
    const sum = (countOf: (cell: IdcDistrict["cells"][number]) => number) => () =>
      idc.cells.reduce((total, cell) => total + countOf(cell), 0);
    const reads = counterIncrease(sum(({ parts }) => parts.replicas.reads));
    const stale = counterIncrease(sum(({ parts }) => parts.replicas.staleness.stale));
    const old = counterIncrease(sum(({ parts }) => parts.replicas.staleness.old));
    const owedFen = sum(({ wallet }) => wallet.centre.owedFen);
    series.watch("staleness", idc.idc.id, "reads", () => k * reads());
    series.watch("staleness", idc.idc.id, "staleReads", () => k * stale());
    series.watch("staleness", idc.idc.id, "oldReads", () => k * old());
    const owed = sum(({ wallet }) => wallet.centre.claims - wallet.centre.credits);
    series.watch("money", idc.idc.id, "owedFen", () => k * owedFen());
    series.watch("money", idc.idc.id, "owedCredits", () => k * owed());
    for (const { part, takeMaxMs, takeMeanMs } of watchLags(world, idc)) {
      for (const each of series.all)
        each.watch("replicas", part, "lagMaxMs", each.peak(part, "lagMaxMs", takeMaxMs));
      series.watch("replicas", part, "lagMeanMs", takeMeanMs);
    }
  });
}

/** In place of the longest lag before the first sample. */
const NO_SAMPLE = -1;

/** Samples the lag of every replica of an IDC's sets. Each function returns the lag since its last call, or null without a sample. */
function watchLags(world: World, idc: IdcDistrict) {
  const { fromMs, endMs } = world.params;
  const replicas = idc.cells.flatMap(({ parts }) =>
    Array.from({ length: parts.replicas.replicas }, (_, i) => ({
      name: parts.name,
      group: parts.replicas,
      i,
    })),
  );
  const sumMs = new Float64Array(replicas.length);
  const maxMs = new Float64Array(replicas.length).fill(NO_SAMPLE);
  const samples = new Float64Array(replicas.length);
  const handler = idc.sim.register(() => {
    const nowMs = idc.sim.now;
    replicas.forEach(({ group, i }, at) => {
      const lagMs = group.lagOfMs(i, nowMs);
      sumMs[at] = (sumMs[at] as number) + lagMs;
      maxMs[at] = Math.max(maxMs[at] as number, lagMs);
      samples[at] = (samples[at] as number) + 1;
    });
    if (nowMs + SAMPLE_MS <= endMs) idc.sim.after(SAMPLE_MS, handler);
  }, "look at lags");
  // Samples are taken in the middle of a second, because faults begin on whole seconds and have an effect only afterwards.
  if (fromMs + SAMPLE_MS / 2 <= endMs) idc.sim.at(fromMs + SAMPLE_MS / 2, handler);
  return replicas.map(({ name, group, i }, at) => ({
    part: memberId(name, i),
    takeMaxMs: () => {
      const lagMs = Math.max(maxMs[at] as number, group.takePeakLagMs(i) || NO_SAMPLE);
      maxMs[at] = NO_SAMPLE;
      return lagMs === NO_SAMPLE ? null : lagMs;
    },
    takeMeanMs: () => {
      const meanMs = samples[at] === 0 ? null : (sumMs[at] as number) / (samples[at] as number);
      sumMs[at] = 0;
      samples[at] = 0;
      return meanMs;
    },
  }));
}
