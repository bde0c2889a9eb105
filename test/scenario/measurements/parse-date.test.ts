import { expect, test } from "vitest";
import { ORDERS, parseDate, parseTime } from "../../../src/scenario/measurements/parse-date.ts";

const TEN = Date.UTC(2026, 11, 31, 10);

test.each([
  "2026-12-31 10:00",
  "2026-12-31T10:00:00.000",
  "20261231T100000",
  "2026123110",
  "2026/12/31 10:00",
  "2026. 12. 31. 10:00",
  "Dec 31, 2026 10:00 AM",
  "Dec 31, 2026 @ 10:00:00.000",
  "31-Dec-26 10:00",
  "Thu Dec 31 10:00:00 2026",
  "31.12.2026 10:00 Uhr",
  "31.12.26 10:00",
  "Do., 31. Dez. 2026 10:00",
  "31 déc. 2026 10h00",
  "jeudi 31 décembre 2026 à 10:00",
  "31 de diciembre de 2026 10:00",
  "2026年12月31日 10:00",
  "2026年12月31日 上午10:00",
  "２０２６年１２月３１日１０时００分",
  "2026-12-31 10:00 - 10:05",
])("%s is ten o'clock on the last day of 2026, without a zone", (text) => {
  expect(parseDate(text, "dmy")).toEqual({ atMs: TEN, aheadMs: undefined, isDay: false });
});

test.each([
  ["2026-12-31T10:00:00Z", 0],
  ["2026-12-31 10:00:00 UTC", 0],
  ["Thu, 31 Dec 2026 10:00:00 GMT", 0],
  ["31/Dec/2026:10:00:00 +0100", 1],
  ["2026-12-31T10:00:00-05:30", -5.5],
  ["2026-12-31 10:00 CET", 1],
  ["Thu Dec 31 2026 10:00:00 GMT+0100 (Central European Standard Time)", 1],
])("%s is ahead of UTC by %f h", (text, hours) => {
  expect(parseDate(text, "dmy")).toEqual({ atMs: TEN, aheadMs: hours * 3_600_000, isDay: false });
});

test("the day, the month or the year may come first if all are short numbers", () => {
  const days = ORDERS.map((order) => parseDate("09/12/10", order)?.atMs);
  expect(days).toEqual([Date.UTC(2010, 11, 9), Date.UTC(2010, 8, 12), Date.UTC(2009, 11, 10)]);
  expect(ORDERS.map((order) => parseDate("12/31/26", order)?.atMs)).toEqual([
    undefined,
    Date.UTC(2026, 11, 31),
    undefined,
  ]);
});

test("a date or time that does not exist is refused", () => {
  expect(
    ["2026-02-30", "31 Foo 2026", "browse 7", "Total", "1.234"].map((text) => parseDate(text, "dmy")),
  ).toEqual(Array(5).fill(undefined));
  expect(["25:00", "10:60", "13:00 PM", "10", "1:5"].map(parseTime)).toEqual(Array(5).fill(undefined));
});

test("a leap second is read as the next second", () => {
  expect(parseTime("23:59:60")).toBe(86_400_000);
});
