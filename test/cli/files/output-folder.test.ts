import { spawn } from "node:child_process";
import {
  chmodSync,
  chownSync,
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
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  prepareFile,
  prepareFolder,
  temporaryName,
  writeFiles,
} from "../../../src/cli/files/output-folder.ts";
import { IS_UNIX } from "../../platform.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-out-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test("a folder is made with its parents, and left empty", async () => {
  const deep = join(folder, "a/b/c");
  await prepareFolder(deep);
  expect(readdirSync(deep)).toEqual([]);
});

test("temporary files of this process and of ended ones are deleted; those of other running processes and machines stay", async () => {
  const gone = await deadProcess();
  const ours = temporaryName("x");
  const numbered = (pid: number) => ours.replace(`-${process.pid}-`, `-${pid}-`);
  const others = [numbered(1), `.hongbao-another_machine-${gone}-x.tmp`, ".hongbao-notes.tmp", "notes.txt"];
  for (const name of [ours, numbered(gone), ...others]) writeFileSync(join(folder, name), "");
  await prepareFolder(folder);
  expect(readdirSync(folder).sort()).toEqual([...others].sort());
});

test("if one of several files cannot be created, none is replaced and no temporary file stays", async () => {
  writeFileSync(join(folder, "a.txt"), "old");
  const files = [
    { name: "a.txt", text: () => "new" },
    {
      name: "b.txt",
      text: () => {
        throw new Error("broken");
      },
    },
  ];
  await expect(writeFiles(folder, files)).rejects.toThrow("broken");
  expect(readdirSync(folder)).toEqual(["a.txt"]);
  expect(readFileSync(join(folder, "a.txt"), "utf8")).toBe("old");
});

test.runIf(IS_UNIX)("a file that is replaced keeps its mode", async () => {
  const file = join(folder, "a.txt");
  writeFileSync(file, "old");
  for (const mode of [0o666, 0o600, 0o444]) {
    chmodSync(file, mode);
    await writeFiles(folder, [{ name: "a.txt", text: () => "new" }]);
    expect(statSync(file).mode & 0o777).toBe(mode);
  }
  expect(readFileSync(file, "utf8")).toBe("new");
});

test.runIf(process.getuid?.() === 0)("a file that root replaces keeps its owner", async () => {
  const file = join(folder, "a.txt");
  writeFileSync(file, "old");
  chownSync(file, 1234, 2345);
  await writeFiles(folder, [{ name: "a.txt", text: () => "new" }]);
  expect(statSync(file)).toMatchObject({ uid: 1234, gid: 2345 });
});

test("a folder that has the name of an output file is an error, and no temporary file stays", async () => {
  mkdirSync(join(folder, "a.txt"));
  await expect(writeFiles(folder, [{ name: "a.txt", text: () => "new" }])).rejects.toThrow(
    `cannot replace ${join(folder, "a.txt")}: `,
  );
  expect(readdirSync(folder)).toEqual(["a.txt"]);
});

test.runIf(IS_UNIX)(
  "if a write fails in the middle of a file, the error says why, and no file stays",
  async () => {
    // A limit on file sizes stands in for a full disk: the write fails in the middle of the file.
    const script = `ulimit -f 64; exec "$0" --input-type=module -e "$2" "$1" once`;
    const child = spawn("bash", ["-c", script, process.execPath, folder, WRITER], {
      stdio: ["ignore", "ignore", "pipe"],
    });
    let stderr = "";
    child.stderr.on("data", (data) => {
      stderr += data;
    });
    await new Promise((resolve) => child.on("close", resolve));
    expect(stderr).toContain(
      `InputError: cannot write to the folder ${folder}: files of this size are not allowed here`,
    );
    expect(readdirSync(folder)).toEqual([]);
  },
);

test("a killed process leaves no half-written file under its final name, and the next run deletes its temporary files", async () => {
  const temporaries = () => readdirSync(folder).filter((name) => name.endsWith(".tmp")).length;
  let killedInTheMiddle = 0;
  // Kills while the first file is written, or the second; whole ones of an earlier round are there.
  // On a busy machine a kill may come too late, and proves nothing. Then there are more rounds.
  for (let round = 0; killedInTheMiddle < 4 && round < 100; round++) {
    const underWay = 1 + (round % 2);
    const child = spawn(process.execPath, ["--input-type=module", "-e", WRITER, folder], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    await new Promise((resolve) => child.stdout.once("data", resolve).once("close", resolve));
    while (child.exitCode === null && temporaries() !== underWay) await nextTurn();
    // A writer that has ended by itself proves nothing.
    expect(child.exitCode).toBe(null);
    child.kill("SIGKILL");
    await new Promise((resolve) => child.on("close", resolve));
    if (temporaries() > 0) killedInTheMiddle++;
    for (const name of ["a.txt", "b.txt"]) {
      const file = join(folder, name);
      if (existsSync(file)) expect(isWhole(readFileSync(file, "utf8"))).toBe(true);
    }
    await prepareFolder(folder);
    expect(temporaries()).toBe(0);
  }
  expect(killedInTheMiddle).toBeGreaterThan(2);
});

const BUILT = new URL("../../../dist/cli/files/output-folder.js", import.meta.url).href;
const LENGTH = 1_000_000;

/** Writes two files of one repeated letter over and over, each time another letter, and reports when they exist. */
const WRITER = `
const { writeFiles } = await import("${BUILT}");
for (let i = 0; ; i++) {
  const text = String.fromCharCode(97 + (i % 26)).repeat(${LENGTH});
  await writeFiles(process.argv[1], [{ name: "a.txt", text: () => text }, { name: "b.txt", text: () => text }]);
  if (i === 0) console.log("both are written");
}
`;

function isWhole(text: string): boolean {
  return text.length === LENGTH && text === text.charAt(0).repeat(LENGTH);
}

async function deadProcess(): Promise<number> {
  const child = spawn(process.execPath, ["-e", ""]);
  await new Promise((resolve) => child.on("close", resolve));
  return child.pid ?? 0;
}

test.runIf(IS_UNIX)(
  "an output file is refused if it has the name of a scenario, or is a folder, device or pipe",
  async () => {
    const pipe = "/dev/null";
    await expect(prepareFile(join(folder, "b.json"))).resolves.toBe(undefined);
    await expect(prepareFile(join(folder, "b.yml"))).rejects.toThrow("it is the name of a scenario");
    await expect(prepareFile(folder)).rejects.toThrow("it is a folder, not a file");
    await expect(prepareFile(pipe)).rejects.toThrow("it is a device or a pipe, not a file");
    // Even if a shell has redirected it to a file.
    await expect(prepareFile("/dev/stdout")).rejects.toThrow("it is a device or a pipe, not a file");
  },
);

test("a file can be written twice at the same time", async () => {
  const write = () => writeFiles(folder, [{ name: "run.json", text: () => "{}" }]);
  await Promise.all([write(), write()]);
  expect(readdirSync(folder)).toEqual(["run.json"]);
});
