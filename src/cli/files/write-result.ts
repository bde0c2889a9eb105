import { findingRecords } from "../../findings/form/records.ts";
import { csvParts } from "../../result/csv/table.ts";
import { tables } from "../../result/csv/tables.ts";
import { decodeResult } from "../../result/decode.ts";
import { encodeResult } from "../../result/encode.ts";
import type { Result } from "../../result/result.ts";
import { isInterrupted } from "../../run/interrupted.ts";
import { InputError } from "../input-error.ts";
import { measuredBeside, measuredFile } from "../measured/deliver-measured.ts";
import type { Measurement } from "../measured/read-measured.ts";
import { type OutputFile, writeRun } from "./output-folder.ts";

export interface WrittenResult {
  /**
   * The result as decoded from `text`, with rounded figures, so that a report written later has the same bytes.
   */
  result: Result;
  /** The text of result.json. */
  text: string;
  /** Names of the written files; empty after a failure. */
  files: string[];
  /** The error if a file could not be written. The result is complete and can still be printed. */
  failure: InputError | undefined;
}

/**
 * Writes result.json, the tables, measured.json if there are measurements, and report.html if there is a renderer.
 *
 * The renderer gets the text of result.json and a function that decodes it. A renderer on another thread runs while the tables are
 * created. If the renderer is interrupted, the other files are still written.
 */
export async function writeResult(
  simulated: Result,
  folder: string,
  measurement: Measurement | undefined,
  renderReport: ((text: string, read: () => Result) => Promise<string>) | undefined,
): Promise<WrittenResult> {
  const text = encodeResult({ ...simulated, findings: findingRecords(simulated) });
  let decoded: Result | undefined;
  const read = () => {
    decoded ??= decodeResult(text);
    return decoded;
  };
  const page = renderReport?.(text, read).catch((error: unknown) => {
    if (isInterrupted(error)) return undefined;
    throw error;
  });
  // The page is awaited last. This prevents an unhandled rejection if writing the folder fails first.
  page?.catch(() => {});
  const result = read();
  const files: OutputFile[] = [
    { name: "result.json", text: () => text },
    ...tables(result).map((table) => ({ name: table.file, text: () => csvParts(table) })),
    ...(measurement === undefined ? [] : [measuredFile(() => measuredBeside(result, measurement))]),
    ...(page === undefined ? [] : [{ name: "report.html", text: () => page }]),
  ];
  try {
    await writeRun(folder, files);
    const isDrawn = (await page) !== undefined;
    const names = files.map(({ name }) => name).filter((name) => isDrawn || name !== "report.html");
    return { result, text, files: names, failure: undefined };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { result, text, files: [], failure: error };
  }
}
