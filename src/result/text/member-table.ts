import { unitOf } from "../csv/header.ts";
import { countsOf } from "../derived/counts.ts";
import type { FigureUnit } from "../figures/figure.ts";
import type { Result } from "../result.ts";
import { figureText } from "./figure-text.ts";
import { listText } from "./listed.ts";
import { joined, pathText, withText, withTimeText } from "./message.ts";
import type { ReportCell, ReportTable } from "./report-table.ts";

type Path = readonly (string | number)[];

/** The headings of a table, each with the path of its figure within a member of the result, or a function that makes the cell. */
type Columns = Readonly<Record<string, string | ((member: Path) => ReportCell)>>;

const UNITS: Readonly<Record<string, FigureUnit>> = {
  ms: "ms",
  "1/s": "1/s",
  "0..1": "share",
  fen: "fen",
  B: "B",
};

/** Reasons whose names in `result.json` say too little. */
const REASONS: Readonly<Record<string, string>> = {
  "refused.early": "by access servers, to protect a set",
  "refused.later": "asked to come back later",
  "refused.admission": "not admitted",
  "lost.full": "buffer full",
  "lost.loss": "packet loss",
  "lost.cut": "sent on a cut line",
  "lost.inFlight": "in flight when the line was cut",
  "bytes.shown": "packets shown to groups",
};

const NAMES_MAX = 6;

const valueAt = (root: unknown, path: Path): unknown =>
  path.reduce<unknown>(
    (at, key) => (typeof at === "object" && at !== null ? Reflect.get(at, key) : undefined),
    root,
  );

/** The paths of all members of a list or record in the result. */
export const membersAt = (result: Result, ...path: Path): Path[] =>
  Object.keys(valueAt(result, path) ?? {}).map((key) => [...path, key]);

/** What stands at a path of the result, in words: a figure with its unit, a time of day, names, or counts by reason. */
export function cellAt(result: Result, path: Path): ReportCell {
  const value = valueAt(result, path);
  const key = String(path.at(-1));
  if (value === null || value === undefined) return "";
  if (Array.isArray(value)) return listText(value.map(String), NAMES_MAX);
  if (typeof value === "object") {
    const reasons = Object.entries(value).filter(([, count]) => count > 0);
    if (reasons.length === 0) return "none";
    return joined(
      reasons.map(([reason]) => [
        `${REASONS[`${key}.${reason}`] ?? reason} `,
        ...cellAt(result, [...path, reason]),
      ]),
      ", ",
    );
  }
  if (typeof value !== "number") return [{ name: String(value) }];
  const at = { value, from: pathText(path) };
  if (/^(?:at|until)Ms$|AtMs$/.test(key)) return value === 0 ? "always" : [withTimeText(result, at)];
  return [withText(at, (number) => figureText(number, unitAt(path)))];
}

/** Members of a result that have an entry for each part of the scenario, and those with one for each kind of requests, too. */
const BY_PART = ["books", "items", "partners", "services", "databases"];
const BY_NAME = [...BY_PART, "totals", "simulated", "latencyMs"];

/** The unit of a figure, from its name or from the names of the members that hold it: "latencyMs.shake.client.p50". */
function unitAt(path: Path): FigureUnit {
  const key = String(path.at(-1));
  // Lost messages are counted by reason, and one reason is "loss".
  if (key === "count" || path.at(-2) === "lost") return "count";
  if (key === "availability" || key === "theory") return "share";
  // A request may have any name: "share", "signup".
  const names = path.map(String).filter((_, i) => i !== 1 || !BY_NAME.includes(String(path[0])));
  if (names.includes("bytes")) return "B";
  const unit = names.map(unitOf).findLast((name) => name !== "count");
  return UNITS[unit ?? ""] ?? "count";
}

/** A row for each member, and a column for each heading. Headings without a single cell are left out. */
export function memberTable(
  result: Result,
  members: readonly Path[],
  { columns, ...table }: Omit<ReportTable, "columns" | "rows"> & { readonly columns: Columns },
): ReportTable {
  const rows = members.map((member) =>
    Object.values(columns).map((column) =>
      typeof column === "string" ? cellAt(result, [...member, ...column.split(".")]) : column(member),
    ),
  );
  const isUsed = (_: unknown, i: number) => rows.some((row) => row[i] !== "");
  return {
    ...table,
    columns: Object.keys(columns).filter(isUsed),
    rows: rows.map((row) => row.filter(isUsed)),
  };
}

/**
 * A row for each figure that the schema of the result describes, so that new figures appear by themselves. Records, as of
 * services, have a column for each name. Rows of zeros are left out.
 */
export function schemaTable(
  result: Result,
  member: keyof Result,
  table: Omit<ReportTable, "columns" | "rows">,
  more: Readonly<Record<string, string>> = {},
): ReportTable {
  const isRecord = BY_PART.includes(member);
  const members: Path[] = isRecord ? membersAt(result, member) : [[member]];
  const start = members[0]?.join(".") ?? member;
  const figures = countsOf(result, member)
    .filter(({ path }) => path.startsWith(`${start}.`))
    .map(({ path, meaning, unit }) => [
      unit === "fen" ? meaning.replace(/^fen /, "") : meaning,
      path.slice(start.length + 1),
    ]);
  const rows = [...figures, ...Object.entries(more)].flatMap(([meaning = "", path = ""]) => {
    const places = members.map((member) => [...member, ...path.split(".")]);
    const isNothing = places.every((place) => (valueAt(result, place) ?? 0) === 0);
    return isNothing ? [] : [[meaning, ...places.map((place) => cellAt(result, place))]];
  });
  return {
    ...table,
    columns: ["", ...(isRecord ? members.map((member) => String(member[1])) : ["in this run"])],
    rows,
  };
}
