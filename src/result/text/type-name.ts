/** Names of request types that would read as part of the sentence, as in "open requests". */
const AMBIGUOUS = new Set([
  "send",
  "share",
  "grab",
  "open",
  "ask",
  "get",
  "close",
  "all",
  "other",
  "new",
  "old",
  "slow",
  "fast",
  "late",
  "pending",
]);

/** The name of a request type before a noun, in quotes if it would be misread without them. */
export const typeName = (step: string): string => (AMBIGUOUS.has(step) ? `“${step}”` : step);
