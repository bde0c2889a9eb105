/** Systems with their catastrophes, and the budgets that none of these may pass. A new fault, figure or kind of part is added here. */
import type { BudgetFigureName } from "../../../src/result/figures/budget-figures.ts";
import {
  APART,
  type Faults,
  gray,
  grayPartner,
  HOME_LOST,
  OF_CARRIER,
  OF_FAR_REGION,
  OF_SET,
  OF_SET_REPLICA,
  ofBroker,
  ofCampus,
  ofConsumers,
  ofPart,
  ofQueue,
  ofServers,
  ofSet,
} from "./faults.ts";
import {
  BASE,
  does,
  type Keys,
  merged,
  namesOf,
  PACKETS,
  PARTS,
  SPELLINGS,
  type Spelling,
  system,
  TWO_REGIONS,
  viaWeb,
  WORLDS,
} from "./systems.ts";

export type Budget = Keys & { readonly id: string; readonly figure: BudgetFigureName };

export interface Row {
  /** The family, a colon, and the way in which the part is written. */
  readonly name: string;
  readonly file: Keys;
  readonly faults: Faults;
  /** Each list has runs of its own, because a budget on losses takes them out of latencies and ages. */
  readonly lists: readonly (readonly Budget[])[];
}

/** The name of the catastrophe in a file. */
export const FAULT = "f";

const row = (name: string, file: Keys, faults: Faults, ...lists: Budget[][]): Row => ({
  name,
  file,
  faults,
  lists,
});

const budget = (figure: BudgetFigureName, keys: Keys, variant?: string): Budget => ({
  id: variant === undefined ? figure : `${figure}-${variant}`,
  figure,
  ...keys,
});

/** A time that never ends exceeds every limit, also one that is longer than the run. */
const endless = (figure: BudgetFigureName, keys: Keys = {}) =>
  ["5s", "2min", "1h"].map((max) => budget(figure, { ...keys, max }, max));

const inPeriods = (figure: BudgetFigureName, keys: Keys) => [
  budget(figure, { ...keys, when: { during: FAULT } }, "during"),
  budget(figure, { ...keys, slices: { each: "10s" } }, "slices"),
];

const SHARES = [
  budget("availability", { min: "80%" }),
  ...inPeriods("availability", { min: "50%" }),
  budget("goodput", { min: "2.5/s" }),
  ...inPeriods("goodput", { min: "2/s" }),
  ...["2s", "30s"].map((max) => budget("recovery", { fault: FAULT, max }, max)),
];

const P90 = { step: "get", quantile: "90%", max: "2s" };
const TIMES = [
  budget("latency", P90),
  budget("latency", { ...P90, clock: "service" }, "service"),
  ...inPeriods("latency", P90),
  budget("meanLatency", { step: "get", max: "2s" }),
];

const agesOf = (queue: string) => [
  ...endless("queueAge", { queue }),
  ...inPeriods("queueAge", { queue, max: "5s" }),
  ...endless("bookLag", { book: queue, quantile: "90%" }),
];
const AGES = [...agesOf("q"), ...endless("allRight", { of: "q", fault: FAULT })];
const RECORDS = [budget("lateRecords", { of: "q", max: "20%" }), budget("wrongRecords", { of: "q", max: 0 })];

const called = SPELLINGS.map((spelling) =>
  spelling[1]?.startsWith("consumer")
    ? row(`queue:${spelling.join("/")}`, system(...spelling), ofPart(...spelling), AGES, RECORDS)
    : row(`request:${spelling.join("/")}`, system(...spelling), ofPart(...spelling), SHARES, TIMES),
);

/** Five calls a second of 1 s each swamp one core, so the part works only behind a warm cache. */
const cached = (cache: Keys, ...more: Keys[]) =>
  merged(
    system("plain"),
    {
      services: {
        x: { servers: { c: 1 }, does: [{ logic: "1s" }] },
        web: { calls: { x: { timeout: "900ms", cache: { hit: "100%", entries: 1000, ...cache } } } },
      },
    },
    ...more,
  );
const IN_BOTH = { servers: { e: 1 } };

const spares = [
  row("cache:zone", cached({ in: "b" }), ofCampus("b"), SHARES, TIMES),
  row(
    "cache:standby",
    cached({}, TWO_REGIONS, { access: { elsewhere: "1s" }, services: { x: IN_BOTH, web: IN_BOTH } }),
    HOME_LOST,
    SHARES,
    TIMES,
  ),
  row(
    "scaling:replaced",
    merged(system("zone"), {
      services: { x: { scaling: { min: { b: 2 }, max: { b: 4 }, every: "1s", replaceAfter: "1s" } } },
    }),
    ofPart("zone"),
    SHARES,
    TIMES,
  ),
];

const ITEMS = { items: { i: { count: 100 } } };
const WRITING = merged(BASE, does({ write: 1 }));

const sets = Object.entries({
  own: WRITING,
  web: viaWeb({ write: 1 }),
  item: { ...does({ write: "i" }), ...ITEMS },
  closed: { ...does({ read: 1 }), ...WORLDS.closed },
}).map(([name, file]) =>
  row(`set:${name}`, merged(BASE, file), OF_SET, [...SHARES, budget("blastRadius", { max: "50%" })], TIMES),
);

const withQueue = (keys: Keys, more: Keys = {}) =>
  merged(BASE, viaWeb({ publish: "q" }), { queues: { q: { consumers: 4, ...keys } } }, more);

const queue = (name: string, keys: Keys, more: Keys = {}, faults: Faults = {}): Row =>
  row(`queue:${name}`, withQueue(keys, more), { ...ofQueue("q"), ...faults }, AGES, RECORDS);

const CONFIRMING = { confirms: true, brokers: { count: 1 } };
const ONE_FROZEN = { ...ofConsumers("q", 1).frozen, consumers: 1 };

const NO_DRAIN = { run: { drain: "0s" } };

const queues = [
  queue("set", {}),
  queue("shared", { consumers: { all: 4 } }, { sets: { count: 2 } }),
  queue("unlimited", { consumers: "none" }),
  queue("partitions", { partitions: 2, readBy: "owner" }),
  queue("batch", { batch: { size: 5 } }),
  queue("spill", { depthMax: 5, whenFull: "spill" }),
  queue("ring", { depthMax: 5, whenFull: "dropOldest" }),
  queue("prefetch", { prefetch: 1000 }, {}, ofConsumers("q", 4)),
  queue("timeouts", { sessionTimeout: "5s", visibilityTimeout: "10s" }, {}, ofConsumers("q", 4)),
  queue("ttl", { ttl: "3s" }),
  queue("oneBroker", { brokers: { count: 1 } }, {}, ofBroker("q")),
  row(
    "queue:majority",
    withQueue({ brokers: { count: 3 } }, { faults: [{ ...ofBroker("q", 2).broker, at: "0s" }] }),
    ofBroker("q", 1),
    AGES,
    RECORDS,
  ),
  row("queue:confirms", withQueue(CONFIRMING), ofBroker("q"), AGES, RECORDS, SHARES, TIMES),
  row("queue:confirms/closed", withQueue(CONFIRMING, WORLDS.closed), ofBroker("q"), AGES, SHARES, TIMES),
  row(
    "queue:confirms/direct",
    withQueue({ ...CONFIRMING, in: ["b"] }, does({ publish: "q" })),
    { ...ofBroker("q"), ...ofCampus("b") },
    AGES,
    SHARES,
  ),
  row("queue:oneConsumer", withQueue({}), { frozen: ONE_FROZEN }, endless("queueAge", { queue: "q" }), [
    budget("wrongRecords", { of: "q", max: 0 }),
  ]),
  row("queue:owner", withQueue({ partitions: 4, readBy: "owner" }), { frozen: ONE_FROZEN }, AGES, RECORDS),
  queue("zone", { in: ["b"] }, {}, ofCampus("b")),
  queue("remote", { in: ["e"] }, TWO_REGIONS, { ...ofCampus("e"), ...OF_FAR_REGION }),
  queue("noDrain", {}, NO_DRAIN),
  row(
    "queue:wallet",
    { ...PACKETS, queues: { reconciliation: { enabled: false } } },
    ofQueue("wallet"),
    [...agesOf("wallet"), ...endless("moneyRight", { fault: FAULT })],
    [
      budget("lateCredits", { max: "20%" }),
      budget("ledgerError", { max: "0 CNY" }),
      budget("count", { of: "money.missingCredits", max: 0 }),
    ],
  ),
];

const database = (keys: Keys, more: Keys = {}, steps: Keys[] = [{ call: "x/w" }]) =>
  merged(BASE, PARTS.database.file, viaWeb(...steps), more, {
    databases: { x: { primary: "a", ...keys } },
    services: { web: { calls: { x: { timeout: "1s" } } } },
  });
const pair = (storage: Keys = {}, more: Keys = {}) =>
  merged(
    WRITING,
    { sets: { storage: { replicas: 2, write: 1, failover: { decidedBy: "outside" }, ...storage } } },
    more,
  );

const NEAR = { replicas: [{ in: "b" }] };
const NEAR_SYNC = { replicas: [{ in: "b", sync: true }] };
const REMOTE_REPLICA = { replicas: [{ in: "e" }] };
const FAR_SET = { placement: [0, 0], regions: [0, 1] };
const OF_NEAR = { ...ofServers({ in: "b" }), ...ofCampus("b"), ...APART };
const LAG = [...endless("lag"), ...inPeriods("lag", { max: "5s" })];

const replicas = [
  row("replica:database", database(NEAR), OF_NEAR, LAG),
  row("replica:database/sync", database({ ...NEAR_SYNC, ackTimeout: "500ms" }), OF_NEAR, LAG),
  row(
    "replica:database/remote",
    database(REMOTE_REPLICA, TWO_REGIONS),
    { ...ofServers({ in: "e" }), ...ofCampus("e"), ...OF_FAR_REGION },
    LAG,
  ),
  row("replica:set", pair(), { ...OF_SET_REPLICA, ...ofCampus("b"), ...APART }, LAG),
  row("replica:set/noDrain", pair({}, NO_DRAIN), OF_SET_REPLICA, LAG),
  row("replica:set/three", WRITING, { ...OF_SET_REPLICA, ...APART }, LAG),
  row(
    "replica:set/leaderless",
    pair({ mode: "leaderless", failover: null }),
    { ...OF_SET_REPLICA, ...APART },
    LAG,
  ),
  row("replica:set/remote", pair(FAR_SET, TWO_REGIONS), { ...OF_SET_REPLICA, ...OF_FAR_REGION }, LAG),
];

const STALE = [budget("staleReads", { max: "20%" }), ...inPeriods("staleReads", { max: "20%" })];
const PAUSE = { wait: "500ms" };
const WRITE = { call: "x/w" };
const REREAD = { call: "x/r", from: "replica" };

const stale = [
  row("stale:database", database(NEAR, {}, [WRITE, PAUSE, REREAD]), APART, STALE),
  row(
    "stale:set",
    pair({}, { ...viaWeb({ write: "i" }, PAUSE, { read: "i" }), ...ITEMS }),
    { stuck: OF_SET_REPLICA.stuck },
    STALE,
  ),
  // The first read is always stale, so that the healthy twin has an age, too.
  row(
    "stale:age",
    database({ replicas: [{ in: "b", lag: "100ms" }] }, {}, [WRITE, REREAD, PAUSE, REREAD]),
    APART,
    [budget("staleAge", { quantile: "90%", max: "200ms" })],
  ),
];

const RTO = endless("rto", { of: "x" });
const PRIMARIES: readonly Spelling[] = [
  ["database"],
  ["database", "direct"],
  ["database", "consumer"],
  ["database", "web", "closed"],
  ["remoteDatabase"],
  ["remoteDatabase", "consumer"],
];
const QUICK = { failover: "1s" };
const USELESS = { errors: gray({ failures: "100%" }), delayed: gray({ delay: "10h" }) };

const MASKED = {
  requests: { get: { home: "new" } },
  sets: { count: 2 },
  actions: [{ set: "sets.masked", to: "set-00", at: "10s" }],
};

const primaries = [
  row("primary:set", WRITING, OF_SET, endless("rto", { of: "sets" })),
  row("primary:set/quorum", pair({ write: 2 }), OF_SET_REPLICA, endless("rto", { of: "sets" })),
  row(
    "primary:set/masked",
    merged(pair({ write: 2 }), MASKED),
    { dead: OF_SET.dead, noQuorum: OF_SET_REPLICA.dead, ...ofCampus("a") },
    endless("rto", { of: "set-00" }),
  ),
  ...PRIMARIES.map((spelling) =>
    row(`primary:${spelling.join("/")}`, system(...spelling), { ...ofPart(...spelling), ...USELESS }, RTO),
  ),
  row("primary:sync", database(NEAR_SYNC), OF_NEAR, RTO),
  row(
    "primary:onlySync",
    database({
      replicas: [{ in: "a", sync: true }, { in: "b" }],
      ...QUICK,
      ackTimeout: "1s",
      promotion: { candidates: "sync" },
    }),
    { ...ofServers({ in: "a" }), ...ofCampus("a") },
    RTO,
  ),
  row(
    "primary:lagMax",
    database({ ...NEAR, ...QUICK, promotion: { lagMax: "1kB" } }, { faults: [{ ...APART.apart, at: "0s" }] }),
    { ...ofServers({ in: "a" }), ...ofCampus("a") },
    RTO,
  ),
];

const LOST_COUNT = budget("count", { of: "staleness.lostWrites", max: 5 });
const LOSS = [budget("rpo", { of: "x", max: "5s" }), budget("lostWrites", { of: "x", max: 5 }), LOST_COUNT];
const SET_LOSS = [
  budget("rpo", { of: "set-00", max: "5s" }),
  budget("lostWrites", { of: "sets", max: 5 }),
  LOST_COUNT,
];
/** The replica is cut off from the start, so all writes are lost with the primary. */
const BEHIND = { ...TWO_REGIONS, faults: [{ ...OF_FAR_REGION.cut, at: "0s" }] };
const PLACE_LOST = { campusLost: ofCampus("a").campusLost, ...HOME_LOST };
const OF_PRIMARY = { dead: ofServers({ servers: 1 }).dead, all: ofServers().dead, ...PLACE_LOST };
const OF_LEADER = { dead: ofSet("crashReplica", { replica: 0, disk: "lost" }), ...PLACE_LOST };

/** No write is under way when the primary fails, so none is lost by chance. */
const PAUSED = {
  traffic: {
    get: {
      background: [
        { from: "0s", to: "18s", rate: "5/s" },
        { from: "22s", to: "1h", rate: "5/s" },
      ],
    },
  },
};

const losses = [
  row("loss:alone", database({}), OF_PRIMARY, LOSS),
  row("loss:async", database(REMOTE_REPLICA, BEHIND), OF_PRIMARY, LOSS),
  row("loss:failover", database({ ...REMOTE_REPLICA, failover: "10s" }, BEHIND), OF_PRIMARY, LOSS),
  row(
    "loss:semiSync",
    database({ replicas: [{ in: "e", sync: true }], ackTimeout: "200ms", failover: "10s" }, BEHIND),
    OF_PRIMARY,
    LOSS,
  ),
  row("loss:exposed", database({ ...NEAR, failover: "10s" }, PAUSED), OF_PRIMARY, [
    budget("rpo", { of: "x", max: "0s" }),
    budget("lostWrites", { of: "x", max: 0 }),
    { ...LOST_COUNT, max: 0 },
  ]),
  row("loss:set/exposed", pair({}, PAUSED), OF_LEADER, [
    budget("rpo", { of: "sets", max: "0s" }),
    budget("lostWrites", { of: "set-00", max: 0 }),
    { ...LOST_COUNT, max: 0 },
  ]),
  row(
    "loss:item/exposed",
    pair({}, { ...PAUSED, ...does({ write: "i" }), ...ITEMS }),
    { dead: OF_LEADER.dead },
    [budget("wrongRecords", { of: "i", max: 0 })],
  ),
  row("loss:set", pair(FAR_SET, BEHIND), OF_LEADER, SET_LOSS),
  row("loss:set/alone", pair({ replicas: 1, failover: null }), OF_LEADER, SET_LOSS),
];

const NO_MASK = { requests: { get: { home: "new" } }, sets: { count: 2, health: { maskedMax: "0%" } } };
const MASK = [
  ...["2s", "30s"].map((max) => budget("timeToMask", { fault: FAULT, max }, max)),
  budget("blastRadius", { max: "25%" }),
];
const CELLS: readonly Spelling[] = [
  ["cells"],
  ["cells", "direct"],
  ["cells", "web", "closed"],
  ["cells", "direct", "closed"],
];
const EDGE = system("plain", "web", "gala");
const blastOf = (of: string) => [budget("blastRadius", { of, max: "10%" })];

const blasts = [
  ...CELLS.map((spelling) =>
    row(`mask:${spelling.join("/")}`, merged(system(...spelling), NO_MASK), ofServers({ shards: 1 }), MASK),
  ),
  row(
    "mask:checks",
    merged(system("cells"), NO_MASK, {
      sets: { health: { maskedMax: null, byCalls: false } },
      services: { x: { health: { answeredBy: "nobody" } } },
    }),
    ofServers({ shards: 1 }),
    MASK,
  ),
  row(
    "mask:shared",
    merged(system("plain", "direct"), does({ call: "x" }, { write: 1 })),
    ofPart("plain", "direct"),
    blastOf("sets"),
  ),
  row("mask:sets", merged(WRITING, NO_MASK), OF_SET, MASK),
  row("edge:carriers", EDGE, OF_CARRIER, blastOf("carriers")),
  row("edge:clusters", EDGE, { ...ofCampus("a"), ...HOME_LOST }, blastOf("clusters")),
];

function load(name: string, of: string, file: Keys, faults: Faults): Row {
  const keys = { of, max: "60%", ...(of === "services" && { parts: ["x"] }) };
  return row(`load:${name}`, file, faults, [budget("utilisation", keys), ...inPeriods("utilisation", keys)]);
}

const partner = (x: Keys) => merged(system("partner"), { partners: { x } });
const SLOW_PARTNER = { swamped: grayPartner({ slower: 1000 }) };
const SLOW_SET = { swamped: ofSet("slowDatabase", { factor: 1000 }) };
const SILENT = { silent: ofServers().silent };

const loads = [
  ...namesOf(PARTS)
    .filter((part) => part !== "partner")
    .map((part) => load(part, "services", system(part), { swamped: gray({ slower: 1000 }), ...ofServers() })),
  load("connections", "partners", partner({ connections: 2 }), SLOW_PARTNER),
  load("refusing", "partners", partner({ connections: 2, whenFull: "refuse" }), SLOW_PARTNER),
  load(
    "pool",
    "calls",
    merged(system("plain"), { services: { web: { calls: { x: { pool: 2, whenFull: "fail" } } } } }),
    SILENT,
  ),
  load("queue", "queues", system("plain", "consumer"), { ...SILENT, stopped: ofQueue("q").stopped }),
  load("set", "sets", merged(WRITING, { sets: { storage: { commits: "50/s" } } }), {
    ...SLOW_SET,
    hangs: OF_SET.hangs,
  }),
  load("item", "items", merged(BASE, does({ write: "i" }), { items: { i: {} } }), SLOW_SET),
  load("line", "lines", system("remote"), {
    swamped: { kind: "degradeLine", line: "sea", bandwidth: "0.0001%" },
  }),
  load("carrier", "carriers", EDGE, { swamped: OF_CARRIER.narrow }),
];

const RETRYING = { requests: { get: { retries: 3, timeout: "1s" } } };

const retries = [
  ...(["open", "closed"] as const).map((world) =>
    row(`retry:${world}`, merged(system("plain", "direct", world), RETRYING), ofServers(), [
      budget("amplification", { max: 1.5 }),
      budget("failed", { max: "20%" }),
    ]),
  ),
  row(
    "retry:busy",
    merged(system("plain", "direct"), { access: { servers: 1, workers: 2, queueMax: 1 } }),
    SILENT,
    [budget("refused", { max: "20%" })],
  ),
];

const sale = (stock: number) =>
  merged(BASE, PARTS.partner.file, {
    items: { i: { stock, hold: "3s" } },
    requests: {
      // biome-ignore lint/suspicious/noThenProperty: it is a key of scenario files
      get: { does: [{ take: "i" }], then: [{ request: "pay" }] },
      pay: { does: [{ call: "x" }, { keep: "i" }] },
    },
  });

const sales = [
  row(
    "sale:stock",
    sale(200),
    { dead: OF_SET.dead, hangs: OF_SET.hangs },
    endless("soldOut", { of: "i" }).slice(1),
  ),
  row(
    "sale:hold",
    sale(9000),
    { slow: grayPartner({ delay: "5s" }), slower: grayPartner({ delay: "30s" }) },
    [budget("lapsed", { step: "pay", max: "30%" })],
  ),
];

export const ROWS: readonly Row[] = [
  called,
  spares,
  sets,
  queues,
  replicas,
  stale,
  primaries,
  losses,
  blasts,
  loads,
  retries,
  sales,
].flat();

/** The start of the fault, and the end of the traffic. A ragged end lies within a window of parts. */
export const TIMINGS = {
  early: { at: "20s", to: "60s" },
  ragged: { at: "60s", to: "69s" },
  last: { at: "57s", to: "60s" },
};

/** The rows that are tried with every timing. The others have only an early fault. */
export const WITH_ALL_TIMINGS = [
  "request:plain",
  "request:plain/web/closed",
  "set:own",
  "retry:open",
  "retry:busy",
  "queue:plain/consumer",
  "queue:set",
  "queue:owner",
  "queue:noDrain",
  "queue:wallet",
  "replica:database",
  "replica:set",
  "replica:set/noDrain",
  "stale:database",
  "stale:set",
  "primary:database",
  "primary:sync",
  "loss:failover",
  "loss:set",
  "mask:cells/direct",
  "load:plain",
];
