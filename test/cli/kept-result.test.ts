import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { inSmallProject } from "./small-project.ts";

inSmallProject();

let out = "";
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), "hongbao-kept-"));
});
afterEach(() => rmSync(out, { recursive: true, force: true }));

/** A run whose report is drawn by `draw`. */
async function drawn(draw: (interrupt: () => void) => string) {
  const terminal = fakeTerminal();
  const backend = { renderReport: async () => draw(terminal.interrupt) };
  const code = await main(["run", "shop.yaml", "--no-why", "--out", out], terminal, backend);
  return { code, ...terminal.printed, files: readdirSync(out) };
}

test("a report that cannot be drawn is a bug in hongbao, and the result is kept", async () => {
  const { code, stderr, files } = await drawn(() => {
    throw new Error("no such chart");
  });
  expect(code).toBe(4);
  expect(stderr).toContain("no such chart");
  expect(files).toEqual(["result.json"]);
});

test("if a table cannot be replaced, the error names it, and the result is kept", async () => {
  mkdirSync(join(out, "latency.csv"));
  const { code, stderr, files } = await drawn(() => "<!doctype html>");
  expect([code, files.sort()]).toEqual([2, ["latency.csv", "result.json"]]);
  expect(stderr).toContain(join(out, "latency.csv"));
});

test("Ctrl-C is ignored once the simulation has ended and its files are being written", async () => {
  const { code, files } = await drawn((interrupt) => {
    interrupt();
    return "<!doctype html>";
  });
  expect(code).toBe(0);
  expect(files).toContain("report.html");
});
