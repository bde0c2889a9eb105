import { remember } from "../remember.ts";
import { FIGURE_LABELS, INSTANCE_LABELS, labelsOf } from "./figure.ts";
import { isTransaction, loadTest, SubResults } from "./load-test.ts";
import { rowSelector } from "./read-export.ts";
import { bestMatch, containsWord, isNarrower, type NameMatch } from "./request-names.ts";
import type { TimedTable } from "./timed-table.ts";

/** Whether series are parts of one request type: they share its name in a label, and differ only in servers or outcomes. */
export function arePartsOfRequest(names: readonly string[], word: string): boolean {
  const labels = names.map(labelsOf);
  const isAlike = (label: string) => new Set(labels.map((series) => series.get(label))).size === 1;
  const naming = [...(labels[0] ?? [])].filter(([, value]) => containsWord(value, word));
  // Series with different buckets or metrics cannot be added up, so these labels have to be equal, too.
  const metricLabels = labels.flatMap((series) =>
    [...series.keys()].filter((label) => label === "le" || FIGURE_LABELS.test(label)),
  );
  // A server's name often begins with that of its service: shop-1 and shop-2.
  const typeLabels = naming.map(([label]) => label).filter((label) => !INSTANCE_LABELS.test(label));
  return naming.length > 0 && [...typeLabels, ...metricLabels].every(isAlike);
}

/** Whether a name is generic, and does not name a request: "value", "count(*)", "http requests". */
export function isGenericName(plainName: string): boolean {
  const words = plainName.match(/\p{Lu}?\p{Ll}+|\p{L}+/gu) ?? [];
  return words.every((word) => GENERIC_WORDS.has(word.toLowerCase()));
}

const GENERIC_WORDS = new Set(
  "a series value values rpm count counts of doc docs document documents record records number n total sum rate rates request requests req reqs rps qps tps hits http load traffic throughput per second minute all".split(
    " ",
  ),
);

/** The request types among which the rows of a file are divided. */
export interface RequestTypes {
  readonly words: readonly string[];
  /** The values of `rows` that other request types have for the same file. */
  readonly takenRows?: readonly string[];
}

interface RowMatch extends NameMatch {
  /** All names that occur in the row, even if it belongs to another. */
  readonly mentioned: readonly string[];
  /** Whether the row belongs to no request type, by name or by `rows`. */
  readonly isFree: boolean;
}

/** Maximum number of texts whose matches are cached: a log has few paths and many rows, or a key in each path. */
const CACHED_MAX = 10_000;

/** Returns the function that finds the request type of a row, by the columns that name requests. No other row has a say in it. */
export function rowMatcher(
  table: TimedTable,
  { words, takenRows = [] }: RequestTypes,
): (cells: readonly string[]) => RowMatch {
  const matchByName = nameMatcher(labelColumnsOf(table), words);
  const selections = takenRows.map((rows) => ({
    isSelected: rowSelector(table, rows),
    // A narrower selection takes its rows away from a type: `rows: POST /orders` takes them from `orders`.
    widerTypes: words.filter((word) => isNarrower(rows, word)),
  }));
  return (cells) => {
    let match = matchByName(cells);
    for (const { isSelected, widerTypes } of selections) {
      if (!isSelected(cells)) continue;
      const owners = match.owners.filter((word) => !widerTypes.includes(word));
      match = { ...match, isFree: false, owners };
    }
    return match;
  };
}

/** Indices of the columns that may name a request: the path in a log, the labels of a load generator, or else all but the time. */
export function labelColumnsOf({ header, from, timeColumn }: TimedTable): number[] {
  const names = (header?.cells ?? []).map((name) => name.toLowerCase());
  const labels = from === "log" ? ["path"] : (loadTest(names)?.labels ?? names);
  return [...names.keys()].filter((i) => i !== timeColumn.index && labels.includes(names[i] as string));
}

/** Returns the function that matches the labels of a row with the names of the request types. It caches its results. */
function nameMatcher(
  labelColumns: readonly number[],
  words: readonly string[],
): (cells: readonly string[]) => RowMatch {
  // "/orders/17" and "/orders/18" match the same request types, unless the name of a type has a digit.
  const digitsMatter = words.some((word) => /\d/.test(word));
  const matches = remember<RowMatch>(CACHED_MAX);
  return (cells) => {
    const label =
      labelColumns.length === 1
        ? (cells[labelColumns[0] ?? 0] ?? "")
        : labelColumns.map((i) => cells[i]).join("\n");
    const key = digitsMatter ? label : label.replace(/\d+/g, "0");
    return matches(key, () => {
      const texts = labelColumns.map((i) => cells[i] ?? "");
      const best = bestMatch(texts, words);
      const mentioned = words.filter((word) => texts.some((text) => containsWord(text, word)));
      return { ...best, mentioned, isFree: best.owners.length === 0 };
    });
  };
}

/** How to count requests, one by one. */
export interface Counting<Counts> {
  /** Returns the counts of no requests. */
  readonly none: () => Counts;
  /** Returns the function that adds a request of a table. */
  readonly adding: (table: TimedTable) => (to: Counts, atMs: number, cells: readonly string[]) => void;
}

/** The counts of some rows, and the rank of their best match with a name. A lower rank is better. */
interface Tally<Counts> {
  rank: number;
  counts: Counts;
}

/** The rows of a request type. Secondary rows repeat the requests of other rows, as a transaction repeats its steps. */
interface Tallies<Counts> {
  rows: number;
  readonly primary: Tally<Counts>;
  readonly secondary: Tally<Counts>;
}

/**
 * Counts single requests while their log is read, each for the request type that it matches best. JMeter's transactions sum up other
 * requests, and count only if they match better. A sample with sub-results is one request for a name that matches it; among the rows
 * without a name, its sub-results count instead, because a server gets each of them.
 */
export class CountedRequests<Counts> {
  private readonly types: RequestTypes;
  private readonly counting: Counting<Counts>;
  private readonly named: ReadonlyMap<string, Tallies<Counts>>;
  private readonly free: Tallies<Counts>;
  private readonly whole: Tallies<Counts>;
  private readonly subResults = new SubResults();
  private transactions = 0;
  private parents = 0;
  /** The names that occur in any row. */
  readonly mentioned = new Set<string>();

  constructor(types: RequestTypes, counting: Counting<Counts>) {
    this.types = types;
    this.counting = counting;
    const tally = () => ({ rank: NONE, counts: counting.none() });
    const tallies = () => ({ rows: 0, primary: tally(), secondary: tally() });
    this.named = new Map(types.words.map((word) => [word, tallies()]));
    this.free = tallies();
    this.whole = tallies();
  }

  add(table: TimedTable): void {
    const addRequest = this.counting.adding(table);
    const isTransactionRow = isTransaction(table.header?.cells ?? []);
    const { isParent, isSubResult } = this.subResults.in(table);
    const matchOf = rowMatcher(table, this.types);
    const count = (tallies: Tallies<Counts>, row: number, rank: number, isSecondary: boolean) => {
      const counts = this.admit(tallies, rank, isSecondary);
      if (counts !== undefined) addRequest(counts, table.atMs[row] ?? 0, table.rows[row]?.cells ?? []);
    };
    for (const [row, { cells }] of table.rows.entries()) {
      const isOfTransaction = isTransactionRow(cells);
      const isOfParent = !isOfTransaction && isParent(cells);
      if (isOfTransaction) this.transactions++;
      if (isOfParent) this.parents++;

      const { owners, rank, mentioned, isFree } = matchOf(cells);
      for (const word of mentioned) this.mentioned.add(word);
      for (const word of owners)
        count(this.named.get(word) as Tallies<Counts>, row, rank, isOfTransaction || isSubResult(cells));
      const sumsUpOtherRows = isOfTransaction || isOfParent;
      if (isFree) count(this.free, row, 0, sumsUpOtherRows);
      count(this.whole, row, 0, sumsUpOtherRows);
    }
  }

  /** Registers a row, and returns the counts to which its request must be added; undefined if the request does not count. */
  private admit(tallies: Tallies<Counts>, rank: number, isSecondary: boolean): Counts | undefined {
    tallies.rows++;
    const tally = isSecondary ? tallies.secondary : tallies.primary;
    // Secondary rows may repeat each other, too, so only those with the best rank count.
    if (isSecondary && rank > tally.rank) return undefined;
    if (isSecondary && rank < tally.rank) tally.counts = this.counting.none();
    tally.rank = Math.min(tally.rank, rank);
    return tally.counts;
  }

  /** Numbers of the rows that the count of all requests excludes, because they sum up others. */
  get leftOut(): { transactions: number; parents: number } {
    const { transactions, parents } = this;
    return { transactions: this.whole.primary.rank === NONE ? 0 : transactions, parents };
  }

  /** Counts of the requests that belong to a name, or of all requests without one; undefined if there are none. */
  called(word?: string): Counts | undefined {
    const tallies = word === undefined ? this.whole : this.named.get(word);
    return tallies === undefined ? undefined : countsOf(tallies);
  }

  /** Whether a label is just this name, and not a path or a text that contains it. */
  hasLabel(word: string): boolean {
    const tallies = this.named.get(word);
    return tallies?.primary.rank === 0 || tallies?.secondary.rank === 0;
  }

  /** Counts of the requests that belong to no request type. */
  get rest(): Counts | undefined {
    return countsOf(this.free);
  }

  /** Share of the rows that belong to a name, or else to no request type. */
  rowShare(word: string): number {
    return (this.named.get(word)?.rows || this.free.rows) / this.whole.rows;
  }
}

function countsOf<Counts>({ rows, primary, secondary }: Tallies<Counts>): Counts | undefined {
  if (rows === 0) return undefined;
  return secondary.rank < primary.rank ? secondary.counts : primary.counts;
}

/** Rank of a tally without rows. */
const NONE = Number.POSITIVE_INFINITY;
