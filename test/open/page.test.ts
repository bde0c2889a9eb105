import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { launch } from "../report/chromium.ts";

const PAGE = pathToFileURL(join(ROOT, "dist/browser/open.html")).href;
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

describe("the page of hongbao open, in a real Chromium without a network", () => {
  let browser: Browser | undefined;
  const errors: string[] = [];

  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
  });

  async function open(options: BrowserContextOptions = {}, hash = ""): Promise<Page> {
    const context = await browser?.newContext({ offline: true, ...options });
    context?.setDefaultTimeout(0);
    const page = (await context?.newPage()) ?? expect.fail("the browser did not start");
    page.on("console", (message) => errors.push(message.text()));
    page.on("pageerror", (error) => errors.push(error.message));
    await page.goto(`${PAGE}${hash}`);
    return page;
  }

  const fileIn = (page: Page): Promise<string> =>
    page.evaluate("document.querySelector('#editor').shadowRoot.querySelector('.cm-content').innerText");
  /** The page's policy forbids functions of strings, which waiting for one would need. */
  const simulated = (page: Page): Promise<void> =>
    page.locator("body:not(.old) #chart rect").first().waitFor({ state: "attached" });
  const violations = async (page: Page): Promise<unknown> => {
    await page.evaluate(axe);
    return page.evaluate(
      "axe.run(document, { resultTypes: ['violations'], preload: false }).then(({ violations }) => violations.map(({ id, nodes }) => [id, nodes[0].html]))",
    );
  };

  test("a newcomer builds a shop with six clicks, breaks its payments, and loses nothing with a reload", async () => {
    const page = await open({ viewport: { width: 1440, height: 900 } });
    const click = (name: string) => page.getByRole("button", { name, exact: true }).click();
    const add = async (kind: string, name: string): Promise<void> => {
      await click(kind);
      await page.keyboard.type(name);
      await page.keyboard.press("Enter");
      await page.locator("#map").getByText(name, { exact: true }).waitFor();
    };
    await page.getByRole("button", { name: "Empty page" }).click();
    await click("Cache");
    await add("Users", "buy");
    await add("Partner", "payments");
    await add("Queue", "mails");
    const file = await fileIn(page);
    expect(file).toContain("buy: [logic: 10ms, call: database, call: payments, publish: mails]");
    expect(file).toContain("visit: [logic: 10ms, call: database]");
    expect(file).toContain("cache: {hit: 90%, entries: 10k}");

    await page.locator("#map .part", { hasText: "payments" }).click();
    await simulated(page);
    await click("20 s slower");
    await page.getByText("0 unanswered →").waitFor();
    expect(await violations(page)).toEqual([]);

    const broken = await fileIn(page);
    await page.locator("#map .part", { hasText: "web" }).click();
    await click("Remove payments: answers 20 s later");
    expect(await fileIn(page)).not.toContain("grayPartner");
    await page.locator("#undo").click();
    expect(await fileIn(page)).toBe(broken);

    await page.reload();
    await simulated(page);
    expect(await fileIn(page)).toBe(broken);
    while (await page.locator("#undo").isEnabled()) await page.locator("#undo").click();
    expect(await fileIn(page)).not.toContain("database");
    expect(errors).toEqual([]);
  });

  test("on a phone, people read, break and mend with the width of the screen", async () => {
    const page = await open({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
    await page.getByRole("button", { name: "Empty page" }).click();
    await simulated(page);
    // The page's first button leads to the map, and arrow keys to each part and call.
    await page.locator("button").first().press("Enter");
    const reached: unknown[] = [];
    for (let i = 0; i < 3; i++) {
      reached.push(
        await page.evaluate("document.activeElement.dataset.part ?? document.activeElement.dataset.link"),
      );
      await page.keyboard.press("ArrowDown");
    }
    expect(reached).toEqual(["requests/visit", "requests/visit > services/web", "services/web"]);
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "One server fails" }).click();
    await page.getByText("0 unanswered →").waitFor();
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    expect(await violations(page)).toEqual([]);
    expect(errors).toEqual([]);
  });

  test("players of a shared evening see no fault in the file, act, and learn what it was", async () => {
    const text = readFileSync(join(ROOT, "scenarios/start/web-shop.yaml"), "utf8")
      .replace(/rate: (\d+)0\/s/g, "rate: $1/s")
      .replace(', "off": true', "");
    const code = deflateRawSync(JSON.stringify({ text })).toString("base64url");
    const page = await open({ viewport: { width: 1280, height: 800 } }, `#rehearse/${code}`);
    const screen = page.getByRole("dialog", { name: "Rehearsal" });
    await screen.getByText("Watch, and act").waitFor();
    expect(await fileIn(page)).not.toContain("slow payments");
    await screen.getByRole("button", { name: "6 servers" }).click();
    await screen.getByRole("listitem").getByText("shop: 6 servers").waitFor();
    expect(await violations(page)).toEqual([]);
    await screen.getByRole("button", { name: "End" }).click();
    await screen.getByText("payments: answers 20 s later").waitFor();
    expect(await violations(page)).toEqual([]);
    expect(errors).toEqual([]);
  });
});
