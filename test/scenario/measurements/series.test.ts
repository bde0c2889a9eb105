import { expect, test } from "vitest";
import { combineSeries } from "../../../src/scenario/measurements/spans.ts";
import { readTraffic } from "./read-traffic.ts";

const START = 1_789_207_200;
/** An answer of Prometheus with one value for each of five minutes. */
const answer = (...series: readonly (readonly [metric: object, value: number | readonly number[]])[]) =>
  JSON.stringify({
    status: "success",
    data: {
      resultType: "matrix",
      result: series.map(([metric, value]) => ({
        metric,
        values: [1, 2, 3, 4, 5].map((i) => [
          START + 60 * i,
          String(typeof value === "number" ? value : value[i - 1]),
        ]),
      })),
    },
  });

test("rates of several servers are added up, and those that several Prometheus servers saved count once", () => {
  const browse = { handler: "browse" };
  const pods = answer([{ ...browse, pod: "web-1" }, 25], [{ ...browse, pod: "web-2" }, 25]);
  expect(readTraffic(pods)).toMatchObject({
    requests: 15_000,
    peakRps: 50,
    notes: expect.arrayContaining([expect.stringMatching(/sum of 2 series/)]),
  });
  const replicas = ["a", "b"].flatMap((prometheus_replica) =>
    ["web-1", "web-2"].map((pod) => [{ ...browse, pod, prometheus_replica }, 25] as const),
  );
  expect(readTraffic(answer(...replicas))).toMatchObject({ requests: 15_000, peakRps: 50 });
  const single = [{ ...browse, replica: "a" }, 50] as const;
  expect(
    readTraffic(answer(single, [{ ...browse, replica: "b" }, 50], [{ handler: "order", replica: "a" }, 5])),
  ).toMatchObject({
    requests: 15_000,
    notes: expect.arrayContaining([expect.stringMatching(/several Prometheus servers/)]),
  });
});

test("two jobs count once if they scrape the same address, and add up otherwise", () => {
  const peakOf = (...instances: string[]) =>
    readTraffic(
      answer(
        ...instances.map((instance, i) => [{ handler: "browse", job: `job${i}`, instance }, 50] as const),
      ),
    ).peakRps;
  expect([peakOf("web:80", "web:80"), peakOf("web:80", "web:81")]).toEqual([50, 100]);
});

test("rows of several servers are added up, but not rows of several figures or the same row twice", () => {
  const rows = (labels: readonly string[]) =>
    [0, 60, 120, 180, 240].flatMap((s) => labels.map((label) => `requests,"${label}",${START + s},3000\n`));
  const table = (head: string, labels: readonly string[]) =>
    `name,${head},time,value\n${rows(labels).join("")}`;
  const hosts = ["handler=browse,host=a", "handler=browse,host=b"];
  expect(readTraffic(table("tags", hosts), ", unit: each")).toMatchObject({ requests: 30_000, peakRps: 100 });
  expect(readTraffic(table("stat", ["browse mean", "browse max"]), ", unit: each").notes[0]).toMatch(
    /given twice/,
  );
  expect(readTraffic(table("tags", ["browse", "browse"]), ", unit: each").notes[0]).toMatch(/given twice/);
});

test("a value lasts until the next value of its own series, even if other series have rows in between", () => {
  // Two panels that Grafana joined: their minutes begin a second apart.
  const joined = [0, 1, 2, 3, 4].flatMap((i) => [`${START + 60 * i},6000,\n`, `${START + 60 * i + 1},,60\n`]);
  expect(readTraffic(`time,browse,order\n${joined.join("")}`, ", unit: each")).toMatchObject({
    requests: 30_000,
    peakRps: 100,
    notes: [],
  });
  const periods = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map(
    (i) => `${START + 60 * i},600,${i % 5 === 0 ? 3000 : ""}\n`,
  );
  expect(readTraffic(`time,order,browse\n${periods.join("")}`, ", unit: each")).toMatchObject({
    requests: 3000,
    peakRps: 10,
  });
});

test("series are combined at each time, with those that have a value there", () => {
  const a = [
    { from: 0, to: 10, value: 1 },
    { from: 10, to: 20, value: 2 },
  ];
  const b = [{ from: 5, to: 15, value: 10 }];
  const sums = combineSeries([a, b] as never, (values) => values.reduce((sum, value) => sum + value, 0));
  expect(sums.map(({ from, to, value }) => [from, to, value])).toEqual([
    [0, 5, 1],
    [5, 10, 11],
    [10, 15, 12],
    [15, 20, 2],
  ]);
});

test("a word that is spelled differently in one row belongs to the same series", () => {
  const row = (second: number, handler: string, host: string) => `${START + second},${handler},${host},600\n`;
  const rows = [0, 60, 120].flatMap((s) => ["a", "b"].map((host) => row(s, "browse", host)));
  const table = (changed: string) => `time,handler,host,count\n${changed}${rows.slice(1).join("")}`;
  for (const handler of ["browse", "Browse", "browse.", "ｂrowse"])
    expect(readTraffic(table(row(0, handler, "a"))), handler).toMatchObject({ requests: 3600, peakRps: 20 });
  // A server that was added has a single row.
  expect(readTraffic(table(rows[0] ?? "") + row(120, "browse", "c"))).toMatchObject({
    requests: 4200,
    peakRps: 30,
  });
});

test("the names of columns alone are no traffic", () => {
  expect(readTraffic("timeStamp,elapsed,label,responseCode,responseMessage,success\n").notes).toEqual([
    expect.stringContaining("there is no value in it"),
  ]);
});

test("a raw series of Grafana is a counter, and one without a name is not", () => {
  const rows = (figureOf: (i: number) => number) =>
    [0, 1, 2, 3, 4, 5].map((i) => `${START + 60 * i},${figureOf(i)}\n`).join("");
  const table = (name: string) => `Time,"${name}{handler=""browse""}"\n${rows((i) => 7000 + 600 * i)}`;
  expect(readTraffic(table("nginx_ingress_controller_requests"))).toMatchObject({
    peakRps: 10,
  });
  expect(readTraffic(table(""), ", unit: /s")).toMatchObject({ peakRps: 9400 });
});
