import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { sampleResult } from "../result/sample-result.ts";
import { fakeEngine } from "./fake-engine.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let out = "";
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), "hongbao-advise-"));
});
afterEach(() => rmSync(out, { recursive: true, force: true }));

test("--advise prints the changes that would have met the goals, and stores them in result.json", async () => {
  const terminal = fakeTerminal();
  const sample = sampleResult();
  const missing = { ...sample, goals: sample.goals?.map((goal) => ({ ...goal, isKept: false })) ?? [] };
  const words = ["run", "a.yaml", "--advise", "--out", out];
  expect(await main(words, terminal, fakeEngine({}, missing))).toBe(0);
  expect(terminal.printed.stdout).toContain("720 access servers instead of 638");
  const result = decodeResult(readFileSync(join(out, "result.json"), "utf8"));
  expect(result.cures).toMatchObject([{ more: [{ from: 638, to: 720 }] }]);
  // This command repeats the run with the same result.
  expect(result.command).toContain("--advise");
});
