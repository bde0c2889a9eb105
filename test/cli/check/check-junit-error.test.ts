import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const GREEN = '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites><testcase name="old"/></testsuites>\n';

let folder = "";
const path = (name: string) => join(folder, name);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-junit-"));
  writeFileSync(path("bad.yaml"), "version: 1\nname: bad\n<typo>: 1\n");
});
afterEach(() => rmSync(folder, { recursive: true }));

const check = (...options: string[]) => main(["check", path("bad.yaml"), ...options], fakeTerminal());

test.each([
  ["an invalid scenario", [], "&lt;typo&gt;"],
  ["a wrong value of an option", ["--seeds", "many"], "--seeds"],
  ["an unknown option", ["--sedes", "5"], "sedes"],
])("%s replaces the previous JUnit file with one error case", async (_, options, cause) => {
  for (const junit of [["--junit", path("check.xml")], [`--junit=${path("check.xml")}`]]) {
    writeFileSync(path("check.xml"), GREEN);
    expect(await check(...options, ...junit)).toBe(2);
    const text = readFileSync(path("check.xml"), "utf8");
    expect(text.match(/<(testcase|error)\b/g)).toEqual(["<testcase", "<error"]);
    expect(text).toContain(cause);
  }
});

test("the JUnit file with the error is also written if there was none", async () => {
  await check("--junit", path("new/check.xml"));
  expect(readFileSync(path("new/check.xml"), "utf8")).toContain('errors="1"');
});

test("an error overwrites no other kind of file, and creates none with a scenario's name", async () => {
  writeFileSync(path("traffic.csv"), "time,rate\n");
  expect([await check("--junit", path("traffic.csv")), await check("--junit", path("a.yaml"))]).toEqual([
    2, 2,
  ]);
  expect([readFileSync(path("traffic.csv"), "utf8"), existsSync(path("a.yaml"))]).toEqual([
    "time,rate\n",
    false,
  ]);
});
