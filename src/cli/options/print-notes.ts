import { type Arguments, listOption } from "../command.ts";
import type { Checkable } from "../engine.ts";
import { validationCommand } from "../repeat-command.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Prints the warnings on a file. Notes that only say how it was read become one line, with the command that shows them. */
export async function printNotes(
  { file, warnings = [], readingNotes = [] }: Pick<Checkable, "file" | "warnings" | "readingNotes">,
  args: Arguments,
  { stderr }: Terminal,
): Promise<void> {
  for (const warning of warnings) await stderr.write(`${file}: ${warning}\n`);
  if (readingNotes.length === 0) return;
  const command = validationCommand(file, listOption(args, "set"));
  const count = readingNotes.length === 1 ? "1 note" : `${readingNotes.length} notes`;
  await stderr.write(`${count} on how the file was read: ${command}\n`);
}
