import { min } from "d3-array";
import { FIGURE_LABELS, INSTANCE_LABELS, labelsOf } from "./figure.ts";
import { isTransaction, loadTest, SubResults } from "./load-test.ts";
import type { TimedTable } from "./timed-table.ts";
import { pathIn } from "./web-log.ts";

/** Whether a name or a path contains a word: "GET /browse/7" and "Browse page" contain "browse". */
export function containsWord(text: string, word: string): boolean {
  const separateWords = (phrase: string) =>
    ` ${phrase
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, " ")
      .trim()} `;
  return separateWords(text).includes(separateWords(word));
}

/** Whether series are parts of one kind of request: they share its name in a label, and differ only in servers or outcomes. */
export function arePartsOfRequest(names: readonly string[], word: string): boolean {
  const labels = names.map(labelsOf);
  const isAlike = (label: string) => new Set(labels.map((series) => series.get(label))).size === 1;
  const naming = [...(labels[0] ?? [])].filter(([, value]) => containsWord(value, word));
  // Labels of the figure do not tell parts of the requests apart, so they have to be equal, too.
  const figures = labels.flatMap((series) =>
    [...series.keys()].filter((label) => label === "le" || FIGURE_LABELS.test(label)),
  );
  // A server's name often begins with that of its service: shop-1 and shop-2.
  const shared = naming.map(([label]) => label).filter((label) => !INSTANCE_LABELS.test(label));
  return naming.length > 0 && [...shared, ...figures].every(isAlike);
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

/** A word without its capitals, full-width letters and the punctuation behind it, which people change when they type it. */
export function plainWord(text: string): string {
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[.,;:\s]+$/, "");
}

/** The words of a path, without the numbers and keys in it: "/orders/17/pay" has orders and pay. */
function wordsOfPath(cell: string): string[] {
  const path = pathIn(cell);
  return path.startsWith("/") ? path.split("/").filter((part) => /^[\p{L}._~-]+$/u.test(part)) : [];
}

/**
 * How a cell may match a request's name, best match first: it is the name; its path ends in the name; it contains the name. So
 * "/restaurants/12/menu" belongs to `menu`, not to `restaurants`.
 */
const MATCHES: readonly ((cell: string, word: string) => boolean)[] = [
  (cell, word) => plainWord(cell) === plainWord(word),
  (cell, word) => wordsOfPath(cell).at(-1)?.toLowerCase() === word.toLowerCase(),
  containsWord,
];

/** Ranks a row's match with each of some words: 0 is the best, `MATCHES.length` is none. */
type RankMatches = (cells: readonly string[]) => readonly number[];

/** Maximum number of texts whose ranks are cached: a log has few paths and many rows, or a key in each path. */
const KINDS_MAX = 10_000;

/** Returns the function that ranks the rows of a table, by the columns that name requests. */
function rankMatchesIn(table: TimedTable, words: readonly string[]): RankMatches {
  const names = (table.header?.cells ?? []).map((name) => name.toLowerCase());
  const labels = table.from === "log" ? ["path"] : (loadTest(names)?.labels ?? names);
  const labelColumns = names.flatMap((name, i) =>
    labels.includes(name) && i !== table.timeColumn.index ? [i] : [],
  );
  // "/orders/17" and "/orders/18" name the same words, unless one has a digit.
  const hasDigit = words.some((word) => /\d/.test(word));
  const cache = new Map<string, readonly number[]>();
  return (cells) => {
    const label =
      labelColumns.length === 1
        ? (cells[labelColumns[0] ?? 0] ?? "")
        : labelColumns.map((i) => cells[i]).join("\n");
    const kind = hasDigit ? label : label.replace(/\d+/g, "0");
    const cached = cache.get(kind);
    if (cached !== undefined) return cached;
    if (cache.size >= KINDS_MAX) cache.clear();
    const ranks = words.map((word) => {
      const rank = MATCHES.findIndex((isNamed) => labelColumns.some((i) => isNamed(cells[i] ?? "", word)));
      return rank < 0 ? MATCHES.length : rank;
    });
    cache.set(kind, ranks);
    return ranks;
  };
}

/** In a table with several kinds of request at each time, the rows that match a word best. */
export function rowsOfRequest(table: TimedTable, word: string): TimedTable {
  const rankMatches = rankMatchesIn(table, [word]);
  const ranks = table.rows.map(({ cells }) => rankMatches(cells)[0]);
  const surest = Math.min(min(ranks as number[]) ?? 0, MATCHES.length - 1);
  const isMeant = (_: unknown, i: number) => ranks[i] === surest;
  return { ...table, rows: table.rows.filter(isMeant), atMs: table.atMs.filter(isMeant) };
}

/** How to count requests, one by one. */
export interface Counting<Counts> {
  /** Returns the counts of no requests. */
  readonly none: () => Counts;
  /** Returns the function that adds a request of a table. */
  readonly adding: (table: TimedTable) => (to: Counts, atMs: number, cells: readonly string[]) => void;
}

/**
 * Counts single requests while their log is read: all requests, and for each word those that match it best. JMeter's transactions sum up
 * other requests. They count only if nothing else matches. A sample with sub-results is one request for a word that matches it; among all
 * requests, its sub-results count instead, because a server gets each of them.
 */
export class CountedRequests<Counts> {
  private readonly words: readonly string[];
  private readonly counting: Counting<Counts>;
  /** The counts for each word, and last those of all requests. */
  private readonly found: { rank: number; counts: Counts }[];
  private readonly subResults = new SubResults();
  private transactions = 0;
  private parents = 0;

  /** @param words that may be looked up */
  constructor(words: readonly string[], counting: Counting<Counts>) {
    this.words = words;
    this.counting = counting;
    this.found = [...words, "all"].map(() => ({ rank: NONE, counts: counting.none() }));
  }

  add(table: TimedTable): void {
    const add = this.counting.adding(table);
    const isSum = isTransaction(table.header?.cells ?? []);
    const { isParent, isSubResult } = this.subResults.in(table);
    const rankMatches = rankMatchesIn(table, this.words);
    for (const [row, { cells }] of table.rows.entries()) {
      const isOfTransaction = isSum(cells);
      const isOfParent = !isOfTransaction && isParent(cells);
      if (isOfTransaction) this.transactions++;
      if (isOfParent) this.parents++;
      const isSecondForWord = isOfTransaction || isSubResult(cells);
      const ranks = rankMatches(cells);
      for (const [i, match] of this.found.entries()) {
        const wordRank = ranks[i] ?? 0;
        const isSecond = i < this.words.length ? isSecondForWord : isOfTransaction || isOfParent;
        const rank = 2 * wordRank + Number(isSecond);
        if (wordRank === MATCHES.length || rank > match.rank) continue;
        if (rank < match.rank) [match.rank, match.counts] = [rank, this.counting.none()];
        add(match.counts, table.atMs[row] ?? 0, cells);
      }
    }
  }

  /** Numbers of the rows that the count of all requests excludes, because they sum up others. */
  get leftOut(): { transactions: number; parents: number } {
    const { transactions, parents } = this;
    return { transactions: this.found.at(-1)?.rank === 0 ? transactions : 0, parents };
  }

  /** Counts of the requests that match a word, or of all requests without one; undefined if there are none. */
  called(word?: string): Counts | undefined {
    const found = word === undefined ? this.found.at(-1) : this.found[this.words.indexOf(word)];
    return found?.rank === NONE ? undefined : found?.counts;
  }
}

/** Rank of a word that no request has matched. */
const NONE = Number.POSITIVE_INFINITY;
