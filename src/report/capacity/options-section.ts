import { type Option, type Options, optionsOf } from "../../findings/capacity/options.ts";
import { hasTable, markOf, optionColumns, type TableCell } from "../../findings/capacity/options-table.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { capitalised } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { withKeys } from "./search-page.ts";

const SIGNS = { good: "✓", warn: "?", bad: "✕" };
const SEEDS =
  "“Met” means that all budgets are met. Each seed is a run with other random numbers, so fewer seeds are less certain.";
const SETS = "A set (or cell) is a slice of the system with its own servers and data.";

export const small = (line: string): Markup => html` <small>${withKeys(withNbsp(line))}</small>`;

/** The heads of a table whose columns each have a name and a remark. */
export const columnHeads = (first: string, columns: readonly { head: readonly [string, string] }[]) => ({
  columns: [first, ...columns.map(({ head }) => head[0])],
  heads: [html`${first}`, ...columns.map(({ head: [name, remark] }) => html`${name}${small(remark)}`)],
});

/** The options as rows, and the cases in which they were tested as columns. */
export function optionsSection(result: CapacityResult): Markup | null {
  const options = optionsOf(result);
  if (options === undefined || !hasTable(result, options)) return null;
  const columns = optionColumns(result, options);
  const hasSets = result.order?.choices.some(({ items }) =>
    items.some(({ key, copies }) => key.startsWith("sets.") || (key.startsWith("queues.") && copies)),
  );
  return html`<section><h2>Options</h2>${tableMarkup({
    caption: "",
    style: "choices",
    ...columnHeads("Option", columns),
    rows: options.all.map((option) => [
      nameMarkup(options, option),
      ...columns.map(({ cell }) => cellMarkup(cell(option))),
    ]),
    marks: options.all.map((option) =>
      option === options.advised ? { tone: options.isGateOpen ? "bad" : "good" } : {},
    ),
    notes: [hasSets ? `${SEEDS} ${SETS}` : SEEDS],
  })}</section>`;
}

function nameMarkup(options: Options, option: Option): Markup {
  const mark = markOf(options, option);
  return html`<b>${option.letter}</b> ${capitalised(option.name)}${mark && html`: <strong>${mark}</strong>`}${option.changes.map((change) => small(capitalised(change)))}`;
}

const cellMarkup = ({ text, tone, seeds, remarks = [] }: TableCell): Markup =>
  html`${tone ? html`<b class="tone ${tone}">${SIGNS[tone]} ${text}</b>` : withNbsp(escapeControls(text))}${seeds ? small(counted(seeds, "seed")) : null}${remarks.map(small)}`;
