import { expect, test } from "vitest";
import { withoutWrittenFaults } from "../../../src/analysis/experiment/calm.ts";
import { busiestMs } from "../../../src/analysis/experiment/peaks.ts";
import { lossesEndMs } from "../../../src/analysis/failures/effects.ts";
import { instancesHit } from "../../../src/scenario/databases/instances.ts";
import { activeActions } from "../../../src/scenario/names.ts";
import {
  allFailures,
  failuresNamed,
  faultsAt,
  surveyedFailures,
} from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { FAILURE_GROUPS } from "../../../src/scenario/reasoning/failures/modes.ts";
import { isAmong, reachOfSteps } from "../../../src/scenario/reasoning/failures/reach.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { flowText } from "../../../src/scenario/text/flow-text.ts";
import { shop, shopTrials, TWO_REGIONS } from "./surveyed.ts";

const EVERYTHING = [
  ...TWO_REGIONS,
  "sets={count: 6, cache: {hit: 50%}}",
  "services.stock={shards: sets, servers: 12, threads: 10, does: [read: 1, publish: mails]}",
  "services.web.calls.stock={cache: {hit: 50%, entries: 100}}",
  "budgets=[]",
];
const all = allFailures(shop(EVERYTHING));
const idsOf = (pattern: string) => failuresNamed(all, pattern).map(({ id }) => id);

test("every group has failures, with unique identifiers and faults that a file accepts", () => {
  expect(new Set(all.map(({ group }) => group))).toEqual(new Set(FAILURE_GROUPS));
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
  const faults = all.flatMap((failure) => faultsAt(failure, "10s", "10s"));
  expect(shop([...EVERYTHING, `faults=${flowText(faults)}`]).faults).toHaveLength(faults.length);
});

test("a survey leaves out the parts that only neutral defaults describe", () => {
  const groups = surveyedFailures(allFailures(shop())).map(({ group }) => group);
  expect([...new Set(groups)]).toEqual(["server", "service", "partner", "queue", "consumer"]);
});

test("a survey counts the only server of a service once", () => {
  const lost = surveyedFailures(allFailures(shop())).filter(({ id }) => id.endsWith("/idle/down"));
  expect(lost.map(({ group }) => group)).toEqual(["service"]);
});

test("like parts are tried once, and each can be named", () => {
  expect(idsOf("set/*/down")).toEqual(["set/set-00/down", "set/set-02/down"]);
  expect(idsOf("set/set-04/down")).toEqual(["set/set-04/down"]);
  expect(idsOf("set/set-4/down")).toEqual(["set/set-04/down"]);
  expect(idsOf("set/set-")).toEqual([]);
});

test("a region that carries a detour is not like the others", () => {
  const pairs = ["ab", "ac", "bc"];
  const scenario = shop([
    `regions=${flowText([..."abc"].map((id) => ({ id, users: id === "a" ? "40%" : "30%", campuses: [`${id}-1`] })))}`,
    `lines=${flowText(pairs.map((id) => ({ id, between: [...id], bandwidth: "1Gbps", delay: "5ms" })))}`,
    `routes=${flowText(pairs.map((id) => ({ id, between: [...id], lines: [id], via: id === "ab" ? ["c"] : [] })))}`,
    ...["web", "idle"].map((service) => `services.${service}.servers={a: 2, b: 2, c: 2}`),
  ]);
  expect(failuresNamed(allFailures(scenario), "region/*/down").map(({ part }) => part)).toEqual([..."abc"]);
});

test("a server fails in one region, and has a spare only if another server is there", () => {
  expect(failuresNamed(all, "server/web/down")).toMatchObject([
    { hasSpare: true, faults: [{ servers: 1, region: "us" }] },
    { faults: [{ servers: 1, region: "eu" }] },
  ]);
  expect(failuresNamed(all, "server/idle.us/down")).toMatchObject([{ hasSpare: false, share: 1 }]);
});

test("a replica in the campus of its primary fails alone", () => {
  const faults = failuresNamed(all, "replica/db/down").flatMap((failure) => faultsAt(failure, "10s"));
  const scenario = shop([...EVERYTHING, `faults=${flowText(faults)}`]);
  expect(scenario.faults.map((fault) => "service" in fault && instancesHit(scenario, fault))).toEqual([
    [1],
    [2],
  ]);
  expect(() => shop(["faults.0.replica=1"])).toThrow(/replica/);
});

test("without its faults, a file keeps the parts that they implied, and only its earlier actions", () => {
  const overrides = [
    "faults=[{kind: loseCache, name: loseServers, sets: [set-02], at: 20s}]",
    "actions=[{set: services.web.servers, to: 4, at: 10s}, {set: services.web.servers, to: 5, at: 30s}]",
    "switches=[{name: more, set: services.web.servers, to: 6, at: 40s}]",
  ];
  const trials = shopTrials(overrides);
  const calm = trials.scenarioAt(withoutWrittenFaults(trials)) as ReturnType<typeof shop>;
  expect(calm).toMatchObject({ faults: [], budgets: [{ id: "browsing" }], sets: shop(overrides).sets });
  expect(activeActions(calm).map(({ to }) => to)).toEqual([4]);
});

test("failures begin with the busiest minute", () => {
  const scenario = shop(["run.to=10min", "traffic.buy.background=[{from: 200s, to: 260s, rate: 50/s}]"]);
  expect(busiestMs(scenario, { fromMs: 0, toMs: 600_000 })).toBe(200_000);
});

test.each([
  [[0, 0, 0, 0, 0], 0],
  [[1, 1, 0, 1, 0], 10_000],
  [[1, 0, 0, 0, 1], 5000],
  [[0, 0, 1, 0, 0], 15_000],
  [[1, 0, 0, 1, 1], null],
])("the losses %j end at %j ms", (bars, endMs) => expect(lossesEndMs(bars)).toBe(endMs));

test.each([
  ["leader", "sets.storage.replicas=3"],
  ["replica", "sets.storage.write=2"],
  ["broker", "queues.mails.brokers.failover=10s"],
  ["carrier", "carriers.uplink.bandwidth=100Gbps"],
  ["campus", "regions=[{id: main, users: 100%, campuses: [main-1, main-2, main-3]}]"],
])("a survey tries a %s that the file writes with default values", (group, override) => {
  const groupsWith = (...set: string[]) =>
    surveyedFailures(allFailures(shop(["services.stock.does=[write: 1]", ...set]))).map((one) => one.group);
  expect(groupsWith()).not.toContain(group);
  expect(groupsWith(override)).toContain(group);
});

const failureIn = (id: string, ...set: string[]) => failuresNamed(allFailures(shop(set)), id)[0];

test("a line gets the time to switch its route, and a data centre the time to replace its broker", () => {
  const route = "routes=[{id: us-eu, between: [us, eu], lines: [main, backup], switchTime: 50s}]";
  expect(failureIn("line/main/down", ...TWO_REGIONS, route)?.takeoverMs).toBeGreaterThan(54_000);
  expect(failureIn("campus/main-1/down", "queues.mails.brokers.failover=70s")?.takeoverMs).toBeGreaterThan(
    70_000,
  );
});

test("half of a service is half of its servers in each region", () => {
  const half = failureIn("service/web/half", ...TWO_REGIONS, "services.web.servers={us: 10, eu: 2}");
  expect(half?.faults).toMatchObject([
    { region: "us", servers: 5 },
    { region: "eu", servers: 1 },
  ]);
});

test.each([true, false])("requests need a broker only if they wait for it (confirms: %s)", (confirms) => {
  const broker = failureIn("broker/mails/down");
  const reach = reachOfSteps(shop([`queues.mails.confirms=${confirms}`]));
  expect(broker && isAmong(broker, reach.get("buy")?.needs)).toBe(confirms);
});

test("requests need the confirming broker of a bounded queue, but not its consumers", () => {
  const { needs } =
    reachOfSteps(shop(["queues.mails.confirms=true", "queues.mails.depthMax=99"])).get("buy") ?? {};
  const failures = ["broker/mails/down", "queue/mails/down"].flatMap((id) => failureIn(id) ?? []);
  expect(failures.map((failure) => isAmong(failure, needs))).toEqual([true, false]);
});

const IN_SETS = ["sets.count=3", "queues.mails.brokers.count=2"];

test.each(["consumer", "broker"])("a %s fails in one set, and the gate tries each set", (group) => {
  const setsOf = (part: string, ...more: string[]) =>
    requiredFailures(shop([...IN_SETS, ...more, `failures.survive=[${group}/${part}/down]`])).map(
      ({ failure }) => failure.faults[0]?.sets,
    );
  expect(setsOf("mails")).toEqual([["set-00"], ["set-01"], ["set-02"]]);
  expect(setsOf("mails.set-00")).toEqual([["set-00"]]);
  expect(setsOf("mails", "queues.mails.consumers={all: 4}")).toEqual([undefined]);
});

test.each([
  ["equal sets", [], "set-00"],
  [
    "unequal regions",
    [
      "regions=[{id: us, users: 20%, campuses: [a]}, {id: eu, users: 80%, campuses: [b]}]",
      "lines=[{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]",
    ],
    "set-01",
  ],
  [
    "a hot row",
    [
      "items={a: {count: 1}, b: {count: 99, hot: {count: 1, share: 50%}}}",
      "requests.buy.does=[write: b, publish: mails]",
    ],
    "set-01",
  ],
])("a survey tries the consumer of the busiest set, with %s", (_, overrides, set) => {
  const surveyed = surveyedFailures(allFailures(shop([...IN_SETS, ...overrides])));
  expect(surveyed.filter(({ group, mode }) => group === "consumer" && mode === "down")).toMatchObject([
    { id: "consumer/mails/down", faults: [{ sets: [set] }] },
  ]);
});

test("the label of a server counts the servers of its set", () => {
  const inSets = ["sets.count=3", "services.stock.shards=sets", "services.stock.servers=6"];
  expect(failureIn("server/stock/down", ...inSets)?.label).toMatch(/ 2 servers .* set-00/);
});
