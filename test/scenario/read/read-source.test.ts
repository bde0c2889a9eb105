import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { openData } from "../../../src/scenario/read/read-source.ts";
import { IS_UNIX } from "../../platform.ts";
import { messages, SMALL } from "../small.ts";
import { LARGE_TEXTS } from "./large-texts.js";

const folder = mkdtempSync(join(tmpdir(), "scenario-"));
afterAll(() => rmSync(folder, { recursive: true }));

function read(name: string, content?: string | Uint8Array): string[] {
  const file = join(folder, name);
  if (content !== undefined) writeFileSync(file, content);
  const loaded = loadScenario({ file });
  return loaded.ok ? [] : loaded.problems.map((problem) => formatProblem(problem).replace(`${folder}/`, ""));
}

test("a missing file is a single error", () => {
  expect(read("none.yaml")).toEqual(["none.yaml: does not exist, expected a scenario file"]);
});

test("the error for a misspelt name suggests the nearest file of its folder", () => {
  writeFileSync(join(folder, "evening.yaml"), SMALL);
  expect(read("evning.yaml").join()).toMatch(/does not exist, .*\(did you mean ".*\/?evening\.yaml"\?\)$/);
});

test("a result instead of a scenario is a single error", () => {
  expect(read("result.json", '{\n "format": "hongbao-result",\n "version": 1\n}')).toEqual([
    "result.json: is a hongbao-result, expected a scenario file",
  ]);
});

test("a directory is a single error", () => {
  mkdirSync(join(folder, "dir"));
  expect(read("dir")).toEqual(["dir: is a directory, expected a scenario file"]);
});

test("a path below a file is a single error", () => {
  writeFileSync(join(folder, "plain"), "x");
  expect(read("plain/below.yaml")).toEqual(["plain/below.yaml: does not exist, expected a scenario file"]);
});

test.runIf(IS_UNIX)("a link to itself is a single error", () => {
  symlinkSync("loop.yaml", join(folder, "loop.yaml"));
  expect(read("loop.yaml")).toEqual(["loop.yaml: cannot be read (ELOOP), expected a scenario file"]);
});

test.each([
  ["nothing", ""],
  ["blanks", " \n\n  \n"],
])("an empty file (%s) is a single error", (_, content) => {
  expect(read("empty.yaml", content)).toEqual(["empty.yaml: is empty, expected a scenario file"]);
});

test("a file with only comments is an error", () => {
  expect(read("comments.yaml", "# nothing\n")).toEqual([
    "comments.yaml:1:1: found nothing, expected a map of keys and values",
  ]);
});

test("a file of 100 MB is refused without being read", () => {
  const file = join(folder, "large.yaml");
  writeFileSync(file, SMALL);
  truncateSync(file, 100_000_000);
  expect(read("large.yaml")).toEqual([
    "large.yaml: is too large: 100.0 MB, at most 1 MB are read, expected a scenario file",
  ]);
});

test("a binary file is a single error", () => {
  expect(read("nul.yaml", `${SMALL}\0`)).toEqual([
    "nul.yaml: is not text: it contains a NUL byte, expected a scenario file",
  ]);
  expect(read("latin1.yaml", new Uint8Array([0x61, 0xff, 0xfe]))).toEqual([
    "latin1.yaml:1:2: has bytes that are not valid UTF-8, expected a text saved as UTF-8",
  ]);
  expect(read("book.yaml", new Uint8Array([0x50, 0x4b, 3, 4, 20]))).toEqual([
    "book.yaml:1:1: is an archive, as .xlsx and .zip files are, expected a text saved as UTF-8",
  ]);
});

const UTF_16 = Buffer.from(SMALL.replace("small", "klein, größer, 红包"), "utf16le");

test.each<[string, Buffer]>([
  ["UTF-8 with a byte-order mark", Buffer.from(`\ufeff${SMALL}`)],
  ["UTF-16", Buffer.concat([Buffer.from([0xff, 0xfe]), UTF_16])],
  ["UTF-16, the high byte first", Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from(UTF_16).swap16()])],
  ["UTF-8 with CR line ends", Buffer.from(SMALL.replaceAll("\n", "\r"))],
  ["UTF-8 with CRLF line ends", Buffer.from(SMALL.replaceAll("\n", "\r\n"))],
])("a scenario saved as %s is read", (_, bytes) => {
  expect(read("saved.yaml", bytes)).toEqual([]);
});

test("a letter of a legacy code page is reported with its place", () => {
  const bytes = Buffer.from(SMALL.replace("small", "größer"), "latin1");
  expect(read("legacy.yaml", bytes)).toEqual([
    "legacy.yaml:2:9: has bytes that are not valid UTF-8, expected a text saved as UTF-8",
  ]);
});

test("JSON is YAML", () => {
  const traffic = { shake: { background: [{ from: "20:00", to: "21:00", rate: "1k/s" }] }, send: {} };
  expect(read("scenario.json", JSON.stringify({ version: 1, name: "json", traffic }))).toEqual([]);
});

test("aliases that multiply are refused before they are expanded", () => {
  expect(messages(LARGE_TEXTS["aliases that multiply"] ?? "")).toEqual([
    expect.stringMatching(/^f\.yaml:\d+:\d+: is refused: its aliases expand to more than 50000 values$/),
  ]);
});

test("an alias inside its own anchor is refused", () => {
  expect(messages("version: 1\nname: &a [*a]\n")).toEqual([
    "f.yaml:2:10: is refused: it is nested more than 60 deep",
  ]);
});

test("Brackets, braces and dashes that are nested 100,000 times are refused with the same error.", () => {
  const refused = ["f.yaml:1:1: is refused: it is nested more than 60 deep"];
  for (const deep of ["[", "{a: ", "\n - ".trimStart()])
    expect(messages(`x: \n ${deep.repeat(1e5)}`)).toEqual(refused);
  // Not those in a text, one after another, or in notes of one's own.
  expect(messages(`${SMALL}x-a: "${"[".repeat(5000)}"\nx-b: [${"[], ".repeat(5000)}]\n`)).toEqual([]);
});

test("a long log is read as it was when it was opened, even if it is removed or extended", () => {
  const file = join(folder, "long.log");
  const text = "a line of a log\n".repeat(1_500_000);
  const opened = () => {
    writeFileSync(file, text);
    const data = openData(file, 100_000_000);
    if ("problem" in data) throw new Error(data.problem.why);
    return data;
  };
  const longer = opened();
  appendFileSync(file, text);
  expect(longer.whole() === text).toBe(true);
  const removed = opened();
  rmSync(file);
  expect(removed.whole() === text).toBe(true);
  const cut = opened();
  truncateSync(file, 3_000_000);
  expect(cut.whole()).toMatchObject({ problems: [{ why: expect.stringContaining("has become shorter") }] });
});

test("an alias without an anchor is a single error", () => {
  expect(messages(`${SMALL}faults: *none\n`)).toEqual([
    "f.yaml:6:9: the alias *none has no anchor before it",
  ]);
});

test.each([
  ["version: 1\nrun:\n\tdrain: 1min\n", "f.yaml:3:1: a tab indents this line; YAML is indented by spaces"],
  [
    `${SMALL}---\nversion: 1\n`,
    "f.yaml:6:1: a second YAML document starts here; a scenario must be a single document",
  ],
  ["version: 1\nname: !!binary abc\n", "f.yaml:2:16: scenario files cannot have YAML tags"],
  ["version: 1\n? [a]\n: b\n", "f.yaml:2:3: a key must be a plain word"],
])("text that is not a scenario is reported with its line: %j", (text, message) => {
  expect(messages(text)).toEqual([message]);
});

test("an unclosed quote is a single error with its line", () => {
  expect(messages('version: 1\nname: "never closed\n')).toEqual(['f.yaml:2:7: this " is never closed']);
});

test("control characters of a file never reach the message", () => {
  expect(messages(`${SMALL}"\\e[2J": 1\n`)[0]).not.toMatch(/\p{Cc}/u);
  expect(messages(`${SMALL}access: {servers: "\\e[2J"}\n`)[0]).not.toMatch(/\p{Cc}/u);
});

test.each(Object.entries(LARGE_TEXTS))("a large text of %s is refused", (_, text) => {
  expect(messages(text).length).toBeGreaterThan(0);
});
