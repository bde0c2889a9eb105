import { maxIndex } from "d3-array";
import { expect } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { inNewFolder, saveFiles, textOf } from "./pages.ts";

// docs/CONTRIBUTING.md explains the notation of commands and outputs.
const COMMAND =
  /^(?<notes>(?:<!-- .* -->\n)+\n)? {4}(?:npx --no-install )?hongbao (?<line>.*)\n(?:\n```(?<language>text)?\n(?<shown>[\s\S]*?)^```$)?/gm;

export const commandsOn = (page: string): RegExpExecArray[] => [...textOf(page).matchAll(COMMAND)];

/** Runs the commands of a page in a new folder, as a reader would, and returns the page with their outputs of today. */
export function followed(page: string): Promise<string> {
  return inNewFolder(async () => {
    const regenerated: string[] = [];
    for (const command of commandsOn(page)) {
      saveFiles(page, command.index);
      regenerated.push(await withOutput(command));
    }
    return textOf(page).replace(COMMAND, () => regenerated.shift() ?? "");
  });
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

/** A command on an example does the same on every page, so it is run once. */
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
