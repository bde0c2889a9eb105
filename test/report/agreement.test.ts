/** Statements of a page that must agree with the run, and with each other. */
import { expect, test } from "vitest";
import { calledBy } from "../../src/findings/compare/setting-text.ts";
import { missLines } from "../../src/findings/form/miss-rows.ts";
import { totalsOf } from "../../src/findings/form/totals.ts";
import { first } from "../../src/report/first-screen/first.ts";
import { oldData } from "../../src/report/rows/old-data.ts";
import { changes } from "../../src/report/sections/changes.ts";
import { lagStrips } from "../../src/report/strips/kinds/lag.ts";
import { tableMarkup } from "../../src/report/table-markup.ts";
import { viewOf } from "../../src/report/view.ts";
import { columnOf } from "../../src/report/what-if/column.ts";
import { ABSENT } from "../../src/result/compare/scenario-changes.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import { percentText } from "../../src/result/number-text.ts";
import type { JudgedGate } from "../../src/result/schema/gate-verdict.ts";
import { usedSteps } from "../../src/result/steps.ts";
import { stored } from "../findings/stored.ts";
import { resultOf } from "../system/cases/small-result.ts";

test("The headline has the verdict of a check that did not pass, and the page does not advise that check.", async () => {
  const result = await resultOf(`traffic: {view: {background: [{rate: 10/s}]}}
requests: {view: {does: [call: web]}}
services: {web: {servers: 1, threads: 10, does: [wait: 2ms]}}
budgets: [{id: up, figure: availability, min: 95%}]
failures: {survive: [server], within: 45s}`);
  const pages = ["pass", "undecided", "fail"].map((verdict) => {
    const gate = { verdicts: [{ id: "server/web", text: "web is down", verdict }] } as unknown as JudgedGate;
    return first(viewOf(result, { gate })).text;
  });
  expect(pages.map((page) => /<h1 class="headline (\w+)/.exec(page)?.[1])).toEqual(["good", "warn", "bad"]);
  expect(pages.join()).not.toContain("hongbao check");
  expect(first(viewOf(result)).text).toContain("hongbao check");
});

test("The chart and the row of replica lag both leave out a replica that is down.", async () => {
  const result = await resultOf(`traffic: {save: {background: [{rate: 10/s}]}}
requests: {save: {does: [write: 1]}}
sets: {count: 1, storage: {replicas: 3, write: 1, asyncLag: 2s}}
faults: [{kind: crashReplica, set: set-00, replica: 2, at: 10s, for: 30s}]`);
  const row = oldData(viewOf(result), result.clock)?.groups.at(-1)?.rows[0];
  expect(row?.peak?.value).toBeLessThan(10_000);
  expect(lagStrips(result, [])[0]?.figure.value).toMatchObject({ value: row?.peak?.value });
});

test("A cache's hit rate weighs each window by its calls.", async () => {
  const result = await resultOf(`traffic: {pay: {background: [{rate: 2/s}, {from: 40s, to: 50s, rate: 50/s}]}}
requests: {pay: {does: [call: shop]}}
services:
  shop: {servers: 1, threads: 50, does: [call: db], calls: {db: {cache: {hit: 90%, entries: 500}}}}
  db: {servers: 1, threads: 50, does: [logic: 1ms]}
faults: [{kind: loseCallCache, service: shop, at: 40s, for: 20s}]`);
  const { calls = 0, tries = 0 } = result.services?.db ?? {};
  expect(totalsOf(result).join()).toContain(` ${percentText(1 - tries / calls, 2)} of calls`);
});

test("The table of What if has every budget and every request type.", () => {
  const night = stored("night");
  expect(columnOf(night).cells).toHaveLength(15 + usedSteps(night).length);
});

test("A side of a comparison without a load factor still has traffic.", () => {
  expect(calledBy([{ path: "traffic.load", before: ABSENT, after: "2" }], "before")).not.toMatch(/without/);
});

test("A long note below a table is shown whole.", () => {
  const note = "word ".repeat(100).trim();
  expect(tableMarkup({ caption: "", columns: [], rows: [], notes: [note] }).text).toContain(note);
});

const twoTypes = (load = 1) =>
  resultOf(`client: {retries: 0}
traffic: {load: ${load}, pay: {background: [{rate: 20/s}]}, view: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}, view: {does: [call: web]}}
services:
  shop: {servers: 1, threads: 10, does: [wait: 2ms]}
  web: {servers: 1, threads: 10, does: [wait: 2ms]}
faults:
  - {kind: grayService, service: web, failures: 100%, at: 0s}
  - {kind: grayService, service: shop, failures: 100%, at: 5s, for: 10s}
  - {kind: grayService, service: shop, failures: 100%, at: 50s, for: 4s}
budgets: [{id: up, figure: availability, step: pay, min: 99%}]`);

test("A period's share of errors is said to be of its budget, which may cover few of the run's errors.", async () => {
  const result = await twoTypes();
  const share = result.goals?.[0]?.miss?.periods[0]?.when?.requests?.ofMiss ?? 0;
  expect(share).toBeCloseTo(10 / 14, 1);
  expect(unansweredRequests(result, "view").value).toBeGreaterThan(1000);
  expect(JSON.stringify(missLines(result))).toContain(`${percentText(share, 2)} of this budget's`);
});

test("Runs with one seed and two loads are not said to have the same traffic.", async () => {
  const { text } = changes(viewOf(await twoTypes()), viewOf(await twoTypes(0.5)));
  expect(text).toContain("same seed");
  expect(text).not.toMatch(/same [^.]*traffic|without load/);
});

test("An error budget that is narrowly exceeded does not look equal to its limit.", async () => {
  const result = await twoTypes();
  const goals = result.goals?.map((goal) => ({ ...goal, value: 0.9896 }));
  const text = first(viewOf({ ...result, goals })).text.replace(/<[^>]*>/g, "");
  expect(/Error budget: ([\d.]+)\D+([\d.]+)/.exec(text)?.slice(1)).toEqual(["1.04", "1"]);
});
