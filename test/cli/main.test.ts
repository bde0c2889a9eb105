import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Backend } from "../../src/cli/backend.ts";
import { overview } from "../../src/cli/help.ts";
import { main } from "../../src/cli/main.ts";
import { tables } from "../../src/result/csv/tables.ts";
import { decodeResult } from "../../src/result/decode.ts";
import type { Result } from "../../src/result/result.ts";
import { tooCoarseText } from "../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioTemplate } from "../../src/scenario/write/template.ts";
import { ROOT } from "../house/sources.ts";
import { IS_LINUX } from "../platform.ts";
import { sampleResult } from "../result/sample-result.ts";
import { blankPage } from "./blank-page.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { COARSE_GALA, inSmallProject, SHOP, save } from "./small-project.ts";

let out = "";
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), "hongbao-cli-"));
});
afterEach(() => rmSync(out, { recursive: true, force: true }));

const EVENING = SHOP.replace("{to: 30s}", "{from: 2015-02-18 20:00, to: 3h, seed: own}");
inSmallProject();
beforeEach(() => save("a.yaml", EVENING));

/** A run that ends at once with this result, and gets a blank report. */
const giving = (result: Result = sampleResult()): Partial<Backend> => ({
  simulate: async (_, { seed = "" }) => ({ ...result, seed }),
  renderReport: blankPage,
});

const RUN = ["run", "a.yaml", "--no-why"];

interface Outcome {
  code: number;
  stdout: string;
  stderr: string;
}

async function hongbao(words: string[], replaced: Partial<Backend> = {}): Promise<Outcome> {
  const terminal = fakeTerminal();
  const code = await main(words, terminal, { ...giving(), ...replaced });
  return { code, ...terminal.printed };
}

test("run writes result, report and tables, prints the summary and says where the files are", async () => {
  const { code, stdout, stderr } = await hongbao([...RUN, "--out", out]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  const written = tables(sampleResult()).map(({ file }) => file);
  expect(readdirSync(out).sort()).toEqual(["report.html", "result.json", ...written].sort());
  expect(stdout).toContain("shake");
  expect(stdout.split("\n")).toContain(
    `Report: ${join(out, "report.html")} (JSON and CSV files are in the same folder)`,
  );
});

test("with --json stdout carries the bytes of result.json and nothing else", async () => {
  const { stdout, stderr } = await hongbao([...RUN, "--out", out, "--json"]);
  expect(stdout).toBe(readFileSync(join(out, "result.json"), "utf8"));
  expect(stderr).toContain(`Report: ${join(out, "report.html")}`);
});

test("run with several workers draws the report on a thread of its own", async () => {
  const renderReport = () => Promise.reject(new Error("drawn on the main thread"));
  const words = ["run", "shop.yaml", "--no-why", "--no-what-if", "--out", out, "--workers", "2"];
  expect(await main(words, fakeTerminal(), { renderReport })).toBe(0);
  expect(readFileSync(join(out, "report.html"), "utf8")).toContain("<svg");
});

test("--no-report leaves the report out", async () => {
  await hongbao([...RUN, "--out", out, "--no-report"]);
  expect(existsSync(join(out, "report.html"))).toBe(false);
  expect(existsSync(join(out, "result.json"))).toBe(true);
});

test("Files left by an earlier run are reported, but not the user's tables.", async () => {
  await hongbao([...RUN, "--out", out]);
  writeFileSync(join(out, "prices.csv"), "server,100\n");
  const { stderr } = await hongbao([...RUN, "--out", out, "--no-report"]);
  expect(stderr).toBe("These files are left over from an earlier run: report.html\n");
});

test("report draws from result.json the same bytes that run wrote", async () => {
  const backend = { renderReport: async (result: object) => JSON.stringify(result) };
  await hongbao([...RUN, "--out", out], backend);
  const page = readFileSync(join(out, "report.html"), "utf8");
  const again = join(out, "again.html");
  expect((await hongbao(["report", join(out, "result.json"), "--out", again], backend)).code).toBe(0);
  expect(readFileSync(again, "utf8")).toBe(page);
});

for (const seed of ["007", "-1", "1e3", "0x10", "gala 2015", "true"])
  test(`--seed keeps its text exactly as typed: ${seed}`, async () => {
    const { stdout } = await hongbao([...RUN, "--out", out, "--seed", seed, "--json"]);
    expect(decodeResult(stdout).seed).toBe(seed);
  });

test("--scale, --from, --to and every --set reach the simulation, and the command in its result repeats them", async () => {
  const seen: unknown[] = [];
  const simulate: Backend["simulate"] = async ({ name, traffic }, { seed, k, fromMs, toMs }) => {
    seen.push({ name, load: traffic.load, seed, k, fromMs, toMs });
    return sampleResult();
  };
  const options = "--set traffic.load=2 --set name=x=-2 --scale 1/35 --from 22:29 --to 22:35".split(" ");
  const { stdout } = await hongbao([...RUN, "--out", out, "--json", ...options], { simulate });
  expect(seen).toEqual([{ name: "x=-2", load: 2, seed: "own", k: 35, fromMs: 8_940_000, toMs: 9_300_000 }]);
  expect(decodeResult(stdout).command).toBe(
    "npx --no-install hongbao run a.yaml --seed=own --scale 1/35 --set traffic.load=2 --set name=x=-2 --from 22:29 --to 22:35",
  );
});

const refused: [words: string[], message: string][] = [
  [[], `A command is missing.\n${overview()}`],
  [["help", "rnu"], 'command "rnu" is unknown: did you mean run?'],
  [["chekc", "--help"], 'command "chekc" is unknown: did you mean check?'],
  [["rum", "a.yaml"], 'command "rum" is unknown: did you mean run?'],
  [["val", "a.yaml"], 'command "val" is unknown: did you mean validate?'],
  [
    ["frobnicate"],
    'command "frobnicate" is unknown, expected one of: run, open, ask, fit, import, check, compare, baseline, validate, init, report, results, schema, keys, trace, selftest, sweep, merge, capacity, worker',
  ],
  [["run"], "a file is missing, expected: hongbao run <file>"],
  [["ask", "a.yaml"], "a question is missing, expected: hongbao ask <file> <question> [rules..]"],
  [["run", "a.yaml", "--sed", "1"], 'option "--sed" is unknown: did you mean --seed?'],
  [["run", "a.yaml", "--oout=x"], 'option "--oout" is unknown: did you mean --out?'],
  [["run", "a.yaml", "-q"], 'option "-q" is unknown: did you mean --quiet?'],
  [["run", "a.yaml", "b.yaml"], 'unexpected argument "b.yaml"'],
  [["run", "a.yaml", "--seed", "1", "--seed", "2"], "--seed: given 2 times, expected once"],
  [["run", "a.yaml", "--json", "--json=false"], "--json: given 2 times, expected once"],
  [["run", "a.yaml", "--seed"], "--seed: a value is missing"],
  [["run", "a.yaml", "--seed="], "--seed: a value is missing"],
  [["report", "-"], "-: this command does not read standard input, expected the name of a file"],
  [
    ["run", "a.yaml", "--out", "-"],
    "-: this command does not read standard input, expected the name of a file",
  ],
  [["validate", "-", "-"], "-: given 2 times, but standard input can be read only once"],
  [["run", ""], "FILE: the name is empty"],
  [
    ["run", "a.yaml", "--scale", "35"],
    '--scale: found "35", expected a scale such as 1/106, or 1/1 to simulate every request: it is not a fraction',
  ],
  [["run", "a.yaml", "--from", "23:00", "--to", "22:00"], "--from 23:00 is not before --to 22:00"],
  [["schema", "reslt"], 'schema: "reslt" is unknown, did you mean result?'],
];

for (const [words, message] of refused)
  test(`"hongbao ${words.join(" ")}" exits 2 with one message`, async () => {
    expect(await hongbao(words)).toEqual({ code: 2, stdout: "", stderr: `${message}\n` });
  });

for (const command of [
  "run",
  "check",
  "compare",
  "baseline",
  "validate",
  "init",
  "report",
  "schema",
  "selftest",
])
  test(`${command} --help shows examples, and its lines fit 80 columns`, async () => {
    const { code, stdout } = await hongbao([command, "--help"]);
    expect(code).toBe(0);
    expect(stdout).toContain(`hongbao ${command}`);
    expect(stdout).toMatch(/Examples:\n {2}hongbao /);
    expect(stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
  });

for (const words of [["--help"], ["-h"], ["help"], ["help", "--help"]])
  test(`"hongbao ${words.join(" ")}" shows all commands`, async () => {
    expect(await hongbao(words)).toEqual({ code: 0, stdout: `${overview()}\n`, stderr: "" });
  });

test("the overview names every command, and fits a screen of 24 lines and 80 columns", async () => {
  const { stderr } = await hongbao(["frobnicate"]);
  const names = stderr.trim().split("expected one of: ")[1]?.split(", ") ?? [];
  const lines = overview().split("\n");
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter((name) => !lines.some((line) => line.startsWith(`  ${name} `)))).toEqual([]);
  // One line is left for the prompt.
  expect(lines.length).toBeLessThan(24);
  // The last line has the path of the manual, whose length depends on the installation.
  expect(lines.slice(0, -1).filter((line) => line.length > 80)).toEqual([]);
});

test.each(["--help", "check --help"])('"hongbao %s" ends with the path of the manual', async (line) => {
  const { stdout } = await hongbao(line.split(" "));
  const [, path = ""] = /\nManual: (.*)\n$/.exec(stdout) ?? [];
  expect(path).toBe(join(ROOT, "docs/README.md"));
});

test("the overview begins with the eight commands of every day, and names the survey of failures", () => {
  const [first = "", ...others] = overview()
    .split(/^\S.*\n/m)
    .slice(1);
  const everyday = ["init", "open", "run", "check", "capacity", "ask", "validate", "keys"];
  expect(first.match(/(?<=^ {2})\w+/gm)).toEqual(everyday);
  expect(first).toContain("ask FILE failures");
  expect(others).toHaveLength(1);
});

for (const words of [
  ["help", "run"],
  ["run", "-h"],
])
  test(`"hongbao ${words.join(" ")}" is the help of run`, async () => {
    expect(await hongbao(words)).toEqual(await hongbao(["run", "--help"]));
  });

test("an interrupted run is written, marked incomplete, and exits 130", async () => {
  const terminal = fakeTerminal();
  const backend: Partial<Backend> = {
    simulate: async (_, { shouldStop }) => {
      terminal.interrupt();
      return shouldStop?.()
        ? sampleResult({ complete: false, incompleteBecause: ["interrupted"] })
        : sampleResult();
    },
  };
  expect(await main([...RUN, "--out", out], terminal, { ...giving(), ...backend })).toBe(130);
  expect(decodeResult(readFileSync(join(out, "result.json"), "utf8")).complete).toBe(false);
  expect(terminal.printed.stdout).toContain("the run is incomplete: interrupted");
});

test("a run that was cut short by the cap on events exits with 3", async () => {
  const capped = sampleResult({ complete: false, incompleteBecause: ["the cap on events was hit"] });
  expect((await hongbao([...RUN, "--out", out], giving(capped))).code).toBe(3);
});

test("A bug exits with 4 and a message how to report it, and shows the stack with --debug.", async () => {
  const backend: Partial<Backend> = {
    simulate: () => Promise.reject(new Error("set-03/db at 1234 ms: the queue is negative (seed s)")),
  };
  const { code, stderr } = await hongbao([...RUN, "--out", out], backend);
  expect(code).toBe(4);
  expect(stderr).toContain(
    "a bug in hongbao, not a mistake in your input: set-03/db at 1234 ms: the queue is negative (seed s)",
  );
  expect(stderr).toMatch(/Please report it/);
  expect(stderr).not.toMatch(/\n {4}at /);
  const { stderr: debugged } = await hongbao([...RUN, "--out", out, "--debug"], backend);
  expect(debugged).toMatch(/\n {4}at /);
});

test("If the simulated money does not add up, run reports a bug, and still writes the result for debugging.", async () => {
  const broken = sampleResult({ money: { ...sampleResult().money, violations: ["1 fen too much"] } });
  const { code, stderr } = await hongbao([...RUN, "--out", out], giving(broken));
  expect(code).toBe(4);
  expect(stderr).toContain("the simulated money does not add up: 1 fen too much");
  expect(existsSync(join(out, "result.json"))).toBe(true);
});

test("if the scenario's scale is a little too coarse for a verdict, run uses a finer one and says so, but never changes --scale", async () => {
  save("a.yaml", COARSE_GALA);
  const asked: (number | undefined)[] = [];
  const simulate: Backend["simulate"] = async (_, { k }) => {
    asked.push(k);
    return sampleResult();
  };
  const own = await hongbao([...RUN, "--out", out, "--quiet"], { simulate });
  expect(own.stderr).toBe("a.yaml: 1/2000 is too coarse for a verdict, so it runs at 1/1060\n");
  const output = await hongbao([...RUN, "--out", out, "--quiet", "--scale", "1/2000"], { simulate });
  expect(output.stderr).toBe("");
  expect(asked).toEqual([1060, 2000]);
});

test("validate notes that the scenario's scale is too coarse", async () => {
  save("a.yaml", COARSE_GALA);
  const { code, stdout, stderr } = await hongbao(["validate", "a.yaml"]);
  expect([code, stderr]).toEqual([0, ""]);
  expect(stdout.split("\n")).toEqual(
    expect.arrayContaining(["a.yaml: ok (town)", `  note: ${tooCoarseText(2000, 1060)}`]),
  );
});

test("validate lists the good files and the problems of all bad ones", async () => {
  for (const file of ["bad-1.yaml", "bad-2.yaml"]) save(file, SHOP.replace("version: 1", "version: 9"));
  const { code, stdout, stderr } = await hongbao(["validate", "bad-1.yaml", "a.yaml", "bad-2.yaml"]);
  expect([code, stdout.match(/^\S.*/gm)]).toEqual([2, ["a.yaml: ok (shop)"]]);
  expect(stderr.match(/^[^:\s]+:\d+/gm)).toEqual(["bad-1.yaml:1", "bad-2.yaml:1"]);
});

test("init writes a scenario, and overwrites one only with --force", async () => {
  const file = join(out, "mine.yaml");
  expect((await hongbao(["init", file])).code).toBe(0);
  expect(readFileSync(file, "utf8")).toBe(scenarioTemplate());
  writeFileSync(file, "precious");
  const { code, stderr } = await hongbao(["init", file]);
  expect(code).toBe(2);
  expect(stderr).toContain("already exists");
  expect(readFileSync(file, "utf8")).toBe("precious");
  expect((await hongbao(["init", file, "--force"])).code).toBe(0);
  expect(readFileSync(file, "utf8")).toBe(scenarioTemplate());
});

test("init --ci refuses names that a workflow cannot contain, before it writes anything", async () => {
  const refused = async (...words: string[]) => (await hongbao(["init", ...words])).stderr;
  expect(await refused("a.yaml", "--ci", "jenkins")).toContain('--ci: "jenkins" is unknown, expected github');
  expect(await refused("../a.yaml", "--ci", "github")).toContain("expected a scenario in this folder");
  expect(await refused(join(out, "a.yaml"), "--ci", "github")).toContain("in this folder");
  expect(await refused(["a$", "{{ secrets.x }}.yaml"].join(""), "--ci", "github")).toContain(
    "cannot hold the name",
  );
  const file = join(out, "a.yaml");
  expect(await refused(file, "--package", "./hongbao.tgz")).toContain("it needs --ci github");
  for (const name of ["hongbao", "hongbao@1.0.0", "hongbao@^1", "mine@npm:hongbao"])
    expect(await refused("a.yaml", "--ci", "github", "--package", name)).toContain(
      `--package: found ${name}, expected a git address or a tarball`,
    );
  expect(existsSync(file)).toBe(false);
});

test("an output folder that cannot be created, as when a file has its name, is refused before the run", async () => {
  const file = join(out, "file");
  writeFileSync(file, "");
  let ran = false;
  const backend: Partial<Backend> = {
    simulate: async () => {
      ran = true;
      return sampleResult();
    },
  };
  for (const folder of [file, join(file, "below"), ...(IS_LINUX ? ["/proc/hongbao"] : [])]) {
    const { code, stderr } = await hongbao(["run", "a.yaml", "--out", folder], backend);
    expect(code).toBe(2);
    expect(stderr).toMatch(new RegExp(`^cannot write to the folder ${folder}: .+\n$`));
  }
  expect(ran).toBe(false);
});

test("an output folder that is deleted during the run is created again", async () => {
  const backend: Partial<Backend> = {
    simulate: async () => {
      rmSync(out, { recursive: true });
      return sampleResult();
    },
  };
  expect((await hongbao([...RUN, "--out", out], backend)).code).toBe(0);
  expect(existsSync(join(out, "result.json"))).toBe(true);
});

test("If the output folder becomes unwritable during the run, run exits with 2 but still prints the summary.", async () => {
  const backend: Partial<Backend> = {
    simulate: async () => {
      rmSync(out, { recursive: true });
      writeFileSync(out, "now a file");
      return sampleResult();
    },
  };
  const { code, stdout, stderr } = await hongbao([...RUN, "--out", out], backend);
  expect(code).toBe(2);
  expect(stdout).toContain("shake");
  expect(stdout).not.toMatch(/^(?:Report|Result):/m);
  expect(stderr).toContain(`cannot write to the folder ${out}`);
});
