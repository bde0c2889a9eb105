import { execFileSync, spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { ROOT } from "../house/sources.ts";

interface Workflow {
  jobs: { check: { steps: { uses?: string; run?: string; if?: string }[] } };
}

let folder = "";
/** A repository that depends on the tarball and has nothing else: the first step of its workflow has installed it. */
let repository = "";
let install: Ended;

/** A small lab of which one budget holds and one does not. */
const DESK = `version: 1
kind: lab
name: desk
run: {requests: 400, warmup: 50, replications: 1}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {exponential: 1s}}]
budgets:
  - {id: holds, of: users, figure: response.mean, max: 20s}
  - {id: fails, of: users, figure: response.mean, max: 1ms}
`;
const FILE = "it's a desk.yaml";

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-package-"));
  // The tests run after the build: packing need not build again.
  bash(`npm pack --ignore-scripts --silent --pack-destination "${folder}"`, ROOT);
  const tarball = readdirSync(folder).find((name) => name.endsWith(".tgz")) ?? "";
  repository = newRepository("dependent");
  const manifest = { private: true, devDependencies: { hongbao: `file:../${tarball}` } };
  writeFileSync(join(repository, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(repository, "package-lock.json"), JSON.stringify(lockOf(manifest)));
  writeFileSync(join(repository, FILE), DESK);
  expect(await init(repository, FILE)).toEqual({
    status: 0,
    stderr: `Wrote .github/workflows/hongbao.yml: it checks the budgets of ${FILE}\n`,
  });
  install = bash(stepsOf(repository)[0] ?? "", repository);
  expect({ status: install.status, stderr: install.status === 0 ? "" : install.stderr }).toEqual({
    status: 0,
    stderr: "",
  });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the tarball holds the program, its gallery and its sources, but no tests", () => {
  const installed = readdirSync(join(repository, "node_modules/hongbao"));
  expect(installed).toEqual(
    expect.arrayContaining(["bin", "dist", "docs", "scenarios", "src", "LICENSE", "README.md"]),
  );
  expect(installed).not.toContain("test");
  // What selftest runs.
  expect(existsSync(join(repository, "node_modules/hongbao/scenarios/lab/mm1.yaml"))).toBe(true);
  expect(installed).not.toContain("reports");
});

test("the installed package contains the page of hongbao open", () => {
  const { status, stdout } = hongbao("open", "--no-browser");
  expect(status).toBe(0);
  expect(readFileSync(new URL(stdout.trim()), "utf8")).toContain('id="engine"');
});

test("the scenario that the installed init writes can be run to its end", () => {
  expect(hongbao("init", "mine.yaml").status).toBe(0);
  const short = ["--scale", "1/20000", "--to", "5s", "--set", "run.drain=10s", "--quiet"];
  expect(hongbao("run", "mine.yaml", ...short)).toMatchObject({ status: 0, stderr: "" });
  const out = join(repository, "reports/mine");
  expect(JSON.parse(readFileSync(join(out, "result.json"), "utf8"))).toMatchObject({ complete: true });
  expect(existsSync(join(out, "report.html"))).toBe(true);
});

const PAGE = readFileSync(join(ROOT, "docs/reference/library.md"), "utf8");
const EXAMPLES = [
  ...PAGE.slice(PAGE.indexOf("## The kernel")).matchAll(/```js\n([\s\S]*?)```\n\n```text\n([\s\S]*?)```/g),
].map(([, code = "", output = ""]) => ({ code, output }));

test("a program can import the package, types included, and the kernel's examples print what its page says", () => {
  expect(existsSync(join(repository, "node_modules/hongbao/dist/index.d.ts"))).toBe(true);
  expect(EXAMPLES.length).toBe(3);
  for (const [i, { code }] of EXAMPLES.entries()) writeFileSync(join(repository, `example-${i}.mjs`), code);
  const script = `
    const { run, loadScenario } = await import("hongbao");
    console.log(typeof run, typeof loadScenario);
    for (let i = 0; i < ${EXAMPLES.length}; i++) {
      console.log("---");
      await import("./example-" + i + ".mjs");
    }`;
  const words = ["--input-type=module", "-e", script];
  const printed = execFileSync(process.execPath, words, { cwd: repository, encoding: "utf8" });
  expect(printed.split("---\n")).toEqual(["function function\n", ...EXAMPLES.map(({ output }) => output)]);
});

test("the workflow that init writes judges the budgets, in a repository that depends on hongbao and has nothing else", () => {
  // What was there stays as it was.
  expect(readFileSync(join(repository, FILE), "utf8")).toBe(DESK);
  const [, judge = "", ...others] = stepsOf(repository);
  expect(others).toEqual([]);
  const summary = join(folder, "summary.md");
  const { status, stderr } = bash(judge, repository, { GITHUB_STEP_SUMMARY: summary });
  expect(status).toBe(1);
  expect(stderr.match(/^::error .*?::/gm)).toEqual([
    "::error file=it's a desk.yaml,line=9,col=5,title=fail%3A fails (desk)::",
  ]);
  expect(readFileSync(summary, "utf8")).toContain("# hongbao check");
  expect(readdirSync(join(repository, "hongbao-check")).sort()).toEqual(["index.html", "junit.xml"]);
});

test("With --package the workflow installs from there; without, init says how to where nothing depends on hongbao.", async () => {
  const independent = newRepository("independent");
  expect((await init(independent, "night.yaml")).stderr).toContain("npm install --save-dev ADDRESS");
  const source = "git+ssh://git@git.example/simulators/hongbao.git#semver:^0.1";
  const { status, stderr } = await init(independent, "night.yaml", "--force", "--package", source);
  expect({ status, hasAddress: stderr.includes("ADDRESS") }).toEqual({ status: 0, hasAddress: false });
  expect(stepsOf(independent)[0]).toMatch(/^npm install --no-save .* 'git\+ssh:.*#semver:\^0\.1'\n$/);
});

interface Ended {
  status: number | null;
  stdout: string;
  stderr: string;
}

function newRepository(name: string): string {
  const made = join(folder, name);
  mkdirSync(made);
  return made;
}

function hongbao(...words: string[]): Ended {
  const bin = join(repository, "node_modules/.bin/hongbao");
  return spawnSync(bin, words, { cwd: repository, encoding: "utf8", env: cleanEnvironment() });
}

/** In this process, for there is no other hongbao yet. */
async function init(cwd: string, ...words: string[]): Promise<Pick<Ended, "status" | "stderr">> {
  const terminal = fakeTerminal();
  const before = process.cwd();
  process.chdir(cwd);
  try {
    const status = await main(["init", ...words, "--ci", "github"], terminal);
    return { status, stderr: terminal.printed.stderr };
  } finally {
    process.chdir(before);
  }
}

/** What npm would lock for a project that depends on nothing but the tarball: what this repository has locked for it. */
function lockOf(manifest: { devDependencies: { hongbao: string } }): object {
  const read = (name: string) => JSON.parse(readFileSync(join(ROOT, name), "utf8"));
  const { version, dependencies, bin, peerDependencies, peerDependenciesMeta } = read("package.json");
  const hongbao = { version, dependencies, bin, peerDependencies, peerDependenciesMeta };
  const locked = Object.entries<{ dev?: boolean }>(read("package-lock.json").packages);
  return {
    lockfileVersion: 3,
    packages: {
      ...Object.fromEntries(locked.filter(([, { dev }]) => dev !== true)),
      "": manifest,
      "node_modules/hongbao": { ...hongbao, resolved: manifest.devDependencies.hongbao },
    },
  };
}

/** The scripts of the workflow's steps. */
function stepsOf(cwd: string): string[] {
  const workflow = parse(readFileSync(join(cwd, ".github/workflows/hongbao.yml"), "utf8")) as Workflow;
  return workflow.jobs.check.steps.flatMap(({ run }) => (run === undefined ? [] : [run]));
}

/**
 * Runs a script as a step of GitHub's does. Without the network first: what the package needs is in npm's cache where this
 * repository was installed.
 */
function bash(script: string, cwd: string, env: Record<string, string> = {}): Ended {
  const run = (npmMode: string) =>
    spawnSync("bash", ["-e", "-c", script], {
      cwd,
      encoding: "utf8",
      env: { ...cleanEnvironment(), ...env, GITHUB_ACTIONS: "true", [npmMode]: "true" },
    });
  const offline = run("npm_config_offline");
  return offline.status !== 0 && script.startsWith("npm ") ? run("npm_config_prefer_offline") : offline;
}

/** Without what the npm that runs the tests hands down to its children. */
function cleanEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_(?:package|lifecycle)/.test(name)),
  );
}
