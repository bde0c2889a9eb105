import { expect, test } from "vitest";
import { sources } from "../house/sources.ts";
import { literalsOf } from "../house/texts.ts";
import { textOf } from "./pages.ts";

const codeIn = (text: string): string[] => Array.from(text.matchAll(/`([^`]+)`/g), ([, code = ""]) => code);

/** The code in the first column of each table of messages, and any other code with "…" in these tables. */
function quotedMessages(page: string): string[] {
  const tables = textOf(page).match(/^\| message \|.*\n(?:\|.*\n)+/gm) ?? [];
  return tables
    .flatMap((table) => table.split("\n"))
    .flatMap((row) => {
      const [, first = "", ...others] = row.split("|");
      return [...codeIn(first), ...others.flatMap(codeIn).filter((code) => code.includes("…"))];
    });
}

test("each message that the manual quotes is in a string of src", () => {
  const files = sources("src");
  // Parsing is slow, so only the files that contain a text are parsed.
  const isInString = (text: string) =>
    files.some((file) => file.code.includes(text) && literalsOf(file).some((one) => one.text.includes(text)));
  const quoted = quotedMessages("docs/how-to/troubleshooting.md");
  expect(quoted.length).toBeGreaterThan(50);
  // A message may be built from several strings, so each piece between two values is looked up alone.
  const isInSource = (message: string) => message.split("…").every((piece) => isInString(piece.trim()));
  expect(quoted.filter((message) => !isInSource(message))).toEqual([]);
});
