import { expect, test } from "vitest";
import type { Order } from "../../../../src/result/capacity/order.ts";
import { shortOrderOf } from "./order-of.ts";

/** Adds a service behind web. At the plan, each millisecond of its logic keeps 0.036 servers busy. */
const withApi = (servers: number, logicMs: number) => [
  "services.web.does=[logic: 100ms, call: api]",
  `services.api={servers: ${servers}, threads: 20, cores: 1, health: {every: 1s}, does: [logic: ${logicMs}ms]}`,
];

/** The keys of each recommended purchase, and its reasons. */
function reasonsOf({ choices, recommended }: Order) {
  const { items = [], purchases = [] } = choices[recommended ?? 0] ?? {};
  return purchases.map((purchase) => ({
    keys: purchase.items.map((index) => items[index]?.key),
    ...purchase,
  }));
}

test("Each purchase says what its component needs with the headroom, and what it has.", async () => {
  const order = await shortOrderOf(...withApi(1, 25), "reserve=50%");
  const cores = { resource: "cores", case: "moreWork" };
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], shortage: { ...cores, needs: 1.5 * 3.6, has: 2 } },
    { keys: ["services.api.servers"], shortage: { ...cores, needs: 1.5 * 0.9, has: 1 } },
  ]);
});

test("A purchase beyond the demand has the budget that is missed without it, and no other.", async () => {
  const fast = (step: string) => `{id: ${step}, figure: latency, step: ${step}, quantile: 90%, max: 400ms}`;
  const order = await shortOrderOf(
    "services.web.does=[logic: {exponential: 100ms}]",
    "services.api={servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 100ms}]}",
    "requests.search={does: [call: api]}",
    "traffic.search={background: [{rate: 12/s}]}",
    `budgets=[${fast("page")}, ${fast("search")}]`,
  );
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], without: { goals: ["page"] } },
    { keys: ["services.api.servers"], without: { goals: ["search"] } },
  ]);
});

test("A purchase that only a required failure needs names that failure.", async () => {
  const order = await shortOrderOf(...withApi(1, 5), "failures={survive: [server/api/down], within: 10s}");
  expect(reasonsOf(order)).toMatchObject([
    { keys: ["services.web.servers"], shortage: { case: "moreWork" } },
    { keys: ["services.api.servers"], shortage: { case: "failure", has: 0 } },
  ]);
});

test("The minimum and the maximum of a scaling rule are one purchase.", async () => {
  const order = await shortOrderOf(
    "services.web.scaling={by: cores, target: 60%, min: 2, max: 3, every: 30s}",
  );
  expect(reasonsOf(order)).toMatchObject([
    {
      keys: expect.arrayContaining(["services.web.scaling.min", "services.web.scaling.max"]),
      shortage: { has: 3 },
    },
  ]);
});

test("An oversized system gets so few servers that they are saturated, and a system that misses the plan gets none.", async () => {
  const fewerServersOf = async (...overrides: string[]) => (await shortOrderOf(...overrides)).fewerServers;
  expect(await fewerServersOf("services.web.servers=40")).toEqual([expect.stringMatching(/servers=[34]$/)]);
  expect(await fewerServersOf("services.web.servers=2")).toBeUndefined();
  const regions = "regions=[{id: eu, users: 100%, campuses: [a, b]}]";
  expect(await fewerServersOf(regions, "services.web.servers={a: 36, b: 4}")).toEqual([
    expect.stringMatching(/servers=\{a: [34], b: 1\}$/),
  ]);
});
