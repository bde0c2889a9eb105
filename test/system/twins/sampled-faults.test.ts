// Faults of sampled services, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { serverPlaces } from "../../../src/run/server-places.ts";
import { load } from "../../scenario/small.ts";
import { errors, expectAlike, type Metric, meanMs, meanOf, twinsAt } from "./scaled-twins.ts";

/** The cores of api are 60 % busy. */
const SYSTEM = `version: 1
name: servers
defaults: neutral
run: {to: 12s}
client: {retries: 0}
traffic: {page: {background: [{rate: 4000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 120, threads: none, does: [call: api], calls: {api: {timeout: 1s}}}
  api: {servers: 100, cores: 2, threads: 100, health: {every: 2s}, does: [logic: {exponential: 30ms}]}
`;
const REGIONS =
  "regions=[{id: a, users: 70%, campuses: [a1, a2]}, {id: b, users: 30%, campuses: [b1, b2, b3]}]";

const faults = (...list: string[]) => `faults=[${list.map((keys) => `{service: api, ${keys}}`)}]`;
const lose = (servers: number, when = "at: 2s, for: 8s") => `kind: loseServers, servers: ${servers}, ${when}`;
const gray = (keys: string) => faults(`kind: grayService, at: 2s, for: 8s, ${keys}`);
const api = (keys: string) => `services.api={threads: 100, ${keys}}`;
const TEN_SERVERS = api("servers: 10, cores: 4, queue: 200, does: [logic: {exponential: 6ms}]");

test.each<[string, number, string[]]>([
  ["one lost server", 40, [faults(lose(1))]],
  ["overlapping faults", 40, [faults(lose(2), lose(3, "at: 4s, for: 5s"))]],
  ["a fault that is split in two", 20, [faults(lose(2, "at: 2s, for: 3s"), lose(2, "at: 5s, for: 5s"))]],
  ["silent servers", 40, [gray("silent: 100%, servers: 2")]],
  ["immediate retries", 40, [faults(lose(3)), "services.web.calls.api.retries=1"]],
  ["three lost servers of four sets", 16, [faults(lose(3)), "sets.count=4", "services.api.shards=sets"]],
  ["unequal regions", 20, [faults(lose(1)), REGIONS]],
  ["an autoscaler", 10, [faults(lose(4)), "services.api.scaling={min: 100, max: 200, target: 70%}"]],
  [
    "all servers of four shards",
    20,
    [api("servers: 24, cores: 4, shards: 4, does: [logic: 5ms]"), faults(lose(24))],
  ],
])("With %s, dead servers get their share of the calls at 1/%i.", async (_, k, overrides) => {
  const twins = await twinsAt(k, SYSTEM, overrides);
  expectAlike(twins, errors, 1.15);
  const [real, scaled] = [twins.real, twins.scaled].map(([first]) =>
    first?.incidents?.map(({ hit }) => hit?.portion),
  );
  expect(scaled).toEqual(real);
});

test.each<[string, string[]]>([
  ["a slow server", [TEN_SERVERS, gray("slower: 3, servers: 1")]],
  ["a frozen server", [TEN_SERVERS, gray("frozen: true, servers: 1")]],
  [
    "a slow server that a balancer avoids",
    [TEN_SERVERS, gray("slower: 10, servers: 1"), "services.api.choose=leastBusy"],
  ],
  ["a dead server that attracts calls", [TEN_SERVERS, faults(lose(1)), "services.api.choose=leastBusy"]],
  [
    "threads that a slowdown fills",
    [api("servers: 10, does: [wait: {exponential: 100ms}]"), gray("slower: 4")],
  ],
])("The errors and the mean latency of %s are the real ones.", async (_, overrides) => {
  const twins = await twinsAt(20, SYSTEM, overrides);
  expectAlike(twins, errors, 1.25, 0.002);
  expectAlike(twins, meanMs, 1.25);
});

test.each(["wait", "fail"])(
  "Calls to a database that is down %s in the pool, as the real ones do.",
  async (whenDown) => {
    const twins = await twinsAt(20, SYSTEM, [
      "databases.db={cores: 16, maxConnections: 500, failover: 3s, replicas: [{in: main-2}], writes: {put: [logic: 2ms]}}",
      api(
        `servers: 10, queue: 50, does: [call: db/put], calls: {db: {pool: 10, whenFull: wait, whenDown: ${whenDown}}}`,
      ),
      "faults=[{kind: loseServers, service: db, servers: 1, at: 4s}]",
    ]);
    expect(meanOf(twins.real, errors)).toBeGreaterThan(0.1);
    expectAlike(twins, errors, 1.1);
    // The waiting calls reach the new primary all at once, so their backlog is pessimistic.
    expect(meanOf(twins.scaled, meanMs)).toBeGreaterThan(meanOf(twins.real, meanMs) / 1.25);
  },
);

test.each<[string, string[]]>([
  ["a long connect timeout", ["services.web.calls.api.connectTimeout=3s", gray("servers: 20, silent: 100%")]],
  ["a short one", ["services.web.calls.api.connectTimeout=200ms", gray("servers: 20, silent: 100%")]],
])("Sampled callers lose their threads to %s, as the real ones do.", async (_, overrides) => {
  const twins = await twinsAt(4, SYSTEM, [
    "traffic.page.background=[{rate: 2000/s}]",
    "services.web.servers=8",
    "services.web.threads=80",
    "services.web.queue=20",
    "services.api.health={answeredBy: nobody}",
    ...overrides,
  ]);
  expectAlike(twins, errors, 1.25);
  expectAlike(twins, meanMs, 1.25);
});

test.each(["kind: loseServers", "kind: grayService, silent: 100%", "kind: grayService, failures: 100%"])(
  "Checks that only connect remove the real servers of a sampled service: %s.",
  async (kind) => {
    const overrides = [
      TEN_SERVERS,
      "services.api.health={answeredBy: tcp, every: 1s}",
      faults(`${kind}, servers: 2, at: 2s, for: 8s`),
    ];
    expectAlike(await twinsAt(20, SYSTEM, overrides), errors, 1.25);
  },
);

test("Calls wait in the pool for a database that is down in another region, as the real ones do.", async () => {
  const twins = await twinsAt(20, SYSTEM, [
    "regions=[{id: a, users: 100%, campuses: [a1]}, {id: b, users: 0%, campuses: [b1]}]",
    "lines=[{id: sea, between: [a, b], bandwidth: 10Gbps, delay: 3ms}]",
    "databases.db={primary: b1, cores: 16, maxConnections: 500, writes: {put: [logic: 2ms]}}",
    api(
      "servers: {a: 10}, queue: 50, does: [call: db/put], calls: {db: {pool: 10, whenFull: wait, whenDown: wait}}",
    ),
    "faults=[{kind: loseServers, service: db, servers: 1, at: 4s, for: 3s}]",
  ]);
  expectAlike(twins, errors, 1.1);
});

test("A lost data centre takes its real servers.", async () => {
  const overrides = [
    REGIONS,
    api("servers: {a: 14, b: 6}, cores: 16, does: [logic: 5ms]"),
    "faults=[{kind: loseIdc, idc: b2, at: 2s, for: 8s}]",
  ];
  expectAlike(await twinsAt(10, SYSTEM, overrides), errors, 1.1);
  const places = serverPlaces(load(SYSTEM, overrides), 10).get("api");
  expect(Object.fromEntries(places ?? [])).toEqual({ a1: 7, a2: 7, b1: 2, b2: 2, b3: 2 });
});

test("The other servers take over the load of lost ones, and show it in their utilisation.", async () => {
  const twins = await twinsAt(40, SYSTEM, [faults(lose(5, "at: 0s")), "run.to=20s"]);
  const utilisation: Metric = ({ series }) => series.parts?.services?.api?.coresUtilisation?.[1];
  expect(meanOf(twins.real, utilisation)).toBeCloseTo(0.6 / 0.95, 1);
  expectAlike(twins, utilisation, 1.025);
});
