import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { renderCheck } from "../../src/report/check/check-page.ts";
import { renderReport } from "../../src/report/report.ts";
import { percentText } from "../../src/result/number-text.ts";
import { run } from "../../src/run/run.ts";
import { HANG_MS } from "../platform.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { launch, openPage } from "./chromium.ts";
import { drawnGala } from "./drawn.ts";
import { fixtureResult } from "./fixture.ts";
import { monsterPage } from "./monster.ts";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const WIDTHS = [1440, 390];
const PLOTS = ".time-rows section .strip-plot";

test("300 sets with 6,000 masks, 300 faults and 300 rounds make a page below 3 MB", () => {
  const html = monsterPage();
  expect(Buffer.byteLength(html)).toBeLessThan(3_000_000);
  expect(html).toContain("64 of 300 are drawn");
});

describe("the report in a real Chromium", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-report-"));
  const file = join(folder, "report.html");
  let browser: Browser;

  beforeAll(async () => {
    writeFileSync(file, drawnGala().html);
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  type Opened = ReturnType<typeof openPage>;
  const opened = new Map<string, Opened>();

  /**
   * The report at a width, with scripts or without: a page costs seconds, so that each is opened once and a test leaves it as
   * it found it. Without scripts one page is both wide and narrow.
   */
  async function open(width: number, javaScriptEnabled: boolean): Opened {
    const key = javaScriptEnabled ? `${width}` : "without scripts";
    const size = { width, height: 900 };
    const options = { viewport: size, javaScriptEnabled, hasTouch: width < 720 };
    const page = opened.get(key) ?? openPage(browser, file, options);
    opened.set(key, page);
    await (await page).page.setViewportSize(size);
    await (await page).page.evaluate(`document.getElementById("engineers").open = true`);
    return page;
  }

  test.each(WIDTHS)(
    "with scripts blocked every row lies on the axis and nothing moves sideways at %i px",
    async (width) => {
      const { page, wrongs } = await open(width, false);
      expect(await page.locator(PLOTS).count()).toBeGreaterThan(60);
      const offAxis = await page.evaluate(`(() => {
        const axis = document.querySelector(".row-axis .strip-plot").getBoundingClientRect();
        return [...document.querySelectorAll("${PLOTS}")].filter((plot) => {
          const { left, width, height } = plot.firstChild.getBoundingClientRect();
          return left !== axis.left || width !== axis.width || width < 300 || height < 10;
        }).map((plot) => plot.ariaLabel);
      })()`);
      expect(offAxis).toEqual([]);
      expect(await page.locator("#player").isVisible()).toBe(false);
      const { scroll, client } = (await page.evaluate(
        "({ scroll: document.documentElement.scrollWidth, client: document.documentElement.clientWidth })",
      )) as { scroll: number; client: number };
      expect(scroll).toBe(client);
      expect(wrongs).toEqual([]);
    },
  );

  test.each(WIDTHS)(
    "with scripts the live view starts under its own policy, silently, at %i px",
    async (width) => {
      const { page, wrongs } = await open(width, true);
      expect(await page.locator("#player").isVisible()).toBe(true);
      const own = await page.evaluate(
        "document.documentElement.scrollWidth - document.documentElement.clientWidth",
      );
      expect(own).toBe(0);
      expect(wrongs).toEqual([]);
    },
  );

  test("on a phone no label of a row is cut off", async () => {
    const { page } = await open(390, false);
    const cut = await page.evaluate(`
      [...document.querySelectorAll(".row-labels .peak, .row-labels .loss")]
        .filter((text) => {
          const [box, plot] = [text, text.closest("svg")].map((one) => one.getBoundingClientRect());
          return box.left < plot.left - 2 || box.right > plot.right + 2 || box.top < plot.top - 2;
        })
        .map((text) => text.textContent)`);
    expect(cut).toEqual([]);
  });

  const rowOf = (page: Page, name: string) => page.locator(`${PLOTS}[aria-label^="${name}:"]`).first();
  const zoomedTimes = (page: Page) => page.locator(".row-axis .zoomed .tick").allTextContents();

  /** The place in a row at which it shows a second of the whole run. */
  async function placeOf(page: Page, name: string, second: number) {
    await rowOf(page, name).scrollIntoViewIfNeeded();
    const box = await rowOf(page, name).boundingBox();
    if (box === null) throw new Error(`${name} has no row`);
    const toMs = Number(await page.locator(".strips").getAttribute("data-to"));
    return [box.x + (box.width * 1000 * second) / toMs, box.y + box.height / 2] as const;
  }

  test("the pointer shows the values of the window below it", async () => {
    const { page, wrongs } = await open(1440, true);
    await page.mouse.move(...(await placeOf(page, "set-03", 9100)));
    const [, time = "", busy] = await page.locator(".tip > *").allTextContents();
    const window = (Date.parse(`1970-01-01T${time.slice(0, 8)}Z`) - 20 * 3_600_000) / 10_000;
    expect(Math.abs(window - 910)).toBeLessThan(4);
    const share = fixtureResult().series.parts.sets?.["set-03"]?.utilisation?.[window] ?? 0;
    expect(busy).toBe(`busy ${percentText(share)}`);
    await page.mouse.move(0, 0);
    expect(await page.locator(".tip").isVisible()).toBe(false);
    expect(wrongs).toEqual([]);
  });

  test("a drag over one row zooms all rows, their axis and their faults, and a button shows the whole run again", async () => {
    const { page, wrongs } = await open(1440, true);
    // set-07 is down for the four minutes from 21:36 on.
    await page.mouse.move(...(await placeOf(page, "set-07", 5520)));
    await page.mouse.down();
    await page.mouse.move(...(await placeOf(page, "set-07", 6240)), { steps: 3 });
    await page.mouse.up();
    expect(await zoomedTimes(page)).toContain("21:38");
    expect(await page.locator(`${PLOTS} > .zoomed`).count()).toBe(await page.locator(PLOTS).count());
    const row = rowOf(page, "set-07");
    const plot = await row.boundingBox();
    const frame = await row.locator(".row-labels rect").first().boundingBox();
    expect(((frame?.x ?? 0) - (plot?.x ?? 0)) / (plot?.width ?? 0)).toBeCloseTo(1 / 3, 1);
    expect((frame?.width ?? 0) / (plot?.width ?? 0)).toBeCloseTo(1 / 3, 1);
    expect(await page.evaluate("String(getSelection())"), "a drag selects no words").toBe("");
    await page.locator("#reset").click();
    expect(await page.locator(".zoomed").count()).toBe(0);
    expect(wrongs).toEqual([]);
  });

  test("keys read values, change the row, zoom in, and show the whole run again", async () => {
    const { page, wrongs } = await open(390, true);
    await rowOf(page, "shake").focus();
    await page.keyboard.press("Home");
    await page.keyboard.press("ArrowDown");
    expect(await page.locator(".tip").textContent()).toMatch(/^send20:00:00 to 20:00:10/);
    await page.keyboard.press("Enter");
    expect((await zoomedTimes(page)).length).toBeGreaterThan(0);
    await page.keyboard.press("Escape");
    expect(await zoomedTimes(page)).toEqual([]);
    expect(wrongs).toEqual([]);
  });

  test("a tap on a phone's row shows its values until the next tap elsewhere", async () => {
    const { page, wrongs } = await open(390, true);
    // Far from each other: two taps at one place are a double click.
    for (const [name, x] of Object.entries({ grab: 60, "reads of replicas": 300 })) {
      await rowOf(page, name).tap({ position: { x, y: 30 } });
      expect(await page.locator(".tip > b").textContent()).toBe(name);
      expect(await page.locator(".tip").isVisible(), name).toBe(true);
    }
    await page.locator("#old-data h2").tap();
    expect(await page.locator(".tip").isVisible()).toBe(false);
    expect(wrongs).toEqual([]);
  });

  test("playback moves the clock, the cursor and the map; masks show at their time only", async () => {
    const { page, wrongs } = await open(1440, true);
    const masked = page.locator(".system-map.wide .set", { hasText: "masked" });
    const notes = page.locator(".system-map.wide .set text");
    // 20:00 + 5,880 s = 21:38, set-07 is away; 7,200 s later it is not.
    await page.locator("#slider").fill("5880000");
    expect(await page.locator("#now").textContent()).toBe("21:38:00");
    expect(await masked.count()).toBe(1);
    expect(await masked.getAttribute("data-part")).toBe("sets/set-07");
    expect(await page.locator("#said").textContent()).toContain("set-07 is masked");
    await page.locator("#slider").fill("13080000");
    expect(await masked.count()).toBe(0);
    expect((await notes.allTextContents()).join()).not.toContain("masked");
    // Many times a second a new clock time: nobody wants to hear it read.
    expect(await page.locator("#now").getAttribute("aria-live")).toBe("off");
    await page.locator("#slider").fill("0");
    await page.locator("#play").click();
    await expect.poll(() => page.locator("#now").textContent(), { timeout: HANG_MS }).not.toBe("20:00:00");
    await page.locator("#play").click();
    expect(await page.locator("#play").textContent()).toBe("Play");
    expect(wrongs).toEqual([]);
  });

  test("a click on a fault moves the cursor and the map to it, and the axis stays in sight", async () => {
    const { page, wrongs } = await open(1440, true);
    const fault = page.locator(".strip-axis [data-at]:visible").first();
    const before = await page.locator("#slider").inputValue();
    await fault.locator(".number").click();
    expect(await page.locator("#slider").inputValue()).toBe(await fault.getAttribute("data-at"));
    expect(`#at=${await page.locator("#now").textContent()}`).toBe(await fault.getAttribute("href"));
    expect(new URL(page.url()).hash).toBe(await fault.getAttribute("href"));
    await page.evaluate(`document.getElementById("map").scrollIntoView()`);
    expect((await page.locator(".strip-axis").boundingBox())?.y).toBeCloseTo(0, 0);
    await page.locator("#slider").fill(before);
    expect(wrongs).toEqual([]);
  });

  test("on paper a long table has all of its rows", async () => {
    const small = fixtureResult({ seconds: 60, setCount: 1 });
    const assumptions = Array.from({ length: 20 }, () => small.scenario.assumptions).flat();
    const long = join(folder, "long.html");
    writeFileSync(long, renderReport({ ...small, scenario: { ...small.scenario, assumptions } }));
    const { page } = await openPage(browser, long, { javaScriptEnabled: false });
    const cut = `[...document.querySelectorAll(".scroll")]
      .filter((table) => table.scrollHeight > table.clientHeight + 1).length`;
    await page.evaluate(`for (const of of document.querySelectorAll("details")) of.open = true`);
    expect(await page.evaluate(cut)).toBeGreaterThan(0);
    await page.emulateMedia({ media: "print" });
    expect(await page.evaluate(cut)).toBe(0);
    await page.close();
  });

  test("on a phone the reason for a missing verdict wraps", async () => {
    const check = join(folder, "check.html");
    const error = "the world came to a state that its laws do not allow ".repeat(4);
    const night = {
      file: "night.yaml",
      name: "Night",
      start: null,
      about: "5 seeds",
      error,
      errorText: error,
      confidence: undefined,
      verdicts: [],
    };
    writeFileSync(check, renderCheck({ about: "", scenarios: [night], leftOut: [] }));
    const { page, wrongs } = await openPage(browser, check, { viewport: { width: 390, height: 900 } });
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    expect(wrongs).toEqual([]);
    await page.close();
  });

  test.each([1200, 390])("the note on a database without free connections wraps at %i px", async (width) => {
    const file = join(folder, "connections.html");
    const result = await run(
      scenarioOf(`version: 1
name: few connections
defaults: neutral
run: {from: 2026-01-01 12:00, to: 30s}
traffic: {get: {background: [{from: 0s, to: 30s, rate: 40/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [call: db], calls: {db: {pool: 5, whenFull: wait, timeout: 1s}}}
  db: {threads: none, cores: 1, maxConnections: 8, does: [logic: 200ms]}`),
    );
    writeFileSync(file, renderReport(result));
    const { page } = await openPage(browser, file, { viewport: { width, height: 900 } });
    expect(await page.locator("#fullest").textContent()).toContain("holds its connection");
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
    await page.close();
  });

  /** What the tool finds that keeps somebody from reading the page, with its tables opened. */
  async function barriers(page: Page): Promise<string[]> {
    // Rows of a table are alike, and the tool takes milliseconds for each cell and each word, shown or not.
    await page.evaluate(`for (const one of document.querySelectorAll("details")) one.open = true;
      for (const body of document.querySelectorAll("tbody")) for (const row of [...body.rows].slice(2)) row.remove()`);
    await page.evaluate(axe);
    const { violations } = (await page.evaluate(`axe.run(document, {
      runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "best-practice"],
      resultTypes: ["violations"], preload: false, rules: { region: { enabled: false } },
    })`)) as {
      violations: {
        id: string;
        impact: string | null;
        nodes: { target: string[]; failureSummary?: string }[];
      }[];
    };
    return violations
      .filter(({ impact }) => impact === "serious" || impact === "critical")
      .map(
        ({ id, nodes }) =>
          `${id}: ${nodes.slice(0, 3).map(({ target, failureSummary }) => `${target} ${failureSummary}`)}`,
      );
  }

  // Colours depend on the scheme alone, and what stands where on the width alone: two pages show all of both.
  test("no rule of accessibility is broken, on a wide light screen or a dark phone, with one run or two", async () => {
    const small = fixtureResult({ seconds: 2700, setCount: 2 });
    const other = fixtureResult({ seconds: 2700, setCount: 2, seed: "other" });
    const one = join(folder, "one.html");
    const comparison = join(folder, "comparison.html");
    writeFileSync(one, renderReport(small));
    writeFileSync(comparison, renderReport(other, { before: small, seeds: [small] }));
    const { page } = await openPage(browser, one, { colorScheme: "light" });
    expect(await barriers(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 900 });
    await page.emulateMedia({ colorScheme: "dark" });
    await page.goto(pathToFileURL(comparison).href);
    expect(await barriers(page)).toEqual([]);
    await page.close();
  });

  test("its headings have one title, sections below it, and no missing level", async () => {
    const { page } = await open(1440, true);
    const levels = (await page.evaluate(
      "[...document.querySelectorAll('h1,h2,h3,h4')].map((one) => Number(one.tagName[1]))",
    )) as number[];
    expect(levels.filter((level) => level === 1)).toHaveLength(1);
    expect(levels.every((level, i) => level <= (levels[i - 1] ?? 0) + 1)).toBe(true);
  });

  test("it prints every row, without the player", async () => {
    const { page } = await open(1440, true);
    await page.emulateMedia({ media: "print" });
    expect(await page.locator("#player").isVisible()).toBe(false);
    expect(await page.locator(`${PLOTS}:visible`).count()).toBe(await page.locator(PLOTS).count());
    const pdf = await page.pdf({ format: "A4" });
    expect(pdf.subarray(0, 5).toString()).toBe("%PDF-");
    const pages = pdf.toString("latin1").match(/\/Type\s*\/Page\b/g)?.length ?? 0;
    expect(pages).toBeGreaterThan(2);
    expect(pages).toBeLessThan(12);
    await page.emulateMedia({ media: null });
  });

  test("a night of 300 sets, faults and rounds starts", async () => {
    const large = join(folder, "large.html");
    writeFileSync(large, monsterPage());
    const { page, wrongs } = await openPage(browser, large, {});
    await page.locator("#engineers > summary").click();
    expect(await page.locator("#player").isVisible()).toBe(true);
    await page.locator("#slider").fill("1800000");
    expect(await page.locator("#now").textContent()).toBe("20:30:00");
    expect(wrongs).toEqual([]);
    await page.close();
  });
});
