import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, expect, test } from "vitest";
import { renderReport } from "../../../src/report/report.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import type { RunOptions } from "../../../src/run/run-options.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { answer } from "../../../src/web/editor/answer.ts";
import type { AnswerPart } from "../../../src/web/editor/messages.ts";
import { keyFigures } from "../../../src/web/editor/page/key-figures.ts";
import { TimeLeft } from "../../../src/web/editor/page/time-left.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { eventually, fileIn, openText, PAGE, press, pressButton, simulated, useBrowser } from "./browser.ts";

const open = useBrowser();
const folder = mkdtempSync(join(tmpdir(), "hongbao-shown-"));
afterAll(() => rmSync(folder, { recursive: true }));

const system = (more = "", rate = "10/s") => `version: 1
name: Shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min}
traffic: {visit: {background: [{rate: ${rate}}]}}
requests: {visit: {does: [call: web]}}
services:
  web: {servers: 3, cores: 2, threads: 100, does: [logic: {exponential: 10ms}, call: stock]}
  stock: {servers: 3, threads: 100, does: [logic: 1ms]}
${more}`;
const fault = (at: string) => `faults: [{kind: grayService, service: web, slower: 3, at: ${at}, for: 10s}]`;

async function reportOf(text: string, options: RunOptions = {}): Promise<[Result, string]> {
  const result = decodeResult(encodeResult(await run(scenarioOf(text), options)));
  const file = join(folder, "report.html");
  writeFileSync(file, renderReport(result, { whatIf: true }));
  return [result, pathToFileURL(file).href];
}

/** Notes the newest answer of each kind that a worker sends to the page, and the newest task. */
const SPY = `globalThis.told = {};
globalThis.Worker = class extends Worker {
  constructor(url) { super(url); this.addEventListener("message", ({ data }) => { told[data.kind] = data; }); }
  postMessage(task) { if (task.text) Object.assign(globalThis, { asked: task, engine: this }); super.postMessage(task); }
};`;

async function openWith(script: string, address: string): Promise<Page> {
  const page = await open({}, "about:blank");
  await page.addInitScript(script);
  await page.goto(address);
  return page;
}

const PART = { seed: "other", fromMs: 120_000, toMs: 180_000 };
test.each([
  ["a whole run", "", {}, false],
  ["a part of a run, with its seed", fault("150s"), PART, false],
  ["a scale that is too coarse", "", { k: 2 }, true],
  ["a part that ends before a fault", fault("4min"), PART, true],
  [
    "a part that begins within a budget's period",
    "budgets: [{id: up, figure: availability, min: 90%, when: {from: 0s, to: 5min}}]",
    PART,
    true,
  ],
])("the editor opens %s as its report shows it", async (_, more, options, isBesideFile) => {
  const [{ totals, seed, clock, latencyMs }, address] = await reportOf(system(more), options);
  const page = await openWith(SPY, address);
  await pressButton(page, "Open in the editor");
  await simulated(page);
  expect(await page.evaluate("told.result.result")).toMatchObject({ totals, seed, clock, latencyMs });
  expect(await page.isVisible("[data-topic=report]")).toBe(isBesideFile);
  if (!isBesideFile) return;
  await pressButton(page, "Simulate the file");
  await eventually(() => page.evaluate("told.result.result")).toMatchObject({
    clock: { fromMs: 0, toMs: 300_000 },
    scale: { k: 1 },
  });
});

test("a browser without the features that the simulator needs gets a sentence", async () => {
  const [, report] = await reportOf(system());
  for (const address of [PAGE, report]) {
    // The page's own script fails in this browser, so its errors do not count.
    const page = await (await open({}, "about:blank")).context().newPage();
    await page.goto(address);
    expect(await page.locator("#old-browser").count()).toBe(0);
    await page.addInitScript("delete Map.prototype.getOrInsert; delete Map.prototype.getOrInsertComputed");
    await page.reload();
    expect(await page.isVisible("#old-browser")).toBe(true);
  }
});

test.each([
  ["cp936", [0xca, 0xb1], "时"],
  ["CP932", [0x8e, 0x9e], "時"],
  ["win1251", [0xe2], "в"],
  ["cp949", [0xbd, 0xc3], "시"],
])("the page reads the code page %s, as the command line does", async (encoding, bytes, column) => {
  const page = await open();
  await page.locator("#start[open]").waitFor();
  const text = system().replace(
    "logic: 1ms",
    `logic: {file: t.csv, encoding: ${encoding}, column: ${column}}`,
  );
  const table = Buffer.concat([Buffer.from("a,"), Buffer.from(bytes), Buffer.from("\n1,2ms\n1,3ms\n")]);
  await page.setInputFiles("#chosen-file", [
    { name: "shop.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) },
    { name: "t.csv", mimeType: "text/csv", buffer: table },
  ]);
  await page.locator("#name", { hasText: "Shop" }).waitFor();
  await simulated(page);
  expect(await page.textContent("#status")).toBe("");
});

test("the offered scale stays after an edit, names its cause, and Stop returns to the quick scale", async () => {
  const page = await openWith(SPY, PAGE);
  await openText(page, system("", "1M/s"));
  const offer = page.locator("[data-topic=scale] button");
  await offer.waitFor();
  expect(await page.innerText("[data-topic=scale]")).toMatch(/web|stock/);
  await press(offer);
  await pressButton(page, "Queue");
  await eventually(() => page.evaluate("asked.text.includes('queues') && told.read.id === asked.id")).toBe(
    true,
  );
  expect(await page.evaluate("asked.isFine")).toBe(true);
  // The clock jumps, so that the run seems long on any machine.
  await page.evaluate(`let ms = performance.now();
    performance.now = () => (ms += 60_000);
    for (const share of [0.98, 0.99]) engine.onmessage({ data: { id: asked.id, kind: "progress", step: "run", share } });`);
  await pressButton(page, "Stop");
  await eventually(() => page.evaluate("asked.isFine")).toBe(false);
});

test("a coarse run advises no option of the command line, and the offered scale replaces its scale", async () => {
  const resultAt = async (isFine: boolean) => {
    const parts: AnswerPart[] = [];
    const task = { text: system(), wanted: "rehearsal", window: { k: 50 }, isFine } as const;
    const { signal } = new AbortController();
    await answer({ ...task, filesRead: new FilesRead(), signal, tell: (part) => parts.push(part) });
    return parts.find((part) => part.kind === "result") ?? expect.fail();
  };
  const { headline, form } = (await resultAt(false)).findings;
  expect(form.notes).toContainEqual(expect.objectContaining({ code: "coarse" }));
  expect(JSON.stringify([headline, form.notes])).not.toContain("--scale");
  expect((await resultAt(true)).result.scale.k).toBe(1);
});

test("only a long run has a time left", () => {
  const textAfter = (ms: number) => {
    const left = new TimeLeft();
    left.text(0.1, 5000);
    return left.text(0.2, 5000 + ms);
  };
  expect([textAfter(100), textAfter(5000)]).toEqual([undefined, "about 40 s left"]);
});

test("another seed is no clear change of the p99, but slower work is", async () => {
  const first = await run(scenarioOf(system()));
  const isClear = (result: Result) => keyFigures(result, first).at(-1)?.isClearChange;
  for (const seed of ["a", "b", "c"]) expect(isClear(await run(scenarioOf(system()), { seed }))).toBe(false);
  expect(isClear(await run(scenarioOf(system().replace("10ms", "100ms"))))).toBe(true);
});

test("a lost indent is reported at its own line, and a database is not headed twice", async () => {
  const page = await open();
  await openText(page, system());
  await pressButton(page, "Database");
  expect(await fileIn(page)).toContain("database");
  expect(await page.locator("#panel .break h3").allTextContents()).toContain("Database");
  await pressButton(page, "Open");
  await openText(page, system().replace("  stock", "stock"));
  await eventually(() => page.textContent("#status")).toMatch(/^Line 9:/);
});
