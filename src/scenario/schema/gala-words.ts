import { childOf, keysOf, nodeAt, type SourceNode } from "../text/located.ts";
import { wordAt } from "./merge.ts";

/** Sections of a file that only concern red packets. */
const SECTIONS = ["population", "packets", "bank", "chain", "priorities"];

/** Figures, families of parts, and first keys of counts that only concern red packets. */
const VALUES = ["lateCredits", "bookLag", "moneyRight", "ledgerError", "bank", "headline", "money", "grabs"];

/** Whether a file describes a system of its own under `defaults: neutral`, so that the gala's words are of no use to it. */
function isWithoutGala(tree: SourceNode): boolean {
  const requests = keysOf(childOf(tree, "requests"));
  const isUsed = (step: string) =>
    !requests.includes(step) && keysOf(nodeAt(tree, ["traffic", step])).length > 0;
  return wordAt(tree, "defaults") === "neutral" && requests.length > 0 && !["shake", "send"].some(isUsed);
}

/** The sections that a message lists. The others stay valid. */
export const listedSections = (keys: readonly string[], tree: SourceNode): readonly string[] =>
  isWithoutGala(tree) ? keys.filter((key) => !SECTIONS.includes(key)) : keys;

/** The words of a choice that a message lists. The others stay valid. */
export const listedValues = (words: readonly string[], tree: SourceNode): readonly string[] =>
  isWithoutGala(tree) ? words.filter((word) => !VALUES.includes(word.split(".")[0] ?? "")) : words;
