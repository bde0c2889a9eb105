import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { needsBundles } from "../needs-bundles.ts";
import { findProgram, missingPrograms } from "../programs.ts";
import { LONG_TIER } from "../tiers.ts";
import { occurrences, ROOT, sources } from "./sources.ts";

const files = sources("test").filter(({ path }) => path.endsWith(".test.ts"));
const patterns = LONG_TIER.map((entry) => new RegExp(`^${entry.replaceAll("*", "[^/]*")}$`));

test("every entry of test/tiers.ts names a file", () => {
  expect(LONG_TIER.filter((_, i) => !files.some(({ path }) => patterns[i]?.test(path)))).toEqual([]);
});

test("files that import Chromium, Redis or promtool are listed in test/tiers.ts", () => {
  const quick = files.filter(({ path }) => !patterns.some((pattern) => pattern.test(path)));
  expect(occurrences(quick, /\/(?:chromium|redis-server|promtool)\.ts"/)).toEqual([]);
});

test.each([
  ["model/lines/route", false],
  ["system/laws/bank", false],
  ["cli/bin", true],
  ["report/large", true],
  ["analysis/execute/build-version", true],
  ["web/editor/page", true],
])("bundles are built only for tests that can reach one: %s", (name, isNeeded) => {
  expect(needsBundles([join(ROOT, `test/${name}.test.ts`)])).toBe(isNeeded);
});

function folderWith(...programs: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), "my programs "));
  for (const file of programs.map((name) => join(folder, name))) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, "", { mode: 0o755 });
  }
  return folder;
}

test("each missing program is named, with a way to install it", () => {
  const folders = [
    folderWith("promtool/a-file"),
    folderWith("Google Chrome.app/Contents/MacOS/Google Chrome"),
  ];
  expect(missingPrograms({ folders })).toEqual([
    expect.stringContaining("apt install redis-server"),
    expect.stringContaining("apt install promtool"),
  ]);
  expect(missingPrograms({ folders: [...folders, folderWith("promtool.exe", "redis-server")] })).toEqual([]);
});

test("no other browser takes the place of the one that CHROMIUM names", () => {
  const folder = folderWith("chromium", "mine");
  const found = (name: string) =>
    findProgram("chromium", { folders: [folder], chromium: join(folder, name) });
  expect(found("mine")).toBe(join(folder, "mine"));
  expect(found("misspelt")).toBeUndefined();
});
