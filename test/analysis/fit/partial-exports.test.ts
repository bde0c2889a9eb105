import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-fit-"));
afterAll(() => rmSync(folder, { recursive: true }));

const shop = (does = "[wait: 30ms]", size = "threads: 50") => `version: 1
name: Shop
defaults: neutral
run: {from: 2026-09-12 10:00, to: 4min}
traffic:
  get: {background: [{rate: 5/s}, {from: 2min, to: 4min, rate: 15/s}]}
requests:
  get: {spread: unknown, does: [call: api]}
services:
  api: {servers: 1, ${size}, does: ${does}}
`;

async function fitted(scenario: string, data: string) {
  const [file, csv] = [join(folder, "shop.yaml"), join(folder, "data.csv")];
  writeFileSync(file, scenario);
  writeFileSync(csv, data);
  const terminal = fakeTerminal();
  const code = await main(["fit", file, csv, "--quiet", "--workers", "1", "--out", folder], terminal);
  const written = readFileSync(file, "utf8");
  const medians = [...written.matchAll(/median: ([\d.]+)ms/g)].map(([, ms]) => Number(ms));
  return { code, ...terminal.printed, written, medians };
}

const COLUMNS = "get rate [/s],get service p50 [ms]";
/** Two equal minutes for each stage. */
const table = (columns: string, ...stages: string[]) =>
  `time,${columns}\n${stages
    .flatMap((row) => [row, row])
    .map((row, i) => `2026-09-12 10:0${i},${row}\n`)
    .join("")}`;
const steady = (ms: number) => table(COLUMNS, `5,${ms}`, `20,${ms}`);
const near = (ms: number) => expect.closeTo(ms, -1);

test("fitted times are fitted again if the system has become slower at every load", async () => {
  const { written } = await fitted(shop(), steady(50));
  expect((await fitted(written, steady(50))).written).toBe(written);
  expect((await fitted(written, steady(100))).medians).toEqual([near(100)]);
});

test("a known time stays known in the line of a fitted time", async () => {
  const { written } = await fitted(
    shop("[wait: 5ms, wait: {lognormal: {median: 20ms, p99: 25ms}}]"),
    steady(100),
  );
  expect((await fitted(written, steady(50))).medians).toEqual([near(30), 20]);
});

test("the spread of a latency stays unknown unless a high quantile was measured", async () => {
  expect((await fitted(shop(), steady(50))).written).toContain("spread: unknown");
  const withTail = table(`${COLUMNS},get service p95 [ms]`, "5,50,80", "20,50,80");
  expect((await fitted(shop(), withTail)).written).not.toContain("spread");
});

test("a peak without measured latencies confirms nothing", async () => {
  expect((await fitted(shop(), table(COLUMNS, "5,50", "20,"))).code).toBe(3);
});

test("nearly right CPU use does not excuse a wrong latency", async () => {
  const known = shop("[logic: {lognormal: {median: 100ms, p99: 101ms}}]", "threads: 50, cores: 4");
  const data = (cpu: number) => table(`${COLUMNS},CPU of api [%]`, "5,100,12", `20,900,${cpu}`);
  for (const cpu of [45.2, 45.6]) expect((await fitted(known, data(cpu))).code).toBe(3);
});

test("the scenario's traffic keeps its time if the export begins before the run", async () => {
  const data = table("get service p50 [ms]", "20", "50", "50");
  const { code, medians } = await fitted(shop().replace("10:00", "10:02"), data);
  expect([code, medians]).toEqual([0, [near(50)]]);
});

test("a request type without a column of rates is fitted with the scenario's traffic", async () => {
  const scenario = `${shop()}  bank: {servers: 1, threads: 50, does: [wait: 5ms]}\n`.replace(
    "requests:",
    "  pay: {background: [{rate: 5/s}]}\nrequests:\n  pay: {does: [call: bank]}",
  );
  const { medians } = await fitted(scenario, table(`${COLUMNS},pay service p50 [ms]`, "5,50,80", "20,50,80"));
  expect(medians).toEqual([near(50), near(80)]);
});

test("the work of a rare call may be longer than the median latency", async () => {
  const scenario = `${shop("[wait: 10ms, {call: pdf, times: 0.1}]")}  pdf: {servers: 1, threads: 50, cores: 2, does: [logic: 50ms]}\n`;
  const { code, medians } = await fitted(
    scenario,
    table(`${COLUMNS},CPU of pdf [%]`, "10,10,10", "40,10,40"),
  );
  expect([code, medians[1]]).toEqual([0, expect.closeTo(190, -2)]);
});

/** Results of k6, from this second of the run on. */
function k6(fromS: number, ...stages: (readonly [seconds: number, rate: number])[]): string {
  const rates = stages.flatMap(([seconds, rate]) => Array<number>(seconds).fill(rate));
  const rows = rates.map((rate, i) =>
    `http_req_duration,${1_789_207_200 + fromS + i},200,get,200\n`.repeat(rate),
  );
  return `metric_name,timestamp,metric_value,name,status\n${rows.join("")}`;
}

test("a short load test is fitted wherever it lies in the run", async () => {
  expect((await fitted(shop(), k6(150, [30, 4], [30, 9]))).code).toBe(0);
});

test.each([
  [k6(0, [4, 2]), 2],
  [k6(0, [15, 8]), 2],
  [k6(0, [30, 8]), 3],
  [k6(0, [60, 4], [90, 9]), 3],
])("a load test that is too short is told which stages it needs %#", async (data, exit) => {
  const { code, stdout, stderr } = await fitted(shop(), data);
  expect([code, stdout + stderr]).toEqual([exit, expect.stringContaining("two minutes")]);
});

test("the chart shows a quiet period after the peak", async () => {
  await fitted(shop(), table(COLUMNS, "20,50", "5,50"));
  const page = readFileSync(join(folder, "fit.html"), "utf8");
  expect(page).toMatch(/>used for fitting/);
  expect(page).not.toMatch(/"[^"<]*NaN/);
});

test("A response that says it is partial is refused, and the scenario stays as it is", async () => {
  const values = [0, 60, 120, 180].map((second) => [Date.UTC(2026, 8, 12, 10, 0, second) / 1000, "5"]);
  const data = { resultType: "matrix", result: [{ metric: { handler: "get" }, values }] };
  const { code, stderr, written } = await fitted(shop(), JSON.stringify({ rate: { isPartial: true, data } }));
  expect([code, stderr, written]).toEqual([2, expect.stringContaining("isPartial"), shop()]);
});
