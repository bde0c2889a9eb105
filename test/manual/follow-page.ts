import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { maxIndex } from "d3-array";
import { expect } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { ROOT } from "../house/sources.ts";

// docs/CONTRIBUTING.md explains the notation of files, commands and outputs.
const FILE = /^<!-- file: (\S+) -->\n```\w*\n(.*?)^```$/gms;
const COMMAND =
  /^(?<notes>(?:<!-- .* -->\n)+\n)? {4}(?:npx --no-install )?hongbao (?<line>.*)\n(?:\n```(?<language>text)?\n(?<shown>[\s\S]*?)^```$)?/gm;

/** The files that a page tells its reader to save, by name. */
export function filesOf(page: string): Record<string, string> {
  const found = readFileSync(join(ROOT, page), "utf8").matchAll(FILE);
  return Object.fromEntries([...found].map(([, name = "", text = ""]) => [name, text]));
}

/**
 * Runs the commands of a page in a new folder, as a reader would, and returns the page with their outputs of today.
 *
 * @param files files that the reader has from other pages
 */
export async function followed(page: string, files: Record<string, string> = {}): Promise<string> {
  const text = readFileSync(join(ROOT, page), "utf8");
  const commands = [...text.matchAll(COMMAND)];
  expect(commands).not.toEqual([]);
  const folder = mkdtempSync(join(tmpdir(), "hongbao-page-"));
  const before = process.cwd();
  process.chdir(folder);
  try {
    cpSync(join(ROOT, "scenarios"), "scenarios", { recursive: true });
    for (const [name, content] of Object.entries({ ...files, ...filesOf(page) }))
      writeFileSync(name, content);
    const renewed: string[] = [];
    for (const command of commands) renewed.push(await withOutput(command));
    return text.replace(COMMAND, () => renewed.shift() ?? "");
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}

async function withOutput({ 0: whole, groups = {} }: RegExpExecArray): Promise<string> {
  const { notes = "", line = "", language, shown } = groups;
  const note = (name: string) => new RegExp(`<!-- ${name}: (.*) -->`).exec(notes)?.[1];
  const { code, stdout, stderr } = await outcomeOf(line);
  expect.soft(code, `exit code of hongbao ${line}\n${stdout}${stderr}`).toBe(Number(note("exit") ?? 0));
  if (shown === undefined) return whole;
  const lines = stdout.split("\n");
  const part = language === "text" ? linesUntil(note("until"), lines) : samePart(shown, lines);
  return `${whole.slice(0, -`${shown}\`\`\``.length)}${part.join("\n").trimEnd()}\n\`\`\``;
}

const outcomes = new Map<string, { code: number; stdout: string; stderr: string }>();

/** A command on a file of the gallery does the same on every page, so it is run once. */
async function outcomeOf(line: string) {
  const terminal = fakeTerminal();
  const outcome = outcomes.get(line) ?? { code: await main(wordsOf(line), terminal), ...terminal.printed };
  if (line.includes(" scenarios/")) outcomes.set(line, outcome);
  return outcome;
}

function linesUntil(beginning: string | undefined, lines: string[]): string[] {
  const end = lines.findIndex((line) => beginning !== undefined && line.startsWith(beginning));
  return end < 0 ? lines : lines.slice(0, end);
}

/** As many lines as are shown, from the line that is most similar to the first shown line. */
function samePart(shown: string, lines: string[]): string[] {
  const [first = "", ...others] = shown.trimEnd().split("\n");
  const words = new Set(first.split(/\s+/));
  const start = maxIndex(lines, (line) => line.split(/\s+/).filter((word) => words.has(word)).length);
  return lines.slice(start, start + 1 + others.length);
}

/** A command's words, as a shell splits them. */
export function wordsOf(line: string): string[] {
  return [...line.replace(/ +# .*/, "").matchAll(/'([^']*)'|(\S+)/g)].map(
    ([, quoted, plain = ""]) => quoted ?? plain,
  );
}
