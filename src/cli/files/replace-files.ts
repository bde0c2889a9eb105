import { copyFile, link, rename, rm } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { fileProblem, InputError, isNoSuchFile } from "../input-error.ts";

/** Three paths in one folder: a complete new file, its final name, and an unused name for the old file. */
export interface Replacement {
  readonly temporary: string;
  readonly final: string;
  readonly backup: string;
}

/** Pauses before further attempts [ms]. On Windows, a virus scanner or an indexer locks a file for a moment. */
const RETRY_MS = [20, 80, 300];

/**
 * Gives all files their final names. If one cannot be replaced, the old files are put back.
 *
 * @throws InputError naming that file
 */
export async function replaceFiles(files: readonly Replacement[]): Promise<void> {
  const undo: (() => Promise<void>)[] = [];
  try {
    for (const { temporary, final, backup } of files)
      try {
        const hasBackup = files.length > 1 && (await backUp(final, backup));
        await renameWithRetries(temporary, final);
        undo.push(() => (hasBackup ? renameWithRetries(backup, final) : rm(final)));
      } catch (error) {
        await Promise.allSettled(undo.map((step) => step()));
        const problem = fileProblem(error);
        if (problem === undefined || isNoSuchFile(error)) throw error;
        const advice = isLocked(error) ? ". If another program has it open, close it there" : "";
        throw new InputError(`cannot replace ${final}: ${problem}${advice}`);
      }
  } finally {
    await Promise.allSettled(files.map(({ backup }) => rm(backup, { force: true })));
  }
}

/** Returns whether the file exists. It keeps its name meanwhile, so that a kill at any moment leaves a whole file there. */
async function backUp(file: string, backup: string): Promise<boolean> {
  try {
    // Some file systems have no hard links.
    await link(file, backup).catch(() => copyFile(file, backup));
    return true;
  } catch (error) {
    if (isNoSuchFile(error)) return false;
    throw error;
  }
}

async function renameWithRetries(from: string, to: string): Promise<void> {
  for (const pauseMs of RETRY_MS)
    try {
      return await rename(from, to);
    } catch (error) {
      if (!isLocked(error)) throw error;
      await sleep(pauseMs);
    }
  await rename(from, to);
}

const isLocked = (error: unknown): boolean =>
  error instanceof Error && "code" in error && ["EPERM", "EACCES", "EBUSY"].includes(String(error.code));
