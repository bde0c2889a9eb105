import { readFile } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { errorJunit } from "../analysis/check/output/junit.ts";
import { EXIT } from "./exit-code.ts";
import { failureOf } from "./failure.ts";
import { prepareFile, writeFiles } from "./files/output-folder.ts";
import { isNoSuchFile } from "./input-error.ts";

/**
 * If an error ends a check with exit code 2, writes it as the only case of the JUnit file, so that CI does not show the previous check. The
 * command's inputs may be unknown by then, so an existing file is replaced only if it is empty or holds JUnit XML.
 */
export async function writeJunitError(file: string | undefined, error: unknown): Promise<void> {
  const failure = failureOf(error);
  if (file === undefined || failure?.code !== EXIT.inputAtFault) return;
  try {
    await prepareFile(file);
    const previous = await readFile(file, "utf8").catch((cause) =>
      isNoSuchFile(cause) ? "" : Promise.reject(cause),
    );
    if (previous === "" || /^(<\?xml[^>]*>)?\s*<testsuite/.test(previous))
      await writeFiles(dirname(file), [{ name: basename(file), text: () => errorJunit(failure.message) }]);
  } catch (cause) {
    // The first error is the one to tell, and may be that this file cannot be written.
    if (failureOf(cause) === undefined) throw cause;
  }
}

/** The file of `--junit` in a command line of `check` that the parser has refused. */
export function junitFileIn(words: readonly string[]): string | undefined {
  if (words.find((word) => !word.startsWith("-")) !== "check") return undefined;
  const options = words.slice(0, words.includes("--") ? words.indexOf("--") : undefined);
  const file = options
    .flatMap((word) => (word.startsWith("--junit=") ? ["--junit", word.slice("--junit=".length)] : word))
    .find((_, i, all) => all[i - 1] === "--junit");
  return file === "" || file?.startsWith("-") ? undefined : file;
}
