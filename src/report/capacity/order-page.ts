import { type OptionCell, type OptionRow, optionRows } from "../../findings/capacity/option-rows.ts";
import {
  choiceName,
  extraCostText,
  hasTotalRow,
  itemsTable,
  letterOf,
  markOf,
  PURPOSE_NAMES,
  planCaseText,
  purposeOf,
  recommendedOf,
} from "../../findings/capacity/order-table.ts";
import { orderAnswer } from "../../findings/capacity/order-words.ts";
import {
  assumptionNotes,
  commonChoice,
  methodNotes,
  NEXT_STEPS,
  optionNotes,
  type PlanNote,
  timeNoun,
  UNMET,
  unmetText,
  workCases,
  workText,
} from "../../findings/capacity/plan-notes.ts";
import { planNumbers } from "../../findings/capacity/plan-numbers.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { type Demand, peakOf } from "../../result/capacity/demand.ts";
import type { Choice, Order } from "../../result/capacity/order.ts";
import { capitalised } from "../../result/text/message.ts";
import { bar, html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { capacityBars } from "./capacity-bars.ts";
import { chartPeriodText, demandChart, unsimulatedText } from "./demand-chart.ts";
import { searchPage, withKeys } from "./search-page.ts";

/**
 * The page of a capacity plan. Selecting an option shows what it adds, without a script.
 *
 * @param tried the table of the search for today's limit
 */
export function orderPage(result: CapacityResult, order: Order, tried: Markup): string {
  const hasRecommendation = order.recommended !== null;
  return searchPage(result.tested, orderAnswer(result, order), {
    about: counted(result.runs + order.runs, "run"),
    numbers: planNumbers(result, order),
    picture: html`${order.demand && html`<div class="plan-charts">${capacityBars(order, order.demand)}${demandSection(order.demand)}</div>`}
${optionsTable(order)}
${order.unmet.map((unmet) => html`<p class="unmet">${text(unmetText(order, unmet))}</p>`)}
${hasRecommendation && order.choices.map((choice) => optionSection(order, choice))}
<div class="two"><section class="method"><h2>What was tested</h2>${notesMarkup(methodNotes(order))}</section>${hasRecommendation && assumptionSection(order)}</div>`,
    below: [],
    all: "the command for each result",
    table: html`${commands(order)}<h3>The limit of today’s system</h3>${tried}`,
    notes: result.notes,
  });
}

const text = (words: string): string => withNbsp(escapeControls(words));

const notesMarkup = (notes: readonly PlanNote[]): Markup =>
  html`<dl class="plan-notes">${notes.map(
    ({ label, texts }) =>
      html`<dt>${label}</dt>${texts.map((line) => html`<dd>${withKeys(withNbsp(line))}</dd>`)}`,
  )}</dl>`;

const SIGNS = { good: "✓", warn: "?", bad: "✕" };

const small = (line: string | undefined): Markup | null =>
  line === undefined ? null : html` <small>${text(line)}</small>`;

function cellMarkup({ text: words, change, tone, errorRate, subject, busy }: OptionCell): Markup {
  if (tone !== undefined)
    return html`<b class="tone ${tone}">${SIGNS[tone]} ${words}</b>${small(subject ?? `${errorRate} errors`)}`;
  const gauge = busy !== undefined && bar(busy, busy >= 1 ? "var(--lost)" : "var(--l5)");
  return html`<b>${text(words)}</b>${gauge}${small(change ?? subject)}`;
}

const rowHead = ({ kind, name, remarks = [] }: OptionRow): Markup =>
  html`${text(kind === "verdict" ? `Budgets ${name}` : name)}${remarks.length > 0 && small(remarks.join("; "))}`;

function optionsTable(order: Order): Markup {
  return tableMarkup({
    caption: "",
    style: "choices",
    columns: ["Option", ...order.choices.map((choice) => letterOf(order, choice))],
    heads: [
      html`Option <small>Select one to see what it adds.</small>`,
      ...order.choices.map((choice) => optionLabel(order, choice)),
    ],
    rows: optionRows(order).map((row) => [rowHead(row), ...row.cells.map(cellMarkup)]),
  });
}

function optionLabel(order: Order, choice: Choice): Markup {
  const isRecommended = choice === recommendedOf(order);
  const letter = letterOf(order, choice);
  const mark = markOf(order);
  return html`<label><input type="radio" name="choice" value="${letter}"${isRecommended && html` checked`}><b>${letter}:</b> <span>${PURPOSE_NAMES[purposeOf(choice)]}</span>${isRecommended && html` <small><b class="${mark.tone}">${mark.text}</b></small>`}</label>`;
}

/** Constant traffic needs no chart. */
function demandSection(demand: Demand): Markup | null {
  if (new Set(demand.whole.perSecond).size === 1) return null;
  const peak = {
    label: "Peak",
    short: "Peak",
    perSecond: peakOf(demand),
    isProven: true,
    style: "next",
  } as const;
  return html`<section><h2>Planned traffic</h2>
<p class="note">Requests/s${chartPeriodText(demand)}.${unsimulatedText(demand)}</p>${demandChart(demand, [peak])}</section>`;
}

function assumptionSection(order: Order): Markup | null {
  const notes = assumptionNotes(order);
  const table = sensitivityTable(order);
  if (table === null && notes.length === 0) return null;
  return html`<section><h2>Assumptions and limits</h2>${notesMarkup(notes)}${table && html`<dl class="plan-notes"><dt>If the ${order.assumption ? "key assumption" : "planned traffic"} is wrong</dt><dd>${table}</dd></dl>`}</section>`;
}

/** The smallest option for each value of the key assumption; null if the table of options says the same. */
function sensitivityTable(order: Order): Markup | null {
  const { assumption, bill } = order;
  const cases = workCases(order);
  if (commonChoice(cases) || cases.every(({ kind }) => kind !== "lessWork")) return null;
  const rows = cases.map(({ kind, factor, enough, isMet }) => [
    assumption
      ? `${workText(assumption.meanMs * factor)}${kind === "planned" ? ", as assumed" : ""}`
      : capitalised(planCaseText(order, kind)),
    enough ? `${isMet ? "" : "perhaps "}${choiceName(order, enough)}` : "none",
    ...(bill ? [enough ? extraCostText(enough) : ""] : []),
  ]);
  const varied = assumption ? capitalised(timeNoun(assumption.key)) : "Traffic";
  const columns = [varied, "Smallest sufficient option", ...(bill ? [bill.unit] : [])];
  return tableMarkup({ caption: "", style: "list", columns, rows });
}

function optionSection(order: Order, choice: Choice): Markup {
  const letter = letterOf(order, choice);
  const table = itemsTable(order, choice);
  const marks = table.rows.map((_, i) =>
    hasTotalRow(order, choice) && i === table.rows.length - 1 ? { tone: "whole" as const } : {},
  );
  return html`<section class="order" id="order-${letter}"><div><h2>What option ${letter} adds</h2>
${choice.items.length === 0 ? html`<p>Nothing: this is today’s system.</p>` : tableMarkup({ ...table, marks, style: "list" })}</div>
${notesMarkup(optionNotes(order, choice))}</section>`;
}

function commands(order: Order): Markup {
  const block = (title: string, command: string) =>
    html`<p>${text(title)}</p><pre><code>${escapeControls(command)}</code></pre>`;
  const ofChoices = order.choices.map(
    (choice) =>
      html`<h3>Option ${choiceName(order, choice)}</h3>${choice.cells.map((cell) => block(`${capitalised(cell.failure?.label ?? planCaseText(order, cell.case))} (${cell.verdict}, ${counted(cell.seeds, "run")})`, cell.command))}`,
  );
  const ofUnmet = order.unmet.map(
    ({ purpose, cell, command }) =>
      html`<h3>${UNMET[purpose]}</h3>${block("The largest system that was tested", cell.command)}${block(NEXT_STEPS[purpose], command)}`,
  );
  return html`<p>To get the report of a single run, replace <code>check</code> with <code>run</code>.</p>${ofChoices}${ofUnmet}`;
}
