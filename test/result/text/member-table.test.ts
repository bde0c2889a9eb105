import { expect, test } from "vitest";
import { cellAt, membersAt, memberTable, schemaTable } from "../../../src/result/text/member-table.ts";
import { cellText } from "../../../src/result/text/report-table.ts";
import { fixtureResult } from "../../report/fixture.ts";

const result = fixtureResult({ seconds: 2700, setCount: 4 });
const breaker = {
  from: "sz",
  to: "sh",
  opened: 2,
  reopened: 7,
  openMs: 43_000,
  answeredAtOnce: 51_200,
  probed: 9,
};

test("A member has a row, and a heading without a cell is left out.", () => {
  const withBreaker = { ...result, breakers: [breaker] };
  const columns = { from: "from", for: "openMs", nothing: "nothing", "answered at once": "answeredAtOnce" };
  const table = memberTable(withBreaker, membersAt(withBreaker, "breakers"), { caption: "", columns });
  expect(table.columns).toEqual(["from", "for", "answered at once"]);
  expect(table.rows.map((row) => row.map(cellText))).toEqual([["sz", "43 s", "51.2 k"]]);
});

test("A figure of the schema has a row with its meaning, unless it is 0.", () => {
  const later = {
    withPage: { cache: 326_656, backupCache: 0, replica: 12, primary: 0, shared: 0 },
    withoutPage: 19_140,
    byAccess: 0,
    readAgain: 0,
    cameBack: 279_763,
  };
  const { rows } = schemaTable({ ...result, later }, "later", { caption: "" });
  expect(rows.map(([meaning, cell]) => [meaning, cellText(cell ?? "")])).toEqual([
    ["replies with the order from the cache", "327 k"],
    ["replies with the order from a replica", "12"],
    ["replies without the order", "19.1 k"],
    ["openings that users repeated later", "280 k"],
  ]);
});

test("The text of a cell has the unit, the time of day or the reasons for its path.", () => {
  const at = (...path: (string | number)[]) => cellText(cellAt(result, path));
  expect(at("latencyMs", "shake", "client", "p50")).toMatch(/ m?s$/);
  expect(at("money", "createdFen")).toContain("CNY");
  expect(at("timeline", 0, "atMs")).toMatch(/^\d\d:\d\d:\d\d$|^always$/);
  expect(at("totals", "open", "failed")).toMatch(/^none$|^\w+ [\d.]+/);
});

test("The messages that a line loses by chance are a count, not a share.", () => {
  const line = { id: "ab", peakUtilisation: 0, bytes: {}, lost: { full: 0, loss: 7, cut: 0, inFlight: 0 } };
  const withLine = { ...result, network: { lines: [line], routes: [], campuses: [] } };
  expect(cellText(cellAt(withLine, ["network", "lines", 0, "lost", "loss"]))).toBe("7");
});
