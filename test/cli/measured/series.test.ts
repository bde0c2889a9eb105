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
