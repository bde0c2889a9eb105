import { expect, test } from "vitest";
import { Layouts, TODAY, withCounts } from "../../../src/analysis/capacity/order/layout.ts";
import { sizesOf } from "../../../src/analysis/capacity/order/sizes.ts";
import { enlarged } from "../../../src/analysis/fixes/loop/candidates.ts";
import { changeOf } from "../../../src/analysis/fixes/loop/design.ts";
import { sizeCandidates } from "../../../src/analysis/fixes/size-candidates.ts";
import { isScalingMinimum } from "../../../src/result/capacity/order.ts";
import { headroomByPart } from "../../../src/result/parts/headroom.ts";
import { raisedTo } from "../../../src/scenario/places/surviving.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { flowText } from "../../../src/scenario/text/flow-text.ts";
import { shopTrials } from "../capacity/order/order-of.ts";

async function runOf(overrides: readonly string[]) {
  const trials = shopTrials(["run.to=10s", "run.drain=2s", ...overrides]);
  return { trials, scenario: trials.scenarioAt([]) as Scenario, result: await trials.result([]) };
}

/** The change that doubles the saturated sizes of the shop whose keys begin like this. */
async function doubled(prefix: string, overrides: readonly string[]) {
  const { scenario, result } = await runOf(overrides);
  const levers = sizeCandidates(scenario, result).saturated.filter(({ key }) => key.startsWith(prefix));
  return changeOf(enlarged(scenario, levers, 2));
}

const SERVERS = "services.web.servers";
/** East and west each need 4.5 servers, and south one. */
const REGIONS = [
  "traffic.load=8",
  "regions=[{id: east, users: 46%, campuses: [e1, e2]}, {id: west, users: 46%, campuses: [w]}, {id: south, users: 8%, campuses: [s]}]",
];

test.each([
  ["{e1: 3, e2: 1, w: 12, s: 3}", "{e1: 4, e2: 4, w: 12, s: 3}", []],
  ["{e1: 2, e2: 1, w: 2, s: 3}", "{e1: 3, e2: 3, w: 4, s: 3}", []],
  ["{east: 2, west: 16, south: 6}", "{east: 4, west: 16, south: 6}", ["services.web.shards=2"]],
  ["9", "{east: 6, west: 6, south: 3}", ["services.web.shards=sets"]],
  [
    "{e1: 2, e2: 1, w: 12, s: 3}",
    "{e1: 4, e2: 1, w: 12, s: 3}",
    ["faults=[{kind: loseIdc, idc: e2, at: 1s}]"],
  ],
])(
  "A fix adds servers in the regions that lack them, where the fewest are: %s",
  async (today, fixed, more) => {
    const { overrides } = await doubled(SERVERS, [...REGIONS, `${SERVERS}=${today}`, ...more]);
    expect(overrides).toEqual([`${SERVERS}=${fixed}`]);
  },
);

test("A fix adds access servers only in the region that lacks them.", async () => {
  const access =
    "access={servers: {east: 2, west: 20, south: 4}, workers: 1, balancing: region, serviceTime: 50ms}";
  const { overrides } = await doubled("access.servers", [...REGIONS, `${SERVERS}=30`, access]);
  expect(overrides).toEqual(["access.servers={east: 4, west: 20, south: 4}"]);
});

/** The downlinks of both carriers together get 5 Mbps. */
const carriers = (downlink: string, thin: string, wide: string) => [
  "bytes={other: {up: 1kB, down: 50kB}}",
  "costs={carrierBandwidth: 1k EUR/Gbps/month}",
  `carriers={uplink: {bandwidth: 1Gbps}, downlink: {${downlink}}, entries: [{id: thin, ${thin}}, {id: wide, ${wide}}]}`,
];
const share = (percent: number) => `wifi: ${percent}%, cellular: ${percent}%`;
const THIN = "carriers.entries.thin.downlink";
const OWN_LINK = carriers("bandwidth: 1Gbps", `${share(50)}, downlink: {bandwidth: 1Mbps}`, share(50));

test.each([
  ["has a link of its own", OWN_LINK, [`${THIN}.bandwidth=2Mbps`], 1],
  ["shares a key", carriers("bandwidth: 3Mbps", share(95), share(5)), [`${THIN}.bandwidth=6Mbps`], 3],
  [
    "shares a buffer",
    carriers("bandwidth: 3Mbps, buffer: 1s", share(95), share(5)),
    [`${THIN}.bandwidth=6Mbps`, `${THIN}.buffer=1s`],
    3,
  ],
  [
    "is like the others",
    carriers("bandwidth: 1Mbps", share(50), share(50)),
    ["carriers.downlink.bandwidth=2Mbps"],
    2,
  ],
])(
  "Fixes and plans enlarge only the congested link of a carrier that %s.",
  async (_, system, overrides, cost) => {
    expect(await doubled("carriers", system)).toMatchObject({ overrides, cost: expect.closeTo(cost) });
    const { scenario, result } = await runOf(system);
    const busiest = headroomByPart(result).find(({ load }) => load.kind.family === "carriers");
    const bought = sizesOf(scenario, result).filter((size) => busiest && size.relieves(busiest.load));
    expect(bought.map(({ key }) => key)).toEqual([overrides[0]?.split("=")[0]]);
  },
);

test("A default carrier that gets a link of its own leaves the other carriers as they are.", async () => {
  const { trials, scenario } = await runOf([]);
  const changed = trials.scenarioAt(["carriers.entries.mobile.downlink.bandwidth=2Mbps"]) as Scenario;
  expect(changed.carriers.entries.map(({ downlink, ...entry }) => entry)).toEqual(scenario.carriers.entries);
});

test("The losses of a congested downlink do not count against the uplink.", async () => {
  const { result } = await runOf(OWN_LINK);
  const losing = headroomByPart(result).filter(({ lost }) => lost > 0);
  expect(losing.map(({ load }) => [load.part, load.kind.metric])).toEqual([["main/thin", "downUtilisation"]]);
});

test.each([
  ["{a: 2, b: 40}", "{a: 2, b: 6}"],
  ["{a: 20, b: 22}", "{a: 4, b: 4}"],
])("A higher minimum stays within the maximum of each data centre: %s", async (maximum, minimum) => {
  const { trials, scenario, result } = await runOf([
    "traffic.load=4",
    "regions=[{id: eu, users: 100%, campuses: [a, b]}]",
    `${SERVERS}={a: 1, b: 3}`,
    `services.web.scaling={by: cores, target: 60%, min: {a: 1, b: 3}, max: ${maximum}, every: 30s}`,
  ]);
  const expected = [`${SERVERS}=${minimum}`, `services.web.scaling.min=${minimum}`];
  const levers = sizeCandidates(scenario, result).saturated.filter(({ key }) => key === SERVERS);
  expect(changeOf(enlarged(scenario, levers, 2)).overrides).toEqual(expected);

  const service = scenario.services?.web;
  expect(service && flowText(raisedTo(scenario, service, { a: 1, b: 3 }, 8))).toBe(minimum);

  const layouts = new Layouts(sizesOf(scenario, result), (set) => trials.scenarioAt(set) as Scenario);
  const planned = layouts.overridesOf(withCounts(TODAY, layouts.sizes.filter(isScalingMinimum), () => 8));
  expect(planned).toEqual(expected.toReversed());
});
