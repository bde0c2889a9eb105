import { least as leastBy, max, mean, min, sum } from "d3-array";
import type { Span } from "../../result/span.ts";
import { type Dashboard, type Gauge, measuredIn, type Row } from "./dashboard.ts";

/** A period of consecutive rows. */
export interface Stretch extends Span {
  /** Start of the simulation, early enough for existing queues [ms]; default the start of the period. */
  readonly beginMs?: number;
  readonly rows: readonly Row[];
  /** Mean number of requests a second. */
  readonly load: number;
}

/** The latency of a request. */
export interface Latency {
  readonly request: string;
  /** The mean and all quantiles that are measured. */
  readonly all: readonly Gauge[];
  /** The figures from which times are fitted: the median, or else the mean or the lowest quantile, and a high quantile. */
  readonly middle: Gauge;
  /** Undefined if no other quantile is measured. */
  readonly slow: Gauge | undefined;
}

/** Minimum number of requests of each kind in a quiet period. The lower numbers are for rare requests, and for much quieter periods. */
const REQUESTS_MIN = [2000, 500, 100, 20] as const;
const ROWS_MIN = 2;
/** Maximum number of rows of a quiet period. */
const ROWS_MAX = 60;
/**
 * Maximum ratio of the highest to the lowest load in a quiet period. A period with a load lower by this factor counts as much quieter.
 */
const EVEN = 1.5;
/** The peak lasts while the load is at least this share of its maximum. */
const PEAK_SHARE = 0.85;
/**
 * Number of requests at the end of the peak that are compared, and of requests simulated before them, so that queues and retries can
 * grow.
 */
const JUDGED = 40_000;
const BEFORE = 120_000;

export function stretchOf(rows: readonly Row[]): Stretch {
  const first = rows[0] as Row;
  const last = rows.at(-1) as Row;
  return { fromMs: first.fromMs, toMs: last.toMs, rows, load: mean(rows, ({ load }) => load) ?? 0 };
}

/** Number of requests of a kind in some rows. */
export const countIn = (rows: readonly Row[], request: string): number =>
  sum(rows, ({ rates, fromMs, toMs }) => ((rates.get(request) ?? 0) * (toMs - fromMs)) / 1000);

/**
 * A period is ignored if its latency is this many times the lowest one: its requests wait for a part, or for a server that has just
 * started.
 */
const SLOW = 1.3;
/** Minimum number of requests for that comparison. */
const SURE = 100;

interface Candidate extends Stretch {
  /** Number of requests of the rarest kind. */
  readonly rarest: number;
  /** The middle latency of each request, and its highest value in any row; undefined if there are too few requests. */
  readonly middles: readonly (number | undefined)[];
  readonly highest: readonly (number | undefined)[];
}

/** The period with the lowest load outside the peak in which a latency was measured; undefined if there is none. */
export function quietest(
  { rows }: Dashboard,
  latencies: readonly Latency[],
  peak: Stretch,
): { quiet: Stretch; isAfterSlower: boolean } | undefined {
  const all = rows.flatMap((_, from) => candidateFrom(rows, from, latencies, peak));
  const least = latencies.map((_, i) => min(all, ({ middles }) => middles[i]) ?? 0);
  const isSlow = ({ highest }: Candidate) => highest.some((ms = 0, i) => ms > SLOW * (least[i] ?? 0));
  let best: Candidate | undefined;
  for (const requests of REQUESTS_MIN) {
    const some = all.filter((candidate) => candidate.rarest >= requests && !isSlow(candidate));
    const calmest = leastBy(some, (a, b) => a.load - b.load);
    if (calmest !== undefined && (best === undefined || EVEN * calmest.load < best.load)) best = calmest;
  }
  if (best === undefined) return undefined;
  const { fromMs, load } = best;
  return {
    quiet: best,
    isAfterSlower: all.some(
      (candidate) => isSlow(candidate) && candidate.fromMs < fromMs && candidate.load <= load,
    ),
  };
}

/** A period from a row on with nearly constant load, until it has enough requests. */
function candidateFrom(
  rows: readonly Row[],
  from: number,
  latencies: readonly Latency[],
  peak: Stretch,
): Candidate[] {
  const rarestIn = (some: readonly Row[]) => min(latencies, ({ request }) => countIn(some, request)) ?? 0;
  const own: Row[] = [];
  let low = Number.POSITIVE_INFINITY;
  let high = 0;
  for (const row of rows.slice(from, from + ROWS_MAX)) {
    const chance = 2 * Math.sqrt((1000 * row.load) / (row.toMs - row.fromMs));
    [low, high] = [Math.min(low, row.load + chance), Math.max(high, row.load - chance)];
    if (high > EVEN * low || row.load >= PEAK_SHARE * peak.load) break;
    own.push(row);
    if (own.length >= ROWS_MIN && rarestIn(own) >= REQUESTS_MIN[0]) break;
  }
  if (own.length < ROWS_MIN || latencies.every(({ middle }) => measuredIn(own, middle) === undefined))
    return [];
  const middleLatency = (some: readonly Row[], { request, middle }: Latency) =>
    countIn(some, request) < SURE ? undefined : measuredIn(some, middle);
  const middles = latencies.map((latency) => middleLatency(own, latency));
  const highest = latencies.map((latency) =>
    max([own, ...own.map((row) => [row])].flatMap((some) => middleLatency(some, latency) ?? [])),
  );
  return [{ ...stretchOf(own), rarest: rarestIn(own), middles, highest }];
}

/** The end of the peak. */
export function busiest({ rows }: Dashboard): Stretch {
  const most = max(rows, ({ load }) => load) ?? 0;
  const isPeak = ({ load }: Row) => load >= PEAK_SHARE * most;
  const peak = rows.findIndex(({ load }) => load === most);
  const from = rows.findLastIndex((row, i) => i < peak && !isPeak(row)) + 1;
  const after = rows.findIndex((row, i) => i > peak && !isPeak(row));
  const end = after < 0 ? rows.length : after;
  const judged = lastOf(rows.slice(from, end), JUDGED);
  return { ...stretchOf(judged), beginMs: lastOf(rows.slice(0, end), JUDGED + BEFORE)[0]?.fromMs ?? 0 };
}

/** The last rows, with at least this number of requests. */
function lastOf(rows: readonly Row[], requests: number): readonly Row[] {
  let count = 0;
  const from = rows.findLastIndex(({ load, fromMs, toMs }, i) => {
    count += (load * (toMs - fromMs)) / 1000;
    return count >= requests && rows.length - i >= ROWS_MIN;
  });
  return rows.slice(Math.max(0, from));
}

/** The rows outside the peak, which can be used for fitting. */
export const withoutPeak = ({ rows }: Dashboard, peak: Stretch): Row[] =>
  rows.filter(({ load }) => load < PEAK_SHARE * peak.load);

/** The period with the highest load outside the peak. */
export function shoulder(dashboard: Dashboard, peak: Stretch): Stretch | undefined {
  const { rows } = dashboard;
  const lower = withoutPeak(dashboard, peak);
  const most = max(lower, ({ load }) => load);
  const at = rows.findIndex((row) => row.load === most && lower.includes(row));
  if (at < 0) return undefined;
  const isPeakRow = (row: Row | undefined) =>
    row !== undefined && lower.includes(row) && row.load > PEAK_SHARE * (most ?? 0);
  let from = at;
  let to = at + 1;
  while (to - from < 6 && (isPeakRow(rows[from - 1]) || isPeakRow(rows[to])))
    isPeakRow(rows[to]) ? to++ : from--;
  return stretchOf(rows.slice(from, to));
}
