import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { renderReport } from "../../../src/report/report.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioHash } from "../../../src/scenario/write/canonical.ts";
import { launch } from "../../report/chromium.ts";
import { evidenceWith } from "../../result/sample-result.ts";
import { scenarioOf as loaded } from "../../system/laws/small-night.ts";
import { tinyNight } from "./tiny-night.ts";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** What nobody has thrown changes nothing. */
const PREPARED = "switches=[{name: fewer let in, set: access.admit, to: 10%}]";

describe("a report that is asked in a real Chromium without a network", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-what-if-"));
  const file = join(folder, "report.html");
  const plain = join(folder, "plain.html");
  let browser: Browser | undefined;
  const wrongs: string[] = [];

  beforeAll(async () => {
    const night = await run(tinyNight(PREPARED));
    const tried = (set: string[], without: number[], unanswered: number) => ({
      set,
      without,
      leftOut: [],
      enlarged: [],
      missed: [],
      evidence: evidenceWith({ unanswered: { shake: unanswered } }, night.scale.k),
    });
    const reruns = [tried([], [], 1e6), tried(["faults.0.off=true"], [0], 0)];
    const result = decodeResult(encodeResult({ ...night, reruns, command: "hongbao run FILE" }));
    writeFileSync(file, renderReport(result, { whatIf: true }));
    writeFileSync(plain, renderReport(result));
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  async function open(question = "", width = 1280): Promise<Page> {
    if (browser === undefined) throw new Error("the browser did not start");
    const context = await browser.newContext({ offline: true, viewport: { width, height: 900 } });
    // On a busy machine everything takes longer: the test's own limit counts.
    context.setDefaultTimeout(0);
    const page = await context.newPage();
    page.on("console", (message) => wrongs.push(message.text()));
    page.on("pageerror", (error) => wrongs.push(error.message));
    await page.goto(pathToFileURL(file).href + question);
    return page;
  }
  const waitForText = (page: Page, text: string) => page.getByText(text).first().waitFor();

  test("its policy allows its own scripts and styles, what the page makes, and nothing else", () => {
    const [asked = "", before = ""] = [file, plain].map((file) => policyOf(readFileSync(file, "utf8")));
    const added = asked.split("; ").flatMap((rule, i) =>
      rule
        .replace(before.split("; ")[i] ?? "", "")
        .trim()
        .split(" "),
    );
    const made = ["worker-src", "blob:", "img-src", "blob:", "data:"];
    const others = added.filter((word) => word !== "" && !word.startsWith("&#39;sha256-"));
    expect(others.join(" ")).toContain(made.join(" "));
    expect(asked).not.toMatch(/https?:|\*|unsafe/);
  });

  test("nothing large gets into a report by accident: the engine and the page take less than 2.4 MB", () => {
    expect(statSync(file).size - statSync(plain).size).toBeLessThan(2_400_000);
  });

  test("a report becomes the page on which its system can be changed", async () => {
    const page = await open();
    await page.getByRole("button", { name: "Open in the editor" }).click();
    await page.locator("#headline").waitFor();
    expect(new URL(page.url()).hash).toBe("#change");
    const own = await page.locator("meta[name=hongbao-own]").getAttribute("content");
    expect(scenarioHash(loaded(own ?? ""))).toBe(scenarioHash(tinyNight(PREPARED)));
    expect(wrongs).toEqual([]);
    await page.reload();
    await page.locator("#headline").waitFor();
    expect(wrongs).toEqual([]);
  });

  test("the editor gets the changes of the shown run, also after a reload, and Back returns to the report", async () => {
    const page = await open("#faults.0.for=1s&access.servers=560");
    await waitForText(page, "The page shows both runs");
    await page.getByRole("button", { name: "Open in the editor" }).click();
    const expected = scenarioHash(tinyNight(PREPARED, "faults.0.for=1s", "access.servers=560"));
    const shown = async () => {
      await page.locator("#headline").waitFor();
      return scenarioHash(
        loaded((await page.locator("meta[name=hongbao-own]").getAttribute("content")) ?? ""),
      );
    };
    expect(await shown()).toBe(expected);
    await page.goBack();
    await waitForText(page, "The page shows both runs");
    await page.goForward();
    expect(await shown()).toBe(expected);
    await page.reload();
    expect(await shown()).toBe(expected);
    expect(wrongs).toEqual([]);
  });

  test("with the keyboard, a changed value updates the whole page, and a second question appears next to the first", async () => {
    const page = await open();
    const drawnByNode = await sectionsOf(page);
    expect(drawnByNode.length).toBeGreaterThan(7);
    const line = page.getByLabel("Duration of fault 1 (cut line)");
    await line.focus();
    await line.press("Home");
    await line.press("ArrowRight");
    await line.press("Enter");
    await waitForText(page, "The page shows both runs");
    expect(new URL(page.url()).hash).toBe("#faults.0.for=0.1s");
    expect(await page.locator("#changes").innerText()).toContain("faults.0.for");
    await page.locator("#engineers > summary").click();
    expect(await page.locator("#player").isVisible()).toBe(true);
    const inNode = await run(tinyNight("faults.0.for=0.1s"));
    const totals = await totalsIn(page);
    expect(totals.length).toBeGreaterThan(20);
    expect(totals).toEqual(totals.map(([path]) => [path, at(inNode, path)]));

    await page.getByRole("button", { name: "Show: Unchanged" }).press("Enter");
    await waitForText(page, "The page shows the unchanged run");
    expect(await sectionsOf(page)).toEqual(drawnByNode);

    // The tool looks at every element of the page, whatever it is asked about; the next answer draws the rest anew.
    await page.evaluate(
      "for (const of of document.querySelectorAll('#first, #engineers section')) of.replaceChildren()",
    );
    await page.evaluate(axe);
    expect(
      await page.evaluate(`axe
      .run("#what-if", { resultTypes: ["violations"], preload: false })
      .then(({ violations }) => violations)`),
    ).toEqual([]);

    await page.getByText("Change any other parameter").click();
    await page.getByLabel("Parameter", { exact: true }).fill("sets.count");
    await page.getByLabel("Value", { exact: true }).fill("many");
    await page.getByRole("button", { name: "Simulate" }).click();
    await waitForText(page, 'sets.count: found "many"');
    await page.getByLabel("Value", { exact: true }).fill("4");
    await page.getByRole("button", { name: "Simulate" }).click();
    await page
      .getByRole("button", { name: "Remove: Duration of fault 1 (cut line) 0.1s, sets.count = 4" })
      .waitFor();
    expect(await page.locator("#what-if-answers thead th").count()).toBe(3);
    await page
      .getByRole("button", { name: "Remove: Duration of fault 1 (cut line) 0.1s", exact: true })
      .click();
    expect(await page.locator("#what-if-answers thead th").count()).toBe(2);
    expect(wrongs).toEqual([]);
  });

  test("a switch that a team has prepared has a slider for the moment at which it is thrown", async () => {
    const page = await open("#switches.0.at=1s");
    await waitForText(page, "The page shows both runs");
    const slider = page.getByRole("slider", { name: "Turn on the switch “fewer let in” at" });
    expect(await slider.getAttribute("aria-valuetext")).toBe("23:59:59");
    expect(await page.getByText("Turn on the switch “fewer let in” at 23:59:59").count()).toBeGreaterThan(0);
    const inNode = await run(tinyNight(PREPARED, "switches.0.at=1s"));
    const asItWas = await run(tinyNight());
    expect(inNode.totals.shake).not.toEqual(asItWas.totals.shake);
    const totals = await totalsIn(page);
    expect(totals).toEqual(totals.map(([path]) => [path, at(inNode, path)]));
    await slider.press("End");
    expect(await slider.getAttribute("aria-valuetext")).toBe("never");
  });

  let phone: Promise<Page> | undefined;
  /** All tests of a narrow page share one: loading and drawing it costs most of their time. */
  const onPhone = (): Promise<Page> => {
    phone ??= open("#banana=1", 390);
    return phone;
  };

  /** The narrow page with the answer to the first question that the page itself suggests. */
  async function triedOnPhone(): Promise<Page> {
    const page = await onPhone();
    if (!page.url().endsWith("#faults.0.off=true"))
      await page.getByRole("link", { name: "try it" }).first().click();
    await waitForText(page, "The page shows both runs");
    return page;
  }

  test("an address with a time of the run sets no parameter", async () => {
    const page = await open("#at=22:30:05");
    expect(await page.locator("#what-if [name=path]").inputValue()).toBe("");
    await page.close();
  });

  test("an address with an unknown key gets a message that names the key", async () => {
    const page = await onPhone();
    await waitForText(page, 'unknown key "banana"');
    expect(wrongs).toEqual([]);
  });

  test("on a phone, by address: the question is cancelled, and nothing moves sideways", async () => {
    // Long enough to be still under way.
    const page = await onPhone();
    await page.evaluate("location.hash = '#traffic.load=1000&population.users=100G'");
    await page
      .getByRole("button", { name: "Cancel: Traffic multiplier 1000, population.users = 100G" })
      .click();
    await waitForText(page, "population.users = 100G was removed");
    expect(await page.locator("#what-if-answers").innerText()).toBe("");
    const beyond = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    expect(await page.evaluate(beyond)).toBe(0);
    expect(wrongs).toEqual([]);
  });

  test("a run without a fault can be repeated in the page, at the scenario's own scale", async () => {
    const page = await triedOnPhone();
    expect(new URL(page.url()).hash).toBe("#faults.0.off=true");
    expect(await page.locator("#changes").innerText()).toContain("faults.0.off");
    expect(wrongs).toEqual([]);
  });

  test("on a phone, rows keep their names beside the answers, a copied text can be closed, and its form is taken", async () => {
    const page = await triedOnPhone();
    const name = page.locator("#what-if-answers tbody th").first();
    await page.evaluate("document.getElementById('what-if-answers').scrollLeft = 10_000");
    const holder = await page.locator("#what-if-answers").boundingBox();
    const row = await name.boundingBox();
    expect(Math.round(row?.x ?? -1)).toBe(Math.round(holder?.x ?? -2));
    expect(row?.width).toBeLessThan((holder?.width ?? 0) / 2);

    await page.getByRole("button", { name: "Copy YAML" }).click();
    const copied = page.locator("#what-if-copied");
    expect((await copied.boundingBox())?.height).toBeLessThan(450);
    await page.getByRole("button", { name: "Close the copied text" }).click();
    expect(await copied.count()).toBe(0);

    const parameter = page.getByLabel("Parameter", { exact: true });
    await parameter.fill("--set sets.count=many");
    // A click on the button leaves the field, which shows the explanation of the parameter. This must not move the button away.
    await page.getByRole("button", { name: "Simulate" }).hover();
    await page.mouse.down();
    await waitForText(page, "Number of sets (cells).");
    await page.mouse.up();
    await waitForText(page, 'sets.count: found "many"');
    expect(await parameter.inputValue()).toBe("sets.count");
    expect(await page.getByLabel("Value", { exact: true }).inputValue()).toBe("many");
    expect(wrongs).toEqual([]);
  });
});

const policyOf = (page: string) =>
  /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(page)?.[1] ?? "";

/** All but the panel itself. */
const sectionsOf = (page: Page): Promise<string[]> =>
  page.evaluate("[...document.querySelectorAll('#first, #engineers section')].map((of) => of.innerHTML)");

/** What the page says of all requests, every digit of it: ["totals.shake.offered", "11660000"]. */
const totalsIn = (page: Page): Promise<[path: string, value: string][]> =>
  page.evaluate(
    "[...document.querySelectorAll(`#engineers :is([data-figure^='totals.'], [data-figure^='latencyMs.'])`)].map((of) => [of.dataset.figure, of.value])",
  );

/** A figure as `result.json` has it. */
function at(result: Result, path: string): string {
  return String(path.split(".").reduce((value, key) => Object(value)[key], JSON.parse(encodeResult(result))));
}
