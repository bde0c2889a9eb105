import { expect, test } from "vitest";
import { sizeAt } from "../../../../src/result/parts/kinds.ts";
import {
  extraCost,
  resized,
  sizeParametersOf,
} from "../../../../src/scenario/reasoning/parameters/levers.ts";
import { load } from "../../small.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
regions: [{id: a, users: 60%, campuses: [a1]}, {id: b, users: 40%, campuses: [b1]}]
lines: [{id: ab, between: [a, b], bandwidth: 10Gbps, delay: 5ms}]
access: {servers: {a: 6, b: 4}}
sets: {count: 4, logic: {servers: 2}}
traffic: {order: {background: [{from: 0s, to: 10s, rate: 5/s}]}}
items: {stock: {count: 2}}
partners: {provider: {serviceTime: 1s, connections: 90}, stamps: {serviceTime: 1s, limit: 5/s}}
queues: {mails: {consumers: 3}}
services:
  web: {servers: 5, threads: 9, does: [call: db], calls: {db: {pool: 7, whenFull: wait}}}
  db: {servers: 2, threads: 9, does: [wait: 1ms]}
requests: {order: {does: [call: provider, call: web, write: stock, publish: mails]}}
costs: {accessServer: 100 EUR/month, set: 1k EUR/month, logicServer: 10 EUR/month}
`;
const shop = load(SHOP);
const lever = (key: string) => {
  const found = sizeParametersOf(shop).find((sizeParameter) => sizeParameter.key === key);
  if (found === undefined)
    throw new Error(`no ${key} among ${sizeParametersOf(shop).map((sizeParameter) => sizeParameter.key)}`);
  return found;
};

test("a scenario has a size parameter for each number that enlarges a part, unless the part is unlimited", () => {
  const sizes = Object.fromEntries(
    sizeParametersOf(shop).map(({ key, count, what }) => [key, [count, what]]),
  );
  expect(sizes).toMatchObject({
    "access.servers": [10, "access servers"],
    "sets.count": [4, "sets"],
    "lines.ab.bandwidth": [1e10, "bandwidth of ab"],
    "items.stock.count": [2, "rows of stock"],
    "partners.provider.connections": [90, "connections to provider"],
    "partners.stamps.limit": [5, "rate limit of stamps"],
    "services.web.calls.db.pool": [7, "connections from each server of web to db"],
    "queues.mails.consumers": [3, "consumers of mails in each set"],
  });
  expect(sizes).not.toHaveProperty("partners.provider.limit");
  expect(sizes).not.toHaveProperty("partners.stamps.connections");
});

test("a size parameter changes only its number, and regions grow by the same factor", () => {
  expect(resized(shop, lever("access.servers"), 20).access.servers).toEqual({ a: 12, b: 8 });
  const more = resized(shop, lever("partners.provider.connections"), 120);
  expect(more.partners?.provider?.connections).toBe(120);
  expect({ ...more, partners: shop.partners }).toEqual(shop);
  expect(shop.partners?.provider?.connections).toBe(90);
});

test("a key with two names enlarges the part that has both", () => {
  const { size, name } = sizeAt("services.web.calls.db.pool") ?? {};
  expect([name, size?.isCounted]).toEqual(["web > db", true]);
  expect(resized(shop, lever("services.web.calls.db.pool"), 9).services?.web?.calls.db?.pool).toBe(9);
  expect(sizeAt("services.web.calls.db.timeout")).toBeUndefined();
  expect(sizeAt("services.web.servers")?.name).toBe("web");
});

test("the extra cost of a size parameter is the increase of the bill", () => {
  expect(extraCost(shop, lever("access.servers"), 12)).toBe(200);
  // A set brings its two logic servers.
  expect(extraCost(shop, lever("sets.count"), 5)).toBe(1020);
  expect(extraCost(shop, lever("partners.provider.connections"), 120)).toBe(0);
  expect(extraCost({ ...shop, costs: undefined }, lever("sets.count"), 5)).toBeUndefined();
});
