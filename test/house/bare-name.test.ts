import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./sources.ts";

/**
 * Commands that would fetch whatever anybody has published as hongbao: `hongbao@VERSION` anywhere, the name alone as what is
 * to be installed, and a runner of packages that is not told to install nothing.
 */
const BY_NAME = [
  /(?<![\w/@.-])hongbao@/,
  /\b(?:npm|pnpm|yarn|bun) (?:i|install|add|exec|x|dlx)\b[^\n&|;]*?[ "'=]hongbao(?=["'`\s,;.)]|$)/,
  /\b(?:npx|pnpx|bunx)\b(?! --no-install)[^\n]*?[ "'=]hongbao\b(?![-./])/,
];

function installsByName(line: string): boolean {
  return BY_NAME.some((pattern) => pattern.test(line));
}

test("No file installs hongbao by its bare name, which anybody can take on the npm registry.", () => {
  const files = execFileSync("git", ["ls-files", "-z"], { cwd: ROOT, encoding: "utf8" }).split("\0");
  const found = files
    .filter((path) => /^(?:\.ci|bin|scenarios|src)\/|^[^/]+$/.test(path) || path.endsWith(".md"))
    .flatMap((path) =>
      readFileSync(join(ROOT, path), "utf8")
        .split("\n")
        .flatMap((line, i) => (installsByName(line) ? [`${path}:${i + 1}: ${line.trim()}`] : [])),
    );
  expect(found).toEqual([]);
});

test.each([
  "HONGBAO: hongbao@0.1.0",
  "npm install --save-dev hongbao",
  "run: npx hongbao check a.yaml",
  "npx --yes hongbao",
  "`npx -p hongbao hongbao`",
  "npm exec hongbao -- run a.yaml",
])("It would be found: %s", (line) => expect(installsByName(line)).toBe(true));

test.each([
  "npm ci && npx --no-install hongbao check a.yaml",
  "npm install --save-dev ./hongbao-*.tgz",
  "npm install git+ssh://git@git.example/hongbao.git",
  "npm install bullmq@6 ioredis@6",
])("It is no such command: %s", (line) => expect(installsByName(line)).toBe(false));
