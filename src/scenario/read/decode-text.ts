import iconv from "iconv-lite";

/** A text, or the reason why a file is not a text, which continues "latencies.csv ...". */
type DecodedText = { text: string } | DecodingError;

interface DecodingError {
  why: string;
  expected: string;
  /** Position of the first invalid byte; line and column from 1. */
  line: number;
  column: number;
}

const UTF_8 = "a text saved as UTF-8";
const NOT_UTF_8 = "has bytes that are not valid UTF-8";

/** First bytes of files that are not texts, or that were saved in the wrong encoding by mistake. */
const BINARY_STARTS: readonly (readonly [start: readonly number[], kind: string])[] = [
  [[0x50, 0x4b, 3, 4], "an archive, as .xlsx and .zip files are"],
  [[0x1f, 0x8b], "compressed"],
  [[0xff, 0xfe, 0, 0], "saved as UTF-32"],
  [[0, 0, 0xfe, 0xff], "saved as UTF-32"],
];

/** The kind of the first record, and the length of Gatling's version. */
const GATLING = [0, 0, 0, 0];

/**
 * The text of a file: UTF-8 or UTF-16, with or without a byte-order mark, which is never part of the text. Legacy code pages are refused,
 * because the file does not name its code page, and a wrong guess changes letters.
 */
export function decodeText(bytes: Buffer): DecodedText {
  const first = { line: 1, column: 1 };
  if (startsWith(bytes, GATLING))
    return {
      why: "is a binary log, as Gatling writes it since version 3.12",
      expected:
        "simulation.log of Gatling 3.11, which is text, or the access log of a server that was tested",
      ...first,
    };
  const [, kind] = BINARY_STARTS.find(([start]) => startsWith(bytes, start)) ?? [];
  if (kind !== undefined) return { why: `is ${kind}`, expected: UTF_8, ...first };
  if (startsWith(bytes, [0xff, 0xfe])) return utf16(bytes) ?? invalidUtf16(first);
  if (startsWith(bytes, [0xfe, 0xff])) return utf16(swapBytes(bytes)) ?? invalidUtf16(first);
  return unmarkedUtf16(bytes) ?? utf8(bytes);
}

/** The encodings of the texts that `decodeText` accepts. */
const UNICODE = ["utf-8", "utf-16le", "utf-16be"].flatMap((name) =>
  [true, false].map((addBOM) => (text: string) => iconv.encode(text, name, { addBOM })),
);

/** A text in the encoding of a file, and with its byte-order mark if it has one. */
export function encodedLike(file: Buffer, text: string): Buffer {
  const decoded = decodeText(file);
  const encode = UNICODE.find((one) => "text" in decoded && file.equals(one(decoded.text)));
  return encode?.(text) ?? Buffer.from(text);
}

/** The most common legacy code page. */
const USUAL = "windows-1252";
/** Other code pages in which spreadsheets still save tables. */
export const CODE_PAGES: readonly string[] = [
  "windows-1250",
  "windows-1251",
  "windows-1253",
  "windows-1254",
  "windows-1255",
  "windows-1256",
  "windows-874",
  "macintosh",
  "koi8-r",
  "shift_jis",
  "euc-jp",
  "gb18030",
  "big5",
  "euc-kr",
];

/**
 * The text of a table. Spreadsheets still save some in a legacy code page, which the file does not name. Digits and separators are the
 * same in all code pages, so the most common is used; `isLegacy` says that other letters may be wrong. Node.js decodes code pages
 * differently in each version.
 *
 * @param encoding the code page, if it is known
 */
export function decodeTable(
  bytes: Buffer,
  encoding?: string,
): { text: string; isLegacy: boolean } | DecodingError {
  if (encoding !== undefined) return { text: iconv.decode(bytes, encoding), isLegacy: false };
  const decoded = decodeText(bytes);
  if ("text" in decoded) return { ...decoded, isLegacy: false };
  if (decoded.why !== NOT_UTF_8) return decoded;
  return { text: iconv.decode(bytes, USUAL), isLegacy: true };
}

export const isEncoding = (name: string): boolean => iconv.encodingExists(name);

function startsWith(bytes: Buffer, start: readonly number[]): boolean {
  return start.every((byte, i) => bytes[i] === byte);
}

function invalidUtf16(first: { line: number; column: number }): DecodingError {
  return { why: "starts as UTF-16, but has invalid characters", expected: UTF_8, ...first };
}

function utf16(littleEndian: Buffer): { text: string } | undefined {
  try {
    return { text: new TextDecoder("utf-16le", { fatal: true }).decode(littleEndian) };
  } catch {
    return undefined;
  }
}

/** Swaps the bytes of each pair. A single byte at the end stays, and is refused later. */
function swapBytes(bytes: Buffer): Buffer {
  const pairs = Buffer.from(bytes.subarray(0, bytes.length & ~1)).swap16();
  return bytes.length % 2 === 0 ? pairs : Buffer.concat([pairs, bytes.subarray(-1)]);
}

/**
 * YAML, JSON and tables start with an ASCII character, one byte of which is zero in UTF-16. If no NUL is left after
 * reading all pairs as characters, it is certainly UTF-16, because a UTF-8 text has none to begin with.
 */
function unmarkedUtf16(bytes: Buffer): { text: string } | undefined {
  const [a, b] = bytes;
  if (a === undefined || b === undefined || (a === 0) === (b === 0)) return undefined;
  const decoded = utf16(a === 0 ? swapBytes(bytes) : bytes);
  return decoded?.text.includes("\0") === false ? decoded : undefined;
}

function utf8(bytes: Buffer): DecodedText {
  try {
    return { text: new TextDecoder("utf-8", { fatal: true }).decode(bytes) };
  } catch {
    const before = new TextDecoder("utf-8").decode(bytes).split("\ufffd", 1)[0] as string;
    const lines = before.split(/\r\n?|\n/);
    const column = (lines.at(-1) as string).length + 1;
    return { why: NOT_UTF_8, expected: UTF_8, line: lines.length, column };
  }
}
