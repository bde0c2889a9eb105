import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { TaskOutcome } from "../../../src/analysis/execute/task.ts";
import type { Backend } from "../../../src/cli/backend.ts";
import { main } from "../../../src/cli/main.ts";
import { decodeBaseline, encodeBaseline } from "../../../src/result/compare/baseline.ts";
import { engineVersion } from "../../../src/result/engine-version.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { remembering } from "../remembering.ts";

let folder = "";
let file = "";
let kept = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-baseline-"));
  kept = join(folder, "kept.json");
  file = scenario("a.yaml", GROWS, SHRINKS);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const GROWS = "id: fast, figure: latency, step: shake, maxIncrease: 5%";
const SHRINKS = "id: good, figure: goodput, steps: [shake], maxDecreaseBy: 1/s, severity: warn";

/** Ten seconds of a small town, with these budgets and none of the gala. */
function scenario(name: string, ...budgets: string[]): string {
  const path = join(folder, name);
  writeFileSync(
    path,
    `version: 1
description: of a small town
name: ten seconds
run: {from: 2015-02-18 20:00, to: "20:00:10", drain: 20s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake: {background: [{from: "20:00", to: "20:01", rate: 200/s}], rounds: []}
  send: {background: [{from: "20:00", to: "20:01", rate: 5/s}], rounds: []}
sets: {count: 6}
budgets:
${budgets.map((budget) => `  - {${budget}}\n`).join("")}`,
  );
  return path;
}

const remembered = remembering();

async function baseline(words: string[], backend: Partial<Backend> = remembered) {
  const terminal = fakeTerminal();
  const code = await main(["baseline", ...words, "--workers", "1", "--quiet"], terminal, backend);
  return { code, ...terminal.printed };
}

const write = (...words: string[]) => baseline(["write", file, "--out", kept, ...words]);
const check = (...words: string[]) => baseline(["check", file, "--baseline", kept, ...words]);

test("a baseline that is written twice has the same bytes, and a check against it passes and reports identical figures", async () => {
  const { code, stdout, stderr } = await write();
  expect({ code, stdout }).toEqual({ code: 0, stdout: "" });
  expect(stderr).toMatch(/^Wrote .*kept\.json: \d+ metrics from 5 runs\n$/);
  const text = readFileSync(kept, "utf8");
  await write();
  expect(readFileSync(kept, "utf8")).toBe(text);
  const checked = await check();
  expect(checked.code).toBe(0);
  expect(checked.stderr).toMatch(/^All \d+ metrics are identical to those in .*kept\.json\n$/);
  expect(checked.stdout).toMatch(/met +fast: increase +0 %/);
  expect((await check("--junit", kept)).stderr).toContain("kept.json: it is an input");
});

test("baseline check exits with 1 if a figure has grown beyond its limit, and says so in JSON, JUnit and GitHub annotations", async () => {
  await write();
  const before = decodeBaseline(readFileSync(kept, "utf8"));
  const figures = before.figures.map((figure) =>
    figure.id === "fast"
      ? { ...figure, value: figure.value / 2, without: figure.without.map((value) => value / 2) }
      : figure,
  );
  writeFileSync(kept, encodeBaseline({ ...before, figures }));
  const junit = join(folder, "c.xml");
  const { code, stdout, stderr } = await check("--json", "--junit", junit, "--github");
  expect(code).toBe(1);
  const report = JSON.parse(stdout);
  expect(report).toMatchObject({ looks: [5], counts: { pass: 1, fail: 1 } });
  expect(report.scenarios[0].verdicts[0]).toMatchObject({ estimate: 1, max: 0.05, place: { line: 11 } });
  expect(readFileSync(junit, "utf8")).toContain('failures="1"');
  expect(stderr).toMatch(/^::error file=.*a\.yaml,line=11/);
  expect(stderr).toContain("1 of ");
  expect(stderr).toContain("metrics differ from");
  expect((await check("--fail-on", "never")).code).toBe(0);
});

/** A desk with these budgets. A replacement changes another part of the file. */
function desk(name: string, budgets: string, [from, to]: readonly [string, string] = ["", ""]): string {
  const path = join(folder, name);
  const text = `version: 1
kind: lab
name: a desk
run: {requests: 2k, warmup: 100, replications: 2, seed: desk}
sources: [{id: users, arrivals: {poisson: 0.5/s}, path: [desk]}]
stations: [{id: desk, service: {exponential: 1s}}]
budgets: [${budgets}]
`;
  writeFileSync(path, text.replace(from, to));
  return path;
}

const MEAN = "of: users, figure: response.mean";

test.each([
  ["fails a maximum that the baseline met", 1, 1],
  ["passes a maximum that the baseline missed, too", 1.9, 0],
])("baseline check %s, although the increase is allowed", async (_, seconds, exitCode) => {
  // The mean response is 2 s.
  file = desk(
    "a.yaml",
    `{id: fast, ${MEAN}, max: 1.5s}, {id: tail, of: users, figure: response.p99, maxIncrease: 5%}`,
  );
  await write();
  const stored = decodeBaseline(readFileSync(kept, "utf8"));
  const figures = stored.figures.map((figure) =>
    figure.id === "fast" ? { ...figure, value: 1000 * seconds } : figure,
  );
  writeFileSync(kept, encodeBaseline({ ...stored, figures }));
  expect((await check()).code).toBe(exitCode);
});

test("A baseline stays valid if the scenario's name, description, seed, budgets or limits change.", async () => {
  file = desk("a.yaml", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  await write();
  const others = [
    desk("limit.yaml", `{id: fast, ${MEAN}, max: 9s, maxIncrease: 10%, severity: warn, confidence: 95%}`),
    desk("id.yaml", `{id: quick, ${MEAN}, maxIncrease: 5%}`, ["a desk", "another desk\ndescription: new"]),
    desk("new.yaml", "{id: tail, of: users, figure: response.p99, maxIncrease: 5%}", [
      "seed: desk",
      "seed: d",
    ]),
  ];
  for (const other of others) {
    const { code, stdout, stderr } = await baseline(["check", other, "--baseline", kept]);
    expect({ other, code, stderr }).toMatchObject({ code: 0, stderr: expect.stringMatching(/^All \d+ /) });
    expect(stdout).toContain("Every limit on a change is met.");
  }
});

test("a budget on a figure that is not in the baseline has no data, and the output names the command that measures it", async () => {
  file = desk("a.yaml", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  await write();
  const other = desk("b.yaml", "{id: fast, of: users, figure: response.p95, maxIncrease: 5%}");
  const { code, stdout, stderr } = await baseline(["check", other, "--baseline", kept]);
  expect(code).toBe(3);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /no data Budget “fast”: .*the baseline does not have this metric: .* run `hongbao baseline write`/,
  );
  expect(stderr).toMatch(/^All \d+ metrics are identical/);
});

test("a baseline of another simulation is refused before anything runs, with the command that renews it", async () => {
  file = desk("a.yaml", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  await write();
  const refused = async (...words: string[]) => {
    const { code, stdout, stderr } = await baseline(
      ["check", file, "--baseline", kept, "--fail-on", "never", ...words],
      {
        executor: async () => {
          throw new Error("nothing should run");
        },
      },
    );
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    return stderr;
  };
  const renew = `npx --no-install hongbao baseline write ${file} --out ${kept} --seeds 5`;
  const change = ["--set", "stations.desk.servers=2"];
  expect(await refused(...change)).toBe(
    `${kept} is not comparable: ${file} has changed since. To regenerate it:
${renew} --set stations.desk.servers=2
To judge the change itself, use hongbao compare
`,
  );
});

/** Rewrites the baseline as that of a version, in which the budget "fast" had this share of today's value. */
function asWrittenBy(version: string, share: number): void {
  const stored = decodeBaseline(readFileSync(kept, "utf8"));
  const figures = stored.figures.map((figure) =>
    figure.id === "fast"
      ? { ...figure, value: share * figure.value, without: figure.without.map((value) => share * value) }
      : figure,
  );
  writeFileSync(kept, encodeBaseline({ ...stored, engine: { name: "hongbao", version }, figures }));
}

const [MAJOR = 0, MINOR = 0] = engineVersion().split(".").map(Number);

test.each([
  [`${MAJOR}.${MINOR}.999`, 0.5, "fail", 1],
  [`${MAJOR}.${MINOR + 1}.0`, 0.5, "undecided", 3],
  [`${MAJOR}.${MINOR}1.0`, 0.5, "undecided", 3],
  [`${MAJOR + 1}.${MINOR}.0`, 0.5, "undecided", 3],
  ["0.1.0", 0.99, "pass", 0],
])(
  "a baseline of version %s with %d times today's value gives: %s",
  async (version, share, verdict, code) => {
    file = desk("a.yaml", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
    await write();
    asWrittenBy(version, share);
    const checked = await check("--json");
    expect(checked.code).toBe(code);
    expect(JSON.parse(checked.stdout).scenarios[0].verdicts).toMatchObject([{ verdict }]);
    expect(checked.stderr.includes(`hongbao baseline write ${file} --out ${kept} --seeds 5\n`)).toBe(
      code === 3,
    );
  },
);

test("a maximum that a baseline of another version met, and that is missed now, fails", async () => {
  file = desk("a.yaml", `{id: fast, ${MEAN}, max: 1.5s, maxIncrease: 5%}`);
  await write();
  asWrittenBy("0.1.0", 0.5);
  const { code, stdout } = await check("--json", "--on-undecided", "pass");
  expect(code).toBe(1);
  expect(JSON.parse(stdout).scenarios[0].verdicts).toMatchObject([
    { change: "increase", verdict: "undecided" },
    { max: 1500, verdict: "fail" },
  ]);
});

test("a baseline of an early version is compared, although its hashes differ and it does not describe its figures", async () => {
  file = desk("a.yaml", `{id: fast, ${MEAN}, maxIncrease: 5%}`);
  await write();
  const { figures, ...rest } = decodeBaseline(readFileSync(kept, "utf8"));
  const plain = figures.map(({ measures, ...figure }) => figure);
  writeFileSync(kept, encodeBaseline({ ...rest, scenario: { name: "a desk", sha256: "0" }, figures: plain }));
  asWrittenBy("0.1.0", 1);
  expect((await check()).code).toBe(0);
  expect((await check("--set", "stations.desk.service.exponential=1.5s")).code).toBe(3);
  expect((await check("--set", "name=another desk")).code).toBe(2);
});

test("A budget without data never passes, even with --on-undecided pass.", async () => {
  file = scenario("b.yaml", "id: tail, figure: latency, step: grab, quantile: 99.99%, maxIncrease: 5%");
  await write();
  const { code, stdout } = await check("--on-undecided", "pass");
  expect(code).toBe(3);
  expect(stdout).toMatch(/no data +Budget “tail”/);
});

test("hongbao check refuses a scenario whose limits are all on changes, because it has no baseline to compare with", async () => {
  const terminal = fakeTerminal();
  expect(await main(["check", file, "--quiet"], terminal)).toBe(2);
  expect(terminal.printed.stderr).toContain("hongbao compare");
});

test.each([
  [
    ["check", "FILE", "--baseline", "gone.json"],
    "gone.json cannot be read: there is no such file or folder; npx --no-install hongbao baseline write",
  ],
  [["check", "FILE", "--baseline", "FILE"], "a.yaml is not JSON: unexpected token"],
  [["write", "FILE", "--seeds", "2"], '--seeds: found "2", expected a whole number from 5 to 100'],
  [["write", "FILE", "--json"], "--json: this option is for hongbao baseline check"],
  [["check", "FILE", "--out", "x"], "--out: this option is for hongbao baseline write"],
  [["chekc", "FILE"], 'baseline: "chekc" is unknown, did you mean check?'],
  [["write", "gone.yaml"], "gone.yaml"],
])("%j is an input error", async (words, message) => {
  const given = words.map((word) => (word === "FILE" ? file : word));
  const { code, stdout, stderr } = await baseline(given);
  expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
  expect(stderr).toContain(message);
});

test("baseline check refuses a scenario in which no budget limits a change", async () => {
  file = scenario("b.yaml", "id: fast, figure: latency, step: shake, max: 4s");
  await write();
  const { code, stderr } = await check();
  expect(code).toBe(2);
  expect(stderr).toContain("no budget has a maxIncrease or maxDecrease, so there is nothing to check");
});

test("If only the first seed was run, baseline check exits with 130 when interrupted, and with 4 when the others crashed.", async () => {
  await write();
  const outcome = async (then: TaskOutcome) => {
    const terminal = fakeTerminal();
    const executor: Backend["executor"] = async () => ({
      execute: async ([first, ...others]) => {
        if (then.kind === "skipped") terminal.interrupt();
        return [
          ...(await inProcess().execute(first === undefined ? [] : [first])),
          ...others.map(() => then),
        ];
      },
      close: async () => {},
    });
    const words = ["baseline", "check", file, "--baseline", kept, "--quiet"];
    const code = await main(words, terminal, { executor });
    return { code, ...terminal.printed };
  };
  expect((await outcome({ kind: "skipped" })).code).toBe(130);
  const { code, stderr } = await outcome({ kind: "failed", message: "a pool" });
  expect({ code, stderr }).toEqual({ code: 4, stderr: expect.stringContaining("a pool") });
});

test("baseline write writes no file if it is interrupted or a run crashes", async () => {
  const outcome = async (kind: "skipped" | "failed") => {
    const terminal = fakeTerminal();
    const executor: Backend["executor"] = async () => ({
      execute: async (tasks) => {
        if (kind === "skipped") terminal.interrupt();
        return tasks.map(() =>
          kind === "failed" ? { kind: "failed", message: "a pool" } : { kind: "skipped" },
        );
      },
      close: async () => {},
    });
    const words = ["baseline", "write", file, "--out", kept, "--quiet"];
    return main(words, terminal, { executor });
  };
  expect([await outcome("skipped"), await outcome("failed")]).toEqual([130, 4]);
  expect(() => readFileSync(kept)).toThrow();
});
