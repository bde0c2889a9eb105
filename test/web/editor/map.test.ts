import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { openText, press, pressButton, simulated, useBrowser, violations } from "./browser.ts";

const open = useBrowser();

const SYSTEM = `version: 1
name: All kinds of parts
defaults: neutral
run: {from: 2026-01-01 12:00, to: 40s}
regions: [{id: us, users: 50%, campuses: [a, b]}, {id: eu, users: 50%, campuses: [c]}]
lines: [{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
traffic: {get: {background: [{from: 0s, to: 40s, rate: 10/s}]}}
requests: {get: {does: [call: web]}}
services:
  web:
    servers: 4
    threads: 50
    does: [call: db/put, call: maps, publish: mails, read: 1]
    calls: {maps: {cache: {hit: 90%, entries: 1k}}}
databases: {db: {replicas: [{in: c}], writes: {put: [logic: 1ms]}}}
partners: {maps: {serviceTime: 10ms}}
queues: {mails: {consumers: 4}}
faults: [{kind: congestCarrier, region: us, carrier: mobile, capacity: 50%, at: 10s, for: 10s}]
`;

const IDS = [
  "regions/eu",
  "campuses/b",
  "lines/sea",
  "carriers/us/mobile",
  "access/us",
  "sets/set-01",
  "requests/get",
  "services/web",
  "databases/db",
  "databases/db/replicas/0",
  "queues/mails",
  "partners/maps",
  "services/web > partners/maps",
  "requests/get > services/web",
];

const itemOf = (page: Page, id: string) =>
  page.locator(`#map :is([data-part="${id}"], [data-link="${id}"])`).first();

async function opened(): Promise<Page> {
  const page = await open();
  await openText(page, SYSTEM);
  await simulated(page);
  return page;
}

test("each kind of part, place and arrow can be chosen by mouse and reached by keys", async () => {
  const page = await opened();
  expect.soft(await violations(page)).toEqual([]);
  for (const id of IDS) {
    await press(itemOf(page, id).locator("text").first());
    expect(await itemOf(page, id).getAttribute("aria-pressed"), id).toBe("true");
  }
  const focused = () =>
    page.evaluate("document.activeElement.dataset.part ?? document.activeElement.dataset.link");
  const reached = [];
  await itemOf(page, "services/web").focus();
  for (let left = await page.locator("#map [role=button]").count(); left > 0; left--) {
    await page.keyboard.press("PageDown");
    reached.push(await focused());
  }
  expect(reached).toEqual(expect.arrayContaining(IDS));
  await itemOf(page, "campuses/a").focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  expect(await itemOf(page, "campuses/b").getAttribute("aria-pressed")).toBe("true");
});

test("the map fits its frame, zooms and moves; and a drawing during a press loses neither click nor focus", async () => {
  const page = await opened();
  const boxOf = async (id: string) => (await itemOf(page, id).boundingBox()) ?? expect.unreachable();
  const isWhole = () =>
    page.evaluate(`{
      const map = document.querySelector("#map"), all = map.getBBox(), seen = map.viewBox.baseVal;
      all.x >= seen.x && all.y >= seen.y && all.x + all.width <= seen.x + seen.width && all.y + all.height <= seen.y + seen.height
    }`);
  expect(await isWhole()).toBe(true);
  await pressButton(page, "Zoom in");
  expect(await isWhole()).toBe(false);
  const line = await boxOf("lines/sea");
  await page.mouse.move(line.x + 20, line.y - 20);
  await page.mouse.down();
  await page.mouse.move(line.x + 20, line.y + 10);
  await page.mouse.up();
  expect((await boxOf("lines/sea")).y).toBeCloseTo(line.y + 30, 0);
  await pressButton(page, "Fit");
  expect(await isWhole()).toBe(true);

  const carrier = itemOf(page, "carriers/us/mobile");
  const seek = (window: number) =>
    page.evaluate(
      `{ const slider = document.querySelector("#slider"); slider.value = ${window}; slider.dispatchEvent(new Event("input")); }`,
    );
  await seek(0);
  await carrier.hover();
  await page.mouse.down();
  await seek(1);
  expect(await carrier.getAttribute("class")).toContain("faulty");
  expect(await page.evaluate("document.activeElement.dataset.part")).toBe("carriers/us/mobile");
  await page.mouse.up();
  expect(await carrier.getAttribute("aria-pressed")).toBe("true");
});

test("a hand that slips still chooses a place, and a tall map takes the width of a phone", async () => {
  const page = await opened();
  const region = itemOf(page, "regions/eu");
  const { x, y } = (await region.locator("text").first().boundingBox()) ?? expect.unreachable();
  await page.mouse.move(x + 2, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + 9, y + 5);
  await page.mouse.up();
  expect.soft(await region.getAttribute("aria-pressed")).toBe("true");
  await page.setViewportSize({ width: 390, height: 844 });
  await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
  expect((await region.boundingBox())?.width).toBeGreaterThan(300);
});
