import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

interface Redirect {
  readonly file: string;
  readonly remove: () => void;
}

/**
 * A file that leads a browser to an address. Other users see the arguments of the browser's process, but cannot read this file.
 *
 * @param home the first place to try: a browser from a snap, such as Ubuntu's Firefox, reads neither temporary nor hidden files
 * @returns undefined if the file cannot be written anywhere
 */
export function redirectTo(address: string, home: string | undefined): Redirect | undefined {
  const page = `<!doctype html><meta charset="utf-8"><title>hongbao</title><meta http-equiv="refresh" content="0; url=${address}">`;
  return (home ? writtenIn(home, page) : undefined) ?? writtenIn(tmpdir(), page);
}

function writtenIn(parent: string, page: string): Redirect | undefined {
  try {
    const folder = mkdtempSync(join(parent, "hongbao-"));
    const file = join(folder, "open.html");
    writeFileSync(file, page, { mode: 0o600 });
    return { file, remove: () => rmSync(folder, { recursive: true, force: true }) };
  } catch {
    return undefined;
  }
}
