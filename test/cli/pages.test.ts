import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { ownTemplate } from "../../src/scenario/template.ts";
import { ROOT } from "../house/sources.ts";
import { fakeTerminal } from "./fake-terminal.ts";

// The output that a page shows under a command is part of the command's current output. To update it, and then read it:
//   npm run unit -- test/cli/pages.test.ts --update

const [shop = ""] = blocksOf("README.md", "yaml");

test("the README shows what its first scenario prints", () =>
  expectToday("README.md", { "shop.yaml": shop }));

test("the page of traces shows one of that scenario's requests", () =>
  expectToday("docs/how-to/traces.md", { "shop.yaml": shop }));

test("the page of labs shows what its first lab prints", () => {
  const [lab = ""] = blocksOf("docs/reference/labs.md", "yaml");
  return expectToday("docs/reference/labs.md", { "lab.yaml": lab });
});

test("the commands on the page about a dashboard print the shown output", async () => {
  const page = "docs/tutorials/own-system.md";
  const [traffic = "", latency = "", cpu = ""] = blocksOf(page, "").filter((text) =>
    text.startsWith("Time,"),
  );
  const [changes = ""] = blocksOf(page, "yaml");
  const own = ownTemplate()
    .replace(/^run:.*\n/m, () => changes.slice(0, changes.indexOf("traffic:")))
    .replace(/^traffic:.*\n(?: {2}.*\n)+/m, () => changes.slice(changes.indexOf("traffic:")))
    .replace(/^faults:.*\n(?: {2}.*\n)+/m, "");
  const files = { "shop.yaml": own, "traffic.csv": traffic, "latency.csv": latency, "cpu.csv": cpu };
  await expectToday(page, files);
  // A minute each.
  const rows = traffic.trim().split("\n").slice(1);
  const total = rows.reduce((sum, row) => sum + 60 * Number(row.split(",")[1]), 0);
  const note = `browse: ${(total / 1000).toFixed(1)} k requests measured, at most 302/s from 10:02:00 on`;
  expect(readFileSync(join(ROOT, page), "utf8")).toContain(note);
});

function blocksOf(page: string, language: string): string[] {
  const blocks = readFileSync(join(ROOT, page), "utf8").matchAll(/^```(\w*)\n(.*?)^```$/gms);
  return [...blocks].flatMap(([, of, text = ""]) => (of === language ? [text] : []));
}

/** Commands on a page, with the output shown below them. `ask` is left out, because it takes a minute. */
function shownOn(page: string): { command: string; lines: string }[] {
  const text = readFileSync(join(ROOT, page), "utf8");
  const shown = text.matchAll(/^ {4}(?:npx --no-install )?hongbao ((?!ask)[^\n]*)\n\n```\n(.*?)^```$/gms);
  return [...shown].map(([, command = "", lines = ""]) => ({ command, lines }));
}

async function expectToday(page: string, files: Record<string, string>): Promise<void> {
  const shown = shownOn(page);
  expect(shown).not.toEqual([]);
  const printed = await outputs(
    files,
    shown.map(({ command }) => command),
  );
  const today = shown.reduce(
    (text, { lines }, i) => text.replace(lines, () => samePart(lines, printed[i] ?? "")),
    readFileSync(join(ROOT, page), "utf8"),
  );
  await expect(today).toMatchFileSnapshot(join(ROOT, page));
}

/** The part of an output that corresponds to the shown lines: it begins at the line most similar to the first shown line. */
function samePart(shown: string, output: string): string {
  const [first = "", ...others] = shown.trimEnd().split("\n");
  const lines = output.split("\n");
  const words = new Set(first.split(/\s+/));
  const alike = lines.map((line) => line.split(/\s+/).filter((word) => words.has(word)).length);
  const start = alike.indexOf(Math.max(...alike));
  return `${lines.slice(start, start + 1 + others.length).join("\n")}\n`;
}

/** What commands print in a folder with these files. */
async function outputs(files: Record<string, string>, commands: readonly string[]): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-page-"));
  const before = process.cwd();
  process.chdir(folder);
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(name, text);
    const printed: string[] = [];
    for (const command of commands) {
      const terminal = fakeTerminal();
      await main(wordsOf(command), terminal);
      printed.push(terminal.printed.stdout);
    }
    return printed;
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}

/** A command's words, as a shell splits them. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain = ""]) => quoted ?? plain);
}
