import { html, type Markup } from "../markup.ts";

/** An element of a map as data. Reports write it as text, playback compares it over time, and the page of `open` renders it. */
export interface SvgElement {
  readonly tag: "g" | "rect" | "path" | "text";
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly content?: string | readonly SvgElement[];
}

export function svgMarkup({ tag, attributes, content = "" }: SvgElement): Markup {
  const pairs = Object.entries(attributes).map(([name, value]) => html` ${name}="${value}"`);
  if (content.length === 0) return html`<${tag}${pairs}/>`;
  return html`<${tag}${pairs}>${typeof content === "string" ? content : content.map(svgMarkup)}</${tag}>`;
}

/** An element and all its descendants, in the order of the document. */
export const flattened = (element: SvgElement): SvgElement[] =>
  typeof element.content === "object" ? [element, ...element.content.flatMap(flattened)] : [element];

export const rounded = (value: number): number => Math.round(value * 10) / 10;

/** An SVG path whose numbers have one decimal. */
export const path = (texts: TemplateStringsArray, ...numbers: readonly number[]): string =>
  texts.map((text, i) => text + (i < numbers.length ? rounded(numbers[i] as number) : "")).join("");
