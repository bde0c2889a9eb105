import { sum } from "d3-array";
import { expect, test } from "vitest";
import { caseResultOf } from "../../../../src/result/capacity/order.ts";
import { shortOrderOf } from "./order-of.ts";

/** The purchase for three times the traffic of the shop. */
async function purchaseOf(...overrides: string[]) {
  const order = await shortOrderOf(...overrides);
  const best = order.choices.find(({ purchases }) => purchases !== undefined);
  const bought = Object.fromEntries((best?.items ?? []).map(({ key, to }) => [key, to]));
  return {
    bought,
    cost: sum(best?.items ?? [], ({ cost }) => cost),
    verdict: caseResultOf(best, "planned")?.verdict,
  };
}

/** The plan keeps 3.6 consumers busy. */
const withQueue = (keys: string, lag: string) => [
  "requests.page.does=[publish: jobs]",
  `queues={jobs: {serviceTime: 100ms, failure: 0%, ${keys}}}`,
  "costs={consumer: 10 EUR/month}",
  `budgets=[{id: lag, figure: queueAge, queue: jobs, max: ${lag}}]`,
];

test("A strict budget needs a higher minimum of consumers, which is priced.", async () => {
  const purchase = await purchaseOf(...withQueue("scaling: {min: 1, max: 10, backlog: 10}", "3s"));
  expect(purchase).toEqual({ bought: { "queues.jobs.scaling.min": 4 }, cost: 30, verdict: "met" });
});

test("A lax budget needs only a higher maximum, which is the number of fixed consumers.", async () => {
  const boughtWith = async (keys: string) => {
    const longer = ["run.to=2min", "traffic.page.background.0.to=2min"];
    return (await purchaseOf(...longer, ...withQueue(`prefetch: 1, ${keys}`, "30s"))).bought;
  };
  const fixed = await boughtWith("consumers: 2");
  expect(await boughtWith("scaling: {min: 1, max: 2, backlog: 10}")).toEqual({
    "queues.jobs.scaling.max": fixed["queues.jobs.consumers"],
  });
});

test("Partitions that hold an autoscaler back are bought.", async () => {
  const keys = "partitions: 2, readBy: owner, rebalance: 0s, scaling: {min: 2, backlog: 10}";
  const { bought, verdict } = await purchaseOf(
    "run.to=2min",
    "traffic.page.background.0.to=2min",
    ...withQueue(keys, "30s"),
  );
  expect([Object.keys(bought), verdict]).toEqual([["queues.jobs.partitions"], "met"]);
});

test("Each set gets the same limits.", async () => {
  const { bought, verdict } = await purchaseOf(
    "sets.count=2",
    "services.web={shards: sets, threads: 20, cores: 1, scaling: {min: 2, max: 2, target: 60%}, does: [logic: 100ms]}",
  );
  expect(verdict).toBe("met");
  expect(Object.keys(bought).toSorted()).toEqual(["services.web.scaling.max", "services.web.scaling.min"]);
  expect(Object.values(bought).map((servers) => servers % 2)).toEqual([0, 0]);
});
