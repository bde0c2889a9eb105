import { capacityAnswer } from "../../findings/capacity/capacity-answer.ts";
import { keysText, proofCommand } from "../../findings/capacity/load-words.ts";
import { atText, busyText, perSecondText, sureText } from "../../findings/capacity/search-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { Result } from "../../result/result.ts";
import { busiestMap } from "../map/map-section.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, figureWords, share } from "../words.ts";
import { overloadSentence } from "./beyond.ts";
import { limitSections, limitsMarkup } from "./limit-sections.ts";
import { orderPage } from "./order-page.ts";
import { searchPage, withKeys } from "./search-page.ts";
import { valueRungs } from "./value-rungs.ts";

/** Maximum number of parts with a column in the table of all values. */
const PARTS_MAX = 6;

/** The run at the limit: the largest load, or the smallest size, at which all goals were met. */
export interface LimitRun {
  /** The value of the varied key. */
  readonly at: Place;
  readonly result: Result;
}

/** A search for a limit as one HTML file: whether the load fits, which part is full first, and the cost of more capacity. */
export function renderCapacity(result: CapacityResult, run?: LimitRun): string {
  if (result.order) return orderPage(result, result.order, valueTable(result));
  const { tested, runs, notes, system, axis } = result;
  const page = (picture: Markup | null, below: readonly (Markup | null)[], folded: Markup | null) =>
    searchPage(tested, capacityAnswer(result), {
      about: `${counted(runs, "run")} at ${counted(tested.points.length, "value")} of ${axis}`,
      all: "commands, and all tested values",
      table: html`${folded}${valueTable(result)}`,
      picture,
      below,
      notes,
    });
  if (result.tooCoarse !== undefined) return page(null, [], null);
  const map = run && mapOf(result, run);
  if (axis === LOAD && system !== undefined)
    return page(
      html`${limitSections(result, system)}${map}`,
      [],
      html`${commandsOf(result)}${overloadSentence(result)}`,
    );
  return page(
    html`${limitsMarkup(result)}${valueRungs(result)}${map}`,
    [certaintyOf(result), overloadSentence(result)],
    commandsOf(result),
  );
}

/** How full each part is when the system carries as much as it can. */
const mapOf = (found: CapacityResult, { at, result }: LimitRun): Markup =>
  html`<section class="limit-map"><h2>Utilisation of each component ${escapeControls(atText(found, at))}</h2>${busiestMap(result)}</section>`;

function certaintyOf(result: CapacityResult): Markup | null {
  const all = [...sureText(result), ...keysText(result.system?.needs ?? [])];
  return all.length === 0
    ? null
    : html`<section><h2>How certain this is</h2><p>${withKeys(all.join(" "))}</p></section>`;
}

function commandsOf({ system, afterFailures = [] }: CapacityResult): Markup {
  const block = (title: string, command: string | undefined) =>
    command === undefined
      ? null
      : html`<p>${escapeControls(title)}</p><pre><code>${escapeControls(command)}</code></pre>`;
  return html`${block("Find the limit of the larger system", system && proofCommand(system))}${afterFailures.map(({ label, command }) => block(label, command))}`;
}

function valueTable({ tested, budgets, proven, system, axis }: CapacityResult): Markup {
  const goals = budgets.flatMap(({ id, unit }) => {
    const at = tested.figures.findIndex((figure) => figure.budgeted && figure.id === id);
    return at < 0 ? [] : [{ id, unit, at }];
  });
  const parts = (system?.parts ?? []).slice(0, PARTS_MAX);
  const ofLoad = axis === LOAD ? system : undefined;
  return tableMarkup({
    caption: "Each tested value, over all of its runs",
    columns: [
      escapeControls(axis),
      ...(ofLoad === undefined ? [] : ["requests/s"]),
      "runs",
      ...goals.map(({ id }) => escapeControls(id)),
      ...(system === undefined ? [] : ["availability of all requests"]),
      ...parts.map(({ name }) => `utilisation of ${escapeControls(name)}`),
    ],
    rows: tested.points.map(({ figures, runs }, i) => {
      const text = tested.plan.points[i]?.values[0] ?? "";
      const { answered = null, busy = [] } = system?.loads[i] ?? {};
      return [
        `${escapeControls(text)}${text === proven?.at.text ? ", confirmed" : ""}`,
        ...(ofLoad === undefined ? [] : [perSecondText(ofLoad, Number(text))]),
        String(runs.length),
        ...goals.map(({ at, unit }) => figureWords(figures[at]?.estimate ?? null, unit)),
        ...(system === undefined ? [] : [share(answered)]),
        ...parts.map((_, part) => busyText(busy[part] ?? null)),
      ];
    }),
  });
}
