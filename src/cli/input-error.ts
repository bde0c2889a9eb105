import type { TaskOutcome } from "../analysis/execute/task.ts";
import { InputError } from "../scenario/input-error.ts";

export { InputError };

/** Messages for failed file operations, by their error code. */
const MEANINGS: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EBUSY: "it is in use",
  EROFS: "the file system is read-only",
  ENOENT: "there is no such file or folder",
  ENOTDIR: "part of the path is a file, not a folder",
  EEXIST: "it is a file, not a folder",
  EISDIR: "it is a folder, not a file",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EFBIG: "files of this size are not allowed here",
  EMFILE: "too many files are open",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "its symbolic links form a loop",
};

/** A file system error in plain words; undefined for any other error, which is a bug. */
export function fileProblem(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("code" in error) || !("syscall" in error)) return undefined;
  return MEANINGS[String(error.code)] ?? error.message;
}

/** Whether an error means that a file does not exist. */
export function isNoSuchFile(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}

type Blame = Extract<TaskOutcome, { kind: "failed" }>["blame"];

/** The error for a run that failed: an input error where the scenario caused it, otherwise a bug. */
export function runFailure(message: string, blame: Blame): Error {
  return blame === "scenario" ? new InputError(message) : new Error(message);
}
