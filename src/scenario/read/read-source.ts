import type { DataText } from "../measurements/read-requests.ts";
import type { Problem } from "../problem.ts";
import { decodeText } from "../text/decode-text.ts";
import { asLines, piecesOf, type TextPart, textParts } from "../text/read-parts.ts";
import { tooLargeText, whyUnreadable } from "../text/unreadable.ts";
import { FilesRead } from "./files-read.ts";

/** Maximum size of a scenario file [bytes]; the whole gala takes 6 kB. */
export const SIZE_MAX = 1_000_000;

/** Reads a file's text and converts its line ends to LF, or returns the problem. */
export function readSource(file: string, filesRead: FilesRead): { text: string } | { problem: Problem } {
  const read = bytesOf(file, SIZE_MAX, filesRead);
  return "problem" in read ? read : textOf(decodeText(read.bytes), file);
}

/** Larger files are read in chunks, so that memory only holds their figures, not their text [bytes]. */
const HELD_MAX = 20_000_000;

/**
 * Opens a file of measurements of any length. It may be compressed with gzip.
 *
 * @param tableMax maximum length of a table that is read as a whole [characters]
 * @param encoding its code page, if it is known
 */
export function openData(
  file: string,
  tableMax: number,
  filesRead = new FilesRead(),
  encoding?: string,
): DataText | { problem: Problem } {
  return filesRead.data(`${tableMax} ${encoding ?? ""} ${file}`, () =>
    openFile(file, tableMax, filesRead, encoding),
  );
}

function openFile(
  file: string,
  tableMax: number,
  filesRead: FilesRead,
  encoding: string | undefined,
): DataText | { problem: Problem } {
  const read = filesRead.bytesOf(file, HELD_MAX);
  if (file === "" || ("why" in read && !read.isTooLarge))
    return bytesOf(file, HELD_MAX, filesRead) as { problem: Problem };
  let chunks: () => Iterable<Buffer>;
  try {
    chunks =
      "bytes" in read ? () => piecesOf(read.bytes, filesRead.partBytes) : filesRead.disk.chunksOf(file);
  } catch (error) {
    return { problem: fileProblem(file, whyUnreadable(error)) };
  }
  const parts = function* (): Generator<TextPart | { problem: Problem }> {
    const problem = yield* textParts(chunks(), filesRead.partBytes, encoding);
    if (problem !== undefined) yield { problem: { ...fileProblem(file, ""), ...problem } };
  };
  const [first, second] = parts().take(2);
  if (first === undefined || (second === undefined && "text" in first && first.text.trim() === ""))
    return { problem: fileProblem(file, "is empty") };
  if ("problem" in first) return first;
  return {
    file,
    first: first.text,
    isWhole: second === undefined,
    *parts() {
      for (const part of parts()) yield "problem" in part ? { problems: [part.problem] } : part;
    },
    whole() {
      let text = "";
      for (const part of parts()) {
        if ("problem" in part) return { problems: [part.problem] };
        text += part.text;
        if (text.length > tableMax) return { problems: [tooLongProblem(file, tableMax)] };
      }
      return text;
    },
  };
}

function tooLongProblem(file: string, sizeMax: number): Problem {
  const expected = `at most ${sizeMax / 1e6} MB: use a row per minute, or only the period of the run; logs of single requests may have any length`;
  return { ...fileProblem(file, "is too long a table"), line: 1, column: 1, expected };
}

function bytesOf(
  file: string,
  sizeMax: number,
  filesRead: FilesRead,
): { bytes: Buffer } | { problem: Problem } {
  if (file === "") return { problem: fileProblem('""', "is not a file name") };
  const read = filesRead.bytesOf(file, sizeMax);
  return "why" in read ? { problem: fileProblem(file, read.why) } : read;
}

/** Checks a text that does not come from a file, with the limits for files. */
export function checkSize(text: string | Buffer, name: string): { text: string } | { problem: Problem } {
  if (typeof text !== "string" && text.length <= SIZE_MAX) return textOf(decodeText(text), name);
  if (text.length > SIZE_MAX) return { problem: fileProblem(name, tooLargeText(text.length, SIZE_MAX)) };
  return plainText(String(text), name);
}

function textOf(
  decoded: ReturnType<typeof decodeText>,
  file: string,
): { text: string } | { problem: Problem } {
  if ("text" in decoded) return plainText(decoded.text, file);
  const { why, expected, line, column } = decoded;
  return { problem: { ...fileProblem(file, why), expected, line, column } };
}

function plainText(text: string, file: string): { text: string } | { problem: Problem } {
  if (text.includes("\0")) return { problem: fileProblem(file, "is not text: it contains a NUL byte") };
  if (text.trim() === "") return { problem: fileProblem(file, "is empty") };
  return { text: asLines(text) };
}

function fileProblem(file: string, why: string): Problem {
  return { kind: "file", file, path: "", found: file, why, expected: "a scenario file" };
}
