import { expect, test } from "vitest";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 5min}
traffic:
  browse: {background: [{rate: 10k/s}]}
  buy: {background: [{rate: 500/s}]}
requests:
  browse: {does: [call: web]}
  buy: {does: [call: web, publish: orders]}
services:
  web: {servers: 40, cores: 4, threads: 100, does: [logic: 8ms]}
queues:
  orders: {consumers: 12, serviceTime: 18ms}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: age, figure: queueAge, queue: orders, max: 1min}
`;

test.for([
  ["slower consumers", ["queues.orders.serviceTime=22ms"]],
  ["more traffic", ["traffic.load=1.25"]],
  [
    "a small, new service",
    [
      "services.added={servers: 2, cores: 2, threads: 100, does: [logic: 10ms]}",
      "requests.buy.does=[call: web, call: added, publish: orders]",
    ],
  ],
] as const)("A large shop keeps a coarse scale with %s.", ([, set]) => {
  expect(coarsestScale(scenarioOf(SHOP, [...set]))).toBeGreaterThanOrEqual(16);
});
