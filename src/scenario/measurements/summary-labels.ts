import { plainWord } from "./request-names.ts";

/** Words for the sum of all other rows, in the languages of spreadsheets. Locust writes "Aggregated". */
const TOTALS = [
  "totals?|aggregated|summe|gesamt|insgesamt|gesamtergebnis|gesamtsumme",
  "totale|totaal|razem|итого|всего|合计|总计|总数|合計|総計",
].join("|");

export type Statistic = "sum" | "mean" | "median" | "min" | "max";

/** Words for each statistic of other rows. Many are also names of metrics, pages or places. */
const STATISTICS: readonly (readonly [Statistic, words: string])[] = [
  ["sum", `${TOTALS}|sum|somme|suma|somma|soma`],
  ["mean", "average|avg|mean|mittelwert|durchschnitt|moyenne|promedio|media|平均|平均值"],
  ["median", "median"],
  ["min", "min|minimum"],
  ["max", "max|maximum"],
];

const leading = (words: string) => `^(?:grand |sub-?)?(?:${words})(?:[\\s:.]+|$)`;
const SUMMARY = new RegExp(leading(STATISTICS.map(([, words]) => words).join("|")), "i");
/** Pivot tables write the word after the name of the group: "eu Total". */
const PATTERNS = STATISTICS.map(([statistic, words]) => ({
  statistic,
  pattern: new RegExp(`${leading(words)}|\\s+(?:sub-?)?(?:${words})$`),
}));
const TOTAL = new RegExp(`^(?:grand )?(?:${TOTALS})$`);
const SUBTOTAL = new RegExp(`^sub-?(?:${TOTALS})$`);

/** Whether a label may be that of a row which is computed from other rows. "Media" and "Total Rewards" may also be pages. */
export const isSummaryLabel = (cell: string): boolean => SUMMARY.test(cell);

/** The statistic that a label names, and the rest of the label, which may name a group of rows. */
export function statisticIn(cell: string): { statistic: Statistic; rest: string } | undefined {
  const label = plainWord(cell);
  const found = PATTERNS.find(({ pattern }) => pattern.test(label));
  return found && { statistic: found.statistic, rest: label.replace(found.pattern, "") };
}

/** How much of the other rows a label surely sums up: 2 for a total, 1 for a subtotal, otherwise 0. */
export function totalLevel(cell: string): number {
  if (!isSummaryLabel(cell)) return 0;
  const word = plainWord(cell);
  return TOTAL.test(word) ? 2 : Number(SUBTOTAL.test(word));
}
