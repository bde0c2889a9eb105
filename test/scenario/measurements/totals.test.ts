/** Neither a running total nor a row that is computed from other rows is read as traffic. */
import { range } from "d3-array";
import { expect, test } from "vitest";
import { withData } from "./data-files.ts";

const START_S = Date.UTC(2026, 8, 12, 10) / 1000;

/** The value of a series in each second; undefined if it has no row then. */
type Series = Readonly<Record<string, (second: number) => number | undefined>>;

/** A minute with a row for each second and series. @param before cells between the time and the label */
function rowsOf(header: string, series: Series, { before = "", from = 0 } = {}): string {
  const rows = range(from, 61).flatMap((second) =>
    Object.entries(series).flatMap(([label, at]) =>
      at(second) === undefined ? [] : `${START_S + second},${before}${label},${at(second)}`,
    ),
  );
  return `${header}\n${rows.join("\n")}\n`;
}

const locust = (series: Series, from = 0) =>
  rowsOf("Timestamp,User Count,Name,Total Request Count", series, { before: "20,", from });

/** Twenty users log in once, and then browse. Locust has no row for an endpoint before its first request. */
const SESSION: Series = {
  "/login": (second) => (second < 1 ? undefined : 20),
  "/browse": (second) => (second < 1 ? undefined : 10 * second),
  "/logout": (second) => (second < 58 ? undefined : 5 * (second - 57)),
  Aggregated: (second) => (second < 1 ? 0 : 20 + 10 * second + 5 * Math.max(0, second - 57)),
};

test.each([
  [{ login: "", browse: "", logout: "" }, [20, 600, 15]],
  [{ a: "rows: /login", b: "rows: /browse", c: "rows: Aggregated" }, [20, 600, 635]],
  [{ login: "column: Total Request Count, unit: each" }, [20]],
  [{ all: "" }, [635]],
])("Locust's totals count from zero, also if they never change or have few rows: %j", (types, requests) => {
  expect(withData(locust(SESSION), { types })).toMatchObject({ requests, doubts: 0 });
});

test("Locust's totals are also found below a row that groups the columns", () => {
  expect(withData(`Details,Values,,\n${locust(SESSION)}`, { types: { login: "" } }).requests).toEqual([20]);
});

test("The first total of a history whose start was cut off is no burst", () => {
  const types = { login: "", browse: "" };
  expect(withData(locust(SESSION, 30), { types })).toMatchObject({ requests: [0, 300], peaks: [0, 10] });
});

test("The first report of Locust's workers is spread like the others", () => {
  const history = locust({
    "/get": (second) => (second < 3 ? undefined : 300 * Math.floor(second / 3)),
    Aggregated: (second) => 300 * Math.floor(second / 3),
  });
  expect(withData(history)).toMatchObject({ requests: [6000], peaks: [100] });
});

const requestsIn = (column: string, series: Series, types: Record<string, string> = { get: "unit: each" }) =>
  withData(rowsOf(`time,page,${column}`, series), { types }).requests;
const BOTH = { get: "unit: each", put: "unit: each" };
const swinging = (second: number) => 10 + 2 * (second % 2);

test("A series that never changes is a running total if its neighbours are", () => {
  expect(requestsIn("total", { get: () => 20, put: (second) => 10 * second }, BOTH)).toEqual([0, 600]);
  expect(requestsIn("total", { get: () => 20, put: swinging }, BOTH)).toEqual([1200, 660]);
});

test("A growing series is no running total if its neighbours are counts", () => {
  const series = { get: (second: number) => second, put: swinging, other: swinging };
  expect(requestsIn("total", series, BOTH)).toEqual([1770, 660]);
});

test.each([
  ["cumulative requests", 0],
  ['"http_requests_total{job=""shop""}"', 0],
  ["total", 1200],
])("Alone, a series that never changes is a running total only by its name: %s", (column, requests) => {
  expect(requestsIn(column, { get: () => 20 })).toEqual([requests]);
});

const PAGES: Series = { Start: (second) => 10 * swinging(second), Kasse: () => 10 };
const ofPages = (statistic: (start: number) => number) => (second: number) =>
  statistic(10 * swinging(second));
const SUM = ofPages((start) => start + 10);

test.each<Series>([
  {},
  { Total: SUM },
  { Summe: SUM },
  { "Gesamt:": SUM },
  { 合计: SUM },
  { Sum: SUM },
  { "Total of all pages": SUM },
  { Subtotal: SUM, "Grand Total": SUM },
  { Mittelwert: ofPages((start) => (start + 10) / 2) },
  { Max: ofPages((start) => start), Summe: SUM },
])("A row that is computed from the others adds no traffic: %#", (computed) => {
  expect(requestsIn("requests", { ...PAGES, ...computed })).toEqual([7200]);
});

test.each(["Media", "Somme", "Total Rewards"])("A page called %s keeps its traffic", (page) => {
  expect(requestsIn("requests", { ...PAGES, [page]: () => 30 })).toEqual([9000]);
});
