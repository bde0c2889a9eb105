import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-coarse-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Checks six servers with few threads at 1/10, where hardly any threads are left. */
async function checked(threads: number) {
  const file = join(folder, `pool-${threads}.yaml`);
  writeFileSync(
    file,
    `version: 1
name: A small pool
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10s}
traffic: {ask: {background: [{from: 0s, to: 1min, rate: 250/s}]}}
requests: {ask: {does: [call: web]}}
services: {web: {servers: 6, threads: ${threads}, queue: 0, does: [wait: 50ms]}}
budgets: [{id: answered, figure: availability, min: 99%}]
`,
  );
  const terminal = fakeTerminal();
  const code = await main(["check", file, "--scale", "1/10", "--workers", "1", "--quiet"], terminal);
  return { code, answer: terminal.printed.stdout.replace(/\n +/g, " ") };
}

test("At a scale that is too coarse, a budget fails only if a run at the deciding scale misses it, too.", async () => {
  const enough = await checked(4);
  expect(enough.code).toBe(3);
  expect(enough.answer).toMatch(
    /undecided .*“answered”.* is [89]\d(\.\d)? %; it must be at least 99 %.* 1\/1 gives 99\.\d+ %/,
  );
  const few = await checked(2);
  expect(few.code).toBe(1);
  expect(few.answer).toMatch(/1 of 1 budget missed/);
});
