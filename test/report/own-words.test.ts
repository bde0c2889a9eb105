import { expect, test } from "vitest";
import { summary } from "../../src/findings/summary.ts";
import { renderReport } from "../../src/report/report.ts";
import { viewOf } from "../../src/report/view.ts";
import { knobsOf } from "../../src/report/what-if/knobs.ts";
import { csvText } from "../../src/result/csv/table.ts";
import { tables } from "../../src/result/csv/tables.ts";
import { runWorld, scenarioOf } from "../system/laws/small-night.ts";

/** Two regions and most of what can befall them: each fault has sentences of its own. */
const LIBRARY = `
version: 1
name: a library
defaults: neutral
run: {from: 2026-09-12 10:00, to: "10:00:20", drain: 20s, scale: 1/1}
regions:
  - {id: east, name: East, users: 50%, campuses: [east-1, east-2]}
  - {id: west, name: West, users: 50%, campuses: [west-1]}
sets: {count: 4, logic: {servers: 1}}
traffic: {borrow: {background: [{from: "10:00", to: "10:00:20", rate: 200/s}]}}
items: {books: {count: 20, stock: 40, hold: 5s}}
partners: {post: {serviceTime: {exponential: 300ms}, connections: 40}}
queues: {letters: {consumers: 1, serviceTime: {exponential: 50ms}, allowedLag: 1s}}
requests:
  borrow:
    does: [logic: 20ms, {part: reviews, share: 50%, does: [read: 1]}, take: books]
    then: [{request: fetch, after: {exponential: 2s}}]
  fetch: {does: [call: post, keep: books, publish: letters]}
ladder: {every: 100ms, window: 1s, rungs: [{name: no reviews, gives: reviews, "on": 50%, "off": 10%}]}
faults:
  - {kind: setDatabaseDown, set: set-01, at: "10:00:03", for: 3s}
  - {kind: cutLine, line: east-west-main, at: "10:00:05", for: 3s}
  - {kind: loseIdc, idc: east-2, at: "10:00:08", for: 3s}
  - {kind: grayPartner, partner: post, delay: 2s, at: "10:00:12", for: 2s}
budgets:
  - {id: fast, figure: latency, step: borrow, max: 2s}
  - {id: core, figure: availability, min: 99.9%}
costs: {accessServer: 100 EUR/month, set: 1k EUR/month}
`;

const OF_PACKETS = /packet(?! loss)|\bshak(?:e|ing)|grab|yuan|\bfen\b|CNY|gala|credit|wallet/gi;

/** What a reader sees of a page, or hears of its pictures. */
function seen(page: string): string {
  const text = page.replaceAll(/<(script|style)[\s\S]*?<\/\1>/g, "");
  const labels = [...text.matchAll(/aria-label="([^"]*)"/g)].map(([, label]) => label);
  return [text.replaceAll(/<[^>]*>/g, " "), ...labels].join("\n");
}

test("the report of a custom system does not mention red packets", () => {
  const { result } = runWorld(scenarioOf(LIBRARY));
  const shown = {
    report: seen(renderReport(result, { seeds: [result] })),
    knobs: JSON.stringify(knobsOf(viewOf(result))),
    summary: summary(result, { colour: false }),
    tables: tables(result).map(csvText).join("\n"),
  };
  expect(result.ladder?.some(({ taken }) => taken > 0)).toBe(true);
  for (const [where, text] of Object.entries(shown))
    expect(
      [...text.matchAll(OF_PACKETS)].map(({ index }) => text.slice(Math.max(0, index - 60), index + 40)),
      where,
    ).toEqual([]);
});
