import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { HANG_MS, IS_LINUX, IS_UNIX } from "../platform.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const BIN = join(ROOT, "bin/hongbao.js");

let folder = "";
beforeAll(() => {
  if (!existsSync(join(ROOT, "dist/bundle/main.js"))) throw new Error("dist is missing: run `npm run build`");
});
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-bin-"));
  return () => rmSync(folder, { recursive: true, force: true });
});

interface Ended {
  status: number | null;
  stdout: string;
  stderr: string;
}

function node(words: string[], env = process.env): Ended {
  return spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8", env, timeout: HANG_MS });
}

const hongbao = (...words: string[]): Ended => node([BIN, ...words]);

/** Runs a command in this process, and checks that no input has added a member to every object. */
async function here(...words: string[]): Promise<Ended> {
  const terminal = fakeTerminal();
  const before = process.cwd();
  process.chdir(folder);
  try {
    const status = await main(words, terminal);
    expect("polluted" in {}).toBe(false);
    return { status, ...terminal.printed };
  } finally {
    process.chdir(before);
  }
}

function shell(script: string): SpawnSyncReturns<string> {
  const env = { ...process.env, NODE: process.execPath, BIN };
  return spawnSync("bash", ["-c", `hongbao() { "$NODE" "$BIN" "$@"; }; ${script}`], {
    cwd: folder,
    encoding: "utf8",
    env,
    timeout: HANG_MS,
  });
}

test("--help is quick, because it loads neither the simulator nor the code that draws reports.", () => {
  // The bundle is a single script, so its modules tell which code is loaded.
  const start = `import { main } from "${pathToFileURL(join(ROOT, "dist/cli/main.js"))}"; await main(["--help"]);`;
  const { status } = node(["--input-type=module", "-e", start], {
    ...process.env,
    NODE_V8_COVERAGE: "loaded",
  });
  expect(status).toBe(0);
  const sources = loadedSources(join(folder, "loaded")).map((path) => path.replaceAll(sep, "/"));
  expect(sources).toContain("src/cli/main.ts");
  expect(sources.filter((path) => /^src\/(?:kernel|model|run|report)\/|\/vega/.test(path))).toEqual([]);
  expect(hongbao("--help").stdout).toMatch(/^Usage: hongbao COMMAND/);
});

/** The sources of all files that Node has run, by what it has written into this folder. */
function loadedSources(coverage: string): string[] {
  const runs = readdirSync(coverage).map((name) => JSON.parse(readFileSync(join(coverage, name), "utf8")));
  const urls = runs.flatMap(({ result }) => result.map(({ url }: { url: string }) => url));
  const files = urls.filter((url) => url.startsWith("file:")).map((url) => fileURLToPath(url));
  return files.flatMap((file) => {
    if (!existsSync(`${file}.map`)) return relative(ROOT, file);
    const { sources } = JSON.parse(readFileSync(`${file}.map`, "utf8")) as { sources: string[] };
    return sources.map((source) => relative(ROOT, join(dirname(file), source)));
  });
}

const GOOD = `version: 1
name: good
run: {from: 2015-02-18 22:29, to: 5s, drain: 5s, scale: 1/1000}
traffic:
  shake: {background: [{from: 0s, to: 5s, rate: 1M/s}]}
  send: {background: [{from: 0s, to: 5s, rate: 2k/s}]}
`;

/** Nine levels of nine aliases each: 400 million texts once they are expanded. */
const ALIAS_BOMB = Array.from({ length: 9 }, (_, level) => {
  const items = level === 0 ? '"lol"' : `*a${level - 1}`;
  return `a${level}: &a${level} [${Array(9).fill(items).join(", ")}]`;
}).join("\n");

const bad: [what: string, make: (file: string) => void, message: RegExp][] = [
  ["an empty file", (file) => writeFileSync(file, ""), /is empty/],
  ["a file of comments alone", (file) => writeFileSync(file, "# nothing\n\n"), /found nothing/],
  ["a directory", (file) => mkdirSync(file), /is a directory/],
  ["a missing file", () => {}, /does not exist/],
  [
    "a file of 100 MB",
    (file) => {
      writeFileSync(file, "a");
      truncateSync(file, 100_000_000);
    },
    /is too large/,
  ],
  [
    "a binary file",
    (file) => writeFileSync(file, randomBytes(300_000)),
    /has bytes that are not valid UTF-8/,
  ],
  [
    "a small binary file",
    (file) => writeFileSync(file, Buffer.from([0x89, 0x50, 0xff, 0, 1, 2])),
    /has bytes that are not valid UTF-8/,
  ],
  ["an alias bomb", (file) => writeFileSync(file, ALIAS_BOMB), /aliases/],
  [
    "a key __proto__",
    (file) => writeFileSync(file, "version: 1\nname: x\n__proto__: {polluted: 1}\n"),
    /__proto__/,
  ],
  ["a text in place of a map", (file) => writeFileSync(file, "hello\n"), /found "hello"/],
];
if (IS_UNIX)
  bad.push(
    ["a path below a file", (file) => symlinkSync("/dev/null/below", file), /does not exist/],
    ["a symbolic link to itself", (file) => symlinkSync(file, file), /cannot be read/],
    ["a pipe that never ends", (file) => symlinkSync("/dev/zero", file), /is not a regular file/],
  );

test("run refuses a file of broken YAML: exit 2, a clear message, no stack, and nothing is written", () => {
  writeFileSync(join(folder, "scenario.yaml"), "run: [1, {\n");
  expectRefusal(hongbao("run", "scenario.yaml"), /^scenario\.yaml:\d+:\d+: /);
  expect(existsSync(join(folder, "reports"))).toBe(false);
});

test.each(bad)("run refuses %s with a clear message, and writes nothing", async (_, make, message) => {
  make(join(folder, "scenario.yaml"));
  expectRefusal(await here("run", "scenario.yaml"), message);
  expect(existsSync(join(folder, "reports"))).toBe(false);
});

test("validate reports the problems of all bad files at once, and lists the good ones.", async () => {
  writeFileSync(join(folder, "good.yaml"), GOOD);
  const files = bad.map(([, make], i) => {
    make(join(folder, `bad-${i}.yaml`));
    return `bad-${i}.yaml`;
  });
  const { status, stdout, stderr } = await here("validate", ...files, "good.yaml");
  expect(status).toBe(2);
  // Notes on its coarse scale may follow.
  expect(stdout).toMatch(/^good\.yaml: ok \(good\)\n( {2}note: .*\n)*$/);
  for (const file of files) expect(stderr).toMatch(new RegExp(`^${file}:`, "m"));
});

test.each(["__proto__.polluted=1", "access.servers=many"])("run refuses --set %s", async (set) => {
  writeFileSync(join(folder, "scenario.yaml"), GOOD);
  expectRefusal(await here("run", "scenario.yaml", "--set", set), /--set /);
});

test.each(["scenario.yaml/below", ...(IS_LINUX ? ["/proc/hongbao"] : [])])(
  "run refuses an output folder that cannot be created: %s",
  async (out) => {
    writeFileSync(join(folder, "scenario.yaml"), GOOD);
    expectRefusal(await here("run", "scenario.yaml", "--out", out), /^cannot write to the folder /);
  },
);

test("report refuses a file that is not a result", async () => {
  writeFileSync(join(folder, "result.json"), "garbage");
  expectRefusal(await here("report", "result.json"), /^result\.json is not JSON/);
});

test.runIf(IS_UNIX)(
  "If the reader of a pipe stops early, as head does, hongbao exits with 0 and without a message.",
  () => {
    const { status, stdout, stderr } = shell("set -o pipefail; hongbao schema result | head -c 1");
    expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: "{", stderr: "" });
  },
);

test.runIf(IS_LINUX)("A full disk behind standard output is reported.", () => {
  const { status, stderr } = shell("hongbao schema result > /dev/full");
  expect(stderr).toMatch(/^cannot write to standard output: .+\n$/);
  expect(status).toBe(2);
});

test.runIf(IS_LINUX)("A run continues when its messages cannot be written.", () => {
  writeFileSync(join(folder, "scenario.yaml"), GOOD);
  const { status, stdout } = shell("hongbao run scenario.yaml --scale 1/20000 --no-report 2> /dev/full");
  expect({ status, stdout }).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^Result: .*result\.json/m),
  });
});

test("The address of a queue that is given in the wrong place is reported without its password.", async () => {
  expectRefusal(
    await here("worker", "redis://:s3cret@host:6379"),
    /^unexpected argument "redis:\/\/\*\*\*@host:6379"/,
  );
});

test("An old Node gets a message that names the needed version.", () => {
  writeFileSync(
    join(folder, "old.cjs"),
    'Object.defineProperty(process, "versions", { value: { ...process.versions, node: "24.12.0" } });',
  );
  const { status, stderr } = node(["-r", "./old.cjs", BIN, "--help"]);
  expect(stderr).toBe("hongbao needs Node.js 26 or newer, but this is 24.12.0.\n");
  expect(status).toBe(2);
});

const broken: [what: string, main: string | undefined, message: RegExp][] = [
  ["missing", undefined, /run `npm run build`/],
  ["cut short", "export async function main() {", /run `npm run build`/],
  ["without its packages", 'import "no-such-package";', /run `npm ci`/],
];
for (const [what, main, message] of broken)
  test(`if the build is ${what}, hongbao says which command to run`, () => {
    mkdirSync(join(folder, "bin"));
    mkdirSync(join(folder, "dist/bundle"), { recursive: true });
    cpSync(BIN, join(folder, "bin/hongbao.js"));
    writeFileSync(join(folder, "package.json"), '{"type":"module"}');
    if (main !== undefined) writeFileSync(join(folder, "dist/bundle/main.js"), main);
    const { status, stderr } = spawnSync(process.execPath, ["bin/hongbao.js"], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n {4}at /);
    expect(status).toBe(2);
  });

test("An installed hongbao that was never built says how to install it.", () => {
  const installed = join(folder, "node_modules/hongbao");
  mkdirSync(join(installed, "bin"), { recursive: true });
  cpSync(BIN, join(installed, "bin/hongbao.js"));
  writeFileSync(join(installed, "package.json"), '{"type":"module"}');
  const { status, stderr } = node(["node_modules/hongbao/bin/hongbao.js"]);
  expect(stderr).toContain("install it from its tarball");
  expect(status).toBe(2);
});

function expectRefusal({ status, stdout, stderr }: Ended, message: RegExp): void {
  expect(stderr).toMatch(message);
  expect(stderr).not.toMatch(/\n {4}at |bug in hongbao|node:internal/);
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
}
