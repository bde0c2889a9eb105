import { firstLines, LOG_HEADER, type LogLine, logTable } from "./log-table.ts";
import { durationInFields, durationInLine, withUnit } from "./request-duration.ts";
import { SkippedLineCounter } from "./skipped-lines.ts";
import type { DataTable, TableRow } from "./table.ts";

/** The time in a line of a web server's log: [12/Sep/2026:09:45:00 +0000], or 2026-09-12T09:45:00Z between spaces. */
const BRACKETED = /\[(\d{1,2}\/[A-Z][a-z]{2}\/\d{4}[: ]\d{2}:\d{2}:\d{2}(?:\.\d+)?(?: [-+]\d{4})?)\]/;
const ISO = /(?:^|[\s[])(\d{4}-\d{2}-\d{2}T[\d:]+(?:\.\d+)?(?:Z|[-+]\d{2}:?\d{2})?)(?=[\s\]])/;
/** "GET /reserve?seat=12 HTTP/1.1": the path names the request, the query is ignored. Envoy has status 0 if the caller gave up. */
const REQUEST = /"([A-Z]+) (?:https?:\/\/[^\s"/]+)?([^\s"?]+)[^"]*"(?:\s+(\d{3}|0)(?!\d))?/;
/** A request without quotes: GET /reserve?seat=12 200 */
const BARE_REQUEST = /(?:^|\s)([A-Z]{3,7}) (\/[^\s?]*)\S*(?: HTTP\/\S+)? (\d{3}|-)(?!\d)/;
/** Load balancers of AWS and HAProxy write the status before the request, after the durations of its parts. */
const STATUS_BEFORE = /(?:\/[-+]?\d+|(?:\s-?\d+(?:\.\d+)?){3})\s(\d{3}|-1)\s[^"]*"/;
/** Application balancers of AWS also log when they received the request: 0 2026-09-12T10:00:00.130Z "forward" */
const CREATED = /"\s-?\d*\s(\d{4}-\d{2}-\d{2}T[\d:.]+Z)\s"/;
/** The status after a broken request. */
const BROKEN = /"[^"]*"\s+(\d{3})(?!\d)/;
/** nginx Proxy Manager: 200 200 - GET https shop.example "/browse" */
const PROXY_MANAGER = /\s(\d{3}) - ([A-Z]+) https? \S+ "([^"?]*)/;
/** [GIN] 2026/09/12 - 10:00:00 | 200 |  12.3ms |  10.0.0.1 | GET  "/browse" */
const GIN =
  /^\[GIN\] (\d{4}\/\d\d\/\d\d) - (\d\d:\d\d:\d\d) \|\s*(\d{3})\s*\|\s*([^|]*?)\s*\|[^|]*\|\s*([A-Z]+)\s+"([^"?]*)/;
/** Of the lines that Rails writes about a request, the first has its path. */
const RAILS = /\bStarted ([A-Z]+) "([^"?]*)[^"]*" for \S+ at (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [-+]\d{4})/;
/** Codes that colour a line in a terminal. */
const COLOURS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, "g");

/** The path in a cell, without method, server and query: "GET https://shop/orders?id=7" becomes "/orders". */
export const pathIn = (cell: string): string =>
  cell.replace(/^(?:[A-Z]+\s+(?=\/|http))?(?:https?:\/\/[^/]+)?/i, "").split("?")[0] as string;

/** A line without colours and no-break spaces. */
const plainLine = (text: string) => text.replace(COLOURS, "").replaceAll("\u00a0", " ");

/** The request in a line of a log, by the first format that fits; undefined for a line without a time. */
export function requestIn(text: string): LogLine | undefined {
  const line = plainLine(text);
  return railsRequest(line) ?? ginRequest(line) ?? accessLogRequest(line);
}

function railsRequest(line: string): LogLine | undefined {
  const match = RAILS.exec(line);
  if (match === null) return undefined;
  const [, method = "", path = "", time = ""] = match;
  return [time, method, path, "", "", "start"];
}

function ginRequest(line: string): LogLine | undefined {
  const match = GIN.exec(line);
  if (match === null) return undefined;
  const [, day, timeOfDay, status = "", took = "", method = "", path = ""] = match;
  return [`${day} ${timeOfDay}`, method, path, status, withUnit(took), "end"];
}

/** Any line with a time counts as a request, even if its method and path cannot be read. */
function accessLogRequest(line: string): LogLine | undefined {
  const match = BRACKETED.exec(line) ?? ISO.exec(line);
  if (match === null) return undefined;
  const [stamp, time = ""] = match;
  const afterTime = line.slice(match.index + stamp.length);
  const request =
    quotedRequest(time, afterTime, line) ??
    proxyManagerRequest(time, afterTime) ??
    bareRequest(time, afterTime);
  if (request !== undefined) return request;
  const status = BROKEN.exec(afterTime)?.[1] ?? STATUS_BEFORE.exec(afterTime)?.[1] ?? "";
  return [time, "", "", status, ...durationInLine(line)];
}

function quotedRequest(time: string, afterTime: string, line: string): LogLine | undefined {
  const match = REQUEST.exec(afterTime) ?? REQUEST.exec(line);
  if (match === null) return undefined;
  const [, method = "", path = "", statusAfter] = match;
  const status = statusAfter ?? STATUS_BEFORE.exec(afterTime)?.[1] ?? "";
  const [took, loggedAt] = durationInLine(line);
  const created = CREATED.exec(afterTime)?.[1];
  if (created !== undefined) return [created, method, path, status, took, "start"];
  return [time, method, path, status, took, loggedAt];
}

function proxyManagerRequest(time: string, afterTime: string): LogLine | undefined {
  const match = PROXY_MANAGER.exec(afterTime);
  if (match === null) return undefined;
  const [, status = "", method = "", path = ""] = match;
  return [time, method, path, status, "", "end"];
}

function bareRequest(time: string, afterTime: string): LogLine | undefined {
  const match = BARE_REQUEST.exec(afterTime);
  if (match === null) return undefined;
  const [request, method = "", path = "", status = ""] = match;
  // The logger morgan writes the duration right after the status.
  const afterStatus = afterTime.slice(match.index + request.length);
  const took = /^ (\d+(?:\.\d+)? ms)\b/.exec(afterStatus)?.[1] ?? "";
  return [time, method, path, status.replace("-", ""), withUnit(took), "end"];
}

/** Reads the log of a web server, as Apache, nginx and proxies write it; undefined for other texts. */
export function webLog(text: string, file: string): DataTable | undefined {
  const head = firstLines(text);
  if (head.some((line) => line.startsWith("#Fields: "))) return w3cLog(text.split("\n"), file);
  const [first = "", second = ""] = head;
  if (requestIn(first) === undefined && isHeader(first, second)) return undefined;
  if (!head.some(isOfLog)) return undefined;
  const lines = text.split("\n");
  const isOfRails = (line: string) => RAILS.test(plainLine(line));
  const ofRequests = head.some(isOfRails) ? lines.map((line) => (isOfRails(line) ? line : "")) : lines;
  return logTable(ofRequests, file, requestIn);
}

/** Whether a line begins like that of a log, and is no row of a table. */
function isOfLog(line: string): boolean {
  const request = requestIn(line);
  if (request === undefined) return false;
  const [, , path] = request;
  const hasBrackets = /[[\]]/.test(line);
  const isJsonOrLtsv = /^\{|^\w+:\S*\t/.test(line);
  return (hasBrackets || path !== "") && !isJsonOrLtsv;
}

/** Whether a line holds the column names of a table, because a log may be saved as a table. */
function isHeader(first: string, second: string): boolean {
  return ["\t", ",", ";", "|"].some((sign) => {
    const cells = first.split(sign).length;
    return cells > 1 && cells === second.split(sign).length;
  });
}

/** The extended log format of the W3C, which IIS and CDNs write: a remark names the columns, and spaces or tabs separate them. */
function w3cLog(lines: readonly string[], file: string): DataTable {
  let fields: readonly string[] = [];
  let indices: readonly number[] = [];
  const skipped = new SkippedLineCounter();
  const rows: TableRow[] = [];
  for (const [i, line] of lines.entries()) {
    if (line.startsWith("#Fields: ")) {
      fields = line.slice("#Fields: ".length).trim().split(/\s+/);
      indices = ["date", "time", "cs-method", "cs-uri-stem", "sc-status"].map((name) => fields.indexOf(name));
    }
    if (line.trim() === "" || line.startsWith("#")) continue;
    const cells = line.split(/\s/);
    const [date = "", time = "", method = "", path = "", status = ""] = indices.map((index) => cells[index]);
    if (cells.length < fields.length || !/^\d/.test(time)) {
      skipped.add(i + 1, line);
      continue;
    }
    const took = durationInFields(new Map(fields.map((name, at) => [name, cells[at] ?? ""])));
    // All times of this format are in UTC. IIS and CloudFront log the end of a request.
    rows.push({ line: i + 1, cells: [`${date} ${time}Z`.trim(), method, path, status, took, "end"] });
  }
  return {
    file,
    header: { line: 1, cells: LOG_HEADER },
    rows,
    separator: undefined,
    skipped,
  };
}
