/** The sizing sheet as a table. Page and terminal draw the same one. */
import { rowNameOf, type Sheet, type SheetRow } from "../../result/capacity/sheet.ts";
import { countText, factorText, percentText } from "../../result/number-text.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { clipMiddle, wrapped } from "../../result/text/terminal-text.ts";
import { rateText } from "./search-words.ts";
import { amountIn } from "./shortage-words.ts";

/** "12,000 requests/s (2 times today’s), by arithmetic" */
export const sheetTitle = ({ growth, perSecond }: Sheet): string =>
  `Sizing sheet for ${rateText(perSecond)} requests/s (${growth === 1 ? "today’s peak" : `${factorText(growth)} times today’s peak`}), by arithmetic`;

/** A resource is shown from this utilisation on, and the busiest are in any case. */
const SHOWN = { utilisation: 0.5, rowsMin: 3, rowsMax: 12 };

export function busiestRows({ rows }: Sheet): SheetRow[] {
  return rows
    .filter(({ utilisation }, i) => i < SHOWN.rowsMin || utilisation >= SHOWN.utilisation)
    .slice(0, SHOWN.rowsMax);
}

export interface SheetColumn {
  readonly head: readonly [string, string];
  readonly cell: (row: SheetRow) => string;
}

export const shareText = (share: number): string => (share < 0.005 ? "<1 %" : `${Math.round(100 * share)} %`);

const loadText = (perSecond: number): string =>
  perSecond < 1e6 ? rateText(perSecond) : countText(perSecond);

export function sheetColumns({ rows, growth, perSecond }: Sheet): SheetColumn[] {
  const columns: (SheetColumn | false)[] = [
    { head: ["Needs", ""], cell: ({ unit, needs }) => amountIn(unit, needs) },
    rows.some(({ measured }) => measured !== undefined) && {
      head: ["Measured", "in a run"],
      cell: ({ unit, measured }) => (measured === undefined ? "-" : amountIn(unit, measured)),
    },
    {
      head: ["Has", ""],
      cell: ({ unit, has, isAtMaximum }) => `${amountIn(unit, has)}${isAtMaximum ? "*" : ""}`,
    },
    { head: ["Busy", ""], cell: ({ utilisation }) => shareText(utilisation) },
    rows.some(({ afterLoss }) => afterLoss !== undefined) && {
      head: ["Data centre", "lost"],
      cell: ({ afterLoss }) => (afterLoss === null ? "down" : shareText(afterLoss ?? 0)),
    },
    {
      head: ["Full at", "requests/s"],
      cell: ({ fullAt }) => (fullAt === null ? "-" : loadText((fullAt * perSecond) / growth)),
    },
  ];
  return columns.filter((column) => column !== false);
}

/** "east, one set; 63 % busy with features turned off" */
export const rowRemark = ({ place, degraded }: SheetRow): string =>
  [place, degraded === undefined ? "" : `${shareText(degraded)} busy with features turned off`]
    .filter(Boolean)
    .join("; ");

/** @param shown the rows above the notes */
export function sheetNotes({ isUpperBound, losesSets }: Sheet, shown: readonly SheetRow[]): string[] {
  return [
    ...(shown.some(({ isAtMaximum }) => isAtMaximum)
      ? ["* At its most, by an autoscaler or an action."]
      : []),
    ...(losesSets ? ["A lost data centre takes its sets down; the figures are for the others."] : []),
    `This is no verdict: it leaves out retries, bursts and the scenario’s faults.${isUpperBound ? " Closed clients or a stock that sells out may need far less." : ""}`,
  ];
}

/** The widest figures leave this many of 80 columns. */
const NAME_MAX = 27;

/** The busiest rows, for a terminal. */
export function sheetLines(sheet: Sheet): string[] {
  const shown = busiestRows(sheet);
  if (shown.length === 0) return [];
  const columns = sheetColumns(sheet);
  const next = sheet.rows[shown.length];
  const others = next ? [`All other resources are at most ${percentText(next.utilisation, 2)} busy.`] : [];
  const table = terminalTable({
    caption: "",
    columns: ["COMPONENT", ...columns.map(({ head }) => head[0])],
    rows: [
      ["", ...columns.map(({ head }) => head[1])],
      ...shown.map((row) => [clipMiddle(rowNameOf(row), NAME_MAX), ...columns.map(({ cell }) => cell(row))]),
    ],
    marks: [{}, ...shown.map((row) => ({ more: [rowRemark(row)].filter(Boolean) }))],
  });
  return [
    ...wrapped(`${sheetTitle(sheet)}:`),
    "",
    ...table,
    ...[...others, ...sheetNotes(sheet, shown)].flatMap((note) => wrapped(note)),
  ];
}
