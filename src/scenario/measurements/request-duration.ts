import type { LoggedAt } from "./log-table.ts";
import { unitWord } from "./unit-word.ts";

/** The duration of a request in its log: "0.012 s". A plain number, "0.012", has an unknown unit; "" means that there is none. */
type RequestDuration = string;

/** A duration in a line, and whether the line has the time of the request's start or end. */
type DurationInLine = readonly [took: RequestDuration, loggedAt: LoggedAt];

/** Log formats with a duration after the request, its unit, and whether they have the time of the start or the end. */
const FORMATS: readonly (readonly [format: RegExp, unit: string, loggedAt: LoggedAt])[] = [
  // HAProxy's timers end in the total duration: 0/0/0/12/12 200. A plus means that the answer was still under way.
  [/\s(?:-?\d+\/){4}\+?(\d+)\s(?:\d{3}|-1)\s/, "ms", "start"],
  // Envoy: status, flags, in Istio three causes, bytes in and out, total duration, duration of the upstream.
  [/^\[[^\]]+\] "[^"]*" \d{1,3} \S+ (?:\S+ \S+ "[^"]*" )?\d+ \d+ (\d+) (?:\d+|-) "/, "ms", "start"],
  // Traefik: number of the request, names of router and server.
  [/"\s\d+\s"[^"]*"\s"[^"]*"\s(\d+)ms$/, "ms", "start"],
  // The Ingress controller of nginx: length and duration of the request, names of upstreams.
  [/"\s\d+\s(\d+\.\d{3})\s\[[^\]]*\]\s\[/, "s", "end"],
  // nginx writes seconds with three decimals.
  [/\brequest_time"?[=:]\s?"?(\d+\.\d{3})s?\b/, "s", "end"],
  [/\brt="?(\d+\.\d{3})s?\b.*\surt=/, "s", "end"],
];
/** Load balancers of AWS: time until the request is forwarded, answered, and the answer returned, before two statuses. */
const IN_PARTS = /\s(-1|\d+\.\d+) (-1|\d+\.\d+) (-1|\d+\.\d+) (?:\d{3}|-) (?:\d{3}|-) /;
/** The type of a connection, with which only application balancers begin a line. They log the end of a request, classic ones its start. */
const APPLICATION_BALANCER = /^(?:https?|h2|grpcs?|wss?) /;
/** A duration with its unit, as Go programs write it: "12.3ms", "1m2.5s". U+FFFD is the µ of a code page. */
const WITH_UNIT = /^(?:(\d+)m)?(\d+(?:\.\d+)?) ?(ns|[uµμ\ufffd]s|ms|s)$/;
const LAST_WITH_UNIT = /(?:\s\d+(?:\.\d+)? ?(?:ns|[uµμ\ufffd]s|ms|s))+$/;
/** No server writes longer lines, and they would take long to search. */
const LINE_MAX = 20_000;

/** The duration in a line of a server's log. */
export function durationInLine(text: string): DurationInLine {
  const line = text.trimEnd();
  if (line.length > LINE_MAX) return ["", ""];
  for (const [format, unit, loggedAt] of FORMATS) {
    const [, time] = format.exec(line) ?? [];
    if (time !== undefined) return [`${time} ${unit}`, loggedAt];
  }
  const parts = IN_PARTS.exec(line)?.slice(1).map(Number);
  if (parts !== undefined) {
    // After -1, the request was never answered, and its duration is unknown.
    const took = parts.includes(-1) ? "" : `${parts.reduce((sum, part) => sum + part, 0).toFixed(6)} s`;
    return [took, APPLICATION_BALANCER.test(line) ? "end" : "start"];
  }
  const [last] = LAST_WITH_UNIT.exec(line) ?? [];
  return [last === undefined ? numberAdded(line) : longestOf(last), ""];
}

/** The longest of several durations with units. It is that of the whole request, the others are those of servers behind. */
function longestOf(text: string): RequestDuration {
  const found = text.match(/\d+(?:\.\d+)? ?[nuµμ\ufffdm]?s\b/g) ?? [];
  const inNs = (duration: string) => {
    const [time = "", unit = ""] = withUnit(duration).split(" ");
    return Number(time) * (TIMES.get(unit) ?? 0);
  };
  return withUnit(found.sort((a, b) => inNs(b) - inNs(a))[0] ?? "");
}

/** Status and size of a response. Users add fields of their own after them. */
const ADDED_BEHIND = /"\s\d{3}\s(?:\d+|-)\s/;

/** A number, or several for several servers that were tried: "2.000,0.018". */
const NUMBERS =
  /^(?:(?:\d+(?:\.\d+)?|-)(?:,(?:\d+(?:\.\d+)?|-))*|"(?:\d+(?:\.\d+)?|-)(?:,(?:\d+(?:\.\d+)?|-))*"|"?-"?)$/;

/**
 * The last number at the end of a line, or else right after the size. If nginx writes several durations, the longest is that of the whole
 * request.
 */
function numberAdded(line: string): RequestDuration {
  const common = ADDED_BEHIND.exec(line);
  if (common === null) return "";
  const added = line.slice(common.index + common[0].length).replace(/(?:,| :) (?=[-\d])/g, ",");
  const cells = added.split(" ");
  const isOther = (cell: string) => !NUMBERS.test(cell);
  const places = [cells.slice(cells.findLastIndex(isOther) + 1), cells.slice(0, cells.findIndex(isOther))];
  const numbers =
    places
      .map((some) => some.flatMap((cell) => cell.match(/\d[\d.]*/g) ?? []))
      .find((some) => some.length > 0) ?? [];
  const seconds = numbers.filter((number) => /^\d{1,6}\.\d{3}$/.test(number));
  return seconds.sort((a, b) => Number(b) - Number(a))[0] ?? numbers.at(-1) ?? "";
}

/** Names of fields with the duration, in lower case, perhaps with a unit: "duration", "response_time_ms". */
const NAMES =
  /^(?:(?:http|req(?:uest)?|response|total)[._-]?)*(?:duration|latency|elapsed|took|time[._-]?taken|(?<=req(?:uest)?[._-]?|response[._-]?)time)(?:[._-]([a-zµ]+)|(ns|us|ms))?$/;

/** The duration in the fields of a log entry. Their names are in lower case. */
export function durationInFields(fields: ReadonlyMap<string, string>): RequestDuration {
  let bare = "";
  for (const [name, value] of fields) {
    const named = NAMES.exec(name);
    if (named === null) continue;
    const duration = withUnit(value);
    if (duration !== "") return duration;
    if (!/^\d+(?:\.\d+)?(?:e-\d+)?$/.test(value)) continue;
    const word = named[1] ?? named[2];
    const unit = word === undefined ? unitByServer(name, value, fields) : unitWord(word)?.unit;
    if (unit !== undefined && TIMES.has(unit)) return `${value} ${unit}`;
    if (word === undefined) bare ||= value;
  }
  return bare;
}

/** Units of durations, in nanoseconds. */
const TIMES: ReadonlyMap<string, number> = new Map([
  ["ns", 1],
  ["us", 1e3],
  ["ms", 1e6],
  ["s", 1e9],
]);

/** Unit of a duration without one, if other fields show which server wrote it. */
function unitByServer(name: string, value: string, fields: ReadonlyMap<string, string>): string | undefined {
  const isFraction = value.includes(".");
  // nginx
  if (name === "request_time" || name === "reqtime") return /^\d+\.\d{1,3}$/.test(value) ? "s" : undefined;
  // IIS, and CloudFront
  if (name === "time-taken")
    return fields.has("sc-win32-status") ? "ms" : fields.has("x-edge-location") ? "s" : undefined;
  if (name !== "duration") return undefined;
  // Traefik
  if (fields.has("downstreamstatus")) return "ns";
  // Envoy
  if (fields.has("response_flags") && !isFraction) return "ms";
  // Caddy writes whole numbers only if its settings choose another unit.
  return fields.get("msg") === "handled request" && isFraction ? "s" : undefined;
}

export function withUnit(text: string): RequestDuration {
  const [, minutes, time, word = ""] = WITH_UNIT.exec(text) ?? [];
  if (time === undefined) return "";
  const inAll = minutes === undefined ? time : String(60 * Number(minutes) + Number(time));
  return `${inAll} ${word.replace(/[µμ\ufffd]/, "u")}`;
}
