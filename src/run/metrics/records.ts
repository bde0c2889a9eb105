import { countsOf } from "../../result/derived/counts.ts";
import { LEDGER_METRIC, withNotes } from "../../result/figures/metric-text.ts";
import { ledgerErrorFen } from "../../result/figures/standard-figures.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import type { BudgetMeasurements, ObservedRun } from "../observe/observed.ts";
import { level, type Measurements, ofWholeRun } from "./measurement.ts";

export const OF_RECORDS: Measurements<"records"> = {
  wrongRecords: {
    measure: ({ of }, { result }, span) => ofWholeRun(span, level(wrongRecords(result, of))),
    name: ({ of }) => `number of missing or duplicate records of ${of}`,
  },
  soldOut: { measure: observeSoldOut, name: ({ of }) => `time until ${of} sold out` },
  ledgerError: {
    measure: (_, { result }, span) => ofWholeRun(span, level(ledgerErrorFen(result))),
    name: () => LEDGER_METRIC,
  },
  count: {
    measure: ({ of }, { result }, span) => ofWholeRun(span, level(counterAt(of, result)?.value ?? null)),
    name: ({ of }, _, result) => withNotes(of, [counterAt(of, result)?.meaning ?? []].flat()),
  },
};

/** A count of the whole run, in real-world units; undefined if the scenario lacks the counted part. */
const counterAt = (of: string, result: Result) => countsOf(result).find(({ path }) => path === of);

/** If an item is never sold out, the whole run counts. That can break a maximum, but not meet it. */
function observeSoldOut(
  { of, max = -1 }: BudgetOn<"stock">,
  { result }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const atMs = result.items?.[of]?.soldOutAtMs ?? null;
  const tookMs = Math.max(0, (atMs ?? span.toMs) - span.fromMs);
  return ofWholeRun(span, level(atMs === null && tookMs <= max ? null : tookMs));
}

function wrongRecords({ items = {}, books = {} }: Result, name: string): number {
  const { missing = 0, writtenTwice = 0, takenBack = 0, publishedTwice = 0 } = books[name] ?? {};
  const { twice = 0, lost = 0 } = items[name] ?? {};
  return twice + lost + missing + writtenTwice - takenBack + publishedTwice;
}
