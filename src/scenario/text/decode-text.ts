import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import iconv from "iconv-lite";

/** Why a file is not a text, which continues "latencies.csv ...". */
interface DecodingError {
  why: string;
  expected: string;
  /** Position of the first invalid byte; line and column from 1. */
  line: number;
  column: number;
}

const UTF_8 = "a text saved as UTF-8";

/** First bytes of files that users mistake for texts. Gatling's are the kind of its first record, and the length of its version. */
const BINARY_FILES = [
  { start: [0x50, 0x4b, 3, 4], why: "is an archive, as .xlsx and .zip files are", expected: UTF_8 },
  { start: [0x1f, 0x8b], why: "is compressed", expected: UTF_8 },
  {
    start: [0, 0, 0, 0],
    why: "is a binary log, as Gatling writes it since version 3.12",
    expected: "simulation.log of Gatling 3.11, which is text, or the access log of a server that was tested",
  },
] as const;

/** Names the kind of a binary file; undefined for any other file. */
export function binaryFileError(bytes: Uint8Array): DecodingError | undefined {
  const file = BINARY_FILES.find(({ start }) => start.every((byte, i) => bytes[i] === byte));
  return file && { why: file.why, expected: file.expected, line: 1, column: 1 };
}

/** A file is in UTF-8, unless its byte-order mark says UTF-16. */
export const encodingOf = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? "utf-8";

/** The text of a file, without its byte-order mark. Invalid bytes are refused, because they would change names. */
export function decodeText(bytes: Buffer): { text: string } | DecodingError {
  const encoding = encodingOf(bytes);
  try {
    return binaryFileError(bytes) ?? { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    const before = new TextDecoder(encoding).decode(bytes).split("\ufffd", 1)[0] as string;
    const lines = before.split(/\r\n?|\n/);
    const column = (lines.at(-1) as string).length + 1;
    const why = `has bytes that are not valid ${encoding.toUpperCase()}`;
    return { why, expected: UTF_8, line: lines.length, column };
  }
}

/**
 * Decodes a table or log chunk by chunk. Invalid bytes become U+FFFD, so they matter only in cells that are read. `TextDecoder` would
 * not do, because each version of Node.js decodes code pages differently.
 *
 * @param encoding applies only to a file without a byte-order mark
 */
export const tableDecoder = (firstChunk: Buffer, encoding = "utf-8") =>
  iconv.getDecoder(getBOMEncoding(firstChunk) ?? encoding);

/** Description of a valid `encoding`. */
export const ENCODING_EXPECTED = "a code page such as windows-1251 or shift_jis";

export const isEncoding = (name: string): boolean => iconv.encodingExists(name);

/** A text in the encoding of a file, and with its byte-order mark if it has one. */
export const encodedLike = (file: Buffer, text: string): Buffer =>
  iconv.encode(text, encodingOf(file), { addBOM: getBOMEncoding(file) !== null });
