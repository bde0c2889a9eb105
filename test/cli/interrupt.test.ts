import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { processTerminal } from "../../src/cli/terminal/process-terminal.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { IS_LINUX, IS_UNIX } from "../platform.ts";
import { COMMANDS, interrupted, SHORT_COMMANDS } from "./interrupted-command.ts";

const BIN = fileURLToPath(new URL("../../bin/hongbao.js", import.meta.url));

/** A scenario that runs for minutes unless it is interrupted. */
const LONG = `version: 1
name: long
run: {from: 2015-02-18 20:00, to: 3h, scale: 1/106}
traffic:
  shake: {background: [{from: 0s, to: 3h, rate: 10M/s}]}
  send: {background: [{from: 0s, to: 3h, rate: 2k/s}]}
`;

/** A scenario whose architecture takes seconds to build. */
const LARGE = `version: 1
name: large
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1h}
access: {servers: 100k}
sets: {count: 1k}
traffic: {page: {background: [{from: 0s, to: 1h, rate: 1M/s}]}}
requests: {page: {does: [read: 1]}}
`;

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-stop-"));
  writeFileSync(join(folder, "long.yaml"), LONG);
  return () => rmSync(folder, { recursive: true, force: true });
});

interface End {
  code: number | null;
  signal: string | null;
}

/** Processor time after which a run is in full swing, once its folder is there [ms]. */
const IN_SWING_MS = 2000;

function start(...words: string[]): { child: ChildProcess; end: Promise<End> } {
  const child = spawn(process.execPath, [BIN, ...words], { cwd: folder, stdio: "ignore" });
  const end = new Promise<End>((resolve) => child.on("close", (code, signal) => resolve({ code, signal })));
  return { child, end };
}

/** Waits until a run has created its folder and has since used this much CPU time, however busy the machine is. */
async function hasWorked(name: string, pid: number | undefined, cpuMs: number): Promise<void> {
  while (!existsSync(join(folder, "reports", name))) await sleep(20);
  const used = () => {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
    // User and system time, in hundredths of a second.
    return 10 * (Number(fields[11]) + Number(fields[12]));
  };
  const before = used();
  while (used() < before + cpuMs) await sleep(20);
}

async function startRun(): Promise<{ child: ChildProcess; end: Promise<End> }> {
  const run = start("run", "long.yaml", "--no-report");
  await hasWorked("long", run.child.pid, IN_SWING_MS);
  return run;
}

/** Checks that an incomplete result was written. */
function expectPartialResult(): void {
  const result = decodeResult(readFileSync(join(folder, "reports/long/result.json"), "utf8"));
  expect(result.complete).toBe(false);
  expect(result.incompleteBecause).toEqual(["interrupted"]);
}

test.runIf(IS_LINUX)(
  "Ctrl-C ends a run with exit code 130, and what was simulated so far is written and marked incomplete",
  async () => {
    const { child, end } = await startRun();
    child.kill("SIGINT");
    expect(await end).toEqual({ code: 130, signal: null });
    expectPartialResult();
  },
);

test.runIf(IS_LINUX)("after Ctrl-C no report is drawn, which would take longer than all else", async () => {
  const { child, end } = start("run", "long.yaml");
  await hasWorked("long", child.pid, IN_SWING_MS);
  child.kill("SIGINT");
  expect(await end).toEqual({ code: 130, signal: null });
  expectPartialResult();
  expect(readdirSync(join(folder, "reports/long"))).not.toContain("report.html");
});

test.runIf(IS_LINUX)("Ctrl-C ends a run whose world is still being built, and writes nothing", async () => {
  writeFileSync(join(folder, "large.yaml"), LARGE);
  const { child, end } = start("run", "large.yaml");
  await hasWorked("large", child.pid, 500);
  child.kill("SIGINT");
  expect(await end).toEqual({ code: 130, signal: null });
  expect(readdirSync(join(folder, "reports/large"))).toEqual([]);
});

test.runIf(IS_UNIX)("SIGTERM interrupts as Ctrl-C does", async () => {
  const interrupted = new Promise<void>((resolve) => processTerminal().onInterrupt(resolve));
  process.kill(process.pid, "SIGTERM");
  await interrupted;
});

test.runIf(IS_LINUX)("closing the terminal ends a run as Ctrl-C does", async () => {
  // The shell that survives the terminal writes down how the run ended.
  const night = `sh -c 'echo $$ > pid; exec "$NODE" "$BIN" run long.yaml --no-report'`;
  const run = `(trap "" HUP; ${night}; echo $? > code) & wait`;
  const env = { ...process.env, SHELL: "/bin/sh", NODE: process.execPath, BIN };
  const terminal = spawn("script", ["-qec", run, "/dev/null"], { cwd: folder, env, stdio: "ignore" });
  const written = async (name: string): Promise<string> => {
    const text = () => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), "utf8") : "");
    while (text() === "") await sleep(20);
    return text();
  };
  await hasWorked("long", Number(await written("pid")), IN_SWING_MS);
  terminal.kill("SIGKILL");
  expect(await written("code")).toBe("130\n");
  expectPartialResult();
});

test.runIf(IS_LINUX)("a second Ctrl-C ends a run at once, and no half-written result stays", async () => {
  const { child, end } = await startRun();
  while (child.exitCode === null && child.signalCode === null) {
    child.kill("SIGINT");
    await sleep(5);
  }
  expect(await end).toEqual({ code: null, signal: "SIGINT" });
  expect(readdirSync(join(folder, "reports/long")).filter((name) => !name.startsWith("."))).toEqual([]);
});

// `npm run study -- test/study/interrupts.study.ts` interrupts each command at ten random moments.
test
  .runIf(IS_LINUX)
  .each([
    ...COMMANDS.map((words, i) => [words.join(" "), words, 900 + 250 * i] as const),
    ...SHORT_COMMANDS.map((words, i) => [words.join(" "), words, 250 + 50 * i] as const),
  ])(
  'Ctrl-C in the middle of "%s" is no bug of hongbao, and leaves each scenario whole',
  async (_, words, cpuMs) => {
    const { code, stderr, isWhole } = await interrupted(words, cpuMs);
    expect([stderr, isWhole]).toEqual([expect.not.stringContaining("bug in hongbao"), true]);
    // On a fast machine the command may have ended; before it listens, the signal itself ends it.
    expect([0, 1, 3, 130, null]).toContain(code);
  },
);
