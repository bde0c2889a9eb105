import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { ROOT } from "../../house/sources.ts";
import { fileIn, openText, PAGE, press, pressButton, simulated, useBrowser, violations } from "./browser.ts";

const open = useBrowser();

const SMALL = `version: 1
name: Small
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:05"}
traffic:
  visit: {background: [{from: "12:00", to: "12:05", rate: 5/s}]}
requests:
  visit: {does: [call: web]}
services:
  web: {servers: 2, cores: 2, threads: 100, does: [logic: 10ms]}
`;

async function pageWith(text: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await open(options);
  await openText(page, text);
  await page.locator("#name", { hasText: "Small" }).waitFor();
  await simulated(page);
  return page;
}

const valuesIn = async (page: Page) => parse(await fileIn(page));
const field = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });
const choose = (page: Page, id: string) => press(page.locator(`#map [data-part="${id}"] text`).first());

test("a newcomer builds a shop, breaks its payments, and loses nothing with a reload", async () => {
  const page = await pageWith(SMALL);
  const frame = await page.locator("#frame").boundingBox();
  await pressButton(page, "Cache");
  for (const [kind, name] of Object.entries({ "External service": "payments", Queue: "mails" })) {
    await pressButton(page, kind);
    await page.keyboard.type(name);
  }
  await choose(page, "partners/payments");
  await pressButton(page, /: 20 s slower$/);
  expect(await valuesIn(page)).toMatchObject({
    services: { web: { calls: { database: { cache: { hit: "90%" } } } } },
    databases: { database: {} },
    queues: { mails: {} },
    faults: [{ kind: "grayPartner", partner: "payments" }],
  });
  await simulated(page);
  await page.locator(".strips a[data-at]").first().waitFor({ state: "attached" });
  expect(await page.locator("#frame").boundingBox()).toEqual(frame);
  expect(await violations(page)).toEqual([]);

  const broken = await fileIn(page);
  await page.reload();
  await simulated(page);
  expect(await fileIn(page)).toBe(broken);
  while (await page.locator("#undo").isEnabled()) await press(page.locator("#undo"));
  expect(await fileIn(page)).toBe(SMALL);
});

test("removing a fault of the night removes its budget, and no other fault, even with a double click", async () => {
  const page = await open();
  await pressButton(page, /^WeChat Red Packets/);
  const { faults, budgets } = await valuesIn(page);
  await pressButton(page, "System");
  const remove = page.getByRole("button", { name: /^Remove set-07/ });
  await remove.dblclick({ delay: 100 });
  await remove.waitFor({ state: "detached" });
  expect(await valuesIn(page)).toMatchObject({
    faults: faults.filter(({ set }: { set?: string }) => set !== "set-07"),
    budgets: budgets.filter(({ id }: { id: string }) => id !== "set-masked"),
  });
  expect(await page.textContent("#note")).toContain("set-masked");
});

test("on the festival starter, each button of the bar and of each kind of panel works", async () => {
  const text = readFileSync(join(ROOT, "scenarios/start/festival.yaml"), "utf8");
  const page = await open();
  await openText(page, text);
  await simulated(page);
  /** Presses a button, and takes its edit back. It must change the file or the panel. */
  const tryOut = async (button: Locator): Promise<void> => {
    const [label, effect] = await button.evaluate((element) => {
      const { ownerDocument } = element;
      const editor = ownerDocument.querySelector("#editor");
      const state = () => [
        editor.value,
        ownerDocument.querySelector("#panel").innerHTML,
        ...[...ownerDocument.querySelectorAll("#panel input")].map(({ value }) => value),
      ];
      const before = state();
      const name = element.ariaLabel ?? element.textContent;
      element.click();
      const refusal = ownerDocument
        .querySelector("#note")
        .textContent.match(/^(?:Not changed|First add).*/)?.[0];
      const outcome = refusal ?? (String(state()) === String(before) ? "nothing" : "a change");
      if (editor.value !== before[0]) ownerDocument.querySelector("#undo").click();
      return [name, outcome];
    });
    expect(effect, label).toBe("a change");
  };
  const onMap = (id: string) => () =>
    page.locator(`#map :is([data-part="${id}"], [data-link="${id}"])`).first().press("Enter");
  const inBar = (name: string) => () =>
    page.locator("#add").getByRole("button", { name }).dispatchEvent("click");
  const bar = page.locator("#faults .bar").nth(1);
  const openers = [
    ...["requests/give", "services/gift", "services/gift > services/account", "queues/credits"].map(onMap),
    ...["sets/set-01", "regions/south", "campuses/n1", "lines/main", "carriers/north/red"].map(onMap),
    ...["System", "Budgets"].map(inBar),
    () => bar.press("Enter"),
  ];
  for (const openPanel of openers) {
    await openPanel();
    const title = page.locator("#panel h2");
    const name = await title.getAttribute("aria-label");
    // Each panel ends with the same list of faults.
    const buttons = page.locator(`#panel .group:not([aria-label="Faults in this run"]) button:enabled`);
    const count = await buttons.count();
    expect(count).toBeGreaterThan(1);
    for (let i = 0; i < count; i++) {
      await tryOut(buttons.nth(i));
      if ((await title.count()) === 0 || (await title.getAttribute("aria-label")) !== name) await openPanel();
    }
  }
  for (const button of await page.locator("#add button").all()) await tryOut(button);
  expect(await fileIn(page)).toBe(text);

  await bar.press("ArrowRight");
  const moved = await fileIn(page);
  expect(parse(moved).faults[1]).toMatchObject({ at: "00:00:38", for: "15s" });
  await page.keyboard.press("Control+z");
  expect(await fileIn(page)).toBe(text);
  await page.keyboard.press("Control+Shift+Z");
  expect(await fileIn(page)).toBe(moved);
});

test("a click after typing counts, also if the text renames the part or is refused", async () => {
  const page = await pageWith(SMALL);
  await choose(page, "services/web");
  for (const [name, text, mode] of [
    ["Servers", "3", "down"],
    ["Name", "front", "hangs"],
    ["Name", "visit", "10 × slower"],
  ] as const) {
    await field(page, name).fill(text);
    await pressButton(page, new RegExp(`^One of .*: ${mode}$`));
  }
  expect(await valuesIn(page)).toMatchObject({
    services: { front: { servers: 3 } },
    faults: [{ kind: "loseServers" }, { frozen: true }, { slower: 10 }].map((fault) => ({
      ...fault,
      service: "front",
      servers: 1,
    })),
  });
  await field(page, "Name").fill("api");
  await choose(page, "services/front");
  expect(await field(page, "Name").inputValue()).toBe("api");
});

test("a data centre offers only its own failures, and a second region does not copy the database", async () => {
  const page = await pageWith(
    `${SMALL.replace("10ms]", "10ms, call: tripdb]")}  tripdb: {threads: none, cores: 8, maxConnections: 97, does: [logic: 5ms]}\n`,
  );
  await pressButton(page, "Region");
  await simulated(page);
  await choose(page, "campuses/main-1");
  for (const button of await page.locator("#panel .break button").all()) await press(button);
  const { faults, services } = await valuesIn(page);
  expect(faults).toMatchObject([
    { kind: "loseIdc", idc: "main-1" },
    { kind: "isolateCampus", idc: "main-1" },
  ]);
  expect(services.tripdb.servers).toEqual({ main: 1 });
});

test("a refused value stays out of the file, and the map shows any typed name as text", async () => {
  const page = await pageWith(SMALL);
  await choose(page, "services/web");
  await field(page, "Servers").fill("0");
  await page.keyboard.press("Enter");
  await page.locator("#panel [role=alert]").waitFor();
  expect(await fileIn(page)).toBe(SMALL);
  expect(await field(page, "Servers").inputValue()).toBe("2");
  for (const name of ["Redis (sessions)", "2fa", `<b>"Bob's"</b> api`]) {
    await field(page, "Name").fill(name);
    await page.keyboard.press("Enter");
    await simulated(page);
    expect(await page.locator("#map text").allTextContents()).toContain(name);
    expect(await page.textContent("#status")).toBe("");
  }
});

test("with the mouse alone, people lose one of two regions, and shorten the RTO", async () => {
  const page = await pageWith(SMALL);
  const rto = async (): Promise<number> => {
    await simulated(page);
    return Number((await page.textContent("[data-figure=rto]"))?.match(/[\d.]+/g)?.at(-1));
  };
  for (const name of ["Database", "Region", "Replica"]) await pressButton(page, name);
  await simulated(page);
  await choose(page, "regions/main");
  await pressButton(page, /: down$/);
  expect(await rto()).toBeCloseTo(30, -1);
  expect(await page.isVisible("[data-figure=lostWrites]")).toBe(true);
  await choose(page, "databases/database/replicas/0");
  await pressButton(page, "Failover after: less");
  expect(await rto()).toBeCloseTo(20, -1);
  for (const name of ["Budgets", "RTO", "At most: less"]) await pressButton(page, name);
  expect((await valuesIn(page)).budgets).toEqual([{ id: "rto", figure: "rto", of: "database", max: "45s" }]);
});

test("on a phone, people read and break with the width of the screen, also by keys", async () => {
  const page = await pageWith(SMALL, { viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  // The page's first button leads to the map, and arrow keys to each part and call.
  await page.locator("button").first().press("Enter");
  const reached: unknown[] = [];
  for (let i = 0; i < 3; i++) {
    reached.push(
      await page.evaluate("document.activeElement.dataset.part ?? document.activeElement.dataset.link"),
    );
    await page.keyboard.press("ArrowRight");
  }
  expect(reached).toEqual(["requests/visit", "requests/visit > services/web", "services/web"]);
  await page.keyboard.press("Enter");
  await pressButton(page, /^One of .*: down$/);
  await simulated(page);
  expect((await valuesIn(page)).faults).toHaveLength(1);
  await page.locator(".strips a[data-at]").first().waitFor({ state: "attached" });
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  expect(await violations(page)).toEqual([]);
});

test("players of a shared exercise see no fault in the file, act, and learn what it was", async () => {
  const text = readFileSync(join(ROOT, "scenarios/start/web-shop.yaml"), "utf8")
    .replace(/rate: (\d+)0\/s/g, "rate: $1/s")
    .replace(', "off": true', "");
  const code = deflateRawSync(JSON.stringify({ text })).toString("base64url");
  const page = await open({ viewport: { width: 1280, height: 800 } }, `${PAGE}#rehearse/${code}`);
  const screen = page.getByRole("dialog", { name: "Exercise" });
  await screen.getByText("Watch the dashboards").waitFor();
  expect(await fileIn(page)).not.toContain("slow payments");
  await screen.getByRole("button", { name: "6 servers", exact: true }).click();
  await screen.getByRole("listitem").getByText("shop: 6 servers").waitFor();
  expect(await violations(page)).toEqual([]);
  await screen.getByRole("button", { name: "End" }).click();
  await screen.getByText("payments: calls take 20 s longer").waitFor();
  expect(await violations(page)).toEqual([]);
});
