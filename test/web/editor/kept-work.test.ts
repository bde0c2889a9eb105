import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { pageFor } from "../../../src/web/editor/server/page-file.ts";
import { ScenarioFile } from "../../../src/web/editor/server/scenario-file.ts";
import { type PageServer, servePage } from "../../../src/web/editor/server/serve-page.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { eventually, fileIn, openText, PAGE, press, pressButton, useBrowser } from "./browser.ts";

const open = useBrowser();

const system = (name: string) => `version: 1 # ours
name: ${name}
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10s}
traffic: {visit: {background: [{from: 0s, to: 10s, rate: 1/s}]}}
requests: {visit: {does: [call: web]}}
services: {web: {servers: 2, threads: 10, does: [logic: 10ms]}}
`;
const linkTo = (text: string) => `${PAGE}#system/${deflateRawSync(text).toString("base64url")}`;

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-kept-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** These tests need no runs, which would take most of their time. */
async function openWithoutEngine(address: string): Promise<Page> {
  const blank = await open({ offline: false }, "about:blank");
  await blank.context().addInitScript("globalThis.Worker = class { postMessage() {} }");
  return newTab(blank, address);
}

/** The browser logs each failed request, so only errors of the script count here. */
async function newTab(beside: Page, address: string): Promise<Page> {
  const page = await beside.context().newPage();
  page.on("pageerror", (error) => expect.soft(error).toBeUndefined());
  await page.goto(address);
  await eventually(() => fileIn(page)).toContain("version");
  return page;
}

async function append(page: Page, text: string): Promise<void> {
  await page.press("#editor [contenteditable]", "Control+End");
  await page.keyboard.insertText(text);
}

/** Closes a tab, and returns whether it has asked first. */
async function asksBeforeClosing(page: Page): Promise<boolean> {
  let hasAsked = false;
  page.once("dialog", (dialog) => {
    hasAsked = true;
    void dialog.accept();
  });
  await Promise.all([page.waitForEvent("close"), page.close({ runBeforeUnload: true })]);
  return hasAsked;
}

async function savedFile(page: Page): Promise<string> {
  await press(page.locator("#share summary"));
  const [download] = await Promise.all([page.waitForEvent("download"), press(page.locator("#save-file"))]);
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

const keptNames = (page: Page) => page.locator("[data-kept] b").allTextContents();

test("the browser keeps a ninth system beside the first, until the user deletes one", async () => {
  const page = await openWithoutEngine(PAGE);
  for (let i = 1; i <= 9; i++) {
    await press(page.getByText("Start from scratch"));
    await append(page, `# edit ${i}`);
    await press(page.locator(i < 9 ? "#new" : "#open"));
  }
  expect(new Set(await keptNames(page)).size).toBe(9);
  page.once("dialog", (dialog) => dialog.accept());
  await pressButton(page, "Delete My system 2");
  expect(await keptNames(page)).toHaveLength(8);
  await press(page.locator("[data-kept]").last());
  expect(await fileIn(page)).toContain("# edit 1");
  expect(await asksBeforeClosing(page)).toBe(false);
});

test("a name that is still being typed outlasts a reload", async () => {
  const page = await openWithoutEngine(linkTo(system("First")));
  await pressButton(page, "Queue");
  await page.keyboard.type("mails");
  await page.reload();
  await eventually(() => fileIn(page)).toContain("queues");
  expect(await fileIn(page)).toContain("mails");
});

test("a full storage costs no other work, and the page says so and asks before the text is lost", async () => {
  const page = await openWithoutEngine(linkTo(system("First")));
  await append(page, "# first");
  await pressButton(page, "New");
  await page.evaluate(
    "for (let size = 2 ** 22; size > 1; size /= 2) try { localStorage.setItem(size, 'x'.repeat(size)) } catch {}",
  );
  await press(page.getByText("Start from scratch"));
  await append(page, "# second");
  await page.locator("#trouble [data-topic=storage]").waitFor();
  await pressButton(page, "Open");
  expect(await keptNames(page)).toEqual(["First"]);
  page.once("dialog", (dialog) => dialog.dismiss());
  await press(page.locator("[data-kept]"));
  expect(await fileIn(page)).toContain("# second");
  expect(await asksBeforeClosing(page)).toBe(true);
});

test("the saved night is valid and opens, and a saved file has the bytes of the opened one", async () => {
  const page = await openWithoutEngine(PAGE);
  await press(page.locator("#start .featured button").first());
  const night = await savedFile(page);
  expect(readFileSync(night, "utf8")).toBe(await fileIn(page));
  expect(await main(["validate", night], fakeTerminal())).toBe(0);

  const windows = `\uFEFF${system("Windows").replaceAll("\n", "\r\n")}`;
  await pressButton(page, "Open");
  await openText(page, windows);
  expect(readFileSync(await savedFile(page), "utf8")).toBe(windows);

  await page.setInputFiles("#chosen-file", night);
  // Only a valid file has bars.
  await eventually(() => page.locator("#faults .bar").count()).toBeGreaterThan(0);
});

test("a second link opens, a damaged one gets a message, and two tabs keep both their changes", async () => {
  const first = system("First");
  const second = system("Second");
  const page = await openWithoutEngine(linkTo(first).slice(0, -20));
  await page.locator("#start [role=alert]").waitFor();
  await page.goto(linkTo(first));
  await eventually(() => fileIn(page)).toBe(first);
  await append(page, "# mine");
  await page.goto(linkTo(second));
  await eventually(() => fileIn(page)).toBe(second);
  await page.goto(linkTo(first));
  await eventually(() => fileIn(page)).toBe(`${first}# mine`);

  const other = await newTab(page, linkTo(first));
  await append(other, " there");
  await pressButton(other, "Show the original");
  expect(await fileIn(other)).toBe(first);
  await append(page, " here");
  for (const dismiss of [() => page.keyboard.press("Escape"), () => press(page.locator("#editor"))]) {
    await press(page.locator("#share summary"));
    await dismiss();
    expect(await page.isVisible("#save-file")).toBe(false);
  }
  await pressButton(page, "Open");
  expect(await keptNames(page)).toEqual(["First", "First"]);
  expect(await page.locator("[data-kept] span:last-child").allTextContents()).toEqual([
    "line 8: # mine here",
    "line 8: # mine there",
  ]);
});

describe("with a served file", () => {
  const TEXT = system("Shop");
  let path = "";
  let server: PageServer;
  const onDisk = () => readFileSync(path, "utf8");
  async function serve(port = 0): Promise<void> {
    const file = new ScenarioFile(path);
    server = await servePage(pageFor(file), file, { port });
  }
  beforeEach(async () => {
    path = join(folder, "shop.yaml");
    writeFileSync(path, TEXT);
    await serve();
  });
  afterEach(() => server.close());

  test("edits after the server's end are reported as unsaved, and reach the file after its restart", async () => {
    const page = await openWithoutEngine(server.address);
    await server.close();
    await pressButton(page, "Queue");
    const edited = await fileIn(page);
    expect(edited).toContain("queues");
    await page.locator("#trouble").getByText("Not saved").waitFor();
    expect(await page.isVisible("#saved")).toBe(false);
    const stored = await page.evaluate("JSON.stringify([localStorage, sessionStorage])");
    expect(stored).not.toContain(new URL(server.address).pathname);
    expect(await asksBeforeClosing(page)).toBe(true);
    await serve(server.port);
    const next = await newTab(page, server.address);
    await eventually(onDisk).toBe(edited);
    await pressButton(next, "Undo");
    await eventually(onDisk).toBe(TEXT);
  });

  test("unsaved edits replace another program's text only if the user says so", async () => {
    const page = await openWithoutEngine(server.address);
    await server.close();
    await append(page, "# mine");
    writeFileSync(path, system("Theirs"));
    await serve(server.port);
    page.once("dialog", (dialog) => dialog.accept());
    await page.goto(server.address);
    await page.getByText("Keep mine").waitFor();
    expect(onDisk()).toBe(system("Theirs"));
    await pressButton(page, "Keep mine");
    await eventually(onDisk).toBe(`${TEXT}# mine`);
  });

  test("the page names its file, and Undo never removes the edit of another program", async () => {
    const page = await openWithoutEngine(server.address);
    expect(await page.textContent("#saved")).toContain("shop.yaml");
    await pressButton(page, "Queue");
    await eventually(onDisk).toContain("queues");
    const theirs = onDisk().replace("threads: 10", "threads: 12");
    writeFileSync(path, theirs);
    await eventually(() => fileIn(page)).toBe(theirs);
    expect(await page.isEnabled("#undo")).toBe(false);
    await pressButton(page, "Database");
    await pressButton(page, "Undo");
    expect(await fileIn(page)).toBe(theirs);
  });

  test("with six tabs an edit is saved, and the other tabs follow", async () => {
    const first = await openWithoutEngine(server.address);
    let last = first;
    for (let i = 1; i < 6; i++) last = await newTab(first, server.address);
    await append(last, "# sixth");
    await eventually(() => fileIn(first)).toBe(`${TEXT}# sixth`);
    await pressButton(first, "Open");
    expect(await keptNames(first)).toEqual(["Shop"]);
  });

  test("the first edit creates a new file, and another system never enters it", async () => {
    rmSync(path);
    const page = await openWithoutEngine(server.address);
    expect(existsSync(path)).toBe(false);
    await append(page, "# new");
    const edited = await fileIn(page);
    await page.setInputFiles("#chosen-file", {
      name: "other.yaml",
      mimeType: "text/yaml",
      buffer: Buffer.from(TEXT),
    });
    await eventually(onDisk).toBe(edited);
    await pressButton(page, "Back to shop.yaml");
    expect(await fileIn(page)).toBe(edited);
  });
});
