import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { metricsOf } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { askedSchema } from "../../../../src/result/ask/asked.ts";
import { errorShare, judged, rulesFor } from "./judged.ts";

/** A small shop: its provider is slow for a minute, from 20:02 on. */
const SHOP = readFileSync(new URL("../../../system/small-shop.yaml", import.meta.url), "utf8");

const shareOf = (name: string, code: string) =>
  `sum(rate(${name}{${code}=~"5..",region=~"eu-.*"}[2m])) / sum(rate(${name}{region=~"eu-.*"}[2m])) > 0.02`;

const OWN = metricsOf(
  {
    checkout_calls_total: { is: "requests", code: "result_code" },
    checkout_threads: {
      is: "level",
      family: "services",
      metric: "threadsUtilisation",
      times: "servers*threads",
    },
  },
  () => "metrics.yml",
);

const ALERTS = {
  // Over 5 % of a minute, for a minute. The newest sample at 20:02:15 is 5 s old: 676 of 12,570 attempts have failed by then. So the alert is
  // pending, and fires at 20:03:15.
  Soon: { expr: `${errorShare("1m")} > 0.05`, for: "1m" },
  // Of the attempts of 5 minutes, 1 % have failed at 20:02:15, and 6 % at 20:02:30.
  Usual: { expr: `${errorShare("5m")} > 0.05`, for: "5m" },
  // 1.44 % of an hour are 11,405 attempts. By 20:02:55, 10,397 have failed, and by 20:03:00, 12,128.
  Budget: { expr: `${errorShare("1h")} > 14.4 * 0.001` },
  Without: {
    expr: 'rate(nginx_http_requests_total{status=~"5.."}[5m]) / rate(nginx_http_requests_total[5m]) > 0.05',
  },
  // A recording rule is evaluated before the alert.
  Recorded: { expr: "errors:share1h > 14.4 * 0.001" },
  Evening: { expr: `${errorShare("1h")} > 0.01 and on () hour() > 18` },
  Disk: { expr: "node_filesystem_avail_bytes < 1" },
  CallsFail: { expr: shareOf("checkout_calls_total", "result_code"), for: "2m" },
  NoThreadLeft: { expr: "checkout_threads > 95", for: "30s" },
  TooMuch: { expr: "checkout_threads > 101" },
  ServiceFails: { expr: shareOf("http_server_requests_seconds_count", "status") },
  ServiceIsSlow: {
    expr: "sum(rate(http_server_requests_seconds_sum[1m])) / sum(rate(http_server_requests_seconds_count[1m])) > 2",
  },
  ...Object.fromEntries(
    [0.19, 0.1925, 0.195, 0.1975, 0.2].map((limit) => [
      `Over ${limit}`,
      { expr: `${errorShare("5m")} > ${limit}` },
    ]),
  ),
};

let answer: Awaited<ReturnType<typeof judged>>;
beforeAll(async () => {
  answer = await judged(SHOP, rulesFor(ALERTS, { "errors:share1h": errorShare("1h") }), { own: OWN });
});

test("Alerts fire when Prometheus would fire them: three answers checked by hand", () => {
  const { by, tone } = answer;
  expect(by.Soon).toMatchObject({
    verdict: "fires",
    firesAfterMs: [75_000, 85_000],
    wouldFireAfterMs: null,
  });
  expect(by.Usual).toMatchObject({ verdict: "fires", firesAfterMs: [330_000, 340_000] });
  expect(by.Budget).toMatchObject({ verdict: "fires", firesAfterMs: [65_000, 75_000] });
  expect(by.Recorded?.firesAfterMs).toEqual(by.Budget?.firesAfterMs);
  expect(tone).toBe("warn");
});

test("A false alarm and an alert that the simulation cannot know are named", () => {
  const { by, sentences, answer: alerts } = answer;
  // Each status is divided by itself, so the share is always 100 %.
  expect(by.Without?.verdict).toBe("falseAlarm");
  expect(by.Disk).toMatchObject({ verdict: "unknown", why: "reads node_filesystem_avail_bytes" });
  expect(by.Evening).toMatchObject({ verdict: "unknown", why: "depends on the date or the time of day" });
  expect(sentences.join(" ")).toMatch(/false alarms.*Without.*Not judged: 1 of 17.*node_filesystem/);
  expect(sentences.length).toBeLessThanOrEqual(10);
  expect(askedSchema.shape.alerts.parse(alerts)).toEqual(alerts);
});

test("A team's own metrics, a service's threads and its own count of requests are simulated, too", () => {
  const { by } = answer;
  expect(by.CallsFail).toMatchObject({ firesAfterMs: [135_000, 145_000], conditions: ['region=~"eu-.*"'] });
  // The shop has 4 servers with 25 threads each.
  expect(by.NoThreadLeft).toMatchObject({ verdict: "fires", firesAfterMs: [45_000, 55_000] });
  expect(by.TooMuch).toMatchObject({ verdict: "never", wouldFireAfterMs: null });
  // The service never counts the requests that it rejects, and answers the others at last.
  expect(by.ServiceFails?.verdict).toBe("never");
  expect(by.ServiceIsSlow?.verdict).toBe("fires");
});

test("Near a threshold, the answer says that only some runs fire", () => {
  const near = Object.values(answer.by).filter(({ name }) => name.startsWith("Over"));
  expect(near.map(({ verdict }) => verdict)).toContain("edge");
  expect(answer.sentences.join(" ")).toContain("These alerts fire in some runs only");
});
