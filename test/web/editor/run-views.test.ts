import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { answer } from "../../../src/web/editor/answer.ts";
import type { AnswerPart } from "../../../src/web/editor/messages.ts";
import { keyFigures } from "../../../src/web/editor/page/key-figures.ts";
import { pageScale } from "../../../src/web/editor/page-scale.ts";
import { ROOT } from "../../house/sources.ts";
import {
  eventually,
  fileIn,
  PAGE,
  press,
  pressButton,
  simulated,
  useBrowser,
  violations,
} from "./browser.ts";

const open = useBrowser();
const openLink = (content: "system" | "rehearse", text: string, files = {}) =>
  open({}, `${PAGE}#${content}/${deflateRawSync(JSON.stringify({ text, files })).toString("base64url")}`);

const system = (rate: string, servers = 2) => `version: 1
name: Small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min}
traffic: {visit: {background: [{from: 0s, to: 5min, rate: ${rate}}]}}
requests: {visit: {does: [call: web]}}
services: {web: {servers: ${servers}, cores: 2, threads: 100, does: [logic: 10ms]}}
budgets: [{id: answered, figure: availability, min: 90%}]
`;
const WITH_FAULT = `${system("4/s")}faults: [{name: mine, kind: grayService, service: web, slower: 2, at: 4min, for: 10s}]\n`;

function scenarioOf(text: string): Scenario {
  const loaded = loadAny({ text, name: "small.yaml" });
  return loaded.ok ? (loaded.scenario as Scenario) : expect.fail(JSON.stringify(loaded.problems));
}
const figure = (page: Page, kind: string) => page.locator(`[data-figure=${kind}] b`).innerText();

test("only large traffic is scaled down, and if possible no further than a verdict allows", () => {
  expect(pageScale(scenarioOf(system("1000/s")))).toEqual({ k: 1, offeredK: 1 });
  expect(pageScale(scenarioOf(system("1M/s")))).toEqual({ k: 2000, offeredK: 80 });
  // A verdict on so few servers needs a scale that is a little finer than the quick one.
  const large = scenarioOf(system("100k/s", 3));
  expect(pageScale(large).k).toBe(coarsestScale(large));
  expect(pageScale(large).k).toBeGreaterThan(1);
});

test("if the quick scale gives no verdict, the page offers the coarsest one that does", () => {
  const large = scenarioOf(system("1M/s", 3));
  const { k, offeredK } = pageScale(large);
  expect(offeredK).toBe(coarsestScale(large));
  expect(offeredK).toBeGreaterThan(1);
  expect(offeredK).toBeLessThan(k);
});

test.each(["night.yaml", "spring-festival-2015.yaml"])("%s keeps the scale of hongbao run", (name) => {
  const { k, offeredK } = pageScale(scenarioOf(`version: 1\nextends: ${name}`));
  expect(k).toBe(offeredK);
});

test("a million requests a second get an answer, with the scale and the notes of validate", async () => {
  const page = await openLink("system", system("1000000/s"));
  await simulated(page);
  expect(await page.innerText("[data-topic=scale]")).toContain("2,000");
  expect(await page.innerText("#notes ul")).toContain("web");
  expect(await page.getAttribute("#headline", "class")).toBe("bad");
  expect(await fileIn(page)).toBe(system("1000000/s"));
});

test("the verdict stands once, above the latency, RTO and lost writes of the run", async () => {
  const inGallery = (name: string) => readFileSync(join(ROOT, "scenarios", name), "utf8");
  const text = inGallery("standby-region.yaml");
  const result = await run(scenarioOf(text));
  const { rtoMs, lostWrites } = result.databases?.db ?? {};
  expect(lostWrites).toBeGreaterThan(0);
  const page = await openLink("system", text, { "three-zones.yaml": inGallery("three-zones.yaml") });
  await simulated(page);
  expect(await figure(page, "lostWrites")).toBe(String(lostWrites));
  expect(Number.parseFloat(await figure(page, "rto"))).toBeCloseTo((rtoMs ?? 0) / 1000, 0);
  expect(await figure(page, "p99")).toBe(keyFigures(result).at(-1)?.text);
  expect(await page.getByText(/budgets? (?:met|missed|undecided)/i).count()).toBe(1);
  await eventually(() => page.locator("#strips .strip").count()).toBeGreaterThan(2);
});

test("an RTO is shown only for an outage of writes", async () => {
  const runWith = (query: string, faults = "") =>
    run(
      scenarioOf(`${system("4/s").replace("logic: 10ms", `call: db/${query}`)}faults: [${faults}]
regions: [{id: us, users: 50%, campuses: [a]}, {id: eu, users: 50%, campuses: [b]}]
lines: [{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
databases: {db: {reads: {get: [logic: 1ms]}, writes: {put: [logic: 1ms]}}}`),
    );
  const rtoOf = (...results: Parameters<typeof keyFigures>) =>
    keyFigures(...results).find(({ kind }) => kind === "rto")?.value;
  const fault = "{kind: loseRegion, region: us, at: 1min, for: 30s}";
  const broken = await runWith("put", fault);
  expect(rtoOf(broken)).toBeGreaterThan(25_000);
  expect.soft(rtoOf(await runWith("put"))).toBeUndefined();
  expect(rtoOf(await runWith("get", fault), broken)).toBeUndefined();
});

test("the survey plays a row with its figures, and the user's own fault stays", async () => {
  const page = await openLink("system", WITH_FAULT);
  await page.locator("#moments", { hasText: "“mine”" }).waitFor();
  await pressButton(page, "Failures");
  await press(page.locator("#start-survey"));
  await page.locator("#survey progress").waitFor();
  const row = page.locator('.matrix [data-failure="service/web/down"]');
  await press(row);
  await simulated(page);
  const details = page.locator('.each-failure tr:has([data-failure="service/web/down"])');
  expect(await details.textContent()).toMatch(new RegExp(`All errors${await figure(page, "unanswered")}\\s`));
  expect(await row.getAttribute("aria-pressed")).toBe("true");
  expect(await page.innerText("#faults")).not.toContain("mine");
  expect(await fileIn(page)).toBe(WITH_FAULT);
  expect(await violations(page)).toEqual([]);

  await pressButton(page, "Back");
  await simulated(page);
  expect(await figure(page, "unanswered")).toBe("0");
  await press(row);
  await pressButton(page, "Add it to the file");
  expect(scenarioOf(await fileIn(page)).faults).toMatchObject([
    { name: "mine" },
    { kind: "loseServers", service: "web" },
  ]);
  expect(await row.isDisabled()).toBe(true);
});

test("a replay says which seconds it leaves out, which the same fault in the file counts", async () => {
  const page = await openLink(
    "system",
    system("20/s").replace("min: 90%", "min: 99.9%").replace("run:", "client: {retries: 0}\nrun:"),
  );
  await pressButton(page, "Failures");
  await press(page.locator("#start-survey"));
  await press(page.locator('.matrix [data-failure="server/web/down"]'));
  await simulated(page);
  expect(await page.innerText("#headline")).toMatch(/\d+\ss\b.*budget met/);
  await pressButton(page, "Add it to the file");
  await eventually(() => page.innerText("#headline")).toMatch(/^1 of 1 budget missed/);
});

test("the festival's page has each note once, no raw backtick, and all its buttons at 1280 px", async () => {
  const festival = readFileSync(join(ROOT, "scenarios/start/festival.yaml"), "utf8");
  const withoutFaults = await openLink("system", festival.replace(/faults:\n(?: {2}- .*\n)+/, ""));
  await simulated(withoutFaults);
  expect((await withoutFaults.innerText("#notes")).match(/lostWrites/g)).toHaveLength(1);
  const page = await openLink("system", festival);
  await page.setViewportSize({ width: 1280, height: 860 });
  await simulated(page);
  expect(await page.innerText("#moments code")).toBe("holdDown");
  expect(
    await page.evaluate(
      "document.getElementById('add').scrollWidth - document.getElementById('add').clientWidth",
    ),
  ).toBe(0);
});

test("a problem is in sight on a phone, and goes before the next run ends", async () => {
  const page = await openLink("system", system("4/s"));
  await page.setViewportSize({ width: 390, height: 844 });
  await simulated(page);
  await pressButton(page, "File");
  await page.locator(".cm-content").press("Control+End");
  await page.keyboard.insertText("threadz: 1");
  await page.locator("#status", { hasText: "threadz" }).waitFor();
  await page.evaluate("scrollTo(0, 0)");
  expect((await page.locator("#status").boundingBox())?.y).toBeLessThan(844);
  // Records whether the headline changes while the old run is still shown.
  await page.evaluate(`new MutationObserver(() => (window.wasOld ??= document.body.classList.contains("old")))
    .observe(document.getElementById("headline"), { characterData: true, childList: true, subtree: true })`);
  await pressButton(page, "Undo");
  await eventually(() => page.evaluate("window.wasOld")).toBe(true);
});

test("a refusal names the fault that stands in the way, and goes with the next edit", async () => {
  const page = await openLink("system", readFileSync(join(ROOT, "scenarios/start/festival.yaml"), "utf8"));
  await simulated(page);
  await press(page.locator('#map [data-part="sets/set-00"] text').first());
  const sets = page.getByRole("textbox", { name: "Sets", exact: true });
  await sets.fill("4");
  await sets.press("Enter");
  expect(await page.innerText("#note")).toMatch(/crashReplica.*set-04/);
  await sets.fill("8");
  await sets.press("Enter");
  expect(await page.textContent("#note")).toBe("");
});

test("the survey searches for changes only on request", async () => {
  const page = await openLink(
    "system",
    system("4/s").replace("threads: 100", "threads: 100, health: {answeredBy: nobody}"),
  );
  await pressButton(page, "Failures");
  await press(page.locator("#start-survey"));
  await page.locator("#survey article").first().waitFor();
  const changes = page.locator("#survey article > pre");
  expect(await changes.count()).toBe(0);
  await pressButton(page, "Search for changes");
  expect(await changes.first().textContent()).toContain("=");
  expect(await violations(page)).toEqual([]);
});

test("a survey that is stopped lists the failures that it has not run", async () => {
  const work = new AbortController();
  const parts: AnswerPart[] = [];
  const tell = (part: AnswerPart) => {
    parts.push(part);
    if (part.kind === "surveying" && part.done >= 2) work.abort();
  };
  await answer({ text: WITH_FAULT, wanted: "survey", filesRead: new FilesRead(), signal: work.signal, tell });
  const { rows, notRun } = parts.find((part) => part.kind === "survey")?.survey ?? expect.fail("no survey");
  expect(rows.length).toBeGreaterThan(0);
  expect(notRun.length).toBeGreaterThan(0);
});

test("a rehearsal's numbers stand beside their own labels, and its map has the servers that were added", async () => {
  const page = await openLink("rehearse", WITH_FAULT);
  const screen = page.locator("#rehearsal");
  await pressButton(page, "8 servers");
  await screen.getByRole("combobox").selectOption("10");
  await eventually(() => screen.locator(".system-map").textContent()).toContain("8 servers");
  await pressButton(page, "Pause");
  // The boxes of the texts, because an element may be much wider than its text.
  const [label, value, next] = await page.evaluate<{ left: number; right: number }[]>(
    `[...document.querySelectorAll(".curve > :is(span, b)")].map((element) => {
      const range = new Range();
      range.selectNodeContents(element);
      return range.getBoundingClientRect().toJSON();
    })`,
  );
  if (!label || !value || !next) expect.fail("there is no dashboard");
  expect(value.right).toBeGreaterThan(value.left);
  expect(3 * (value.left - label.right)).toBeLessThan(next.left - value.right);
});

test("a spike of traffic does not have the colour of a fault", async () => {
  const text = WITH_FAULT.replace("rate: 4/s}", "rate: 4/s}, {from: 1min, to: 2min, rate: 2/s}");
  const page = await openLink("system", text);
  await eventually(() => page.locator("#faults .bar").count()).toBe(2);
  const colours = await page.evaluate<string[]>(
    `[...document.querySelectorAll("#faults .bar")].map((bar) => getComputedStyle(bar).backgroundColor)`,
  );
  expect(colours[0]).not.toBe(colours[1]);
});
