import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { InputError } from "../../../src/scenario/input-error.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { givenFiles, readerOf } from "../../../src/web/editor/given-files.ts";
import type { GivenFiles } from "../../../src/web/editor/messages.ts";
import { choiceOf } from "../../../src/web/editor/page/chosen-files.ts";
import { Draft } from "../../../src/web/editor/page/draft.ts";
import { keptFiles } from "../../../src/web/editor/page/kept-files.ts";
import type { SharedSystem } from "../../../src/web/editor/page/shared-system.ts";
import { withoutMeasurements } from "../../../src/web/editor/page/without-measurements.ts";
import { eventually, fileIn, openText, PAGE, press, simulated, useBrowser } from "./browser.ts";

const open = useBrowser();

const MARK = "Sw0rdfish";
const clock = (second: number) => new Date(1000 * second).toISOString().slice(11, 19);
const lines = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => `${line(i)}\n`).join("");
const request = (second: number, path: string) =>
  `203.0.113.7 - ${MARK} [27/Nov/2026:${clock(second)} +0000] "GET /${path}?token=${MARK} HTTP/1.1" 200 512 "-" "-" 0.012`;

const BASE = `version: 1
name: Base
defaults: neutral
run: {from: 2026-11-27 00:00, to: 1min}
traffic:
  page: {file: access.log, rows: /page, times: 2, background: [{rate: 1/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 20, does: [logic: {file: times.csv, column: cpu_ms}]}
faults: [{kind: grayService, service: web, slower: 3, at: 20s, for: 10s}]
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 1s}]
`;
const SYSTEM = {
  text: "version: 1\nextends: base.yaml\nname: Shop # ours\n",
  files: {
    "base.yaml": BASE,
    "access.log": lines(300, (i) => request(Math.floor(i ** 2 / 1500), i % 3 ? "page" : "other")),
    "times.csv": `user,cpu_ms\n${lines(50, (i) => `${MARK},${5 + i / 7}`)}`,
    ".env": `PASSWORD=${MARK}\n`,
    "notes.yaml": `password: ${MARK}\n`,
  },
};
const withText = (text: string, files = {}): SharedSystem => ({ text, files: { ...SYSTEM.files, ...files } });

function load({ text, files }: SharedSystem) {
  const loaded = loadAny({ text, name: "system.yaml", filesRead: new FilesRead(givenFiles(files)) });
  return loaded.ok ? loaded.scenario : loaded.problems;
}

test.each([
  ["an extended file measures", SYSTEM],
  ["the text measures", withText(BASE)],
  ["an alias repeats a file", withText(BASE.replace(/logic: (\{.*?\})/, "logic: &cpu $1, wait: *cpu"))],
  [
    "the reading has a doubt",
    withText(BASE.replace("rows: /page", "rows: /late, at: 0s"), {
      "access.log": `${SYSTEM.files["access.log"]}${request(500, "late")}\n`,
    }),
  ],
  [
    "the curves are larger than a scenario file may be",
    withText(
      BASE.replace("1min", "3h")
        .replace(
          "traffic:",
          "traffic:\n  a: {file: rates.csv}\n  b: {file: rates.csv}\n  c: {file: rates.csv}",
        )
        .replace(
          "requests:",
          `requests:${["a", "b", "c"].map((name) => `\n  ${name}: {does: [call: web]}`).join("")}`,
        ),
      {
        "rates.csv": `time,a [/s],b [/s],c [/s]\n${lines(10_000, (i) => `2026-11-27 ${clock(i)},${i % 7},${i % 5},${i % 3}`)}`,
      },
    ),
  ],
])("a shared system is the same scenario without its measured files, if %s", (name, system) => {
  const shared = withoutMeasurements(system);
  const scenario = load(system);
  expect(scenario).toHaveProperty(name.includes("doubt") ? "doubts" : "services");
  expect(JSON.stringify(shared)).not.toContain(MARK);
  expect(load(shared)).toEqual(scenario);
  expect(load(withoutMeasurements(shared))).toEqual(scenario);
});

test.each([
  ["a log", SYSTEM.files["access.log"]],
  ["other YAML", SYSTEM.files["notes.yaml"]],
  ["a scenario with a pasted log", `${SYSTEM.text}${request(1, "page")}\n`],
  ["a scenario that extends other YAML", "version: 1\nextends: notes.yaml\n"],
])("%s is not shared", (_, text) => {
  expect(() => withoutMeasurements(withText(text))).toThrow(InputError);
});

test.each([
  ["is valid", SYSTEM.text],
  ["has an unknown key", `${SYSTEM.text}threadz: 1\n`],
  ["is no YAML", `${SYSTEM.text}# file: .env\nrun: {to: 1min\n`],
])("a text that %s needs only the files that it names", (_, text) => {
  const needed = Object.keys(new Draft(text, SYSTEM.files).neededFiles);
  expect(needed).toEqual(["base.yaml", "access.log", "times.csv"]);
});

test.each([
  ["a log", BASE, "access.log", "access.log"],
  ["a log of another folder", BASE.replace("access", "logs/access"), "access.log", "logs/access.log"],
  ["a log, despite a typo", `${BASE.replace("access", "logs/access")}a: [`, "access.log", "logs/access.log"],
  ["the extended file", SYSTEM.text, "base.yaml", "base.yaml"],
  ["a file that no text names", BASE, ".env", ".env"],
] as const)("%s joins the open system", async (_, text, name, path) => {
  const content = SYSTEM.files[name];
  expect(await choiceOf([new File([content], name)], {}, { text, files: {} })).toEqual({
    added: { [path]: content },
  });
});

test.each([
  ["base.yaml", BASE],
  ["typo.yaml", "a: ["],
  ["shop.txt", BASE],
  ["shop.json", '{"name": "Shop", "version": 1}'],
  ["typo.json", '{\n  "version": 1,\n'],
])("the scenario %s replaces a system that has all its files", async (name, text) => {
  expect(await choiceOf([new File([text], name)], {}, SYSTEM)).toMatchObject({ system: { text } });
});

const LARGE = {
  "access.log": lines(3000, (i) => request(Math.floor(i / 50), i % 3 ? "page" : "other")),
  "times.csv": `user,cpu_ms\n${lines(5000, (i) => `${MARK.repeat(5)},${5 + (i % 7)}`)}`,
};

test("an edit does not read a log again", () => {
  const files = { ...LARGE };
  const { read } = readerOf(files).disk;
  const paths: string[] = [];
  readerOf(files).disk.read = (path, sizeMax) => {
    paths.push(path);
    return read(path, sizeMax);
  };
  for (const text of [BASE, `# a\n${BASE}`]) expect(new Draft(text, files).problems).toEqual([]);
  expect(paths).toHaveLength(2);
});

test("what is kept of large files gives the same scenario, and only for the same reading", () => {
  const { readings } = new Draft(BASE, LARGE);
  const files = JSON.parse(JSON.stringify(keptFiles(LARGE, readings, {})));
  expect(JSON.stringify(files)).not.toContain(MARK);
  const read = (text: string, given: GivenFiles) => {
    const loaded = loadAny({ text, name: "system.yaml", filesRead: readerOf(given) });
    return loaded.ok ? [loaded.scenario, notesOn(loaded.scenario, loaded.source)] : loaded.problems;
  };
  for (const text of [BASE, `# a\n${BASE.replace("servers: 2", "servers: 3").replace("1/s", "2/s")}`])
    expect(read(text, files)).toEqual(read(text, LARGE));
  expect(load(withoutMeasurements({ text: BASE, files }))).toEqual(load({ text: BASE, files: LARGE }));
  for (const [from, to] of [
    ["/page", "/other"],
    ["1min", "50s"],
    ["times: 2", "times: 3"],
    ["cpu_ms", "user"],
  ] as const)
    expect(read(BASE.replace(from, to), files)).toMatchObject([{ why: expect.stringContaining("again") }]);
  expect(keptFiles(LARGE, readings, LARGE)).toEqual(LARGE);
});

test("readings open in the form in which browsers have kept them", () => {
  const kept = (file: string, dependsOn: unknown, key: string, values: unknown) => ({
    why: "is not kept",
    readings: [{ file, dependsOn: JSON.stringify(dependsOn), key, values, notes: [], doubts: [] }],
  });
  const files = {
    "access.log": kept(
      "access.log",
      JSON.parse(
        '["page",[["file","access.log"],["rows","/page"],["times",2]],[1795737600000,60000,null],[],[[],false,[],[]]]',
      ),
      "measured",
      [{ from: "0ms", to: "60000ms", rate: "7/s" }],
    ),
    "times.csv": kept(
      "times.csv",
      JSON.parse('["duration",[["column","cpu_ms"],["file","times.csv"]]]'),
      "empirical",
      ["5ms"],
    ),
  };
  expect(load({ text: BASE, files })).toMatchObject({ traffic: { page: { measured: [{ rate: 7 }] } } });
});

test("derived values refuse a key for reading, and a damaged file is a problem", () => {
  const { text, files } = withoutMeasurements(withText(BASE));
  const damaged = { ...files, "derived-1.json": String(files["derived-1.json"]).slice(0, 90) };
  for (const system of [
    { text: text.replace("derived-1.json", "$&, times: 3"), files },
    { text, files: damaged },
  ])
    expect(load(system)).toMatchObject([{ kind: "bad-value", line: 6 }]);
});

/** Only a page that is served over HTTPS offers links. The browser's requests get the page without a network. */
const SITE = "https://hongbao.test/";

async function openSite(hash = ""): Promise<Page> {
  const page = await open({ permissions: ["clipboard-write"] }, "about:blank");
  await page.route(SITE, (route) => route.fulfill({ path: fileURLToPath(PAGE) }));
  await page.goto(`${SITE}${hash}`);
  return page;
}

async function figuresOn(page: Page): Promise<string | null> {
  await page.locator("#name", { hasText: "Shop" }).waitFor();
  await simulated(page);
  return page.locator("#change").textContent();
}

test("pages, exercises and links have no secret of a chosen file, and give the sender's result", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-shared-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = await openSite();
  await page.locator("#start[open]").waitFor();
  const chosen = Object.entries({ "shop.yaml": SYSTEM.text, ...SYSTEM.files });
  await page.setInputFiles(
    "#chosen-file",
    chosen.map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })),
  );
  const figures = await figuresOn(page);
  const share = async (id: string) => {
    await press(page.locator("#share summary"));
    await press(page.locator(id));
  };
  const saved = async (id: string) => {
    const [download] = await Promise.all([page.waitForEvent("download"), share(id)]);
    return readFileSync(await download.path(), "utf8");
  };
  const linked = async (id: string, kind: string) => {
    await share(id);
    await page.waitForURL(new RegExp(`#${kind}/`));
    return new URL(page.url()).hash;
  };
  const pages = [await saved("#save-page"), await saved("#save-rehearsal")];
  const links = [await linked("#copy-link", "system"), await linked("#copy-rehearsal", "rehearse")];
  const inLinks = links.map(
    (hash) => `${inflateRawSync(Buffer.from(hash.split("/")[1] ?? "", "base64url"))}`,
  );
  for (const text of [...pages, ...inLinks])
    expect([text.includes("# ours"), text.includes(MARK)]).toEqual([true, false]);

  const file = join(folder, "shared.html");
  writeFileSync(file, pages[0] ?? "");
  const olderLink = `#system/${deflateRawSync(JSON.stringify(SYSTEM)).toString("base64url")}`;
  expect(await figuresOn(await open({}, pathToFileURL(file).href))).toBe(figures);
  for (const hash of [links[0], olderLink]) expect(await figuresOn(await openSite(hash))).toBe(figures);
});

const choose = (page: Page, files: Record<string, string>) =>
  page.setInputFiles(
    "#chosen-file",
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: "text/plain",
      buffer: Buffer.from(text),
    })),
  );

async function copyLink(page: Page): Promise<string> {
  await press(page.locator("#share summary"));
  await press(page.locator("#copy-link"));
  await page.locator("#note", { hasText: /Not shared|link/ }).waitFor();
  const [, code] = new URL(page.url()).hash.split("/");
  return code === undefined ? "" : `${inflateRawSync(Buffer.from(code, "base64url"))}`;
}

test("a log of 50,000 lines joins its scenario, stays out of links and storage, and the work outlasts a reload", async () => {
  const text = BASE.replace("Base", "Shop").replace("times: 2", "times: 0.1");
  const log = { "access.log": lines(50_000, (i) => request(Math.floor(i / 800), "page")) };
  const page = await openSite();
  await openText(page, text);
  await page.locator("#status", { hasText: "access.log" }).waitFor();
  expect(await copyLink(page)).toBe("");
  await choose(page, { ...log, "times.csv": LARGE["times.csv"] });
  const figures = await figuresOn(page);
  expect(await fileIn(page)).toBe(text);

  // The reload comes while the text has a typo.
  await page.press("#editor [contenteditable]", "Control+End");
  await page.keyboard.type("oops");
  await page.reload();
  await eventually(() => fileIn(page)).toBe(`${text}oops`);
  await page.press("#editor [contenteditable]", "Control+End");
  await page.keyboard.press("Home");
  await page.keyboard.type("# ");
  expect(await figuresOn(page)).toBe(figures);
  expect(await page.isVisible("#trouble")).toBe(false);
  const link = await copyLink(page);
  const stored = await page.evaluate("JSON.stringify([localStorage, sessionStorage])");
  for (const kept of [link, String(stored)])
    expect([kept.includes("# oops"), kept.includes(MARK)]).toEqual([true, false]);

  await page.press("#editor [contenteditable]", "Control+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text.replace("1min", "40s"));
  await page.locator("#status", { hasText: "again" }).waitFor();
  await choose(page, log);
  await page.locator("#status:empty").waitFor({ state: "attached" });
  await page.press("#editor [contenteditable]", "Control+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text.replace("1min", "35s"));
  await eventually(() => page.evaluate("Object.values(localStorage).join()")).toContain(",35000,");
});

const SHOP = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-11-27 00:00, to: 1min}
traffic: {page: {file: access.log}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 10, does: [wait: 1ms]}}
`;
const logOf = (count: number) => lines(count, (i) => request(Math.floor((i * 60) / count), "page"));
const LOG = { "access.log": logOf(120) };
const UNRELATED = { "id_notes.txt": "unrelated" };

async function started(...choices: Record<string, string>[]): Promise<Page> {
  const page = await open();
  await page.locator("#start[open]").waitFor();
  for (const files of choices) {
    await choose(page, files);
    if ("shop.yaml" in files) await page.locator("#name", { hasText: "Shop" }).waitFor();
    else await page.getByText(/now has|To use access/).waitFor();
  }
  return page;
}

async function retype(page: Page, text: string): Promise<void> {
  await page.press("#editor [contenteditable]", "Control+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

/** The paths of all files in the browser's storage after a reload. */
async function storedPaths(page: Page): Promise<string[]> {
  await page.reload();
  const works = await page.evaluate<string[]>("[localStorage, sessionStorage].flatMap(Object.values)");
  return [...new Set(works.flatMap((work) => Object.keys(JSON.parse(work).files)))].sort();
}

const IN_FOLDER = SHOP.replace("access", "logs/access");

test.each<[string, Record<string, string>[], string[]]>([
  ["before", [{ ...LOG, ...UNRELATED }, { "shop.yaml": SHOP }], ["access.log"]],
  ["with", [{ ...LOG, ...UNRELATED, "shop.yaml": SHOP }], ["access.log"]],
  ["after", [{ "shop.yaml": SHOP }, { ...LOG, ...UNRELATED }], ["access.log"]],
  [
    "before the base of",
    [LOG, { "shop.yaml": SYSTEM.text }, { "base.yaml": IN_FOLDER }],
    ["base.yaml", "logs/access.log"],
  ],
])("a log that is chosen %s its scenario is used, and no other file is stored", async (_, choices, paths) => {
  const page = await started(...choices);
  expect(await storedPaths(page)).toEqual(paths);
  await figuresOn(page);
  expect(await page.textContent("#status")).toBe("");
});

test("a file is stored only once the text names it, and then stays", async () => {
  const page = await started(LOG);
  expect(await storedPaths(page)).toEqual([]);
  expect(await page.evaluate("localStorage.length")).toBe(0);
  await choose(page, { "shop.yaml": SHOP.replace("access", "other"), ...LOG });
  await page.locator("#status", { hasText: "other.log" }).waitFor();
  await retype(page, SHOP);
  await eventually(() => page.evaluate("Object.values(localStorage).join()")).toContain(MARK);
  await retype(page, SHOP.replace("access", "acess"));
  expect(await storedPaths(page)).toEqual(["access.log"]);
  await retype(page, "# nothing\n");
  expect(await storedPaths(page)).toEqual(["access.log"]);
});

test("a typo in the key before a name loses no file at a reload", async () => {
  const page = await started({ "shop.yaml": SHOP.replace("file:", "fiel:"), ...LOG, ...UNRELATED });
  expect(await storedPaths(page)).toEqual(["access.log"]);
});

test.each([
  ["another log is asked for again", 3000, true],
  ["the same log keeps its rates", 2400, false],
])("after a choice during a typo and a reload, %s", async (_, count, isAskedFor) => {
  const page = await started({ "shop.yaml": SHOP, "access.log": logOf(2400) });
  const figures = await figuresOn(page);
  await retype(page, `${SHOP}oops`);
  await choose(page, { "access.log": logOf(count) });
  await page.getByText("now has access.log").waitFor();
  await page.reload();
  await eventually(() => fileIn(page)).toBe(`${SHOP}oops`);
  await retype(page, SHOP);
  if (isAskedFor) await page.locator("#status", { hasText: "again" }).waitFor();
  else await eventually(() => figuresOn(page)).toBe(figures);
});
