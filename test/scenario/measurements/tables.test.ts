import { expect, test } from "vitest";
import { columnsNamed, tableColumns } from "../../../src/scenario/measurements/column.ts";
import { quantitiesIn } from "../../../src/scenario/measurements/measured-distribution.ts";
import { readTable } from "../../../src/scenario/measurements/read-table.ts";

test("a column is read as quantities with their lines, in the requested unit", () => {
  const table = readTable("time;browse;pay\n09:45;1800,5;0\n\n09:46;2232,5;\n", "rates.csv");
  if (!("rows" in table)) throw new Error(table.problems[0]?.why);
  const [time, browse] = tableColumns(table);
  expect(table.rows.map(({ cells }) => cells[time?.index ?? -1])).toEqual(["09:45", "09:46"]);
  const rates = browse && quantitiesIn(table, { ...browse, unit: "/s" });
  expect(rates && "byRow" in rates && [...rates.byRow.values()]).toMatchObject([
    { value: "1800.5/s", text: "1800,5", at: { file: "rates.csv", line: 2 } },
    { value: "2232.5/s", text: "2232,5", at: { file: "rates.csv", line: 4 } },
  ]);
});

test.each([
  ["after a cell in quotes", 'host,pay\n"a, ""b""",  many\n', { line: 2, column: 14 }],
  ["after another cell", "5 ms,many,7 ms\n", { line: 1, column: 6 }],
  ["below a title", "Rates\n\ntime;pay\n09:45;many\n", { line: 4, column: 7 }],
])("a cell %s is reported at the place where it begins", (_, text, at) => {
  const table = readTable(text, "t.csv");
  if (!("rows" in table)) throw new Error(table.problems[0]?.why);
  const items = tableColumns(table).flatMap((column) => {
    const read = quantitiesIn(table, column);
    return "byRow" in read ? [...read.byRow.values()] : [];
  });
  expect(items.find((item) => item.text === "many")?.at).toEqual({ file: "t.csv", ...at });
});

test("a column is found by its name, in any capitals, with or without its unit", () => {
  const table = readTable("latency_ms,latency [s],host\n1,2,3\n", "t.csv");
  const columns = "rows" in table ? tableColumns(table) : [];
  const found = (name: string) => columnsNamed(name, columns).map(({ index }) => index);
  expect([
    found("latency_ms"),
    found("latency (ms)"),
    found("latency"),
    found("host"),
    found("Host"),
  ]).toEqual([[0], [0], [0, 1], [2], [2]]);
});
