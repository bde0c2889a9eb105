import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { BACKEND, type Backend } from "../../../src/cli/backend.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-check-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A lab of a few milliseconds, with budgets from line 10 on. */
function desk(name: string, ...budgets: string[]): string {
  return written(
    name,
    `version: 1
kind: lab
name: ten seconds
run: {requests: 400, warmup: 50, replications: 1, seed: town}
sources:
  - {id: users, arrivals: {poisson: 8/s}, path: [desk]}
stations:
  - {id: desk, servers: 10, service: {exponential: 1s}}`,
    budgets,
  );
}

/** Ten seconds of a small town, with budgets. */
function town(name: string, ...budgets: string[]): string {
  return written(
    name,
    `version: 1
name: ten seconds
run: {from: "2015-02-18 20:00", to: "20:00:10", drain: 20s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake: {background: [{from: "20:00", to: "20:01", rate: 200/s}], rounds: []}
  send: {background: [{from: "20:00", to: "20:01", rate: 5/s}], rounds: []}
sets: {count: 6}`,
    budgets,
  );
}

function written(name: string, text: string, budgets: readonly string[]): string {
  const file = join(folder, name);
  writeFileSync(file, `${text}\nbudgets:\n${budgets.map((budget) => `  - {${budget}}\n`).join("")}`);
  return file;
}

const ANSWERED = "id: answered, figure: availability, steps: [shake], min: 90%";
const HOLDS = "id: answered, of: users, figure: response.mean, max: 20s";
const BREAKS = "id: too-fast, of: users, figure: response.mean, max: 1ms";
/** Stays undecided, because on average exactly eight of ten servers are busy. */
const OPEN = "id: open, of: desk, figure: utilisation, min: 0.8";
const NOTHING = "id: nothing, of: users, figure: response.p999, max: 1s";

async function check(
  words: string[],
  options: { backend?: Partial<Backend>; env?: Record<string, string> } = {},
) {
  const terminal = fakeTerminal({ env: options.env ?? {} });
  const code = await main(["check", ...words, "--workers", "1", "--quiet"], terminal, options.backend);
  return { code, ...terminal.printed };
}

test("if all budgets hold, check exits with 0 and prints the verdicts", async () => {
  const { code, stdout, stderr } = await check([desk("a.yaml", HOLDS)]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout).toMatch(/met +answered/);
});

test("check begins with the headline of its HTML page, and the page says only there that all budgets hold", async () => {
  const page = join(folder, "c.html");
  const { stdout } = await check([desk("a.yaml", HOLDS), "--seeds", "5", "--html", page]);
  const html = readFileSync(page, "utf8");
  expect(html).toContain(`<bdi>${stdout.split("\n")[0]}</bdi></h1>`);
  expect(stdout).toMatch(/^Every budget is met\.\n\n/);
  expect(html).not.toMatch(/1.pass|passed/);
});

test("if a budget fails, check exits with 1 and prints a command that runs the worst seed again", async () => {
  const file = desk("a.yaml", HOLDS, BREAKS);
  const { code, stdout } = await check([file]);
  expect(code).toBe(1);
  const [, run = "none"] = /Worst run: .* \(run (\d) of \d+\)/.exec(stdout) ?? [];
  expect(stdout.split("\n").at(-2)).toContain(`hongbao run ${file} --seed=town/${run}`);
});

test("check exits with 3 if a budget is undecided or has no data, but with 1 if another budget fails", async () => {
  expect((await check([desk("a.yaml", OPEN), "--seeds", "5"])).code).toBe(3);
  expect((await check([desk("b.yaml", NOTHING), "--seeds", "5"])).code).toBe(3);
  expect((await check([desk("c.yaml", NOTHING, BREAKS), "--seeds", "5"])).code).toBe(1);
});

test("--fail-on sets the severity from which a failed budget makes check exit with 1", async () => {
  const warned = desk("a.yaml", `${BREAKS}, severity: warn`);
  expect((await check([warned])).code).toBe(0);
  expect((await check([warned, "--fail-on", "warn"])).code).toBe(1);
  expect((await check([desk("b.yaml", BREAKS), "--fail-on", "never"])).code).toBe(0);
});

test("--on-undecided can let an undecided budget pass, but never one without data", async () => {
  const open = desk("a.yaml", OPEN);
  expect((await check([open, "--seeds", "5", "--on-undecided", "warn"])).code).toBe(0);
  expect((await check([open, "--seeds", "5", "--on-undecided", "pass"])).code).toBe(0);
  expect((await check([desk("b.yaml", NOTHING), "--seeds", "5", "--on-undecided", "pass"])).code).toBe(3);
});

test("several files make one report in the order given, and a file given twice is judged once", async () => {
  const files = [desk("b.yaml", HOLDS), desk("a.yaml", HOLDS), desk("b.yaml", HOLDS)];
  const { code, stdout } = await check([...files, "--json"]);
  const report = checkReportSchema.parse(JSON.parse(stdout));
  expect(code).toBe(0);
  expect(report.scenarios.map(({ file }) => file)).toEqual(files.slice(0, 2));
  expect(report.scenarios[0]?.verdicts[0]?.place).toEqual({ file: files[0], line: 10, column: 5 });
  expect(report.scenarios[0]?.seeds).toEqual(["town", "town/2", "town/3", "town/4", "town/5"]);
});

test("a scenario marked as a study is left out, and listed as such, if other files are given too; alone it is judged", async () => {
  const short = town("a.yaml", ANSWERED);
  const study = town("b.yaml", ANSWERED);
  writeFileSync(study, readFileSync(study, "utf8").replace("run: {", "run: {study: true, "));
  const several = await check([study, short, "--json"]);
  const report = checkReportSchema.parse(JSON.parse(several.stdout));
  expect(several.code).toBe(0);
  expect(report.scenarios.map(({ file }) => file)).toEqual([short]);
  expect(report.leftOut).toEqual([{ file: study, name: "ten seconds" }]);
  const alone = await check([study]);
  expect(alone.code).toBe(0);
  expect(alone.stdout).toMatch(/met +answered/);
  expect(alone.stdout).not.toContain("Not checked");
});

test("check reports the problems of all files at once", async () => {
  const broken = town("a.yaml", "id: a, figure: latencyy, max: 1s");
  const empty = town("b.yaml", `${ANSWERED}, severity: "off"`);
  const lab = fileURLToPath(new URL("../../../scenarios/lab/mm1.yaml", import.meta.url));
  const { code, stdout, stderr } = await check([broken, empty, lab, join(folder, "gone.yaml")]);
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  const lines = stderr.trimEnd().split("\n");
  expect(lines).toEqual([
    expect.stringMatching(/a\.yaml:10:21: budgets\.a\.figure: found "latencyy"/),
    expect.stringMatching(/b\.yaml: it has no budgets/),
    expect.stringMatching(/mm1\.yaml: it has no budgets/),
    expect.stringMatching(/gone\.yaml: .*does not exist/),
  ]);
});

test.each([
  [["--seeds", "3"], '--seeds: found "3", expected ascending numbers from 5 to 100'],
  [["--seeds", "10,5"], '--seeds: found "10,5"'],
  [["--seeds", "many"], '--seeds: found "many"'],
  [["--fail-on", "errors"], '--fail-on: "errors" is unknown, did you mean error?'],
  [["--on-undecided", "skip"], '--on-undecided: "skip" is unknown'],
  [["--markdown", "x", "--html", "./x"], "--html: --markdown already writes ./x"],
])("%j is an input error", async (words, message) => {
  const { code, stderr } = await check([desk("a.yaml", HOLDS), ...words]);
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});

test("one check can write JUnit, Markdown, HTML, JSON and GitHub annotations, and creates missing folders", async () => {
  const to = (name: string) => join(folder, "out", name);
  const words = [
    "--junit",
    to("c.xml"),
    "--markdown",
    to("c.md"),
    "--html",
    to("c.html"),
    "--json",
    "--github",
  ];
  const { code, stdout, stderr } = await check([desk("a.yaml", HOLDS, BREAKS), ...words]);
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({ counts: { pass: 1, fail: 1 } });
  expect(stderr).toMatch(/^::error file=.*a\.yaml,line=11,col=5,title=missed%3A too-fast/);
  expect(readFileSync(to("c.xml"), "utf8")).toContain('failures="1"');
  expect(readFileSync(to("c.md"), "utf8")).toContain("## ✗ 1 of 2 budgets missed");
  expect(readFileSync(to("c.html"), "utf8")).toContain("<!doctype html>");
});

test("GitHub Actions gets annotations by default, and none with --github=false", async () => {
  const file = desk("a.yaml", BREAKS);
  const env = { GITHUB_ACTIONS: "true" };
  expect((await check([file], { env })).stderr).toMatch(/^::error /);
  expect((await check([file, "--github=false"], { env })).stderr).toBe("");
});

test("on GitHub, annotations name files from the top of the repository, and --markdown appends to the step's summary", async () => {
  const file = desk("a.yaml", BREAKS);
  const summary = join(folder, "step");
  writeFileSync(summary, "said before");
  const env = { GITHUB_ACTIONS: "true", GITHUB_WORKSPACE: folder, GITHUB_STEP_SUMMARY: summary };
  const { stderr } = await check([file, "--markdown", summary], { env });
  expect(stderr).toMatch(/^::error file=a\.yaml,line=10,/);
  expect(readFileSync(summary, "utf8")).toMatch(/^said before\n\n## ✗ /);
});

test("an output folder that cannot be written is reported before the first run", async () => {
  const executor = async () => {
    throw new Error("nothing should run");
  };
  const file = desk("a.yaml", HOLDS);
  const { code, stderr } = await check([file, "--junit", join(file, "below/c.xml")], {
    backend: { executor },
  });
  expect(code).toBe(2);
  expect(stderr).toContain(`cannot write to the folder ${join(file, "below")}`);
});

test("A run that crashes is a bug: exit code 4, and the other verdicts are printed.", async () => {
  const executor: Backend["executor"] = async (workers) => {
    const real = await BACKEND.executor(workers);
    return {
      close: () => real.close(),
      execute: (tasks, options) =>
        tasks[0]?.scenario.name === "broken"
          ? Promise.resolve(tasks.map(() => ({ kind: "failed", message: "a pool is full" })))
          : real.execute(tasks, options),
    };
  };
  const files = [desk("a.yaml", HOLDS), desk("b.yaml", HOLDS)];
  const text = readFileSync(files[1] ?? "", "utf8").replace("ten seconds", "broken");
  writeFileSync(files[1] ?? "", text);
  const { code, stdout, stderr } = await check(files, { backend: { executor } });
  expect(code).toBe(4);
  expect(stdout).toMatch(/met +answered/);
  expect(stdout).toContain("ended by an error in hongbao: seed town: a pool is full");
  expect(stderr).toContain("seed town: a pool is full");
});

test("an interrupted check exits with 130 and says in its output that it was interrupted", async () => {
  const terminal = fakeTerminal();
  const files = [desk("a.yaml", HOLDS), desk("b.yaml", HOLDS)];
  const executor: Backend["executor"] = async (workers) => {
    const real = await BACKEND.executor(workers);
    let lists = 0;
    return {
      close: () => real.close(),
      execute: (tasks, options) => {
        if (++lists === 2) terminal.interrupt();
        return real.execute(tasks, options);
      },
    };
  };
  const code = await main(["check", ...files, "--workers", "1"], terminal, { executor });
  expect(code).toBe(130);
  expect(terminal.printed.stdout).toContain("INTERRUPTED");
});

test("check judges the budgets of a lab, too", async () => {
  const file = join(folder, "lab.yaml");
  const mm1 = fileURLToPath(new URL("../../../scenarios/lab/mm1.yaml", import.meta.url));
  writeFileSync(
    file,
    `version: 1
kind: lab
extends: ${mm1}
run: {requests: 2k, warmup: 500, replications: 4}
budgets:
  - {id: mean, of: users, figure: response.mean, max: 20s}
  - {id: tail, of: users, figure: response.p99, max: 1ms}
`,
  );
  const { code, stdout } = await check([file, "--seeds", "5"]);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /MISSED +Budget “tail”: across all runs, the p99 of the response time of users\sis\s/,
  );
  expect(stdout).toContain("(5 runs with different seeds)");
});

test("--set changes what is judged, and the command to run a seed again repeats it", async () => {
  const file = town("a.yaml", ANSWERED);
  const { code, stdout } = await check([
    file,
    "--set",
    "budgets.answered.min=100%",
    "--set",
    "carriers.access.wifi.loss=50%",
    "--seeds",
    "5",
  ]);
  expect(code).not.toBe(0);
  expect(stdout).toContain("--set budgets.answered.min=100% --set carriers.access.wifi.loss=50%");
});
