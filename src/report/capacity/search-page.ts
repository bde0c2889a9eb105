import type { Fact, SearchAnswer } from "../../findings/capacity/search-words.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls, shorten } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";
import { withNbsp } from "../words.ts";
import { purchasesMarkup } from "./purchases-markup.ts";

const NAME_MAX = 120;
/** A headline with more letters gets a smaller type. */
const LONG = 90;

/** The page of a search: one sentence, one picture, details, and a folded table of everything that was tried. */
export function searchPage(
  { plan: { scenario, flags, engine } }: SweepResult,
  answer: SearchAnswer,
  shown: {
    /** The number of runs: "35 runs at 9 loads". */
    readonly about: string;
    /** Words for the options of the runs, instead of the bare list. */
    readonly flags?: string;
    readonly picture: Markup | null;
    /** The title of the folded table. */
    readonly all: string;
    readonly table: Markup;
  },
): string {
  const { about, picture, all, table } = shown;
  return staticPage({
    kind: "capacity",
    name: scenario.name,
    description: scenario.description,
    about: `${about}${shown.flags ?? (flags.length === 0 ? "" : `, ${flags.join(" ")}`)}; hongbao ${engine.version}`,
    top: searchTop("Simulated capacity", scenario.name, answer),
    sections: [],
    body: html`${picture}
<details id="engineers"><summary>Details <span>${all}</span></summary>${answer.hints?.map((hint) => html`<p>${withKeys(hint)}</p>`)}${table}</details>`,
  });
}

export const factsMarkup = (
  facts: readonly Fact[],
  commands: readonly (readonly [label: string, command: string])[] = [],
): Markup =>
  html`<dl class="capacity-facts">${facts.map(({ label, texts }) => html`<dt>${label}</dt>${texts.map((text) => html`<dd>${withKeys(withNbsp(text))}</dd>`)}`)}${commands.map(([label, command]) => html`<dt>${label}</dt><dd><code>${escapeControls(command)}</code></dd>`)}</dl>`;

export const risksSection = ({ risks }: SearchAnswer): Markup | undefined =>
  risks &&
  html`<section><h2>${risks.label}</h2><ul class="risks">${risks.texts.map((text) => html`<li>${withKeys(withNbsp(text))}</li>`)}</ul></section>`;

export function searchTop(kind: string, name: string, answer: SearchAnswer): Markup {
  const { tone, headline, purchase, purchases, certainty, details, but } = answer;
  const figure = headline.includes(answer.figure) ? answer.figure : "";
  const at = headline.indexOf(figure);
  const before = headline.slice(0, at);
  const after = withNbsp(headline.slice(at + figure.length));
  return html`<header class="top of-search"><p class="kicker"><b>${kind}:</b> <bdi>${shorten(escapeControls(name), NAME_MAX)}</bdi></p>
<h1 class="headline ${tone}${headline.length > LONG ? " long" : ""}"><bdi>${escapeControls(before)}<em>${withNbsp(escapeControls(figure))}</em>${escapeControls(after)}</bdi></h1>
${certainty && html`<p class="certainty"><bdi>${withNbsp(escapeControls(certainty))}</bdi></p>`}<p class="stand">${purchase && html`<b><bdi>${withKeys(withNbsp(purchase))}</bdi></b> `}<bdi>${withKeys(withNbsp(details.join(" ")))}</bdi>${but === undefined ? null : html` <b class="red">${escapeControls(but)}</b>`}</p>${purchases && purchasesMarkup(purchases)}</header>`;
}

/** Keys of the scenario stand between backticks. */
export const withKeys = (text: string): (string | Markup)[] =>
  escapeControls(text)
    .split("`")
    .map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
