import { expect, test } from "vitest";
import { type Layout, Layouts, TODAY, withCounts } from "../../../../src/analysis/capacity/order/layout.ts";
import type { Size } from "../../../../src/analysis/capacity/order/size.ts";
import { sizesOf } from "../../../../src/analysis/capacity/order/sizes.ts";
import { purchaseLines } from "../../../../src/findings/capacity/purchase-lines.ts";
import type { PurchaseTable } from "../../../../src/findings/capacity/purchase-table.ts";
import { type Choice, type Order, orderSchema } from "../../../../src/result/capacity/order.ts";
import { shownPlan } from "../../../findings/capacity/shown-plan.ts";
import { stored } from "../../../findings/stored.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

const GALA = `version: 1
extends: next-gala.yaml
access: {servers: {sz: 319, sh: 319}}
sets: {count: 12, joins: [{at: "22:30", count: 2}], storage: {commits: 9k/s, reads: 50k/s, workers: {count: 64}}}
`;

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 40s}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
costs: {serviceServer: 50 EUR/month}
access: {servers: 8}
carriers: {uplink: {bandwidth: 100Gbps}, downlink: {bandwidth: 100Gbps}}
traffic: {page: {background: [{rate: 12/s}]}}
requests: {page: {does: [call: web, call: api, call: search, call: mysql, publish: mails]}}
services:
  web: {servers: 2, threads: 20, cores: 1, does: [logic: 9ms, call: db/get], calls: {db: {pool: 10, whenFull: wait}}}
  api: {servers: {a: 3, b: 1}, threads: 20, does: [logic: 9ms]}
  search: {servers: 2, threads: 20, cores: 1, scaling: {by: cores, target: 50%, min: 2, max: 3}, does: [logic: 9ms]}
  mysql: {threads: 20, cores: 2, does: [write: 1]}
databases: {db: {primary: a, replicas: [{in: b}], cores: 1, maxConnections: 24, reads: {get: [logic: 5ms]}}}
queues: {mails: {in: [a], consumers: {all: 2}, partitions: 4, serviceTime: 60ms}}
`;

/** How a buyer reads the name of a row. Only the printed words decide the key. */
const KEYS: readonly [name: RegExp, key: string][] = [
  [/^Access servers$/, "access.servers"],
  [/^Access servers in Shenzhen$/, "access.servers.sz"],
  [/^Access servers in Shanghai$/, "access.servers.sh"],
  [/^Uplink of each carrier per region$/, "carriers.uplink.bandwidth"],
  [/^Downlink of each carrier per region$/, "carriers.downlink.bandwidth"],
  [/^Downlink of carrier (\w+) per region$/, "carriers.entries.$1.downlink.bandwidth"],
  [/^Bandwidth of (\S+) in each direction$/, "lines.$1.bandwidth"],
  [/^(?:Sets|Databases)$/, "sets.count"],
  [/^Sets that join at 22:30:00$/, "sets.joins.0.count"],
  [/^Logic servers(?: in each set)?$/, "sets.logic.servers"],
  [/^Commits a second of .+$/, "sets.storage.commits"],
  [/^Reads a second of .+$/, "sets.storage.reads"],
  [/^Workers of (?:each|the) database$/, "sets.storage.workers.count"],
  [/^Consumers of (\w+) in each set$/, "queues.$1.consumers"],
  [/^Consumers of (\w+)$/, "queues.$1.consumers.all"],
  [/^Partitions of (\w+)$/, "queues.$1.partitions"],
  [/^Servers of (\w+)(?: \(at the start\))?$/, "services.$1.servers"],
  [/^Servers of (\w+) in (?:data centre )?(\w+)$/, "services.$1.servers.$2"],
  [/^Servers of (\w+) \(scaling (min|max)imum\)$/, "services.$1.scaling.$2"],
  [/^Cores in each server of db$/, "databases.db.cores"],
  [/^Connections from each server of (\w+) to (\w+)$/, "services.$1.calls.$2.pool"],
  [/^Cores in each server of (\w+)$/, "services.$1.cores"],
  [/^Threads in each server of (\w+)$/, "services.$1.threads"],
];

/** The plan with today's system and one option. */
function planOf(layouts: Layouts, layout: Layout): [Order, Choice] {
  const choiceOf = (own: Layout): Choice => ({
    purposes: [own === TODAY ? "nothing" : "minimum"],
    items: layouts.itemsOf(own),
    sets: [...layouts.overridesOf(own)],
    busy: 0.5,
    fullAtPerSecond: null,
    next: null,
    components: [],
    cells: [],
    needs: [],
  });
  const option = choiceOf(layout);
  const order = orderSchema.parse({
    load: 1,
    growth: 1,
    demand: null,
    start: "",
    goals: [],
    bill: { unit: "EUR", total: 1 },
    reserve: 0.2,
    assumption: null,
    failures: { count: 0, isRequired: false, tested: [], unjudged: [], untested: [], whyUntested: [] },
    choices: [choiceOf(TODAY), option],
    recommended: 1,
    unmet: [],
    next: null,
    runs: 0,
  });
  return [order, order.choices[1] ?? option];
}

function layoutsOf(text: string): Layouts {
  const read = (overrides: readonly string[]) => scenarioOf(text, overrides);
  // The run only decides whether equal regions and carriers grow together. In an idle one they do.
  const run = stored("shop");
  return new Layouts(sizesOf(read([]), { ...run, series: { ...run.series, parts: {} } }), read);
}

const tableOf = (order: Order) => shownPlan(order).purchases as PurchaseTable;

/** The overrides that the words of the table spell out. */
function overridesIn({ lines }: PurchaseTable): string[] {
  const overrides: string[] = [];
  let lastName = "";
  for (const { what, where, change } of lines.flatMap(({ values }) => values)) {
    lastName = what || lastName;
    const name = where === "" || where.startsWith("each") ? lastName : `${lastName} in ${where}`;
    const [pattern, key = ""] = KEYS.find(([words]) => words.test(name)) ?? [];
    overrides.push(`${name.replace(pattern ?? "", key)}=${change.split(" → ")[1]?.replaceAll(",", "")}`);
  }
  return [...new Set(overrides)];
}

const larger = ({ today, unit }: Size): number => (unit === 0 ? 1.25 * today : 2 * today);

test.each([
  ["the gala", GALA, ["access", "sets", "queues", "lines", "carriers"]],
  ["a shop", SHOP, ["access", "services", "databases", "sets", "queues", "carriers"]],
])(
  "A system built from the printed rows alone equals an option that enlarges all of %s.",
  (_, text, sections) => {
    const layouts = layoutsOf(text);
    const [order, option] = planOf(layouts, withCounts(TODAY, layouts.sizes, larger));
    const lines = purchaseLines(tableOf(order));
    expect([...new Set(option.sets.map((set) => set.split(".")[0]))]).toEqual(sections);
    expect(scenarioOf(text, overridesIn(tableOf(order))), lines.join("\n")).toEqual(
      scenarioOf(text, option.sets),
    );
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  },
);

test("The added bandwidth of carriers includes the capacity factor of each region.", () => {
  const layouts = layoutsOf(`${GALA}regions: [{id: sz, capacity: 4}]\n`);
  const sizes = layouts.sizes.filter(({ key }) => key === "carriers.downlink.bandwidth");
  const items = layouts.itemsOf(withCounts(TODAY, sizes, () => 18e9));
  // (4 + 1) × 3 carriers × 1.2 Gbps
  expect(items).toMatchObject([{ copies: 6, addedText: "18Gbps" }]);
});

test("Carrier bandwidth is bought for each entry, and its line has both values and the total.", () => {
  const layouts = layoutsOf(GALA);
  const sizes = layouts.sizes.filter(({ key }) => key === "carriers.downlink.bandwidth");
  const [order, option] = planOf(
    layouts,
    withCounts(TODAY, sizes, () => 18e9),
  );
  expect(option.items).toMatchObject([
    { key: "carriers.downlink.bandwidth", to: 18e9, copies: 6, addedText: "7.2Gbps" },
  ]);
  expect(purchaseLines(tableOf(order)).join()).toMatch(/6 links.*16\.8Gbps → 18Gbps.*7\.2Gbps/);
});

test("The price of a logic server is that of all sets, because every set gets it.", () => {
  const layouts = layoutsOf(GALA);
  const sizes = layouts.sizes.filter(({ key }) => key === "sets.logic.servers");
  const [order, option] = planOf(
    layouts,
    withCounts(TODAY, sizes, ({ today }) => today + 1),
  );
  expect(option.items).toMatchObject([{ copies: 14, cost: 14 * 600 }]);
  expect(tableOf(order).lines).toMatchObject([{ price: "+8,400", values: [{ total: "+14 in all" }] }]);
});

test("A row with two amounts, but without an added amount, shows both amounts.", () => {
  const [order, option] = planOf(layoutsOf(SHOP), new Map());
  const item = {
    key: "carriers.downlink.bandwidth",
    what: "carrier bandwidth",
    one: "carrier bandwidth",
    from: 8e9,
    to: 9e9,
    total: 8e9,
  };
  const bought = { ...option, items: [{ ...item, texts: ["8Gbps", "9Gbps"], cost: null }] };
  const opened = orderSchema.parse({ ...order, choices: [order.choices[0], bought] });
  expect(tableOf(opened).lines).toMatchObject([{ values: [{ change: "8Gbps → 9Gbps" }] }]);
});

test("A carrier's own link is bought, too, and a link that no carrier uses has no row.", () => {
  const entries = "entries: [{id: tele, wifi: 100%, cellular: 100%, downlink: {bandwidth: 2Mbps}}]";
  const text = SHOP.replace("carriers: {", `carriers: {${entries}, `);
  const layouts = layoutsOf(text);
  const sizes = layouts.sizes.filter(({ key }) => key.startsWith("carriers."));
  const [order, option] = planOf(layouts, withCounts(TODAY, sizes, larger));
  const rows = overridesIn(tableOf(order));
  expect(rows.toSorted()).toEqual([
    "carriers.entries.tele.downlink.bandwidth=2.5Mbps",
    "carriers.uplink.bandwidth=125Gbps",
  ]);
  expect(option.sets).toEqual(expect.arrayContaining(rows));
});

test.each([
  ["{eu: 2, us: 2}", "{eu: 4, us: 2}", [[2, 4]]],
  ["4", "{eu: 4, us: 2}", [[2, 4]]],
  ["{a: 2, b: 1, us: 2}", "{a: 2, b: 2, us: 2}", [[1, 2]]],
  ["{eu: 5, us: 2}", undefined, []],
])(
  "A service with the servers %s begins with at least the new minimum of a region.",
  (servers, raised, rows) => {
    const layouts = layoutsOf(`version: 1
name: shop
defaults: neutral
run: {to: 40s}
regions: [{id: eu, users: 50%, campuses: [a, b]}, {id: us, users: 50%, campuses: [c]}]
lines: [{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 40ms}]
traffic: {page: {background: [{rate: 12/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: ${servers}
    cores: 1
    threads: 20
    scaling: {by: cores, target: 50%, min: {eu: 2, us: 2}, max: {eu: 8, us: 8}}
    does: [logic: 9ms]
`);
    const minimum = layouts.sizes.filter(({ key }) => key.endsWith(".min")).slice(0, 1);
    const layout = withCounts(TODAY, minimum, () => 4);
    expect(layouts.overridesOf(layout)).toEqual([
      "services.web.scaling.min={eu: 4, us: 2}",
      ...(raised ? [`services.web.servers=${raised}`] : []),
    ]);
    const implied = layouts.itemsOf(layout).filter(({ isImplied }) => isImplied);
    expect(implied.map(({ from, to }) => [from, to])).toEqual(rows);
  },
);
