import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** One server is busy for half of the time: 50 requests\/s, of 10 ms each. */
const SHOP = `
version: 1
name: own
defaults: neutral
run: {to: 20s, drain: 5s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 20s, rate: 50/s}]}}
requests: {page: {does: [call: shop]}}
services: {shop: {servers: 3, cores: 1, threads: 50, does: [logic: 10ms]}}
budgets: [{id: fast, figure: latency, step: page, max: 2s}]
costs: {serviceServer: 10 EUR/month}
`;

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-least-"));
  writeFileSync(join(folder, "shop.yaml"), SHOP);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function searched(range: string) {
  const terminal = fakeTerminal();
  const out = join(folder, range);
  const options = ["--quiet", "--workers", "1", "--out", out, "--vary", `services.shop.servers=${range}`];
  const exitCode = await main(["capacity", join(folder, "shop.yaml"), ...options], terminal);
  return { exitCode, stdout: terminal.printed.stdout, page: readFileSync(join(out, "report.html"), "utf8") };
}

test("one server is the answer if it is enough, because no system has fewer", async () => {
  const { exitCode, stdout, page } = await searched("1..3");
  expect(stdout).toMatch(/\n\n1 server of shop is enough for 5\d requests\/s\.\nThat is 2 fewer than today/);
  expect(exitCode).toBe(0);
  // Each size has its cost, and how busy its servers are. The map shows the smallest.
  const busy = [
    ...page.matchAll(
      /<b>(\d) servers? of shop<\/b> (\d+) EUR\/month.*?Highest utilisation: service shop \((\d+) %\)/gs,
    ),
  ];
  expect(busy.map(([, servers, cost]) => [servers, cost])).toEqual([
    ["1", "10"],
    ["2", "20"],
    ["3", "30"],
  ]);
  const [one = 0, two = 0, three = 0] = busy.map(([, , , percent]) => Number(percent));
  expect(one).toBeGreaterThan(40);
  expect(one / two).toBeCloseTo(2, 0);
  expect(one / three).toBeCloseTo(3, 0);
  expect(page).toMatch(/class="part service.*?>shop<.*?1 server</s);
});

test("the smallest size of a range is no answer if fewer servers are possible", async () => {
  const { exitCode, stdout } = await searched("2..3");
  expect(stdout).toMatch(
    /\n\n2 servers of shop are enough for [\d.]+ requests\/s\.\nNo tested value misses a budget\./,
  );
  expect(exitCode).toBe(3);
});
