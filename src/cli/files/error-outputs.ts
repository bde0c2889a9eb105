import { existsSync } from "node:fs";
import { errorJunit } from "../../analysis/check/output/junit.ts";
import { paragraphs, withinBytes } from "../../analysis/check/output/markdown-document.ts";
import { BYTES_MAX } from "../../analysis/check/output/safe-text.ts";
import { CHECK_FORMATS, type CheckFormat } from "../check/deliver-check.ts";
import { isStepSummary } from "../check/github-step.ts";
import { targetFile } from "../options/target-options.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { CommandFiles } from "./command-files.ts";
import { isSameFile, isStream } from "./paths.ts";
import { readText } from "./read-text.ts";

/** How the files of verdicts and errors begin, including those of earlier versions. The report and the summary of a run do not match. */
const SIGNATURES: Readonly<Record<CheckFormat, RegExp>> = {
  junit: /^(?:<\?xml[^>]*>)?\s*<testsuite/,
  markdown:
    /^(?:# (?:hongbao(?: check| compare|: no verdict)|Verdicts on the change)\r?\n|(?:(?:\d+ scenarios, |Not checked).*\s+)*## [✓✗?] .* in `)/,
  html: /^<!doctype html>.*? · hongbao(?: (?:check|comparison)<\/title>|<\/title>.*<section id="changes")/s,
};

/**
 * Writes the error that ended `check`, `compare` or `baseline check` to its targets, so that CI does not show an earlier pass. Some inputs
 * may be unknown by then, so an existing file is replaced only if it is empty or is such an output.
 */
export async function writeErrorOutputs(
  words: readonly string[],
  message: string,
  files: CommandFiles,
  { env }: Terminal,
): Promise<void> {
  const named = verdictTargetsIn(words);
  for (const [file, format] of named) {
    if (files.hasWritten(file) || isStream(file)) continue;
    const hasTwoFormats = named.some(([other, its]) => its !== format && isSameFile(other, file));
    if (hasTwoFormats && !existsSync(file)) continue;
    try {
      const previous = isStepSummary(file, env) || !existsSync(file) ? "" : await readText(file);
      if (previous !== "" && !SIGNATURES[format].test(previous)) continue;
      const targets = new Map([[file, format]]);
      await files.prepare({ targets });
      await files.writeTargets(targets, (_, bytesMax) => errorText(format, message, bytesMax));
    } catch {
      // Only the first error is reported, which may be that this file cannot be written.
    }
  }
}

/** The targets in a command line that gives verdicts. It reads the words, because the parser may have refused them. */
function verdictTargetsIn(words: readonly string[]): [string, CheckFormat][] {
  const command = words.find((word) => !word.startsWith("-"));
  if (command !== "check" && command !== "compare" && !(command === "baseline" && words.includes("check")))
    return [];
  const options = words
    .slice(0, words.includes("--") ? words.indexOf("--") : undefined)
    .flatMap((word) => /^(--\w+)=(.*)$/.exec(word)?.slice(1) ?? word);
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
      return errorJunit(message);
    case "markdown":
      return withinBytes(["# hongbao: no verdict", "", ...paragraphs(message.split("\n"))], bytesMax);
    case "html":
      return (await import("../../report/check/error-page.ts")).renderError(message);
  }
}
