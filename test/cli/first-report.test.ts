import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { BACKEND, type Backend } from "../../src/cli/backend.ts";
import { main } from "../../src/cli/main.ts";
import { formOf } from "../../src/findings/form/form.ts";
import type { Result } from "../../src/result/result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-first-report-"));
afterAll(() => rmSync(folder, { recursive: true }));

const SHOP = join(folder, "shop.yaml");
const REPORT = join(folder, "out", "report.html");
writeFileSync(
  SHOP,
  `version: 1
name: Shop
defaults: neutral
run: {from: 2026-09-12 10:00, to: 10s}
traffic: {buy: {background: [{rate: 20/s}]}}
requests: {buy: {does: [call: shop], retries: 0}}
services: {shop: {servers: 1, threads: 10, queue: 100, does: [logic: 1ms]}}
faults: [{kind: loseServers, service: shop, at: 2s, for: 5s}]
budgets: [{id: up, figure: availability, min: 90%}]
`,
);

/** Runs the shop, and returns the results for which it drew a report. Each report holds its own number. */
async function run(
  isTerminal: boolean,
  words: string[] = [],
  { interruptsSearch = false, isLong = false } = {},
) {
  const terminal = fakeTerminal({ isTerminal });
  const drawn: Result[] = [];
  const backend: Partial<Backend> = {
    simulate: async (...given) => {
      const result = await BACKEND.simulate(...given);
      return isLong ? { ...result, events: 3e6 } : result;
    },
    renderReport: async (result) => {
      if (interruptsSearch) terminal.interrupt();
      return String(drawn.push(result));
    },
  };
  rmSync(REPORT, { force: true });
  const code = await main(["run", SHOP, "--out", join(folder, "out"), ...words], terminal, backend);
  return { code, drawn, stderr: terminal.printed.stderr, report: readFileSync(REPORT, "utf8") };
}

test("At a terminal, run writes a report before its search, and replaces it with the one that a script gets.", async () => {
  const { drawn, stderr, report } = await run(true);
  expect(drawn.map(({ search, reruns = [] }) => [search?.isRunning, reruns.length > 0])).toEqual([
    [true, false],
    [undefined, true],
  ]);
  expect(stderr).toContain(REPORT);
  expect(report).toBe("2");
  expect((await run(false)).drawn).toEqual(drawn.slice(1));

  const kinds = formOf(drawn[0] as Result).lines.map(({ kind }) => kind);
  expect(drawn[0]?.search?.isInterrupted).toBeUndefined();
  expect(kinds).toContain("incomplete");
  expect(kinds).not.toContain("notSearched");
});

test.each([
  ["is not wanted", ["--no-why"]],
  ["has nothing to explain", ["--set", "faults=[]"]],
])("If the search %s, run writes only one report.", async (_, words) => {
  expect((await run(true, words)).drawn).toHaveLength(1);
});

test("After Ctrl-C, no report says that the search is still running.", async () => {
  const { code, drawn, report } = await run(true, [], { interruptsSearch: true });
  expect([code, report]).toEqual([130, "2"]);
  expect(drawn[1]?.search).toMatchObject({ isInterrupted: true });
  expect(drawn[1]?.search?.isRunning).toBeUndefined();
});

test("Without a terminal, run writes a first report only before a long search.", async () => {
  const { drawn } = await run(false, [], { isLong: true });
  expect(drawn.map(({ search }) => search?.isRunning)).toEqual([true, undefined]);
});

const MET = ["--set", "budgets.up.min=10%"];

test("A long run that meets all budgets gets no search, but the command for one.", async () => {
  const { code, drawn } = await run(false, MET, { isLong: true });
  expect([code, drawn.length, drawn[0]?.reruns]).toEqual([0, 1, undefined]);
  expect(formOf(drawn[0] as Result).commands[0]?.command).toMatch(/ ask .* why/);
});

test.each([
  ["is short", MET, false],
  ["has --advise", [...MET, "--advise"], true],
  ["has no budgets", ["--set", "budgets=[]"], true],
])("A run that misses no budget gets a search if it %s.", async (_, words, isLong) => {
  expect((await run(false, words, { isLong })).drawn.at(-1)?.reruns?.length).toBeGreaterThan(0);
});
