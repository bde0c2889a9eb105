import { type Arguments, textOption } from "../command.ts";
import { isSameFile } from "../files/paths.ts";
import type { Targets } from "../files/written-outputs.ts";
import { InputError } from "../input-error.ts";

/** The output files of the options `--FORMAT FILE`. */
export function targetsOf<Format extends string>(
  args: Arguments,
  formats: readonly Format[],
): Targets<Format> {
  const targets = new Map<string, Format>();
  for (const format of formats) {
    const file = textOption(args, format);
    if (file === undefined) continue;
    const other = [...targets].find(([target]) => isSameFile(target, file))?.[1];
    if (other !== undefined) throw new InputError(`--${format}: --${other} already writes ${file}`);
    targets.set(file, format);
  }
  return targets;
}
