import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "hongbao-install-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }), 600_000);

/** Without what the npm that runs this hands down to its children. */
const ENVIRONMENT = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/.test(name)));

/** Makes what is to be installed, of the last commit, and says its address. */
const ways: Record<string, () => string> = {
  "a git address": () => {
    const clone = join(folder, "clone");
    command(folder, "git", "clone", "--quiet", ROOT, clone);
    return `git+file://${clone}`;
  },
  "its tarball": () => {
    const clone = join(folder, "packed");
    command(folder, "git", "clone", "--quiet", ROOT, clone);
    command(clone, "npm", "ci", "--no-audit", "--no-fund");
    command(clone, "npm", "pack");
    return join(clone, readdirSync(clone).find((name) => name.endsWith(".tgz")) ?? "");
  },
};

const results = new Map<string, string>();

for (const [way, make] of Object.entries(ways))
  test(`Installed in an empty folder from ${way}, hongbao runs a scenario of its gallery.`, () => {
    const empty = join(folder, `in-${results.size}`);
    const address = make();
    mkdirSync(empty);
    command(empty, "npm", "install", "--no-audit", "--no-fund", "--allow-git=root", address);
    const file = "node_modules/hongbao/scenarios/line-cut.yaml";
    const words = ["--no-install", "hongbao", "run", file, "--scale", "1/3190", "--quiet"];
    const { status, stderr } = spawnSync("npx", words, { cwd: empty, encoding: "utf8", env: ENVIRONMENT });
    expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
    const files = ["reports/line-cut/result.json", "node_modules/hongbao/dist/types/result/result.d.ts"];
    results.set(way, files.map((name) => readFileSync(join(empty, name), "utf8")).join("\n"));
  });

test("hongbao installed from a tarball and from a git address has the same types, and writes the same bytes.", () => {
  expect(new Set(results.values()).size).toBe(1);
  expect(results.size).toBe(2);
});

function command(cwd: string, name: string, ...words: string[]): void {
  execFileSync(name, words, { cwd, stdio: ["ignore", "ignore", "inherit"], env: ENVIRONMENT });
}
