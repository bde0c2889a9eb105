import type { LeadNumber, SearchAnswer } from "../../findings/capacity/search-words.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls, shorten } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";
import { withNbsp } from "../words.ts";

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
    readonly numbers?: readonly LeadNumber[];
    readonly picture: Markup | null;
    readonly below: readonly (Markup | null)[];
    /** The title of the folded table. */
    readonly all: string;
    readonly table: Markup;
    readonly notes: readonly string[];
  },
): string {
  const { about, picture, below, all, table, notes } = shown;
  return staticPage({
    kind: "capacity",
    name: scenario.name,
    description: scenario.description,
    about: `${about}${flags.length === 0 ? "" : `, ${flags.join(" ")}`}; hongbao ${engine.version}`,
    top: top(scenario.name, answer, shown.numbers),
    sections: [],
    body: html`${picture}
${below.length === 0 ? null : html`<div class="below">${below}</div>`}
<details id="engineers"><summary>Details <span>${all}</span></summary>${answer.hints?.map((hint) => html`<p>${withKeys(hint)}</p>`)}${table}${notes.map((note) => html`<p class="note">Note: ${escapeControls(note)}.</p>`)}</details>`,
  });
}

const numberMarkup = ({ label, value, unit, remarks }: LeadNumber): Markup =>
  html`<div><dt>${label}</dt><dd><b>${withNbsp(value)}</b> ${unit && escapeControls(unit)} <small>${withNbsp(remarks.join(", "))}</small></dd></div>`;

function top(name: string, answer: SearchAnswer, numbers: readonly LeadNumber[] | undefined): Markup {
  const { tone, headline, details, caveat, but } = answer;
  const figure = headline.includes(answer.figure) ? answer.figure : "";
  const at = headline.indexOf(figure);
  const before = headline.slice(0, at);
  const after = withNbsp(headline.slice(at + figure.length));
  return html`<header class="top"><p class="kicker"><b>Simulated capacity:</b> <bdi>${shorten(escapeControls(name), NAME_MAX)}</bdi></p>
<h1 class="headline ${tone}${headline.length > LONG ? " long" : ""}"><bdi>${escapeControls(before)}<em>${escapeControls(figure)}</em>${escapeControls(after)}</bdi></h1>
${numbers && html`<dl class="lead-numbers">${numbers.map(numberMarkup)}</dl>`}<p class="stand"><bdi>${withKeys(withNbsp(details.join(" ")))}</bdi>${caveat && html` <b class="amber"><bdi>${withKeys(withNbsp(caveat))}</bdi></b>`}${but === undefined ? null : html` <b class="red">${escapeControls(but)}</b>`}</p></header>`;
}

/** Keys of the scenario stand between backticks. */
export const withKeys = (text: string): (string | Markup)[] =>
  escapeControls(text)
    .split("`")
    .map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
