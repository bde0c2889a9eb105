import { sha256 } from "../result/json/sha-256.ts";
import { escaped } from "../result/text/escaped.ts";

/** A piece of finished HTML. Only `html` and `raw` make one, so that a plain string can never reach the page unescaped. */
export class Markup {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

type Part = Markup | string | number | readonly Part[] | null | undefined | false;

/** Takes text as HTML. Only for text of our own making (compiled SVG, our style and script). */
export function raw(text: string): Markup {
  return new Markup(text);
}

function render(part: Part): string {
  if (part === null || part === undefined || part === false) return "";
  if (part instanceof Markup) return part.text;
  if (typeof part === "string") return escaped(part);
  if (typeof part === "number") return String(part);
  return part.map(render).join("");
}

/** Template tag: every value is escaped unless it is Markup already; lists are joined, null and false vanish. */
export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  let text = strings[0] ?? "";
  parts.forEach((part, i) => {
    text += render(part) + (strings[i + 1] ?? "");
  });
  return new Markup(text);
}

/** The end tag of a script. In a tagged template, the compiler would replace it by an import of a package that is not installed. */
export const SCRIPT_END = raw("</script>");

/** A small drawing beside the words of a legend. */
export function swatch(width: number, height: number, inside: string): Markup {
  return raw(
    `<svg class="swatch" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" aria-hidden="true">${inside}</svg>`,
  );
}

/** A share of the width, as a length in SVG. */
export const percent = (share: number): string =>
  `${Number((100 * Math.min(1, Math.max(0, share))).toFixed(2))}%`;

const BAR_PX = 120;

/** A share as a bar, beside its figure. */
export function bar(share: number, colour: string): Markup {
  const width = Math.round(Math.max(0, Math.min(1, share)) * BAR_PX);
  return raw(
    `<svg class="bar" width="${BAR_PX}" height="10" viewBox="0 0 ${BAR_PX} 10" aria-hidden="true"><rect width="${BAR_PX}" height="10" fill="var(--grid)"/><rect width="${width}" height="10" fill="${colour}"/></svg>`,
  );
}

/** JSON that may stand inside a script element: it can neither close the element nor break a line. */
export function jsonForScript(value: unknown): Markup {
  const text = JSON.stringify(value)
    .replace(/</g, "\\u003c")
    .replace(/>/g, "\\u003e")
    .replace(/&/g, "\\u0026")
    .replace(/\u2028/g, "\\u2028")
    .replace(/\u2029/g, "\\u2029");
  return new Markup(text);
}

/** How a page's security policy names one of its own styles or scripts. */
export function hashSource(text: string): string {
  return `'sha256-${btoa(String.fromCharCode(...sha256(text)))}'`;
}

/** Names of settings stand between backticks. */
export const withCode = (text: string): Markup =>
  html`${text.split("`").map((part, i) => (i % 2 === 1 ? html`<code>${part}</code>` : part))}`;
