import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeEngine } from "./fake-engine.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const out = mkdtempSync(join(tmpdir(), "hongbao-words-"));
afterAll(() => rmSync(out, { recursive: true, force: true }));

async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const loaded: string[] = [];
  const { load, ...engine } = fakeEngine();
  const code = await main(words, terminal, {
    ...engine,
    load: (input, overrides) => {
      loaded.push("file" in input ? input.file : input.name);
      return load(input, overrides);
    },
  });
  return { code, loaded, stderr: terminal.printed.stderr };
}

test("after -- a name that begins with dashes is a file, not an option", async () => {
  expect(await hongbao("run", "--out", out, "--quiet", "--", "--a.yaml")).toMatchObject({
    code: 0,
    loaded: ["./--a.yaml"],
  });
});

test.each([
  [["run", "a.yaml", "--json=yes"], "--json=yes: expected --json alone"],
  [["run", "a.yaml", "--file", "b.yaml"], "--file: it is not an option, expected: hongbao run <file>"],
  [["run", "a.yaml", "--", "b.yaml"], 'unexpected argument "b.yaml"'],
  [["baseline", "check", "a.yaml", "--baselin", "x"], "did you mean --baseline?"],
])("%j is refused before any file is read", async (words, message) => {
  expect(await hongbao(...words)).toMatchObject({
    code: 2,
    loaded: [],
    stderr: expect.stringContaining(message),
  });
});
