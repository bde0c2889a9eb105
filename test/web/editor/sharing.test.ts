import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { givenFiles } from "../../../src/web/editor/given-files.ts";
import type { SharedSystem } from "../../../src/web/editor/page/shared-system.ts";
import { withoutMeasurements } from "../../../src/web/editor/page/without-measurements.ts";
import { PAGE, press, simulated, useBrowser } from "./browser.ts";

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

test("a text with a problem is shared with only the files that it extends", () => {
  const text = `${SYSTEM.text}threadz: 1\n`;
  expect(withoutMeasurements(withText(text))).toEqual({ text, files: { "base.yaml": BASE } });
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
