import { median } from "d3-array";
import type { Result } from "../result.ts";
import {
  CLOSE_DIFFERENCE_MAX,
  MEASURED_FORMAT,
  MEASURED_VERSION,
  type MeasuredRow,
  type MeasuredRun,
} from "./measured-run.ts";
import { quantileOf, type SimulatedFigure, simulatedFigure, whyNoFigure } from "./simulated-figure.ts";

/** A column of a measurement. */
export interface MeasuredColumn {
  /** Its name in the file. */
  readonly column: string;
  /** The name of its figure: "shake rate". */
  readonly name: string;
  /** The name of the column and its figure, because the column may be named after a request: "browse p99". Used if that is a figure. */
  readonly fullName?: string | undefined;
  /** The unit of its values: "ms", "1/s", "0..1", "each" for counts, or a unit of a result's tables; undefined if it is unknown. */
  readonly unit: string | undefined;
  /** The rows in order of time. */
  readonly readings: readonly Reading[];
  /** Why the column cannot be read, with its place. */
  readonly problem?: string;
}

export interface Reading {
  /** The period of the row [ms since the scenario's start]. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly value: number;
}

/** Binary fractions may turn a difference of 10 % into slightly more. */
const SLACK = 1e-9;

type FigureComparison = MeasuredRun["figures"][number];

/** Compares each column with its simulated figure, over the rows within the run. */
export function compareWithMeasured(
  result: Result,
  columns: readonly MeasuredColumn[],
  file: string,
  notes: readonly string[] = [],
): MeasuredRun {
  const found = columns.map((column) => ({ column, compared: comparedOf(result, column) }));
  return {
    format: MEASURED_FORMAT,
    version: MEASURED_VERSION,
    name: result.scenario.name,
    sha256: result.scenario.sha256,
    seed: result.seed,
    k: result.scale.k,
    start: result.clock.start,
    file,
    close: CLOSE_DIFFERENCE_MAX,
    figures: found.flatMap(({ compared }) => (typeof compared === "string" ? [] : [compared])),
    leftOut: found.flatMap(({ column: { column }, compared }) =>
      typeof compared === "string" ? [{ column, why: compared }] : [],
    ),
    ...(notes.length === 0 ? {} : { notes: [...notes] }),
  };
}

/** The comparison of a column, or why there is none. */
function comparedOf(result: Result, column: MeasuredColumn): FigureComparison | string {
  const read = figureMeasured(result, column);
  if (typeof read === "string") return read;
  const { figure, readings } = read;
  const { min, max } = figure.stretchMs;
  const { fromMs, toMs } = result.clock;
  const stretches = min === 0 || figure.unit === "ms" ? inWindows(figure, readings) : readings;
  const within = stretches.filter((reading) => reading.fromMs >= fromMs && reading.toMs <= toMs);
  if (within.length === 0) return "none of its rows lies within the run";
  const fitting = within.filter((reading) => isBetween(reading.toMs - reading.fromMs, min, max));
  if (fitting.length === 0)
    return `a row has to last ${max === min ? "just" : "at least"} ${min / 1000} s, like the windows of the simulated metric`;
  const rows = fitting.flatMap((reading): MeasuredRow[] => {
    const simulated = figure.over(reading.fromMs, reading.toMs);
    return simulated === null
      ? []
      : [{ fromMs: reading.fromMs, toMs: reading.toMs, measured: reading.value, simulated }];
  });
  if (rows.length === 0) return "too few requests were simulated to compare: try a finer --scale";
  return {
    name: figure.name,
    path: figure.path,
    column: column.column,
    unit: figure.unit,
    rows,
    ...errorOf(rows),
  };
}

/** The simulated figure of a column, and the column's values in the figure's unit; or the reason why there is none. */
export function figureMeasured(
  result: Result,
  column: MeasuredColumn,
): { figure: SimulatedFigure; readings: readonly Reading[] } | string {
  const full = column.fullName === undefined ? undefined : simulatedFigure(result, column.fullName);
  const named = full ?? simulatedFigure(result, column.name);
  if (named === undefined) return whyNoFigure(result, column.fullName ?? column.name);
  return column.problem ?? readIn(named, column);
}

function isBetween(length: number, min: number, max: number): boolean {
  return length >= min * (1 - SLACK) && length <= max * (1 + SLACK);
}

function readIn(
  named: SimulatedFigure,
  { name, unit, readings }: MeasuredColumn,
): { figure: SimulatedFigure; readings: readonly Reading[] } | string {
  const given = unit === undefined ? withUsualUnit(named, name, readings) : { unit, readings };
  const values = given === undefined ? undefined : asShareOfCores(named, given);
  if (values === undefined)
    return `its values have no unit, expected a unit after the name: ${unitsOf(named)}`;
  for (const figure of [named, named.share]) {
    if (figure?.unit === values.unit) return { figure, readings: values.readings };
    if (values.unit !== "each" || figure === undefined) continue;
    // A number of requests may be the figure's own count, or the requests during the row.
    if (["count", "requests"].includes(figure.unit)) return { figure, readings: values.readings };
    if (figure.unit === "1/s") return { figure, readings: values.readings.map(eachSecond) };
  }
  if (named.unit === "1/s" && values.unit === "ms")
    return `a latency is a mean or a percentile: name it "${name} mean [ms]" or "${name} p95 [ms]"`;
  return `found the unit ${values.unit}, expected ${unitsOf(named)}`;
}

function eachSecond({ fromMs, toMs, value }: Reading): Reading {
  return { fromMs, toMs, value: (1000 * value) / (toMs - fromMs) };
}

/** Guesses the unit of values without one; undefined if several units are possible. */
function withUsualUnit(
  { unit }: SimulatedFigure,
  name: string,
  readings: readonly Reading[],
): (Pick<MeasuredColumn, "readings"> & { unit: string }) | undefined {
  if (unit === "1/s") return /\b(?:rate|rps|qps)\b/i.test(name) ? { unit, readings } : undefined;
  // Processor use may be a share, a percentage, or a number of cores.
  if (unit === "ms" || /\bcpu\b/i.test(name)) return undefined;
  // A share is never above 1, and hardly ever stays below 1 % for the whole run.
  const isPercent = unit === "0..1" && readings.some(({ value }) => value > 1);
  return {
    unit,
    readings: isPercent ? readings.map((reading) => ({ ...reading, value: reading.value / 100 })) : readings,
  };
}

/** Joins rows that are shorter than the figure's windows: the mean of each window, or the median of its percentiles. */
function inWindows(figure: SimulatedFigure, readings: readonly Reading[]): readonly Reading[] {
  const { fromMs: start, windowMs } = figure.windows;
  const isShort = (reading: Reading) => reading.toMs - reading.fromMs < windowMs * (1 - SLACK);
  if (!readings.some(isShort)) return readings;
  const byWindow = new Map<number, { sum: number; lengthMs: number; values: number[] }>();
  for (const { fromMs, toMs, value } of readings) {
    const w = Math.floor((fromMs - start) / windowMs);
    const window = byWindow.get(w) ?? { sum: 0, lengthMs: 0, values: [] };
    window.values.push(value);
    byWindow.set(w, {
      ...window,
      sum: window.sum + value * (toMs - fromMs),
      lengthMs: window.lengthMs + toMs - fromMs,
    });
  }
  const joinedValue = ({ sum, lengthMs, values }: { sum: number; lengthMs: number; values: number[] }) =>
    quantileOf(figure) === undefined ? sum / lengthMs : (median(values) ?? 0);
  return [...byWindow].flatMap(([w, joined]) =>
    // A window counts only if at least half of it was measured.
    joined.lengthMs < windowMs / 2
      ? []
      : [{ fromMs: start + w * windowMs, toMs: start + (w + 1) * windowMs, value: joinedValue(joined) }],
  );
}

/** The differences between measured and simulated values: the mean, the largest, and the share of the time with a small difference. */
function errorOf(
  rows: readonly MeasuredRow[],
): Pick<FigureComparison, "difference" | "farthest" | "closeShare"> {
  const total = (figureOf: (row: MeasuredRow) => number) =>
    rows.reduce((sum, row) => sum + figureOf(row) * (row.toMs - row.fromMs), 0);
  const simulated = total((row) => row.simulated);
  const apart = (row: MeasuredRow) => Math.abs(row.measured - row.simulated);
  const isClose = (row: MeasuredRow) =>
    apart(row) <= (CLOSE_DIFFERENCE_MAX + SLACK) * Math.abs(row.simulated);
  return {
    difference: simulated === 0 ? null : total((row) => row.measured) / simulated - 1,
    farthest: rows.reduce((most, row, i) => (apart(row) > apart(rows[most] ?? row) ? i : most), 0),
    closeShare: total((row) => (isClose(row) ? 1 : 0)) / total(() => 1),
  };
}

/** The units in which a figure's values may be written. */
function unitsOf({ unit, cores }: Pick<SimulatedFigure, "unit" | "cores">): string {
  if (unit === "1/s") return "[/s], [/min], or [requests] for a count in each row";
  if (unit === "ms") return "[ms] or [s]";
  if (cores !== undefined) return "[%] of all cores, [0..1], or [cores] for the number of cores in use";
  if (unit === "0..1") return "[%] or [0..1]";
  return `[${unit}]`;
}

/** A processor cannot be more than fully used, but measurements may be off by this factor. */
const FULL = 1.05;

/** The use of processors as a share of all cores. It may be a number of cores, or in per cent of one, as Docker counts it. */
function asShareOfCores<Values extends Pick<MeasuredColumn, "readings"> & { unit: string }>(
  { cores }: SimulatedFigure,
  values: Values,
): Pick<MeasuredColumn, "readings"> & { unit: string } {
  const { unit, readings } = values;
  const isOfOne = unit === "0..1" && readings.some(({ value }) => value > FULL);
  if (cores === undefined || !(unit === "cores" || isOfOne)) return values;
  return {
    unit: "0..1",
    readings: readings.map((reading) => ({ ...reading, value: reading.value / cores })),
  };
}
