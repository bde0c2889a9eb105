import { quantileSorted, range, sum } from "d3-array";
import { answersMin } from "../../result/measured/simulated-figure.ts";
import type { RequestLog } from "../../scenario/measurements/read-requests.ts";
import {
  durationMsReader,
  durationReader,
  failureReader,
  inMs,
} from "../../scenario/measurements/request-fields.ts";
import type { Counting } from "../../scenario/measurements/requests.ts";
import type { TimedTable } from "../../scenario/measurements/timed-table.ts";

interface LogWindow {
  readonly fromMs: number;
  readonly toMs: number;
  /** Names of the scenario's requests. */
  readonly steps: readonly string[];
}

/** Counts and latencies of the requests in 10 s. */
interface Slice {
  count: number;
  errors: number;
  /** Requests whose result is logged. */
  ended: number;
  /** Latencies of answered requests [ms]. */
  readonly tookMs: number[];
  /** Latencies of answered requests that the log writes without a unit. */
  readonly unitless: number[];
}

const noSlice = (): Slice => ({ count: 0, errors: 0, ended: 0, tookMs: [], unitless: [] });

/** Slices by their number since the start of the window. */
export type Slices = Map<number, Slice>;

const SLICE_MS = 10_000;

/**
 * Counts the single requests of a log in slices of 10 s.
 *
 * @param unit unit of latencies if the log does not name it
 */
export function bySlices(
  { fromMs, toMs }: Pick<LogWindow, "fromMs" | "toMs">,
  unit?: string,
): Counting<Slices> {
  return {
    none: () => new Map(),
    adding(table) {
      const hasFailed = failureReader(table);
      const durationIn = durationReader(table, unit);
      const tookMs = durationMsReader(table, unit);
      const sliceAt = (slices: Slices, ms: number) =>
        slices.getOrInsertComputed(Math.floor((ms - fromMs) / SLICE_MS), noSlice);
      return (slices, atMs, cells) => {
        if (atMs < fromMs || atMs >= toMs) return;
        const slice = sliceAt(slices, atMs);
        slice.count++;
        const isError = hasFailed(cells);
        if (isError !== undefined) slice.ended++;
        // As in a simulation, a failure counts when the request ends.
        if (isError) sliceAt(slices, atMs + (tookMs(cells) ?? 0)).errors++;
        const [time, ownUnit] = durationIn(cells);
        // Simulated latencies cover answered requests only, so these do, too.
        if (time === "" || isError) return;
        if (ownUnit === undefined) slice.unitless.push(Number(time));
        else slice.tookMs.push(inMs(Number(time), ownUnit));
      };
    },
  };
}

const QUANTILES = [
  ["p50", 0.5, "P50Ms"],
  ["p95", 0.95, "P95Ms"],
  ["p99", 0.99, "P99Ms"],
] as const;

/** Gaps between requests are hardly ever longer than this many times the mean gap. */
const GAPS = 5;

/**
 * A log of single requests as a table of rates, latencies and errors: for each of the scenario's requests, or for all requests together if
 * the log names none of these.
 */
export function byPeriod(log: RequestLog<Slices>, { fromMs, toMs, steps }: LogWindow): TimedTable {
  const { fromMs: first, toMs: last, file, requests } = log;
  const lengthMs = Math.min(toMs, last) - Math.max(fromMs, first) > 2 * 60_000 ? 60_000 : SLICE_MS;
  const periods = range(Math.floor((toMs - fromMs) / lengthMs)).map((i) => fromMs + i * lengthMs);
  // Periods that the log covers only partly are left out. The slack allows for the usual gap before the first and after the last row, and
  // for times in whole seconds.
  const slackMs = 1000 + (GAPS * (last - first)) / log.count;
  const whole = periods.filter((from) => from + slackMs > first && from + lengthMs <= last + slackMs);
  const perStep = steps.flatMap((step) => {
    const slices = requests.called(step);
    return slices === undefined ? [] : [{ name: `${step} `, slices }];
  });
  const kinds = perStep.length === 0 ? [{ name: "", slices: requests.called() ?? new Map() }] : perStep;
  const unitless = settleUnits(kinds.flatMap(({ slices }) => [...slices.values()]));
  const columns = kinds.flatMap(({ name, slices }) =>
    columnsOfSlices(name, joinSlices(slices, lengthMs), lengthMs, log.from === "log"),
  );
  const rows = whole.map((from) => columns.map(({ at }) => at((from - fromMs) / lengthMs)));
  const isFilled = columns.map((_, i) => rows.some((cells) => cells[i] !== ""));
  const short = columns.filter(({ isQuantile }, i) => isQuantile && !isFilled[i]);
  const filledCells = (cells: readonly string[]) => cells.filter((_, i) => isFilled[i]);
  return {
    file,
    zone: log.zone,
    separator: undefined,
    from: "table",
    header: { line: 1, cells: ["time", ...filledCells(columns.map(({ name }) => name))] },
    rows: whole.map((from, i) => ({ line: 1, cells: [String(from), ...filledCells(rows[i] ?? [])] })),
    atMs: whole,
    timeColumn: { name: "time", plainName: "time", unit: "ms", exponent: 0, index: 0 },
    isBefore: false,
    notes: [
      ...log.notes,
      ...(unitless === undefined
        ? []
        : [
            `${file}: if numbers such as ${unitless} are latencies, add their unit: --measured-as 'took [s]', [ms] or [us]`,
          ]),
      ...short.map(({ name }) => `${file}: too few requests in ${lengthMs / 1000} s for ${name}`),
    ],
  };
}

/** Maximum share of latencies without a unit. More make all latencies ambiguous: nginx writes seconds, other programs milliseconds. */
const UNITLESS = 0.01;

/**
 * Moves latencies of 0, which need no unit, to `tookMs`. If too many others have no unit, it discards all latencies.
 *
 * @returns an example of the ambiguous numbers; undefined if the latencies are usable
 */
function settleUnits(slices: readonly Slice[]): number | undefined {
  const splitUnit = sum(slices, ({ tookMs }) => tookMs.length);
  const withoutUnit = slices.flatMap(({ unitless }) => unitless.filter((time) => time > 0));
  const isSure = withoutUnit.length <= UNITLESS * splitUnit;
  for (const { tookMs, unitless } of slices) {
    const zeros = unitless.splice(0).filter((time) => time === 0);
    if (!isSure) tookMs.length = 0;
    else if (splitUnit > 0) for (const zero of zeros) tookMs.push(zero);
  }
  return isSure ? undefined : withoutUnit[0];
}

/** Merges slices into longer periods. */
function joinSlices(slices: Slices, lengthMs: number): Slices {
  const many = lengthMs / SLICE_MS;
  if (many === 1) return slices;
  const periods: Slices = new Map();
  for (const [number, { count, errors, ended, tookMs }] of slices) {
    const period = Math.floor(number / many);
    const total = periods.getOrInsertComputed(period, noSlice);
    total.count += count;
    total.errors += errors;
    total.ended += ended;
    for (const ms of tookMs) total.tookMs.push(ms);
  }
  return periods;
}

interface FigureColumn {
  readonly name: string;
  readonly isQuantile: boolean;
  /** The text of the cell for a period. */
  at(period: number): string;
}

/**
 * The figures of one kind of request. A figure that no request has is left out, not written as 0.
 *
 * @param isOfServer whether a server wrote the log. It has each attempt, and latencies as the server measures them
 */
function columnsOfSlices(
  name: string,
  periods: Slices,
  lengthMs: number,
  isOfServer: boolean,
): FigureColumn[] {
  const [rate, errors, side] = isOfServer
    ? ["attempts", "failed attempts", "service "]
    : ["rate", "errors", ""];
  const all = [...periods.values()];
  for (const { tookMs } of all) tookMs.sort((a, b) => a - b);
  const figure = (
    what: string,
    isQuantile: boolean,
    at: (slice: Slice) => number | undefined,
    none = "",
  ) => ({
    name: `${name}${what}`,
    isQuantile,
    at: (period: number) => {
      const slice = periods.get(period);
      return slice === undefined ? none : String(at(slice) ?? "");
    },
  });
  return [
    figure(`${rate} [/s]`, false, ({ count }) => (1000 * count) / lengthMs, "0"),
    ...(all.some(({ ended }) => ended > 0)
      ? [
          figure(`${errors} [%]`, false, ({ errors, count }) =>
            count === 0 ? undefined : (100 * errors) / count,
          ),
        ]
      : []),
    ...(all.some(({ tookMs }) => tookMs.length > 0)
      ? QUANTILES.map(([quantile, share, metric]) =>
          figure(`${side}${quantile} [ms]`, true, ({ tookMs }) =>
            tookMs.length < answersMin(metric) ? undefined : quantileSorted(tookMs, share),
          ),
        )
      : []),
  ];
}
