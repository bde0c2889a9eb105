import { fateText, mixAnswer, mixTable, mixText } from "../../findings/capacity/mix-words.ts";
import { partText } from "../../findings/capacity/size-words.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted } from "../words.ts";
import { rungs } from "./rungs.ts";
import { searchPage } from "./search-page.ts";
import { sheetSection } from "./sheet-section.ts";

/** A search for the cheapest mix as one HTML file: the mix, and why cheaper mixes fail. */
export function renderMix(result: MixResult): string {
  const { tested, notes, runs, mixes } = result;
  const answer = mixAnswer(result);
  const certainty =
    answer.more &&
    html`<section><h2>How certain this is</h2><p>${escapeControls(answer.more.join(" "))}</p></section>`;
  return searchPage(tested, answer, {
    about: `${counted(runs, "run")} of ${mixes.length} mixes`,
    picture: html`${
      !result.tooCoarse &&
      html`${bars(result)}
<div class="below">${money(result)}${certainty}</div>`
    }${sheetSection(result.sheet)}`,
    all: "all tested mixes",
    table: html`${tableMarkup(mixTable(result))}${notes.map((note) => html`<p class="note">Note: ${escapeControls(note)}.</p>`)}`,
  });
}

/** Cheaper mixes that break a goal, the cheapest mix that holds, and the next one above it. */
function bars(result: MixResult): Markup | null {
  const { cheapest, fewer, mixes, unit } = result;
  if (cheapest === null) return null;
  const dearer = mixes.findIndex(({ verdict }, i) => i > cheapest && verdict === "holds");
  const places = [...new Set([...fewer.map(({ mix }) => mix), cheapest, ...(dearer < 0 ? [] : [dearer])])];
  const shown = places.sort((a, b) => a - b).flatMap((i) => mixes[i] ?? []);
  return rungs(
    "The cheapest mix, and the mixes next to it",
    shown.map((mix) => ({
      strong: costText(mix.cost, unit),
      text: mixText(result, mix),
      size: mix.cost,
      parts: mix.parts,
      style: mix.verdict === "breaks" ? "short" : mix === mixes[cheapest] ? "first" : "seen",
      fate: fateText(result, mix),
    })),
  );
}

function money({ axes, mixes, cheapest, unit }: MixResult): Markup | null {
  const mix = mixes[cheapest ?? -1];
  if (mix === undefined) return null;
  const rest = mix.cost - mix.parts.reduce((sum, part) => sum + part, 0);
  const items = axes.map(({ path }, i) => [
    partText(path, mix.values[i] ?? ""),
    amountText(mix.parts[i] ?? 0),
  ]);
  const others = rest > 0.001 * mix.cost ? [["Everything else", amountText(rest)]] : [];
  const rows = [...items, ...others, [`Total, ${unit}`, amountText(mix.cost)]];
  const marks = rows.map((_, i) => (i === rows.length - 1 ? { tone: "whole" as const } : {}));
  return html`<section><h2>Cost of each component</h2>${tableMarkup({ caption: "", columns: [], rows, marks })}</section>`;
}
