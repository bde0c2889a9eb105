import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileInCommand, unquoted } from "../../result/text/command-text.ts";
import { type Arguments, textOption } from "../command.ts";
import { InputError } from "../input-error.ts";
import { isSameFile } from "./paths.ts";
import { readJson } from "./read-text.ts";
import { nameOf } from "./standard-input.ts";

/** The folder for the results of a run. @throws InputError if the default folder has the result of another file with the same name */
export async function runFolder(file: string, args: Arguments): Promise<string> {
  const chosen = textOption(args, "out");
  if (chosen !== undefined) return chosen;
  const folder = join("reports", nameOf(file));
  const earlier = await readJson(join(folder, "result.json")).catch(() => undefined);
  const other = unquoted(fileInCommand(String(Object(earlier).command)) ?? "");
  if (existsSync(other) && !isSameFile(other, file))
    throw new InputError(`${folder} has the result of ${other}. Choose a folder with --out`);
  return folder;
}
