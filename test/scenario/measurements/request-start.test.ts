import { expect, test } from "vitest";
import { readTimed, type TableOptions } from "../../../src/scenario/measurements/timed-table.ts";

const START = Date.UTC(2026, 8, 12, 10);
const CLOCK = { originMs: START, lengthMs: 3_600_000, aheadMs: 0 };

/** Start times of the requests in a text [s from the start], and the notes on them. */
function read(text: string, options: TableOptions = {}) {
  const table = readTimed(text, "t.log", CLOCK, options);
  if (!("atMs" in table)) throw new Error(JSON.stringify(table));
  return { atS: table.atMs.map((ms) => ms / 1000), notes: table.notes ?? [] };
}

const iso = (second: number) => new Date(START + 1000 * second).toISOString();
const clf = (second: number) => `12/Sep/2026:${iso(second).slice(11, 19)} +0000`;
const GET = '"GET /browse HTTP/1.1"';
const W3C = `#Fields: date time x-edge-location cs-method cs-uri-stem sc-status time-taken\n`;
const common = (second: number, more: string) => `10.0.0.1 - - [${clf(second)}] ${GET} 200 5 "-" "-"${more}`;

// A request that began after 10 s and took 20 s.
test.each([
  ["nginx", common(30, " request_time=20.000 upstream_response_time=19.990")],
  ["nginx' Ingress", common(30, " 425 20.000 [default-shop-80] [] 10.0.0.1:80 612 19.990 200 0a1b")],
  [
    "nginx, JSON",
    `{"time_iso8601": "${iso(30)}", "request": "GET /browse HTTP/1.1", "request_time": "20.000"}`,
  ],
  [
    "Caddy",
    `{"ts": ${START / 1000 + 30}, "msg": "handled request", "request": {"method": "GET", "uri": "/browse"}, "duration": 20.0001, "status": 200}`,
  ],
  ["CloudFront", `${W3C}2026-09-12\t10:00:30\tFRA2\tGET\t/browse\t200\t20.000`],
  [
    "AWS' application balancer, in its first format",
    `https ${iso(30)} app/shop/01 192.0.2.7:2817 10.0.0.1:80 0.000 20.000 0.000 200 200 34 366 ${GET} "-" - - arn:aws:x`,
  ],
  [
    "AWS' application balancer after a failed request",
    `https ${iso(30)} app/shop/01 192.0.2.7:2817 10.0.0.1:80 -1 -1 -1 504 - 34 366 ${GET} "-" - - arn:aws:x "-" "-" "-" 0 ${iso(10)} "forward" "-" "-"`,
  ],
  [
    "AWS' classic balancer",
    `${iso(10)} shop 192.0.2.7:2817 10.0.0.1:80 0.000073 19.99 0.000057 200 200 0 29 ${GET} "curl/7.38.0" - -`,
  ],
  [
    "HAProxy",
    `Sep 12 10:00:00 lb haproxy[42]: 192.0.2.7:1 [${clf(10).replace(" +0000", ".000")}] a b/c 0/0/0/9/20000 200 4 - - ---- ${GET}`,
  ],
  ["Envoy", `[${iso(10)}] ${GET} 200 - 154 0 20000 11 "10.0.35.28" "curl" "cc21" "shop" "10.0.2.1:80"`],
  ["Traefik", common(10, ' 17 "shop@docker" "http://10.0.0.2:80" 20000ms')],
  ["Gin", `[GIN] 2026/09/12 - 10:00:30 | 200 |  20.0001s |  10.0.0.1 | GET      "/browse"`],
  ["morgan", `${iso(30)} GET /browse 200 20000.000 ms - 123`],
  ["LTSV", `time:${clf(30)}\thost:10.0.0.1\treq:GET /browse HTTP/1.1\tstatus:200\treqtime:20.000`],
  [
    "Rails",
    `I, [${iso(10)} #9]  INFO -- : [a0] Started GET "/browse" for 10.0.0.1 at 2026-09-12 10:00:10 +0000`,
  ],
  ["JMeter", `timeStamp,elapsed,label,responseCode,success\n${START + 10_000},20000,browse,200,true`],
  ["k6", `metric_name,timestamp,metric_value,url\nhttp_req_duration,${START / 1000 + 30},20000,/browse`],
  [
    "ghz",
    `{"options": {"call": "shop.Browse"}, "details": [{"timestamp": "2026-09-12T12:00:30.5+02:00", "latency": 20500000000, "status": "OK"}]}`,
  ],
  [
    "ab -g",
    `starttime\tseconds\tctime\tdtime\tttime\twait\nSat Sep 12 10:00:10 2026\t${START / 1000 + 10}\t1\t2\t20000\t9`,
  ],
])("a request counts when it began, also if %s saves its end", (_, text) => {
  const { atS, notes } = read(`${text}\n`);
  expect(atS).toEqual([expect.closeTo(10, 2)]);
  expect(notes.filter((note) => !note.includes("got no response"))).toEqual([]);
});

test("a note says what was assumed of a line that nginx or Apache may have written, and `covers` changes it", () => {
  const nginx = common(30, " 20.000");
  expect(read(nginx)).toEqual({ atS: [10], notes: [expect.stringContaining('set "covers" to after')] });
  expect(read(nginx, { covers: "after" })).toEqual({ atS: [30], notes: [] });
  const apache = common(30, " 20000000");
  expect(read(apache)).toEqual({ atS: [30], notes: [expect.stringContaining('set "covers" to before')] });
  expect(read(apache, { covers: "before", tookUnit: "us" })).toEqual({ atS: [10], notes: [] });
  expect(read(common(30, ""))).toEqual({ atS: [30], notes: [expect.stringContaining("add $request_time")] });
});

test("a request that took less than half a second stays in the second that was logged", () => {
  const text = [0.1, 0.4, 0.6, 1.4].map((took) => common(30, ` request_time=${took.toFixed(3)}`)).join("\n");
  expect(read(text).atS).toEqual([29, 29, 30, 30]);
});

test("a duration with a decimal comma, or without a number, does not break the time", () => {
  const k6 = (took: string) =>
    `metric_name;timestamp;metric_value;url\nhttp_req_duration;${START / 1000 + 30};${took};/browse\n`;
  expect(read(k6("20000,5")).atS).toEqual([10]);
  expect(read(k6("NaN")).atS).toEqual([30]);
});
