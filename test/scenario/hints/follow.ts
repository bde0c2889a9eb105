import { readdirSync, readFileSync } from "node:fs";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { formatProblem, type Problem } from "../../../src/scenario/problem.ts";
import { problems } from "../small.ts";

const FOLDER = "test/scenario/hints/drafts";

/** First files that language models wrote after reading only the README, by name. */
export const DRAFTS: ReadonlyMap<string, string> = new Map(
  readdirSync(FOLDER).map((file) => [file.replace(".yaml", ""), readFileSync(`${FOLDER}/${file}`, "utf8")]),
);

/** Pastes the edits of all messages into a text, until it is valid. Fails at a message without an edit. */
export function followed(draft: string): { text: string; attempts: Problem[][] } {
  const file = new EditedText(draft);
  const attempts: Problem[][] = [];
  for (let found = problems(draft); found.length > 0; found = problems(file.text)) {
    if (attempts.length === 3 || found.some(({ edits }) => edits === undefined))
      throw new Error(found.map(formatProblem).join("\n"));
    attempts.push(found);
    for (const edit of found.flatMap(({ edits = [] }) => edits))
      if (edit.kind === "remove") file.remove(edit.path);
      else file[edit.kind](edit.path, edit.value);
  }
  return { text: file.text, attempts };
}
