import { html, type Markup, raw, swatch } from "../markup.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import type { Drawing, Key } from "./chart.ts";
import { drawSvgs } from "./draw.ts";
import { type Frame, HALF, PHONE } from "./tokens.ts";

function sample({ ink }: Key): Markup {
  const dash = ink.dash === undefined ? "" : ` stroke-dasharray="${ink.dash.join(" ")}"`;
  return swatch(
    26,
    12,
    `<line x1="0" y1="6" x2="26" y2="6" stroke="${ink.colour}" stroke-width="2"${dash}/>`,
  );
}

const legend = ({ keys }: Drawing): Markup | null =>
  keys.length === 0
    ? null
    : html`<ul class="legend">${keys.map((key) => html`<li>${sample(key)} ${key.name}</li>`)}</ul>`;

/** A chart as HTML: title, lead sentence, legend, the drawings for desktops and phones, and the folded table. A text says why there is none. */
export function drawnFigure(id: string, title: string, drawn: Drawing | string): Markup {
  if (typeof drawn === "string")
    return html`<figure id="chart-${id}" class="half none"><figcaption><h3>${title}</h3><p>${drawn}</p></figcaption></figure>`;
  const framed = (frame: Frame): Frame => drawn.frame?.(frame) ?? frame;
  return html`<figure id="chart-${id}" class="half" data-chart="${id}"><figcaption><h3>${title}</h3>
<p class="lead">${drawn.lead}</p></figcaption>
${legend(drawn)}
<div class="plots">${drawSvgs(drawn, [framed(HALF), framed(PHONE)], `${title}. ${drawn.lead}`).map(raw)}</div>
${folded(`Table: ${title}`, tableMarkup(drawn.table))}</figure>`;
}
