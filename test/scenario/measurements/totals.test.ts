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

/** Requests in six minutes with the same labels in each. A list has the values of a row in turn. */
function inMinutes(
  header: string,
  rows: Record<string, number | readonly (number | string)[]>,
  unit = "each",
) {
  const lines = range(6).flatMap((i) =>
    Object.entries(rows).map(([labels, values]) => {
      const turns = [values].flat();
      return `2026-09-12 10:0${i},${labels},${turns[i % turns.length]}\n`;
    }),
  );
  const setup = { types: { get: `unit: ${unit}` }, run: "from: 2026-09-12 10:00, to: 6min" };
  const { requests, doubts } = withData(`time,${header}\n${lines.join("")}`, setup);
  return { requests: requests[0], doubts };
}
type Case = [name: string, rows: Parameters<typeof inMinutes>[1], requests: number, unit?: string];

test.each<Case>([
  ["is close to the only other page", { Home: [600, 610], Media: [605, 601] }, 7248],
  ["equals the only other page", { Home: 600, Media: 600 }, 7200],
  ["is close to the mean", { Home: 600, News: 300, Media: [450, 459] }, 8127],
  ["is small", { Home: 3000, Search: 1200, Cart: 120, Media: [60, 61, 62, 63, 64, 65] }, 26295],
  ["equals another statistic", { Home: 600, News: 300, Media: 900 }, 10800],
  ["misses the sum by one", { Home: 600, News: 300, "Cart Total": [900, 901] }, 10803],
  ["is a part of the sum", { Home: 600, News: 300, Media: 450, Sum: 1350 }, 8100],
])("A page with the name of a statistic keeps its traffic if it %s", (_, rows, requests) => {
  expect(inMinutes("page,requests", rows)).toEqual({ requests, doubts: 0 });
});

test.each<Case>([
  ["beside a page called Media", { Home: 600, Media: 300, Cart: 60, Sum: 960 }, 5760],
  ["beside Media and a mean", { Home: 600, Media: 300, Cart: 60, Sum: 960, Average: 320 }, 5760],
  ["beside Total Rewards", { Home: 600, "Total Rewards": 300, Cart: 60, Suma: 960 }, 5760],
  ["that is rounded", { Home: [600, 1], Cart: [61, 0], News: [60, 0], Average: [240, 0] }, 2166],
  ["of rounded rates", { Home: 10.3, Cart: 10.3, News: 10.3, Sum: ["31.0"] }, 11124, "/s"],
  ["in thousands", { Home: 1234, Cart: 60, Sum: ["1.29 K"] }, 7764],
])("A statistic %s adds no traffic", (_, rows, requests, unit) => {
  expect(inMinutes("page,requests", rows, unit)).toEqual({ requests, doubts: 0 });
});

const REGIONS = { "eu,Home": 600, "eu,Cart": 60, "us,Home": 300, "us,Cart": 30 };

test.each<Case>([
  ["none", {}, 5940],
  ["Sum", { "eu,Sum": 660, "us,Sum": 330 }, 5940],
  ["a trailing Total", { "eu Total,": 660, "us Total,": 330 }, 5940],
  ["Total", { "eu,Total": 660, "us,Total": 330 }, 5940],
  ["a Total of only one region", { "eu,Total": 660 }, 5940],
  ["a Total of all regions", { "all,Total": 990 }, 5940],
  ["a leading Total", { "Total eu,": 660, "Total us,": 330 }, 5940],
  ["a sum of sums", { "all,Sum": 990, "eu,Sum": 660, "us,Sum": 330 }, 5940],
  [
    "both directions",
    { "Sum,Sum": 990, "eu,Sum": 660, "us,Sum": 330, "Sum,Home": 900, "Sum,Cart": 90 },
    5940,
  ],
  ["a group of one", { "eu Total,": 660, "us Total,": 330, "cn,Home": 10, "cn Total,": 10 }, 6000],
])("Subtotals of regions change no traffic: %s", (_, rows, requests) => {
  expect(inMinutes("region,page,requests", { ...REGIONS, ...rows })).toEqual({ requests, doubts: 0 });
});

test("A label that all rows have makes none of them a sum", () => {
  const rows = { "Home,Sum": 600, "Cart,Sum": 300, "News,Sum": 300 };
  expect(inMinutes("page,stat,requests", rows).requests).toBe(7200);
});

const RISING = { Home: [60, 120, 180, 240, 300, 360], Cart: [30, 40, 50, 60, 70, 80] };

test.each(["total", "requests_total"])("A series that keeps falling shows that %s has counts", (column) => {
  expect(inMinutes(`page,${column}`, { ...RISING, Search: [600, 580, 610, 590, 600, 605] }).requests).toBe(
    5175,
  );
  expect(inMinutes(`page,${column}`, RISING).requests).toBe(350);
});

test("A series that falls once is no total, and leaves its neighbours totals only under a counter's name", () => {
  const rows = { ...RISING, Search: [10, 20, 30, 20, 30, 40] };
  expect(inMinutes("page,total", rows).requests).toBe(1260 + 330 + 150);
  expect(inMinutes("page,requests_total", rows).requests).toBe(350 + 150);
});

test.each(['"http_requests_total{job=""web""}"', "cumulative requests"])(
  "A series that never changes is a rate if `unit` says so: %s",
  (column) => {
    expect(inMinutes(`page,${column}`, { Home: 10 }, "/s")).toEqual({ requests: 3600, doubts: 0 });
  },
);
