import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { processTerminal } from "../../../src/cli/terminal/process-terminal.ts";
import { safeTerminal } from "../../../src/cli/terminal/terminal.ts";
import { fakeTerminal } from "../fake-terminal.ts";

/** A name that clears the screen, rings the bell, moves the cursor back, reverses the text and begins a new line. */
const NAME = "a\u001b[2J\u001b[31mb\u0007\b\r\u009b5m\u202ec\n::error::d";
const CONTROLS = /(?![\n\t])[\p{Cc}\p{Bidi_Control}]/u;

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-terminal-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function lab(name: string): string {
  const file = join(folder, name);
  writeFileSync(
    file,
    `version: 1
kind: lab
name: ${JSON.stringify(NAME)}
run: {requests: 200, replications: 2}
sources: [{id: a, arrivals: {poisson: 50/s}, path: [desk]}]
stations: [{id: desk, service: {exponential: 10ms}}]
budgets: [{id: slow, of: a, figure: response.mean, max: 1us}]
`,
  );
  return file;
}

async function printed(words: string[]) {
  const terminal = fakeTerminal({ isTerminal: true });
  await main(words, terminal);
  return terminal.printed;
}

test.each([
  ["validate"],
  ["run", "--quiet", "--no-report", "--out"],
  ["check", "--quiet", "--workers", "1"],
  ["compare", "--b", "run.requests=300", "--quiet", "--workers", "1"],
])("%s prints no control characters of a scenario's or a file's name", async (command = "", ...words) => {
  const out = words.at(-1) === "--out" ? [join(folder, "\u001b[31mout")] : [];
  const { stdout, stderr } = await printed([command, lab("a\u001b[31m\u202e.yaml"), ...words, ...out]);
  expect(stderr).toBe("");
  // Only the colours of verdicts are allowed.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences of terminals
  expect(stdout.replace(/\u001b\[3\dm((?:[✗?] )?[\w ]+)\u001b\[39m/g, "$1")).not.toMatch(CONTROLS);
  expect(stdout).toContain("c ::error::d");
});

test("an error message escapes the control characters in a file's name", async () => {
  const { stderr } = await printed(["report", "gone\u001b[2J\u0007"]);
  expect(stderr).toContain("gone\\u001b[2J\\u0007 cannot be read");
});

test("hongbao's own colours and progress line reach the terminal, and other control characters in the same text are escaped", async () => {
  const terminal = fakeTerminal({ isTerminal: true });
  const { stderr } = safeTerminal(terminal);
  const ours = "\r\u001b[2K\u001b[1;31m✗ fail\u001b[0m";
  await stderr.write(`${ours}\u001b[2J\r\n`, "painted");
  expect(terminal.printed.stderr).toBe(`${ours}\\u001b[2J\\u000d\n`);
});

/** Whether GitHub's runner takes a line for a command: actions/runner, ActionCommand.cs. */
const isCommand = (line: string) => line.trimStart().startsWith("::") || line.includes("##[");

test("No text can contain a command to the runner of a workflow, at any place in a line; JSON keeps its data.", async () => {
  const terminal = fakeTerminal();
  const { stdout } = safeTerminal(terminal);
  const texts = [
    "::error::a",
    " \t\u00a0::error::b",
    "\u200b:\u200d:error::c",
    "d ##[error]e",
    "#\u00ad#[error]f",
    "##vso[task]g",
  ];
  for (const kind of ["words", "painted", "data"] as const) await stdout.write(`${texts.join("\n")}\n`, kind);
  const { printed } = terminal;
  const seen = printed.stdout.replace(/\p{Default_Ignorable_Code_Point}/gu, "");
  expect(seen.split("\n").filter(isCommand)).toEqual([]);
  expect(seen).not.toContain("##vso[");
  const name = JSON.stringify({ name: "##[error]::h::" });
  await stdout.write(name, "data");
  expect(JSON.parse(printed.stdout.split("\n").at(-1) ?? "")).toEqual(JSON.parse(name));
  // Other text stays unchanged.
  await stdout.write("\nshop::pay #1 ##", "words");
  expect(printed.stdout).toMatch(/\nshop::pay #1 ##$/);
});

test("a terminal that does not know its width has 80 columns", () => {
  const before = process.stderr.columns;
  try {
    for (const [columns, expected] of [
      [0, 80],
      [120, 120],
    ] as const) {
      process.stderr.columns = columns;
      expect(processTerminal().stderr.columns).toBe(expected);
    }
  } finally {
    process.stderr.columns = before;
  }
});

test("JSON reaches a file or pipe unchanged; on a terminal its control characters are escaped, and it still holds the same data", async () => {
  const text = JSON.stringify({ name: NAME });
  const file = fakeTerminal();
  const screen = fakeTerminal({ isTerminal: true });
  for (const terminal of [file, screen]) await safeTerminal(terminal).stdout.write(text, "data");
  expect(file.printed.stdout).toBe(text);
  expect(screen.printed.stdout).not.toMatch(CONTROLS);
  expect(JSON.parse(screen.printed.stdout)).toEqual({ name: NAME });
});
