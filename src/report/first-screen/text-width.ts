/** Widths of the page's letters, in thousandths of the text's size: those of Helvetica, Arial and Liberation Sans. */
const WIDTHS: readonly (readonly [letters: string, width: number])[] = [
  ["ijl'|‘’", 222],
  [" !,./:;[]\\fIt·", 278],
  ['()-r`“”"', 340],
  ["*^", 430],
  ["Jcksvxyz", 500],
  ["FTZ", 611],
  ["ABEKPSVXY&", 667],
  ["CDHNRUw", 722],
  ["GOQ", 778],
  ["Mm%", 860],
  ["W@…—", 1000],
];
const USUAL = 560;
/** Chinese and other letters that are as wide as they are high, and signs from fallback fonts. */
const SQUARE =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}\u3000-\u303f\uff00-\uffe6]/u;
const BOLD = 1.08;

const BY_LETTER = new Map(
  WIDTHS.flatMap(([letters, width]) => [...letters].map((letter) => [letter, width])),
);

/** The width of a text at a font size [px], rounded up. */
export function textWidth(text: string, sizePx: number, isBold = false): number {
  const units = [...text].reduce(
    (sum, letter) => sum + (BY_LETTER.get(letter) ?? (SQUARE.test(letter) ? 1000 : USUAL)),
    0,
  );
  return Math.ceil((units / 1000) * sizePx * (isBold ? BOLD : 1));
}
