import { expect, test } from "vitest";
import type { LoadedLab } from "../../src/cli/engine.ts";
import { main } from "../../src/cli/main.ts";
import type { LabResult } from "../../src/result/lab/lab-result.ts";
import { fakeEngine } from "./fake-engine.ts";
import { fakeTerminal } from "./fake-terminal.ts";

type Verdict = LabResult["exact"][number]["verdict"];

async function selftest(verdict: Verdict, ...words: string[]) {
  const shorter: (number | undefined)[] = [];
  const estimate = { estimate: 4, standardError: 0.1, low: 3.8, high: 4.2, n: 50 };
  const bounds = { low: 3.6, high: 4.4 };
  const exact = [{ of: "desk", figure: "queue", exact: 4, tolerance: 0.01, estimate, bounds, verdict }];
  const lab: LoadedLab = {
    kind: "lab",
    name: "sample",
    seed: "own",
    overloads: [],
    knownFigures: 1,
    run: async (options) => {
      shorter.push(options.shorter);
      return { scenario: { name: "sample" }, exact } as unknown as LabResult;
    },
  };
  const terminal = fakeTerminal();
  const code = await main(["selftest", "--quiet", ...words], terminal, {
    ...fakeEngine(),
    load: async () => lab,
  });
  return { code, shorter, text: terminal.printed.stdout };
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

test("selftest runs at least 16 cases, each 20 times shorter than with --full", async () => {
  const short = await selftest("holds");
  expect(new Set(short.shorter)).toEqual(new Set([20]));
  expect(short.shorter.length).toBeGreaterThanOrEqual(16);
  expect(new Set((await selftest("holds", "--full")).shorter)).toEqual(new Set([1]));
});
