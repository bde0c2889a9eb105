import { isolateHistory } from "@codemirror/commands";

/** The transaction from one text to another. It replaces only what differs, and is one step of the history. */
export function replacement(old: string, text: string) {
  let from = 0;
  while (from < old.length && old[from] === text[from]) from++;
  let same = 0;
  while (same < Math.min(old.length, text.length) - from && old.at(-1 - same) === text.at(-1 - same)) same++;
  return {
    changes: { from, to: old.length - same, insert: text.slice(from, text.length - same) },
    selection: { anchor: from },
    annotations: isolateHistory.of("full"),
  };
}
