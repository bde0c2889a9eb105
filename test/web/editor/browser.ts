import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { ROOT } from "../../house/sources.ts";
import { HANG_MS } from "../../platform.ts";
import { launch } from "../../report/chromium.ts";

export const PAGE = pathToFileURL(join(ROOT, "dist/browser/open.html")).href;

/** Starts Chromium for the tests of a file, and returns a function that opens a page. A test fails if its page has logged anything. */
export function useBrowser(): (options?: BrowserContextOptions, address?: string) => Promise<Page> {
  let browser: Browser;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launch();
  });
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser.close());
  return async (options = {}, address = PAGE) => {
    const context = await browser.newContext({
      offline: true,
      viewport: { width: 1366, height: 860 },
      ...options,
    });
    context.setDefaultTimeout(Number(process.env.PAGE_WAIT_MS ?? HANG_MS));
    const page = await context.newPage();
    page.on("console", (message) => errors.push(message.text()));
    page.on("pageerror", (error) => errors.push(error.message));
    await page.goto(address);
    return page;
  };
}

/** Clicks as people do. An instant click would miss a page that replaces or moves the button while it is held. */
export const press = (target: Locator): Promise<void> => target.click({ delay: 100 });

export const pressButton = (page: Page, name: string | RegExp): Promise<void> =>
  press(page.getByRole("button", { name, exact: true }));

/** Opens a text as a file. */
export async function openText(page: Page, text: string): Promise<void> {
  await page.locator("#start[open]").waitFor();
  await page.setInputFiles("#chosen-file", {
    name: "system.yaml",
    mimeType: "text/yaml",
    buffer: Buffer.from(text),
  });
}

/** The whole text of the editor, whose elements only have the lines in sight. */
export const fileIn = (page: Page): Promise<string> =>
  page.evaluate("document.querySelector('#editor').value");

/** Waits until the page shows the run of its present text. */
export const simulated = (page: Page): Promise<void> =>
  page.locator("#strips[aria-busy=false]").waitFor({ state: "attached" });

/** The rules of accessibility that the page breaks. */
export async function violations(page: Page): Promise<unknown> {
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
  return page.evaluate(
    "axe.run(document, { resultTypes: ['violations'], preload: false }).then(({ violations }) => violations.map(({ id, nodes }) => [id, nodes[0].html]))",
  );
}

/** Expects a value that the page reaches by itself. */
export const eventually = <Value>(look: () => Value) =>
  expect.poll(look, { timeout: Number(process.env.PAGE_WAIT_MS ?? HANG_MS), interval: 100 });
