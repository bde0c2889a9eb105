import { z } from "zod";
import { listText } from "../../result/text/listed.ts";
import { nearest } from "../../result/text/nearest.ts";
import {
  type CountedTraffic,
  countedTraffic,
  isLog,
  type MeasuredRate,
  type TrafficUnit,
  trafficIn,
  trafficInLog,
} from "../measurements/measured-traffic.ts";
import { mergeRates } from "../measurements/merge-rates.ts";
import { type DataText, overlapsRun, type RequestLog, readMeasured } from "../measurements/read-requests.ts";
import type { RequestTypes } from "../measurements/requests.ts";
import type { Period } from "../measurements/spans.ts";
import type { TableError, WrongMember } from "../measurements/table.ts";
import { isTotalLabel } from "../measurements/table-rows.ts";
import type { TableOptions, TimedTable } from "../measurements/timed-table.ts";
import { MINUTES } from "../measurements/timed-table.ts";
import type { TextContext } from "../parts/moment.ts";
import { measuredMembers } from "../parts/traffic.ts";
import { complaintOf, type Problem } from "../problem.ts";
import { type Clock, printDateTime } from "../units/clock.ts";
import { plainDecimal } from "../units/decimal.ts";
import { type LocatedMap, locatedAt, type Place, plainValue, quoted, type SourceNode } from "./located.ts";

/** How much of a file a request type reads, and the period for which the file has its data. */
export interface FileUse extends Period {
  readonly file: string;
  readonly name: string;
  /** The value of `rows`. */
  readonly rows: string | undefined;
  readonly rowShare: number;
}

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
  const { clock, regions, others, isShared, takenRows, takenColumns } = context;
  const options = optionsOf(node, clock);
  if (options === undefined) return undefined;
  const table = measuredIn(source, options, clock, { words: [name, ...others].sort(), takenRows });
  if (!("zone" in table)) return table;
  if (("rows" in table ? table.rows.length : table.count) === 0) return { member: "file", problem: NO_VALUE };
  const columns = columnsOf(node, options.column, regions);
  const unknown = columns.flatMap(({ region = "", at }) =>
    region === "" || regions.includes(region) ? [] : [unknownRegion(region, at, regions)],
  );
  if (unknown.length > 0) return { problems: unknown };
  const { times = 1, unit, rows } = options;
  const items: SourceNode[] = [];
  const notes = [...(table.notes ?? [])];
  const omitted = regions.filter((id) => columns.every(({ region = id }) => region !== id));
  if (omitted.length > 0)
    notes.push(
      `${source.file}: "column" omits ${listText(omitted)}, so ${name} gets no traffic there from this file`,
    );
  const taken: string[] = [];
  const doubts = [...(table.doubts ?? [])];
  const period =
    "requests" in table ? { from: table.fromMs, to: table.toMs + 1000 } : { from: clock.lengthMs, to: 0 };
  let rowShare = 1;
  for (const { region, column, at } of columns) {
    // With `times`, the scenario takes a share of the traffic, so other requests can use the rest.
    const isOwn = !isShared || options.times !== undefined;
    const wanted = {
      column,
      name,
      unit,
      others,
      isShared: !isOwn,
      isChosen: rows !== undefined,
      takenRows,
      takenColumns,
    };
    const traffic = "requests" in table ? trafficInLog(table, wanted) : trafficIn(table, wanted);
    if (!("rates" in traffic)) return traffic;
    const { rates } = traffic;
    notes.push(...traffic.notes);
    if (traffic.allOf !== undefined && options.times === undefined) taken.push(traffic.allOf);
    doubts.push(...traffic.doubts);
    if (!isTotalLabel(rows ?? "")) rowShare = (table.selectedShare ?? 1) * (traffic.rowShare ?? 1);
    period.from = Math.min(period.from, rates[0]?.from ?? period.from);
    period.to = Math.max(period.to, rates.at(-1)?.to ?? period.to);
    const within = withinRun(rates, clock);
    if (within.length === 0 && traffic.doubts.length === 0) {
      if (rates.length === 0 && !("requests" in table))
        return { member: options.column === undefined ? "file" : "column", problem: NO_VALUE };
      const [from = 0, to = 0] =
        "requests" in table ? [table.fromMs, table.toMs] : [rates[0]?.from, rates.at(-1)?.to];
      const isFileInRun =
        (options.at !== undefined && rows !== undefined) || (rowShare < 1 && overlapsRun(table, clock));
      const problem = outsideRun(from, to, clock);
      if (isFileInRun)
        doubts.push(
          'none of its rows is within the run: change "rows", or "at", which is the time of the first row of the whole file',
        );
      else if ("timeColumn" in table && MINUTES.test(table.timeColumn.name))
        doubts.push(`its times are read as minutes, so ${problem.why}; expected ${problem.expected}`);
      else return { member: "file", problem };
    }
    if (within.length === 0) within.push({ from: 0, to: clock.lengthMs, rate: 0 });
    for (const { from, to, rate } of mergeRates(within)) {
      const stretch = {
        from: `${plainDecimal(from)}ms`,
        to: `${plainDecimal(to)}ms`,
        rate: `${plainDecimal(rate * times)}/s`,
      };
      items.push(locatedAt(region === undefined ? stretch : { region, ...stretch }, at));
    }
  }
  const measured: SourceNode = { kind: "list", items, at: node.at };
  const allOf = taken.length === 0 ? undefined : [rows, ...taken].join(" ").trim();
  return {
    node: replaced(node, measured),
    notes,
    zone: table.zone,
    allOf,
    doubts,
    use: { file: source.file, name, rows, rowShare, ...period },
  };
}

type FileTraffic = TimedTable | RequestLog<CountedTraffic> | TableError | WrongMember;

/** Cache of the data read from each file, because several requests may use the same file. */
const cache = new WeakMap<DataText, Map<string, FileTraffic>>();

function measuredIn(
  source: DataText,
  options: TrafficOptions,
  clock: Clock,
  types: RequestTypes,
): FileTraffic {
  const how = { clock, options, ...types, isOfRun: true };
  const key = JSON.stringify(how);
  const ofFile = cache.get(source) ?? new Map<string, FileTraffic>();
  const isLogOf = (table: TimedTable) => isLog(table, options);
  const measured = ofFile.get(key) ?? readMeasured(source, how, isLogOf, countedTraffic(clock));
  cache.set(source, ofFile.set(key, measured));
  return measured;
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
  const { time, rows, zone, covers, at } = measuredMembers();
  const reading: TextContext = { clock };
  const parsed = z.strictObject({ time, rows, zone, covers, at }).safeParse(given, reading);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const key = String(issue?.path[0]);
  if (issue?.code === "unrecognized_keys") return "expected time, rows, zone, covers or at";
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

/** The column of all traffic, or of each region, each with its position in the scenario file. */
function columnsOf(
  node: LocatedMap,
  column: TrafficOptions["column"],
  regions: readonly string[],
): { region?: string; column: string | undefined; at: Place }[] {
  const place = node.members.get("column")?.value ?? node;
  if (typeof column !== "object") return [{ column, at: place.at }];
  return Object.entries(column).flatMap(([region, name]) => {
    const at = place.kind === "map" ? place.members.get(region)?.keyAt : undefined;
    // A file that replaces the regions still inherits the columns of the former regions.
    const isInherited = at?.line !== undefined && at.file !== place.at.file;
    if (isInherited && !regions.includes(region)) return [];
    return { region, column: name, at: at ?? place.at };
  });
}

function unknownRegion(region: string, at: Place, regions: readonly string[]): Problem {
  const suggestion = nearest(region, regions);
  return {
    kind: "bad-reference",
    ...at,
    path: "",
    found: quoted(region),
    expected: `the id of a region: ${regions.join(", ")}`,
    suggestion,
  };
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
function replaced(node: LocatedMap, measured: SourceNode): SourceNode {
  const fileKeys = Object.keys(measuredMembers());
  const others = [...node.members].filter(([member]) => !fileKeys.includes(member));
  return { ...node, members: new Map([...others, ["measured", { keyAt: node.at, value: measured }]]) };
}
