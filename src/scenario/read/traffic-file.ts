import { z } from "zod";
import { listText } from "../../result/text/listed.ts";
import { nearest } from "../../result/text/nearest.ts";
import { type CountedTraffic, countedTraffic, isLog, trafficInLog } from "../measurements/log-traffic.ts";
import {
  type MeasuredRate,
  type Traffic,
  type TrafficUnit,
  trafficIn,
} from "../measurements/measured-traffic.ts";
import { mergeRates } from "../measurements/merge-rates.ts";
import { type DataText, overlapsRun, type RequestLog, readMeasured } from "../measurements/read-requests.ts";
import type { RequestTypes } from "../measurements/requests.ts";
import type { Period } from "../measurements/spans.ts";
import { totalLevel } from "../measurements/summary-labels.ts";
import type { TableError, WrongMember } from "../measurements/table.ts";
import type { TableOptions, TimedTable } from "../measurements/timed-table.ts";
import { MINUTES } from "../measurements/timed-table.ts";
import type { TextContext } from "../parts/moment.ts";
import { measuredMembers } from "../parts/traffic.ts";
import { complaintOf, type Problem } from "../problem.ts";
import {
  type LocatedMap,
  locatedAt,
  type Place,
  plainValue,
  quoted,
  type SourceNode,
} from "../text/located.ts";
import { type Clock, printDateTime } from "../units/clock.ts";
import { plainDecimal } from "../units/decimal.ts";
import type { FileUse } from "./reading.ts";

export type ReadTraffic =
  | ({
      readonly node: SourceNode;
      readonly notes: readonly string[];
      readonly doubts: readonly string[];
      readonly use: FileUse;
      /** The traffic that other requests could read from the same file, too; undefined if the scenario selects a part. */
      readonly allOf?: string | undefined;
    } & Pick<TimedTable, "zone">)
  | { readonly problems: Problem[] }
  | WrongMember;

/** Description of a valid `file`. */
export const TRAFFIC_EXPECTED = "a file of measured traffic";
const NO_VALUE = { expected: TRAFFIC_EXPECTED, why: "there is no value in it" };

/** The parts of the scenario that are needed to read a traffic file. */
export interface TrafficContext {
  readonly clock: Clock;
  /** Ids of the regions, which may have their own columns. */
  readonly regions: readonly string[];
  /** Names of the other requests. */
  readonly others: readonly string[];
  /** Whether another request is read from the same file without selecting a part. */
  readonly isShared: boolean;
  /** The rows and columns of the same file that other request types select. */
  readonly takenRows: readonly string[];
  readonly takenColumns: readonly string[];
}

/**
 * Replaces `{file: traffic.csv, column: reserve}` by the traffic in the file: mean rates over periods of the run.
 *
 * @param name name of the traffic, which may also be the name of its column
 * @returns undefined if other keys of the traffic are invalid, which the schema reports
 */
export function withTraffic(
  node: LocatedMap,
  source: DataText,
  name: string,
  context: TrafficContext,
): ReadTraffic | undefined {
  const { clock, regions, others, takenRows } = context;
  const options = optionsOf(node, clock);
  if (options === undefined) return undefined;
  const data = measuredIn(source, options, clock, { words: [name, ...others].sort(), takenRows });
  if (!("zone" in data)) return data;
  const rowCount = "requests" in data ? data.count : data.rows.length;
  if (rowCount === 0) return { member: "file", problem: NO_VALUE };
  const columns = columnsOf(node, options.column, regions);
  const problems = unknownRegions(columns, regions);
  if (problems.length > 0) return { problems };

  const notes = [...(data.notes ?? []), ...omittedRegionNotes(source.file, name, columns, regions)];
  const doubts = [...(data.doubts ?? [])];
  const items: SourceNode[] = [];
  const traffics: Traffic[] = [];
  let rowShare = 1;
  for (const column of columns) {
    const traffic = trafficOfColumn(data, column.name, name, options, context);
    if (!("rates" in traffic)) return traffic;
    traffics.push(traffic);
    notes.push(...traffic.notes);
    doubts.push(...traffic.doubts);
    rowShare = rowShareOf(data, traffic, options);
    const rates = withinRun(traffic.rates, clock);
    if (rates.length === 0 && traffic.doubts.length === 0) {
      const reason = whyNoTraffic(data, traffic, options, clock);
      if ("member" in reason) return reason;
      doubts.push(reason.doubt);
    }
    if (rates.length === 0) rates.push({ from: 0, to: clock.lengthMs, rate: 0 });
    for (const rate of mergeRates(rates)) items.push(rateNode(rate, options.times ?? 1, column));
  }
  return {
    node: withMeasured(node, { kind: "list", items, at: node.at }),
    notes,
    zone: data.zone,
    allOf: wholeTrafficName(traffics, options),
    doubts,
    use: { file: source.file, name, rows: options.rows, rowShare, ...periodOf(data, traffics, clock) },
  };
}

/** The contents of a file: a table of rates or counts, or a log of single requests. */
type TrafficData = TimedTable | RequestLog<CountedTraffic>;

function trafficOfColumn(
  data: TrafficData,
  column: string | undefined,
  name: string,
  { unit, rows, times }: TrafficOptions,
  { others, isShared, takenRows, takenColumns }: TrafficContext,
): Traffic | TableError | WrongMember {
  const selection = {
    column,
    name,
    unit,
    others,
    // With `times`, the scenario takes a share of the traffic, so other requests can use the rest.
    isShared: isShared && times === undefined,
    isChosen: rows !== undefined,
    takenRows,
    takenColumns,
  };
  return "requests" in data ? trafficInLog(data, selection) : trafficIn(data, selection);
}

/** The share of the file's rows that the traffic accounts for. Rows of totals account for all. */
function rowShareOf(data: TrafficData, traffic: Traffic, { rows = "" }: TrafficOptions): number {
  if (totalLevel(rows) > 0) return 1;
  return (data.selectedShare ?? 1) * (traffic.rowShare ?? 1);
}

/** No traffic within the run is an error. It is only a doubt if other rows may be within the run, or if the times are minutes. */
function whyNoTraffic(
  data: TrafficData,
  traffic: Traffic,
  options: TrafficOptions,
  clock: Clock,
): { readonly doubt: string } | WrongMember {
  const { rates } = traffic;
  if (rates.length === 0 && !("requests" in data))
    return { member: options.column === undefined ? "file" : "column", problem: NO_VALUE };
  const problem =
    "requests" in data
      ? outsideRun(data.fromMs, data.toMs, clock)
      : outsideRun(rates[0]?.from ?? 0, rates.at(-1)?.to ?? 0, clock);
  const isSelectionMoved = options.at !== undefined && options.rows !== undefined;
  const isPartOfFile = rowShareOf(data, traffic, options) < 1;
  if (isSelectionMoved || (isPartOfFile && overlapsRun(data, clock)))
    return {
      doubt:
        'none of its rows is within the run: change "rows", or "at", which is the time of the first row of the whole file',
    };
  if ("timeColumn" in data && MINUTES.test(data.timeColumn.name))
    return { doubt: `its times are read as minutes, so ${problem.why}; expected ${problem.expected}` };
  return { member: "file", problem };
}

/** A rate as a scenario would write it, multiplied by `times`. */
function rateNode({ from, to, rate }: MeasuredRate, times: number, { region, at }: RegionColumn): SourceNode {
  const written = {
    from: `${plainDecimal(from)}ms`,
    to: `${plainDecimal(to)}ms`,
    rate: `${plainDecimal(rate * times)}/s`,
  };
  return locatedAt(region === undefined ? written : { region, ...written }, at);
}

/** Names the rows and columns that were read in full without having the request type's name; undefined if there are none. */
function wholeTrafficName(traffics: readonly Traffic[], { rows, times }: TrafficOptions): string | undefined {
  const names = traffics.map(({ allOf }) => allOf).filter((allOf) => allOf !== undefined);
  if (times !== undefined || names.length === 0) return undefined;
  return [rows, ...names].join(" ").trim();
}

/** The period for which the file has data. */
function periodOf(data: TrafficData, traffics: readonly Traffic[], { lengthMs }: Clock): Period {
  // A table starts with an empty period, which its rates widen.
  const period = "requests" in data ? { from: data.fromMs, to: data.toMs + 1000 } : { from: lengthMs, to: 0 };
  for (const { rates } of traffics) {
    period.from = Math.min(period.from, rates[0]?.from ?? period.from);
    period.to = Math.max(period.to, rates.at(-1)?.to ?? period.to);
  }
  return period;
}

type FileTraffic = TrafficData | TableError | WrongMember;

/** Cache of the data read from each file, because several requests may use the same file. */
const cache = new WeakMap<DataText, Map<string, FileTraffic>>();

function measuredIn(
  source: DataText,
  options: TrafficOptions,
  clock: Clock,
  types: RequestTypes,
): FileTraffic {
  const settings = { clock, options, ...types, isOfRun: true };
  const key = JSON.stringify(settings);
  const ofFile = cache.getOrInsert(source, new Map());
  const isLogOf = (table: TimedTable) => isLog(table, options);
  return ofFile.getOrInsertComputed(key, () =>
    readMeasured(source, settings, isLogOf, countedTraffic(clock)),
  );
}

interface TrafficOptions extends TableOptions {
  readonly column?: string | Readonly<Record<string, string>> | undefined;
  readonly unit?: TrafficUnit | undefined;
  readonly times?: number | undefined;
}

/**
 * Parses the options for reading a file of measurements, which have the same keys as those of a traffic file.
 *
 * @returns an error message if an option is invalid
 */
export function tableOptionsOf(given: Readonly<Record<string, string>>, clock: Clock): TableOptions | string {
  const { time, rows, zone, covers, at, encoding } = measuredMembers();
  const reading: TextContext = { clock };
  const parsed = z.strictObject({ time, rows, zone, covers, at, encoding }).safeParse(given, reading);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const key = String(issue?.path[0]);
  if (issue?.code === "unrecognized_keys") return "expected time, rows, zone, covers, at or encoding";
  const { expected = issue?.message } =
    complaintOf(issue?.code === "custom" ? issue.params : undefined) ?? {};
  return `${key}: found "${given[key]}", expected ${expected}`;
}

function optionsOf(node: LocatedMap, clock: Clock): TrafficOptions | undefined {
  const values = Object.fromEntries([...node.members].map(([key, { value }]) => [key, plainValue(value)]));
  const { measured: _, ...members } = measuredMembers();
  const reading: TextContext = { clock };
  const parsed = z.object(members).safeParse(values, reading);
  return parsed.success ? parsed.data : undefined;
}

/** A column to read, with its position in the scenario file. */
interface RegionColumn {
  /** Absent if the column has the traffic of all regions. */
  readonly region?: string;
  /** Undefined if the scenario names no column. */
  readonly name: string | undefined;
  readonly at: Place;
}

/** The column of all traffic, or of each region. */
function columnsOf(
  node: LocatedMap,
  column: TrafficOptions["column"],
  regions: readonly string[],
): RegionColumn[] {
  const columnNode = node.members.get("column")?.value ?? node;
  if (typeof column !== "object") return [{ name: column, at: columnNode.at }];
  const columns: RegionColumn[] = [];
  for (const [region, name] of Object.entries(column)) {
    const keyAt = columnNode.kind === "map" ? columnNode.members.get(region)?.keyAt : undefined;
    // A file that replaces the regions still inherits the columns of the former regions.
    const isInherited = keyAt?.line !== undefined && keyAt.file !== columnNode.at.file;
    if (isInherited && !regions.includes(region)) continue;
    columns.push({ region, name, at: keyAt ?? columnNode.at });
  }
  return columns;
}

function unknownRegions(columns: readonly RegionColumn[], regions: readonly string[]): Problem[] {
  const problems: Problem[] = [];
  for (const { region, at } of columns) {
    if (!region || regions.includes(region)) continue;
    problems.push({
      kind: "bad-reference",
      ...at,
      path: "",
      found: quoted(region),
      expected: `the id of a region: ${regions.join(", ")}`,
      suggestion: nearest(region, regions),
    });
  }
  return problems;
}

function omittedRegionNotes(
  file: string,
  name: string,
  columns: readonly RegionColumn[],
  regions: readonly string[],
): string[] {
  const hasColumn = (id: string) => columns.some(({ region }) => region === undefined || region === id);
  const omitted = regions.filter((id) => !hasColumn(id));
  if (omitted.length === 0) return [];
  return [`${file}: "column" omits ${listText(omitted)}, so ${name} gets no traffic there from this file`];
}

/** The traffic within the run. */
function withinRun(traffic: readonly MeasuredRate[], { lengthMs }: Clock): MeasuredRate[] {
  return traffic
    .filter(({ from, to }) => to > 0 && from < lengthMs)
    .map(({ from, to, rate }) => ({ from: Math.max(0, from), to: Math.min(to, lengthMs), rate }));
}

function outsideRun(from: number, to: number, { originMs, lengthMs }: Clock): WrongMember["problem"] {
  const span = (fromMs: number, toMs: number) =>
    [fromMs, toMs].map((ms) => printDateTime(Math.round(originMs + ms)).replace("T", " ")).join(" to ");
  return {
    expected: `traffic within the run, ${span(0, lengthMs)}; to move it, set "at" to the time of its first row`,
    why: `it covers ${span(from, to)}`,
  };
}

/** Replaces the keys for the file by the traffic that was read from it. */
export function withMeasured(node: LocatedMap, measured: SourceNode): SourceNode {
  const fileKeys = Object.keys(measuredMembers());
  const others = [...node.members].filter(([member]) => !fileKeys.includes(member));
  return { ...node, members: new Map([...others, ["measured", { keyAt: node.at, value: measured }]]) };
}
