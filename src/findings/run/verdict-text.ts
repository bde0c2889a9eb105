import { listText } from "../../result/text/listed.ts";

export const quotedIds = (ids: readonly string[], most?: number, word?: "or"): string =>
  listText(
    ids.map((id) => `“${id}”`),
    most,
    word,
  );

/** An id may be any word, so it never stands bare in a sentence: budget “up”, budgets “up” and “fast”. */
export const goalsText = (ids: readonly string[], most?: number, word?: "or"): string =>
  `budget${ids.length === 1 ? "" : "s"} ${quotedIds(ids, most, word)}`;
