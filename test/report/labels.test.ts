import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readAssets } from "../../src/report/assets.ts";
import { first } from "../../src/report/first-screen/first.ts";
import { page as pageOf } from "../../src/report/page.ts";
import { viewOf } from "../../src/report/view.ts";
import { latencyLimits } from "../../src/result/derived/people-of.ts";
import type { Result } from "../../src/result/result.ts";
import { anyNight } from "./any-night.ts";
import { launch, openPage } from "./chromium.ts";
import { readBack } from "./first-screen/figures-in.ts";
import { PAGES } from "./pages.ts";

/** In the page: texts that overlap, are shortened, or leave their box, their drawing or the page. */
const CLASHES = `[...document.querySelectorAll("main")].flatMap((main) => {
  const texts = [...main.querySelectorAll("svg text, h1, h2, h3, p, th, td, dt, dd, .goals li > :is(span, b), .strip-margin li, #cursor-time")]
    .filter((text) => text.textContent.trim() !== "" && text.checkVisibility({ contentVisibilityAuto: true, visibilityProperty: true }))
    .filter((text) => text.closest(".scroll") === null)
    .map((text) => {
      const range = document.createRange();
      range.selectNodeContents(text);
      const drawing = text.closest(".strip-labels, .system-map");
      const { left, right, top, bottom } = (drawing ? text : range).getBoundingClientRect();
      const frames = [drawing, text.closest(".part")?.querySelector(":scope > rect.box")].filter(Boolean);
      return { said: text.textContent, frames, left: left + 1, right: right - 1, top: top + 2, bottom: bottom - 2 };
    })
    .filter(({ left, right }) => left < right);
  const leaves = (a, b) => a.left < b.left || a.right > b.right || a.top < b.top || a.bottom > b.bottom;
  return texts.flatMap((a, i) => [
    ...(a.left < 0 || a.right > innerWidth || a.frames.some((frame) => a.said.includes("…") || leaves(a, frame.getBoundingClientRect()))
      ? ["cut: " + a.said] : []),
    ...texts.slice(0, i)
      .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
      .map((b) => a.said + " over " + b.said),
  ]);
})`;

/** The width of A4 within its margins [px]. */
const PAPER_PX = 718;

const folder = mkdtempSync(join(tmpdir(), "hongbao-labels-"));
let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

function open(name: string, html: string) {
  const file = join(folder, `${name}.html`);
  writeFileSync(file, html);
  return openPage(browser, file, { viewport: { width: 1280, height: 900 } });
}

async function resize(page: Page, width: number): Promise<void> {
  await page.emulateMedia({ media: width === PAPER_PX ? "print" : "screen" });
  await page.setViewportSize({ width, height: 900 });
}

const highest = (all: readonly (readonly (number | null)[] | undefined)[]) =>
  Math.max(...all.flat().map(Number));
const lostIn = (all: readonly Result["totals"]["shake"][]) =>
  all.reduce((sum, { offered, answered }) => sum + offered - answered.full - answered.degraded, 0);
const allLost = ({ totals }: Result) => lostIn(Object.values(totals));
const avoidedMs = ({ incidents }: Result, place: number) => incidents?.[place]?.avoidedAfterMs;
const walletLagMs = ({ series }: Result) => highest([series.parts.queues?.wallet?.peakAgeMs]);
const slowestP99Ms = ({ latencyMs }: Result) =>
  highest([Object.values(latencyMs).map(({ client }) => client.p99)]);
/** The highest p99 of the request types that have a latency budget. */
const budgetedP99Ms = (result: Result) =>
  Math.max(...latencyLimits(result).map(({ step }) => Number(result.latencyMs[step].client.p99)));

/** The strips of each page in their order, and where `result.json` has their large figures. */
const FIGURES: Record<keyof typeof PAGES, (result: Result) => Record<string, unknown>> = {
  night: (result) => ({
    Degradation: result.totals.shake.answered.degraded / result.totals.shake.offered,
    "The same night on default settings": result.reruns?.find(({ series }) => series)?.evidence.people
      ?.unanswered.shake,
    Carriers: highest([result.series.parts.carriers?.["sh/mobile"]?.dropShare]),
    "Backup routes": avoidedMs(result, 1),
    "Set masking": avoidedMs(result, 2),
    "Eventual-consistency lag": walletLagMs(result),
    Latency: budgetedP99Ms(result),
  }),
  cities: (result) => ({
    Degradation: lostIn([result.totals.shake]),
    "Eventual-consistency lag": walletLagMs(result),
    "Backup routes": avoidedMs(result, 0),
    "Set masking": avoidedMs(result, 1),
    Latency: budgetedP99Ms(result),
  }),
  shop: (result) => ({
    Requests: allLost(result),
    "Circuit breaker": "never",
    Latency: slowestP99Ms(result),
  }),
  regions: (result) => ({
    Requests: allLost(result),
    "Backup routes": "never",
    "Eventual-consistency lag": result.databases?.db?.lagMaxMs,
    Failover: result.databases?.db?.rtoMs,
  }),
  cells: (result) => ({
    Requests: allLost(result),
    "Set masking": result.goals?.find(({ figure }) => figure === "timeToMask")?.value,
    Latency: result.latencyMs.browse?.client.p99,
  }),
  healthy: ({ totals }) => ({
    Requests: Object.values(totals).reduce((sum, { offered }) => sum + offered, 0),
  }),
};

describe.each(Object.keys(PAGES) as (keyof typeof PAGES)[])("the report of %s", (name) => {
  let result: Result;
  let page: Page;
  let wrongs: string[];
  beforeAll(async () => {
    result = await PAGES[name]();
    ({ page, wrongs } = await open(name, pageOf(viewOf(result), readAssets()).text));
  });
  afterAll(() => page.close());

  test("shows the figures of result.json in large letters", async () => {
    const expected = FIGURES[name](result);
    expect(await page.locator(".strip h2").allTextContents()).toEqual(Object.keys(expected));
    const shown = await page.locator(".strip-figure > b:first-child").allTextContents();
    Object.values(expected).forEach((value, i) => {
      const text = shown[i]?.replaceAll("\u00a0", " ") ?? "";
      if (typeof value === "string") expect(text).toBe(value);
      else
        expect(
          Number(readBack({ text, value: 0, from: "" }, result.clock)) / Number(value),
          text,
        ).toBeCloseTo(1, 1);
    });
  });

  test("has its causes and fixes on the first screen, or else the large figures of the traffic and all events", async () => {
    const lines = page.locator('.top [data-line="cause"], .top [data-line="remedy"]');
    const figures = page.locator('.strip:not([data-strip="latency"]) .strip-figure > b:first-child');
    const last = (result.cures === undefined ? figures : lines).last();
    const { y = Number.NaN, height = 0 } = (await last.boundingBox()) ?? {};
    expect(y + height).toBeLessThan(900);
  });

  test("has no tile alone in a row beside fuller rows", async () => {
    for (const width of [1280, 1040, 390, PAPER_PX]) {
      await resize(page, width);
      const tops = await page.evaluate<number[]>(
        `[...document.querySelectorAll("[data-impact]")].map((tile) => tile.offsetTop)`,
      );
      const isAlone = (top = 0) => tops.indexOf(top) === tops.lastIndexOf(top);
      expect(isAlone(tops.at(-1)), `${width} px`).toBe(isAlone(tops[0]));
    }
  });

  test("has no cut or overlapping label in strips and map, during any fault, on screens and on paper", async () => {
    const { fromMs } = result.clock;
    const moments = new Set([fromMs, ...(result.incidents ?? []).map(({ atMs }) => atMs + 15_000)]);
    for (const width of [1280, 1040, 390, PAPER_PX]) {
      await resize(page, width);
      for (const ms of moments) {
        await page.evaluate(`slider.value = ${ms}; slider.dispatchEvent(new Event("input"))`);
        expect(await page.evaluate(CLASHES), `${width} px, after ${ms - fromMs} ms`).toEqual([]);
      }
      expect(await page.locator(".system-map text:visible").count()).toBeGreaterThan(5);
    }
    expect(wrongs).toEqual([]);
  });
});

test("no label is cut or overlaps another, whatever breaks when", async () => {
  const nights = await fc.sample(anyNight, { numRuns: 25, seed: 20150218 });
  const pages = nights.map((night) => `<main>${first(viewOf(night)).text}</main>`);
  const head = `<!doctype html><meta charset="utf-8"><style>${readAssets().style}</style>`;
  const { page } = await open("nights", `${head}<body>${pages.join("\n")}`);
  for (const width of [1280, 1040, 900, 770, 360]) {
    await resize(page, width);
    expect(await page.evaluate(CLASHES), `${width} px`).toEqual([]);
  }
});
