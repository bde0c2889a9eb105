import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { exportOf } from "./export-of.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-crowding-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const ROW_MS = 10_000;
const STEP_MS = 30_000;

const app = (traffic: string, more = ""): string => `version: 1
name: Load test
defaults: neutral
run: {from: 2026-09-11 17:00, to: ${STEP_MS}ms}
access: {serviceTime: 0ms}
carriers: {cityRtt: 0ms, access: {wifi: {rtt: 0ms, loss: 0%}, 4g: {rtt: 0ms, loss: 0%}}}
traffic: {page: ${traffic}}
requests: {page: {does: [call: app], timeout: 1h}}
services:
  app: {threads: 1000, cores: 4, ${more}does: [logic: {exponential: 10ms}]}
`;

/** What a load test shows of servers with a known crowding, with more clients in each step. */
async function loadTest(crowding: string, clients: readonly number[]): Promise<string> {
  const steps: string[] = [];
  for (const [i, count] of clients.entries()) {
    const text = app(`{closed: {clients: ${count}, think: 0ms}}`, `crowding: ${crowding}, `);
    const loaded = loadScenario({ text, name: "truth.yaml" });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const columns = [
      { name: "page rate [/s]", text: (value: number) => value.toPrecision(4) },
      { name: "page p50 [ms]", text: (value: number) => value.toPrecision(3) },
      { name: "page p95 [ms]", text: (value: number) => value.toPrecision(3) },
      { name: "CPU of app [%]", text: (value: number) => (100 * value).toPrecision(3) },
    ];
    const start = new Date(Date.UTC(2026, 8, 11, 17) + i * STEP_MS).toISOString().slice(0, -5);
    const [head = "", ...rows] = exportOf(await run(loaded.scenario), columns, ROW_MS, { start }).split("\n");
    steps.push(...(i === 0 ? [head] : []), ...rows.filter((row) => row !== ""));
  }
  return `${steps.join("\n")}\n`;
}

async function fitted(dashboard: string, more = "") {
  const file = join(folder, "app.yaml");
  const csv = join(folder, "test.csv");
  const own = app("{background: [{from: 0s, to: 30s, rate: 1/s}]}", more);
  writeFileSync(file, own.replace("{exponential: 10ms}", "3ms"));
  writeFileSync(csv, dashboard);
  const terminal = fakeTerminal();
  const code = await main(["fit", file, csv, "--quiet", "--workers", "1", "--out", folder], terminal);
  return { code, ...terminal.printed, text: readFileSync(file, "utf8") };
}

test("fit learns `crowding` from a load test, and writes it into the file.", async () => {
  const { code, stdout, text } = await fitted(await loadTest("2%", [1, 2, 20, 60]));
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining("concurrent requests on the cores of app doubles"),
  ]);
  expect(crowdingIn(text)).toBeCloseTo(2, 0);
});

test("If a crowd makes a prediction wrong, fit names the `crowding` with which it is right.", async () => {
  const dashboard = await loadTest("5%", [1, 2, 20, 60]);
  const first = await fitted(dashboard);
  expect([first.code, first.text]).toEqual([3, expect.not.stringContaining("crowding")]);
  const found = crowdingIn(first.stdout);
  expect(Math.abs(found - 5)).toBeLessThan(0.6);
  const { code, text } = await fitted(dashboard, `crowding: ${found}%, `);
  expect([code, crowdingIn(text)]).toEqual([0, found]);
});

test("fit says that no row shows `crowding` if the cores are never all busy.", async () => {
  const { code, stdout, text } = await fitted(await loadTest("5%", [1, 2]));
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining("Not fitted: `crowding` of app. Fitting it needs"),
  ]);
  expect(text).not.toContain("crowding");
});

const crowdingIn = (text: string): number => Number(/crowding: ([\d.]+)%/.exec(text)?.[1]);
