import { shareUsed } from "../../findings/capacity/budget-used.ts";
import { componentRows, type LoadColumn } from "../../findings/capacity/component-rows.ts";
import { purchaseHead, sizeRow, soFarAnswer, soFarFacts } from "../../findings/capacity/so-far-words.ts";
import type { OptionSoFar, PlanSoFar } from "../../result/capacity/so-far.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { gauge } from "../first-screen/bars.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { componentsSection } from "./components-section.ts";
import { columnHeads, small } from "./options-section.ts";
import { factsMarkup, risksSection, searchTop } from "./search-page.ts";

type Column = OptionSoFar & LoadColumn;

/** The early page of a capacity plan. */
export function renderSoFar(plan: PlanSoFar): string {
  const { name, description, today } = plan;
  const purchase = plan.purchase?.items.length ? plan.purchase : undefined;
  const first = columnOf("Today’s system", today, false);
  const columns = purchase
    ? [first, columnOf(purchaseHead(purchase), purchase, purchase.checked !== undefined)]
    : [first];
  const answer = soFarAnswer(plan);
  return staticPage({
    kind: "capacity, not finished",
    name,
    description,
    about: "Reload this page to see more. When the plan is finished, report.html replaces it.",
    top: searchTop("Capacity plan, not finished", name, answer),
    sections: [],
    body: html`${sizesSection(plan)}${budgetsSection(plan, columns)}${risksSection(answer)}${componentsSection(columns, componentRows(columns, first, plan.bottlenecks))}
<section><h2>The rest of the plan</h2>${factsMarkup(soFarFacts(plan), [["This search", plan.command]])}</section>`,
  });
}

function columnOf(name: string, option: OptionSoFar, isChecked: boolean): Column {
  const { case: kind, seeds, verdict } = option.cell;
  const runs = seeds === 0 ? "not run" : counted(seeds, "seed");
  const doubt = !isChecked && verdict === "met" ? ", not checked" : "";
  const when = { planned: "at the plan", failure: "after a failure" }[kind as string] ?? "with its headroom";
  return { ...option, head: [name, `${when}; ${runs}${doubt}`] };
}

function sizesSection({ sizes, purchase }: PlanSoFar): Markup {
  const heads = [
    ["Needed", "at the plan"],
    ["There is", "today"],
    ["To buy", purchase ? "so far" : "at least"],
  ] as const;
  return html`<section><h2>Demand at the planned traffic</h2>${tableMarkup({
    caption: "",
    style: "choices",
    ...columnHeads(
      "Component",
      heads.map((head) => ({ head })),
    ),
    rows: sizes.map((size) => sizeRow(size).map(escapeControls)),
    notes: [
      "With just what is needed, a component would be saturated at the peak. A percentage is a share of today’s size.",
    ],
  })}</section>`;
}

function budgetsSection({ budgets }: PlanSoFar, columns: readonly Column[]): Markup {
  const rows = budgets.map((budget) => {
    const { id, text, max, min, unit } = budget;
    return [
      html`<b><bdi>${escapeControls(id)}</bdi></b> ${limitText(max, min, unit, ["≥", "≤"])}${small(text)}`,
      ...columns.map(({ cell }) => {
        const value = cell.values?.[id];
        if (value === undefined) return cell.seeds === 0 ? "not run" : "no data";
        const used = shareUsed(budget)(value);
        const figure = withNbsp(figureText(value, unit, max, min));
        // One run may be beyond the limit by chance.
        const [tone, sign] =
          cell.verdict === "missed" && cell.goals.includes(id) ? ["bad", "✕"] : ["warn", "?"];
        return html`${gauge(used, "cost")}${used > 1 ? html`<b class="tone ${tone}">${sign} ${figure}</b>` : figure}`;
      }),
    ];
  });
  return html`<section><h2>Budgets at the planned traffic</h2>${tableMarkup({
    caption: "",
    style: "choices loads",
    ...columnHeads("Budget", columns),
    rows,
    notes: [
      "A budget (SLO) is a limit on a metric. A bar shows how much of it was used. “?” marks a metric that may be beyond its limit by chance.",
    ],
  })}</section>`;
}
