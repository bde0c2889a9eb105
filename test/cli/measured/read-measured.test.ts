import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readMeasurement } from "../../../src/cli/measured/read-measured.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-measured-"));
afterAll(() => rmSync(folder, { recursive: true }));

const NIGHT = { start: "2026-09-12T10:00:00", fromMs: 0, toMs: 180_000, zone: "UTC" };

/** The measurements in a file: names of figures, units and values. */
async function read(name: string, text: string | object) {
  const file = join(folder, name);
  writeFileSync(file, typeof text === "string" ? text : JSON.stringify(text));
  const night = { ...NIGHT, steps: ["browse", "order"] };
  const { columns } = await readMeasurement(file, {}, night);
  return columns.map(({ name, unit, readings }) => [
    name.replace(/ rate$/, ""),
    unit,
    ...readings.map(({ fromMs, value }) => [fromMs, Number(value.toFixed(9))]),
  ]);
}

const FIGURES: Readonly<Record<string, readonly number[]>> = {
  "browse rate [/s]": [20, 60, 30],
  "order rate [/s]": [4, 12, 6],
  "browse errors [0..1]": [0, 0.2, 0.01],
  "browse p50 [s]": [0.05, 0.09, 0.06],
  "browse p99 [s]": [0.2, 1.5, 0.3],
  "CPU of shop [0..1]": [0.2, 0.6, 0.3],
};
const start = Date.parse(`${NIGHT.start}Z`);
const ROWS = [0, 1, 2].map((i) =>
  [new Date(start + i * 60_000).toISOString(), ...Object.values(FIGURES).map((values) => values[i])].join(),
);
const TABLE = `${["time", ...Object.keys(FIGURES)].join()}\n${ROWS.join("\n")}\n`;

/** A series in a Prometheus response: each value covers the minute before its time. */
const series = (metric: Readonly<Record<string, string>>, figure: string) => ({
  metric,
  values: FIGURES[figure]?.map((value, i) => [start / 1000 + 60 * (i + 1), String(value)]),
});
const answer = (...result: object[]) => ({ status: "success", data: { resultType: "matrix", result } });
const browse = { handler: "browse" };
const order = { handler: "order" };
const shop = { service: "shop" };

test("Prometheus responses to several queries give the same measurements as a table with these figures.", async () => {
  const table = await read("table.csv", TABLE);
  expect(table).toHaveLength(6);
  const named = {
    rate: answer(series(browse, "browse rate [/s]"), series(order, "order rate [/s]")),
    "errors [0..1]": answer(series(browse, "browse errors [0..1]")),
    p50: answer(series(browse, "browse p50 [s]")),
    p99: answer(series(browse, "browse p99 [s]")),
    "cpu [0..1]": answer(series(shop, "CPU of shop [0..1]")),
  };
  expect(await read("named.json", named)).toEqual(table);
  const rules = answer(
    series({ __name__: "handler:http_requests:rate1m", ...browse }, "browse rate [/s]"),
    series({ __name__: "handler:http_requests:rate1m", ...order }, "order rate [/s]"),
    series({ __name__: "handler:http_request_errors:ratio1m", ...browse }, "browse errors [0..1]"),
    series({ __name__: "http_request_duration_seconds", quantile: "0.5", ...browse }, "browse p50 [s]"),
    series({ __name__: "http_request_duration_seconds", quantile: "0.99", ...browse }, "browse p99 [s]"),
    series({ __name__: "service:cpu:ratio", ...shop }, "CPU of shop [0..1]"),
  );
  expect(await read("rules.json", rules)).toEqual(table);
});

test("Responses that do not name their figures are refused, and the message shows how to name them.", async () => {
  const both = [answer(series(browse, "browse rate [/s]")), answer(series(browse, "browse p99 [s]"))];
  await expect(read("list.json", both)).rejects.toThrow(/name of a metric before each response/);
  const lines = both.map((measured) => JSON.stringify(measured)).join("\n");
  await expect(read("lines.json", lines)).rejects.toThrow(/name of a metric before each response/);
});

test("Series of one request with different figures are not added up.", async () => {
  const values = (value: number) => [0, 1, 2].map((i) => ({ at: start + 60_000 * i, count: 1, sum: value }));
  const columns = await read("figures.json", [
    { metricPath: "Shop|browse|Calls", metricValues: values(1200) },
  ]);
  expect(columns.map(([, , first]) => first)).toEqual([
    [0, 1],
    [0, 1200],
  ]);
});

/** A table with a row for each minute, and one cell for each column. */
const tableOf = (names: string, ...cells: readonly string[]) =>
  `time,${names}\n${[0, 1, 2].map((i) => `2026-09-12 10:0${i},${cells[i] ?? cells[0]}\n`).join("")}`;

test("Processor use of several servers is averaged, and their percentiles name the query for all.", async () => {
  const file = join(folder, "servers.csv");
  const columnsOf = async (text: string, ...said: string[]) => {
    writeFileSync(file, text);
    const night = { ...NIGHT, steps: ["browse", "order"] };
    return (await readMeasurement(file, { "measured-as": said }, night)).columns;
  };
  const cpu = await columnsOf(tableOf("web-1,web-2", "40,60"), "CPU of shop [%]");
  expect(cpu).toMatchObject([{ name: "CPU of shop", unit: "0..1", readings: [{ value: 0.5 }, {}, {}] }]);
  const labelled = (metric: object) => ({
    metric,
    values: [1, 2, 3].map((i) => [start / 1000 + 60 * i, "0.25"]),
  });
  const pods = answer(...["a", "b"].map((pod) => labelled({ handler: "browse", pod })));
  expect(await columnsOf(JSON.stringify({ rate: pods }))).toMatchObject([
    { name: "browse rate", readings: [{ value: 0.5 }, {}, {}] },
  ]);
  const used = answer(...["shop-1", "shop-2"].map((pod) => labelled({ pod })));
  expect(await columnsOf(JSON.stringify({ "CPU of shop [cores]": used }))).toMatchObject([
    { name: "CPU of shop", unit: "cores", readings: [{ value: 0.5 }, {}, {}] },
  ]);
  expect(await columnsOf(JSON.stringify({ p99: pods }))).toMatchObject([
    { name: "browse p99", problem: expect.stringContaining("histogram_quantile(0.99, sum by (le)") },
  ]);
});

test("A minute without a count of errors has none, and one without another count is unknown.", async () => {
  const text = tableOf("browse requests [requests],browse errors [requests]", "600,", "600,60", "600,");
  expect(await read("errors.csv", text)).toEqual([
    ["browse requests", "each", [0, 600], [60_000, 600], [120_000, 600]],
    ["browse errors", "each", [0, 0], [60_000, 60], [120_000, 0]],
  ]);
});
