import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readMeasurement } from "../../../src/cli/measured/read-measured.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-log-latencies-"));
afterAll(() => rmSync(folder, { recursive: true }));

const START = Date.UTC(2026, 8, 12, 10);
const NIGHT = {
  start: "2026-09-12T10:00:00",
  fromMs: 0,
  toMs: 180_000,
  zone: "UTC",
  steps: ["browse"],
};

type Line = (iso: string, clf: string, i: number) => string;

/** Latencies in a log of two requests a second, as --measured reads them. */
async function read(line: Line, { head = "", said = [] }: { head?: string; said?: string[] } = {}) {
  const lines = Array.from({ length: 360 }, (_, i) => {
    const iso = new Date(START + 500 * i).toISOString();
    return line(iso, `12/Sep/2026:${iso.slice(11, 19)} +0000`, i);
  });
  const file = join(folder, "access.log");
  writeFileSync(file, `${head}${lines.join("\n")}\n`);
  const { columns, notes } = await readMeasurement(file, { "measured-as": said }, NIGHT);
  const latency = columns.find(({ name }) => name.endsWith("p50"));
  const values = new Set(latency?.readings.map(({ value }) => Number(value.toFixed(6))));
  return {
    name: latency?.name,
    unit: latency?.unit,
    values: [...values],
    asked: notes.filter((note) => note.includes("--measured-as 'took")),
  };
}

const json = (fields: object) => JSON.stringify(fields);
const GET = '"GET /browse?id=7 HTTP/1.1"';
const combined = (clf: string, more = "") =>
  `10.0.0.1 - - [${clf}] ${GET} 200 512 "-" "Mozilla/5.0 Gecko 115"${more}`;
const IIS =
  "#Software: Microsoft Internet Information Services 10.0\n#Fields: date time cs-method cs-uri-stem sc-status sc-win32-status time-taken\n";
const CLOUDFRONT =
  "#Version: 1.0\n#Fields: date time x-edge-location cs-method cs-uri-stem sc-status time-taken time-to-first-byte\n";
const w3c = (iso: string) => `${iso.slice(0, 10)} ${iso.slice(11, 19)}`;

test.each<[string, Line, head?: string]>([
  [
    "nginx, JSON",
    (iso) =>
      json({
        time: iso,
        request: "GET /browse HTTP/1.1",
        status: 200,
        upstream_response_time: "0.011",
        request_time: 0.034,
      }),
  ],
  [
    "nginx, JSON of texts",
    (iso) => json({ time: iso, request: "GET /browse HTTP/1.1", status: "200", request_time: "0.034" }),
  ],
  ["nginx, named", (_, clf) => combined(clf, ' rt=0.034 uct="0.000" uht="0.011" urt="0.011"')],
  ["nginx, named in full", (_, clf) => combined(clf, " request_time=0.034 upstream_response_time=0.011")],
  [
    "nginx's Ingress",
    (_, clf) => combined(clf, " 425 0.034 [default-shop-80] [] 10.0.0.1:8080 612 0.011 200 0a1b"),
  ],
  [
    "Caddy",
    (iso) =>
      json({
        level: "info",
        ts: Date.parse(iso) / 1000,
        logger: "http.log.access",
        msg: "handled request",
        request: { method: "GET", uri: "/browse", headers: { "Duration-Ms": ["5"] } },
        bytes_read: 0,
        duration: 0.034,
        size: 9,
        status: 200,
      }),
  ],
  ["Traefik", (_, clf) => `${combined(clf)} 17 "shop@docker" "http://10.0.0.2:80" 34ms`],
  [
    "Traefik, JSON",
    (iso) =>
      json({
        DownstreamStatus: 200,
        Duration: 34_000_000,
        OriginDuration: 11_000_000,
        Overhead: 9,
        RequestMethod: "GET",
        RequestPath: "/browse",
        StartUTC: iso,
        time: iso,
      }),
  ],
  [
    "AWS' application balancer",
    (iso) =>
      `h2 ${iso} app/shop/01 192.0.2.7:2817 10.0.0.1:80 0.001 0.031 0.002 200 200 34 366 "GET https://shop.example:443/browse HTTP/2.0" "-" - - arn:aws:x "-" "-" "-" 0 ${iso} "forward" "-" "-"`,
  ],
  [
    "AWS' classic balancer",
    (iso) =>
      `${iso} shop 192.0.2.7:2817 10.0.0.1:80 0.000073 0.033870 0.000057 200 200 0 29 "GET http://shop.example:80/browse HTTP/1.1" "curl/7.38.0" - -`,
  ],
  [
    "HAProxy",
    (_, clf) =>
      `Sep 12 10:00:00 lb haproxy[42]: 192.0.2.7:53209 [${clf.replace(" +0000", ".123")}] shop_in shop/web1 1/0/2/11/34 200 443 - - ---- 1/1/0/0/0 0/0 ${GET}`,
  ],
  [
    "Envoy",
    (iso) => `[${iso}] ${GET} 200 - 154 0 34 11 "10.0.35.28" "curl" "cc21" "shop" "tcp://10.0.2.1:80"`,
  ],
  [
    "Istio",
    (iso) =>
      `[${iso}] ${GET} 200 - via_upstream - "-" 0 135 34 11 "-" "curl/7.73.0" "8496" "shop:8000" "127.0.0.1:80" inbound|8000|| 127.0.0.1:1 10.44.1.27:80 10.44.1.23:1 - default`,
  ],
  [
    "Istio, JSON",
    (iso) =>
      json({
        start_time: iso,
        method: "GET",
        path: "/browse",
        response_code: 200,
        response_flags: "-",
        duration: 34,
        bytes_sent: 9,
      }),
  ],
  [
    "Google's balancer",
    (iso) =>
      json({
        httpRequest: {
          requestMethod: "GET",
          requestUrl: "https://shop.example/browse",
          status: 200,
          latency: "0.034s",
        },
        timestamp: iso,
      }),
  ],
  ["IIS", (iso) => `${w3c(iso)} GET /browse 200 0 34`, IIS],
  [
    "CloudFront",
    (iso) => `${w3c(iso).replace(" ", "\t")}\tFRA2\tGET\t/browse\t200\t0.034\t0.011`,
    CLOUDFRONT,
  ],
  [
    "a name with its unit",
    (iso) =>
      json({ time: iso, method: "GET", path: "/browse", status: 200, db_time_ms: 11, response_time_ms: 34 }),
  ],
  ["a number with its unit", (_, clf) => combined(clf, " 34.000 ms")],
])("a log says how long requests took at the servers: %s", async (_, line, head = "") => {
  expect(await read(line, { head })).toEqual({
    name: "browse service p50",
    unit: "ms",
    values: [34],
    asked: [],
  });
});

test.each<[string, Line, example: string, unit: string]>([
  ["at the end of nginx' lines", (_, clf) => combined(clf, " 0.034"), "0.034", "s"],
  [
    "before that of the server behind it",
    (_, clf, i) => combined(clf, ` 425 0.034 ${i % 2 ? "0.031" : "-"}`),
    "0.034",
    "s",
  ],
  ["in quotes", (_, clf) => combined(clf, ' "0.034"'), "0.034", "s"],
  ["behind the size", (_, clf) => combined(clf).replace("200 512", "200 512 34000"), "34000", "us"],
  ["at the end of Apache's lines", (_, clf) => combined(clf, " 34000"), "34000", "us"],
  [
    "in a field whose name has no unit",
    (iso) => json({ time: iso, method: "GET", path: "/browse", status: 200, duration: 34 }),
    "34",
    "ms",
  ],
])(
  "a number without a unit is asked about, and read once its unit is named: %s",
  async (_, line, example, unit) => {
    const { values, asked } = await read(line);
    expect(values).toEqual([]);
    expect(asked).toEqual([
      expect.stringContaining(`numbers such as ${example} are latencies, add their unit`),
    ]);
    expect(await read(line, { said: [`took [${unit}]`] })).toMatchObject({
      name: "browse service p50",
      values: [34],
      asked: [],
    });
  },
);

test("whole numbers and zeros among nginx' seconds are read as seconds; other numbers without a unit are ambiguous", async () => {
  const figureOf =
    (...took: number[]): Line =>
    (iso, _, i) =>
      json({ time: iso, request: "GET /browse HTTP/1.1", status: 200, request_time: took[i % took.length] });
  // Few are a whole second.
  const seconds = Array.from({ length: 180 }, (_, i) => (i === 7 ? 1 : i % 3 === 0 ? 0 : 0.034));
  expect(await read(figureOf(...seconds))).toMatchObject({ values: [34], asked: [] });
  for (const took of [
    [0, 0, 35],
    [0, 0, 0.5, 35],
  ]) {
    const { values, asked } = await read(figureOf(...took));
    expect(values).toEqual([]);
    expect(asked).toEqual([expect.stringContaining("such as 35 are latencies")]);
  }
  expect(await read(figureOf(0, 35, 35), { said: ["took [ms]"] })).toMatchObject({ values: [35], asked: [] });
});

test("sizes, ports and browsers are no times", async () => {
  const lines: Line[] = [
    (_, clf) => `10.0.0.1 - - [${clf}] ${GET} 200 512`,
    (_, clf) => combined(clf),
    (_, clf) => combined(clf, ' "203.0.113.7"'),
    (iso) => json({ time: iso, method: "GET", path: "/browse", status: 200, size: 34, port: 80 }),
  ];
  for (const line of lines) expect(await read(line)).toMatchObject({ values: [], asked: [] });
});

test("latencies cover answered requests only, as in a simulation, so that rejected requests do not shorten them", async () => {
  const line: Line = (iso, _, i) =>
    json({
      time: iso,
      method: "GET",
      path: "/browse",
      ...(i % 4 === 0 ? { status: 200, took_ms: 34 } : { status: 503, took_ms: 0 }),
    });
  expect(await read(line)).toMatchObject({ values: [34] });
});

test.each<[string, string, Line]>([
  [
    "oha",
    "request-start,DNS,DNS+dialup,Response-delay,request-duration,bytes,status\n",
    (_, __, i) => `${0.5 * i},0.001,0.002,0.011,${i % 4 === 0 ? "0.034,9,200" : "0.001,9,503"}`,
  ],
  [
    "ghz",
    '{"date": "2026-09-12T10:03:00Z", "options": {"call": "shop.Shop.Browse"}, "statusCodeDistribution": {"OK": 90}, "details": [',
    (iso, _, i) => {
      const [latency, status] = i % 4 === 0 ? [34_000_000, "OK"] : [1_000_000, "Unavailable"];
      return `${json({ timestamp: iso, latency, error: "", status })}${i === 359 ? "]}" : ","}`;
    },
  ],
])(
  "the requests of a load test by %s are read, with latencies of answers at the device",
  async (by, head, line) => {
    const name = by === "ghz" ? "browse p50" : "p50";
    expect(await read(line, { head })).toEqual({ name, unit: "ms", values: [34], asked: [] });
  },
);

test("Requests whose callers gave up, or that were refused, are errors.", async () => {
  const statuses = [200, 200, 200, 499, 460, 429, 503, 404];
  const lines = Array.from({ length: 360 }, (_, i) => {
    const time = new Date(START + 500 * i).toISOString();
    return json({ time, method: "GET", path: "/browse", status: statuses[i % statuses.length] });
  });
  const file = join(folder, "statuses.log");
  writeFileSync(file, `${lines.join("\n")}\n`);
  const { columns } = await readMeasurement(file, {}, NIGHT);
  const errors = columns.find(({ name }) => /error|failed/.test(name));
  expect(errors?.readings.map(({ value }) => Math.round(100 * value))).toEqual([50, 50, 50]);
});
