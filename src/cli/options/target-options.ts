import { join } from "node:path";
import { type Arguments, textOption } from "../command.ts";
import { isSameFile, outputFile } from "../files/paths.ts";
import { nameOf } from "../files/standard-input.ts";
import type { Targets } from "../files/written-outputs.ts";
import { InputError } from "../input-error.ts";

/** File formats of a check, besides text and JSON. */
export const CHECK_FORMATS = ["junit", "markdown", "html"] as const;
export type CheckFormat = (typeof CHECK_FORMATS)[number];

const EXTENSIONS = { junit: "xml", markdown: "md", html: "html" };

/** The file of the option `--FORMAT PATH`. In a folder, it is named after its command. */
export const targetFile = (command: string, format: CheckFormat, path: string): string =>
  outputFile(path, `${command}.${EXTENSIONS[format]}`);

/** The folder of `--out`, by default one that is named after the scenario's file and the command. */
export const folderOption = (args: Arguments, file: string, command: string): string =>
  textOption(args, "out") ?? join("reports", `${nameOf(file)}-${command}`);

/** The output files of the options `--FORMAT FILE`. */
export function targetsOf<Format extends CheckFormat>(
  command: string,
  args: Arguments,
  formats: readonly Format[],
): Targets<Format> {
  const targets = new Map<string, Format>();
  for (const format of formats) {
    const path = textOption(args, format);
    if (path === undefined) continue;
    const file = targetFile(command, format, path);
    const other = [...targets].find(([target]) => isSameFile(target, file))?.[1];
    if (other !== undefined) throw new InputError(`--${format}: --${other} already writes ${file}`);
    targets.set(file, format);
  }
  return targets;
}
