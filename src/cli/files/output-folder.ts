import { randomBytes } from "node:crypto";
import { readlinkSync } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rm, stat, writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileProblem, InputError } from "../input-error.ts";
import { isFolder, isStream } from "./paths.ts";
import { type Replacement, replaceFiles } from "./replace-files.ts";

/** A file to be written. Its text is created just before it is written; if that is undefined, the file is skipped. */
export interface OutputFile {
  name: string;
  text(): string | Buffer | Iterable<string> | Promise<string | undefined>;
}

/**
 * Part of the names of temporary files. It distinguishes machines and containers that share a folder, whose processes may have the same
 * numbers.
 */
const HERE = `${hostname()}${processSpace()}`.replace(/\W/g, "_");
const TEMPORARY = new RegExp(`^\\.hongbao-${HERE}-(\\d+)-.*\\.tmp$`);

/** Names of the files that only some runs write. A table that a run did not write may be the user's own. */
const OPTIONAL_FILE = /^(?:report\.html|measured\.json)$/;

/**
 * Prepares the folder before a long run. It creates the folder, and removes temporary files of killed runs. It also writes and deletes a
 * small file, to report a read-only folder or a full disk early.
 *
 * @throws InputError naming the folder and what is wrong with it
 */
export async function prepareFolder(folder: string): Promise<void> {
  await withFolderErrors(folder, async () => {
    await makeFolder(folder);
    for (const name of await readdir(folder))
      if (isLeftover(name)) await rm(join(folder, name), { force: true }).catch(() => {});
    const probe = join(folder, temporaryName("probe"));
    try {
      await (await startWriting(probe, " ".repeat(4096))).flushed;
    } finally {
      await rm(probe, { force: true });
    }
  });
}

/**
 * Checks before any run that a single file can be written. It creates the folder.
 *
 * @throws InputError naming the file and what is wrong with it
 */
export async function prepareFile(path: string): Promise<void> {
  const refuse = (why: string): never => {
    throw new InputError(`cannot write ${path}: it is ${why}`);
  };
  // This might overwrite a scenario, of which there is no other copy.
  if (/\.ya?ml$/i.test(path)) refuse("the name of a scenario: choose another extension");
  if (isFolder(path)) refuse("a folder, not a file");
  if (isStream(path)) refuse("a device or a pipe, not a file");
  await prepareFolder(dirname(path));
}

/**
 * Writes all files or none. Each gets a temporary name in the same folder and is flushed to the disk; when all are complete, they are
 * renamed. So a kill at any moment leaves no partial file under a final name. A replaced file keeps its mode, and its owner if the system
 * allows it.
 *
 * @param make whether to create the folder again if it has vanished since it was prepared
 * @param complete further files, which already exist under their temporary names
 * @throws InputError naming the folder or file, and what is wrong with it
 */
export async function writeFiles(
  folder: string,
  files: readonly OutputFile[],
  { make = true, complete = [] }: { make?: boolean; complete?: readonly Replacement[] } = {},
): Promise<void> {
  const written: Replacement[] = [];
  // Flushing many files together takes a disk no longer than flushing one.
  const flushed: Promise<void>[] = [];
  await withFolderErrors(folder, async () => {
    try {
      // The folder may have vanished since it was prepared. A finished run is worth another attempt.
      if (make) await makeFolder(folder);
      for (const { name, text } of files) {
        const content = await text();
        if (content === undefined) continue;
        const temporary = join(folder, temporaryName(name));
        const final = join(folder, name);
        written.push({ temporary, final, backup: join(folder, temporaryName(name)) });
        flushed.push((await startWriting(temporary, content, final)).flushed);
      }
      await Promise.all(flushed);
      await replaceFiles([...written, ...complete]);
      await flushFolder(folder);
    } catch (error) {
      await Promise.allSettled(flushed);
      for (const { temporary } of written) await rm(temporary, { force: true }).catch(() => {});
      throw error;
    }
  });
}

/**
 * Writes the files of a run, of which the first is the result. If another file cannot be created or replaced, it writes only the result.
 *
 * @throws the error of that file
 */
export async function writeRun(
  folder: string,
  files: readonly OutputFile[],
  complete: readonly Replacement[] = [],
): Promise<void> {
  try {
    await writeFiles(folder, files, { complete });
  } catch (error) {
    await writeFiles(folder, files.slice(0, 1));
    if (!(error instanceof InputError)) throw error;
    throw new InputError(
      `${error.message}. Only ${files[0]?.name} was written; any other files in ${folder} are from an earlier run`,
    );
  }
}

/** Files of an earlier run that this run did not replace. They are reported, never deleted. */
export async function staleFiles(folder: string, written: readonly string[]): Promise<string[]> {
  // The working folder may contain files of these names that hongbao did not write.
  if (resolve(folder) === process.cwd()) return [];
  const names = await readdir(folder);
  return names.filter((name) => OPTIONAL_FILE.test(name) && !written.includes(name)).sort();
}

export const staleFilesText = (names: readonly string[]): string =>
  `These files are left over from an earlier run: ${names.join(", ")}\n`;

/**
 * Creates a folder and its parents. `mkdir` with `recursive` would never return if a file system such as /proc reports "no such file"
 * although the parent exists.
 */
async function makeFolder(folder: string): Promise<void> {
  try {
    await mkdir(folder);
  } catch (error) {
    const code = error instanceof Error && "code" in error ? error.code : undefined;
    if (isFolder(folder)) return;
    const parent = dirname(folder);
    if (code !== "ENOENT" || parent === folder || isFolder(parent)) throw error;
    await makeFolder(parent);
    await makeFolder(folder);
  }
}

/** Identifies the namespace of process numbers, which differs between containers with the same host name; "" if unknown. */
function processSpace(): string {
  try {
    return readlinkSync("/proc/self/ns/pid");
  } catch {
    return "";
  }
}

/** A new name for an incomplete file. A later run deletes it if its writer was killed. */
export function temporaryName(name: string): string {
  // Two searches of one process may write the same run at the same time.
  return `.hongbao-${HERE}-${process.pid}-${randomBytes(4).toString("hex")}-${name}.tmp`;
}

/**
 * Whether a name is that of a temporary file whose writer has ended. A file with this process's number is from an earlier process with the
 * same number.
 */
function isLeftover(name: string): boolean {
  const pid = Number(TEMPORARY.exec(name)?.[1] ?? Number.NaN);
  return !Number.isNaN(pid) && (pid === process.pid || !isAlive(pid));
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // EPERM: the process exists, but belongs to another user.
    return error instanceof Error && "code" in error && error.code === "EPERM";
  }
}

/**
 * Writes a file. `flushed` resolves when the disk has stored it.
 *
 * @param replaced an existing file whose mode and owner the new file gets
 */
async function startWriting(
  path: string,
  text: string | Buffer | Iterable<string>,
  replaced?: string,
): Promise<{ readonly flushed: Promise<void> }> {
  const file = await open(path, "w");
  try {
    if (replaced !== undefined) await keepAccess(file, replaced);
    await writeFile(file, text);
  } catch (error) {
    await file.close();
    throw error;
  }
  const flushed = flush(file).finally(() => file.close());
  // The caller awaits `flushed` and gets its error. This prevents an unhandled rejection if another file fails first.
  flushed.catch(() => {});
  return { flushed };
}

/** Gives a new, empty file the mode and owner of the file that it will replace. */
export async function keepAccess(file: FileHandle, replaced: string): Promise<void> {
  const old = await stat(replaced).catch(() => undefined);
  if (!old?.isFile()) return;
  const { uid, gid } = await file.stat();
  // Errors are ignored: only root may change owners, and some file systems have neither owners nor modes.
  if (uid !== old.uid || gid !== old.gid) await file.chown(old.uid, old.gid).catch(() => {});
  await file.chmod(old.mode & 0o7777).catch(() => {});
}

/** Flushes the new file names of a folder to the disk. */
async function flushFolder(folder: string): Promise<void> {
  const handle = await open(folder, "r");
  try {
    await flush(handle);
  } finally {
    await handle.close();
  }
}

/** Flushes a file. Some network and container file systems do not support this; the files are complete nevertheless. */
export async function flush(file: FileHandle): Promise<void> {
  try {
    await file.sync();
  } catch (error) {
    // EPERM: a folder on Windows.
    const code = error instanceof Error && "code" in error ? String(error.code) : "";
    if (!["EINVAL", "ENOTSUP", "EPERM"].includes(code)) throw error;
  }
}

async function withFolderErrors<T>(folder: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const problem = fileProblem(error);
    if (problem === undefined) throw error;
    throw new InputError(`cannot write to the folder ${folder}: ${problem}`);
  }
}
