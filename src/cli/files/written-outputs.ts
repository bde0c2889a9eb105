import { appendFile, constants, existsSync } from "node:fs";
import { access, stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { promisify } from "node:util";
import { BYTES_MAX, bytes } from "../../analysis/check/output/safe-text.ts";
import { isStepSummary } from "../check/github-step.ts";
import { fileProblem, InputError } from "../input-error.ts";
import type { Output, Terminal } from "../terminal/terminal.ts";
import { prepareFile, writeFiles } from "./output-folder.ts";
import { isStream } from "./paths.ts";

/** Unlike the function of the same name in node:fs/promises, it takes the number of an open file. */
const append = promisify(appendFile);

/** Additional output files of a command, and the format of each. */
export type Targets<Format extends string> = ReadonlyMap<string, Format>;

/** Checks before any run that all output files can be written. */
export async function prepareTargets(
  targets: Targets<string>,
  terminal: Pick<Terminal, "env" | "stdout" | "stderr">,
): Promise<void> {
  for (const file of targets.keys()) {
    if (standardStream(file, terminal) !== undefined) continue;
    const isAppended = isStream(file) || (isStepSummary(file, terminal.env) && existsSync(file));
    await (isAppended ? withFileErrors(file, () => access(file, constants.W_OK)) : prepareFile(file));
  }
}

/**
 * Writes each output. Text is appended to the summary of a GitHub step, a pipe or a device; any other file is replaced. If a file cannot
 * be written, the others still are, and the first error is returned.
 *
 * @param textOf creates the text; it gets the maximum number of bytes if there is a limit
 */
export async function writeTargets<Format extends string>(
  targets: Targets<Format>,
  textOf: (format: Format, bytesMax?: number) => Promise<string>,
  terminal: Pick<Terminal, "env" | "stdout" | "stderr">,
): Promise<{ written: string[]; failure: unknown }> {
  const written: string[] = [];
  let failure: unknown;
  for (const [file, format] of targets)
    try {
      if (isStream(file)) await addToStream(file, await textOf(format), terminal);
      else if (isStepSummary(file, terminal.env))
        await addToSummary(file, (bytesMax) => textOf(format, bytesMax), terminal.stderr);
      else {
        const text = await textOf(format);
        await writeFiles(dirname(file), [{ name: basename(file), text: () => text }]);
      }
      written.push(file);
    } catch (error) {
      failure ??= error;
    }
  return { written, failure };
}

/** Appends to the step's summary, unless it would exceed GitHub's limit: then GitHub would discard the whole summary. */
async function addToSummary(
  file: string,
  textOf: (bytesMax: number) => Promise<string>,
  stderr: Output,
): Promise<void> {
  const before = existsSync(file) ? (await stat(file)).size : 0;
  // An empty line ends a table or HTML before the new text.
  const gap = before > 0 ? "\n\n" : "";
  const bytesLeft = BYTES_MAX - before - gap.length;
  const text = await textOf(bytesLeft);
  if (bytes(text) > bytesLeft)
    await stderr.write(`Nothing was added to ${file}: this step's summary is full\n`);
  else await withFileErrors(file, () => append(file, `${gap}${text}`));
}

async function addToStream(
  path: string,
  text: string,
  terminal: Pick<Terminal, "stdout" | "stderr">,
): Promise<void> {
  const standard = standardStream(path, terminal);
  if (standard !== undefined) return standard.write(text, "data");
  await withFileErrors(path, () => append(descriptorOf(path) ?? path, text));
}

function standardStream(
  path: string,
  { stdout, stderr }: Pick<Terminal, "stdout" | "stderr">,
): Output | undefined {
  return [undefined, stdout, stderr][descriptorOf(path) ?? 0];
}

/** The descriptor of a file that the shell has opened. Opening it again would overwrite text that was written through the first one. */
function descriptorOf(path: string): number | undefined {
  const name = /^\/(?:dev|proc\/self)\/(stdout|stderr|fd\/\d+)$/.exec(resolve(path))?.[1];
  if (name === undefined) return undefined;
  return name === "stdout" ? 1 : name === "stderr" ? 2 : Number(name.slice("fd/".length));
}

async function withFileErrors(file: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    // It is no error if the reader, such as `>(head)`, has closed the pipe.
    if (error instanceof Error && "code" in error && error.code === "EPIPE") return;
    const problem = fileProblem(error);
    throw problem === undefined ? error : new InputError(`cannot write ${file}: ${problem}`);
  }
}
