import { readFileSync } from "node:fs";
import type { ScenarioText } from "../../analysis/fit/fitted-files.ts";
import type { Overrides } from "../../result/override-path.ts";
import { readsScenario, writeUserFiles } from "../files/user-files.ts";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** A file of the scenario with the fitted times. */
export interface FittedFile extends ScenarioText {
  readonly after: string;
  /** The lines of a diff. */
  readonly changes: readonly string[];
}

/** A scenario file into which fitted times can be written. @throws InputError if it is in UTF-16 */
export function writableText(file: string): ScenarioText {
  const text = textIn(file);
  if (text !== undefined) return { file, text };
  throw new InputError(
    `${file} is saved as UTF-16. Save it as UTF-8, so that fitted times can be written into it`,
  );
}

/** The text of a scenario file; undefined if the file is missing or in UTF-16. */
function textIn(file: string): string | undefined {
  try {
    const bytes = readFileSync(file);
    return bytes.includes(0) ? undefined : bytes.toString("utf8");
  } catch {
    return undefined;
  }
}

/** Shows the changes to the files of a scenario, and writes them unless one of these has changed since it was read. */
export async function writeFitted(
  { file: scenarioFile, overrides, isDryRun }: { file: string; overrides: Overrides; isDryRun: boolean },
  files: readonly FittedFile[],
  { stdout }: Terminal,
): Promise<void> {
  for (const { changes } of files) await stdout.write(`\n${changes.join("\n")}\n\n`);
  const names = files.map(({ file }) => file).join(" and ");
  if (isDryRun) {
    await stdout.write(
      `Nothing was written. Without --dry-run, ${names} ${files.length === 1 ? "gets" : "get"} these changes\n`,
    );
    return;
  }
  const edited = files.find(({ file, text }) => textIn(file) !== text);
  if (edited !== undefined)
    throw new InputError(
      `${edited.file} has changed during the fit, so nothing was written: repeat the command`,
    );
  await writeUserFiles(
    files.map(({ file, after }) => ({ path: file, text: after })),
    readsScenario(scenarioFile, overrides),
  );
  const count = files.flatMap(({ changes }) => changes).filter((line) => line.startsWith("+")).length;
  await stdout.write(
    `Wrote the fitted times into ${names}: ${count} ${count === 1 ? "line" : "lines"}, each with its source\n`,
  );
}
