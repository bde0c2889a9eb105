import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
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
let tarball = "";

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
  // The tests have built the program, so packing needs only the declarations.
  bash("node src/build/declarations.ts", ROOT);
  bash(`npm pack --ignore-scripts --silent --pack-destination "${folder}"`, ROOT);
  tarball = readdirSync(folder).find((name) => name.endsWith(".tgz")) ?? "";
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

test("the tarball holds the program, its gallery and its manual, but no tests", () => {
  const installed = readdirSync(join(repository, "node_modules/hongbao"));
  expect(installed).toEqual(
    expect.arrayContaining(["bin", "dist", "docs", "scenarios", "src", "LICENSE", "README.md"]),
  );
  expect(installed).not.toContain("test");
  // What selftest runs.
  expect(existsSync(join(repository, "node_modules/hongbao/scenarios/lab/mm1.yaml"))).toBe(true);
  expect(installed).not.toContain("reports");
});

const installedFiles = (): string[] =>
  readdirSync(join(repository, "node_modules/hongbao"), { recursive: true, encoding: "utf8" });

test("the tarball is small enough to commit: it has no source maps, no caches of V8, and few sources", () => {
  expect(installedFiles().filter((file) => /\.map$|\.cjs\./.test(file))).toEqual([]);
  expect(installedFiles().filter((file) => /^src.*\.ts$/.test(file)).length).toBeLessThan(10);
  expect(statSync(join(folder, tarball)).size).toBeLessThan(7e6);
});

test("the package has each source that its manual links to; `files` in package.json lists them", () => {
  const root = join(repository, "node_modules/hongbao");
  const linked = installedFiles()
    .filter((file) => /^(?:docs|scenarios|README).*\.md$/.test(file))
    .flatMap((page) =>
      [...readFileSync(join(root, page), "utf8").matchAll(/\]\(((?:\.\.\/)*src\/[^)#]*)/g)].map(
        ([, path = ""]) => join(dirname(page), path),
      ),
    );
  expect(linked.length).toBeGreaterThan(5);
  expect(linked.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test("bundled packages are not installed again, and their licences come with the bundle", () => {
  const licences = readFileSync(join(repository, "node_modules/hongbao/dist/bundle/LICENSES.txt"), "utf8");
  for (const name of ["yaml", "@dagrejs/dagre", "@prometheus-io/lezer-promql", "csv-parse", "pako"])
    expect([name, existsSync(join(repository, "node_modules", name)), licences.includes(name)]).toEqual([
      name,
      false,
      true,
    ]);
});

test("with --debug, a bug in the installed package has a stack with the names of functions", () => {
  // Modules quote texts while they load, outside of any function. So only objects fail.
  const breakJson =
    "data:text/javascript,const { stringify } = JSON; JSON.stringify = (it) => { if (typeof it === 'object') throw new Error('planted'); return stringify(it); };";
  const bin = join(repository, "node_modules/hongbao/bin/hongbao.js");
  const words = ["--import", breakJson, bin, "run", FILE, "--out", "broken", "--debug"];
  const { stderr } = spawnSync(process.execPath, words, { cwd: repository, encoding: "utf8" });
  expect(stderr).toMatch(/Error: planted\n.*\bat \w{6,} \([^\n]*command-line\.cjs:\d+/s);
});

test("the installed hongbao open serves its page for a file", async () => {
  const bin = join(repository, "node_modules/hongbao/bin/hongbao.js");
  const file = "node_modules/hongbao/scenarios/read-replicas.yaml";
  const server = spawn(process.execPath, [bin, "open", file, "--no-browser"], { cwd: repository });
  try {
    const [printed] = await once(server.stdout, "data");
    const page = await fetch(String(printed).split("\n")[0] ?? "");
    expect([page.status, (await page.text()).includes('id="engine"')]).toEqual([200, true]);
  } finally {
    server.kill();
  }
});

test("the installed package contains the page of hongbao open", () => {
  const { status, stdout } = hongbao("open", "--no-browser");
  expect(status).toBe(0);
  expect(readFileSync(new URL(stdout.trim()), "utf8")).toContain('id="engine"');
});

test('the scenario that the installed init writes can be run to its end, and its report has "What if"', () => {
  expect(hongbao("init", "mine.yaml").status).toBe(0);
  const short = ["--scale", "1/20000", "--to", "5s", "--set", "run.drain=10s", "--quiet"];
  expect(hongbao("run", "mine.yaml", ...short)).toMatchObject({ status: 0, stderr: "" });
  const out = join(repository, "reports/mine");
  expect(JSON.parse(readFileSync(join(out, "result.json"), "utf8"))).toMatchObject({ complete: true });
  const report = readFileSync(join(out, "report.html"), "utf8");
  for (const part of ['<section id="what-if"', 'id="what-if-engine"', "<svg"])
    expect(report.includes(part), part).toBe(true);
});

const PAGES = ["docs/reference/library.md", "src/kernel/README.md"]
  .map((page) => readFileSync(join(ROOT, page), "utf8"))
  .join("");
const EXAMPLES = [
  ...PAGES.slice(PAGES.indexOf("## The kernel")).matchAll(/```js\n([\s\S]*?)```\n\n```text\n([\s\S]*?)```/g),
].map(([, code = "", output = ""]) => ({ code, output }));

/** If a declaration is missing, its types become `any`, and the expected errors do not come. */
const PROGRAM = `import { loadScenario, renderReport, run } from "hongbao";
import { Simulation } from "hongbao/kernel";

const loaded = loadScenario({ file: "shop.yaml" });
if (loaded.ok) {
  const result = await run(loaded.scenario, { seed: "7" });
  renderReport(result).toUpperCase();
  // @ts-expect-error
  result.clock.fromMs.toUpperCase();
  // @ts-expect-error
  loaded.scenario.run.to.toUpperCase();
}
// @ts-expect-error
Simulation.prototype.now.toUpperCase();
`;

test("a user's program is type-checked with the declarations of the installed package", () => {
  writeFileSync(join(repository, "program.mts"), PROGRAM);
  const compilerOptions = {
    strict: true,
    module: "nodenext",
    noEmit: true,
    skipLibCheck: false,
    types: ["node"],
    typeRoots: [join(ROOT, "node_modules/@types")],
  };
  writeFileSync(
    join(repository, "tsconfig.json"),
    JSON.stringify({ compilerOptions, files: ["program.mts"] }),
  );
  const tsc = join(ROOT, "node_modules/typescript/bin/tsc");
  const { status, stdout } = spawnSync(process.execPath, [tsc, "-p", repository], { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});

test("a program can import the package, and the kernel's examples print what its pages say", () => {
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
    "::error file=it's a desk.yaml,line=9,col=5,title=missed%3A fails (desk)::",
  ]);
  expect(readFileSync(summary, "utf8")).toContain("## ✗ ");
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
