import { beforeAll, expect, test } from "vitest";
import { judged } from "./judged.ts";

/** For 5 minutes, the provider is slow, half of its calls fail, and no mails are sent. */
const SHOP = `
version: 1
name: payments fail
defaults: neutral
run: {to: 7min}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 7min, rate: 10/s}]}}
requests: {buy: {does: [publish: mails, call: shop]}}
services: {shop: {servers: 4, threads: 20, does: [call: provider]}}
partners: {provider: {serviceTime: 300ms}}
queues: {mails: {partitions: 12, consumers: 12, serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: provider, failures: 50%, delay: 2s, at: 1min, for: 5min}
  - {kind: stopConsumers, queue: mails, at: 1min, for: 5min}
`;
const share = (by = "", range = "2m") =>
  `sum ${by} (rate(http_requests_total{code=~"5.."}[${range}])) / sum ${by} (rate(http_requests_total[${range}]))`;
const fast = (le: string) =>
  `sum(rate(http_request_duration_seconds_bucket{le="${le}"}[1m])) / sum(rate(http_request_duration_seconds_count[1m])) < 0.5`;
const RULES = `
groups:
  - {name: rare, interval: 4m, rules: [{record: rare, expr: '${share()}'}]}
  - {name: late, query_offset: 2m, rules: [{alert: Offset, expr: '${share()} > 0.1'}]}
  - name: shop
    rules:
      - {record: errors, expr: '${share("by (namespace)")}'}
      - {record: limit, expr: 0.1}
      - &direct {alert: Direct, expr: '${share()} > 0.1'}
      - &waiting {<<: *direct, alert: Waiting, for: 1m}
      - {<<: *waiting, alert: Merged}
      - {<<: *waiting, alert: ValueInLabel, labels: {value: "{{ $value }}"}}
      - {<<: *direct, alert: Kept, keep_firing_for: 1m}
      - {<<: *direct, alert: WrongTemplate, labels: {value: "{{ zebra }}"}}
      - {alert: Recorded, expr: 'errors{namespace="prod"} > on () limit'}
      - {alert: DroppedLabel, expr: 'errors{cluster="a"} > 0.1'}
      - {alert: RarelyRecorded, expr: rare > 0.1}
      - {alert: Hour, expr: '${share("", "1h")} > 0.018'}
      - {alert: Days, expr: '${share("", "3d")} > 0.0001 + 0.018 / 72'}
      - {alert: Bucket, expr: '${fast("1")}'}
      - {alert: BucketOfVersion3, expr: '${fast("1.0")}'}
      - {alert: Caddy, expr: 'sum(rate(caddy_http_requests_total{code=~"5.."}[2m])) > 0'}
      - {alert: Threads, expr: tomcat_threads_busy_threads > 18}
      - {alert: AllThreads, expr: sum(tomcat_threads_busy_threads) > 18}
      - {alert: ThreadShare, expr: tomcat_threads_busy_threads / tomcat_threads_config_max_threads > 0.2}
      - {alert: ManyToMany, expr: tomcat_threads_busy_threads / on () tomcat_threads_config_max_threads}
      - {alert: TopicLag, expr: sum by (topic) (kafka_consumergroup_lag) > 1000}
      - {alert: LagSum, expr: kafka_consumergroup_lag_sum > 1000}
`;

let by: Awaited<ReturnType<typeof judged>>["by"];
beforeAll(async () => {
  ({ by } = await judged(SHOP, RULES));
});
const verdicts = (...names: string[]) => names.map((name) => by[name]?.verdict);
/** How much later than another an alert fires, at the earliest and at the latest [s]. */
const delayS = (name: string, other = "Direct") =>
  [0, 1].map((i) => (Number(by[name]?.firesAfterMs?.[i]) - Number(by[other]?.firesAfterMs?.[i])) / 1000);

test("Merged keys, query_offset and keep_firing_for move an alert as in Prometheus", () => {
  expect(delayS("Merged")).toEqual([60, 60]);
  expect(delayS("Offset")).toEqual([120, 120]);
  expect(Number(by.Kept?.firing[0]?.[1]) - Number(by.Direct?.firing[0]?.[1])).toBe(60_000);
});

test("An alert with its value in a label stays pending", () => {
  expect(verdicts("Waiting", "ValueInLabel")).toEqual(["fires", "never"]);
});

test("A recorded series has the labels that its rule keeps, and changes at the rule's interval", () => {
  expect(delayS("Recorded")).toEqual([0, 0]);
  expect(by.Recorded?.conditions).toEqual(['namespace="prod"']);
  expect(verdicts("DroppedLabel")).toEqual(["never"]);
  const [, latestS] = delayS("RarelyRecorded");
  expect(latestS).toBeGreaterThan(180);
  expect(latestS).toBeLessThanOrEqual(240);
});

test("A range of days fires after as many errors as a range of an hour", () => {
  for (const seconds of delayS("Days", "Hour")) expect(Math.abs(seconds)).toBeLessThanOrEqual(15);
});

test("Buckets, Caddy, Tomcat and Kafka have the series of their exporters", () => {
  expect(delayS("BucketOfVersion3", "Bucket")).toEqual([0, 0]);
  expect(delayS("LagSum", "TopicLag")).toEqual([0, 0]);
  // 23 threads are busy during the fault: about 6 of 20 on each server.
  expect(verdicts("Caddy", "Threads", "AllThreads", "ThreadShare")).toEqual([
    "never",
    "never",
    "fires",
    "fires",
  ]);
});

test("A rule that Prometheus cannot load or evaluate leaves the others judged", () => {
  expect(verdicts("WrongTemplate", "ManyToMany", "Direct")).toEqual(["unknown", "unknown", "fires"]);
});

test("Prefetched messages count in the lag, but not among the ready messages", async () => {
  const prefetching = `
version: 1
name: slow consumers
defaults: neutral
run: {to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 4, serviceTime: 100ms, prefetch: 1000}}
faults: [{kind: stopConsumers, queue: mails, slower: 20, at: 30s, for: 2min}]
`;
  const rules = `groups: [{name: mails, rules: [
    {alert: Lag, expr: kafka_consumergroup_lag_sum > 100}, {alert: Ready, expr: rabbitmq_queue_messages_ready > 100}]}]`;
  const { Lag, Ready } = (await judged(prefetching, rules)).by;
  expect([Lag?.verdict, Ready?.verdict]).toEqual(["fires", "never"]);
});
