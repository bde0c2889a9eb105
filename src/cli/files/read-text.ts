import { readFile } from "node:fs/promises";
import { parseJson } from "../../result/json/parse-json.ts";
import { decodeText } from "../../scenario/text/decode-text.ts";
import { fileProblem, InputError, isNoSuchFile } from "../input-error.ts";

/**
 * The text of a file in any common encoding.
 *
 * @param ifMissing advice for the message if the file does not exist
 * @throws InputError naming the file and why it cannot be read
 */
export async function readText(source: string, ifMissing?: string): Promise<string> {
  const bytes = await readFile(source).catch((error: unknown) => {
    const problem = fileProblem(error);
    if (problem === undefined) throw error;
    const advice = ifMissing !== undefined && isNoSuchFile(error) ? `; ${ifMissing}` : "";
    throw new InputError(`${source} cannot be read: ${problem}${advice}`);
  });
  const decoded = decodeText(bytes);
  if ("text" in decoded) return decoded.text;
  const { why, expected, line, column } = decoded;
  throw new InputError(`${source}:${line}:${column}: ${why}, expected ${expected}`);
}

/** @throws InputError naming the file and why it cannot be read, or that it is not JSON */
export async function readJson(source: string): Promise<unknown> {
  const read = parseJson(await readText(source));
  if ("why" in read) throw new InputError(`${source} is not JSON${read.why}`);
  return read.json;
}
