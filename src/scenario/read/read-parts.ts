import { Gunzip, gzipSync } from "fflate";
import type { Problem } from "../problem.ts";
import { decodeTable } from "./decode-text.ts";

/** Some whole lines of a file, each ending with LF. */
export interface TextPart {
  readonly text: string;
  /** Number of lines in the file before this part. */
  readonly linesBefore: number;
  /** Whether the letters may be wrong, because the code page is unknown. */
  readonly isLegacy?: boolean;
}

/** About the size of a part [bytes]. */
export const PART_BYTES = 1_000_000;
/** Number of lines that a part needs to show its format. */
const LINES_MIN = 10;
/** Longest line. A file with a longer line is not a text file [bytes]. */
const LINE_MAX = 100_000_000;

/** Texts of up to this number of parts are not split. */
const SHORT_PARTS = 4;

/** Splits bytes in memory into chunks. */
export function* piecesOf(bytes: Buffer, partBytes: number): Generator<Buffer> {
  if (bytes.length <= SHORT_PARTS * partBytes) yield bytes;
  else for (let at = 0; at < bytes.length; at += partBytes) yield bytes.subarray(at, at + partBytes);
}

/** Why a file cannot be read. */
type Refusal = Pick<Problem, "why" | "expected" | "line" | "column">;

const NOT_TEXT = { why: "is not text: it contains a NUL byte", expected: "a table, or a log" };
const LONG_LINE = {
  why: `has a line of more than ${LINE_MAX / 1e6} MB`,
  expected: "a shorter export, or a log with a request in each line",
};

/**
 * Splits a text into parts, and unpacks it if it is compressed with gzip. No part ends within quotes, because a table's cells may have
 * line breaks.
 *
 * @param encoding the code page, if it is known
 * @returns the reason if the rest cannot be read
 */
export function* textParts(
  chunks: Iterable<Buffer>,
  partBytes: number,
  encoding?: string,
): Generator<TextPart, Refusal | undefined> {
  const pending: PendingText = { rows: "", lines: 0, unfinishedRow: "" };
  let linesBefore = 0;
  // Each part is held back until the next is complete. So the last part can take the rest, and a short text is a single part.
  let heldPart: TextPart | undefined;
  let decode: Decoder | undefined;
  let isLegacy = false;
  try {
    for (const bytes of wholeLines(unpacked(chunks, partBytes), partBytes)) {
      if (bytes === "too long" || pending.unfinishedRow.length > LINE_MAX) return LONG_LINE;
      decode ??= decoderFor(bytes, partBytes, encoding);
      const decoded = decode(bytes);
      if ("why" in decoded) return { ...decoded, line: decoded.line + linesBefore };
      if (decoded.isLegacy) isLegacy = true;
      if (decoded.text.includes("\0")) return NOT_TEXT;
      append(pending, decoded.text);
      if (pending.lines < LINES_MIN && pending.rows.length < PART_BYTES) continue;

      if (heldPart !== undefined) yield heldPart;
      heldPart = { text: pending.rows, linesBefore, isLegacy };
      linesBefore += pending.lines;
      pending.rows = "";
      pending.lines = 0;
    }
  } catch (error) {
    return refusalOf(error);
  }
  const text = `${heldPart?.text ?? ""}${pending.rows}${asLines(pending.unfinishedRow)}`;
  if (text !== "") yield { text, linesBefore: heldPart?.linesBefore ?? 0, isLegacy };
  return undefined;
}

/** Text that has been read, but is in no part yet. */
interface PendingText {
  /** Whole rows, and their number of lines. */
  rows: string;
  lines: number;
  unfinishedRow: string;
}

function append(pending: PendingText, chunk: string): void {
  pending.unfinishedRow += chunk;
  if (!/[\r\n]/.test(chunk)) return;
  const raw = pending.unfinishedRow;
  // A last carriage return has to wait, because the next chunk may begin with its line feed.
  const carriageReturn = raw.endsWith("\r") ? "\r" : "";
  const text = asLines(raw.slice(0, raw.length - carriageReturn.length));
  const end = endOfRows(text);
  pending.unfinishedRow = text.slice(end) + carriageReturn;
  pending.rows += text.slice(0, end);
  for (let at = text.indexOf("\n"); at >= 0 && at < end; at = text.indexOf("\n", at + 1)) pending.lines++;
}

type Decoder = (bytes: Buffer) => ReturnType<typeof decodeTable>;

/** UTF-16 in several chunks needs a decoder that remembers an incomplete character. */
function decoderFor(firstBytes: Buffer, partBytes: number, encoding: string | undefined): Decoder {
  if (firstBytes.length >= partBytes && isWide(firstBytes)) return wideDecoder(firstBytes);
  return (bytes) => decodeTable(bytes, encoding);
}

/** Errors of the gzip library have a number as code, errors of the disk a word. Any other error is thrown again. */
function refusalOf(error: unknown): Refusal {
  if (!(error instanceof Error && "code" in error)) throw error;
  if (typeof error.code === "number")
    return {
      why: "cannot be unpacked: it is cut off or damaged",
      expected: "a whole file, compressed by gzip",
    };
  return {
    why: `cannot be read to its end (${error.code})`,
    expected: "a file that does not change while it is read",
  };
}

/** Converts all line ends to LF. */
export function asLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}

/** Unpacks the chunks if the first begins like a gzip file. Other chunks pass unchanged. */
function* unpacked(chunks: Iterable<Buffer>, partBytes: number): Generator<Buffer> {
  let gunzip: Gunzip | undefined;
  const ready: Uint8Array[] = [];
  const takeUnpacked = () =>
    ready
      .splice(0)
      .flatMap(({ buffer, byteOffset, length }) => [
        ...piecesOf(Buffer.from(buffer, byteOffset, length), partBytes),
      ]);
  let size = 0;
  /** The last member of the file: where it begins, and its unpacked length [bytes]. */
  let member = { at: 0, length: 0 };
  let tail: Buffer = Buffer.alloc(0);
  for (const chunk of chunks) {
    if (size === 0 && chunk[0] === 0x1f && chunk[1] === 0x8b) {
      gunzip = new Gunzip((data) => {
        ready.push(data);
        member.length += data.length;
      });
      gunzip.onmember = (at) => {
        member = { at, length: 0 };
      };
    }
    size += chunk.length;
    if (gunzip === undefined) {
      yield chunk;
      continue;
    }
    // Small steps, because text may be a thousand times as long as its compressed form.
    for (let at = 0; at < chunk.length; at += PACKED_CHUNK) {
      const bytes = Buffer.concat([tail, chunk.subarray(at, at + PACKED_CHUNK)]);
      tail = bytes.subarray(-TAIL_BYTES);
      gunzip.push(bytes.subarray(0, -TAIL_BYTES));
      yield* takeUnpacked();
    }
  }
  if (gunzip === undefined) return;
  const stray = strayBytes(tail, member.length);
  gunzip.push(tail.subarray(0, tail.length - stray));
  // The library does not check the trailer. It finds an appended member at the end of the file only if the file is whole.
  gunzip.push(gzipSync(new Uint8Array(0), { mtime: 0 }), true);
  if (member.at !== size - stray) throw Object.assign(new Error("unexpected EOF"), { code: 0 });
  yield* takeUnpacked();
}

const PACKED_CHUNK = 64_000;
/** A gzip file ends with its unpacked length in 4 bytes. Up to 3 stray bytes may follow, such as a line break. */
const TAIL_BYTES = 7;

function strayBytes(tail: Buffer, unpackedLength: number): number {
  const length = Buffer.alloc(4);
  length.writeUInt32LE(unpackedLength % 2 ** 32);
  const at = tail.lastIndexOf(length);
  const rest = tail.subarray(at + length.length);
  // 0x1f begins a further member, which was cut off.
  return at < 0 || rest[0] === 0x1f ? 0 : rest.length;
}

/** Regroups chunks so that each ends with a whole line. */
function* wholeLines(chunks: Iterable<Buffer>, partBytes: number): Generator<Buffer | "too long"> {
  let held: Buffer[] = [];
  let length = 0;
  let isUtf16: boolean | undefined;
  for (const chunk of chunks) {
    held.push(chunk);
    length += chunk.length;
    if (length < partBytes) continue;
    isUtf16 ??= isWide(Buffer.concat(held, 2));
    // UTF-16 is only cut between its units of two bytes. Its decoder accepts incomplete lines.
    const end = isUtf16
      ? chunk.length - (length % 2)
      : chunk.lastIndexOf(0x0a) + 1 || chunk.lastIndexOf(0x0d) + 1;
    if (end <= 0 && length > LINE_MAX) return yield "too long";
    if (end <= 0) continue;
    yield Buffer.concat(held, length - chunk.length + end);
    held = [chunk.subarray(end)];
    length = chunk.length - end;
  }
  if (length > 0) yield Buffer.concat(held);
}

/** Whether a text is in UTF-16: it has a byte order mark, or one of its first two bytes is 0. */
function isWide([a, b]: Buffer): boolean {
  return (a === 0xff && b === 0xfe) || (a === 0xfe && b === 0xff) || (a === 0) !== (b === 0);
}

/** Decodes UTF-16 chunks, which may end within a surrogate pair. */
function wideDecoder([a]: Buffer): Decoder {
  const isBig = a === 0xfe || a === 0;
  const decoder = new TextDecoder("utf-16le");
  return (bytes) => ({
    text: decoder.decode(isBig ? Buffer.from(bytes).swap16() : bytes, { stream: true }),
    isLegacy: false,
  });
}

/** Index of the last row's end. A line break within quotes does not end a row. */
function endOfRows(text: string): number {
  let isInQuotes = false;
  let lastQuote = -1;
  for (let at = text.indexOf('"'); at >= 0; at = text.indexOf('"', at + 1)) {
    isInQuotes = !isInQuotes;
    lastQuote = at;
  }
  const end = text.lastIndexOf("\n", isInQuotes ? lastQuote : text.length) + 1;
  // A log may have an unclosed quote. Then all line breaks count.
  return end < text.length / 2 ? text.lastIndexOf("\n") + 1 : end;
}
