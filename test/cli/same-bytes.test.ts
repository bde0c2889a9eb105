import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";

/** Four seconds of a smaller architecture, with a fault so that every part of the output is filled. */
const SCENARIO = `version: 1
name: 春节 "four seconds"
run: {from: 2015-02-18 23:59:58, to: 4s, drain: 6s, scale: 1/1000, seed: one}
traffic:
  shake: {background: [{from: 0s, to: 4s, rate: 300k/s}]}
  send: {background: [{from: 0s, to: 4s, rate: 5k/s}]}
sets: {count: 6}
faults:
  - {kind: cutLine, line: sz-sh-main, at: 1s, for: 2s}
budgets:
  - {id: answered, figure: availability, min: 90%}
  - {id: fast, figure: latency, step: shake, clock: service, max: 100us, slices: {each: 1s, bad: 2}}
  - {id: sets, figure: utilisation, of: sets, judge: each, parts: [set-00, set-01], max: 100%}
`;

const COMMANDS = {
  run: ["--out", "run", "--json"],
  check: [
    "--seeds",
    "5",
    "--fail-on",
    "never",
    "--json",
    "--junit",
    "check/c.xml",
    "--markdown",
    "check/c.md",
    "--html",
    "check/c.html",
  ],
  compare: [
    "--b",
    "client.retries=0",
    "--seeds",
    "2",
    "--json",
    "--markdown",
    "compare/c.md",
    "--html",
    "compare/c.html",
  ],
  "baseline write": ["--out", "baseline/b.json"],
};
type Name = keyof typeof COMMANDS;
const NAMES = Object.keys(COMMANDS) as Name[];

const ELSEWHERE = { TZ: "Pacific/Kiritimati", LANG: "tr_TR.UTF-8", LC_ALL: "tr_TR.UTF-8", COLUMNS: "40" };
/** Another version of Node.js, if installed: .ci/run installs it. */
const OTHER_NODE = process.env.HONGBAO_OTHER_NODE;

/** Runs all commands in one process with one pool of workers: a process each would load the simulator three times. */
const IN_TURN = `
const [{ main }, { BACKEND }, { workerPool }, { processTerminal }] = await Promise.all(
  ["cli/main", "cli/backend", "analysis/execute/worker-pool", "cli/terminal/process-terminal"].map((name) =>
    import(${JSON.stringify(join(ROOT, "dist"))} + "/" + name + ".js")));
const pool = workerPool({ workers: 2 });
const onThreads = async () => ({ ...pool, close: async () => {} });
const executor = (workers) => (workers === 1 ? BACKEND.executor(1) : onThreads());
for (const words of JSON.parse(process.argv[2])) {
  process.exitCode ||= await main(words, processTerminal(), { executor });
  await new Promise((resolve) => process.stdout.write("\\0", resolve));
}
await pool.close();`;

let folder = "";
let here: Record<Name, string[]>;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-bytes-"));
  here = inAnotherProcess("here", NAMES, 1);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function folderWithScenario(name: string): string {
  const made = join(folder, name);
  mkdirSync(made);
  writeFileSync(join(made, "a.yaml"), SCENARIO);
  return made;
}

function wordsFor(workers: number, names: readonly Name[]): string[][] {
  return names.map((name) => [
    ...name.split(" "),
    "a.yaml",
    ...COMMANDS[name],
    "--quiet",
    "--workers",
    `${workers}`,
  ]);
}

/** The output of each command, and the names and contents of its files. */
function writtenIn(place: string, names: readonly Name[], printed: readonly string[]) {
  const files = (name: Name): string[] => {
    const out = join(folder, place, name.split(" ")[0] ?? "");
    return readdirSync(out)
      .sort()
      .map((file) => `${file}\n${readFileSync(join(out, file), "utf8")}`);
  };
  return Object.fromEntries(names.map((name, i) => [name, [printed[i] ?? "", ...files(name)]])) as Record<
    Name,
    string[]
  >;
}

/** Runs commands in a process and a folder of their own. All use the same build, because a report contains functions as text. */
function inAnotherProcess(
  place: string,
  names: readonly Name[],
  workers: number,
  env: Record<string, string> = {},
  node = process.execPath,
) {
  const script = join(folder, "in-turn.mjs");
  writeFileSync(script, IN_TURN);
  const { status, stdout, stderr } = spawnSync(node, [script, JSON.stringify(wordsFor(workers, names))], {
    cwd: folderWithScenario(place),
    encoding: "utf8",
    env: { ...process.env, ...env },
  });
  expect({ status, stderr: stderr.replace(/^(Wrote|Report:) .*\n/gm, "") }).toEqual({
    status: 0,
    stderr: "",
  });
  return writtenIn(place, names, stdout.split("\0"));
}

test("the same scenario and seed give the same output and files, byte for byte, in any folder, time zone and language, with one worker or two", () => {
  const there = inAnotherProcess("there", NAMES, 2, ELSEWHERE);
  expect(here.run.map((text) => text.split("\n", 1)[0])).toEqual(
    expect.arrayContaining(["report.html", "result.json", "steps.csv", "sets.csv"]),
  );
  expect(NAMES.map((name) => here[name].length)).toEqual([expect.any(Number), 4, 3, 2]);
  for (const name of NAMES)
    for (const [i, text] of here[name].entries())
      expect(there[name][i] === text, `${name}: ${text.slice(0, 20)}`).toBe(true);
});

test.runIf(OTHER_NODE)(
  "Another version of Node.js gives the same output and files, byte for byte, and prints no warnings.",
  () => {
    const there = inAnotherProcess("other-node", ["run"], 2, {}, OTHER_NODE);
    for (const [i, text] of here.run.entries()) expect(there.run[i] === text, text.slice(0, 20)).toBe(true);
  },
);
