import { expect, test } from "vitest";
import { openStream } from "../../src/kernel/random.ts";
import { COMMANDS, interrupted, SHORT_COMMANDS } from "../cli/interrupted-command.ts";

const TIMES = 10;

test.each([
  ...SHORT_COMMANDS.map((words) => [words.join(" "), words, 1200] as const),
  ...COMMANDS.map((words) => [words.join(" "), words, 4000] as const),
])("Ctrl-C at any moment is no bug, and leaves each scenario whole: %s", async (name, words, lastMs) => {
  const random = openStream("interrupts", name);
  const codes: (number | null)[] = [];
  for (let i = 0; i < TIMES; i++) {
    const { code, stderr, isWhole } = await interrupted(words, 100 + lastMs * random.uniform());
    expect([stderr, isWhole]).toEqual([expect.not.stringContaining("bug in hongbao"), true]);
    codes.push(code);
  }
  process.stdout.write(`${name}: exit codes ${codes.join(", ")}\n`);
  // Before the program listens, the signal itself ends the process.
  for (const code of codes) expect([0, 1, 2, 3, 130, null]).toContain(code);
});
