import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { judgedComparisonSchema } from "../../../src/analysis/check/compare/compare-sides.ts";
import type { Backend } from "../../../src/cli/backend.ts";
import { main } from "../../../src/cli/main.ts";
import type { ReportExtras } from "../../../src/report/report.ts";
import type { Result } from "../../../src/result/result.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { remembering } from "../remembering.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-gate-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const MEAN = "of: users, figure: response.mean";

/** A desk with this service time, and these budgets. */
function desk(name: string, service: string, budgets = ""): string {
  const path = join(folder, name);
  writeFileSync(
    path,
    `version: 1
kind: lab
name: a desk
run: {requests: 2k, warmup: 100, replications: 2, seed: desk}
sources: [{id: users, arrivals: {poisson: 0.5/s}, path: [desk]}]
stations: [{id: desk, service: {exponential: ${service}}}]
budgets: [${budgets}]
`,
  );
  return path;
}

const remembered = remembering();

async function compare(
  words: string[],
  env: Record<string, string> = {},
  backend: Partial<Backend> = remembered,
) {
  const terminal = fakeTerminal({ env });
  const code = await main(["compare", ...words, "--quiet"], terminal, backend);
  return { code, ...terminal.printed };
}

const scenarios = (words: string[], env = {}) => compare([...words, "--workers", "1"], env);
const verdictsOf = (stdout: string) => judgedComparisonSchema.parse(JSON.parse(stdout)).verdicts ?? [];

test.each([
  ["a change within its limit passes", "1.001s", "maxIncrease: 20%", [], 0, "pass"],
  ["a change beyond its limit fails", "1.3s", "maxIncrease: 20%", [], 1, "fail"],
  [
    "a failed budget of severity warn does not fail the command",
    "1.3s",
    "maxIncrease: 20%, severity: warn",
    [],
    0,
    "fail",
  ],
  [
    "with --fail-on warn a failed budget of severity warn fails the command",
    "1.3s",
    "maxIncrease: 20%, severity: warn",
    ["--fail-on", "warn"],
    1,
    "fail",
  ],
  [
    "with --fail-on never no failed budget fails the command",
    "1.3s",
    "maxIncrease: 20%",
    ["--fail-on", "never"],
    0,
    "fail",
  ],
  ["a change near its limit is undecided", "1.05s", "maxIncrease: 11%", [], 3, "undecided"],
  [
    "with --on-undecided warn an undecided change does not fail the command",
    "1.05s",
    "maxIncrease: 11%",
    ["--on-undecided", "warn"],
    0,
    "undecided",
  ],
])("%s", async (_, service, limit, more, code, verdict) => {
  const file = desk("a.yaml", "1s", `{id: fast, ${MEAN}, ${limit}}`);
  const gate = more.includes("--fail-on") ? more : ["--fail-on", "error", ...more];
  const words = [file, "--b", `stations.desk.service={exponential: ${service}}`, "--json"];
  const found = await scenarios([...words, ...gate]);
  expect(verdictsOf(found.stdout).map((verdict) => verdict.verdict)).toEqual([verdict]);
  expect(found.code).toBe(code);
});

test("without --fail-on, compare prints its verdicts but exits with 0 even if a budget fails", async () => {
  const file = desk("a.yaml", "1s", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  const words = [file, "--b", "stations.desk.service={exponential: 1.3s}"];
  const { code, stdout, stderr } = await scenarios(words, { GITHUB_ACTIONS: "true" });
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /MISSED Budget “fast”: across all runs, the relative increase in mean response time of users from A to B is [\d.]+ %; it must be at most 5 %/,
  );
});

test("compare judges the budgets of side B only, and lists those that only A has as left out", async () => {
  const own = `{id: fast, of: users, figure: response.p99, maxIncrease: 0%}, {id: mine, ${MEAN}, maxIncrease: 0%}`;
  const a = desk("a.yaml", "1s", own);
  const b = desk("b.yaml", "1.001s", `{id: fast, ${MEAN}, maxIncrease: 20%}`);
  const { code, stdout } = await scenarios([a, b, "--fail-on", "error", "--json"]);
  const { verdicts, leftOut, changes } = judgedComparisonSchema.parse(JSON.parse(stdout));
  expect(code).toBe(0);
  expect(verdicts).toMatchObject([{ id: "fast", verdict: "pass", place: { file: b, line: 7 } }]);
  // Apart from the verdicts, the comparison is the same as without --fail-on.
  expect(leftOut.map(({ id, why }) => `${id}: ${why}`)).toEqual(["mine: only A has this metric"]);
  expect(changes.map(({ path }) => path)).toContain("budgets.mine.id");
  expect(changes.filter(({ path }) => path.includes("of B"))).toEqual([]);
  const back = await scenarios([b, desk("none.yaml", "1s"), "--fail-on", "error"]);
  expect(back.code).toBe(2);
  expect(back.stderr).toMatch(
    /no budget of .*none\.yaml has a maxIncrease.*the first side's budgets do not count/,
  );
});

test("scenarios that differ only in their budgets are run only if --fail-on asks for verdicts, which are then certain", async () => {
  const a = desk("a.yaml", "1s");
  const b = desk(
    "b.yaml",
    "1s",
    `{id: fast, ${MEAN}, maxIncrease: 0%}, {id: refused, of: users, figure: refused, maxIncrease: 0%}`,
  );
  const said = await scenarios([a, b]);
  expect(said.stdout).toContain("No run was needed");
  expect(said.stdout).not.toContain("verdict");
  const { code, stdout } = await scenarios([a, b, "--fail-on", "error", "--json"]);
  expect(code).toBe(0);
  expect(verdictsOf(stdout)).toMatchObject([
    { verdict: "pass", estimate: 0, low: 0, high: 0 },
    { verdict: "pass", estimate: 0, samples: 20_000 },
  ]);
});

test("verdicts on a change appear in Markdown, HTML and JUnit, and at the budget's line in GitHub Actions", async () => {
  const file = desk("a.yaml", "1s", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  const to = (name: string) => join(folder, name);
  const outputs = ["--markdown", to("c.md"), "--html", to("c.html"), "--junit", to("c.xml")];
  const words = [file, "--b", "stations.desk.service={exponential: 1.3s}", "--fail-on", "error", ...outputs];
  const { code, stderr } = await scenarios(words, { GITHUB_ACTIONS: "true" });
  expect(code).toBe(1);
  expect(stderr).toMatch(/^::error file=.*a\.yaml,line=7,col=\d+,title=missed%3A fast/);
  expect(stderr).toContain("--set 'stations.desk.service={exponential: 1.3s}'");
  const [markdown, html, junit] = ["c.md", "c.html", "c.xml"].map((name) => readFileSync(to(name), "utf8"));
  expect(markdown).toMatch(/^# Verdicts on the change\n[\s\S]*✗ 1 of[\s\S]*\n# hongbao compare\n/);
  expect(html).toMatch(/✗.MISSED/);
  expect(junit).toContain('failures="1"');
});

test("stored results get verdicts only on figures that they contain; budgets on others have no data", async () => {
  const budgets = `{id: fast, ${MEAN}, maxIncrease: 20%}, {id: slow, of: users, figure: response.p95, maxIncrease: 20%}`;
  const sides = [
    ["one", "1s"],
    ["two", "1.001s"],
  ] as const;
  for (const [name, service] of sides)
    for (const seed of ["1", "2", "3", "4", "5"]) {
      const words = ["--seed", seed, "--out", join(folder, name, seed), "--no-report", "--quiet"];
      const file = desk(`${name}.yaml`, service, budgets);
      expect(await main(["run", file, ...words], fakeTerminal())).toBe(0);
    }
  const whole = await compare([join(folder, "one"), join(folder, "two"), "--fail-on", "error", "--json"]);
  expect(whole.code).toBe(3);
  expect(verdictsOf(whole.stdout)).toMatchObject([
    { id: "fast", verdict: "pass", replay: null },
    { id: "slow", verdict: "no data", why: expect.stringContaining("compare the scenarios instead") },
  ]);
  const single = await compare([join(folder, "one", "1"), join(folder, "two", "1"), "--json"]);
  expect(single.code).toBe(0);
  expect(verdictsOf(single.stdout)[0]).toMatchObject({
    verdict: "undecided",
    low: null,
    why: "a verdict needs at least 5 pairs of runs, but there is only 1",
  });
});

test("A limit on a figure that stored results lack is printed in the figure's unit.", async () => {
  const file = join(folder, "tickets.yaml");
  writeFileSync(
    file,
    `version: 1
name: tickets
defaults: neutral
run: {from: 2026-01-01 20:00, to: 1s}
traffic: {buy: {background: [{from: 0s, to: 1s, rate: 20/s}]}}
items: {seat: {stock: 9, hold: 1s}}
requests: {buy: {does: [take: seat]}}
budgets:
  - {id: late, figure: lapsed, step: buy, maxIncreaseBy: 1%}
  - {id: records, figure: wrongRecords, of: seat, maxIncreaseBy: 5}
`,
  );
  const out = join(folder, "tickets");
  expect(await main(["run", file, "--out", out, "--no-report", "--quiet"], fakeTerminal())).toBe(0);
  const junit = join(folder, "tickets.xml");
  await compare([out, out, "--junit", junit]);
  const xml = readFileSync(junit, "utf8");
  expect(xml).toMatch(/at most 1 %/);
  expect(xml).toMatch(/at most 5(?! ms)/);
  expect(xml).not.toMatch(/at most [\d.]+ ms/);
});

test("the HTML page shows the verdicts, and a budget about a fault that side A does not have has no data", async () => {
  const town = join(folder, "town.yaml");
  writeFileSync(
    town,
    `version: 1
name: ten seconds
run: {from: 2015-02-18 20:00, to: "20:00:10", drain: 20s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake: {background: [{from: "20:00", to: "20:01", rate: 200/s}], rounds: []}
  send: {background: [{from: "20:00", to: "20:01", rate: 5/s}], rounds: []}
sets: {count: 6}
`,
  );
  const broken = join(folder, "broken.yaml");
  writeFileSync(
    broken,
    `version: 1
extends: town.yaml
name: a disk fails
faults: [{kind: setDatabaseDown, set: set-03, at: "20:00:04", for: 2s, name: a disk}]
budgets:
  - {id: fast, figure: latency, step: shake, quantile: 90%, when: {from: "20:00:02"}, maxIncrease: 5%}
  - {id: then, figure: latency, step: shake, quantile: 90%, when: {during: a disk}, maxIncrease: 5%}
`,
  );
  const drawn: (ReportExtras & { result: Result })[] = [];
  const backend: Partial<Backend> = {
    renderReport: async (result, extras) => {
      drawn.push({ result, ...extras });
      return "";
    },
  };
  const words = [town, broken, "--seeds", "1", "--workers", "1", "--html", join(folder, "town.html")];
  const { code, stdout } = await compare([...words, "--fail-on", "error", "--json"], {}, backend);
  expect(code).toBe(3);
  expect(verdictsOf(stdout)).toMatchObject([
    { id: "fast", verdict: "undecided", estimate: expect.any(Number) },
    {
      id: "then",
      verdict: "no data",
      why: expect.stringContaining("side A cannot measure it: when.during: "),
    },
  ]);
  expect(drawn[0]?.budgets?.map(({ verdict }) => verdict)).toEqual(["undecided", "no data"]);
  expect(drawn[0]?.before?.scenario.resolved).toMatchObject({ name: "ten seconds", budgets: [] });
});

test.each([
  [["FILE", "--b", "stations.desk.servers=2", "--fail-on", "error"], "--fail-on: no budget of "],
  [["FILE", "--b", "stations.desk.servers=2", "--junit", "XML"], "--junit: no budget of "],
  [
    ["FILE", "--b", "stations.desk.servers=2", "--on-undecided", "warn"],
    "--on-undecided: it needs --fail-on",
  ],
  [
    ["FILE", "--b", "stations.desk.servers=2", "--fail-on", "warning"],
    '--fail-on: "warning" is unknown, expected one of error, warn, never',
  ],
])("%j is an input error", async (words, message) => {
  const file = desk("none.yaml", "1s", `{id: fast, ${MEAN}, max: 9s}`);
  const paths: Record<string, string> = { FILE: file, XML: join(folder, "error.xml") };
  const { code, stdout, stderr } = await compare(words.map((word) => paths[word] ?? word));
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  expect(stderr).toContain(message);
});

test.each([
  ["fails if B misses a maximum that A meets", "1.2s", "2.4s", 1],
  ["passes if both meet it", "1.02s", "2.4s", 0],
  ["passes if both miss it", "1.2s", "1s", 0],
])("the gate %s, although the increase is allowed", async (_, service, max, exitCode) => {
  const budgets = `{id: slower, ${MEAN}, maxIncrease: 100%}, {id: fast, ${MEAN}, max: ${max}}`;
  const sides = [desk("met.yaml", "1s", budgets), desk("changed.yaml", service, budgets)];
  const { code, stdout } = await scenarios([...sides, "--fail-on", "error", "--json"]);
  const unmet = verdictsOf(stdout).filter(({ verdict }) => verdict !== "pass");
  expect([code, unmet.map(({ id }) => id)]).toEqual([exitCode, exitCode === 0 ? [] : ["fast"]]);
});
