import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { renderCheck } from "../../src/report/check/check-page.ts";
import { renderReport } from "../../src/report/report.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { HANG_MS } from "../platform.ts";
import { launch, openPage } from "./chromium.ts";
import { drawnGala } from "./drawn.ts";
import { fixtureResult } from "./fixture.ts";
import { monsterPage } from "./monster.ts";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const WIDTHS = [1440, 390];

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
    "with scripts blocked every chart is visible and nothing moves sideways at %i px",
    async (width) => {
      const { page, wrongs } = await open(width, false);
      const charts = await page.locator("figure[data-chart]").count();
      expect(charts).toBeGreaterThan(18);
      // What has nothing to say is folded.
      const hidden = await page.evaluate(`(() => {
        const folded = [...document.querySelectorAll("details.quiet")];
        for (const one of folded) one.open = true;
        const hidden = [...document.querySelectorAll("figure[data-chart]")].filter((figure) => {
          const svg = figure.querySelector(".plots svg.${width > 719 ? "wide" : "phone"}");
          return !svg.checkVisibility({ visibilityProperty: true }) || svg.getBoundingClientRect().height <= 60;
        });
        for (const one of folded) one.open = false;
        return hidden.map(({ id }) => id);
      })()`);
      expect(hidden).toEqual([]);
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

  test("a phone's drawing shows every line, area and cell of the desk's, as wide as its own plot allows", async () => {
    const { page } = await open(390, false);
    const [shown, lost] = (await page.evaluate(`(() => {
      const outlines = [...document.querySelectorAll("figure[data-chart] svg.wide path[id]")].filter(
        (path) => path.getAttribute("d") !== "" && !path.getAttribute("id").endsWith("-masks"));
      const lost = outlines.filter(({ id }) => {
        const use = document.querySelector('svg.phone use[href="#' + id + '"]');
        const box = use?.getBoundingClientRect();
        const page = use?.closest("svg").getBoundingClientRect();
        return box === undefined || box.width < 1 || box.left < page.left || box.right > page.right + 1;
      });
      return [outlines.length, lost.map(({ id }) => id)];
    })()`)) as [number, string[]];
    expect(shown).toBeGreaterThan(60);
    expect(lost).toEqual([]);
  });

  test("on a phone no word of a chart is cut off at the page's edge", async () => {
    const { page } = await open(390, false);
    const cut = await page.evaluate(`
      [...document.querySelectorAll("figure[data-chart] svg.phone text")]
        .filter((text) => text.textContent.trim() !== "" && text.getClientRects().length > 0)
        .filter((text) => {
          const box = text.getBoundingClientRect();
          const page = text.closest("svg").getBoundingClientRect();
          return box.left < page.left - 1 || box.right > page.right + 1 || box.top < page.top - 1 || box.bottom > page.bottom + 1;
        })
        .map((text) => text.closest("figure").dataset.chart + ": " + text.textContent)`);
    expect(cut).toEqual([]);
  });

  test("hovering shows the clock time and every series, and one cursor in all charts", async () => {
    const { page, wrongs } = await open(1440, true);
    await page.locator("#chart-evening svg.wide").hover({ position: { x: 572, y: 120 } });
    const tip = await page.locator(".tip").textContent();
    expect(tip).toMatch(/^22:0\d:\d\d/);
    for (const name of ["answered in full", "degraded", "refused", "failed", "offered"])
      expect(tip).toContain(name);
    const visible = await page.locator("svg.wide .cursor:not(.off)").count();
    expect(visible).toBeGreaterThan(15);
    expect(wrongs).toEqual([]);
  });

  test("a period selected in one chart is shown in all, and a button shows the whole run again", async () => {
    const { page, wrongs } = await open(1440, true);
    const outline = () => page.locator("#chart-line-load svg.wide .s0_marks path").getAttribute("d");
    const labels = () => page.locator("#chart-line-load svg.wide .zoomed text").allTextContents();
    const before = await outline();
    await page.locator("#chart-evening svg.wide").scrollIntoViewIfNeeded();
    const box = await page.locator("#chart-evening svg.wide").boundingBox();
    if (box === null) throw new Error("the evening has no drawing");
    await page.mouse.move(box.x + 630, box.y + 120);
    await page.mouse.down();
    await page.mouse.move(box.x + 695, box.y + 120, { steps: 5 });
    await page.mouse.up();
    expect(await outline()).not.toBe(before);
    expect(await labels()).toContain("22:30");
    expect(await page.evaluate("String(getSelection())"), "a drag selects no words").toBe("");
    await page.locator("#reset").click();
    expect(await outline()).toBe(before);
    expect(await labels()).toEqual([]);
    expect(wrongs).toEqual([]);
  });

  test("a drag over a chart zooms all others, and heat maps and their masks follow", async () => {
    const { page, wrongs } = await open(1440, true);
    const shakes = page.locator("#chart-evening svg.wide .s0_marks path");
    const cells = page.locator("#chart-set-load svg.wide svg");
    const masks = page.locator("#chart-set-load svg.wide [id$=-masks]");
    const drawn = async () => [
      await shakes.getAttribute("d"),
      await cells.getAttribute("viewBox"),
      await masks.getAttribute("d"),
    ];
    const before = await drawn();
    const [wide, high] = (before[1] ?? "").split(" ").slice(2).map(Number);
    await page.locator("#chart-evening svg.wide").scrollIntoViewIfNeeded();
    const box = await page.locator("#chart-evening svg.wide").boundingBox();
    if (box === null) throw new Error("the evening has no drawing");
    await page.mouse.move(box.x + 620, box.y + 120);
    await page.mouse.down();
    await page.mouse.move(box.x + 628, box.y + 120, { steps: 5 });
    await page.mouse.up();
    const zoomed = await drawn();
    expect(zoomed[0]).not.toBe(before[0]);
    const [from = 0, , width = 0, height] = (zoomed[1] ?? "").split(" ").map(Number);
    expect(height).toBe(high);
    // Two minutes of an evening of hours.
    expect(width / (wide ?? 0)).toBeLessThan(0.02);
    expect(from).toBeGreaterThan(0);
    // set-07 was away an hour earlier.
    expect(zoomed[2]).toBe("");
    await page.locator("#reset").click();
    expect(await drawn()).toEqual(before);
    expect(wrongs).toEqual([]);
  });

  test("on a phone a key zooms in, the outlines and the clock follow, and Escape shows the evening again", async () => {
    const { page, wrongs } = await open(390, true);
    const outline = () => page.locator("#chart-line-load svg.wide .s0_marks path").getAttribute("d");
    const labels = () => page.locator("#chart-line-load svg.phone .zoomed text").allTextContents();
    const before = await outline();
    await page.locator("#chart-line-load .plots").focus();
    await page.keyboard.press("Enter");
    expect(await outline()).not.toBe(before);
    expect((await labels()).length).toBeGreaterThan(1);
    // What lies beyond the part that is shown ends at the plot's edges.
    const overflow = await page.evaluate(
      `getComputedStyle(document.querySelector("#chart-line-load svg.phone svg")).overflow`,
    );
    expect(overflow).toBe("hidden");
    await page.keyboard.press("Escape");
    expect(await outline()).toBe(before);
    expect(await labels()).toEqual([]);
    expect(wrongs).toEqual([]);
  });

  test("a tap on a phone's chart shows its values until the next tap elsewhere", async () => {
    const { page, wrongs } = await open(390, true);
    // Far from each other: two taps at one place are a double click, which shows the whole evening.
    for (const [id, x] of [
      ["evening", 100],
      ["stale-reads", 250],
    ] as const) {
      await page.locator(`#chart-${id} svg.phone`).tap({ position: { x, y: 100 } });
      expect(await page.locator(`#chart-${id} .tip`).textContent()).toMatch(/^\d\d:\d\d:\d\d/);
      expect(await page.locator(".tip").isVisible()).toBe(true);
    }
    await page.locator("#chart-stale-reads h3").tap();
    expect(await page.locator(".tip").isVisible()).toBe(false);
    expect(wrongs).toEqual([]);
  });

  test("a legend entry switches its series off and on, from the keyboard too", async () => {
    const { page, wrongs } = await open(1440, true);
    const full = page.locator("#chart-evening svg.wide .s0_marks path");
    const button = page.locator("#chart-evening .legend button").first();
    await button.focus();
    await page.keyboard.press("Space");
    expect(await button.getAttribute("aria-pressed")).toBe("false");
    expect(await full.getAttribute("d")).toBe("");
    await page.keyboard.press("Space");
    expect(await full.getAttribute("d")).toMatch(/^M/);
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
    await page.locator("#play").click();
    await expect
      .poll(() => page.locator("#now").textContent(), { timeout: HANG_MS })
      .toMatch(/^(?:23:[4-5]|0)/);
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
    await page.evaluate(`document.getElementById("map").scrollIntoView()`);
    expect((await page.locator(".strip-axis").boundingBox())?.y).toBeCloseTo(0, 0);
    await page.locator("#slider").fill(before);
    expect(wrongs).toEqual([]);
  });

  test("arrow keys read a chart's values", async () => {
    const { page, wrongs } = await open(1440, true);
    await page.locator("#chart-stale-reads .plots").focus();
    await page.keyboard.press("ArrowRight");
    expect(await page.locator(".tip").textContent()).toMatch(/^22:[12]\d:\d\d/);
    expect(wrongs).toEqual([]);
  });

  test("on paper a long table has all of its rows", async () => {
    const { page } = await open(1440, false);
    const cut = `[...document.querySelectorAll(".scroll")]
      .filter((table) => table.scrollHeight > table.clientHeight + 1).length`;
    await page.evaluate(`for (const of of document.querySelectorAll("details")) of.open = true`);
    expect(await page.evaluate(cut)).toBeGreaterThan(0);
    await page.emulateMedia({ media: "print" });
    expect(await page.evaluate(cut)).toBe(0);
    await page.emulateMedia({ media: null });
    await page.evaluate(
      `for (const of of document.querySelectorAll("details:not(#engineers)")) of.open = false`,
    );
  });

  test("on a phone the reason for a missing verdict wraps", async () => {
    const check = join(folder, "check.html");
    const error = "the world came to a state that its laws do not allow ".repeat(4);
    const night = { file: "night.yaml", name: "Night", start: null, about: "5 seeds", error, verdicts: [] };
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
      for (const body of document.querySelectorAll("tbody")) for (const row of [...body.rows].slice(2)) row.remove();
      for (const svg of document.querySelectorAll(".plots svg")) if (!svg.checkVisibility()) svg.remove()`);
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
    const [one, comparison] = [join(folder, "one.html"), join(folder, "comparison.html")];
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

  test("its navigation lists all sections in the order of the page", async () => {
    const { page } = await open(1440, true);
    const links = (await page.evaluate(
      "[...document.querySelectorAll('nav a')].map((one) => one.hash.slice(1))",
    )) as string[];
    const ids = (await page.evaluate(
      "[...document.querySelectorAll('#engineers section')].map((one) => one.id)",
    )) as string[];
    expect(ids).toEqual(links);
  });

  test("it prints every chart that has news, without the player", async () => {
    const { page } = await open(1440, true);
    await page.emulateMedia({ media: "print" });
    expect(await page.locator("#player").isVisible()).toBe(false);
    const folded = `details:not(#engineers)`;
    const wrong = await page.evaluate(`[
      ...[...document.querySelectorAll("figure[data-chart] .plots > svg.wide")].filter(
        (svg) => svg.checkVisibility() !== (svg.closest("${folded}") === null)),
      ...[...document.querySelectorAll("details.quiet > summary")].filter((line) => !line.checkVisibility()),
    ].map((one) => one.outerHTML.slice(0, 100))`);
    expect(wrong).toEqual([]);
    const pdf = await page.pdf({ format: "A4" });
    expect(pdf.subarray(0, 5).toString()).toBe("%PDF-");
    const pages = pdf.toString("latin1").match(/\/Type\s*\/Page\b/g)?.length ?? 0;
    expect(pages).toBeGreaterThan(5);
    expect(pages).toBeLessThan(60);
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
