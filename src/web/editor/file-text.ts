import { encodingOf } from "../../scenario/text/decode-text.ts";

const BYTE_ORDER_MARK = "\uFEFF";

/** A file's text, and how it was written. */
export interface FileText {
  /** With LF at the end of lines, and without a byte order mark. */
  readonly text: string;
  /** As the file has it. */
  readonly written: string;
  /** A text in another encoding is shown, but never written. */
  readonly isUtf8: boolean;
}

export function fileText(bytes: Uint8Array): FileText {
  const utf8 = utf8Text(bytes);
  // UTF-16 without a byte order mark may be valid UTF-8.
  const isUtf8 = utf8 !== undefined && !utf8.includes("\0");
  const written = isUtf8 ? utf8 : new TextDecoder(encodingOf(bytes)).decode(bytes);
  return { text: plain(written), written, isUtf8 };
}

function utf8Text(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** A changed text, written as its file was: unchanged lines keep their ends, and new lines end as most others do. */
export function writtenLike(text: string, { written }: Pick<FileText, "written">): string {
  const before = linesOf(written.replace(BYTE_ORDER_MARK, ""));
  const after = linesOf(text);
  const shortest = Math.min(before.length, after.length);
  let first = 0;
  while (first < shortest && plain(before[first] ?? "") === after[first]) first++;
  let last = 0;
  while (last < shortest - first && plain(before.at(-1 - last) ?? "") === after.at(-1 - last)) last++;
  const isWindows = 2 * before.filter((line) => line.endsWith("\r\n")).length > before.length;
  const changed = after.slice(first, after.length - last);
  return [
    written.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "",
    ...before.slice(0, first),
    ...(isWindows ? changed.map((line) => line.replace("\n", "\r\n")) : changed),
    ...before.slice(before.length - last),
  ].join("");
}

const plain = (text: string): string => text.replace(BYTE_ORDER_MARK, "").replace(/\r\n?/g, "\n");

/** Lines with their ends. */
const linesOf = (text: string): string[] => text.match(/[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+$/g) ?? [];
