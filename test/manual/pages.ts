import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { ROOT } from "../house/sources.ts";

/** The pages for users. docs/CONTRIBUTING.md explains the marks on their blocks and commands. */
export const PAGES = execFileSync("git", ["ls-files", "README.md", "docs/*/*.md", "scenarios/*.md"], {
  cwd: ROOT,
  encoding: "utf8",
})
  .trim()
  .split("\n");

export const textOf = (page: string): string => readFileSync(join(ROOT, page), "utf8");

const BLOCK = /^(?:<!-- (file|update|extends|not a scenario)(?:: (\S+))? -->\n)?```(\w*)\n(.*?)^```$/gms;

/** A fenced block of a page. */
export interface Block {
  mark: string | undefined;
  /** The file that the mark names. */
  name: string;
  language: string;
  text: string;
  /** The position in the page's text. */
  index: number;
}

export function blocksOf(page: string): Block[] {
  return Array.from(
    textOf(page).matchAll(BLOCK),
    ({ 1: mark, 2: name = "", 3: language = "", 4: text = "", index }) => ({
      mark,
      name,
      language,
      text,
      index,
    }),
  );
}

/** The files that a reader has saved, by name, after reading a page up to the position `end`. */
export function filesOf(page: string, end = Number.POSITIVE_INFINITY): Record<string, string> {
  const files: Record<string, string> = {};
  for (const { mark, name, text } of blocksOf(page).filter(({ index }) => index <= end)) {
    if (mark === "file") files[name] = text;
    if (mark === "update") files[name] = stringify({ ...parse(files[name] ?? ""), ...parse(text) });
  }
  return files;
}

/** Saves the files that a reader has at a position of a page. Every page may use the README's files. */
export function saveFiles(page: string, end: number): void {
  for (const [name, text] of Object.entries({ ...filesOf("README.md"), ...filesOf(page, end) }))
    writeFileSync(name, text);
}

/** Does a job in a new working folder that has the examples, as a clone of the repository does. */
export async function inNewFolder<Result>(job: () => Result | Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-page-"));
  const before = process.cwd();
  process.chdir(folder);
  try {
    cpSync(join(ROOT, "scenarios"), "scenarios", { recursive: true });
    return await job();
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}
