import { expect, test } from "vitest";
import { logOf, type Setup, tableOf, withData } from "./data-files.ts";

const T0 = 1789207200;
const get = (keys: string) => ({ types: { get: keys } });
const rowsOf = (counts: Record<string, number>) =>
  tableOf("time,name,count", 2, (i) =>
    Object.entries(counts)
      .map((row) => `10:0${i},${row}`)
      .join("\n"),
  );
const matrix = (...metrics: object[]) =>
  JSON.stringify({
    resultType: "matrix",
    result: metrics.map((metric) => ({
      metric,
      values: [
        [T0, "2"],
        [T0 + 60, "2"],
      ],
    })),
  });
const cloudWatch = (statistic: string) =>
  JSON.stringify({
    Label: "RequestCount",
    Datapoints: [0, 1].map((i) => ({ Timestamp: `2026-09-12T10:0${i}:00Z`, [statistic]: 1, Unit: "Count" })),
  });
const DATADOG = JSON.stringify({
  series: [
    {
      metric: "hits",
      unit: [{ name: "hit" }, { name: "second" }],
      pointlist: [
        [1000 * T0, 200],
        [1000 * (T0 + 60), 200],
      ],
    },
  ],
});
const ORDERS = "time,orders [/s],order-status [/s]\n10:00,50,1\n10:01,50,1\n";
const DAY = tableOf("time,get [/s]", 24, (hour) => `${hour}:00,${hour}`);
const HOURS = tableOf("time,get [/s]", 4, (i) => `2026-09-12 1${i}:00,${i === 0 ? 30 : 2}`);
const ZONED = get('zone: "+02:00"');

test.each<[rule: string, data: string, setup: Setup, requests: number[], doubts: number]>([
  ["a better row discards no others", logOf("/get/red-shoes", "/get", "/get/hat"), {}, [3], 0],
  [
    "a better row of a table discards no others",
    rowsOf({ "/get": 1, "/get/hat": 9, "get p99": 70 }),
    {},
    [10],
    0,
  ],
  [
    "a row goes to the name deepest in its path",
    logOf("/shops/a/menu/b", "/shops/a"),
    { types: { shops: "", menu: "" } },
    [1, 1],
    0,
  ],
  ["a static file does not name a request type", logOf("/static/get.css", "/a", "/b"), {}, [3], 0],
  [
    "a guess leaves written rows alone",
    logOf("POST /orders", "/orders", "/orders/7"),
    { types: { orders: "", buy: "rows: POST /orders" } },
    [2, 1],
    0,
  ],
  [
    "a type without a name in the log gets the rest",
    logOf("/a", "/b", "/c"),
    { types: { page: "", buy: "rows: /a" } },
    [2, 1],
    0,
  ],
  [
    "written rows may be shared",
    logOf("/get", "/get/a"),
    { types: { get: "", a1: "rows: /get", a2: "rows: /get" } },
    [2, 2, 2],
    0,
  ],
  [
    "a guess takes no rows of a longer name",
    logOf("/order-status"),
    { types: { order: "", "order-status": "" } },
    [0, 1],
    1,
  ],
  [
    "a guess takes no column of another type",
    ORDERS,
    { types: { order: "", "order-status": "" } },
    [3000, 60],
    1,
  ],
  [
    "a guess leaves a written column alone",
    ORDERS,
    { types: { order: "", poll: "column: order-status" } },
    [3000, 60],
    1,
  ],
  [
    "a written column may be shared",
    ORDERS,
    { types: { order: "column: order-status", "order-status": "" } },
    [60, 60],
    0,
  ],
  [
    "a guess takes no rows of another type",
    rowsOf({ payment: 60, browse: 6000 }),
    { types: { browse: "", pay: "" } },
    [6000, 60],
    1,
  ],
  ["totals are not added to their parts", rowsOf({ "/feed": 70, Aggregated: 70 }), {}, [70], 0],
  [
    "a rate in the cells is no running total",
    tableOf("time,Total", 6, (i) => `${10 * i},${10 * i + 10} req/s`),
    {},
    [2100],
    0,
  ],
  [
    "a written rate is no running total",
    tableOf("time,Total", 6, (i) => `${10 * i},${10 * i + 10}`),
    get("unit: /s"),
    [2100],
    0,
  ],
  ["a path may end in a slash", logOf("/orders/", "/orders/17/", "/a"), get("rows: /orders/"), [2], 0],
  [
    "series of zones are added",
    matrix({ handler: "get", zone: "a" }, { handler: "get", zone: "b" }),
    {},
    [240],
    0,
  ],
  ["series of instances are added", matrix({ instance: "a" }, { instance: "b" }), {}, [240], 0],
  ["Datadog's unit is read", DATADOG, {}, [12_000], 0],
  ["a unit that agrees with the export is no doubt", DATADOG, get("unit: /s"), [12_000], 0],
  ["a unit that contradicts the export is a doubt", DATADOG, get("unit: each"), [200], 1],
  ["an average of counts is a doubt", cloudWatch("Average"), get("unit: each"), [1], 1],
  ["a sum of counts is no doubt", cloudWatch("Sum"), get("unit: each"), [1], 0],
  ["a day's table serves an evening", DAY, { run: "from: 2026-09-12 20:00, to: 1min" }, [1200], 0],
  ["a day's table is a doubt across midnight", DAY, { run: "from: 2026-09-12 23:58, to: 3min" }, [2760], 1],
  ["a file's zone is a doubt if the run may be in UTC", HOURS, ZONED, [1800], 1],
  [
    "the run's zone removes that doubt",
    HOURS,
    { ...ZONED, run: "from: 2026-09-12 10:00, to: 1min, zone: UTC" },
    [120],
    0,
  ],
  [
    "a run is in UTC if only that fits the file",
    HOURS,
    { ...ZONED, run: "from: 2026-09-12 08:00, to: 1min" },
    [1800],
    0,
  ],
  [
    "the end of a period is no zone",
    tableOf("time,count", 4, (i) => `2026-09-12 10:0${i}-10:0${i + 1},600`),
    {},
    [600],
    0,
  ],
  [
    "a run may be on the last of some US dates",
    tableOf("time,get [/s]", 7, (i) => `09/${6 + i}/2026 10:00,${i}`),
    {},
    [360],
    0,
  ],
  [
    "a sole type that few paths name is a doubt",
    logOf(...Array<string>(20).fill("/a"), "/blog/get/2"),
    {},
    [1],
    1,
  ],
  [
    "written rows remove that doubt",
    logOf(...Array<string>(20).fill("/a"), "/get"),
    get("rows: /get"),
    [1],
    0,
  ],
  [
    "a total may stand in a last column of times",
    "get [/s],time\n5,10:00\n5,10:01\n10,Total\n",
    {},
    [300],
    0,
  ],
  [
    "a series of totals keeps its last row",
    tableOf("name,time,count", 3, (i) => `a,10:0${i},6\nTotal,10:0${i},60`),
    { run: "from: 2026-09-12 10:00, to: 3min" },
    [180],
    0,
  ],
  [
    "totals that begin late do not replace their parts",
    tableOf("time,name,count", 4, (i) => `10:0${i},a,60${i > 0 ? `\n10:0${i},Total,60` : ""}`),
    {},
    [60],
    0,
  ],
  [
    "a type whose rows of a table are all outside the run is a doubt",
    tableOf("time,name,count", 4, (i) => `10:0${i},a,60${i > 1 ? `\n10:0${i},b,60` : ""}`),
    { types: { get: "", buy: "rows: a" } },
    [0, 60],
    1,
  ],
  [
    "a rate as the unit of a cumulative column is a doubt",
    tableOf("time,cumulative", 7, (i) => `${10 * i},${100 * i}`),
    get("unit: /s"),
    [600],
    1,
  ],
  ["the gala's request types take no rows of another system", logOf("/get", "/get/send"), {}, [2], 0],
  ["minutes outside the run are a doubt", "min,get [/s]\n10,1\n11,5\n", {}, [0], 1],
  ["a column min counts minutes", "min,get [/s]\n0,1\n1,5\n", {}, [60], 0],
])("%s", (_, data, setup, requests, doubts) => {
  const read = withData(data, setup);
  expect([read.requests, read.doubts]).toEqual([requests, doubts]);
});

test("a further row of a log never lowers the traffic of a named request type", () => {
  const paths = ["/a-shops", "/a-menu", "/shops/a", "/shops/a/menu/b", "/menu", "/shops", "/other"];
  const counts = [2, 3, 4, 5, 6, 7].map((n) =>
    withData(logOf(...paths.slice(0, n)), { types: { shops: "", menu: "" } }).requests.join(),
  );
  expect(counts).toEqual(["1,1", "2,1", "2,2", "2,3", "3,3", "3,3"]);
});

test("a count between irregular gaps lasts one interval of its table", () => {
  const rows = [0, 1, 2, 3, 4, 9, 11, 30, 80, 81, 82].map((s) => `${s},${s === 30 ? 500 : 1}`);
  expect(withData(`time,count\n${rows.join("\n")}`).peaks).toEqual([500]);
});

test.each([1e6, 100])("`at` moves all selections of a file alike, in parts of %d bytes", (partBytes) => {
  const types = { browse: "rows: /a, at: 5s", pay: "rows: /b, at: 5s" };
  const { measured } = withData(logOf(...["/a", "/b"].flatMap((path) => Array<string>(20).fill(path))), {
    types,
    partBytes,
  });
  expect(measured.map(([first]) => first?.from)).toEqual([5000, 25_000]);
});

test("a file of nothing but comments is refused", () => {
  expect(() => withData("#Version: 1.0\n")).toThrow(/^s\.yaml:/);
});

const workOf = (data: string | Buffer, wait = "") => withData(data, { wait }).work;

test("a distribution skips gaps, and takes an encoding", () => {
  const right = workOf("5ms\n6ms\n");
  expect(workOf("latency_ms\nNaN\n5\n-\n6\n")).toEqual(right);
  expect(workOf(Buffer.from("\xe4 [ms]\n5\n6\n", "latin1"), "encoding: windows-1251, column: д")).toEqual(
    right,
  );
});

test("in a log of a code page, requests that took microseconds count", () => {
  const log = ["500µs", "6ms", "7ms"]
    .map((took) => `{"time":"2026-09-12T10:00:00Z","path":"/größe","status":200,"duration":"${took}"}\n`)
    .join("");
  expect(workOf(log)).toEqual(workOf("500us\n6ms\n7ms\n"));
  expect(workOf(Buffer.from(log, "latin1"))).toEqual(workOf(log));
});

test("rounding errors leave a histogram cumulative", () => {
  const histogram = (count: string) => workOf(`le [ms],count\n2,${count}\n900,1000\n`);
  expect(histogram("1000.0000000000001")).toEqual(histogram("1000"));
});

test.each([1e6, 100])(
  "failed requests are traffic, but no service times, in parts of %d bytes",
  (partBytes) => {
    const k6 = tableOf(
      "metric_name,timestamp,metric_value,error_code,name,status",
      20,
      (i) => `http_req_duration,${T0 + i},${i < 10 ? "1,1429,a,429" : "99,,b,200"}`,
    );
    const [quick, slow] = ["1ms\n", "99ms\n"].map((line) => workOf(line.repeat(10)));
    expect(withData(k6, { partBytes }).requests).toEqual([20]);
    expect(withData(k6, { wait: "", partBytes })).toMatchObject({ work: slow, doubts: 0 });
    expect(withData(k6, { wait: "rows: 429", partBytes })).toMatchObject({ work: quick, doubts: 0 });
    expect(withData(k6, { wait: "rows: a", partBytes })).toMatchObject({ work: quick, doubts: 1 });
  },
);

test("a table with irregular times is refused with the key that reads each row as a request", () => {
  const sizes = (secondOf: (i: number) => number) =>
    tableOf("time,bytes_in,bytes_out", 7, (i) => `${T0 + secondOf(i)},400,900`);
  const irregular = sizes((i) => i * i);
  expect(() => withData(irregular)).toThrow("unit: row");
  expect(withData(irregular, get("unit: row")).requests).toEqual([7]);
  expect(() => withData(sizes((i) => 5 * i))).toThrow(/^(?!.*unit: row)/);
});
