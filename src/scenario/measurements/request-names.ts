import { least, min } from "d3-array";
import { pathIn } from "./web-log.ts";

const separateWords = (phrase: string): string =>
  ` ${phrase
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim()} `;

/** Whether a name or a path contains a word: "GET /browse/7" and "Browse page" contain "browse". */
export function containsWord(text: string, word: string): boolean {
  return separateWords(text).includes(separateWords(word));
}

/** A word without its capitals, full-width letters and the punctuation behind it, which people change when they type it. */
export function plainWord(text: string): string {
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[.,;:\s]+$/, "");
}

/** The words of a path, without the numbers and keys in it: "/orders/17/pay" has orders and pay. */
function wordsOfPath(cell: string): string[] {
  const path = pathIn(cell).toLowerCase();
  return path.startsWith("/") ? path.split("/").filter((part) => /^[\p{L}._~-]+$/u.test(part)) : [];
}

/** The name of a static file, which is often that of the site or of a page: "/shop.css". */
const ASSET_NAME = /\/[^/]*(?=\.(?:css|m?js|map|png|jpe?g|gif|svg|ico|webp|woff2?)(?:\?|$))/i;

/** How a cell may match a request type, best match first: it is the name; its path ends in the name, or has it; it contains the name. */
const MATCHES: readonly ((cell: string, word: string) => boolean)[] = [
  (cell, word) => plainWord(cell) === plainWord(word),
  (cell, word) => wordsOfPath(cell).at(-1) === word.toLowerCase(),
  (cell, word) => wordsOfPath(cell).includes(word.toLowerCase()),
  (cell, word) => containsWord(cell.replace(ASSET_NAME, ""), word),
];

/** The rank of a cell that only contains a name. */
export const WEAKEST_RANK = MATCHES.length - 1;

/** The request types that a row or column belongs to. */
export interface NameMatch {
  /** Usually one or none. There are several only if different cells match different names equally well. */
  readonly owners: readonly string[];
  /** 0 is the best. */
  readonly rank: number;
}

/**
 * Finds the names that match the labels of a row or column best. Within a label, the later name wins a tie, and then the longer: so
 * "/shops/12/menu/pizza" belongs to `menu`, and "GET order-status" to neither `order` nor `status` if there is an `order-status`.
 */
export function bestMatch(labels: readonly string[], words: readonly string[]): NameMatch {
  const winners = labels.flatMap((label) => {
    const matches = words.flatMap((word) => {
      const rank = MATCHES.findIndex((isNamed) => isNamed(label, word));
      if (rank < 0) return [];
      const phrase = separateWords(word);
      return { word, rank, end: separateWords(label).lastIndexOf(phrase) + phrase.length };
    });
    return least(matches, (a, b) => a.rank - b.rank || b.end - a.end || b.word.length - a.word.length) ?? [];
  });
  const rank = min(winners, (winner) => winner.rank) ?? MATCHES.length;
  return {
    rank,
    owners: [...new Set(winners.flatMap((winner) => (winner.rank === rank ? winner.word : [])))],
  };
}

/** Whether a value of `rows` selects only some of the rows with a name: "POST /orders" and "/orders/new" do, "/api" and "/orders" do not. */
export function isNarrower(rows: string, word: string): boolean {
  const last = rows.split("/").findLast((part) => part !== "") ?? "";
  return containsWord(rows, word) && (rows.includes(" ") || plainWord(last) !== plainWord(word));
}
