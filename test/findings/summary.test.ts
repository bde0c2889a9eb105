import { expect, test } from "vitest";
import { opening, summary } from "../../src/findings/summary.ts";
import { type Result, STEPS, type TimelineEvent } from "../../src/result/result.ts";
import { columnsOf } from "../../src/result/text/terminal-text.ts";
import { HITS_NOTHING, sampleResult } from "../result/sample-result.ts";

/** Commands stay on one line, so that they can be pasted. */
const isNoCommand = (line: string): boolean => !line.includes(" npx ");

const plain = { colour: false };

test("a busy night with long names still fits 80 columns", () => {
  const text = summary(busyNight(), { colour: false, footer: ["Wrote result.json", "to reports/busy"] });
  const lines = text.split("\n");
  for (const line of lines.filter(isNoCommand)) expect(columnsOf(line), line).toBeLessThanOrEqual(80);
  expect(text).toMatch(/and \d+ more in the report/);
});

test("the summary has events before figures, and the notes and footer of its options", () => {
  const notes = ["the default that affects latency most is carriers.mix.2g: 10 %"];
  const footer = ["Wrote result.json"];
  const [incident] = busyNight().incidents ?? [];
  if (incident === undefined) throw new Error("the busy night has incidents");
  const quiet = sampleResult({ incidents: [{ ...incident, text: "cut" }] });
  const lines = summary(quiet, { colour: false, notes, footer }).split("\n");
  expect(chainAt(lines)).toBeGreaterThan(2);
  expect(chainAt(lines)).toBeLessThan(tableAt(lines));
  expect(lines).toContain(notes[0]);
  expect(lines.filter(isNoCommand).slice(-2)).toEqual([...footer, ""]);
});

test("a long table of steps leaves room for what happened", () => {
  const result = busyNight();
  const names = Array.from({ length: 20 }, (_, i) => `a-request-with-a-long-name-and-a-number-${i}`);
  const byName = <T>(value: T): Record<string, T> => Object.fromEntries(names.map((name) => [name, value]));
  const own = {
    ...result,
    steps: names.map((name) => ({ name, core: true })),
    totals: byName(result.totals.shake),
    histograms: byName(result.histograms.shake),
    latencyMs: byName(result.latencyMs.shake),
    series: { ...result.series, steps: byName(result.series.steps.shake) },
  } as unknown as Result;
  const lines = summary(own, plain).split("\n");
  expect(chainAt(lines)).toBeGreaterThan(2);
  expect(chainAt(lines)).toBeLessThan(tableAt(lines));
  // Names that differ at their ends stay apart.
  const shownNames = lines
    .slice(tableAt(lines))
    .filter((line) => line.startsWith("a-req"))
    .map((line) => line.split(" ")[0]);
  expect(new Set(shownNames).size).toBe(20);
  for (const line of lines.filter(isNoCommand)) expect(columnsOf(line), line).toBeLessThanOrEqual(80);
});

test("the summary of a custom system has the server-side latency; that of the gala does not", () => {
  const { shake } = busyNight().totals;
  const times = (p50: number, p99: number) => ({ ...busyNight().latencyMs.shake.client, count: 9, p50, p99 });
  const latencyMs = { buy: { client: times(42, 289), service: times(2.13, 9.04) } };
  const { series } = busyNight();
  const own = {
    ...busyNight(),
    steps: [{ name: "buy", core: true }],
    totals: { buy: { ...shake, attempts: shake.offered } },
    latencyMs,
    cures: [],
    series: { ...series, steps: { buy: series.steps.shake } },
  } as unknown as Result;
  const latencyLine = /^Server-side p50 \/ p99: (.*)$/m;
  expect(latencyLine.exec(summary(own, plain))?.[1]).toBe("buy 2.1 ms / 9 ms");
  expect(summary(busyNight(), plain)).not.toMatch(latencyLine);
  const retried = {
    ...own,
    totals: { buy: { ...shake, attempts: 1.01 * shake.offered } },
  } as unknown as Result;
  expect(summary(retried, plain)).toContain("Server-side p50 / p99 of the successful attempts: buy 2.1 ms");
});

test("at a scale that is too coarse there is no verdict, but figures, and the scale that decides", () => {
  const result = { ...shakesAnswered(1000), scale: { k: 3190, notes: [], decisive: 1060 } };
  expect(firstLine(result)).toContain("1/3190 is too coarse; use --scale 1/1060");
  expect(summary(result, plain)).toMatch(/^shake +~1 k /m);
  result.scale = { k: 1060, notes: [], decisive: 1060 };
  expect(firstLine(result)).not.toContain("NO VERDICT");
});

test("Errors in the books come first, even if all requests were answered.", () => {
  const result = shakesAnswered(1000);
  result.money.violations = ["packet 7 paid 1 fen too much"];
  expect(firstLine(result)).toMatch(/^NO VERDICT .*packet 7 paid 1 fen too much/);
});

test("money and records that stay wrong are listed for each book", () => {
  expect(summary(sampleResult(), plain)).not.toContain("Still wrong");
  const result = sampleResult();
  const wallet = result.books?.wallet;
  if (wallet === undefined) throw new Error("the sample has a wallet");
  result.money.owedFen = 459_360;
  result.books = {
    wallet: { ...wallet, missing: 2871 },
    lists: { ...wallet, missing: 3828 },
    orders: wallet,
  };
  expect(summary(result, plain)).toContain(
    "\nStill wrong at the end: 4.59 k CNY owed; records missing: wallet ~3 k, lists 4 k\n",
  );
  result.books = { wallet: { ...wallet, excessFen: 12_000 } };
  expect(summary(result, plain)).toContain("\nStill wrong at the end: 120 CNY paid too much\n");
});

test("an interrupted run says so first", () => {
  const result = { ...shakesAnswered(1000), complete: false, incompleteBecause: ["interrupted at 20:10:00"] };
  expect(firstLine(result)).toMatch(/^NO VERDICT .*incomplete: interrupted at 20:10:00/);
});

test("a step without samples shows dashes, not zeros", () => {
  const grab = summary(sampleResult(), plain)
    .split("\n")
    .find((line) => line.startsWith("grab"));
  expect(grab?.split(/\s+/)).toEqual(["grab", "0", "-", "-", "-", "-"]);
});

test("no name from a scenario can move the cursor or colour the screen", () => {
  const result = sampleResult({
    seed: "\u001b[31mred",
    scenario: { ...sampleResult().scenario, name: "a\nb\u0007" },
  });
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the control characters are what is asked about
  expect(summary(result, plain)).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/);
});

test("colour marks the headline only where it was asked for", () => {
  expect(summary(sampleResult(), { colour: true })).toContain("\u001b[1m\u001b[32m");
  expect(summary(sampleResult(), plain)).not.toContain("\u001b");
});

const firstLine = (result: Result): string =>
  summary(result, plain)
    .split("\n\n")[1]
    ?.split(/\n(?! {2})/)[0]
    ?.replace(/\n +/g, " ") ?? "";

/** Every tenth shake was refused, at the scale 1/1. */
function manyRefused(): Result {
  const result = shakesAnswered(900);
  result.scale = { k: 1, notes: [] };
  result.totals.shake.refused = { access: 100 };
  result.totals.shake.failed = {};
  return result;
}

/** The line of the first thing that happened. */
const chainAt = (lines: readonly string[]): number =>
  lines.findIndex((line) => /^20:00:00 +Fault( 1)? +.*line-0 /.test(line));
const tableAt = (lines: readonly string[]): number => lines.findIndex((line) => line.startsWith("REQUESTS "));

/** A second in which so many of a thousand shakes were answered, a million times over. */
function shakesAnswered(full: number): Result {
  const { goals: _, ...result } = sampleResult();
  result.totals.shake.answered = { full, degraded: 0 };
  const { shake } = result.series.steps;
  for (const counts of Object.values(shake)) counts.fill(0);
  shake.full[0] = 1e6 * full;
  shake.refused[0] = 1e6 * (1000 - full);
  if (full === 1000) Object.assign(result.totals.shake, { refused: {}, failed: {} });
  return result;
}

function busyNight(): Result {
  const result = sampleResult();
  result.scenario.name = "春节联欢晚会".repeat(20);
  result.seed = "seed".repeat(30);
  for (const step of STEPS) {
    result.totals[step] = {
      offered: 999_999_999_999,
      attempts: 999_999_999_999,
      answered: { full: 1, degraded: 99_999_999 },
      refused: { access: 123_456_789_123 },
      failed: { timeout: 654_321_987_654 },
      inFlight: 0,
      outcomes: {},
    };
    result.latencyMs[step].client = {
      count: 1,
      mean: 1,
      p50: 3_599_000,
      p90: 1,
      p99: 35_990_000,
      p999: 1,
      max: 1,
    };
  }
  result.money.rightAgainAtMs = 99_999;
  result.money.openedFen = 9.99e14;
  result.staleness.reads = 1e9;
  result.staleness.staleReads = 1e6;
  result.incidents = Array.from({ length: 12 }, (_, i) => ({
    ...HITS_NOTHING,
    kind: "cutLine",
    part: `line-${i}`,
    text: `a long story about line-${i} ${"and so on ".repeat(12)}`,
    atMs: i * 1000,
    untilMs: null,
    foundAfterMs: 3550,
    avoidedAfterMs: 4550,
    recoveredAfterMs: null,
    returnedAfterMs: null,
    touched: { requests: 1e9, membersUnseen: 1e9, attemptsWithoutAccess: 1e9 },
    blast: null,
    survivors: null,
  }));
  const kinds: TimelineEvent["kind"][] = ["fault", "mask", "unmask", "switch", "rung", "overload"];
  result.timeline = Array.from({ length: 72 }, (_, i) => ({
    atMs: i * 1000,
    untilMs: i % 2 === 0 ? i * 1000 + 500 : null,
    kind: kinds[i % kinds.length] ?? "fault",
    part: `part-${i}`,
    text: `a long story about part-${i} ${"and so on ".repeat(12)}`,
  }));
  return result;
}

test("The opening, which is printed before the search for causes, is the beginning of the summary.", () => {
  const result = manyRefused();
  const { shake } = result.series.steps;
  shake.full.forEach((_, w) => {
    shake.full[w] = w % 2 === 0 ? 1e9 : 0;
    shake.refused[w] = w % 2 === 0 ? 0 : 1e9;
  });
  const text = summary(result, plain);
  expect(text.startsWith(opening(result, false))).toBe(true);
  expect(text).toMatch(/^20:00:00 {2}(?:█×)+█? {2}20:\d\d:\d\d\n.*× = over 10 % errors$/m);
});

test("The next command names the file.", () => {
  const next = (change: string, file: string) =>
    summary(sampleResult({ command: `hongbao run FILE --set ${change}`, cures: [] }), {
      ...plain,
      file,
    });
  const long = `a${".b".repeat(40)}=1`;
  expect(next("a=1", "shop.yaml")).toMatch(/ hongbao ask shop\.yaml \w+ --set a=1 /);
  expect(next(long, "shop.yaml")).toContain(` --set ${long} `);
  expect(next(long, "shop.yaml")).toMatch(/ hongbao ask shop\.yaml /);
});
