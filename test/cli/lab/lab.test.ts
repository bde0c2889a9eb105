import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const LAB = join(ROOT, "scenarios/lab/mm1.yaml");

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-lab-"));
  const before = process.cwd();
  process.chdir(folder);
  return () => {
    process.chdir(before);
    rmSync(folder, { recursive: true, force: true });
  };
});

async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const status = await main(words, terminal);
  return { status, ...terminal.printed };
}

/** Options that make the M/M/1 lab much shorter, with wider tolerances. */
const SHORT = ["--set", "run.requests=40k", "--set", "run.replications=20", ...widened(8)];

function widened(factor: number): string[] {
  const { length } = readFileSync(LAB, "utf8").match(/figure:/g) ?? [];
  return Array.from({ length }, (_, i) => ["--set", `exact.${i}.tolerance=${3 * factor}%`]).flat();
}

test("run simulates a lab, prints and writes its result, and gives the same bytes when repeated", async () => {
  const first = await hongbao("run", LAB, "--quiet", "--out", "a", ...SHORT);
  expect(first).toMatchObject({ status: 0, stderr: "" });
  expect(first.stdout).toMatch(/^M\/M\/1: 20 runs of 40 k requests after a warm-up of 5 k\n/);
  expect(first.stdout).toMatch(/desk: mean wait +4 s +\S+ s .* holds/);
  expect(readdirSync(join(folder, "a")).sort()).toEqual([
    "exact.csv",
    "report.html",
    "result.json",
    "series.csv",
    "sources.csv",
    "stations.csv",
  ]);
  const json = await hongbao("run", LAB, "--quiet", "--json", "--out", "b", ...SHORT);
  const text = readFileSync(join(folder, "a/result.json"), "utf8");
  expect(json.stdout).toBe(text);
  expect(JSON.parse(text)).toMatchObject({
    format: "hongbao-lab-result",
    version: 1,
    complete: true,
    command: expect.stringMatching(
      /^npx --no-install hongbao run .+ --seed=mm1 --set run\.requests=40k --set run\.replications=20 /,
    ),
  });
});

test("run exits with 3 if a lab is too short to compare with its exact values, and with 1 if it misses one", async () => {
  const short = ["--quiet", "--set", "run.requests=500", "--set", "run.warmup=100"];
  expect((await hongbao("run", LAB, ...short)).status).toBe(3);
  const wrong = ["--quiet", ...SHORT, "--set", "exact.0.is=2s"];
  const { status, stdout } = await hongbao("run", LAB, ...wrong);
  expect(stdout).toMatch(/desk: mean wait +2 s .* fails/);
  expect(status).toBe(1);
});

test("--workers is refused: it would do nothing for a lab", async () => {
  const { status, stderr } = await hongbao("run", LAB, "--workers=2");
  expect(stderr).toMatch(/^--workers: not available for labs/);
  expect(status).toBe(2);
});

test.each(["--scale=1/2", "--from=20:01", "--to=20:02"])(
  "%s is refused: a lab has no clock and no scale",
  async (option) => {
    const { status, stderr } = await hongbao("run", LAB, option);
    expect(stderr).toMatch(/^--(?:scale|from|to): not available for labs/);
    expect(status).toBe(2);
  },
);

test("validate accepts a lab, and reports errors in a lab", async () => {
  expect((await hongbao("validate", LAB)).stdout).toBe(`${LAB}: ok (M/M/1)\n`);
  const { status, stderr } = await hongbao("validate", LAB, "--set", "stations.desk.servers=0");
  expect(stderr).toMatch(/stations\.desk\.servers: found 0.*may not be zero/);
  expect(status).toBe(2);
});

const FEW = ["--quiet", "--set", "run.requests=2k", "--set", "run.replications=2", "--set", "exact=[]"];

test("--requests writes a row for every request, the same bytes for the same seed", async () => {
  for (const name of ["a.csv", "b.csv"])
    expect(await hongbao("run", LAB, ...FEW, "--requests", `deep/${name}`)).toMatchObject({
      status: 0,
      stderr: "",
    });
  const text = readFileSync(join(folder, "deep/a.csv"), "utf8");
  expect(readFileSync(join(folder, "deep/b.csv"), "utf8")).toBe(text);
  const [head, ...rows] = text.trimEnd().split("\n");
  expect(head).toBe(
    "replication,request,source,phase,start [ms],end [ms],latency [ms],waited [ms],attempts,outcome,reason",
  );
  expect(rows.length).toBe(2 * (2000 + 5000));
  expect(rows.filter((row) => row.includes(",counted,")).length).toBe(4000);
  expect(readdirSync(join(folder, "deep")).sort()).toEqual(["a.csv", "b.csv"]);
});

test.each([
  ["an architecture", "scenarios/gala-peak.yaml", "r.csv", /^--requests: only for labs/],
  ["a folder", "scenarios/lab/mm1.yaml", ".", /^cannot write \.: it is a folder/],
  [
    "a table of the run",
    "scenarios/lab/mm1.yaml",
    "out/sources.csv",
    /sources.csv: this command writes another file/,
  ],
])("--requests is refused for %s", async (_, scenario, path, message) => {
  const words = ["run", join(ROOT, scenario), "--out", "out", "--requests", path];
  expect(await hongbao(...words)).toMatchObject({ status: 2, stderr: expect.stringMatching(message) });
});

test("--requests never replaces the lab's own file", async () => {
  copyFileSync(LAB, join(folder, "own"));
  const { status, stderr } = await hongbao("run", "own", "--out", "out", "--requests", "own");
  expect({ status, stderr }).toEqual({
    status: 2,
    stderr: expect.stringContaining("cannot write own: it is an input"),
  });
});

const MEASURED = `version: 1
kind: lab
name: measured
run: {requests: 1k, replications: 2, seed: s}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {file: series.csv}}]
budgets: [{id: wait, of: desk, figure: wait.p90, max: 1s}]
`;

test.each([
  ["run", "--out", "."],
  ["run", "--out", "out", "--requests", "series.csv"],
  ["check", "--markdown", "series.csv"],
  ["compare", "--b", "stations.desk.servers=12", "--markdown", "series.csv"],
  ["baseline write", "--out", "series.csv"],
])("%s never replaces the measured values that it reads", async (command, ...options) => {
  writeFileSync("measured.yaml", MEASURED);
  writeFileSync("series.csv", "900ms\n1100ms\n");
  const { status, stderr } = await hongbao(...command.split(" "), "measured.yaml", ...options);
  expect(stderr).toMatch(/^cannot write .*series\.csv.* is an input/);
  expect(status).toBe(2);
  expect(readFileSync("series.csv", "utf8")).toBe("900ms\n1100ms\n");
});

test("report draws a lab's result again, to the byte", async () => {
  await hongbao("run", LAB, ...FEW, "--out", "out");
  const page = readFileSync(join(folder, "out/report.html"), "utf8");
  expect((await hongbao("report", "out/result.json", "--out", "again.html")).status).toBe(0);
  expect(readFileSync(join(folder, "again.html"), "utf8")).toBe(page);
  const { status, stderr } = await hongbao("report", "out/result.json", "out/result.json");
  expect(stderr).toMatch(/unexpected file, because out\/result\.json is the result of a lab/);
  expect(status).toBe(2);
});
