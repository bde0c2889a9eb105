import { basename, extname } from "node:path";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** The file name that messages use for a scenario from standard input (`-`). */
export const STDIN = "<stdin>";

/** Limit for standard input, slightly above the maximum size of a scenario, so that endless input does not fill the memory [bytes]. */
const BYTES_MAX = 1_100_000;

/** Reads a scenario from standard input. On a terminal it first asks for the text. */
export async function readScenarioInput({ stdin, stderr }: Terminal): Promise<Buffer> {
  if (stdin.isTerminal)
    await stderr.write("Type or paste the scenario, then press Ctrl-D on a line of its own\n");
  try {
    return await stdin.read(BYTES_MAX);
  } catch (error) {
    throw new InputError(
      `${STDIN} cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

/** The base name of a scenario's outputs: its file without folder and extension. */
export function nameOf(file: string): string {
  return file === STDIN ? "stdin" : basename(file, extname(file));
}
