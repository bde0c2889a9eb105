import type { Result } from "../../../src/result/result.ts";

/** A figure that a page shows: its value, the formula that finds it in the result, and the text that readers see. */
export interface Shown {
  readonly value: number;
  readonly from: string;
  readonly text: string;
}

export const unescaped = (text: string): string =>
  text
    .replaceAll("&quot;", '"')
    .replaceAll("&#39;", "'")
    .replaceAll("&gt;", ">")
    .replaceAll("&lt;", "<")
    .replaceAll("&amp;", "&");

/** Every figure of a piece of a page, in its text and in its pictures. */
export function figuresIn(html: string): Shown[] {
  const found = html.matchAll(
    /<(data|tspan) (?:data-)?value="([^"]*)" data-figure="([^"]*)"[^>]*>([^<]*)<\/\1>/g,
  );
  return [...found]
    .filter(([, , value]) => value !== "")
    .map(([, , value, from = "", text = ""]) => ({
      value: Number(value),
      from: unescaped(from),
      text: unescaped(text).replaceAll("\u00a0", " "),
    }));
}

const UNITS: Readonly<Record<string, number>> = {
  tn: 1e12,
  trillion: 1e12,
  bn: 1e9,
  billion: 1e9,
  M: 1e6,
  million: 1e6,
  k: 1e3,
  "%": 0.01,
};
const TIMES: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1e3,
  min: 6e4,
  h: 3.6e6,
  seconds: 1e3,
  minutes: 6e4,
  hours: 3.6e6,
};
const WORDS = "no one two three four five six seven eight nine ten eleven twelve".split(" ");

/** What a printed figure says, as a number; undefined for a word that is none: "all", "the same". */
export function readBack({ text }: Shown, clock: Result["clock"]): number | undefined {
  if (/^\d\d:\d\d:\d\d$/.test(text)) {
    const [day] = clock.start.split("T");
    return Date.parse(`${day}T${text}Z`) - Date.parse(`${clock.start}Z`);
  }
  const plain = text.replace(/(\d),(?=\d{3})/g, "$1");
  const [, scale] = /^1\/([\d.]+)$/.exec(plain) ?? [];
  if (scale !== undefined) return Number(scale);
  if (/^fewer than /i.test(plain)) return undefined;
  const [, others] = /^(?:about )?1 in ([\d.]+)$/.exec(plain) ?? [];
  if (others !== undefined) return 1 / Number(others);
  const [, part, whole] = /^(?:about )?([\d.]+) (?:of|in) ([\d.]+)$/i.exec(plain) ?? [];
  if (part !== undefined) return Number(part) / Number(whole);
  const word = WORDS.indexOf(text.toLowerCase().replace(/^the other /, ""));
  if (word >= 0) return word;
  const parts = [
    ...plain.matchAll(
      /([\d.]+)(?: (tn|trillion|bn|billion|M|million|k|%|ms|s|min|h|seconds|minutes|hours)\b|( %))?( CNY)?/g,
    ),
  ];
  if (parts.length === 0) return undefined;
  return parts.reduce(
    (sum, [, digits, unit = "", percent, yuan]) =>
      sum +
      Number(digits) * (percent ? 0.01 : (UNITS[unit] ?? TIMES[unit] ?? 1)) * (yuan === undefined ? 1 : 100),
    0,
  );
}
