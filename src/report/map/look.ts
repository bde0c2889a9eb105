import { wholeText } from "../../result/number-text.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { textWidth } from "../first/text-width.ts";
import type { CellState, LinkState, PartState } from "./figures.ts";
import type { MapLink, MapPart } from "./parts.ts";
import { rowsOf } from "./shapes.ts";

/** Font sizes on the map [px]. Nothing is smaller than 11 px. */
export const NAME_PX = 13;
const TEXT_PX = 12;
/** Space between a part's border and its texts [px]. */
export const INSET = 10;
/** Space of a part's symbol, before its name [px]. */
export const ICON_WIDTH = 20;

/** A text and its colour: losses, faults, and the size of a part, which matters least. */
export interface ToneText {
  readonly text: string;
  readonly tone: "plain" | "lost" | "fault" | "size";
}

/** A part in one window, as it is drawn. Playback replaces the texts, the bar and the cells. */
export interface PartLook {
  /** The row below the name: its beginning, and its right end. */
  readonly text: ToneText;
  readonly right: ToneText;
  /** The row above the bar. */
  readonly note: ToneText;
  /** The filled part of the bar, 0..1; null without a bar. */
  readonly busy: number | null;
  /** Whether it loses requests. */
  readonly isBad: boolean;
  readonly isFaulty: boolean;
  /** Whether it has no capacity left. */
  readonly isFull: boolean;
  readonly cells: readonly CellState[];
}

/** A part that is busier than this makes requests wait. */
const FULL_MIN = 0.9;

const NOTHING: ToneText = { text: "", tone: "plain" };

/** Cuts a bold text at a width, with an ellipsis. */
export function fitting(text: string, width: number, sizePx = TEXT_PX): string {
  if (textWidth(text, sizePx, true) <= width) return text;
  const letters = [...text];
  while (letters.length > 1 && textWidth(`${letters.join("")}…`, sizePx, true) > width) letters.pop();
  return `${letters.join("").trimEnd()}…`;
}

/** As many texts as fit, "set-07 masked, copies 15 s late". If not even the first fits, it is cut. */
function fittingList([first = "", ...others]: readonly string[], width: number): string {
  let text = fitting(first, width);
  for (const other of others) {
    const longer = `${text}, ${other}`;
    if (textWidth(longer, TEXT_PX, true) > width) break;
    text = longer;
  }
  return text;
}

const counted = (count: unknown, one: string): string =>
  typeof count === "number" ? `${wholeText(count)} ${one}${count === 1 ? "" : "s"}` : "";

/** "4 servers", "9 shards", "max 97 connections": the size of a part in the scenario's file, or what it is. */
export function sizeText({ kind, label, settings = {}, members = [] }: MapPart): string {
  if (label !== undefined) return label;
  if (kind === "campus") return counted(members.length, "set");
  if (kind !== "service" && kind !== "database") return "";
  const { shards, servers, maxConnections, scaling, replicas } = settings;
  if (Array.isArray(replicas) && replicas.length > 0) return counted(1 + replicas.length, "instance");
  if (isJsonRecord(scaling) && typeof scaling.max === "number")
    return `${scaling.min ?? 1} to ${wholeText(scaling.max)} servers`;
  if (shards === "sets") return "in each set";
  return typeof shards === "number" && shards > 1
    ? counted(shards, "shard")
    : counted(servers, "server") || counted(maxConnections, "connection").replace(/.+/, "max $&");
}

/**
 * Chooses the texts of a part that fit into its box. Its faults and losses come first, then how busy it is, which the bar shows too, then
 * its size.
 *
 * @param rows the rows of text below the names of most parts
 */
export function partLook(part: MapPart, state: PartState | undefined, width: number, rows: number): PartLook {
  const isUsers = part.kind === "users";
  const room = width - 2 * INSET - (isUsers ? ICON_WIDTH : 0);
  const { text = "", lostText = "", conditions = [], busy = null, cells = [] } = state ?? {};
  const widthOf = (shown: ToneText) => textWidth(shown.text, TEXT_PX, shown.tone !== "plain");
  const fits = (a: ToneText, b: ToneText) => widthOf(a) + widthOf(b) + INSET <= room;
  const plain: ToneText = { text, tone: "plain" };
  const lost: ToneText = { text: lostText, tone: "lost" };
  const fault: ToneText = { text: fittingList(conditions, room), tone: "fault" };
  const size: ToneText = { text: sizeText(part), tone: "size" };
  const look = {
    busy: busy === null ? null : Math.min(1, busy),
    isBad: lostText !== "",
    isFaulty: conditions.length > 0,
    isFull: (busy ?? 0) >= FULL_MIN,
    cells,
  };
  const present = (...texts: readonly ToneText[]) => texts.filter((some) => some.text !== "");
  if (rowsOf(part, rows) === 1) {
    const [first = NOTHING, second = NOTHING] = present(fault, lost, plain, size);
    return { ...look, text: first, right: fits(first, second) ? second : NOTHING, note: NOTHING };
  }
  // Without a figure, the size takes its row.
  if (text === "" && lostText === "") return { ...look, text: size, right: NOTHING, note: fault };
  const [note = NOTHING, next = NOTHING] = present(fault, lost, size);
  const hasRoom = fits(plain, next);
  return {
    ...look,
    text: !hasRoom && next === lost ? lost : plain,
    right: hasRoom ? next : NOTHING,
    note,
  };
}

/** A link in one window, as it is drawn. */
export interface LinkLook {
  readonly text: string;
  readonly failedText: string;
  /** Width of the line [px]. */
  readonly width: number;
  /** Whether the caller is full because it waits for a part that is full or faulty. */
  readonly isWaiting: boolean;
}

/** A rate below this share of the highest rate on the map is left out, because it would hide others. */
const RATE_MIN = 0.01;

/** How the links look, in their order. */
export function linkLooks(
  links: readonly MapLink[],
  states: readonly (LinkState | undefined)[],
  lookOf: (part: string) => PartLook | undefined,
): LinkLook[] {
  const highest = states.reduce((most, state) => Math.max(most, state?.rate ?? 0), 0);
  return links.map(({ from, to }, i) => {
    const { rate = 0, text = "", failedText = "" } = states[i] ?? {};
    const [caller, called] = [lookOf(from), lookOf(to)];
    return {
      text: rate < RATE_MIN * highest ? "" : text,
      // Users say themselves how many of their requests are unanswered.
      failedText: from.startsWith("requests/") ? "" : failedText,
      width: Math.round(10 * (1.5 + 4 * Math.sqrt(highest === 0 ? 0 : rate / highest))) / 10,
      isWaiting: caller?.isFull === true && (called?.isFull === true || called?.isFaulty === true),
    };
  });
}
