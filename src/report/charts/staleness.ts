import { durationText } from "../../result/number-text.ts";
import type { Chart, Drawing, Series } from "../drawing/chart.ts";
import { timeChart } from "../drawing/time-chart.ts";
import { seriesInk } from "../drawing/tokens.ts";
import { hasMembers, limitsIn } from "../limits.ts";
import { across, familyMetric, highest, partMetric, peakOf, type View, type WindowValues } from "../view.ts";
import { countLabel, duration, share } from "../words.ts";

/** Maximum number of windows: at a coarse scale, 10 s hold few reads. */
const WINDOWS_MAX = 100;

/** Windows with fewer reads than this share of the busiest window are left out, because their shares are noise. */
const READS_MIN = 0.02;

/** The share of some reads in all reads, for each window; null if a window has hardly any reads. */
function shareOf(view: View, metric: string): WindowValues | undefined {
  const reads = partMetric(view, "staleness", "all", "reads");
  const stale = partMetric(view, "staleness", "all", metric);
  if (reads === undefined || stale === undefined) return undefined;
  const each = Math.max(1, Math.ceil(reads.values.length / WINDOWS_MAX));
  const sum = (windows: WindowValues, from: number): number =>
    windows.values.slice(from, from + each).reduce<number>((total, value) => total + (value ?? 0), 0);
  const starts = Array.from({ length: Math.ceil(reads.values.length / each) }, (_, i) => i * each);
  const all = starts.map((from) => sum(reads, from));
  const least = highest(all) * READS_MIN;
  const values = starts.map((from, i) => {
    const own = all[i] ?? 0;
    return own > 0 && own >= least ? sum(stale, from) / own : null;
  });
  return { fromMs: reads.fromMs, windowMs: each * reads.windowMs, values };
}

const OLD = "stale by more than 1 s, which users notice";

/** The staleness of pages, as users saw it. */
function brokenPromises(sessions: NonNullable<View["result"]["staleness"]["sessions"]>): string {
  const own = `${countLabel(sessions.ownMissed)} (${share(sessions.ownMissed / sessions.readsOfOwn)}) of the ${countLabel(sessions.readsOfOwn)} pages shown after an opening did not contain it yet.`;
  if (sessions.secondReads === 0) return own;
  const back = sessions.wentBack === 0 ? "none was" : `${countLabel(sessions.wentBack)} were`;
  return `${own} Of ${countLabel(sessions.secondReads)} pages shown to users who had seen the packet before, ${back} older than the page before.`;
}

/** The number of reads that a second copy answered first. */
function hedges({ reads, hedgedReads = 0, hedgesWon = 0 }: View["result"]["staleness"]): string[] {
  if (hedgedReads === 0) return [];
  // A hedged read queries two copies, and counts twice in `reads`.
  const first = reads - hedgedReads;
  return [
    `${countLabel(hedgedReads)} of ${countLabel(first)} reads (${share(hedgedReads / first)}) were hedged: sent to a second replica, because the first was slow. The second replica answered ${countLabel(hedgesWon)} of them first (${share(hedgesWon / hedgedReads)}).`,
  ];
}

export const staleReads: Chart = {
  id: "stale-reads",
  title: "Stale reads over time",
  section: "money",
  size: "half",
  draw(view): Drawing | string {
    const { reads, staleReads: stale, ageMs, sessions } = view.result.staleness;
    if (reads === 0) return "Nothing was read from a replica.";
    const staleText =
      stale === 0
        ? `None of ${countLabel(reads)} reads was stale.`
        : `${countLabel(stale)} (${share(stale / reads)}) of ${countLabel(reads)} reads of replicas missed an acknowledged write. Half of them were stale by less than ${duration(ageMs.p50)}, 99 % by less than ${duration(ageMs.p99)}, and all by less than ${duration(ageMs.max)}.`;
    const windows = shareOf(view, "staleReads");
    const old = shareOf(view, "oldReads");
    const hedged = hedges(view.result.staleness);
    if (windows === undefined)
      return [staleText, ...hedged, "This run did not record them over time."].join(" ");
    return timeChart(view, {
      lead: staleText,
      series: [
        { name: "stale reads", mark: "line", ink: seriesInk(0), of: windows },
        // Users do not notice the smallest ages.
        ...(old === undefined
          ? []
          : [{ name: OLD, mark: "line", ink: seriesInk(4), of: old } satisfies Series]),
      ],
      unit: "share",
      axis: `share of the reads of ${duration(windows.windowMs)} (%)`,
      limits: limitsIn(view, "share", hasMembers({ figure: "staleReads" })),
      notes: [
        ...(sessions === undefined || sessions.users === 0 ? [] : [brokenPromises(sessions)]),
        ...hedged,
      ],
    });
  },
};

/** Maximum number of windows. Lag changes within seconds, so 10 s windows over hours would only show noise. */
const LAG_WINDOWS_MAX = 200;

const middle = (values: readonly number[]): number => {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
};

export const replicaLag: Chart = {
  id: "replica-lag",
  title: "Replica lag",
  section: "money",
  size: "half",
  draw(view): Drawing | string {
    const mean = familyMetric(view, "replicas", "lagMeanMs");
    const longest = familyMetric(view, "replicas", "lagMaxMs");
    // A run may record the lag at the end of each window only.
    const most = longest.length > 0 ? longest : familyMetric(view, "replicas", "lagMs");
    const worst = across(most, highest);
    const worstMean = across(mean, highest);
    const usual = across(mean, middle);
    const series: Series[] = [];
    if (worst)
      series.push({ name: "longest lag of any replica", mark: "line", ink: seriesInk(4), of: worst });
    if (worstMean)
      series.push({ name: "mean lag, worst replica", mark: "line", ink: seriesInk(3), of: worstMean });
    if (usual) series.push({ name: "mean lag, median replica", mark: "line", ink: seriesInk(0), of: usual });
    if (series.length === 0) return "No replica reported its lag.";
    const top = worst === undefined ? undefined : peakOf(worst);
    return timeChart(view, {
      lead: `${Math.max(mean.length, most.length)} replicas, including the primaries. Replica lag of up to ${top === undefined ? "no data" : durationText(top.value, 2)}${top === undefined ? "" : `, between ${view.clock.second(top.atMs)} and ${view.clock.second(top.atMs + view.result.series.partWindowMs)}`}.`,
      series,
      unit: "ms",
      axis: "age of the oldest acknowledged write missing (logarithmic)",
      scale: "log",
      footAtLeast: 1,
      highest: LAG_WINDOWS_MAX,
      limits: limitsIn(view, "ms", hasMembers({ figure: "lag" })),
    });
  },
};
