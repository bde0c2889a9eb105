import type { MeasuredColumn, Reading } from "../../result/measured/beside-measured.ts";
import { quantileIn } from "../../result/measured/simulated-figure.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { type RequestLog, readMeasured } from "../../scenario/measurements/read-requests.ts";
import type { TableError } from "../../scenario/measurements/table.ts";
import type { TimedTable } from "../../scenario/measurements/timed-table.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { openData } from "../../scenario/read/read-source.ts";
import { tableOptionsOf } from "../../scenario/read/traffic-file.ts";
import { ENCODING_EXPECTED, isEncoding } from "../../scenario/text/decode-text.ts";
import { parseZone, printZone } from "../../scenario/units/zone.ts";
import { type Arguments, listOption, refuseOptions, textOption } from "../command.ts";
import { InputError } from "../input-error.ts";
import { measuredColumns } from "./measured-columns.ts";
import { byPeriod, bySlices, type Slices } from "./measured-requests.ts";

/** Largest measurement that is read [bytes]. */
const BYTES_MAX = 100_000_000;

/** The measurements in a file. */
export interface Measurement {
  readonly file: string;
  readonly columns: readonly MeasuredColumn[];
  /** Notes on data that was ignored or looks wrong. */
  readonly notes: readonly string[];
}

/** Time and requests of the run with which measurements are compared. */
interface MeasuredClock {
  /** Start of the scenario, from which times are counted: "2015-02-18T20:00:00". */
  readonly start: string;
  readonly fromMs: number;
  /** End of the run [ms since start]. */
  readonly toMs: number;
  /** The scenario's time zone; undefined if it names none. */
  readonly zone?: string | undefined;
  /** For each of the scenario's traffic files, whether its time zone is known. */
  readonly zones?: ReadonlyMap<string, "known" | "unknown">;
  /** Names of the scenario's requests. */
  readonly steps: readonly string[];
}

/** The clock of a result's run. */
export function measuredClock(result: Result): MeasuredClock {
  const { run } = result.scenario.resolved as { run?: { zone?: string } };
  return { ...result.clock, zone: run?.zone, steps: stepsOf(result) };
}

/**
 * The measurements in the file of `--measured`; undefined without this option.
 *
 * @throws InputError naming the file and what is wrong with it
 */
export async function measuredOption(args: Arguments, run: MeasuredClock): Promise<Measurement | undefined> {
  const file = textOption(args, "measured");
  if (file === undefined) {
    refuseOptions(args, READING_OPTIONS, "it needs --measured FILE");
    return undefined;
  }
  const { read, ...measurement } = await readMeasurement(file, args, run);
  const { columns, notes } = measurement;
  const { fromMs, toMs } = run;
  const isWithin = (reading: Reading) => reading.fromMs >= fromMs && reading.toMs <= toMs;
  if (!columns.some(({ readings }) => readings.some(isWithin)))
    throw new InputError(noRowsText(read, columns, run));
  return { ...measurement, notes: [...notes, ...oddTimes(read, run)] };
}

/** Options that say how to read a measurement. */
const READING_OPTIONS = ["measured-as", "measured-set"] as const;

/** Reads measurements of any time, even outside the run. @throws InputError naming the file and what is wrong with it */
export async function readMeasurement(
  file: string,
  args: Arguments,
  run: MeasuredClock,
): Promise<Measurement & { readonly read: TimedTable | RequestLog<Slices> }> {
  const [mappings, set] = READING_OPTIONS.map((name) => listOption(args, name)) as [string[], string[]];
  const read = readTable(file, { said: mappings, set }, run);
  const isForAllColumns = (text: string) => !text.includes("=") && !("requests" in read && unitOfTook(text));
  const common = mappings.find(isForAllColumns);
  if ("requests" in read && common !== undefined)
    throw new InputError(
      `--measured-as: found "${common}", expected only 'took [ms]': rates, errors and latencies are computed from the single requests in ${file}`,
    );
  const table = "requests" in read ? byPeriod(read, run) : read;
  const names = mappings.filter((text) => text.includes("=") || isForAllColumns(text));
  const doubts = (read.doubts ?? []).map((doubt) => `${file}: ${doubt}`);
  return {
    file,
    columns: measuredColumns(table, names, run.steps),
    notes: [...(table.notes ?? []), ...doubts],
    read,
  };
}

/** The unit of a log's latencies in `--measured-as 'took [s]'`. */
const unitOfTook = (mappings: string): string | undefined =>
  /^took \[(s|ms|us|ns)\]$/.exec(mappings.trim())?.[1];

function readTable(
  file: string,
  { said: mappings, set }: { readonly said: readonly string[]; readonly set: readonly string[] },
  run: MeasuredClock,
): TimedTable | RequestLog<Slices> {
  const clock = {
    originMs: Date.parse(`${run.start}Z`),
    lengthMs: run.toMs,
    aheadMs: run.zone === undefined ? undefined : parseZone(run.zone),
  };
  const pairs = set.map((text) => /^([^=]*)=?(.*)$/s.exec(text)?.slice(1) as [string, string]);
  const manner = tableOptionsOf(Object.fromEntries(pairs), clock);
  if (typeof manner === "string") throw new InputError(`--measured-set: ${manner}`);
  const { encoding } = manner;
  if (encoding !== undefined && !isEncoding(encoding))
    throw new InputError(`--measured-set: encoding: found "${encoding}", expected ${ENCODING_EXPECTED}`);
  const source = openData(file, BYTES_MAX, undefined, encoding);
  if ("problem" in source) throw new InputError(formatProblem({ ...source.problem, expected: "a table" }));
  const quantile = mappings.map(quantileIn).find((share) => share !== undefined);
  const unit = mappings.map(unitOfTook).find((found) => found !== undefined);
  const valueUnit = mappings.map((text) => /\[(.+)\]/.exec(text)?.[1]).find((found) => found !== undefined);
  const how = { clock, options: { ...manner, quantile, tookUnit: unit, unit: valueUnit }, words: run.steps };
  const isLog = ({ from }: TimedTable) => from === "log" || from === "load test";
  const table = readMeasured(source, how, isLog, bySlices(run, unit));
  if ("member" in table) {
    const { expected, why, suggestion } = table.problem;
    const hint = suggestion === undefined ? "" : ` (did you mean "${suggestion}"?)`;
    throw new InputError(
      `${file}: ${table.member}: expected ${expected}${why === undefined ? "" : `: ${why}`}${hint}`,
    );
  }
  if ("problems" in table) throw refusal(table);
  const [undecoded] = "requests" in table ? table.undecoded.values() : [];
  if (undecoded !== undefined) throw refusal(undecoded);
  return table;
}

const refusal = ({ problems }: TableError) => new InputError(problems.map(formatProblem).join("\n"));

/** Times of the first and the last row [ms since start]. */
export function spanOf(read: TimedTable | RequestLog<Slices>): [first: number, last: number] {
  return "requests" in read ? [read.fromMs, read.toMs] : [read.atMs[0] ?? 0, read.atMs.at(-1) ?? 0];
}

/** Notes on times that seem to be in another time zone: dashboards save local time without its zone, Prometheus uses UTC. */
function oddTimes(table: TimedTable | RequestLog<Slices>, run: MeasuredClock): string[] {
  const { file, zone } = table;
  if (run.zone !== undefined || zone === "none") return [];
  const [first, last] = spanOf(table);
  const hours = hoursApart([first, last], [run.fromMs, run.toMs]);
  if (hours !== 0) {
    const shift = `${Math.abs(hours)} h ${hours < 0 ? "earlier" : "later"}`;
    const option = `--measured-set at=${clockText(run.start, first - hours * HOUR_MS)}`;
    const alternative =
      zone === "known" ? `, or run.zone=${printZone(-hours * HOUR_MS)} in the scenario` : "";
    return [
      `${file} begins and ends ${shift} than the run, probably because of another time zone. To correct it: ${option}${alternative}`,
    ];
  }
  const [otherFile] = [...(run.zones ?? [])].find(([, itsZone]) => itsZone !== zone) ?? [];
  if (otherFile === undefined) return [];
  const [utcFile, localFile] = zone === "known" ? [file, otherFile] : [otherFile, file];
  return [
    `${utcFile} has times in UTC, but ${localFile} names no time zone: if it is not UTC, set "run.zone" in the scenario`,
  ];
}

const HOUR_MS = 3_600_000;

/** By how many whole hours a period is later than another of the same length; 0 if the difference is not whole hours. */
function hoursApart(period: readonly [number, number], reference: readonly [number, number]): number {
  const [from, to] = [period[0] - reference[0], period[1] - reference[1]].map((ms) => ms / HOUR_MS) as [
    number,
    number,
  ];
  const hours = Math.round(from);
  // The last row is a little before the end of its period.
  return Math.abs(from - hours) < 0.05 && Math.abs(to - hours) < 0.05 ? hours : 0;
}

/** The message if no row can be compared with the run. */
function noRowsText(
  table: TimedTable | RequestLog<Slices>,
  columns: readonly MeasuredColumn[],
  run: MeasuredClock,
): string {
  const { start, fromMs, toMs } = run;
  const { file } = table;
  const [first, last] = spanOf(table);
  const count = "requests" in table ? table.count : table.rows.length;
  if (count === 0 || first === last)
    return `${file}: found ${count === 0 ? "no rows" : "rows of one time only"}, expected at least two times, because a row covers the time until the next`;
  if (!("requests" in table) && columns.every(({ readings }) => readings.length === 0)) {
    const problems = columns.flatMap(({ problem }) => problem ?? []);
    return problems.length > 0
      ? problems.join("\n")
      : `${file}: found no numbers besides the time column "${table.timeColumn.name}", expected columns of rates or latencies`;
  }
  const span = (from: number, to: number) => `${clockText(start, from)} to ${clockText(start, to)}`;
  const zoneNotes = oddTimes(table, run).map((why) => `\n${why}`);
  return `${file}: found rows from ${span(first, last)}, expected a row that lies completely within the run, ${span(fromMs, toMs)}. To move the first row there: --measured-set at=${clockText(start, fromMs)}${zoneNotes.join("")}`;
}
