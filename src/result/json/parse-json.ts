/** Parses JSON. On an error, `why` gives the position, " at 12:3", or the unexpected token. */
export function parseJson(text: string): { json: unknown } | { why: string } {
  try {
    return { json: JSON.parse(text.replace(/^\ufeff/, "")) };
  } catch (error) {
    const message = error instanceof Error ? error.message : "";
    const at = /at position (\d+)/.exec(message)?.[1];
    return { why: at === undefined ? tokenIn(message) : placeOf(text, Number(at)) };
  }
}

function placeOf(text: string, index: number): string {
  const before = text.slice(0, index).split("\n");
  return ` at ${before.length}:${(before.at(-1) ?? "").length + 1}`;
}

/** The engine's message on one line, with the text around the token. */
function tokenIn(message: string): string {
  const words = message.replace(/ is not valid JSON$/, "").replace(/\p{Cc}+/gu, " ");
  return words === "" ? "" : `: ${words.charAt(0).toLowerCase()}${words.slice(1)}`;
}
