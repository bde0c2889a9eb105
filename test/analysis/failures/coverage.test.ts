import { expect, test } from "vitest";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { runOf } from "../../../src/analysis/search/disturbance.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { shop, shopTrials } from "./surveyed.ts";

/** The gate's verdicts after one seed. */
async function verdicts(gate: string, ...more: string[]) {
  const overrides = [`failures={${gate}}`, ...more];
  const scenario = shop(overrides);
  const gated = new Gate(requiredFailures(scenario), (flags) => flags.join(" "));
  await gated.addSeed(shopTrials(overrides), "1");
  return gated.rows.map((row) => gated.verdictOf(row).verdict);
}

const STOCK = "survive: [server/stock/down]";
/** One server handles 12.5 calls a second. */
const TIGHT = "services.stock={servers: 2, cores: 1, threads: 2, queue: 20, does: [logic: 80ms]}";
const rush = (from: string, to: string) => [
  "run.to=10min",
  `traffic.browse.background=[{from: 0s, to: 10min, rate: 3/s}, {from: ${from}, to: ${to}, rate: 14/s}]`,
];

test("a part fails while its own requests arrive, also behind a queue", async () => {
  const later = [...rush("0s", "3min"), "traffic.buy.background=[{from: 7min, to: 10min, rate: 2/s}]"];
  expect(await verdicts("contain: [partner/mailer/down]", ...later)).toEqual(["fail"]);
});

test("a spare that takes long to take over is still judged at the peak", async () => {
  const overrides = [TIGHT, ...rush("5min", "6min")];
  expect(await verdicts(`${STOCK}, within: 90s`, ...overrides)).toEqual(["fail"]);
});

test("a peak at the start of the run cannot be tested", async () => {
  expect(await verdicts(STOCK, ...rush("0s", "25s"))).toEqual(["undecided"]);
});

test("a part that hardly any request uses has not passed", async () => {
  const rare = "traffic.buy.background.0.rate=1/h";
  expect(await verdicts("survive: [partner/pay/down]", rare)).toEqual(["undecided"]);
});

test("core requests have to survive even without a goal", async () => {
  const gate = "survive: [partner/pay/down]";
  expect(await verdicts(gate)).toEqual(["fail"]);
  expect(await verdicts(gate, "requests.buy.core=false")).toEqual(["pass"]);
});

test("if calls stay in their zones, a server fails in each", async () => {
  const zones = [
    "regions=[{id: us, users: 100%, campuses: [a, b]}]",
    "traffic.browse.background.0.rate=32/s",
    "services.web.servers=4",
    "services.stock={servers: {a: 4, b: 2}, routing: sameZone, cores: 1, threads: 2, queue: 10, does: [logic: 80ms]}",
  ];
  expect(await verdicts(STOCK, ...zones)).toEqual(["pass", "fail"]);
});

test("the first cell of a region does not stand for a cell with fewer servers", async () => {
  const cells = [
    "regions=[{id: us, users: 50%, campuses: [a]}, {id: eu, users: 50%, campuses: [b, c]}]",
    "lines=[{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]",
    "sets.count=4",
    "services.stock={shards: sets, servers: 6, threads: 10, does: [logic: 2ms]}",
  ];
  expect(await verdicts("survive: [server/stock.eu/down]", ...cells)).toEqual(["pass", "fail"]);
});

test.each([
  ["set-00", [true, false, false]],
  ["*", [true, true, true]],
])("an accepted risk of %s covers no other set", (part, accepted) => {
  const gate = `failures={survive: [set/*/down], accept: [{failure: set/${part}/down, as: no spare, upTo: 50%, why: small}]}`;
  const required = requiredFailures(shop(["sets.count=3", "services.stock.does=[read: 1]", gate]));
  expect(required.map((entry) => entry.accepted !== undefined)).toEqual(accepted);
});

test("the runs of edge see that a request outside the core stays down", async () => {
  const scenario = shop([
    "requests.buy.core=false",
    "partners.pay.timeout=none",
    "services.web.calls={pay: {pool: 3, whenFull: fail}}",
    "budgets=[]",
    "faults=[{kind: grayPartner, partner: pay, silent: 100%, at: 20s, for: 20s}]",
  ]);
  const run = runOf(
    scenario,
    { kind: "faults", faults: scenario.faults, atMs: 20_000, lastsMs: 20_000 },
    1,
    20_000,
  );
  expect(await shopTrials().runAll([{ ...run, seed: "1", k: 1 }])).toMatchObject([
    { recovery: { how: "down" } },
  ]);
});
