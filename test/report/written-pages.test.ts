// The pages that commands write, as a reader uses them.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { HANG_MS } from "../platform.ts";
import { launch, openPage } from "./chromium.ts";

/** Two servers carry the traffic, and one does not. The file's name makes every command longer than a phone is wide. */
const FILE = "the-shop-of-a-team-that-gives-its-files-very-long-and-descriptive-names.yaml";
const SHOP = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: 1min}
client: {retries: 0}
traffic: {buy: {background: [{rate: 15/s}]}}
requests: {buy: {does: [call: web]}}
services:
  web: {servers: 2, cores: 1, threads: 5, queue: 5, does: [logic: 90ms], health: {every: 1s, failures: 1}}
faults: [{kind: loseServers, service: web, servers: 1, at: 10s, for: 40s}]
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: fast, figure: latency, step: buy, quantile: 50%, max: 10s}
`;

/** The command for each kind of page, and the page that it writes. */
const COMMANDS = {
  run: ["run FILE --out run", "run/report.html"],
  check: ["check FILE --html check.html", "check.html"],
  gate: ["check FILE --set faults=[] --set failures.survive=[server/web/down] --html gate.html", "gate.html"],
  failures: ["ask FILE failures --only server/web/down --out survey", "survey/failures.html"],
  duration: ["ask FILE duration --out duration", "duration/duration.html"],
  capacity: ["capacity FILE --set faults=[] --out capacity", "capacity/report.html"],
} as const;
type Kind = keyof typeof COMMANDS;

const folder = mkdtempSync(join(tmpdir(), "hongbao-written-pages-"));
const written = new Set<Kind>();
let browser: Browser;
let opened: Awaited<ReturnType<typeof openPage>> | undefined;

beforeAll(async () => {
  writeFileSync(join(folder, FILE), SHOP);
  browser = await launch();
});
afterEach(async () => {
  await opened?.page.close();
  expect(opened?.wrongs.filter((text) => !text.startsWith("request: blob:"))).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const DESK = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };

async function open(kind: Kind, viewport = DESK): Promise<Page> {
  const [command, file] = COMMANDS[kind];
  if (!written.has(kind)) {
    const words = [...command.replace("FILE", FILE).split(" "), "--workers", "1"];
    const { status, stderr } = spawnSync(process.execPath, [join(ROOT, "bin/hongbao.js"), ...words], {
      cwd: folder,
    });
    expect(status, String(stderr)).not.toBe(2);
    written.add(kind);
  }
  opened = await openPage(browser, join(folder, file), { viewport });
  return opened.page;
}

/** In the page: the texts of commands that leave the page, or that an element around them clips. */
const CUT_COMMANDS = `[...document.querySelectorAll("pre, code")].filter((code) => {
  const range = document.createRange();
  range.selectNodeContents(code);
  const text = range.getBoundingClientRect();
  for (let box = code; box !== null; box = box.parentElement) {
    const clips = box === document.documentElement || getComputedStyle(box).overflowX !== "visible";
    if (clips && text.right > box.getBoundingClientRect().right + 1) return true;
  }
  return code.textContent.endsWith("…") && code.textContent.includes(".yaml");
}).map((code) => code.textContent).filter((text) => text.includes("hongbao"))`;

test.each(Object.keys(COMMANDS) as Kind[])("the page of %s shows each command in full", async (kind) => {
  const page = await open(kind);
  await page.evaluate(`for (const one of document.querySelectorAll("details")) one.open = true`);
  expect(await page.locator(":is(pre, code)", { hasText: FILE }).count()).toBeGreaterThan(0);
  for (const viewport of [DESK, PHONE]) {
    await page.setViewportSize(viewport);
    expect(await page.evaluate(CUT_COMMANDS)).toEqual([]);
  }
});

/** In the page: the labels inside the plot of the large chart, which is as high as its grey area. */
const LABELS_IN_PLOT = `[...document.querySelectorAll(".curves .large svg")].flatMap((svg) => {
  const top = Math.min(...[...svg.querySelectorAll("path[opacity='0.1']")].map((area) => area.getBoundingClientRect().top));
  return [...svg.querySelectorAll("text[font-weight=bold]")].filter((text) => text.getBoundingClientRect().top > top);
}).map((text) => text.textContent)`;

test("the capacity page has no label among its curves, and no table that scrolls up and down", async () => {
  const page = await open("capacity", PHONE);
  await page.evaluate(`for (const one of document.querySelectorAll("details")) one.open = true`);
  expect.soft(await page.evaluate(LABELS_IN_PLOT)).toEqual([]);
  const hiddenPx = `[...document.querySelectorAll(".scroll")].map((box) => box.scrollHeight - box.clientHeight)`;
  expect.soft(await page.evaluate(`Math.max(...${hiddenPx})`)).toBe(0);
});

const isOnScreen = (page: Page, selector: string): Promise<boolean> =>
  page.evaluate(`(() => {
    const { top, bottom, height } = document.querySelector(${JSON.stringify(selector)}).getBoundingClientRect();
    return height > 0 && top >= 0 && bottom <= innerHeight + 1;
  })()`);

test("the gate's notes name the duration of a failure that was not repaired", async () => {
  const page = await open("gate");
  const [, duration] = /during a failure of (.+?)\./.exec(await page.locator("#gate-0").innerText()) ?? [];
  expect((await page.locator("#gate-0 .note").allInnerTexts()).join()).toContain(duration);
});

test.each([DESK, PHONE])(
  "a click on a weak point shows its chart and its change at $width px",
  async (size) => {
    const page = await open("failures", size);
    expect(await page.locator(".matrix svg").isVisible()).toBe(true);
    await page.locator(".matrix a").click();
    expect(await page.locator("article:target .failure-chart > svg").count()).toBe(2);
    expect(await isOnScreen(page, "article:target .failure-chart")).toBe(true);
    expect(await isOnScreen(page, "article:target > pre")).toBe(true);
  },
);

test("Play brings the map onto the screen, and Pause stays on it", async () => {
  const page = await open("run", { ...DESK, height: 600 });
  expect(await isOnScreen(page, "#map")).toBe(false);
  await page.locator("#play").click();
  expect([await isOnScreen(page, "#map"), await isOnScreen(page, "#play")]).toEqual([true, true]);
});

test("on paper, each folded section leaves its title", async () => {
  const page = await open("run");
  const titles = () => page.locator("#first summary:visible").allTextContents();
  const onScreen = await titles();
  expect(onScreen.length).toBeGreaterThan(0);
  await page.emulateMedia({ media: "print" });
  expect(await titles()).toEqual(onScreen);
});

describe("“What if”", () => {
  /** The address, and whether the page shows a changed run or the original report with its fix. */
  const expectState = (page: Page, hash: string, shown: "changed" | "original") =>
    expect
      .poll(
        async () => ({
          hash: new URL(page.url()).hash,
          hasChanges: (await page.locator("#changes").count()) > 0,
          hasFix: (await page.locator('[data-run="remedy"]').count()) > 0,
        }),
        { timeout: HANG_MS },
      )
      .toEqual({ hash, hasChanges: shown === "changed", hasFix: shown === "original" });

  const NO_FAULT = "#faults.loseServers.off=true";
  const tryCause = (page: Page) => page.locator(`a.try[href="${NO_FAULT}"]`).first().click();

  async function withoutFault(): Promise<Page> {
    const page = await open("run");
    await expectState(page, "", "original");
    await tryCause(page);
    await expectState(page, NO_FAULT, "changed");
    return page;
  }

  test("Remove returns to the original report, whose player still works", async () => {
    const page = await withoutFault();
    await page.getByRole("button", { name: /^Remove/ }).click();
    await expectState(page, "", "original");
    await page.locator("#slider").fill("5000");
    expect(await page.locator("#now").textContent()).toBe("20:00:05");
  });

  test("the page and the address agree after Back, Forward and Show", async () => {
    const page = await withoutFault();
    await page.goBack();
    await expectState(page, "", "original");
    await page.goForward();
    await expectState(page, NO_FAULT, "changed");
    await page.getByRole("button", { name: "Show: Unchanged" }).click();
    await expectState(page, "", "original");
    await page.getByRole("button", { name: /^Show: faults/ }).click();
    await expectState(page, NO_FAULT, "changed");
    await page.goBack();
    await expectState(page, "", "original");
  });

  test("an address with a mistake shows the original report", async () => {
    const page = await withoutFault();
    await page.evaluate("location.hash = '#banana=1'");
    await expectState(page, "#banana=1", "original");
  });

  test("links to a time or a section keep the changes in the address, also for a reload", async () => {
    const page = await open("run");
    await page.evaluate("location.hash = '#faults.0.for=20s'");
    await expectState(page, "#faults.0.for=20s", "changed");
    await page.locator(".skip").press("Enter");
    await page.locator(".strip-axis [data-at]:visible .number").first().click();
    await expectState(page, "#faults.0.for=20s&at=20:00:10", "changed");
    await page.reload();
    await expectState(page, "#faults.0.for=20s&at=20:00:10", "changed");
    expect(await page.locator("#now").textContent()).toBe("20:00:10");
  });

  test("a fault's slider at 0 turns the fault off, and neither the table nor a command scrolls", async () => {
    const page = await open("run", PHONE);
    await page.getByLabel(/^Duration of fault 1/).press("Home");
    await page.getByRole("button", { name: "Simulate" }).click();
    await expectState(page, "#faults.0.off=true", "changed");
    await page.getByRole("button", { name: /^Copy command/ }).click();
    const limits = await page.evaluate(
      `[...document.querySelectorAll("#what-if-answers, #what-if-copied pre")].map((one) => getComputedStyle(one).maxHeight)`,
    );
    expect(limits).toEqual(["none", "none"]);
    expect(await page.evaluate(CUT_COMMANDS)).toEqual([]);
  });
});
