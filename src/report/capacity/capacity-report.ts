import { capacityAnswer } from "../../findings/capacity/capacity-answer.ts";
import { testedPoints } from "../../findings/capacity/curves.ts";
import { factsOf } from "../../findings/capacity/facts.ts";
import { utilisationsOf } from "../../findings/capacity/load-columns.ts";
import { isWithheld } from "../../findings/capacity/loads.ts";
import { nextCommands } from "../../findings/capacity/next-commands.ts";
import { cellOf, optionsOf } from "../../findings/capacity/options.ts";
import { headroomOf, letterAt, planCaseText } from "../../findings/capacity/order-table.ts";
import { purchaseTable } from "../../findings/capacity/purchase-table.ts";
import { atText, busyText, flagsText, perSecondText } from "../../findings/capacity/search-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { CaseResult, Order } from "../../result/capacity/order.ts";
import type { Result } from "../../result/result.ts";
import { capitalised } from "../../result/text/message.ts";
import { writtenLabel } from "../../result/written-scenario.ts";
import { startDrawing } from "../drawing/draw.ts";
import { busiestMap } from "../map/map-section.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, figureWords, share } from "../words.ts";
import { budgetCurves } from "./budget-curves.ts";
import { budgetsSection } from "./budgets-section.ts";
import { componentsSection } from "./components-section.ts";
import { demandChart } from "./demand-chart.ts";
import { optionsSection } from "./options-section.ts";
import { purchasesMarkup } from "./purchases-markup.ts";
import { factsMarkup, risksSection, searchPage } from "./search-page.ts";
import { sheetSection } from "./sheet-section.ts";
import { valueRungs } from "./value-rungs.ts";

/** Maximum number of parts with a column in the table of all values. */
const PARTS_MAX = 6;

/** The run at the limit: the largest load, or the smallest size, at which all goals were met. */
export interface LimitRun {
  /** The value of the varied key. */
  readonly at: Place;
  readonly result: Result;
}

/** A search for a limit as one HTML file, with or without a plan. */
export function renderCapacity(result: CapacityResult, run?: LimitRun): string {
  const { tested, runs, order, axis, afterFailures = [] } = result;
  startDrawing();
  const isShown = !isWithheld(result);
  const facts = factsOf(result);
  const files = (result.written ?? []).map((scenario) => [writtenLabel(scenario), scenario.file] as const);
  const utilisations = isShown ? utilisationsOf(result) : undefined;
  const answer = capacityAnswer(result);
  const hasLimit = result.status !== "not searched";
  const sheet = sheetSection(result.sheet);
  const measured = [
    axis === LOAD ? null : valueRungs(result),
    hasLimit ? budgetCurves(result) : plannedBudgets(result),
    risksSection(answer),
    utilisations && componentsSection(utilisations.columns, utilisations.rows),
    optionsSection(result),
  ];
  return searchPage(tested, answer, {
    about: counted(runs + (order?.runs ?? 0), "run"),
    flags: flagsText(result),
    // The sheet explains a purchase, but a limit is explained by its curves.
    picture: html`${order && sheet}${isShown && measured}${!order && sheet}
${facts.length > 0 && html`<section><h2>What this rests on</h2>${factsMarkup(facts, [...files, ...nextCommands(result)])}</section>`}`,
    all: `${order ? "itemised costs, " : ""}${hasLimit ? "commands, and all tested values" : "the traffic, and commands"}`,
    table: html`${isShown && html`${demandChart(result)}${run && mapOf(result, run)}`}${order && optionDetails(order)}
${afterFailures.map(({ label, command }) => commandBlock(label, command))}${hasLimit && valueTable(result)}`,
  });
}

/** The metrics of each option that was simulated as planned. */
function plannedBudgets(result: CapacityResult): Markup | null {
  const columns = (optionsOf(result)?.all ?? []).flatMap((option, i) => {
    const cell = cellOf(option, "planned");
    const name = i === 0 ? "Today’s system" : `Option ${option.letter}`;
    return cell?.seeds ? { head: [name, counted(cell.seeds, "seed")] as const, cell } : [];
  });
  return columns.length > 0 ? budgetsSection(result.budgets, columns) : null;
}

/** How full each part is when the system carries as much as it can. */
const mapOf = (found: CapacityResult, { at, result }: LimitRun): Markup =>
  html`<section class="limit-map"><h2>Utilisation of each component ${escapeControls(atText(found, at))}</h2>${busiestMap(result)}</section>`;

const commandBlock = (title: string, command: string): Markup =>
  html`<p>${escapeControls(title)}</p><pre><code>${escapeControls(command)}</code></pre>`;

/** What each option other than the recommended one adds, by component and place, and the check that repeats each of its results. */
function optionDetails(order: Order): Markup {
  const { choices, recommended, redesign, unmet, bill } = order;
  const command = (cell: CaseResult) =>
    commandBlock(
      `${capitalised(cell.failure?.label ?? planCaseText(headroomOf(order), cell.case))} (${cell.verdict}, ${counted(cell.seeds, "seed")})`,
      cell.command,
    );
  const options = [...choices, ...(redesign ? [{ ...redesign, items: [] }] : [])].map(
    (option, i) =>
      html`<h3>Option ${letterAt(i)}</h3>${i !== recommended && option.items.length > 0 && purchasesMarkup(purchaseTable("What it adds", option, bill?.unit))}${option.cells.map(command)}`,
  );
  return html`${options}${unmet.length > 0 && html`<h3>The largest purchases that were not enough</h3>${unmet.map(({ cell }) => command(cell))}`}`;
}

const UTILISATION_NOTE =
  "A sustained utilisation is the mean of a component’s busiest period in one run. A budget on utilisation counts the busiest 10 s, so its value may be higher.";

function valueTable(result: CapacityResult): Markup {
  const { budgets, proven, system, axis } = result;
  // A plan has its utilisations in "What fills up", which counts them in another way.
  const parts = result.order ? [] : (system?.parts ?? []).slice(0, PARTS_MAX);
  const ofLoad = axis === LOAD ? system : undefined;
  return tableMarkup({
    caption: "Each tested value, over all of its runs",
    style: "numbers tested",
    columns: [
      escapeControls(axis),
      ...(ofLoad === undefined ? [] : ["requests/s"]),
      "runs",
      ...budgets.map(({ id }) => escapeControls(id)),
      ...(system === undefined ? [] : ["availability of all requests"]),
      ...parts.map(({ name }) => `sustained utilisation of ${escapeControls(name)}`),
    ],
    notes: parts.length === 0 ? [] : [UTILISATION_NOTE],
    rows: testedPoints(result).map(({ text, seeds, values }, i) => {
      const { answered = null, busy = [] } = system?.loads[i] ?? {};
      return [
        `${escapeControls(text)}${text === proven?.at.text ? ", confirmed" : ""}`,
        ...(ofLoad === undefined ? [] : [perSecondText(ofLoad, Number(text))]),
        String(seeds),
        ...budgets.map(({ id, unit }) => figureWords(values[id] ?? null, unit)),
        ...(system === undefined ? [] : [share(answered)]),
        ...parts.map((_, part) => busyText(busy[part] ?? null)),
      ];
    }),
  });
}
