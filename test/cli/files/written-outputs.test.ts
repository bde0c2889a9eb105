import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { prepareTargets, writeTargets } from "../../../src/cli/files/written-outputs.ts";
import { IS_UNIX } from "../../platform.ts";
import { fakeTerminal } from "../fake-terminal.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-targets-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Writes a text to a target as a command does. Returns the additional output. */
async function write(file: string, text: (bytesMax?: number) => string, env: Record<string, string> = {}) {
  const terminal = fakeTerminal({ env });
  const targets = new Map([[file, "markdown"]]);
  await prepareTargets(targets, terminal);
  const { failure } = await writeTargets(targets, async (_, bytesMax) => text(bytesMax), terminal);
  expect(failure).toBe(undefined);
  return terminal.printed;
}

test("the next run replaces a file completely", async () => {
  const file = join(folder, "summary.md");
  for (const text of ["the first run, which had more to say\n", "the second\n"])
    await write(file, () => text);
  expect(readFileSync(file, "utf8")).toBe("the second\n");
});

test("text is appended to the summary of a GitHub step, separated by empty lines", async () => {
  const file = join(folder, "step");
  const env = { GITHUB_STEP_SUMMARY: file };
  await write(file, () => "# check\n", env);
  await write(file, () => "# compare\n", env);
  expect(readFileSync(file, "utf8")).toBe("# check\n\n\n# compare\n");
});

test("the summary of a GitHub step never grows beyond the 1 MiB that GitHub accepts", async () => {
  const file = join(folder, "step");
  const env = { GITHUB_STEP_SUMMARY: file };
  writeFileSync(file, "x".repeat(1024 * 1024 - 10_000));
  let room = 0;
  await write(
    file,
    (bytesMax = 0) => {
      room = bytesMax;
      return "y".repeat(bytesMax);
    },
    env,
  );
  expect(room).toBeGreaterThan(8000);
  const full = readFileSync(file, "utf8");
  expect(full.length).toBeLessThanOrEqual(1024 * 1024);
  const { stderr } = await write(file, () => "z", env);
  expect(stderr).toBe(`Nothing was added to ${file}: this step's summary is full\n`);
  expect(readFileSync(file, "utf8")).toBe(full);
});

test.runIf(IS_UNIX)("an output called /dev/stdout or /dev/stderr is printed there", async () => {
  for (const path of ["/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"])
    expect(await write(path, () => "text")).toEqual({ stdout: "text", stderr: "" });
  expect(await write("/dev/stderr", () => "text")).toEqual({ stdout: "", stderr: "text" });
});

test.runIf(IS_UNIX)("a named pipe gets the text and stays a pipe", async () => {
  const pipe = join(folder, "pipe");
  expect(spawnSync("mkfifo", [pipe]).status).toBe(0);
  const reader = spawn("cat", [pipe]);
  let read = "";
  reader.stdout.on("data", (data) => {
    read += data;
  });
  const ended = new Promise((resolve) => reader.on("close", resolve));
  await write(pipe, () => "text");
  await ended;
  expect(read).toBe("text");
  expect(spawnSync("test", ["-p", pipe]).status).toBe(0);
});

test.runIf(IS_UNIX)("an output that cannot be written is reported in advance", async () => {
  const prepared = prepareTargets(new Map([["/dev/fd/987", "markdown"]]), fakeTerminal());
  await expect(prepared).rejects.toThrow("cannot write /dev/fd/987: there is no such file or folder");
});
