/** "a, b and c"; after `most` names, "a, b and 7 more". */
export function listText(names: readonly string[], most = 4, word: "and" | "or" = "and"): string {
  if (names.length <= 1) return names.join("");
  const shown = names.length > most ? names.slice(0, most - 1) : names.slice(0, -1);
  const last = names.length > most ? `${names.length - shown.length} more` : (names.at(-1) ?? "");
  return `${shown.join(", ")} ${word} ${last}`;
}
