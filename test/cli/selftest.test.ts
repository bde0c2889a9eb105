import { expect, test } from "vitest";
import { deliverSelftest, selftestCases } from "../../src/cli/commands/selftest.ts";
import type { LabResult } from "../../src/result/lab/lab-result.ts";
import { labTwin } from "../../src/run/lab/lab-run.ts";
import { fakeTerminal } from "./fake-terminal.ts";

type Verdict = LabResult["exact"][number]["verdict"];

async function selftest(verdict: Verdict) {
  const estimate = { estimate: 4, standardError: 0.1, low: 3.8, high: 4.2, n: 50 };
  const bounds = { low: 3.6, high: 4.4 };
  const exact = [{ of: "desk", figure: "queue", exact: 4, tolerance: 0.01, estimate, bounds, verdict }];
  const result = { scenario: { name: "sample" }, exact } as unknown as LabResult;
  const terminal = fakeTerminal();
  return { code: await deliverSelftest([result, result], terminal), text: terminal.printed.stdout };
}

test.each<[Verdict, number]>([
  ["holds", 0],
  ["undecided", 3],
  ["fails", 4],
])("if the verdict on all its cases is %s, selftest exits with %d", async (verdict, code) => {
  const output = await selftest(verdict);
  expect(output.code).toBe(code);
  expect(output.text).toMatch(/^case +metric +exact +estimate +99.99 % confidence interval +verdict\n/);
  expect(output.text).toMatch(/^sample +desk: mean number waiting +4 +4 +3.6 .. 4.4 /m);
});

test("selftest runs at least 16 cases, each 20 times shorter than with --full", () => {
  const full = selftestCases(true);
  expect(full.length).toBeGreaterThanOrEqual(16);
  expect(selftestCases(false)).toEqual(full.map((lab) => labTwin(lab, 20)));
});
