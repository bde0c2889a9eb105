import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { encodeResult } from "../../src/result/encode.ts";
import type { Result } from "../../src/result/result.ts";
import { sampleResult } from "../result/sample-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-results-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(words, terminal);
  return { code, ...terminal.printed };
}

function result(name: string, changes: Partial<Result> = {}): string {
  mkdirSync(join(folder, name));
  const file = join(folder, name, "result.json");
  writeFileSync(file, encodeResult(sampleResult(changes)));
  return file;
}

/** Runs a lab, and returns the folder of its result. */
async function lab(name: string, ...words: string[]): Promise<string> {
  const file = join(folder, "lab.yaml");
  writeFileSync(
    file,
    `version: 1
kind: lab
name: a desk
run: {requests: 1k, warmup: 100, replications: 2, seed: desk}
sources: [{id: users, arrivals: {poisson: 0.5/s}, path: [desk]}]
stations: [{id: desk, service: {exponential: 1s}}]
`,
  );
  const out = join(folder, name);
  expect((await hongbao("run", file, "--out", out, "--quiet", ...words)).code).toBe(0);
  return out;
}

test("results diff exits with 0 if two results are equal; otherwise it exits with 1 and prints the difference", async () => {
  const a = result("a");
  const b = result("b");
  const c = result("c", { seed: "other", events: 5 });
  expect(await hongbao("results", "diff", a, join(b, ".."))).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Identical: all \d+ values match\.\n$/),
    stderr: "",
  });
  const { code, stdout } = await hongbao("results", "diff", a, c);
  expect(code).toBe(1);
  expect(stdout).toContain("  seed: s in A, other in B\n");
  expect(stdout).toContain("  events\n  A: 1234\n  B: 5\n");
});

test("results diff --json prints the differences as JSON", async () => {
  const { stdout } = await hongbao("results", "diff", result("a"), result("b", { events: 5 }), "--json");
  expect(JSON.parse(stdout)).toMatchObject({ equal: false, differing: 1, first: { path: "events", b: "5" } });
});

test("results diff compares two results of labs, but refuses one of a lab with one of an architecture", async () => {
  const a = await lab("a");
  const again = await lab("again");
  const b = await lab("b", "--set", "stations.desk.servers=2");
  expect((await hongbao("results", "diff", a, again)).code).toBe(0);
  const { code, stdout } = await hongbao("results", "diff", a, b);
  expect(code).toBe(1);
  expect(stdout).toContain("stations.desk.servers: 1 -> 2");
  const mixed = await hongbao("results", "diff", a, result("c"));
  expect(mixed.code).toBe(2);
  expect(mixed.stderr).toContain("of a scenario of kind lab");
});

test.each([
  [["diff", "A"], "another file is missing"],
  [["diff", "A", "gone.json"], "gone.json cannot be read: there is no such file"],
  [["diff", "A", "FOLDER"], "result.json cannot be read"],
  [["diff", "A", "TEXT"], "is not JSON"],
  [["dif", "A", "A"], 'results: "dif" is unknown, expected diff'],
])("%j is an input error", async (words, message) => {
  const text = join(folder, "text.json");
  writeFileSync(text, "hello");
  mkdirSync(join(folder, "empty"));
  const names: Record<string, string> = { A: result("a"), FOLDER: join(folder, "empty"), TEXT: text };
  const { code, stdout, stderr } = await hongbao("results", ...words.map((word) => names[word] ?? word));
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  expect(stderr).toMatch(new RegExp(message));
});
