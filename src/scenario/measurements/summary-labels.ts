import { plainWord } from "./request-names.ts";

/** Words for the sum of all other rows, in the languages of spreadsheets. Locust writes "Aggregated". */
const TOTALS = [
  "totals?|aggregated|summe|gesamt|insgesamt|gesamtergebnis|gesamtsumme",
  "totale|totaal|razem|итого|всего|合计|总计|总数|合計|総計",
].join("|");

/** Words for a statistic of other rows, and words for a sum that are also names of metrics or places. */
const STATISTICS = [
  "sum|average|avg|mean|median|max|min|maximum|minimum|mittelwert|durchschnitt",
  "somme|moyenne|suma|promedio|media|somma|soma|平均|平均值",
].join("|");

const SUMMARY = new RegExp(`^(?:grand |sub-?)?(?:${TOTALS}|${STATISTICS})(?=[\\s:.]|$)`, "i");
const TOTAL = new RegExp(`^(?:grand )?(?:${TOTALS})$`);
const SUBTOTAL = new RegExp(`^sub-?(?:${TOTALS})$`);

/** Whether a label may be that of a row which is computed from other rows. "Media" and "Total Rewards" may also be pages. */
export const isSummaryLabel = (cell: string): boolean => SUMMARY.test(cell);

/** How much of the other rows a label surely sums up: 2 for a total, 1 for a subtotal, otherwise 0. */
export function totalLevel(cell: string): number {
  if (!isSummaryLabel(cell)) return 0;
  const word = plainWord(cell);
  return TOTAL.test(word) ? 2 : Number(SUBTOTAL.test(word));
}
