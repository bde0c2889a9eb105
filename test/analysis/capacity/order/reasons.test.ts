import { expect, test } from "vitest";
import type { Order } from "../../../../src/result/capacity/order.ts";
import { orderOf } from "./order-of.ts";

/** Adds a service behind web. At the plan, each millisecond of its logic keeps 0.036 servers busy. */
const withApi = (servers: number, logicMs: number) => [
  "services.web.does=[logic: 100ms, call: api]",
  `services.api={servers: ${servers}, threads: 20, cores: 1, health: {every: 1s}, does: [logic: ${logicMs}ms]}`,
];

/** The keys of each recommended purchase, and its result without it. */
function reasonsOf({ choices, recommended }: Order) {
  const { items = [], purchases = [] } = choices[recommended ?? 0] ?? {};
  return purchases.map((purchase) => ({
    keys: purchase.items.map((index) => items[index]?.key),
    ...purchase.without,
  }));
}

test("Each purchase has the budget that is missed without it, in the case for which it is made.", async () => {
  const order = await orderOf(...withApi(1, 25), "reserve=50%");
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], case: "planned", verdict: "missed", goals: ["up"] },
    { keys: ["services.api.servers"], case: "moreWork", verdict: "missed", goals: ["up"] },
  ]);
});

test("A purchase does not get the budget that another purchase is made for.", async () => {
  const order = await orderOf(
    "services.api={servers: 2, threads: 20, cores: 1, does: [logic: 100ms]}",
    "requests.search={does: [call: api]}",
    "traffic.search={background: [{rate: 12/s}]}",
    "budgets=[{id: up, figure: availability, step: page, min: 95%}, {id: found, figure: availability, step: search, min: 95%}]",
  );
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], goals: ["up"] },
    { keys: ["services.api.servers"], goals: ["found"] },
  ]);
});

test("A purchase that only a required failure needs names that failure.", async () => {
  const order = await orderOf(...withApi(1, 5), "failures={survive: [server/api/down], within: 10s}");
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], case: "planned" },
    { keys: ["services.api.servers"], verdict: "missed", failure: { id: "server/api/down" } },
  ]);
});

test("The minimum and the maximum of a scaling rule are one purchase.", async () => {
  const order = await orderOf("services.web.scaling={by: cores, target: 60%, min: 2, max: 3, every: 30s}");
  expect(reasonsOf(order)).toMatchObject([
    {
      keys: expect.arrayContaining(["services.web.scaling.min", "services.web.scaling.max"]),
      verdict: "missed",
    },
  ]);
});

test("An oversized system gets so few servers that they are saturated, and a system that misses the plan gets none.", async () => {
  const fewerServersOf = async (...overrides: string[]) => (await orderOf(...overrides)).fewerServers;
  expect(await fewerServersOf("services.web.servers=40")).toEqual([expect.stringMatching(/servers=[34]$/)]);
  expect(await fewerServersOf("services.web.servers=2")).toBeUndefined();
  const regions = "regions=[{id: eu, users: 100%, campuses: [a, b]}]";
  expect(await fewerServersOf(regions, "services.web.servers={a: 36, b: 4}")).toEqual([
    expect.stringMatching(/servers=\{a: [34], b: 1\}$/),
  ]);
});
