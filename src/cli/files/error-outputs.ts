import { existsSync } from "node:fs";
import { truncate } from "node:fs/promises";
import { BYTES_MAX } from "../../analysis/check/output/safe-text.ts";
import { isStepSummary } from "../check/github-step.ts";
import { CHECK_FORMATS, type CheckFormat, targetFile } from "../options/target-options.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { CommandFiles } from "./command-files.ts";
import { isForeign } from "./own-files.ts";
import { isSameFile, isStream } from "./paths.ts";
import { prepareTargets, writeTargets } from "./written-outputs.ts";

const UNFINISHED = "The command has not finished: it is still running, or it was stopped.";

/**
 * Replaces the verdicts of an earlier command before this command does anything else, so that not even SIGKILL leaves an earlier pass.
 * Returns whether a signal came meanwhile.
 */
export async function withdrawVerdicts(files: CommandFiles, terminal: Terminal): Promise<boolean> {
  const earlier = verdictTargetsIn(files).filter(
    ([file]) => existsSync(file) && !isStepSummary(file, terminal.env),
  );
  if (earlier.length === 0) return false;
  const stop = new AbortController();
  const endListening = terminal.onInterrupt(() => stop.abort());
  for (const target of earlier) await writeMessage(target, UNFINISHED, files, terminal);
  endListening();
  return stop.signal.aborted;
}

/** Writes the error that ended `check`, `compare` or `baseline check` to its targets. */
export async function writeErrorOutputs(
  message: string,
  files: CommandFiles,
  terminal: Terminal,
): Promise<void> {
  const named = verdictTargetsIn(files);
  for (const [file, format] of named) {
    const hasTwoFormats = named.some(([other, its]) => its !== format && isSameFile(other, file));
    if (files.hasWritten(file) || (hasTwoFormats && !existsSync(file))) continue;
    await writeMessage([file, format], message, files, terminal);
  }
}

/** Some inputs may still be unknown, so an existing file is replaced only if it is empty or has verdicts. */
async function writeMessage(
  [file, format]: [string, CheckFormat],
  message: string,
  files: CommandFiles,
  terminal: Terminal,
): Promise<void> {
  if (isStream(file) || files.isInput(file)) return;
  const isReplaced = !isStepSummary(file, terminal.env);
  if (isReplaced && (await isForeign(file, "check"))) return;
  const targets = new Map([[file, format]]);
  // Failures are ignored: the command reports its first error, which may be that this file cannot be written.
  const { written } = await prepareTargets(targets, terminal)
    .then(() => writeTargets(targets, (_, bytesMax) => errorText(format, message, bytesMax), terminal))
    .catch(() => ({ written: [] }));
  // Emptying a file needs neither space on the disk nor the right to change its folder.
  if (isReplaced && written.length === 0) await truncate(file).catch(() => {});
}

/** The targets in a command line that gives verdicts. */
function verdictTargetsIn({ command, words }: CommandFiles): [string, CheckFormat][] {
  if (command !== "check" && command !== "compare" && !(command === "baseline" && words.includes("check")))
    return [];
  const options = words.slice(0, words.includes("--") ? words.indexOf("--") : undefined);
  return options.flatMap((file, i): [string, CheckFormat][] => {
    const format = CHECK_FORMATS.find((name) => options[i - 1] === `--${name}`);
    return format === undefined || file === "" || file.startsWith("-")
      ? []
      : [[targetFile(command, format, file), format]];
  });
}

async function errorText(format: CheckFormat, message: string, bytesMax = BYTES_MAX): Promise<string> {
  switch (format) {
    case "junit":
      return (await import("../../analysis/check/output/junit.ts")).errorJunit(message);
    case "markdown": {
      const { paragraphs, withinBytes } = await import("../../analysis/check/output/markdown-document.ts");
      return withinBytes(["# hongbao: no verdict", "", ...paragraphs(message.split("\n"))], bytesMax);
    }
    case "html":
      return (await import("../../report/check/error-page.ts")).renderError(message);
  }
}
