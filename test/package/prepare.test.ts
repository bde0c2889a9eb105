import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { IS_UNIX } from "../platform.ts";

const { scripts } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
  scripts: { prepare: string };
};

/** The steps that `prepare` runs for a command of npm, in a checkout with these folders. */
function prepare(command: string, ...folders: string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), "hongbao-prepare-"));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  if (folders.includes("src")) {
    mkdirSync(join(cwd, "src/build"));
    writeFileSync(join(cwd, "package.json"), '{"type": "module"}');
    cpSync(new URL("../../src/build/prepare.js", import.meta.url), join(cwd, "src/build/prepare.js"));
    for (const step of ["build", "declarations"])
      writeFileSync(join(cwd, `src/build/${step}.js`), `console.log("${step}");`);
  }
  const env = { ...process.env, npm_command: command };
  const { status, stdout, stderr } = spawnSync("bash", ["-c", scripts.prepare], {
    cwd,
    env,
    encoding: "utf8",
  });
  rmSync(cwd, { recursive: true });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout.trim();
}

test.runIf(IS_UNIX)(
  "npm builds hongbao in a checkout without a build, with declarations when it installs from a git address.",
  () => {
    expect(prepare("install", "src", "node_modules/typescript")).toBe("build\ndeclarations");
    expect(prepare("ci", "src", "node_modules/typescript")).toBe("build");
  },
);

test.runIf(IS_UNIX)(
  "`npm ci` builds nothing where there is a build, or where sources or the compiler are missing.",
  () => {
    expect(prepare("ci", "src", "node_modules/typescript", "dist")).toBe("");
    expect(prepare("ci", "src", "node_modules/yaml")).toBe("");
    expect(prepare("ci", "node_modules/typescript")).toBe("");
  },
);
