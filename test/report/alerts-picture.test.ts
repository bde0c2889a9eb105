import { expect, test } from "vitest";
import { timetableLines } from "../../src/findings/ask/alert-lines.ts";
import { alertsPicture } from "../../src/report/ask/alerts-picture.ts";
import type { AlertAnswer, AlertsAnswer } from "../../src/result/ask/alerts.ts";

const alert = (changes: Partial<AlertAnswer>): AlertAnswer => ({
  name: "Errors",
  place: "rules.yml:3",
  severity: null,
  labels: {},
  intervals: [],
  verdict: "fires",
  conditions: [],
  why: null,
  firesAfterMs: [60_000, 70_000],
  lostBefore: 30,
  wouldFireAfterMs: null,
  pending: [[75_000, 105_000]],
  firing: [[120_000, 165_000]],
  ...changes,
});

/** Requests are lost from 60 s to 90 s of a run of 240 s. */
const alerts: AlertsAnswer = {
  everyMs: 15_000,
  start: "2026-11-27T20:00:00",
  beganAtMs: 60_000,
  fromMs: 0,
  missed: [],
  lost: Array.from({ length: 240 }, (_, second) => (second >= 60 && second < 90 ? 10 : 0)),
  rules: [
    alert({}),
    alert({
      name: "<b>Never</b>",
      verdict: "never",
      firesAfterMs: null,
      lostBefore: null,
      pending: [],
      firing: [],
    }),
    alert({ name: "Disk", verdict: "unknown", why: "reads disk_free", pending: [], firing: [] }),
  ],
};

test("The terminal shows the first and last time, lost requests, then when an alert is pending and firing", () => {
  const lines = timetableLines(alerts);
  // Each column covers 6 s.
  expect(lines).toEqual([
    `20:00:00${" ".repeat(24)}20:04:00`,
    `${"·".repeat(10)}${"×".repeat(5)}${"·".repeat(25)} errors`,
    `${"·".repeat(12)}${"░".repeat(8)}${"█".repeat(10)}${"·".repeat(10)} Errors`,
    "░ pending   █ firing",
  ]);
});

test("The page has a row for each judged alert, pale while pending and full while firing, and a table of all", () => {
  const { text } = alertsPicture(alerts);
  const [wide = ""] = text.split('class="plot phone"');
  const bars = [...wide.matchAll(/<rect x="([\d.]+)" y="\d+" width="([\d.]+)"[^>]*fill-opacity="([\d.]+)"/g)];
  const scale = (988 - 16) / 240;
  expect(bars.map(([, x, width, opacity]) => [x, width, opacity].map(Number))).toEqual([
    [expect.closeTo(4 + 75 * scale, 0), expect.closeTo(45 * scale, 0), 0.35],
    [expect.closeTo(4 + 120 * scale, 0), expect.closeTo(60 * scale, 0), 1],
  ]);
  expect(wide).toContain("&lt;b&gt;Never");
  expect(wide).not.toContain("Disk");
  expect(text).toContain("reads disk_free");
});
