import { calledBy } from "../../findings/compare/setting-text.ts";
import { scenarioChanges } from "../../result/compare/scenario-changes.ts";
import { answersFound } from "../ask/answers-found.ts";
import { html, type Markup, raw } from "../markup.ts";
import type { Panel } from "../rows/row.ts";
import { rowsMarkup } from "../rows/rows-markup.ts";
import { shorten } from "../safe-text.ts";
import type { RunStrips } from "../strips/choose.ts";
import type { View } from "../view.ts";
import { assumptions, repeat } from "./assumptions.ts";
import { budgets } from "./budgets.ts";
import { faults } from "./faults.ts";
import { rungTable } from "./rung-table.ts";
import { seeds } from "./seeds.ts";
import { costs, databases, items, messages, money } from "./totals.ts";

const NAME_MAX = 120;

/** The sections below the rows. A section without a body is left out. */
const BLOCKS: readonly (readonly [id: string, title: string, bodyOf: (view: View) => Markup | null])[] = [
  ["happened", "Faults", faults],
  ["degradation", "Degradation", rungTable],
  ["money", "Money", money],
  ["messages", "Messages", messages],
  ["databases", "Databases", databases],
  ["items", "Items", items],
  ["costs", "Costs", costs],
  ["seeds", "Seeds", seeds],
  ["budgets", "Budgets", budgets],
  ["asked", "Questions", ({ answers }) => (answers.length === 0 ? null : answersFound(answers))],
  ["assumptions", "Assumptions", assumptions],
  ["repeat", "Reproduce", repeat],
];

/** The folded half of the report. Most readers need only the first page. */
export function engineers(view: View, run: RunStrips, panels: readonly Panel[]): Markup {
  const { before } = view;
  const blocks = BLOCKS.map(([id, title, bodyOf]) => {
    const body = bodyOf(view);
    return (
      body &&
      html`<section id="${id}" class="text-section" aria-labelledby="${id}-title"><h2 id="${id}-title">${title}</h2><div>${body}</div></section>\n`
    );
  });
  return html`<details id="engineers"${before && raw(" open")}><summary>For engineers <span>availability, latency, load and assumptions</span></summary>
${before && html`<p class="muted">Filled areas and numbers show B, <bdi>${comparedWith(view, before)}</bdi>.</p>`}${rowsMarkup(panels, run, view.clock)}${blocks}</details>`;
}

/** "with 6 call retries, compared to 2 call retries", or by the other scenario's name. */
function comparedWith(after: View, before: View): string {
  const changes = after.comparison?.changes ?? scenarioChanges(before.result.scenario, after.result.scenario);
  const a = calledBy(changes, "before");
  const b = calledBy(changes, "after");
  return a === null || b === null
    ? `compared with ${shorten(before.result.scenario.name, NAME_MAX)}`
    : `${b}, compared with ${a.replace(/^with /, "")}`;
}
