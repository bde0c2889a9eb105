import { type Extent, findOrder } from "../../../../src/analysis/capacity/order/find-order.ts";
import { recommend } from "../../../../src/analysis/capacity/order/recommend.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import type { Window } from "../../../../src/analysis/execute/task.ts";
import { withRequired } from "../../../../src/analysis/experiment/budgets.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { type Order, orderSchema, type Purpose } from "../../../../src/result/capacity/order.ts";
import { seedsOf } from "../../../../src/result/seeds.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

/** A server carries 10 requests a second, so the plan of 3 keeps 3.6 servers busy. */
export const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 40s, drain: 20s, scale: 1/1}
client: {retries: 0}
costs: {serviceServer: 50 EUR/month}
traffic: {page: {background: [{from: 0s, to: 40s, rate: 12/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 100ms]}}
budgets: [{id: up, figure: availability, min: 95%}]
`;

/** Runs of the shop with `overrides`, and the command's own `flags`. */
export const shopTrials = (overrides: readonly string[], flags: readonly string[] = []) =>
  new Trials<Window>(
    {
      overrides: flags,
      read: (more) => withRequired(scenarioOf(SHOP, [...overrides, ...more])),
      window: {},
      seeds: seedsOf("1", 20),
    },
    { version: "test", store: memoryStore(), executor: inProcess() },
  );

/** A plan with `--full`. */
export const FULL = { hasAllOptions: true, hasRedesign: true };

async function orderWith(extent: Extent, overrides: readonly string[]): Promise<Order> {
  const trials = shopTrials(overrides, ["traffic.load=3"]);
  return orderSchema.parse(
    await findOrder(await recommend(trials, 3, "hongbao capacity shop.yaml"), 3, extent),
  );
}

/** The order for three times the traffic of the shop with these overrides. */
export const orderOf = (...overrides: string[]): Promise<Order> => orderWith(FULL, overrides);

/** The same without the other options. */
export const shortOrderOf = (...overrides: string[]): Promise<Order> =>
  orderWith({ hasAllOptions: false, hasRedesign: false }, overrides);

export const choiceFor = ({ choices }: Order, purpose: Purpose) =>
  choices.find(({ purposes }) => purposes.includes(purpose));
