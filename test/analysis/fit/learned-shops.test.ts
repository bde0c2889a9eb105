import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { runWithWorkRange } from "../../../src/analysis/after-run/work-range.ts";
import { main } from "../../../src/cli/main.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-shops-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const GUESSED = `version: 1
name: Our shop
defaults: neutral
run: {from: 2026-09-11 17:00, to: 38min}
traffic:
  browse: {background: [{from: 0min, to: 38min, rate: 1/s}]}
  order: {background: [{from: 0min, to: 38min, rate: 1/s}]}
requests:
  browse: {does: [call: shop/browse]}
  order: {does: [call: shop/order]}
services:
  shop:
    servers: 2
    cores: 4
    threads: 60
    does:
      browse: [logic: 10ms]
      order: [logic: 10ms, call: provider]
partners:
  provider: {serviceTime: 1s}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: lan, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.5ms, loss: 0%}}
  cityRtt: 0.5ms
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.9%}
`;

/** Fits the shop to one of the dashboards beside this file, whose true times are known. */
async function fitted(name: string) {
  const file = join(folder, `${name}.yaml`);
  const csv = join(folder, `${name}.csv`);
  writeFileSync(file, GUESSED);
  cpSync(fileURLToPath(new URL(`shops/${name}.csv`, import.meta.url)), csv);
  const terminal = fakeTerminal();
  const code = await main(["fit", file, csv, "--quiet", "--workers", "1", "--out", folder], terminal);
  const { stdout } = terminal.printed;
  const text = readFileSync(file, "utf8");
  const ask = (browse: number, order: number) => {
    const rates = Object.entries({ browse, order }).map(
      ([kind, rate]) => `traffic.${kind}={background: [{from: 0s, to: 1min, rate: ${rate}/s}]}`,
    );
    const found = loadScenario({ text, name: file }, { set: ["run.to=1min", ...rates] });
    if (!found.ok) throw new Error(JSON.stringify(found.problems));
    return runWithWorkRange(found.scenario, {});
  };
  return { code, stdout, text, ask };
}

/** The ends of the range of a kind of work in a file [ms]. */
function rangeOf(text: string, kind: string): [least: number, most: number] {
  const [, range = ""] = /workRange: (\[.*\])/.exec(text) ?? [];
  const times = [...range.matchAll(new RegExp(`${kind}: ([\\d.]+)ms`, "g"))].map(([, ms]) => Number(ms));
  return [Math.min(...times), Math.max(...times)];
}

test("fit finds the work of orders, which are rare and need eleven times the work, so three times the orders are too much.", async () => {
  const { code, text, ask } = await fitted("slow-orders");
  expect(code).toBe(0);
  // Their true mean is 54 ms, and that of browsing is 4.9 ms.
  const [least, most] = rangeOf(text, "order");
  const browse = rangeOf(text, "browse");
  expect([least < 54, most > 54, browse[0] < 4.9, browse[1] > 4.9]).toEqual([true, true, true, true]);
  expect(least).toBeGreaterThan(20);
  // The true system refuses 28 %.
  const { totals, goals = [] } = await ask(526, 158);
  expect(goals.map(({ isKept }) => isKept)).toEqual([false]);
  expect((totals.browse?.answered.full ?? 0) / (totals.browse?.offered ?? 1)).toBeCloseTo(0.72, 1);
});

test("fit learns from a dashboard that has no p99 of orders in quiet minutes.", async () => {
  const { code, stdout, text } = await fitted("few-orders");
  expect(code).toBe(0);
  expect(stdout).not.toContain("saturates at");
  // The true median of the provider is 337 ms, and its p99 is 1,035 ms.
  const [, , p99 = 0] = /serviceTime: .*median: ([\d.]+)ms, p99: ([\d.]+)ms/.exec(text) ?? [];
  expect(Number(p99) / 1035).toBeCloseTo(1, 1);
});
