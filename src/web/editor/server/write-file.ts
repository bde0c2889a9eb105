import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";

/** Errors of a replacement that do not prevent writing in place: another user's file, a read-only folder, a mounted file. */
const NOT_REPLACEABLE: readonly unknown[] = ["EPERM", "EACCES", "EBUSY", "EROFS", "ENOTSUP", "EINVAL"];

/**
 * Writes a file, and keeps its mode, owner, group and hard links. If possible, the file is replaced atomically, so that no other program
 * reads a part of it.
 *
 * @param former the file's last state, in case it has been deleted
 */
export function writeKeepingAccess(path: string, text: string, former: Stats | undefined): void {
  const present = statSync(path, { throwIfNoEntry: false });
  // A new file would replace a write-protected one.
  if (present !== undefined) accessSync(path, constants.W_OK);
  const like = present ?? former;
  if (like?.nlink === 1 && isReplaced(path, text, like)) return;
  // Truncating afterwards never leaves the file empty.
  writeFileSync(path, text, { flag: present === undefined ? "wx" : "r+", mode: like?.mode });
  truncateSync(path, Buffer.byteLength(text));
}

function isReplaced(path: string, text: string, { mode, uid, gid }: Stats): boolean {
  const next = join(dirname(path), `.${basename(path)}.${process.pid}.new`);
  try {
    writeFileSync(next, text, { flag: "wx", mode: 0o600 });
    chownSync(next, uid, gid);
    chmodSync(next, mode);
    renameSync(next, path);
    return true;
  } catch (error) {
    rmSync(next, { force: true });
    if (NOT_REPLACEABLE.includes((error as NodeJS.ErrnoException).code)) return false;
    throw error;
  }
}
