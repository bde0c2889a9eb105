import { expect, test } from "vitest";
import { CaseSimulator } from "../../../../src/analysis/capacity/order/cases.ts";
import { TODAY, withCounts } from "../../../../src/analysis/capacity/order/layout.ts";
import { Purchases } from "../../../../src/analysis/capacity/order/purchases.ts";
import { recommend } from "../../../../src/analysis/capacity/order/recommend.ts";
import { shopTrials } from "./order-of.ts";

/** The overrides of the recommended option, for three times the traffic of the shop. */
async function purchasesOf(...overrides: string[]) {
  const trials = shopTrials(overrides, ["traffic.load=3"]);
  const { purchases, chosen } = await recommend(trials, 3, "hongbao capacity shop.yaml");
  return { recommended: chosen && purchases.layouts.overridesOf(chosen.layout) };
}

const REGION = "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]";
const SERVERS = "services.web.servers";

test("To survive the loss of its largest data centre, a service gets servers only in the others.", async () => {
  const { recommended } = await purchasesOf(
    REGION,
    `${SERVERS}={a: 6, b: 1, c: 1}`,
    "services.web.does=[logic: 90ms]",
    "failures={survive: [campus/*/down]}",
  );
  expect(recommended).toEqual([`${SERVERS}={a: 6, b: 2, c: 2}`]);
});

test("If calls stay in their data centre, the one with the fewest servers gets the new ones.", async () => {
  const { recommended } = await purchasesOf(
    REGION,
    `${SERVERS}={a: 2, b: 2, c: 1}`,
    "services.web.routing=sameZone",
  );
  expect(recommended).toEqual([`${SERVERS}={a: 2, b: 2, c: 2}`]);
});

test("A data centre that the file's own fault takes gets no servers, although it has the fewest.", async () => {
  const { recommended } = await purchasesOf(
    REGION,
    `${SERVERS}={a: 2, b: 2, c: 1}`,
    "access.failover=1s",
    "budgets.up.min=90%",
    "faults=[{kind: loseIdc, idc: c, at: 1s}]",
  );
  expect(recommended).toEqual([`${SERVERS}={a: 3, b: 2, c: 1}`]);
});

/** Retries during the congestion overload web. More servers absorb them, and more bandwidth avoids them. */
const CONGESTED = [
  "run.to=50s",
  "carriers={uplink: {bandwidth: 10Mbps}, downlink: {bandwidth: 20Mbps}}",
  "client={timeout: {wifi: 1s, cellular: 1s}, retries: 3, retryPause: 100ms}",
  "traffic.page.background=[{rate: 33/s}]",
  "requests.page.bytes={up: 500B, down: 20kB}",
  "services.web={servers: 2, cores: 1, threads: 100, does: [logic: 14ms]}",
  "faults=[{kind: congestCarrier, region: main, carrier: mobile, capacity: 10%, at: 10s, for: 15s}]",
  "budgets.up.min=85%",
];

test.each([
  ["20k", SERVERS],
  ["20", "carriers.entries.mobile.downlink.bandwidth"],
])("If bandwidth at %s EUR/Gbps and servers both help, the cheaper one is bought.", async (price, key) => {
  const { recommended } = await purchasesOf(...CONGESTED, `costs.carrierBandwidth=${price} EUR/Gbps/month`);
  expect(recommended?.map((set) => set.split("=")[0])).toEqual([key]);
});

test("The servers that new sets have brought along stay when these sets are given back.", async () => {
  const trials = shopTrials([
    "sets={count: 2, storage: {commits: 30/s}}",
    "services.web={shards: sets, servers: 2, cores: 1, threads: 100, does: [logic: 1ms, write: 1]}",
    "costs.set=600 EUR/month",
  ]);
  const { layouts } = await Purchases.of(new CaseSimulator(trials, "hongbao capacity shop.yaml"));
  const sets = layouts.sizes.filter(({ key }) => key === "sets.count");
  const withMoreSets = layouts.withRoom(withCounts(TODAY, sets, () => 4));
  expect(layouts.overridesOf(withMoreSets)).toEqual([`${SERVERS}=4`, "sets.count=4"]);
  expect(layouts.overridesOf(withCounts(withMoreSets, sets, () => 2))).toEqual([`${SERVERS}=4`]);
});
