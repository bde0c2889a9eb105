import { expect, test } from "vitest";
import { errorShare, judged, rulesFor } from "./judged.ts";

/** Two minutes of requests at a steady rate, to a service that answers 20 requests a second. */
const shopWith = (rate: number, more = "") => `
version: 1
name: a small shop
defaults: neutral
run: {to: 2min}
traffic: {buy: {background: [{from: 0s, to: 2min, rate: ${rate}/s}]}}
requests: {buy: {does: [call: shop]}}
services:
  shop: {servers: 1, threads: 2, does: [wait: 100ms]}
${more}`;

test("An alert in an overload is no false alarm, because the quiet day has a load that the system can answer", async () => {
  const { by, sentences } = await judged(
    shopWith(60),
    rulesFor({ Errors: { expr: `${errorShare("1m")} > 0.2` } }),
  );
  expect(by.Errors?.verdict).toBe("fires");
  expect(sentences.join(" ")).toContain("False alarms were tested at 25 % of the load");
});

test("A label of Istio selects the figures of the service that it names", async () => {
  const fault = "faults: [{kind: grayService, service: search, failures: 50%, at: 30s, for: 60s}]";
  const calls = shopWith(10, `  search: {servers: 1, threads: 20, does: [wait: 10ms]}\n${fault}`);
  const text = calls.replace("[wait: 100ms]", "[{call: search, times: 0.5}]");
  const share = (labels: string) =>
    `sum(rate(istio_requests_total{response_code=~"5..",${labels}}[1m])) / sum(rate(istio_requests_total{${labels}}[1m])) > 0.35`;
  const { by } = await judged(
    text,
    rulesFor({
      Search: { expr: share('destination_workload="search"') },
      Address: { expr: share('destination_service=~"search[.]prod[.]svc.*"').replaceAll("[.]", ".") },
      Shop: { expr: share('destination_service_name="shop"') },
      Typo: { expr: share('destination_workload="saerch"') },
      Each: { expr: share('reporter="destination"').replaceAll("sum(", "sum by (destination_workload) (") },
    }),
  );
  const verdicts = Object.fromEntries(Object.values(by).map(({ name, verdict }) => [name, verdict]));
  expect(verdicts).toEqual({
    Search: "fires",
    Address: "fires",
    Shop: "never",
    Typo: "unknown",
    Each: "fires",
  });
  expect(by.Typo?.why).toBe("the scenario has no service named saerch");
});

test("Alerts without a row are named, and a silent alert with how long the fault must last", async () => {
  const fault = "faults: [{kind: grayService, service: shop, failures: 50%, at: 30s, for: 60s}]";
  const early = Object.fromEntries(
    ["A", "B", "C", "D", "E"].map((name) => [name, `${errorShare("1m")} > 0.2`]),
  );
  const exprs = { ...early, Slow: `${errorShare("5m")} > 0.3` };
  const rules = Object.fromEntries(Object.entries(exprs).map(([name, expr]) => [name, { expr }]));
  const { sentences } = await judged(shopWith(10, fault), rulesFor(rules));
  expect(sentences).toContain("These alerts fire later: D and E.");
  expect(sentences.join(" ")).toMatch(/never fire: Slow \(would fire if the fault lasted \d min/);
});

test("An alert that fires only at some moments of rare scrapes is on the edge", async () => {
  const fault = "faults: [{kind: grayService, service: shop, failures: 50%, at: 30s, for: 60s}]";
  const rules = rulesFor({ Errors: { expr: `${errorShare("2m")} > 0.4` } });
  const { by } = await judged(shopWith(10, fault), rules, { everyS: [60] });
  expect(by.Errors?.verdict).toBe("edge");
});
