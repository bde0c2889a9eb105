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

/** Checks a small token bucket at 1/10, where hardly any tokens are left. */
async function checked(rate: number) {
  const file = join(folder, `bucket-${rate}.yaml`);
  writeFileSync(
    file,
    `version: 1
name: A small bucket
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10s}
traffic: {ask: {background: [{from: 0s, to: 1min, rate: 250/s}]}}
requests: {ask: {does: [logic: 1ms]}}
sets: {logic: {overload: {kind: tokenBucket, rate: ${rate}/s, burst: 14}}}
budgets: [{id: answered, figure: availability, min: 99%}]
`,
  );
  const terminal = fakeTerminal();
  const code = await main(["check", file, "--scale", "1/10", "--workers", "1", "--quiet"], terminal);
  return { code, answer: terminal.printed.stdout.replace(/\n +/g, " ") };
}

test("At a scale that is too coarse, a budget fails only if a run at the deciding scale misses it, too.", async () => {
  const enough = await checked(300);
  expect(enough.code).toBe(3);
  expect(enough.answer).toMatch(
    /undecided .*“answered”.* is [67]\d(\.\d)? %; it must be at least 99 %.* 1\/1 gives (99\.\d+|100) %/,
  );
  const few = await checked(200);
  expect(few.code).toBe(1);
  expect(few.answer).toMatch(/1 of 1 budget missed/);
});
