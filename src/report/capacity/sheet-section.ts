import {
  busiestRows,
  rowRemark,
  sheetColumns,
  sheetNotes,
  sheetTitle,
} from "../../findings/capacity/sheet-words.ts";
import { rowNameOf, type Sheet, type SheetRow } from "../../result/capacity/sheet.ts";
import { gauge } from "../first-screen/bars.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { columnHeads, small } from "./options-section.ts";

const MEASURED = "“Measured” is what “Needs” was in a run with enough capacity, apart from faults.";

/** The busiest resources of today's system, and the others behind a fold. */
export function sheetSection(sheet: Sheet | undefined): Markup | null {
  if (sheet === undefined || sheet.rows.length === 0) return null;
  const columns = sheetColumns(sheet);
  const table = (rows: readonly SheetRow[], notes: readonly string[] = []) =>
    tableMarkup({
      caption: "",
      style: "choices loads",
      ...columnHeads("Component", columns),
      rows: rows.map((row) => [
        html`<bdi>${escapeControls(rowNameOf(row))}</bdi>${rowRemark(row) && small(rowRemark(row))}`,
        ...columns.map(({ head, cell }) =>
          head[0] === "Busy" ? html`${gauge(row.utilisation, "cost")}${withNbsp(cell(row))}` : cell(row),
        ),
      ]),
      notes,
    });
  const shown = busiestRows(sheet);
  const others = sheet.rows.slice(shown.length);
  const isMeasured = sheet.rows.some(({ measured }) => measured !== undefined);
  const notes = [...sheetNotes(sheet, sheet.rows), ...(isMeasured ? [MEASURED] : [])];
  return html`<section id="sheet"><h2>${withNbsp(sheetTitle(sheet))}</h2>${table(shown, [notes.join(" ")])}${others.length > 0 && folded(counted(others.length, "more resource"), table(others))}</section>`;
}
