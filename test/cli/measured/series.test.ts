import { expect, test } from "vitest";
import { measuredColumns } from "../../../src/cli/measured/measured-columns.ts";
import { readTimed, type TimedTable } from "../../../src/scenario/measurements/timed-table.ts";
import type { Clock } from "../../../src/scenario/units/clock.ts";

const T0 = 1789207200;

test("measured series of a request type that differ only in their zone are added", () => {
  const values = [T0, T0 + 60].map((at) => [at, "2"]);
  const result = ["a", "b"].map((zone) => ({ metric: { handler: "get", zone }, values }));
  const clock = { originMs: 1000 * T0, lengthMs: 60_000 } as Clock;
  const table = readTimed(JSON.stringify({ resultType: "matrix", result }), "a.json", clock) as TimedTable;
  expect(measuredColumns(table, [], ["get"])).toMatchObject([
    { name: "get", readings: [{ value: 4 }, { value: 4 }] },
  ]);
  expect(measuredColumns(table, ["put=b"], ["get", "put"])).toMatchObject([{ name: "get" }, { name: "put" }]);
});

const CLOCK = { originMs: 1000 * T0, lengthMs: 60_000 } as Clock;
const tableWith = (header: string, ...rows: string[]) =>
  readTimed(
    `${header}\n${[T0, T0 + 60].flatMap((at) => rows.map((row) => `${at},${row}\n`)).join("")}`,
    "a.csv",
    CLOCK,
  ) as TimedTable;

test.each(["Summe,5", "Total,5", "Average,2.5"])("The row %s is not added to the measured servers", (row) => {
  const table = tableWith("time,step,server,rate [/s]", "get,a,2", "get,b,3", `get,${row}`);
  expect(measuredColumns(table, [], ["get"])).toMatchObject([{ readings: [{ value: 5 }, { value: 5 }] }]);
});

test("A measured column or label with invalid bytes is refused, but a remark is not", () => {
  const read =
    (header: string, ...rows: string[]) =>
    () =>
      measuredColumns(tableWith(header, ...rows), [], ["übersicht"]);
  expect(read("time,\ufffdbersicht rate [/s]", "2")).toThrow(/encoding/);
  expect(read("time,page,rate [/s]", "\ufffdbersicht,2", "kasse,3")).toThrow(/encoding/);
  expect(read("time,rate [/s],Erkl\ufffdrung", "2,sp\ufffdt")).not.toThrow();
});
