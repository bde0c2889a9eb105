import { withoutZone } from "../units/zone.ts";

/** A date and time, as a clock shows them. */
export interface Dated {
  /** [ms since 1970 on that clock] */
  readonly atMs: number;
  /** How far that clock is ahead of UTC [ms]; undefined if the text does not say it. */
  readonly aheadMs: number | undefined;
  /** Whether the text has a date without a time. */
  readonly isDay: boolean;
}

/** Orders of day, month and year in a date such as 09/12/26. */
export const ORDERS = ["dmy", "mdy", "ymd"] as const;
type Order = (typeof ORDERS)[number];

const HOUR_MS = 3_600_000;
const TIME =
  /^(上午|下午|午前|午後)?\s*(\d{1,2})(?::|\s?h\s?|[时時])(\d{2})[分m]?(?::?(\d{2})(?:[.,](\d{1,9}))?[秒s]?)?\s*(?:(a|p)\.?\s?m\.?|uhr)?$/i;

/** "9:45", "09:45:00.250", "9:45 PM", "9h45", "下午9:45" -> ms since midnight. 23:59:60 is a leap second. */
export function parseTime(text: string): number | undefined {
  const [, before, hours, minutes, seconds = "0", fraction = "0", after] = TIME.exec(startOf(text)) ?? [];
  if (hours === undefined || Number(minutes) > 59 || Number(seconds) > 60) return undefined;
  if (Number(hours) === 24 && Number(minutes) + Number(seconds) === 0) return 24 * HOUR_MS;
  const half = before === undefined ? after?.toLowerCase() : /上午|午前/.test(before) ? "a" : "p";
  if (Number(hours) > (half === undefined ? 23 : 12) || (after !== undefined && Number(hours) === 0))
    return undefined;
  const hourOfDay = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === "p" ? 12 : 0);
  return (
    ((hourOfDay * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 +
    Math.round(Number(`0.${fraction}`) * 1000)
  );
}

/** The start of a period such as "10:00 - 10:05". */
function startOf(text: string): string {
  return text
    .normalize("NFKC")
    .trim()
    .replace(/\s+[-\u2013]\s+\d.*$/, "");
}

/** Beginnings of the months' names in English, German, French, Spanish, Italian and Portuguese, without accents. */
const MONTHS = [
  "jan ene gen",
  "feb fev",
  "mar mrz",
  "apr avr abr",
  "may mai mag",
  "jun juin giu",
  "jul juil lug",
  "aug aou ago",
  "sep set",
  "oct okt ott out",
  "nov",
  "dec dez dic",
].map((names) => names.split(" "));

const NAME = "(?<m>\\p{L}{3,10})\\.?";
const DAY_OF: readonly RegExp[] = [
  /^(?<y>\d{4})(?:[-/.]\s?|年)(?<m>\d{1,2})(?:[-/.]\s?|月)(?<d>\d{1,2})(?:日|\.(?!\d))?/,
  /^(?<y>\d{4})(?<m>\d{2})(?<d>\d{2})(?=T|$|\d{2}(?:\d{2}){0,2}$)/,
  /^(?<d>\d{1,2})\.\s?(?<m>\d{1,2})\.\s?(?<y>\d{4}|\d{2}(?!\d|:))/,
  /^(?<a>\d{1,2})[-/](?<b>\d{1,2})[-/](?<c>\d{4}|\d{2}(?!\d|:))/,
  new RegExp(
    `^(?<d>\\d{1,2})(?:\\.\\s?|[-/\\s]|\\sde\\s)${NAME}(?:[-/\\s]|\\sde\\s)(?<y>\\d{4}|\\d{2}(?!\\d|:))`,
    "u",
  ),
  new RegExp(`^${NAME}\\s(?<d>\\d{1,2}),?\\s(?<y>\\d{4})`, "u"),
];

/** Reads a date and time as programs, spreadsheets and logs write it. A date alone is its midnight. */
export function parseDate(text: string, order: Order): Dated | undefined {
  const plain = withYearFirst(startOf(text));
  const found = DAY_OF.map((pattern) => pattern.exec(plain)).find((match) => match !== null);
  if (found === undefined) return undefined;
  const midnightMs = midnightOf(found.groups ?? {}, order);
  if (midnightMs === undefined) return undefined;
  const rest = plain.slice(found[0].length).replace(/^(?:T|:|,?\s+(?:@\s|at\s|um\s|à\s)?)(?=\S)/, "");
  const { time, aheadMs } = withoutZone(rest);
  const timeOfDay = time === "" ? 0 : parseTime(time.replace(/^(\d{2})(\d{2})?(\d{2})?$/, withColons));
  return timeOfDay === undefined ? undefined : { atMs: midnightMs + timeOfDay, aheadMs, isDay: rest === "" };
}

/** After a date, a time may be an hour alone, or have no colons: "10", "100000". */
const withColons = (_: string, hours: string, minutes = "00", seconds = "00") =>
  `${hours}:${minutes}:${seconds}`;

/** Removes the weekday, and puts the year before the time: "Thu Dec 31 10:00:00 UTC 2026". */
function withYearFirst(text: string): string {
  const [, weekday = "", rest = ""] = /^(\p{L}{2,10})\.?,?\s+(.*)$/u.exec(text) ?? [];
  const date = weekday !== "" && monthOf(weekday) === undefined ? rest : text;
  return date
    .replace(/^(\p{L}{3}\s+\d{1,2})\s+([\d:.]+)(\s+[A-Z]{3,4})?\s+(\d{4})$/u, "$1 $4 $2$3")
    .replace(/\s+/g, " ");
}

function midnightOf(parts: Readonly<Record<string, string | undefined>>, order: Order): number | undefined {
  const { a, b, c } = parts;
  // A year of four digits comes last.
  const at = (part: string) => [a, b, c][(c?.length === 4 && order === "ymd" ? "dmy" : order).indexOf(part)];
  const [year = "", month = "", day = ""] =
    a === undefined ? [parts.y, parts.m, parts.d] : [at("y"), at("m"), at("d")];
  const monthOfYear = /^\d/.test(month) ? Number(month) : monthOf(month);
  if (monthOfYear === undefined) return undefined;
  const midnight = new Date(
    Date.UTC(Number(year) + (year.length === 2 ? 2000 : 0), monthOfYear - 1, Number(day)),
  );
  const isReal = midnight.getUTCMonth() === monthOfYear - 1 && midnight.getUTCDate() === Number(day);
  return isReal ? midnight.getTime() : undefined;
}

function monthOf(name: string): number | undefined {
  const plain = name.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  // "juin" and "juil" begin alike.
  const index = MONTHS.findIndex((names) => names.some((start) => plain.startsWith(start)));
  return index < 0 ? undefined : index + 1;
}
