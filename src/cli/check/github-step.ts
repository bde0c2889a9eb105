import { isAbsolute, relative, sep } from "node:path";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { isSameFile, realPath } from "../files/paths.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * A file's path relative to the repository, as GitHub needs it. Returns undefined for a file outside the repository, and the path
 * unchanged if no repository is known.
 */
export function repositoryPath(
  file: string,
  { GITHUB_WORKSPACE: repository }: Terminal["env"],
): string | undefined {
  if (repository === undefined || repository === "") return file;
  // GitHub compares real paths.
  const path = relative(realPath(repository), realPath(file));
  return isAbsolute(path) || path.split(sep)[0] === ".." ? undefined : portablePath(path);
}

/** Whether a file is the summary of the running step, to which all commands of the step append. */
export function isStepSummary(file: string, { GITHUB_STEP_SUMMARY: summary }: Terminal["env"]): boolean {
  return summary !== undefined && summary !== "" && isSameFile(file, summary);
}
