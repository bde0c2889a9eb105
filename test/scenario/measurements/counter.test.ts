import { describe, expect, test } from "vitest";
import { tableOf, withData } from "./data-files.ts";

/** From 10:00 on, the value rises by 10 every 10 s. */
const sample = (i: number) => [1789207200 + 10 * i, String(10 * i)];

const json = (__name__: string) =>
  JSON.stringify({
    resultType: "matrix",
    result: [{ metric: { __name__ }, values: Array.from({ length: 7 }, (_, i) => sample(i)) }],
  });
const csv = (name: string) => tableOf(`time,"${name}{job=""shop""}"`, 7, (i) => sample(i).join());

describe.each([
  ["JSON", json],
  ["CSV", csv],
])("a rising series in %s", (_, write) => {
  test("gets a note if only the unit keeps it from being a counter", () => {
    const notesOn = (name: string) =>
      withData(write(name), { types: { get: "unit: /s" } }).source.notes.join();
    expect(notesOn("checkout_load")).toContain("counter");
    expect(notesOn("checkout_rate")).not.toContain("counter");
  });

  test.each([
    ["checkout_load", "unit: /s", 2100, 0],
    ["checkout_load", "unit: each", 210, 0],
    ["checkout_load", "", 60, 0],
    ["checkouts_total", "", 60, 0],
    ["checkouts_total", "unit: each", 60, 0],
    ["checkouts_total", "unit: /s", 60, 1],
  ])("%s with {%s} has %d requests and %d doubts", (name, unit, requests, doubts) => {
    expect(withData(write(name), { types: { get: `covers: before, ${unit}` } })).toMatchObject({
      requests: [requests],
      doubts,
    });
  });
});
