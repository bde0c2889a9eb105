import { execSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";

const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  scripts: { prepare: string };
};

/** Stands in for the real bundler, which needs the whole program. */
const BUNDLER = `import { cpSync, mkdirSync } from "node:fs";
export function bundle() {
  cpSync("dist/result", "dist/bundle", { recursive: true });
  mkdirSync("dist/browser", { recursive: true });
  console.log("bundles");
}`;

/** A clone with the real build scripts and a tiny program. */
let clone = "";

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), "hongbao-prepare-"));
  for (const path of ["src/build", "src/result/engine-version.ts"])
    cpSync(join(ROOT, path), join(clone, path), { recursive: true });
  symlinkSync(join(ROOT, "node_modules"), join(clone, "node_modules"), "junction");
  write("src/build/bundle.ts", BUNDLER);
  write("src/build/declarations.ts", 'console.log("declarations");');
  checkOut("1.0.0", "old");
});

/** Files get an old time, as they do when an archive is unpacked. */
function write(path: string, text: string): void {
  const file = join(clone, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  utimesSync(file, 1e9, 1e9);
}

function checkOut(version: string, word: string): void {
  write("package.json", JSON.stringify({ ...manifest, version }));
  write(
    "src/result/main.ts",
    `import { engineVersion } from "./engine-version.ts"; console.log(engineVersion(), "${word}");`,
  );
}

const outputOf = (command: string, env = process.env) =>
  execSync(command, { cwd: clone, env, encoding: "utf8", stdio: "pipe" }).trim();
const prepare = (command = "ci") =>
  outputOf(manifest.scripts.prepare, { ...process.env, npm_command: command });
const build = () => outputOf("node src/build/build.ts");
const run = () => outputOf("node dist/bundle/main.js");

test("an updated clone runs the old code under the old version until `npm ci`, and then the new code", () => {
  prepare();
  checkOut("1.0.1", "new");
  expect(run()).toBe("1.0.0 old");
  prepare();
  expect(run()).toBe("1.0.1 new");
});

test("bundles are rebuilt after a unit test has compiled the changed source", () => {
  build();
  checkOut("1.0.0", "new");
  outputOf(`node -e "import('./src/build/compile.ts').then(({ compile }) => compile())"`);
  build();
  expect(run()).toBe("1.0.0 new");
});

test("a changed style or a deleted source causes a build, and an unchanged clone does not", () => {
  build();
  expect(build()).toBe("");
  write("src/report/page.css", "a {}");
  expect(build()).toBe("bundles");
  rmSync(join(clone, "src/result/main.ts"));
  expect(build()).toBe("bundles");
  expect(existsSync(join(clone, "dist/result/main.js"))).toBe(false);
});

test("modules that another version has written are replaced or removed", () => {
  build();
  write("dist/result/main.js", 'console.log("other");');
  write("dist/result/main.browser.js", "");
  prepare();
  expect(run()).toBe("1.0.0 old");
  expect(existsSync(join(clone, "dist/result/main.browser.js"))).toBe(false);
});

test("the build writes no compiled copy of itself", () => {
  build();
  expect(existsSync(join(clone, "dist/build"))).toBe(false);
});

test("`npm ci` bundles the installed packages, even if no source has changed", () => {
  build();
  expect(prepare()).toBe("bundles");
});

test("an up-to-date build needs no compiler, and ignores the hidden files of editors", () => {
  build();
  rmSync(join(clone, "node_modules"), { recursive: true });
  write("src/result/.#main.ts", "const = 1");
  expect(build()).toBe("");
});

test("`npx` waits for a build only if there is none", () => {
  expect(prepare("exec")).toBe("bundles");
  checkOut("1.0.1", "new");
  expect(prepare("exec")).toBe("");
});

test("a failed build does not count as up to date", () => {
  prepare();
  write("src/result/main.ts", "const = 1");
  expect(build).toThrow();
  expect(build).toThrow();
});

test("an install from a git address writes the declarations, too", () => {
  expect(prepare("install")).toBe("bundles\ndeclarations");
});

test.each(["src", "node_modules"])("`npm ci` builds nothing without %s", (folder) => {
  rmSync(join(clone, folder), { recursive: true });
  expect(prepare()).toBe("");
});
