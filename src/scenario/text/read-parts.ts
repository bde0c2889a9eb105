import { Inflate, type ZStream } from "pako";
import type { Problem } from "../problem.ts";
import { binaryFileError, tableDecoder } from "./decode-text.ts";

/** Some whole lines of a file, each ending with LF. */
export interface TextPart {
  readonly text: string;
  /** Number of lines in the file before this part. */
  readonly linesBefore: number;
}

/** About the size of a part [bytes]. */
export const PART_BYTES = 1_000_000;
/** Number of lines that a part needs to show its format. */
const LINES_MIN = 10;
/** Longest line. A file with a longer line is not a text file [characters]. */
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

const NOT_TEXT = {
  why: "is not text: it contains a NUL byte. If it is in UTF-16, save it with a byte-order mark, or give the scenario encoding: utf-16le",
  expected: "a table, or a log",
};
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
  let decoder: ReturnType<typeof tableDecoder> | undefined;
  let pendingBytes = 0;
  try {
    for (const bytes of unpacked(chunks, partBytes)) {
      const binary = decoder === undefined ? binaryFileError(bytes) : undefined;
      if (binary !== undefined) return binary;
      decoder ??= tableDecoder(bytes, encoding);
      const text = decoder.write(bytes);
      if (text.includes("\0")) return NOT_TEXT;
      append(pending, text);
      if (pending.unfinishedRow.length > LINE_MAX) return LONG_LINE;
      pendingBytes += bytes.length;
      if (pendingBytes < partBytes) continue;
      if (pending.lines < LINES_MIN && pending.rows.length < PART_BYTES) continue;

      if (heldPart !== undefined) yield heldPart;
      heldPart = { text: pending.rows, linesBefore };
      pendingBytes = 0;
      linesBefore += pending.lines;
      pending.rows = "";
      pending.lines = 0;
    }
  } catch (error) {
    return refusalOf(error);
  }
  const lastRow = asLines(`${pending.unfinishedRow}${decoder?.end() ?? ""}`);
  const text = `${heldPart?.text ?? ""}${pending.rows}${lastRow}`;
  if (text !== "") yield { text, linesBefore: heldPart?.linesBefore ?? 0 };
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
  const end = endOfRows(text.slice(0, text.lastIndexOf("\n") + 1));
  pending.unfinishedRow = text.slice(end) + carriageReturn;
  pending.rows += text.slice(0, end);
  for (let at = text.indexOf("\n"); at >= 0 && at < end; at = text.indexOf("\n", at + 1)) pending.lines++;
}

/** Errors of the disk have a code. Any other error is thrown again. */
function refusalOf(error: unknown): Refusal {
  if (error instanceof DamagedGzip)
    return {
      why: "cannot be unpacked: it is cut off or damaged",
      expected: "a whole file, compressed by gzip",
    };
  if (!(error instanceof Error && "code" in error)) throw error;
  return {
    why: `cannot be read to its end (${error.code})`,
    expected: "a file that does not change while it is read",
  };
}

/** Converts all line ends to LF. */
export function asLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}

class DamagedGzip extends Error {}

/** Files are unpacked in small steps, because text may be a thousand times as long as its compressed form [bytes]. */
const PACKED_STEP = 64_000;

/** Unpacks the chunks if the first begins like a gzip file. Other chunks pass unchanged. @throws DamagedGzip */
function* unpacked(chunks: Iterable<Buffer>, partBytes: number): Generator<Buffer> {
  let isPacked: boolean | undefined;
  let inflate: Inflate | undefined;
  let stream: ZStream | undefined;
  for (const chunk of chunks) {
    isPacked ??= chunk[0] === 0x1f && chunk[1] === 0x8b;
    if (!isPacked) {
      yield chunk;
      continue;
    }
    for (let at = 0; at < chunk.length; at += PACKED_STEP) {
      // A file may have several members, and one may end exactly with a step.
      if (inflate === undefined || inflate.ended) inflate = new Inflate({ chunkSize: partBytes });
      const ready: Buffer[] = [];
      inflate.onStart = (started) => {
        stream = started;
      };
      inflate.onData = (data) => ready.push(Buffer.from(data.buffer, data.byteOffset, data.length));
      const step = chunk.subarray(at, at + PACKED_STEP);
      if (!inflate.push(step)) throw new DamagedGzip();
      // The library takes a zero after a member for padding, and would drop any further members.
      if (step.subarray(stream?.next_in).some((byte) => byte !== 0)) throw new DamagedGzip();
      yield* ready;
    }
  }
  if (inflate?.ended === false) throw new DamagedGzip();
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
