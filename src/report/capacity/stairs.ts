import { FIXED_SIZE, fullWord, priceLines, wantedLoad } from "../../answer/capacity/load-words.ts";
import { perSecondText } from "../../answer/capacity/search-words.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { nextFull, type System, type SystemPart } from "../../result/capacity/system.ts";
import { capitalised } from "../../result/message.ts";
import { wrapped } from "../../result/terminal-text.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls, shorten } from "../safe-text.ts";

/** Maximum number of bars: parts that are full much later do not matter. */
const BARS = 3;
/** The right end of the picture, as a multiple of the limit and the wanted load. */
const FAR = 1.5;
/** A part that is full only beyond this multiple is not drawn. */
const UNSEEN = 5;
const NAME_MAX = 40;
/** Maximum line length of the text on what a part needs [characters]. */
const NEEDED_MAX = 38;

/** The sizes of the picture: prices stand beside the bars on a wide page, and below them on a phone. */
interface Layout {
  readonly name: "wide" | "narrow";
  /** How much of the width the bars may take [%]. */
  readonly across: number;
  readonly rowPx: number;
  readonly barPx: number;
}

const LAYOUTS: readonly Layout[] = [
  { name: "wide", across: 70, rowPx: 78, barPx: 30 },
  { name: "narrow", across: 100, rowPx: 116, barPx: 24 },
];

const LINE_PX = 19;

interface Mark {
  readonly load: number;
  readonly text: string;
  readonly look: string;
}

/** A bar for each kind of part, as long as the load at which it is full, with the cost of more capacity. */
export function stairs({ limit, status, from, to }: CapacityResult, system: System): Markup | null {
  if (status === "no data") return null;
  const { own, plan } = system;
  const wanted = wantedLoad(system);
  const reached = limit?.at ?? (status === "all hold" ? to : from);
  const most = Math.max(reached.number, wanted.load, own.load);
  const parts = system.parts
    .filter(({ full }, i) => full !== null && ((i === 0 && limit !== null) || full.load < UNSEEN * most))
    .slice(0, BARS);
  if (parts.length === 0) return null;
  const marks = [
    { load: own.load, text: "Today", look: "last" },
    ...(plan === null ? [] : [{ load: plan.load, text: "Plan", look: "plan" }]),
    ...(limit === null ? [] : [{ load: limit.at.number, text: "Limit", look: "stop" }]),
  ].sort((a, b) => a.load - b.load);
  const end =
    1.04 * Math.max(most, Math.min(FAR * most, ...[Math.max(...parts.map(({ full }) => full?.load ?? 0))]));
  const isShort = wanted.load > reached.number;
  const title = isShort ? "What is full first, and what is missing" : "What is full first, and what next";
  return html`<figure class="picture"><div class="row"><h2>${title}, in requests a second</h2></div>
${LAYOUTS.map((layout) => drawPicture(layout, system, parts, marks, end, isShort ? wanted.load : undefined))}
<p class="note">Strong: proven. Faint: seen in a run. Outlined: estimated from how busy it was.${parts.some(({ size }) => size?.key.startsWith("queues.")) ? " In a rush, a queue is full when its messages get late." : ""}</p></figure>`;
}

function drawPicture(
  layout: Layout,
  system: System,
  parts: readonly SystemPart[],
  marks: readonly Mark[],
  end: number,
  wanted: number | undefined,
): Markup {
  const { name, across, rowPx, barPx } = layout;
  const at = (load: number) => `${((across * Math.min(load, end)) / end).toFixed(2)}%`;
  const topPx = LINE_PX * marks.length + 8;
  const heightPx = topPx + rowPx * parts.length;
  const rows = parts.map((part, i) => ({ part, load: part.full?.load ?? 0, y: topPx + rowPx * i }));
  const description = parts
    .map(({ name: of, full }) => `${of}: full at ${perSecondText(system, full?.load ?? 0)}`)
    .join(", ");
  const isWide = name === "wide";
  const heading =
    wanted === undefined
      ? "To carry more, each needs"
      : `${system.plan === null ? "Today’s traffic" : "The plan"} needs`;
  return html`<svg class="sheet stairs ${name}" width="100%" height="${heightPx}" role="img" aria-label="${escapeControls(description)}">
${isWide ? html`<text x="73%" y="${topPx - 12}" class="tick">${heading}</text>` : null}
${rows.map(({ load, y, part: { full } }) => {
  const bar = html`<rect x="0" y="${y + 20}" width="${at(load)}" height="${barPx}" class="${LOOKS[full?.how ?? "estimated"]}"/>`;
  if (wanted === undefined || load >= wanted) return bar;
  return html`${bar}<rect x="${at(load)}" y="${y + 20}" width="${width(at(load), at(wanted))}" height="${barPx}" class="short"/>`;
})}
${marks.map(({ load, look }, i) => html`<line x1="${at(load)}" x2="${at(load)}" y1="${LINE_PX * i + 3}" y2="${heightPx}" class="${look}"/>`)}
${rows.map(({ part, load, y }, i) => {
  const about = part.full?.how === "estimated" ? "about " : "";
  const [what = "", ...others] = neededFor(system, part, wanted);
  const strong = wrapped(escapeControls(what), NEEDED_MAX);
  const lines = [...strong, ...others.map((line) => shorten(escapeControls(line), NAME_MAX))];
  const [x, from] = isWide ? ["73%", y + 14] : ["0", y + barPx + 37];
  return html`<text x="0" y="${y + 14}"><tspan class="strong">${i + 1}  ${shorten(escapeControls(capitalised(part.name)), NAME_MAX)}</tspan> ${fullWord(part)} at ${about}${perSecondText(system, load)}</text>${lines.map(
    (line, at) =>
      html`<text x="${x}" y="${from + LINE_PX * at}" class="${at < strong.length ? "strong" : "tick"}">${line.trim()}</text>`,
  )}
`;
})}
${marks.map(({ load, text, look }, i) => {
  const isRight = Number.parseFloat(at(load)) > (isWide ? 66 : 55);
  const yPx = LINE_PX * i + 14;
  return html`<text x="${at(load)}" dx="${isRight ? -6 : 6}" y="${yPx}" class="${look}${isRight ? " end" : ""}">${text} ${perSecondText(system, load)}</text>`;
})}</svg>`;
}

const LOOKS = { proven: "first", seen: "seen", estimated: "bar others" } as const;

const width = (from: string, to: string): string =>
  `${(Number.parseFloat(to) - Number.parseFloat(from)).toFixed(2)}%`;

/** What a part needs for the wanted load. If that fits, what it needs for the load at which the next part is full. */
function neededFor(system: System, part: SystemPart, wanted: number | undefined): string[] {
  const { larger, parts } = system;
  const isGrown = larger?.to.some((size) => parts[size.part] === part);
  if (isGrown && larger?.holds === false && wanted === undefined) return ["More did not help in a run"];
  const load = wanted ?? (larger && isGrown ? larger.load : nextFull(parts, part.full?.load ?? 0));
  const isThere = larger !== null && Math.abs(larger.load / load - 1) < 0.001;
  const count = isThere ? larger.to.find((size) => parts[size.part] === part)?.count : undefined;
  const lines = priceLines(system, part, load, count);
  if (wanted !== undefined || lines.length === 1 || lines[0] === FIXED_SIZE) return lines;
  const price = part.size?.each == null || system.bill === null ? "" : `${lines.at(-1)}, `;
  return [...lines.slice(0, -1), `${price}for ${perSecondText(system, load)} a second`];
}
