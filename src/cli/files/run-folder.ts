import { join } from "node:path";
import { fileInCommand } from "../../result/text/command-text.ts";
import { type Arguments, textOption } from "../command.ts";
import { fileWord } from "../repeat-command.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { readJson } from "./read-text.ts";
import { nameOf } from "./standard-input.ts";

/** The folder for the results of a run. Files of the same name share the default folder, so a note says if it has another file's result. */
export async function runFolder(file: string, args: Arguments, { stderr }: Terminal): Promise<string> {
  const chosen = textOption(args, "out");
  if (chosen !== undefined) return chosen;
  const folder = join("reports", nameOf(file));
  const earlier = await readJson(join(folder, "result.json")).catch(() => undefined);
  const command =
    typeof earlier === "object" && earlier !== null && "command" in earlier ? earlier.command : "";
  const other = fileInCommand(String(command));
  if (other !== undefined && other !== fileWord(file))
    await stderr.write(
      `Note: this run replaces the result of ${other} in ${folder}. To keep both, choose a folder with --out\n`,
    );
  return folder;
}
