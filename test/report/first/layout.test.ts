import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import fc from "fast-check";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readAssets } from "../../../src/report/assets.ts";
import { first } from "../../../src/report/first/first.ts";
import { patterns } from "../../../src/report/page-head.ts";
import { viewOf } from "../../../src/report/view.ts";
import type { Incident, Result } from "../../../src/result/result.ts";
import { launch } from "../chromium.ts";
import { fixtureResult } from "../fixture.ts";

const SECONDS = 1200;
const KINDS = ["cutLine", "setDatabaseDown", "congestCarrier", "stopConsumers", "a kind of tomorrow"];
const PARTS = [
  "sz-sh-main",
  "set-02",
  "sh/mobile",
  "wallet",
  "支付网关",
  "a part with quite a long name of its own",
];

/** Faults anywhere in the night, of any length, some of them found and gone round. */
const anyIncident = fc
  .record({
    kind: fc.constantFrom(...KINDS),
    part: fc.constantFrom(...PARTS),
    atMs: fc.integer({ min: 0, max: 1000 * (SECONDS - 700) }),
    lastsMs: fc.integer({ min: 1, max: 600_000 }),
    avoidedAfterMs: fc.option(fc.integer({ min: 0, max: 60_000 })),
  })
  .map(
    ({ lastsMs, ...of }): Incident => ({
      ...of,
      text: "broken",
      untilMs: of.atMs + lastsMs,
      foundAfterMs: null,
      recoveredAfterMs: null,
      returnedAfterMs: of.avoidedAfterMs === null ? null : lastsMs + 1000,
      touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0 },
      harm: {
        kind: "putOff",
        count: 50 * lastsMs,
        fromMs: of.atMs,
        windowMs: lastsMs,
        counts: [50 * lastsMs],
      },
      blast: null,
      survivors: null,
    }),
  );

/** Nights with some faults, in which any share of the requests was lost for some time. */
const anyNight = fc
  .record({
    incidents: fc.array(anyIncident, { maxLength: 11 }),
    fromS: fc.integer({ min: 0, max: 900 }),
    lastsS: fc.integer({ min: 0, max: 600 }),
    share: fc.constantFrom(0, 0.001, 0.2, 1),
  })
  .map(({ incidents, fromS, lastsS, share }): Result => {
    const result = fixtureResult({ seconds: SECONDS, setCount: 4 });
    const { shake } = result.series.steps;
    const lostAt = shake.full.map((count, s) =>
      s >= fromS && s < fromS + lastsS ? Math.round(count * share) : 0,
    );
    const lost = lostAt.reduce((sum, count) => sum + count, 0);
    const full = shake.full.map((count, s) => count - (lostAt[s] ?? 0));
    const totals = {
      ...result.totals.shake,
      answered: { full: full.reduce((sum, count) => sum + count, 0), degraded: 0 },
      failed: { timeout: lost },
      refused: {},
    };
    return {
      ...result,
      incidents,
      timeline: [],
      totals: { ...result.totals, shake: totals },
      series: {
        ...result.series,
        steps: { ...result.series.steps, shake: { ...shake, full, failed: lostAt } },
      },
    };
  });

/** In the page: texts of a picture that lie over each other, or leave the page. */
const CLASHES = `(() => {
  const clashes = [];
  for (const night of document.querySelectorAll("main")) {
    const boxes = [...night.querySelectorAll("svg.sheet text, h1, h2, h3, p, th, td, li > span, li > b, .time-row > div:not(.plot-cell):not(:has(h2, p))")]
      .filter((text) => text.textContent.trim() !== "" && text.checkVisibility({ contentVisibilityAuto: true }))
      .map((text) => {
        const range = document.createRange();
        range.selectNodeContents(text);
        const { left, right, top, bottom } = (text.closest("svg") ? text : range).getBoundingClientRect();
        return { said: text.textContent, left, right, top: top + 2, bottom: bottom - 2 };
      });
    boxes.forEach((a, i) => {
      if (a.left < -1 || a.right > innerWidth + 1) clashes.push("outside: " + a.said);
      for (const b of boxes.slice(0, i))
        if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom && b.top < a.bottom)
          clashes.push(a.said + " over " + b.said);
    });
  }
  return clashes;
})()`;

describe("the first page in a real Chromium", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-first-"));
  let browser: Browser;
  beforeAll(async () => {
    const nights = fc.sample(anyNight, { numRuns: 40, seed: 20150218 });
    const pages = nights.map((night) => `<main>${first(viewOf(night)).text}</main>`);
    const head = `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><style>${readAssets().style}</style>`;
    writeFileSync(join(folder, "nights.html"), `${head}<body>${patterns().text}${pages.join("\n")}`);
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  test.each([1440, 1200, 770, 390, 360])(
    "has no words over each other, and none beyond its edge, at %i px, whatever breaks when",
    async (width) => {
      const page = await browser.newPage({ viewport: { width, height: 900 } });
      page.setDefaultTimeout(0);
      await page.goto(pathToFileURL(join(folder, "nights.html")).href);
      expect(await page.evaluate(CLASHES)).toEqual([]);
      await page.close();
    },
  );
});
