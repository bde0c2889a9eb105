import { capacityAnswer } from "../../answer/capacity/capacity-answer.ts";
import { keysText, proofCommand } from "../../answer/capacity/load-words.ts";
import { atText, busyText, perSecondText, sureText } from "../../answer/capacity/search-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { fractionText } from "../../result/people-text.ts";
import type { Result } from "../../result/result.ts";
import { busiestMap } from "../map/map-section.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted, figureWords, share } from "../words.ts";
import { overloadSentence } from "./beyond.ts";
import { searchPage, withKeys } from "./search-page.ts";
import { stairs } from "./stairs.ts";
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
  const { tested, runs, notes, system, axis } = result;
  return searchPage(tested, capacityAnswer(result), {
    about: `${counted(runs, "run")} at ${counted(tested.points.length, "value")} of ${axis}`,
    picture: html`${run && mapOf(result, run)}${(axis === LOAD && system !== undefined ? stairs(result, system) : null) ?? valueRungs(result)}`,
    below: [
      system === undefined ? null : withoutCampus(system),
      certaintyOf(result),
      overloadSentence(result),
    ],
    all: "every value that was tried, goal by goal",
    table: valueTable(result),
    notes,
  });
}

/** How full each part is when the system carries as much as it can. */
const mapOf = (found: CapacityResult, { at, result }: LimitRun): Markup =>
  html`<figure class="picture"><div class="row"><h2>How busy each part is ${escapeControls(atText(found, at))}, when most requests come</h2></div>${busiestMap(result)}</figure>`;

function withoutCampus(system: System): Markup | null {
  const { lost, plan } = system;
  if (lost === null) return null;
  const percent = `${(100 * lost.answered).toFixed(1)}%`;
  return html`<section><h2>If ${escapeControls(lost.campus)} is lost that day</h2>
<ul class="goals"><li><span>Answered at ${plan === null ? "today’s" : "the planned"} traffic, ${perSecondText(system, lost.load)} a second</span><b>${fractionText(lost.answered)}</b><svg class="gauge" width="100%" height="12" aria-hidden="true"><rect class="lost" x="0" y="1" width="100%" height="10"/><rect class="bar did" x="0" y="1" width="${percent}" height="10"/></svg></li></ul>
<p>${lost.holds ? "All goals are met without that data centre." : "Without that data centre, goals are missed."} This was simulated once, without the data centre for the whole run.</p></section>`;
}

function certaintyOf(result: CapacityResult): Markup | null {
  const { system } = result;
  const all = [...sureText(result), ...(system === undefined ? [] : keysText(system.needs))];
  const prove = system && proofCommand(system);
  if (all.length === 0 && prove === undefined) return null;
  const how =
    system?.larger?.holds == null
      ? "The larger layout is an estimate. This command tests it:"
      : "The larger layout was simulated once. This command tests it further:";
  return html`<section><h2>How sure this is</h2><p>${withKeys(all.join(" "))}</p>${prove === undefined ? null : html`<p>${how}</p><pre><code>${escapeControls(prove)}</code></pre>`}</section>`;
}

function valueTable({ tested, budgets, proven, system, axis }: CapacityResult): Markup {
  const goals = budgets.flatMap(({ id, unit }) => {
    const at = tested.figures.findIndex((figure) => figure.budgeted && figure.id === id);
    return at < 0 ? [] : [{ id, unit, at }];
  });
  const parts = (system?.parts ?? []).slice(0, PARTS_MAX);
  const ofLoad = axis === LOAD ? system : undefined;
  return tableMarkup({
    caption: "Each value that was tried, all of its runs together",
    columns: [
      escapeControls(axis),
      ...(ofLoad === undefined ? [] : ["requests a second"]),
      "runs",
      ...goals.map(({ id }) => escapeControls(id)),
      ...(system === undefined ? [] : ["all requests answered"]),
      ...parts.map(({ name }) => `${escapeControls(name)} busy`),
    ],
    rows: tested.points.map(({ figures, runs }, i) => {
      const text = tested.plan.points[i]?.values[0] ?? "";
      const { answered = null, busy = [] } = system?.loads[i] ?? {};
      return [
        `${escapeControls(text)}${text === proven?.at.text ? ", proven" : ""}`,
        ...(ofLoad === undefined ? [] : [perSecondText(ofLoad, Number(text))]),
        String(runs.length),
        ...goals.map(({ at, unit }) => figureWords(figures[at]?.estimate ?? null, unit)),
        ...(system === undefined ? [] : [share(answered)]),
        ...parts.map((_, part) => busyText(busy[part] ?? null)),
      ];
    }),
  });
}
