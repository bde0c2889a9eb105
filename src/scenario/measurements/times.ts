import { extent, median, pairs, sum } from "d3-array";
import { quoted } from "../text/located.ts";
import { type Clock, parseMoment } from "../units/clock.ts";
import { duration, isQuantity } from "../units/unit.ts";
import { type Dated, ORDERS, parseDate, parseTime } from "./parse-date.ts";

/** Why a column has no times, and the first cell that shows it. */
interface NoTime {
  readonly text: string;
  readonly found: string;
  readonly expected: string;
  readonly why?: string | undefined;
}

/** Times of the rows [ms from the start of the run]. */
interface Times {
  readonly atMs: readonly number[];
  /** Whether the zone is known, from the times or the scenario; "none" if they count from a start of their own. */
  readonly zone: "known" | "unknown" | "none";
  /** How far the zone of the first date is ahead of UTC, if it names one. */
  readonly aheadMs?: number | undefined;
  readonly doubts?: readonly string[];
}

interface TimeOptions {
  /** Unit of plain numbers that count from the start; undefined for seconds. */
  readonly unit: string | undefined;
  /** How far times without a zone are ahead of UTC; undefined if they are on the run's clock. */
  readonly aheadMs: number | undefined;
  /** Whether only the time from row to row counts, because the scenario sets the time of the first row. */
  readonly isShifted: boolean;
  /** Time of the file's first row, if these are only some of its rows [ms from the start]. */
  readonly firstMs?: number | undefined;
  /** Whether a row covers the time before it. */
  readonly isBefore?: boolean;
}

const DAY_MS = 86_400_000;
/** A plain number, which may be a time. */
export const PLAIN_NUMBER = /^\d+(?:[.,]\d+)?$/;
/** Smallest Unix time [s]. It is in 1973, and no run lasts three years. */
const UNIX_MIN = 1e8;
const EXPECTED =
  "a time such as 2026-09-12T09:45:00Z, 2026-09-12 09:45, 09:45, Unix seconds, or seconds from the start";

/**
 * Reads the times of a table's rows. The first row shows the format of all.
 *
 * Times in another zone than the run's clock are converted, if the scenario names the clock's zone. Otherwise Unix times are read in UTC,
 * and others as they stand. If their zone changes, as when summer time ends, all are converted to the first row's zone.
 */
export function readTimes(cells: readonly string[], clock: Clock, options: TimeOptions): Times | NoTime {
  const [first] = cells;
  if (first === undefined) return { atMs: [], zone: "none" };
  if (PLAIN_NUMBER.test(first) && !isCompactDate(first, clock)) return numbers(cells, clock, options);
  if (parseTime(first) !== undefined) return timesOfDay(cells, clock, options);
  const atMs = dates(cells, clock, options);
  if ("found" in atMs) return atMs;
  const { aheadMs } = parseDate(first, "dmy") ?? {};
  return { atMs, zone: (options.aheadMs ?? aheadMs) === undefined ? "unknown" : "known", aheadMs };
}

/** Whether digits alone are a date near the run, perhaps with its time: 2026091210. */
function isCompactDate(text: string, { originMs, lengthMs }: Clock): boolean {
  const atMs = (/^(?:19|20)\d{6,12}$/.test(text) ? parseDate(text, "ymd")?.atMs : undefined) ?? Number.NaN;
  return atMs > originMs - 2 * DAY_MS && atMs < originMs + lengthMs + 2 * DAY_MS;
}

/** Whether a cell is clearly a time: a date, a time of day or a Unix time. */
export function isTime(text: string): boolean {
  if (PLAIN_NUMBER.test(text)) return Number(text.replace(",", ".")) >= UNIX_MIN;
  return parseTime(text) !== undefined || ORDERS.some((order) => parseDate(text, order) !== undefined);
}

function noTime(text: string, why?: string): NoTime {
  return { text, found: quoted(text), expected: EXPECTED, why };
}

function timesOfDay(
  cells: readonly string[],
  clock: Clock,
  { aheadMs, isShifted, firstMs, isBefore = false }: TimeOptions,
): Times | NoTime {
  const sinceMidnight = cells.map((text) => parseTime(text));
  const wrong = cells[sinceMidnight.indexOf(undefined)];
  if (wrong !== undefined) return noTime(wrong, "the first row has a time of day");
  const steps = stepsForward(sinceMidnight as number[]);
  let atMs =
    firstMoment(sinceMidnight[0] as number, clock) +
    (aheadMs === undefined ? 0 : (clock.aheadMs ?? 0) - aheadMs);
  if (firstMs !== undefined && atMs < firstMs) atMs += DAY_MS;
  const times = [atMs, ...steps.map((step) => (atMs += step))];
  const zone = aheadMs === undefined ? "unknown" : "known";
  return { zone, ...(isShifted ? { atMs: times } : onBestDay(times, clock, isBefore)) };
}

/** The share of a run that may lack data without a doubt, such as the last of 24 hours. */
const UNCOVERED_MAX = 0.05;

/** Moves times of day to the day on which they cover most of the run. */
function onBestDay(
  atMs: readonly number[],
  { lengthMs }: Clock,
  isBefore: boolean,
): Pick<Times, "atMs" | "doubts"> {
  const [first = 0, last = 0] = extent(atMs);
  const rowMs = median(pairs(atMs, (a, b) => Math.abs(b - a)).filter((step) => step > 0)) ?? 0;
  const [from, to] = isBefore ? [first - rowMs, last] : [first, last + rowMs];
  const coveredMs = (shiftMs: number) =>
    Math.max(0, Math.min(to + shiftMs, lengthMs) - Math.max(from + shiftMs, 0));
  const [best = 0, second = 0] = [0, -DAY_MS, DAY_MS].sort((a, b) => coveredMs(b) - coveredMs(a));
  const lostMs = Math.min(coveredMs(second), Math.min(lengthMs, DAY_MS) - coveredMs(best));
  const doubt =
    "the file's times have no date, and fit the run on two days, but only one is read: add dates to the times";
  return { atMs: atMs.map((at) => at + best), doubts: lostMs > UNCOVERED_MAX * lengthMs ? [doubt] : [] };
}

function firstMoment(ofDay: number, clock: Clock): number {
  const text = new Date(ofDay).toISOString().slice("1970-01-01T".length, -1);
  const atMs = parseMoment(text, clock);
  return isQuantity(atMs) ? atMs : 0;
}

/**
 * The time from each row to the next [ms]. Rows go forward, also past midnight, unless most go back: then the newest is first. A row is
 * out of order if it lies back by much less than it lies ahead.
 */
function stepsForward(ofDay: readonly number[]): number[] {
  const steps = pairs(ofDay, (a, b) => b - a);
  const short = steps.filter((step) => Math.abs(step) < DAY_MS / 2);
  const direction = sum(short, Math.sign) < 0 ? -1 : 1;
  return steps.map((step) => {
    const ahead = (direction * step + DAY_MS) % DAY_MS;
    const back = DAY_MS - ahead;
    return direction * (10 * back < ahead ? -back : ahead);
  });
}

/** Smallest Unix times in nanoseconds, microseconds, milliseconds and seconds. */
const UNIX: readonly (readonly [from: number, perMs: number])[] = [
  [1e17, 1e6],
  [1e14, 1e3],
  [1e11, 1],
  [UNIX_MIN, 1e-3],
];

function numbers(cells: readonly string[], clock: Clock, options: TimeOptions): Times | NoTime {
  const values = cells.map((text) => Number(text.replace(",", ".")));
  const wrong = cells.find((_, i) => !Number.isFinite(values[i]));
  if (wrong !== undefined) return noTime(wrong, "the first row has a number");
  const [first = 0] = values;
  const [, perMs] = UNIX.find(([from]) => first >= from) ?? [];
  if (perMs !== undefined) {
    if (options.aheadMs !== undefined) return hasZone(cells[0] as string, "a Unix time is in UTC");
    const originMs = clock.originMs - (clock.aheadMs ?? 0);
    return { atMs: values.map((value) => value / perMs - originMs), zone: "known" };
  }
  if (options.unit === undefined && isSpreadsheetDate(first, clock)) {
    const found = spreadsheetDates(cells, values).map((atMs) => ({ atMs, aheadMs: undefined, isDay: false }));
    return {
      atMs: onClock(found, clock, options),
      zone: options.aheadMs === undefined ? "unknown" : "known",
    };
  }
  const unitMs = duration.parse(`1${options.unit ?? "s"}`);
  if (!isQuantity(unitMs))
    return noTime(cells[0] as string, `${quoted(options.unit ?? "")} is not a unit of time`);
  return { atMs: values.map((value) => value * unitMs), zone: "none" };
}

function hasZone(cell: string, why: string): NoTime {
  const expected =
    'a time without a time zone, because "zone" next to "file" sets it; to set the time zone of the run, use "run.zone"';
  return { ...noTime(cell, why), expected };
}

/** Spreadsheets count days from here, so that 25569 is 1 January 1970. */
const SPREADSHEET_EPOCH_MS = -25_569 * DAY_MS;

/** Whether a number counts days, as spreadsheets save dates: it is a day near the run, or would be beyond the run in seconds. */
function isSpreadsheetDate(value: number, { originMs, lengthMs }: Clock): boolean {
  if (value < 25_569 || value >= 73_051) return false;
  const atMs = value * DAY_MS + SPREADSHEET_EPOCH_MS - originMs;
  return (atMs > -2 * DAY_MS && atMs < lengthMs + 2 * DAY_MS) || 1000 * value > lengthMs;
}

/** Converts dates of spreadsheets. With few decimals a time is off by seconds, so it is rounded to a minute or second. */
function spreadsheetDates(cells: readonly string[], days: readonly number[]): number[] {
  const decimals = cells.reduce((most, text) => Math.max(most, text.split(/[.,]/)[1]?.length ?? 0), 0);
  const stepMs = decimals < 5 ? 60_000 : decimals < 8 ? 1000 : 1;
  return days.map((value) => Math.round((value * DAY_MS + SPREADSHEET_EPOCH_MS) / stepMs) * stepMs);
}

function dates(cells: readonly string[], clock: Clock, options: TimeOptions): readonly number[] | NoTime {
  // Day, month and year can be confused only if all are short numbers.
  const isClear = !/^\d{1,2}[-/]\d{1,2}[-/]/.test(cells[0] ?? "");
  const readings = (isClear ? ORDERS.slice(0, 1) : ORDERS).map((order) => {
    // Keeps the last date, because many requests of a log are in the same second.
    let last: string | undefined;
    let read: Dated | undefined;
    return cells.map((text) => {
      if (text !== last) [last, read] = [text, parseDate(text, order)];
      return read;
    });
  });
  const whole = readings.filter((times): times is Dated[] => !times.includes(undefined));
  const [times, ...others] = whole.filter(
    (reading, i) =>
      whole.findIndex((other) => other.every(({ atMs }, row) => atMs === reading[row]?.atMs)) === i,
  );
  if (times === undefined) {
    const [best = []] = readings.sort((a, b) => b.indexOf(undefined) - a.indexOf(undefined));
    const cell = cells[best.indexOf(undefined)] as string;
    const isShort = /^\d[.,]\d+E\+\d+$/i.test(cell);
    return noTime(cell, isShort ? "a spreadsheet has cut its digits off" : undefined);
  }
  const zoned = cells[times.findIndex(({ aheadMs }) => aheadMs !== undefined)];
  if (options.aheadMs !== undefined && zoned !== undefined) return hasZone(zoned, "it has its own time zone");
  if (others.length === 0 || (options.isShifted && others.every((other) => isShiftOf(other, times))))
    return onClock(times, clock, options);
  // 09/12 may be in September or in December. The date of the run decides.
  const isNear = (row: Dated | undefined, days: number) =>
    Math.abs((row?.atMs ?? 0) - clock.originMs) < days * DAY_MS;
  const all = [times, ...others];
  const [sure] =
    [
      all.filter(([first]) => isNear(first, 2)),
      all.filter((rows) => rows.some((row) => isNear(row, 1))),
    ].find((near) => near.length === 1) ?? [];
  if (sure !== undefined) return onClock(sure, clock, options);
  return noTime(cells[0] as string, "day and month may be swapped");
}

function isShiftOf(a: readonly Dated[], b: readonly Dated[]): boolean {
  const shiftMs = (a[0]?.atMs ?? 0) - (b[0]?.atMs ?? 0);
  return a.every(({ atMs }, i) => atMs - shiftMs === b[i]?.atMs);
}

function onClock(times: readonly Dated[], clock: Clock, options: TimeOptions): number[] {
  const shownMs = clock.aheadMs ?? times.find(({ aheadMs }) => aheadMs !== undefined)?.aheadMs ?? 0;
  return times.map(
    ({ atMs, aheadMs = options.aheadMs ?? shownMs }) => atMs - aheadMs + shownMs - clock.originMs,
  );
}
