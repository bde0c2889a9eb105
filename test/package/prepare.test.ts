import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { IS_UNIX } from "../platform.ts";

const { scripts } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
  scripts: { prepare: string };
};

/** What `prepare` asks of npm in a folder that has these. */
function prepare(...folders: string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), "hongbao-prepare-"));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  const script = `npm() { echo "npm $*"; }\n${scripts.prepare}`;
  const { status, stdout, stderr } = spawnSync("bash", ["-c", script], { cwd, encoding: "utf8" });
  rmSync(cwd, { recursive: true });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout.trim();
}

test.runIf(IS_UNIX)(
  "npm builds hongbao when it installs it from a git address, and in a checkout without a build.",
  () => {
    expect(prepare("src", "node_modules/typescript")).toBe("npm run build");
  },
);

test.runIf(IS_UNIX)(
  "`npm ci` builds nothing where there is a build, or where sources or the compiler are missing.",
  () => {
    expect(prepare("src", "node_modules/typescript", "dist")).toBe("");
    expect(prepare("src", "node_modules/yaml")).toBe("");
    expect(prepare("node_modules/typescript")).toBe("");
  },
);
