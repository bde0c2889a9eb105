import { beforeAll, expect, test } from "vitest";
import { candidatesOf } from "../../../../src/analysis/ask/alerts/candidates.ts";
import type { Labels } from "../../../../src/analysis/ask/alerts/labels.ts";
import { Metrics } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { readRules } from "../../../../src/analysis/ask/alerts/rules.ts";
import type { Result } from "../../../../src/result/result.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

/** Two routes, twelve partitions, and a service with one slow server. */
const SYSTEM = `
version: 1
name: a shop with mails
defaults: neutral
run: {to: 20s}
traffic:
  browse: {background: [{from: 0s, to: 20s, rate: 5/s}]}
  buy: {background: [{from: 0s, to: 20s, rate: 5/s}]}
requests: {browse: {does: [call: shop]}, buy: {does: [call: shop, call: farm, publish: mails]}}
services:
  shop: {servers: 2, threads: 20, does: [call: stock]}
  stock: {servers: 2, threads: 20, does: [wait: 10ms]}
  farm: {servers: 60, threads: 20, does: [wait: 10ms]}
queues: {mails: {partitions: 12, consumers: 12, serviceTime: 10ms}}
faults: [{kind: grayService, service: stock, servers: 1, delay: 500ms, at: 1s, for: 19s}]
`;
const REQUESTS = "sum(rate(http_requests_total[1m]))";
const RECORDINGS = [
  { record: "slo", expr: REQUESTS, labels: { slo: "checkout" } },
  { record: "slo", expr: "wifi_ratio", labels: { slo: "wifi" } },
  { record: "loop", expr: "loop" },
];

let result: Result;
beforeAll(async () => {
  result = await run(scenarioOf(SYSTEM), { attemptLimitsMs: [1000] });
});

function reasonOf(
  expr: string,
  { rule, group, saved, of = result }: { rule?: object; group?: object; saved?: Labels[]; of?: Result } = {},
) {
  const groups = [{ rules: RECORDINGS }, { ...group, rules: [{ alert: "A", expr, ...rule }] }];
  const rules = readRules([{ file: "rules.yml", text: JSON.stringify({ groups }) }]);
  return candidatesOf({ rules, metrics: new Metrics(), saved, everyS: [15] }, of)[0]?.reason;
}

test.for([
  ['sum(rate(http_requests_total{handler="/buy"}[1m]))', "handler"],
  ['sum(rate(http_requests_total{handler!="/browse"}[1m]))', "handler"],
  ["sum by (uri) (rate(http_server_requests_seconds_count[1m]))", "uri"],
  ['rate(http_server_requests_seconds_count{job="shop"}[1m])', "uri"],
  ['sum by (pod) (rate(http_server_requests_seconds_count{job="farm"}[1m]))', "pod"],
  ['sum by (pod) (rate(istio_requests_total{reporter="source"}[1m]))', "pod"],
  ["sum by (server) (rate(haproxy_server_http_responses_total[1m]))", "server"],
  ['tomcat_threads_busy_threads{job="stock"}', "instance"],
  ["max(kafka_consumergroup_lag)", "partition"],
  ['sum(kafka_consumergroup_lag{partition="3"})', "partition"],
  ["sum by (zebra) (rate(http_requests_total[1m]))", "zebra"],
  ['slo{slo="checkout",zebra="1"}', "zebra"],
  [
    'sum(rate(http_requests_total{env="canary"}[1m])) / sum(rate(http_requests_total{env="prod"}[1m]))',
    "env",
  ],
] as const)("A rule that needs series which the simulation joins is not judged: %s", ([expr, what]) => {
  expect(reasonOf(expr)).toEqual({ kind: "label", what });
});

test.for([
  'sum by (namespace) (100 * rate(http_requests_total{env="prod"}[1m]))',
  'sum by (pod) (rate(http_server_requests_seconds_count{job="shop",uri!~"/actuator.*"}[1m]))',
  "sum by (consumergroup, topic) (kafka_consumergroup_lag)",
  'max by (slo) (slo{slo!~"wi.*"})',
])("A rule with known labels is judged: %s", (expr) => {
  expect(reasonOf(expr)).toBeUndefined();
});

test("Any label is known if the saved series have a single value for it", () => {
  const withValues = (...values: string[]) =>
    reasonOf('sum(rate(http_requests_total{zebra="a"}[1m]))', {
      saved: values.map((zebra) => ({ __name__: "http_requests_total", zebra })),
    });
  expect([withValues("a"), withValues("a", "b")]).toEqual([undefined, { kind: "label", what: "zebra" }]);
});

test("An unknown key of a rule or its group is a reason not to judge it", () => {
  expect(reasonOf(REQUESTS, { rule: { fr: "5m" } })).toEqual({ kind: "key", what: "fr" });
  expect(reasonOf(REQUESTS, { group: { limit: 1 } })).toEqual({ kind: "key", what: "limit" });
  expect(reasonOf(REQUESTS, { rule: { annotations: {} }, group: { limit: 0 } })).toBeUndefined();
});

test("A recorded series is known only if all rules that record it are", () => {
  expect(reasonOf("slo")).toEqual({ kind: "metric", what: "wifi_ratio" });
  expect(['slo{slo="other"}', "loop"].map((expr) => reasonOf(expr)?.kind)).toEqual(["metric", "metric"]);
});

test("A rule that promtool cannot replay is not judged", () => {
  const ofRange = 'sum_over_time(slo{slo="checkout"}[5m])';
  expect(reasonOf(ofRange, { group: { interval: "1m" } })?.kind).toBe("timing");
  expect(reasonOf(ofRange, { group: { query_offset: "1m" } })?.kind).toBe("timing");
  expect(reasonOf("sum(rate(http_requests_total[1m] offset 1w))")?.kind).toBe("past");
});

test("The gateway's only backend does not stand in for another service of the scenario", async () => {
  const of = await run(scenarioOf(SYSTEM.replace("call: farm, ", "")), { attemptLimitsMs: [1000] });
  const kinds = ['="stock"', '!="shop"', '="shop"', '="storefront"'].map(
    (is) =>
      reasonOf(`sum(rate(envoy_cluster_upstream_rq_timeout{envoy_cluster_name${is}}[1m]))`, { of })?.kind,
  );
  expect(kinds).toEqual(["label", "label", undefined, undefined]);
});
