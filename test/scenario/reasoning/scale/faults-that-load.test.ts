import { expect, test } from "vitest";
import { scaleLimits } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

const limitOf = (cause: string, overrides: string[]) =>
  Math.min(
    ...scaleLimits(web(...overrides)).flatMap(([name, limits]) =>
      name.split(/:| in /)[0] === cause ? limits : [],
    ),
  );
const fault = (keys: string) => `faults=[{kind: ${keys}, at: 5s, for: 5s}]`;
const does = (work: string) => `requests.get.does=[${work}]`;

/** Each of the five sets gets a fifth of the load, until the south's only set gets all of it. */
const REGIONS = [
  "regions=[{id: north, users: 80%, campuses: [n1, n2]}, {id: south, users: 20%, campuses: [s1]}]",
  "access.elsewhere=1s",
  "sets={count: 5, in: [n1, s1, n2, n1, n2]}",
];
const EVACUATION = fault("loseRegion, region: north");
const WORKERS = [does("write: 1"), "sets.storage.workers={count: 400, commit: 100ms}"];

test.each<[string, string, string[], string]>([
  [
    "sets.storage.commits",
    "a move",
    [...REGIONS, does("write: 1"), "sets.storage.commits=1000/s"],
    EVACUATION,
  ],
  ["sets.logic", "a move", [...REGIONS, does("logic: 100ms"), "sets.logic.servers=100"], EVACUATION],
  [
    "queues.mails",
    "a move",
    [
      ...REGIONS,
      does("publish: mails"),
      "queues.mails={consumers: 45, serviceTime: 100ms, allowedLag: 10s}",
      "traffic.load=0.44",
    ],
    EVACUATION,
  ],
  [
    "services.web",
    "a move",
    [...REGIONS, "services.web={servers: 200, cores: 1, threads: 10, does: [logic: 40ms]}"],
    EVACUATION,
  ],
  ["sets.storage.workers", "a slowdown", WORKERS, fault("slowDatabase, set: set-00, factor: 5")],
  [
    "sets.storage.reads",
    "a lost cache",
    [does("read: 1"), "sets.cache.hit=90%", "sets.storage.reads=1000/s"],
    fault("loseCache, sets: all"),
  ],
  [
    "partners.bank.limit",
    "a lost cache",
    [
      "services.web.does=[call: bank]",
      "services.web.calls.bank.cache={hit: 90%, entries: 1000}",
      "partners.bank={serviceTime: 10ms, limit: 1000/s}",
      "traffic.load=0.9",
    ],
    fault("loseCallCache, service: web"),
  ],
  [
    "sets.storage.commits",
    "a hot row",
    [does("write: row"), "sets={count: 4, storage: {commits: 1000/s}}", "items.row={count: 4}"],
    "items.row.count=1",
  ],
])("%s is idle at first, but %s makes it need 1/40 or finer", (cause, _, system, change) => {
  expect(limitOf(cause, system)).toBeGreaterThan(40);
  expect(limitOf(cause, [...system, change])).toBeLessThanOrEqual(40);
});

const LAG = "budgets=[{id: fresh, figure: lag, max: 4s}]";
const SETS = [does("write: 1"), "sets.count=4"];
const DATABASE = [
  does("call: db/put"),
  "databases.db={replicas: [{in: main-2}], writes: {put: [wait: 1ms]}}",
];

test.each<[string, number, string[]]>([
  ["sets", 100, [...SETS, fault("partitionReplicas, sets: [set-01], replicas: [2], callers: 0%")]],
  ["a named database", 400, [...DATABASE, fault("isolateCampus, idc: main-2")]],
  [
    "sets without a fault of replicas",
    Number.POSITIVE_INFINITY,
    [...SETS, fault("loseServers, service: web")],
  ],
])("a budget on the lag of %s allows 1/%d, for ten simulated writes within its limit", (_, k, overrides) => {
  expect(limitOf("a budget on lag", [...overrides, LAG])).toBeCloseTo(k);
});
