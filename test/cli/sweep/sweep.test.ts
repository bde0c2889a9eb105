import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import {
  decodeFinishedRun,
  encodeFinishedRun,
  type FinishedOutcome,
} from "../../../src/result/sweep/finished-run.ts";
import { sweepResultSchema } from "../../../src/result/sweep/sweep-result.ts";
import { IS_UNIX } from "../../platform.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { BIN, deskFile, finished, hongbao, killedAndResumed, movedAfter } from "./sweep-process.ts";

let folder = "";
let file = "";
/** A whole sweep and its three parts, which most tests begin with. */
let whole: Awaited<ReturnType<typeof here>>;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-sweep-"));
  file = deskFile(folder);
  whole = await here(...sweep("whole", "--workers", "1", "--results"));
  for (const part of ["1/3", "2/3", "3/3"]) {
    const { code } = await here(...sweep(`part ${part[0]}`, "--workers", "1", "--results", "--shard", part));
    expect(code).toBe(0);
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs hongbao in this process, which is quicker than to start another. */
async function here(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(words[0] === "merge" ? words : [...words, "--quiet"], terminal);
  return { code, ...terminal.printed };
}

const out = (name: string): string => join(folder, name);
const SERVERS = ["--vary", "stations.desk.servers=10..12", "--seeds", "4"];
const sweep = (name: string, ...more: string[]) => ["sweep", file, ...SERVERS, "--out", out(name), ...more];

/** Copies the finished sweep to another folder. */
function copyOfWhole(name: string): void {
  cpSync(out("whole"), out(name), { recursive: true, preserveTimestamps: true });
}

/** The text of each file in a sweep's folder. */
function documents(name: string): Record<string, string> {
  const names = readdirSync(out(name)).filter((file) => file !== "runs");
  const runs = readdirSync(join(out(name), "runs")).map((file) => join("runs", file));
  return Object.fromEntries(
    [...names, ...runs].map((file) => [file, readFileSync(join(out(name), file), "utf8")]),
  );
}

test("a sweep writes JSON, tables and a report, with the same bytes for one worker, for two, and merged from three parts", async () => {
  expect(whole.code).toBe(0);
  expect(whole.stdout).toMatch(/\n\nstations\.desk\.servers +runs +slow +full/);
  expect(whole.stdout).toMatch(/\n12 +4\/4, best /);
  const documentsOfWhole = documents("whole");
  const [headline] = whole.stdout.split("\n");
  expect(headline).toMatch(/^Best for users: with 1\d servers\.$/);
  expect(documentsOfWhole["report.html"]?.replaceAll("\u00a0", " ")).toContain(`<bdi>${headline}</bdi></h1>`);
  expect(Object.keys(documentsOfWhole).filter((name) => !name.startsWith("runs/"))).toEqual(
    expect.arrayContaining(["plan.json", "points.csv", "report.html", "runs.csv", "sweep.json"]),
  );
  expect(Object.keys(documentsOfWhole).filter((name) => name.endsWith(".result.json"))).toHaveLength(12);

  const pool = await here(...sweep("pool", "--workers", "2", "--results"));
  expect(pool).toMatchObject({ code: 0, stderr: "" });
  expect(documents("pool")).toEqual(documentsOfWhole);

  const merged = await here(
    "merge",
    ...["1", "2", "3"].map((part) => out(`part ${part}`)),
    "--out",
    out("merged"),
  );
  expect(merged.code).toBe(0);
  expect(documents("merged")).toEqual(documentsOfWhole);
});

test("sweep --results stores the same result.json of a run as hongbao run, except for the command in it", async () => {
  const { plan } = sweepResultSchema.parse(
    JSON.parse(readFileSync(join(out("whole"), "sweep.json"), "utf8")),
  );
  const job = plan.points[1]?.jobs[2];
  const kept = readFileSync(join(out("whole"), "runs", `${job}.result.json`), "utf8");
  await here(
    "run",
    file,
    "--set",
    "stations.desk.servers=11",
    "--seed",
    plan?.seeds[2] ?? "",
    "--out",
    out("one"),
  );
  const result = JSON.parse(readFileSync(join(out("one"), "result.json"), "utf8"));
  expect(JSON.parse(kept)).toEqual({ ...result, command: "" });
});

test("after a budget's limit has changed, a sweep repeats its runs only if --results has to store the new limit", async () => {
  const words = ["sweep", file, "--seeds", "4", "--workers", "1", "--out", out("limited")];
  const { stderr } = await here(...words, "--results", "--vary", "stations.desk.servers=10");
  expect(stderr).toBe("");
  const limit = ["--vary", "stations.desk.servers=10", "--set", "budgets.slow.max=77s"];
  expect((await here(...words, ...limit)).stderr).toBe("4 of 4 runs were already done\n");
  expect((await here(...words, ...limit, "--results")).stderr).toBe("");
  expect((await here(...words, ...limit, "--results")).stderr).toBe("4 of 4 runs were already done\n");
});

test("merge says how many runs are missing, and refuses the folder of another sweep", async () => {
  const { code, stderr, stdout } = await here("merge", out("part 1"), out("part 3"), "--out", out("gap"));
  expect(code).toBe(3);
  expect(stderr).toContain("4 runs are missing");
  expect(stdout).toMatch(/\n10 +3\/4 /);
  await here(
    "sweep",
    file,
    "--vary",
    "stations.desk.servers=10,11",
    "--seeds",
    "4",
    "--shard",
    "1/2",
    "--workers",
    "1",
    "--out",
    out("other"),
  );
  const other = await here("merge", out("part 1"), out("other"), folder);
  expect(other.code).toBe(2);
  expect(other.stderr).toMatch(
    /other: it belongs to another sweep than .*part 1: another scenario, or other points/,
  );
  expect(other.stderr).toMatch(/it has no plan\.json of a sweep/);
});

test("a sweep that was killed (-9) and is started again keeps all finished runs, and does none of them twice", async () => {
  const words = sweep("killed", "--workers", "1", "--results");
  const { ended, rewritten } = await killedAndResumed(words, out("killed"), [3], () => here(...words));
  expect(ended).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^\d+ of 12 runs were already done\n$/),
  });
  expect(rewritten).toEqual([]);
  expect(finished(out("killed")).size).toBe(12);
  expect(documents("killed")).toEqual(documents("whole"));
});

test("a sweep stops with a clear message if its folder vanishes, and continues from there once the folder is back", async () => {
  const command = sweep("unplugged", "--workers", "1");
  const vanishing = movedAfter(5, out("unplugged"), out("elsewhere"));
  const { code, stderr } = await hongbao([...command, "--quiet"], vanishing).ended;
  expect(code).toBe(2);
  expect(stderr).toMatch(/cannot write to the folder .*runs: there is no such file or folder/);
  expect(stderr).toMatch(/\d+ of 12 runs are done and stored: repeat the command to continue/);
  expect(existsSync(out("unplugged"))).toBe(false);
  renameSync(out("elsewhere"), out("unplugged"));
  expect(finished(out("unplugged")).size).toBe(5);
  expect(await here(...command)).toMatchObject({ code: 0, stderr: "5 of 12 runs were already done\n" });
});

test.runIf(IS_UNIX)(
  "a full disk stops a sweep with a clear message, and the runs that fit are kept",
  async () => {
    // A limit on file sizes stands in for a full disk: a run of many requests has a document above it.
    const line = `ulimit -f 10; exec "$0" "$@"`;
    const words = [
      "sweep",
      file,
      "--vary",
      "run.requests=20,40,20k",
      "--seeds",
      "2",
      "--workers",
      "1",
      "--quiet",
    ];
    let failure: { status?: number; stderr?: Buffer } = {};
    try {
      execFileSync("bash", ["-c", line, process.execPath, BIN, ...words, "--out", out("full")], {
        stdio: "pipe",
      });
    } catch (error) {
      failure = error as typeof failure;
    }
    expect(failure.status).toBe(2);
    expect(String(failure.stderr)).toMatch(
      /cannot write to the folder .*: files of this size are not allowed here\n4 of 6 runs are done and stored/,
    );
    expect(finished(out("full")).size).toBe(4);
    expect(readdirSync(join(out("full"), "runs")).filter((name) => !name.endsWith(".json"))).toEqual([]);
  },
);

test("a sweep repeats a run whose file is damaged", async () => {
  copyOfWhole("broken");
  const [name] = finished(out("broken")).keys();
  const path = join(out("broken"), "runs", name ?? "");
  const text = readFileSync(path, "utf8");
  writeFileSync(path, text.slice(0, 100));
  expect((await here(...sweep("broken", "--workers", "1"))).stderr).toBe("11 of 12 runs were already done\n");
  expect(readFileSync(path, "utf8")).toBe(text);
});

/** Gives one run of a folder another outcome. */
function rewrite(name: string, outcomeOf: (was: FinishedOutcome) => FinishedOutcome): void {
  const [file = ""] = finished(out(name)).keys();
  const path = join(out(name), "runs", file);
  const key = file.replace(".json", "");
  const was = decodeFinishedRun(key, readFileSync(path, "utf8"));
  if (was === undefined) throw new Error(`${path} is no run`);
  writeFileSync(path, encodeFinishedRun(key, outcomeOf(was)));
}

test("a sweep repeats a run that failed, and merge takes it from another folder in which it succeeded", async () => {
  for (const name of ["tried", "failed"]) copyOfWhole(name);
  const whole = documents("tried");
  for (const name of ["tried", "failed"]) rewrite(name, () => ({ kind: "failed", message: "out of memory" }));
  expect((await here("merge", out("failed"), "--out", out("alone"))).stderr).toMatch(
    /^failed: .*out of memory/,
  );
  const again = await here(...sweep("tried", "--workers", "1"));
  expect(again).toMatchObject({ code: 0, stderr: "11 of 12 runs were already done\n" });
  expect(documents("tried")).toEqual(whole);
  expect((await here("merge", out("failed"), out("tried"), "--out", out("both"))).code).toBe(0);
  expect(documents("both")).toEqual(whole);
});

test("a part of a sweep exits with 3 and says why if one of its runs was cut short", async () => {
  const part = sweep("cut", "--workers", "1", "--shard", "1/2");
  expect((await here(...part)).code).toBe(0);
  rewrite("cut", (was) =>
    was.kind === "failed"
      ? was
      : { ...was, replication: { ...was.replication, complete: false, incompleteBecause: ["too long"] } },
  );
  const { code, stderr } = await here(...part);
  expect({ code, stderr }).toEqual({
    code: 3,
    stderr: expect.stringMatching(/\nincomplete: .*: too long\n$/),
  });
});

test.each<[words: string[], complaint: RegExp]>([
  [[], /--vary: it is missing/],
  [["--vary", "stations.desk.servers=0,10"], /stations\.desk\.servers: found 0/],
  [
    ["--vary", "stations.desk.severs=1..3"],
    /^--vary: stations.desk: unknown key "severs" .*"servers"\?\)\n$/,
  ],
  [["--vary", "stations.desk.servers=5..3"], /--vary: found "5\.\.3": 5 is not below 3/],
  [["--vary", "stations.dsk.servers=5"], /did you mean "desk"/],
  [["--vary", "stations.desk.servers=5", "--set", "stations.desk.servers=6"], /given twice/],
  [["--vary", "stations.desk.servers=5", "--shard", "3/2"], /--shard: found "3\/2"/],
  [["--vary", "stations.desk.servers=5", "--seeds", "0"], /--seeds: found "0"/],
  [["--vary", "run.to=21:00,22:00", "--to", "23:00"], /--vary run\.to: --to sets it for all points/],
  [
    ["--vary", "run.begin=21:00,22:00", "--from", "20:30"],
    /--vary run\.begin: --from sets it for all points/,
  ],
  [["--vary", "stations.desk.servers=5", "--scale", "1/2"], /--scale: not available for labs/],
  [
    ["--vary", "stations.desk.servers=5", "--queue", "http://:secret@x"],
    /^--queue: expected an address (?!.*secret)/,
  ],
  [
    ["--vary", "stations.desk.servers=5", "--queue", "redis://x", "--workers", "2"],
    /^--workers: not available with --queue/,
  ],
])("bad input is reported before anything is written: %s", async (words, complaint) => {
  const { code, stderr } = await here("sweep", file, "--out", out("bad"), ...words);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(complaint) });
  expect(existsSync(out("bad"))).toBe(false);
});
