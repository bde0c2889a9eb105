import { Lexer } from "yaml";

/** Nesting depth of brackets, and of dashes in a line. It uses a lexer, which is not recursive and so accepts any text. */
export function depthOf(text: string): number {
  let deepest = 0;
  let brackets = 0;
  let dashes = 0;
  for (const token of new Lexer().lex(text)) {
    if (token === "[" || token === "{") brackets++;
    else if (token === "]" || token === "}") brackets--;
    else if (token === "-" || token === "?") dashes++;
    else if (token === "\n") dashes = 0;
    deepest = Math.max(deepest, brackets + dashes);
  }
  return deepest;
}
