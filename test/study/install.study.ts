import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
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
  "its tarball": tarball,
};

function tarball(): string {
  const clone = join(folder, "packed");
  if (!existsSync(clone)) {
    command(folder, "git", "clone", "--quiet", ROOT, clone);
    command(clone, "npm", "ci", "--no-audit", "--no-fund");
    command(clone, "npm", "pack");
  }
  return join(clone, readdirSync(clone).find((name) => name.endsWith(".tgz")) ?? "");
}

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

test("hongbao installs into a project with other major versions of BullMQ and ioredis, and only --queue asks for its own.", async () => {
  const project = join(folder, "project");
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), "{}");
  command(project, "npm", "install", "--no-audit", "--no-fund", "bullmq@5", "ioredis@4");
  command(project, "npm", "install", "--no-audit", "--no-fund", "--save-dev", tarball());
  const hongbao = (...words: string[]) =>
    spawnSync("npx", ["--no-install", "hongbao", ...words], {
      cwd: project,
      encoding: "utf8",
      env: ENVIRONMENT,
      timeout: 60_000,
    });
  expect(hongbao("validate", "node_modules/hongbao/scenarios/line-cut.yaml").status).toBe(0);
  // The versions are refused before any connection, so the server need not be a Redis.
  const server = createServer().listen(0, "127.0.0.1").unref();
  await once(server, "listening");
  const worker = hongbao("worker", "--queue", `redis://127.0.0.1:${(server.address() as AddressInfo).port}`);
  server.close();
  expect(worker).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/bullmq 5\..*ioredis 4\..*npm install bullmq@6 ioredis@6/s),
  });
});

function command(cwd: string, name: string, ...words: string[]): void {
  execFileSync(name, words, { cwd, stdio: ["ignore", "ignore", "inherit"], env: ENVIRONMENT });
}
