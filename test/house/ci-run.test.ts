import { spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { IS_UNIX } from "../platform.ts";
import { ROOT } from "./sources.ts";

let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-ci-"));
  for (const name of ["chromium-headless-shell", "redis-server", "promtool"]) command(name, "");
  command("fc-list", "echo a font");
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const GOOD = summary("\u001b[2m      Tests \u001b[22m \u001b[32m49 passed\u001b[39m (49)");
const BAD = `${summary("      Tests  2 failed | 47 passed | 1 skipped (50)")}; exit 1`;

const cases: [rule: string, quick: string, long: string, line: string, code: number][] = [
  ["all passed", GOOD, summary("      Tests  3 passed (3)"), "52 passed, 0 failed", 0],
  ["some quick tests failed", BAD, GOOD, "96 passed, 2 failed", 1],
  ["tests of both tiers failed", BAD, BAD, "94 passed, 4 failed", 1],
  ["the build broke before any test", "echo 'error TS2307'; exit 2", "exit 1", "0 passed, 2 failed", 1],
  ["a test file could not be loaded", `${GOOD}; exit 1`, GOOD, "98 passed, 1 failed", 1],
  ["the long tier lacks a program", GOOD, "exit 1", "49 passed, 1 failed", 1],
  ["a tier ran no test at all", GOOD, "echo done", "49 passed, 1 failed", 1],
  ["a failure that left no exit code", GOOD, summary("      Tests  1 failed (1)"), "49 passed, 1 failed", 1],
];

for (const [rule, quick, long, line, code] of cases)
  test.runIf(IS_UNIX)(`.ci/run ends with the counts and an honest exit code: ${rule}`, () => {
    command("npm", `case "$*" in cit) ${quick};; "run test:long") ${long};; esac`);
    expect(ciRun()).toEqual({ line, code });
  });

test.runIf(IS_UNIX).each([
  ["quick", "49 passed, 0 failed", 0],
  ["2/6", "47 passed, 2 failed", 1],
  ["quik", "0 passed, 1 failed", 1],
])(".ci/run %s runs no other part", (part, line, code) => {
  command("npm", `case "$*" in cit) ${GOOD};; "run test:long -- --shard 2/6") ${BAD};; esac`);
  expect(ciRun(part)).toEqual({ line, code });
});

function ciRun(...words: string[]) {
  const { stdout, status } = spawnSync(join(ROOT, ".ci/run"), words, {
    encoding: "utf8",
    env: { ...process.env, PATH: `${folder}:${process.env.PATH}` },
  });
  return { line: stdout.trimEnd().split("\n").at(-1), code: status };
}

function summary(line: string): string {
  return `printf '%s\\n' ' Test Files  1 passed (1)' '${line}' '   Duration  1.19s'`;
}

function command(name: string, script: string): void {
  const file = join(folder, name);
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
}
