import { expect, test } from "vitest";
import { billLines } from "../../src/result/schema/bill.ts";
import { simulationHash } from "../../src/result/simulation-hash.ts";
import { loadAny } from "../../src/scenario/load.ts";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";
import { addedCost, billOf, serverPriceOf } from "../../src/scenario/reasoning/parameters/bill.ts";
import { extraCost, sizeParametersOf } from "../../src/scenario/reasoning/parameters/levers.ts";
import { load, messages, small } from "./small.ts";

const LAYOUT = `regions: [{id: a, users: 60%, campuses: [a1]}, {id: b, users: 40%, campuses: [b1]}]
lines: [{id: ab, between: [a, b], bandwidth: 10Gbps, delay: 5ms}]
access: {servers: 40}
sets: {count: 10, logic: {servers: 8}, joins: [{at: "20:30", count: 2}]}
`;
const PRICES =
  "costs: {accessServer: 900 €/month, set: 4k €/month, logicServer: 50 €/month, bandwidth: 0.2 €/Mbps/month}";

test("The cost of a layout is that of its parts, including sets that join later.", () => {
  const bill = billOf(load(small(`${LAYOUT}${PRICES}`)));
  // 40 x 900 + 12 x 4000 + 12 x 8 x 50 + 10 x 200
  expect(bill).toMatchObject({ unit: "€/month", total: 90_800 });
  expect(bill?.items.map(({ count, total }) => [count, total])).toEqual([
    [40, 36_000],
    [12, 48_000],
    [96, 4800],
    [10, 2000],
  ]);
  expect(billLines(bill)).toEqual(["Costs 90,800 €/month, including 48,000 for 12 sets"]);
  expect(billOf(load(small(LAYOUT)))).toBeUndefined();
});

test.each([
  ["0.0000116 $/s", "0.0000696 $/s"],
  ["0.000001 $/s", "0.000006 $/s"],
  ["0.12345 $/h", "0.7407 $/h"],
  ["12.5 $/h", "75 $/h"],
  ["1234.5 $/month", "7,407 $/month"],
])("six servers of %s cost %s", (each, all) => {
  const bill = billOf(
    load(small(`${LAYOUT.replace("servers: 40", "servers: 6")}costs: {accessServer: ${each}}`)),
  );
  expect(billLines(bill)).toEqual([`Costs ${all}`]);
});

test.each([
  [
    "set: 4000",
    "costs.set: found 4000, expected a price such as 900 EUR/month or 4k EUR/month: it has no unit",
  ],
  ["set: 4k/month", "it has no currency"],
  ["set: 4k EUR", "it has no period"],
  ["set: '4,000 EUR/month'", "digits may not be grouped"],
  ["set: $4/month", "it does not start with a number"],
  [
    "bandwidth: 5 EUR/month",
    "expected a price of bandwidth such as 50 EUR/Gbps/month: it does not say how much bandwidth the price is for",
  ],
  ["sets: 5 EUR/month", 'unknown key "sets" (did you mean "set"?)'],
  [
    "accessServer: 1 EUR/month, set: 1 USD/month",
    'costs.set: found "1 USD/month", expected a price in EUR/month, like the first price',
  ],
])("A price that cannot be added up is an error: %s", (prices, complaint) => {
  expect(messages(small(`costs: {${prices}}`))).toEqual([expect.stringContaining(complaint)]);
});

test("An autoscaled service costs its largest number of servers, and a service without `servers` its default number.", () => {
  const services = `traffic: {page: {background: [{from: 0s, to: 10s, rate: 1/s}]}}
requests: {page: {does: [call: web, call: db]}}
services:
  web: {servers: 3, threads: 5, does: [logic: 1ms], scaling: {min: 2, max: 10, target: 60%}}
  db: {shards: 2, threads: 5, does: [logic: 1ms]}
costs: {serviceServer: 80 €/month}`;
  expect(
    billOf(load(`version: 1\nname: scaled\ndefaults: neutral\nrun: {to: 10s}\n${services}`))?.total,
  ).toBe(12 * 80);
});

test("Carrier bandwidth is billed in both directions, for each carrier in each region.", () => {
  const carriers = `carriers:
  uplink: {bandwidth: 1Gbps}
  downlink: {bandwidth: 2Gbps}
  entries: [{id: x, wifi: 50%, cellular: 50%}, {id: y, wifi: 50%, cellular: 50%, downlink: {bandwidth: 5Gbps}}]
costs: {carrierBandwidth: 100 €/Gbps/month}`;
  expect(billOf(load(small(`${LAYOUT}${carriers}`)))?.total).toBe(2 * (1 + 2 + 1 + 5) * 100);
});

test.each([
  ["consumers: 5", 15],
  ["consumers: 5, partitions: 2", 15],
  ["consumers: {all: 5}", 5],
  ["consumers: none", 0],
  ["consumers: none, partitions: 2", 0],
])("A queue of three sets with {%s} is billed for %i consumers.", (queue, count) => {
  const scenario = load(`version: 1
name: queue
defaults: neutral
run: {to: 10s}
sets: {count: 3}
traffic: {page: {background: [{rate: 1/s}]}}
requests: {page: {does: [write: 1, publish: jobs]}}
queues: {jobs: {${queue}}}
costs: {consumer: 10 €/month}`);
  expect(billOf(scenario)?.total ?? 0).toBe(10 * count);
});

test.each([
  ["defaults: neutral", 200, true],
  ["defaults: neutral\naccess: {servers: 4}", 400, false],
  ["defaults: neutral\naccess: {servers: 638}", 32_100, false],
  ["defaults: gala", 32_100, false],
])(
  "A neutral file pays only for access servers that it counts, and is warned otherwise: %j",
  (keys, total, isWarned) => {
    const text = `version: 1
name: gateway
${keys}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [logic: 5ms]}}
costs: {serviceServer: 100 EUR/month, accessServer: 50 EUR/month}`;
    const loaded = loadAny({ text, name: "gateway.yaml" });
    if (!loaded.ok) expect.fail(messages(text).join());
    expect(billOf(loaded.scenario)?.total).toBe(total);
    const notes = notesOn(loaded.scenario, loaded.source, "summary");
    expect(
      notes.some((note) => note.startsWith("costs.accessServer") && note.includes("access.servers")),
    ).toBe(isWarned);
  },
);

const DATABASES = `version: 1
name: shop
defaults: neutral
run: {to: 10s}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {page: {background: [{rate: 5/s}]}}
requests: {page: {does: [call: web, call: rows, call: orders/get]}}
services:
  web: {servers: 2, threads: 9, cores: 8, does: [logic: 1ms]}
  rows: {is: database, threads: 9, cores: 3, does: [logic: 1ms]}
databases: {orders: {replicas: [{in: b}], cores: 2, reads: {get: [logic: 1ms]}}}
costs: {databaseInstance: 100 EUR/month}
`;

test.each([
  [["costs.databaseCore=10 EUR/month"], 270, { web: 0, rows: 30, orders: 40 }],
  [[], 200, { web: 0, rows: 0, orders: 0 }],
])("The cores of each instance of a database are billed if they have a price: %j", (set, total, doubled) => {
  const scenario = load(DATABASES, set);
  expect(billOf(scenario)?.total).toBe(total);
  const cores = sizeParametersOf(scenario).filter(({ key }) => key.endsWith(".cores"));
  const costs = cores.map((size) => [size.name, extraCost(scenario, size, 2 * size.count)]);
  expect(Object.fromEntries(costs)).toEqual(doubled);
});

const PRICED = `version: 1
name: shop
defaults: neutral
run: {to: 10s}
traffic: {page: {background: [{rate: 1/s}]}}
requests: {page: {does: [call: web, call: search]}}
services:
  web: {servers: 3, threads: 5, does: [logic: 1ms]}
  search: {threads: 5, does: [logic: 1ms], scaling: {min: 2, max: 4, target: 60%}, price: 500 €/month}
`;
const USUAL_PRICE = "costs: {serviceServer: 80 €/month}";

test("A service's own price replaces that of `costs`, and needs no `costs`.", () => {
  const own = { count: 4, each: 500 };
  expect(billOf(load(PRICED + USUAL_PRICE))).toMatchObject({
    total: 2240,
    items: [{ count: 3, each: 80 }, own],
  });
  expect(billOf(load(PRICED))).toMatchObject({ unit: "€/month", total: 2000, items: [own] });
  expect(["web", "search"].map((name) => serverPriceOf(load(PRICED), name)?.amount)).toEqual([
    undefined,
    500,
  ]);
});

test("More servers and a higher minimum cost the service's own price.", () => {
  const today = load(PRICED + USUAL_PRICE);
  const changes = [
    ["servers: 3", "servers: 4"],
    ["max: 4", "max: 5"],
    ["min: 2", "min: 4"],
  ] as const;
  const costs = changes.map(([from, to]) => addedCost(today, load(PRICED.replace(from, to) + USUAL_PRICE)));
  expect(costs).toEqual([80, 500, 1000]);
});

test("A service's price must have the currency and period of the others.", () => {
  expect(messages(`${PRICED}costs: {serviceServer: 1 €/h}`)).toEqual([
    expect.stringContaining("services.search.price"),
  ]);
});

test("A service's price does not change the simulation hash.", () => {
  expect(simulationHash(load(PRICED))).toBe(simulationHash(load(PRICED.replace(", price: 500 €/month", ""))));
});
