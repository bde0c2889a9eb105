import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { csvText } from "../../../src/result/csv/table.ts";
import { tables } from "../../../src/result/csv/tables.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { type MeasuredRun, measuredRunSchema } from "../../../src/result/measured/measured-run.ts";
import { fixtureResult } from "../../report/fixture.ts";
import { blankPage } from "../blank-page.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { COARSE_GALA } from "../small-project.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-measured-"));
afterAll(() => rmSync(folder, { recursive: true }));

const night = fixtureResult({ seconds: 960, setCount: 3 });
const result = join(folder, "result.json");
writeFileSync(result, encodeResult(night));

function written(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

/** One of the tables that a run writes, with its figures multiplied by a factor. */
function ownTable(name: string, times = 1): string {
  const table = tables(night).find(({ file }) => file === name);
  if (table === undefined) throw new Error(`no ${name}`);
  const rows = [...table.rows].map((row) =>
    row.map((cell, i) => (typeof cell === "number" && i > 1 ? cell * times : cell)),
  );
  return written(`${times}-${name}`, csvText({ ...table, rows }));
}

async function compared(...words: string[]) {
  const terminal = fakeTerminal();
  const out = join(folder, "page.html");
  const code = await main(["report", result, "--out", out, "--measured", ...words], terminal, {
    renderReport: blankPage,
  });
  const read = () => measuredRunSchema.parse(JSON.parse(readFileSync(join(folder, "measured.json"), "utf8")));
  return { code, read, ...terminal.printed };
}

const errors = ({ figures }: MeasuredRun) => new Set(figures.map(({ difference }) => difference));

test("A result that is compared with its own tables differs by 0 %", async () => {
  for (const [table, figures] of [
    ["steps.csv", 35],
    ["latency.csv", 5],
    ["sets.csv", 3],
  ] as const) {
    const { code, read } = await compared(ownTable(table));
    const found = read();
    expect(code).toBe(0);
    expect(found.figures.length).toBeGreaterThanOrEqual(figures);
    expect([...errors(found)].filter((difference) => difference !== null)).toEqual([0]);
    expect(found.figures.every(({ closeShare }) => closeShare === 1)).toBe(true);
  }
});

test("A result that is compared with its own figures plus 10 % is 10 % off in each", async () => {
  const { stdout, read } = await compared(ownTable("steps.csv", 1.1));
  const differences = [...errors(read())].filter((difference) => difference !== null);
  expect(differences.length).toBeGreaterThan(0);
  for (const difference of differences) expect(difference).toBeCloseTo(0.1, 9);
  expect(stdout).toMatch(/shake offered +\+10 % .* 100 %/);
});

test("A spreadsheet's table with units in its header is read like any other", async () => {
  const counts = night.series.steps.shake.offered;
  const rows = [0, 1, 2].map((minute) => {
    const sum = counts.slice(60 * minute, 60 * minute + 60).reduce((a, b) => a + b, 0);
    return `18.02.2015 20:0${minute};${String(sum / 60 / 1000).replace(".", ",")};warm`;
  });
  const { read } = await compared(written("saved.csv", ["Zeit;shake rate (k/s);room", ...rows].join("\r\n")));
  expect(read().figures).toMatchObject([{ name: "shake rate", difference: expect.closeTo(0, 9) }]);
});

/** A Prometheus response with a series for each handler, and a value at the end of each of the first three minutes. */
function answer(value: (minute: number) => number): string {
  const start = Date.parse("2015-02-18T20:00:00Z") / 1000;
  const values = [0, 1, 2].map((minute) => [start + 60 * (minute + 1), String(value(minute))]);
  const matrix = ["shake", "grab"].map((handler) => ({ metric: { handler }, values }));
  return JSON.stringify({ status: "success", data: { resultType: "matrix", result: matrix } });
}

test("A Prometheus response is read in base units, such as requests per second", async () => {
  const counts = night.series.steps.shake.offered;
  const rate = (minute: number) =>
    counts.slice(60 * minute, 60 * minute + 60).reduce((a, b) => a + b, 0) / 60;
  const { read } = await compared(written("rate.json", answer(rate)));
  expect(read().figures[0]).toMatchObject({ name: "shake", difference: expect.closeTo(0, 9) });
});

test("--measured-as says which figure was measured, for all columns or for one", async () => {
  const all = await compared(
    written(
      "p99.json",
      answer(() => 1),
    ),
    "--measured-as",
    "p99",
  );
  expect(all.read().figures[0]).toMatchObject({
    name: "shake p99",
    unit: "ms",
    rows: [{ measured: 1000 }, {}, {}],
  });
  const table = "time,http\n20:00,5\n20:01,5\n";
  const comparison = await compared(written("one.csv", table), "--measured-as", "grab failed [/min]=http");
  expect(comparison.read().figures[0]).toMatchObject({
    name: "grab failed",
    rows: [{ measured: 5 / 60 }, {}],
  });
  const single = written("single.csv", table.replace("http", "grab"));
  const ofIts = await compared(single, "--measured-as", "failed [/min]");
  expect(ofIts.read().figures[0]).toMatchObject({ name: "grab failed", path: "steps.grab.failed" });
});

test("The name before an answer of Prometheus says whether servers or users measured a latency", async () => {
  const [rate, latency] = [100, 0.05].map((value) => JSON.parse(answer(() => value)));
  const file = JSON.stringify({ rate, "service p99": latency, "p50 [ms]": latency });
  expect(await measured(file)).toMatchObject({
    "shake rate": [100, 100, 100],
    "shake service p99": [50, 50, 50],
    "shake p50": [0.05, 0.05, 0.05],
  });
});

/** An answer with a series for each handler, server and bucket: of 100 shakes a second, 99 take less than 2 s. */
function histograms(): string {
  const start = Date.parse("2015-02-18T20:00:00Z") / 1000;
  const buckets = { "1": 50, "2": 99, "+Inf": 100 };
  const result = Object.entries(buckets).flatMap(([le, count]) =>
    ["shake a", "shake b", "grab a"].map((text) => ({
      metric: { handler: text.split(" ")[0], server: text.split(" ")[1], le },
      values: [1, 2].map((minute) => [start + 60 * minute, String(count / 2)]),
    })),
  );
  return JSON.stringify({ status: "success", data: { resultType: "matrix", result } });
}

test("Histograms of Prometheus are compared as rates, or as the quantile that --measured-as names", async () => {
  const file = written("histograms.json", histograms());
  const rates = await compared(file);
  const first = { measured: 100 };
  const second = { measured: 50 };
  expect(rates.read().figures).toMatchObject([
    { name: "shake", rows: [first, first] },
    { name: "grab", rows: [second, second] },
  ]);
  const latencies = await compared(file, "--measured-as", "service p99 [s]");
  const rows = [{ measured: 2000 }, { measured: 2000 }];
  // The buckets of both servers give one quantile.
  const names = ["shake service p99", "grab service p99"];
  expect(latencies.read().figures).toMatchObject(names.map((name) => ({ name, rows })));
});

test("If a column's name contains a quantile, --measured-as needs only the unit; a time of day is not a figure", async () => {
  const table = "Day,Hour,p99:request{path:get_/shake}\n18.02.2015,20:00,2\n18.02.2015,20:01,2\n";
  const bare = await compared(written("tagged.csv", table));
  expect(bare.stdout).toMatch(/its values have no unit, expected .*\[ms\] or \[s\]/);
  expect(bare.stdout).not.toMatch(/Hour/);
  expect(await measured(table, "--measured-as", "service p99 [s]")).toEqual({
    "shake service p99": [2000, 2000],
  });
});

/** What is measured of the first minutes, by the figures that it is compared with. */
async function measured(text: string, ...words: string[]) {
  const { read, stderr, code } = await compared(written("rules.csv", text), ...words);
  if (code !== 0) return stderr;
  return Object.fromEntries(read().figures.map(({ name, rows }) => [name, rows.map((row) => row.measured)]));
}

test("A cell's own unit overrides that of --measured-as, and K means 1,000", async () => {
  const table = "Time,shake,grab\n20:00,1.20 K,50.1\n20:01,1.10 K,51\n";
  expect(await measured(table, "--measured-as", "rate [/s]")).toEqual({
    "shake rate": [1200, 1100],
    "grab rate": [50.1, 51],
  });
  const rates = "Time,shake\n20:00,600 req/min\n20:01,20 req/s\n";
  expect(await measured(rates, "--measured-as", "rate [/s]")).toEqual({ "shake rate": [10, 20] });
  const latencies = "Time,shake,grab\n20:00,320 ms,1.20 s\n20:01,950 ms,980 ms\n";
  expect(await measured(latencies, "--measured-as", "p99 [s]")).toEqual({
    "shake p99": [320, 950],
    "grab p99": [1200, 980],
  });
});

test.each([
  [
    "a unit that measures something else",
    "5 ms",
    /rules\.csv:2:7: found "5 ms", expected a value in \/s.*something else/,
  ],
  ["a spreadsheet's error", "#DIV/0!", /rules\.csv:2:7: found "#DIV\/0!", expected a number/],
  ["words", "about 5", /rules\.csv:2:7: found "about 5", expected a number/],
])("%s in a cell is reported with its position, and its column is not compared", async (_, cell, message) => {
  expect(await measured(`Time,shake rate [/s]\n20:00,${cell}\n20:01,5\n`)).toMatch(message);
  const beside = await compared(
    written("beside.csv", `Time,shake rate [/s],grab rate [/s]\n20:00,${cell},5\n20:01,5,5\n`),
  );
  expect(beside.read()).toMatchObject({
    figures: [{ name: "grab rate" }],
    leftOut: [{ column: "shake rate [/s]" }],
  });
});

test("If measurements are off by whole hours, a note names the option that corrects them", async () => {
  const rows = Array.from({ length: 6 }, (_, i) => `2015-02-18 22:0${i},5`);
  const table = `Time,shake rate [/s]\n${rows.join("\n")}\n`;
  expect(await measured(table)).toMatch(/2 h later than the run.*--measured-set at=2015-02-18T20:00:00/);
  for (const set of ["at=2015-02-18T20:00:00", "at=20:00", "zone=+02:00"])
    expect(await measured(table, "--measured-set", set)).toMatchObject({ "shake rate": { length: 6 } });
  expect(await measured(table, "--measured-set", "zone=Berlin")).toMatch(
    /--measured-set: zone: found "Berlin", expected how far its clock is ahead of UTC/,
  );
  expect(await measured(table, "--measured-set", "zoen=+02:00")).toMatch(
    /expected time, rows, zone, covers, at or encoding/,
  );
});

test("An empty column is reported, and words before the name of a request are ignored", async () => {
  const table = "Details,Values,\nTime,shake rate [/s],grab rate [/s]\n20:00,5,\n20:01,6,\n";
  const { read } = await compared(written("empty.csv", table));
  expect(read()).toMatchObject({
    figures: [{ name: "shake rate" }],
    leftOut: [{ why: "there is no value in it" }],
  });
});

test("With covers=before, a row covers the time before it", async () => {
  const { read } = await compared(
    written("before.csv", "Time,shake rate [/s]\n20:01,5\n20:02,6\n"),
    "--measured-set",
    "covers=before",
  );
  expect(read().figures[0]?.rows).toMatchObject([
    { fromMs: 0, toMs: 60_000, measured: 5 },
    { fromMs: 60_000, toMs: 120_000, measured: 6 },
  ]);
});

test("Measurements of another time, or without a recognised column, are refused", async () => {
  const other = await compared(
    written("other.csv", "time,shake rate\n2016-02-18 20:00,5\n2016-02-18 20:01,5\n"),
  );
  expect(other.code).toBe(2);
  expect(other.stderr).toContain(
    "found rows from 2016-02-18T20:00:00 to 2016-02-18T20:01:00, expected a row that lies completely within",
  );
  const unknown = await compared(written("unknown.csv", "time,heat\n20:00,5\n20:01,5\n"));
  expect(unknown.code).toBe(2);
  expect(unknown.stderr).toContain('name them like "shake rate"');
});

test("run --measured adds the measurement to the report, and does not change result.json", async () => {
  const out = join(folder, "run");
  const gala = written("gala.yaml", COARSE_GALA.replace("20:01", "20:16"));
  let drawn: unknown;
  const backend = {
    simulate: async () => night,
    renderReport: async (_: unknown, extras?: object) => {
      drawn = extras;
      return "<!doctype html><title>Shop · hongbao</title>\n";
    },
  };
  const text = async (...words: string[]) => {
    expect(await main(["run", gala, "--no-why", "--out", out, ...words], fakeTerminal(), backend)).toBe(0);
    return readFileSync(join(out, "result.json"), "utf8");
  };
  const alone = await text();
  expect(await text("--measured", ownTable("steps.csv"))).toBe(alone);
  expect(drawn).toMatchObject({ measured: { figures: expect.arrayContaining([expect.anything()]) } });
});

test.each([
  ["one row", "time,shake rate [/s]\n22:30,5\n", /rows of one time only, expected at least two times/],
  ["no row", "time,shake rate [/s]\n", /found no rows/],
  ["no numbers", "time,shake rate [/s]\n22:30,many\n22:31,few\n", /found no numbers besides/],
])("A table with %s is refused for that reason, not for its times", async (name, text, complaint) => {
  const { code, stderr } = await compared(written(`${name}.csv`, text));
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(complaint) });
});
