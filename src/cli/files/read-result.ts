import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { QUESTIONS } from "../../analysis/ask/questions.ts";
import { decodeAnyResult, decodeResult, ResultFormatError } from "../../result/decode.ts";
import type { StoredResult } from "../../result/diff/comparable.ts";
import { parseJson } from "../../result/json/parse-json.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import type { Result } from "../../result/result.ts";
import { hongbao } from "../../result/text/command-text.ts";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { fileProblem, InputError } from "../input-error.ts";
import { isForeign } from "./own-files.ts";
import { isFolder } from "./paths.ts";
import { readJson, readText } from "./read-text.ts";

/** Length of the longest string in V8, so no result is larger [bytes]. */
const BYTES_MAX = 2 ** 29 - 24;

/** @throws InputError naming the file and what is wrong with it */
export async function readResult(source: string): Promise<Result> {
  return decodeFile(source, decodeResult);
}

/** A result of an architecture or a lab, from its file. @throws InputError naming the file and what is wrong with it. */
export async function readResultFile(source: string): Promise<Result | LabResult> {
  return decodeFile(source, decodeAnyResult);
}

/** The path of a folder's result.json, or else of another document in it; any other path unchanged. */
export async function resultAt(path: string): Promise<string> {
  if (!isFolder(path)) return path;
  const names = ["result", "capacity", "mix", "sweep", ...Object.keys(QUESTIONS)];
  return names.map((name) => join(path, `${name}.json`)).find(existsSync) ?? join(path, "result.json");
}

/**
 * A result of an architecture or a lab, from its file or its folder.
 *
 * @throws InputError naming the file and what is wrong with it.
 */
export async function readAnyResult(path: string): Promise<Result | LabResult> {
  return readResultFile(await resultAt(path));
}

/** Like `readAnyResult`, with the document as it was stored. */
export async function readStoredResult(path: string): Promise<StoredResult> {
  return decodeFile(await resultAt(path), (text) => ({
    result: decodeAnyResult(text),
    stored: (parseJson(text) as { json: unknown }).json,
  }));
}

async function decodeFile<T>(source: string, decode: (text: string) => T): Promise<T> {
  try {
    const { size } = await stat(source);
    if (size > BYTES_MAX) throw new InputError(`${source} is not a result: it is too large (${size} bytes)`);
    return decode(await readText(source));
  } catch (error) {
    if (error instanceof ResultFormatError && /\.ya?ml$/i.test(source))
      throw new InputError(
        `${source} is a scenario, expected a result. To create one: ${hongbao("run", portablePath(source))}`,
      );
    if (error instanceof ResultFormatError)
      throw new InputError(`${source} ${(await otherKindText(source)) ?? error.message}`);
    if (error instanceof InputError) throw error;
    const problem = fileProblem(error);
    if (problem === undefined) throw error;
    throw new InputError(`${source} cannot be read: ${problem}`);
  }
}

/** Says what a document of another command is, and where its page is; undefined for any other file. */
async function otherKindText(source: string): Promise<string | undefined> {
  const { format, question } = Object(await readJson(source).catch(() => undefined));
  const answer = question === "failures" ? "a survey of failures" : `a result of the question ${question}`;
  const kinds = new Map([
    ["hongbao-capacity", { kind: "a capacity plan or limit", command: "capacity", page: "report.html" }],
    ["hongbao-mix", { kind: "a search for the cheapest mix", command: "capacity", page: "report.html" }],
    ["hongbao-sweep", { kind: "a sweep", command: "sweep", page: "report.html" }],
    ["hongbao-answer", { kind: answer, command: "ask", page: `${question}.html` }],
    ["hongbao-check", { kind: "a check", command: "check --html", page: undefined }],
    ["hongbao-comparison", { kind: "a comparison", command: "compare --html", page: undefined }],
    ["hongbao-baseline", { kind: "a baseline", command: "baseline check --html", page: undefined }],
  ]);
  const found = kinds.get(format);
  if (found === undefined) return undefined;
  const page = found.page && join(dirname(source), found.page);
  const isThere = page !== undefined && existsSync(page) && !(await isForeign(page, found.command));
  const where = isThere ? `Its page is ${page}` : `hongbao ${found.command} writes its page`;
  return `is ${found.kind}, not the result of a run. ${where}`;
}
