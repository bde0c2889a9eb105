import { stat } from "node:fs/promises";
import { join } from "node:path";
import type { LabResult } from "../../result/lab/lab-result.ts";
import type { Result } from "../../result/result.ts";
import { hongbao } from "../../result/text/command-text.ts";
import { portablePath } from "../../scenario/read/portable-path.ts";
import { fileProblem, InputError } from "../input-error.ts";
import { isFolder } from "./paths.ts";
import { readText } from "./read-text.ts";

/** Length of the longest string in V8, so no result is larger [bytes]. */
const BYTES_MAX = 2 ** 29 - 24;

/** @throws InputError naming the file and what is wrong with it */
export async function readResult(source: string): Promise<Result> {
  const { decodeResult } = await import("../../result/decode.ts");
  return upgraded(await decodeFile(source, decodeResult));
}

/** A result of an architecture or a lab, from its file. @throws InputError naming the file and what is wrong with it. */
export async function readResultFile(source: string): Promise<Result | LabResult> {
  const { decodeAnyResult } = await import("../../result/decode.ts");
  const result = await decodeFile(source, decodeAnyResult);
  return result.format === "hongbao-result" ? upgraded(result) : result;
}

/** Like the decoder, this module is loaded only when a command reads a result. */
async function upgraded(result: Result): Promise<Result> {
  const { upgradedResult } = await import("../../result/json/older-budget-texts.ts");
  return upgradedResult(result);
}

/** The path of a folder's result.json; any other path unchanged. */
export async function resultAt(path: string): Promise<string> {
  return isFolder(path) ? join(path, "result.json") : path;
}

/**
 * A result of an architecture or a lab, from its file or its folder.
 *
 * @throws InputError naming the file and what is wrong with it.
 */
export async function readAnyResult(path: string): Promise<Result | LabResult> {
  return readResultFile(await resultAt(path));
}

async function decodeFile<T>(source: string, decode: (text: string) => T): Promise<T> {
  const { ResultFormatError } = await import("../../result/decode.ts");
  try {
    const { size } = await stat(source);
    if (size > BYTES_MAX) throw new InputError(`${source} is not a result: it is too large (${size} bytes)`);
    return decode(await readText(source));
  } catch (error) {
    if (error instanceof ResultFormatError && /\.ya?ml$/i.test(source))
      throw new InputError(
        `${source} is a scenario, expected a result. To create one: ${hongbao("run", portablePath(source))}`,
      );
    if (error instanceof ResultFormatError) throw new InputError(`${source} ${error.message}`);
    if (error instanceof InputError) throw error;
    const problem = fileProblem(error);
    if (problem === undefined) throw error;
    throw new InputError(`${source} cannot be read: ${problem}`);
  }
}
