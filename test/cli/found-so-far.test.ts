import { expect, test } from "vitest";
import { FoundSoFar } from "../../src/cli/found-so-far.ts";
import { fakeTerminal } from "./fake-terminal.ts";

test("a long search tells its latest finding every ten seconds, and once more when it is interrupted", async () => {
  const terminal = fakeTerminal();
  const found = new FoundSoFar(terminal, () => {});
  found.tell("one");
  expect(terminal.printed.stderr).toBe("");
  terminal.nowMs = 10_000;
  found.tell("two");
  terminal.nowMs = 15_000;
  found.tell("three");
  expect(terminal.printed.stderr).toBe("So far: two\n");
  await found.print();
  await found.print();
  expect(terminal.printed.stderr).toBe("So far: two\nSo far: three\n");
});

test("with --quiet, a search tells its finding only when it is interrupted", async () => {
  const terminal = fakeTerminal();
  const found = new FoundSoFar(terminal, undefined);
  terminal.nowMs = 60_000;
  found.tell("one");
  expect(terminal.printed.stderr).toBe("");
  await found.print();
  expect(terminal.printed.stderr).toBe("So far: one\n");
});

test("a final finding is printed at once", () => {
  const terminal = fakeTerminal();
  new FoundSoFar(terminal, () => {}).tell("one", true);
  expect(terminal.printed.stderr).toBe("So far: one\n");
});
