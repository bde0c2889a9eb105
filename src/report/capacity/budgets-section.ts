import { shareUsed } from "../../findings/capacity/budget-used.ts";
import type { Cell } from "../../findings/capacity/options.ts";
import type { OptionSoFar } from "../../result/capacity/so-far.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { gauge } from "../first-screen/bars.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { columnHeads, small } from "./options-section.ts";

export interface BudgetColumn {
  readonly head: readonly [string, string];
  readonly cell: Cell;
}

const NOTE =
  "A budget (SLO) is a limit on a metric. A bar shows how much of it was used. “?” marks a metric that may be beyond its limit by chance.";

/** The metric of each budget at one load, for a plan that has no curves. */
export function budgetsSection(budgets: OptionSoFar["budgets"], columns: readonly BudgetColumn[]): Markup {
  const rows = budgets.map((budget) => {
    const { id, text, max, min, unit } = budget;
    return [
      html`<b><bdi>${escapeControls(id)}</bdi></b> ${limitText(max, min, unit, ["≥", "≤"])}${small(text)}`,
      ...columns.map(({ cell }) => {
        const value = cell.values?.[id];
        if (value === undefined) return "no data";
        const used = shareUsed(budget)(value);
        const figure = withNbsp(figureText(value, unit, max, min));
        // One run may be beyond the limit by chance.
        const [tone, sign] =
          cell.verdict === "missed" && cell.goals?.includes(id) ? ["bad", "✕"] : ["warn", "?"];
        return html`${gauge(used, "cost")}${used > 1 ? html`<b class="tone ${tone}">${sign} ${figure}</b>` : figure}`;
      }),
    ];
  });
  return html`<section><h2>Budgets at the planned traffic</h2>${tableMarkup({
    caption: "",
    style: "choices loads",
    ...columnHeads("Budget", columns),
    rows,
    notes: [NOTE],
  })}</section>`;
}
