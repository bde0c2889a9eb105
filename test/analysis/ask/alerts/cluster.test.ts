import { beforeAll, expect, test } from "vitest";
import { judged, rulesFor } from "./judged.ts";

/** A web server calls four services. From 30 s on, each has another trouble. */
const MESH = `
version: 1
name: services in a mesh
defaults: neutral
run: {to: 4min}
client: {retries: 0}
traffic:
  home: {background: [{from: 0s, to: 4min, rate: 15/s}]}
  order: {background: [{from: 0s, to: 4min, rate: 20/s}]}
  search: {background: [{from: 0s, to: 4min, rate: 5/s}]}
  stock: {background: [{from: 0s, to: 4min, rate: 5/s}]}
requests:
  home: {does: [call: web/home]}
  order: {does: [call: web/order]}
  search: {does: [call: web/search]}
  stock: {does: [call: web/stock]}
services:
  web:
    threads: none
    does: {home: [call: cart], order: [call: orders], search: [call: search], stock: [call: stock]}
    calls: {search: {timeout: 1s}}
  cart: {threads: none, does: [wait: 5ms]}
  orders: {servers: 4, threads: none, health: {answeredBy: nobody}, does: [wait: 5ms]}
  search: {threads: none, does: [wait: 5ms]}
  stock: {servers: 2, threads: none, does: [wait: 5ms]}
faults:
  - {kind: grayService, service: orders, failures: 100%, servers: 1, at: 30s, for: 2min}
  - {kind: grayService, service: search, delay: 8s, at: 30s, for: 2min}
  - {kind: loseServers, service: stock, servers: 2, at: 30s, for: 3min}
`;

const shareOf = (name: string, status: string, labels = "", by = "") =>
  `sum ${by} (rate(${name}{${status}=~"5..",${labels}}[1m])) / sum ${by} (rate(${name}{${labels}}[1m]))`;
const spring = (labels: string, by = "") =>
  shareOf("http_server_requests_seconds_count", "status", labels, by);
const istio = (labels: string, by = "") => shareOf("istio_requests_total", "response_code", labels, by);

const ALERTS = {
  "one of four servers": { expr: `${spring("", "by (instance)")} > 0.9` },
  "its service": { expr: `${spring("", "by (job)")} > 0.15 and ${spring("", "by (job)")} < 0.3` },
  "its application": { expr: `${spring("", "by (application)")} > 0.15` },
  "one of four pods": { expr: `${spring('pod=~"orders-.*"', "by (pod)")} > 0.9` },
  // Servers answer 85 calls a second, of which 20 fail: 5 at orders, and 15 at web. Of 45 requests of users, 15 fail.
  "all services": { expr: `${spring("")} > 0.28` },
  "every proxy": { expr: `${istio('reporter="destination"')} > 0.28` },
  "every proxy with a name": { expr: `${istio('reporter="destination",destination_workload=~".+"')} > 0.28` },
  "a caller that gives up": { expr: `${istio('reporter="source",destination_workload="search"')} > 0.9` },
  "the service that it calls": {
    expr: `${istio('reporter="destination",destination_workload="search"')} > 0.01`,
  },
  "no traffic": {
    expr: 'sum(rate(http_server_requests_seconds_count{application="stock"}[1m])) < 0.5',
    for: "45s",
  },
  "different labels": {
    expr: 'sum by (job) (rate(http_server_requests_seconds_count{status="500"}[1m])) / on (job, status) sum by (status) (rate(http_server_requests_seconds_count[1m])) > 0.1',
  },
  "another service": { expr: `${istio('destination_workload="serach"')} > 0.1` },
};

let answer: Awaited<ReturnType<typeof judged>>;
beforeAll(async () => {
  answer = await judged(MESH, rulesFor(ALERTS));
});
const verdicts = (...names: (keyof typeof ALERTS)[]) => names.map((name) => answer.by[name]?.verdict);

test("Each service and each server has series of its own, which rules can group", () => {
  expect(verdicts("one of four servers", "its service", "its application", "one of four pods")).toEqual(
    Array.from({ length: 4 }, () => "fires"),
  );
  expect(verdicts("all services")).toEqual(["never"]);
});

test("Every proxy of a mesh counts the calls that it sends and receives", () => {
  expect(verdicts("every proxy", "every proxy with a name")).toEqual(["never", "never"]);
  // The server answers after its caller has given up.
  expect(verdicts("a caller that gives up", "the service that it calls")).toEqual(["fires", "never"]);
});

test("Lost servers report nothing, so a rule about little traffic stays silent", () => {
  expect(verdicts("no traffic")).toEqual(["never"]);
  expect(answer.by["no traffic"]?.wouldFireAfterMs).toBe(null);
});

test("The answer says why a rule can never fire, or cannot be judged", () => {
  expect(answer.by["different labels"]).toMatchObject({
    verdict: "never",
    why: 'the series on the two sides of "/" have no matching labels',
  });
  expect(answer.by["another service"]?.why).toBe("the scenario has no service named serach");
});
