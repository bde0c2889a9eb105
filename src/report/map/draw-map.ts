import { escaped } from "../../result/escaped.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { level } from "../drawing/tokens.ts";
import { type CellState, type LinkState, type MapFigures, shareText } from "./figures.ts";
import { ICONS } from "./icons.ts";
import {
  fitting,
  ICON_WIDTH,
  INSET,
  type LinkLook,
  linkLooks,
  NAME_PX,
  type PartLook,
  partLook,
  sizeText,
  type ToneText,
} from "./look.ts";
import type { MapLink, MapPart, SystemParts } from "./parts.ts";
import {
  type Box,
  barTop,
  CELL,
  cellsInRow,
  type Line,
  narrowest,
  type Placement,
  path,
  rowsOf,
} from "./shapes.ts";

export interface MapOptions {
  /** The figures of a run. Without them, the map shows only the parts and their settings. */
  readonly figures?: MapFigures;
  /** The window of the run that the map shows; default: the first. */
  readonly window?: number;
  /** Whether parts and arrows are buttons, so that people can reach them with the keyboard. */
  readonly isInteractive?: boolean;
  /** The id of the part or link that is chosen. */
  readonly chosen?: string;
  /** All placements of the system that a page has. Texts fit into the narrowest box of each part, so that playback can use them for all. */
  readonly placements?: readonly Placement[];
}

/** Space for the sign of a fault, after the name [px]. */
const SIGN_WIDTH = 18;
const TEXT_HEIGHT = 14;

const rect = (attributes: Record<string, string | number>): string =>
  `<rect${Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${typeof value === "number" ? Math.round(value * 10) / 10 : value}"`)
    .join("")}/>`;

function textAt(name: string, x: number, y: number, text: string, anchor = ""): string {
  return `<text class="${name}" x="${Math.round(x)}" y="${Math.round(y)}"${anchor === "" ? "" : ` text-anchor="${anchor}"`}>${escaped(text)}</text>`;
}

/** A text in the colour of its tone. */
const toneAt = ({ text, tone }: ToneText, name: string, x: number, y: number, anchor = ""): string =>
  textAt(`${name} ${tone}`, x, y, text, anchor);

function cellsSvg(cells: readonly CellState[], box: Box, y: number): string {
  const inRow = cellsInRow(box);
  return cells
    .map(({ busy, mark }, i) =>
      rect({
        class: mark === "" ? "cell" : `cell ${mark}`,
        x: box.x + INSET + (i % inRow) * CELL.step,
        y: y + Math.floor(i / inRow) * CELL.step,
        width: CELL.size,
        height: CELL.size,
        fill: `var(--l${level(busy)})`,
      }),
    )
    .join("");
}

function partSvg(part: MapPart, look: PartLook, placement: Placement, options: MapOptions): string {
  const box = placement.boxes.get(part.id) as Box;
  const { x, y, width, height } = box;
  const isUsers = part.kind === "users";
  const rows = rowsOf(part, placement.rows);
  const state = options.figures?.part(part, options.window ?? 0);
  const icon = ICONS[part.kind];
  const left = x + INSET + (icon === undefined ? 0 : ICON_WIDTH);
  const right = x + width - INSET;
  const name = fitting(part.name, right - left - (isUsers ? 0 : SIGN_WIDTH), NAME_PX);
  const bar = { x: x + INSET, y: y + barTop(rows), width: width - 2 * INSET, height: 5, rx: 2.5 };
  const classes = [part.kind, ...stateClasses(look), ...(part.id === options.chosen ? ["chosen"] : [])];
  // The visible texts come first, so that people can say them to programs that click by voice.
  const visible = [
    part.name,
    look.text.text,
    ...(isUsers ? [] : [look.right.text]),
    ...(rows === 1 ? [] : [look.note.text]),
  ];
  const further = [state?.text, state?.lostText, ...(state?.conditions ?? []), sizeText(part)];
  const label = [...visible, ...further.filter((text) => text !== undefined && !visible.includes(text))];
  return [
    `<g class="part ${classes.join(" ")}"${button("part", part.id, label, options)}>`,
    rect({ class: "box", x, y, width, height, rx: isUsers ? 23 : 7 }),
    icon === undefined
      ? ""
      : `<path class="icon" transform="translate(${Math.round(x + INSET)},${Math.round(y + 9)})" d="${icon}"/>`,
    textAt("name", left, y + 20, name),
    toneAt(look.text, "text", isUsers ? left : x + INSET, y + 37),
    isUsers ? "" : toneAt(look.right, "right", right, y + 37, "end"),
    rows === 1 ? "" : toneAt(look.note, "note", x + INSET, y + 54),
    look.busy === null
      ? ""
      : `${rect({ class: "trough", ...bar })}${rect({ class: "fill", ...bar, width: bar.width * look.busy, fill: `var(--l${level(look.busy)})` })}`,
    cellsSvg(look.cells, box, bar.y + 11),
    isUsers
      ? ""
      : `<path class="sign" d="${path`M${right - 12},${y + 20}l6.5,-12l6.5,12ZM${right - 5.5},${y + 12}v4m0,1.5v1`}"/>`,
    "</g>",
  ].join("\n");
}

/** The classes that show the state of a part. */
const stateClasses = ({ isBad, isFaulty }: Pick<PartLook, "isBad" | "isFaulty">): string[] => [
  ...(isBad ? ["bad"] : []),
  ...(isFaulty ? ["faulty"] : []),
];

/** The attributes that make a part or a link a button. */
function button(
  family: "part" | "link",
  id: string,
  texts: readonly (string | undefined)[],
  { isInteractive, chosen }: MapOptions,
): string {
  // For screen readers: "shop, 97 % busy, 100 % refused, 4 servers".
  const label = texts.filter((text) => text !== undefined && text !== "").join(", ");
  const data = ` data-${family}="${escaped(id)}"`;
  return isInteractive === true
    ? `${data} tabindex="0" role="button" aria-pressed="${id === chosen}" aria-label="${escaped(label)}"`
    : data;
}

interface DrawnLink {
  readonly link: MapLink;
  readonly line: Line;
  readonly state: LinkState | undefined;
  readonly look: LinkLook;
}

const LABEL_WIDTH = 48;

/** Where the figures of a line stand: the baselines of three rows, the rate first. */
function figuresAt({ label, corner }: Line) {
  if (corner === undefined) {
    const { x, y } = label;
    return { x, anchor: "middle", rows: [y - 6, y + TEXT_HEIGHT, y + 2 * TEXT_HEIGHT] } as const;
  }
  const { x, y, anchor, isAbove } = corner;
  const row = (i: number) => (isAbove ? y - 7 - i * TEXT_HEIGHT : y + 2 + (i + 1) * TEXT_HEIGHT);
  return { x: anchor === "start" ? x + 5 : x - 5, anchor, rows: [row(0), row(1), row(2)] } as const;
}

/** The links whose figures have room. Links with failures come first, then those with the most calls. */
function labelled(links: readonly DrawnLink[]): ReadonlySet<MapLink> {
  const taken: Box[] = [];
  const found = new Set<MapLink>();
  const failed = ({ state }: DrawnLink) => state?.failed ?? 0;
  const rate = ({ state }: DrawnLink) => state?.rate ?? 0;
  for (const { link, line } of [...links].sort((a, b) => failed(b) - failed(a) || rate(b) - rate(a))) {
    if (link.kind === "place") continue;
    const { x, anchor, rows } = figuresAt(line);
    const left = x - LABEL_WIDTH * { start: 0, middle: 0.5, end: 1 }[anchor];
    const top = Math.min(rows[0], rows[1]) - TEXT_HEIGHT + 4;
    const box = { x: left, y: top, width: LABEL_WIDTH, height: 2 * TEXT_HEIGHT + 4 };
    const isFree = taken.every(
      (other) =>
        box.x + box.width <= other.x ||
        other.x + other.width <= box.x ||
        box.y + box.height <= other.y ||
        other.y + other.height <= box.y,
    );
    if (!isFree) continue;
    taken.push(box);
    found.add(link);
  }
  return found;
}

/** "cache ≤ 90%": the share of the calls that a warm cache answers. */
function cacheText({ settings }: MapLink): string {
  const cache = settings?.cache;
  if (!isJsonRecord(cache)) return "";
  return `cache ≤ ${typeof cache.hit === "number" ? shareText(cache.hit) : cache.hit}`;
}

function linkSvg(
  { link, line, state, look }: DrawnLink,
  hasLabel: boolean,
  height: number,
  options: MapOptions,
): string {
  const { d } = line;
  const { x, anchor, rows } = figuresAt(line);
  const [from, to] = [link.from, link.to].map((id) => id.slice(id.indexOf("/") + 1));
  const classes = [
    link.kind,
    ...((state?.failed ?? 0) > 0 ? ["bad"] : []),
    ...(look.isWaiting ? ["waiting"] : []),
    ...(link.id === options.chosen ? ["chosen"] : []),
  ];
  const cache = cacheText(link);
  const cacheY = rows[look.failedText === "" ? 1 : 2];
  const spoken = [`${from} to ${to}`, state?.text, state?.failedText, cache];
  return [
    `<g class="link ${classes.join(" ")}"${button("link", link.id, spoken, options)}>`,
    // A line is hard to hit.
    options.isInteractive === true && link.kind !== "place" ? `<path class="near" d="${d}"/>` : "",
    `<path class="arrow" d="${d}" stroke-width="${look.width}"/>`,
    ...(hasLabel
      ? [
          textAt("rate", x, rows[0], look.text, anchor),
          textAt("failed lost", x, rows[1], look.failedText, anchor),
          cache === "" || cacheY > height ? "" : textAt("size", x, cacheY, cache, anchor),
        ]
      : []),
    "</g>",
  ].join("\n");
}

/**
 * The map as the content of an `<svg>` element with the placement's width and height. `style/system-map.css` has its colours, for the class
 * `system-map`.
 */
export function mapSvg(
  { parts, links }: SystemParts,
  placement: Placement,
  options: MapOptions = {},
): string {
  const { figures, window = 0, placements = [placement] } = options;
  const looks = new Map(
    [...parts.values()].map((part) => [
      part.id,
      partLook(part, figures?.part(part, window), narrowest(part.id, placements), placement.rows),
    ]),
  );
  const all = [...links.values()];
  const states = all.map((link) => figures?.link(link, window));
  const lookOfLinks = linkLooks(all, states, (part) => looks.get(part));
  const drawn = all.flatMap((link, i): DrawnLink[] => {
    const line = placement.lines.get(link.id);
    return line === undefined ? [] : [{ link, line, state: states[i], look: lookOfLinks[i] as LinkLook }];
  });
  const labels = labelled(drawn);
  return [
    ...drawn.map((link) => linkSvg(link, labels.has(link.link), placement.height, options)),
    ...[...parts.values()].map((part) => partSvg(part, looks.get(part.id) as PartLook, placement, options)),
  ].join("\n");
}
