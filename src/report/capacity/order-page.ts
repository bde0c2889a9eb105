import { sum } from "d3-array";
import {
  type ChoiceColumn,
  caseName,
  choiceColumns,
  choiceName,
  type Entry,
  extraCostText,
  itemsTable,
  letterOf,
  markOf,
  PURPOSE_NAMES,
  purposeOf,
  recommendedOf,
} from "../../answer/capacity/order-table.ts";
import {
  assumedText,
  assumptionText,
  commonChoice,
  limitToday,
  methodOf,
  metText,
  nextText,
  orderAnswer,
  risksOf,
  risksTitle,
  unmetText,
  workCases,
  workText,
} from "../../answer/capacity/order-words.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { type Demand, peakOf } from "../../result/capacity/demand.ts";
import type { Choice, Order } from "../../result/capacity/order.ts";
import { bar, html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { capacityLines } from "./capacity-lines.ts";
import { demandChart } from "./demand-chart.ts";
import { searchPage, withKeys } from "./search-page.ts";

/**
 * The order form. Choosing a row shows its order, without a script.
 *
 * @param tried the table of the search for today's limit
 */
export function orderPage(result: CapacityResult, order: Order, tried: Markup): string {
  const isSignable = order.recommended !== null;
  return searchPage(result.tested, orderAnswer(result, order), {
    about: counted(result.runs + order.runs, "run"),
    picture: html`${choicesTable(order)}
<p class="note">${text(methodOf(result, order).join(" "))}</p>
<div class="two">${order.demand && demandSection(result, order, order.demand)}${isSignable && assumptionSection(order)}</div>
${isSignable && order.choices.map((choice) => orderForm(order, choice))}`,
    below: [],
    all: "repeat any cell",
    table: html`${commands(order)}<h3>The limit of today’s system</h3>${tried}`,
    notes: result.notes,
  });
}

const text = (words: string): string => withNbsp(escapeControls(words));

const SIGNS = { good: "✓", warn: "?", bad: "✕" };

function entryMarkup(
  { text: words, below, tone, busy, goals }: Entry,
  { isAmount, shares = [] }: Partial<ChoiceColumn>,
): Markup {
  if (busy !== undefined) return html`${text(words)}${bar(busy, busy >= 1 ? "var(--lost)" : "var(--l5)")}`;
  const main = tone
    ? html`<b class="tone ${tone}">${SIGNS[tone]} ${words}</b>`
    : html`<b${isAmount && html` class="amount"`}>${text(words)}</b>`;
  const lines = [
    ...(goals ? [goals] : []),
    ...below.map((line, i) => [line, shares[i] ?? []].flat().join(" ")),
  ];
  return html`${main}${lines.map((line) => html` <small>${text(line)}</small>`)}`;
}

function choicesTable(order: Order): Markup {
  const columns = choiceColumns(order);
  return tableMarkup({
    caption: "",
    look: "choices",
    columns: ["Choose one", ...columns.map(({ head }) => escapeControls(head.text))],
    heads: [
      html`Choose one`,
      ...columns.map(({ head, isAmount = false }) => entryMarkup(head, { isAmount })),
    ],
    rows: [
      ...order.choices.map((choice) => [
        choiceLabel(order, choice),
        ...columns.map((column) => entryMarkup(column.entryOf(choice), column)),
      ]),
      ...order.unmet.map((unmet) => [
        html`<label><input type="radio" disabled><b>${PURPOSE_NAMES[unmet.purpose]}</b></label>`,
        html`${withKeys(withNbsp(unmetText(order, unmet)))}`,
      ]),
    ],
  });
}

function choiceLabel(order: Order, choice: Choice): Markup {
  const isRecommended = choice === recommendedOf(order);
  const mark = markOf(order);
  const merged = choice.purposes
    .filter((purpose) => purpose !== purposeOf(choice))
    .map((purpose) => PURPOSE_NAMES[purpose].toLowerCase());
  return html`<label><input type="radio" name="choice" value="${letterOf(order, choice)}"${isRecommended && html` checked`}><span><b>${choiceName(order, choice).replace(" ", "\u2002")}</b>${isRecommended && html` <small><b class="${mark.tone}">${mark.text}</b></small>`}${merged.length > 0 && html` <small>also: ${merged.join(", ")}</small>`}</span></label>`;
}

function demandSection(result: CapacityResult, order: Order, demand: Demand): Markup {
  const limit = limitToday(result, order);
  const lines = capacityLines(
    order,
    limit && { perSecond: (peakOf(demand) * limit.number) / order.load, isProven: Boolean(result.proven) },
  );
  const legend = [
    "Planned requests a second.",
    ...(lines.some(({ isProven }) => isProven) ? ["Solid line: proven by a check."] : []),
    ...(lines.some(({ isProven }) => !isProven) ? ["Dashed: estimated, not simulated."] : []),
  ];
  return html`<section><h2>Demand and capacity</h2>
<p class="note">${legend.join(" ")}</p>${demandChart(demand, lines)}</section>`;
}

function assumptionSection(order: Order): Markup {
  const { assumption, bill } = order;
  const [title, origin] = assumptionText(order);
  const next = nextText(order);
  const cases = workCases(order);
  const rows = cases.map(({ kind, factor, enough, isMet }) => [
    `${caseName(order, kind)}${assumption ? `: ${workText(assumption.meanMs * factor)}` : ""}`,
    enough ? `${isMet ? "" : "perhaps "}${letterOf(order, enough)}` : "none",
    ...(bill ? [enough ? extraCostText(enough) : ""] : []),
  ]);
  return html`<section><h2>${text(title)}</h2><p>${withKeys(origin)}</p>
${commonChoice(cases) ? null : tableMarkup({ caption: "", look: "list", columns: ["Case", "Enough", ...(bill ? [bill.unit] : [])], rows })}
${next && paragraph(...next)}</section>`;
}

const paragraph = (opening: string, rest: string): Markup | null =>
  rest === "" ? null : html`<p><b>${text(opening)}</b> ${text(rest)}</p>`;

function orderForm(order: Order, choice: Choice): Markup {
  const letter = letterOf(order, choice);
  const table = itemsTable(order, choice);
  const marks = table.rows.map((_, i) =>
    order.bill && i === table.rows.length - 1 ? { tone: "whole" as const } : {},
  );
  const [met, assumed] = [metText(order, choice), assumedText(choice)];
  const runs = sum(choice.cells, (cell) =>
    cell.verdict === "met" && cell.case !== "lessWork" ? cell.seeds : 0,
  );
  return html`<section class="order" id="order-${letter}"><div><h2>Order ${letter}: ${PURPOSE_NAMES[purposeOf(choice)].toLowerCase()}</h2>
${choice.items.length === 0 ? html`<p>Nothing is bought.</p>` : tableMarkup({ ...table, marks, look: "list" })}</div>
<div>${paragraph("Meets the goals", met && `${met} (${counted(runs, "simulation")}).`)}${paragraph(`${risksTitle(order, choice)}.`, risksOf(order, choice).join(" "))}${paragraph("Assumes", assumed && `that ${assumed}.`)}
<div class="signature note"><span>Approved by</span><span>Date</span></div></div></section>`;
}

function commands(order: Order): Markup {
  const block = (title: string, command: string) =>
    html`<p>${text(title)}</p><pre><code>${escapeControls(command)}</code></pre>`;
  const ofChoices = order.choices.map(
    (choice) =>
      html`<h3>${choiceName(order, choice)}</h3>${choice.cells.map((cell) => block(`${cell.failure?.label ?? caseName(order, cell.case)} (${cell.verdict}, ${counted(cell.seeds, "seed")})`, cell.command))}`,
  );
  const ofUnmet = order.unmet.map(
    ({ purpose, cell, command }) =>
      html`<h3>${PURPOSE_NAMES[purpose]}</h3>${block("The largest purchase that was tried", cell.command)}${block("The next question", command)}`,
  );
  return html`<p>With <code>run</code> in place of <code>check</code>, a command writes the report of the first seed.</p>${ofChoices}${ofUnmet}`;
}
