import { describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { OTHER_WORDS } from "../../../src/scenario/hints/other-words.ts";
import { withHints } from "../../../src/scenario/hints/with-hints.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { ELEMENT, NAMED } from "../../../src/scenario/reference/key-defaults.ts";
import { allKeys } from "../../../src/scenario/reference/key-list.ts";
import { keysText } from "../../../src/scenario/reference/keys.ts";
import { locatedAt, type SourceNode, withValue } from "../../../src/scenario/text/located.ts";
import { load, problems, small } from "../small.ts";
import { DRAFTS, followed } from "./follow.ts";

const SYSTEM = `version: 1
name: a shop
defaults: neutral
run: {from: 2026-06-01 10:00, to: 3min}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
sets: {count: 3}
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [call: web]}}
services:
  web: {servers: 2, threads: 9, does: [call: app, call: db/get, call: bank, publish: mails], calls: {db: {timeout: 1s}}}
  app: {servers: 3, shards: sets, threads: 9, does: [logic: 1ms]}
databases: {db: {primary: a, replicas: [{in: b}], reads: {get: [wait: 1ms]}}}
queues: {mails: {consumers: 2}}
partners: {bank: {serviceTime: 9ms}}
`;

const TWO_REGIONS = "regions: [{id: eu, users: 50%, campuses: [a, b]}, {id: us, users: 50%, campuses: [c]}]";
const line = (id: string, more = "") =>
  `{id: ${id}, between: [eu, us], delay: 9ms, bandwidth: 1Gbps, ${more}}`;
const lines = (...each: string[]) => `${TWO_REGIONS}; lines: [${each.join(", ")}]`;
const route = (more: string) => `routes: [{id: eu-us, between: [eu, us], lines: [main, vpn], ${more}}]`;
const fault = (keys: string) => `faults: [{${keys}, at: 1min}]`;
const CACHED = "services.web.calls.db.cache: {hit: 80%, entries: 5}";
const budget = (keys: string) => `budgets: [{id: goal, ${keys}}]`;

/** The system with other values: "path: value; path: value". */
function systemWith(changes: string): string {
  const file = new EditedText(SYSTEM);
  for (const change of changes.split("; ").filter((text) => text !== ""))
    for (const [path, value] of Object.entries(parse(change))) file.set(path.split("."), value);
  return file.text;
}

/** What somebody wrote, and what it meant in hongbao's words. */
const MEANINGS: readonly (readonly [string, string])[] = [
  ["regions: [{id: eu, zones: [a, b]}]", ""],
  ["regions: [{id: eu, users: 100%, dataCenters: [{name: a}, {name: b}]}]", ""],
  ["regions: [{id: eu, users: 100%, campuses: [{name: a}, {id: b}]}]; databases.db.replicas: 1", ""],
  [
    lines(line("main", "backup: {bandwidth: 100Mbps, latency: 60ms}")),
    lines(line("main"), "{id: main-backup, between: [eu, us], bandwidth: 100Mbps, delay: 60ms}"),
  ],
  [
    `${lines(line("main", "backup: {name: vpn}"))}; ${route("").replace(", vpn", "")}`,
    `${lines(line("main"), line("vpn"))}; ${route("")}`,
  ],
  [lines(line("vpn", "backup: true"), line("main")), `${lines(line("vpn"), line("main"))}; ${route("")}`],
  [lines(line("main"), line("vpn", "backup: true")), lines(line("main"), line("vpn"))],
  [
    lines(line("main"), line("vpn", "failover: 2s")),
    `${lines(line("main"), line("vpn"))}; ${route("hello: {every: 400ms}, switchTime: 400ms")}`,
  ],
  [
    `${lines(line("main"), line("vpn", "failover: 9s"))}; ${route("holdDown: 7s")}`,
    `${lines(line("main"), line("vpn"))}; ${route("holdDown: 7s, switchTime: 5s")}`,
  ],
  [
    "services.web.calls.db: {pool: 5, whenFull: wait, connectionTimeout: 2s}",
    "services.web.calls.db: {pool: 5, whenFull: wait, poolTimeout: 2s}",
  ],
  ["services.web.calls.db: {connectTime: 5ms}", "services.web.calls.db: {network: 5ms}"],
  ["traffic.buy.background: 5/s", ""],
  ["run: {from: 2026-06-01 10:00, duration: 3m}", ""],
  ["run: {from: 2026-06-01 10:00}; duration: 3min", ""],
  [fault("kind: loseIdc, idc: b, duration: 1m"), fault("kind: loseIdc, idc: b, for: 1min")],
  ["services.app: {replicas: 3, shards: sets, threads: 9, does: [logic: 1ms]}", ""],
  ["services.web.does: [call: app]; services.web.dependsOn: [app, db, bank, mails]", ""],
  [
    "services: [{name: web, threads: 9, does: [call: app]}, {id: app, threads: 9, does: [call: bank]}]",
    "services: {web: {threads: 9, does: [call: app]}, app: {threads: 9, does: [call: bank]}}",
  ],
  ["queues: [{name: mails, consumers: 2}]", ""],
  ["partners.bank: {latency: 9ms}", ""],
  [
    "partners.bank.serviceTime: {lognormal: {p50: 2ms, p99: 9ms}}",
    "partners.bank.serviceTime: {lognormal: {median: 2ms, p99: 9ms}}",
  ],
  [
    "services.web.scaling: {min: 2, max: 8, cpu: 60%, startup: 9s}",
    "services.web.scaling: {min: 2, max: 8, target: 60%}; services.web.start: {takes: 9s}",
  ],
  [
    "services.web.scaling: {min: 2, max: 8, targetCpu: 60%}",
    "services.web.scaling: {min: 2, max: 8, target: 60%}",
  ],
  ["services.web.errorRate: 2%", "faults: [{kind: grayService, service: web, failures: 2%, at: 0s}]"],
  ["services.web.calls.db.backOff: 100ms", "services.web.calls.db.retryPause: 100ms"],
  [
    "services.web.calls.db.breaker: {errorRate: 30%, openFor: 9s}",
    "services.web.calls.db.breaker: {failures: 30%, open: 9s}",
  ],
  [
    "services.web.calls.db.cache: {hitRate: 80%, entries: 5, ttl: 60s}",
    "services.web.calls.db.cache: {hit: 80%, entries: 5}",
  ],
  [
    "services.web.calls.db.backOff: {initial: 100ms, multiplier: 3}",
    "services.web.calls.db: {timeout: 1s, retryPause: 100ms, backOff: 3}",
  ],
  ["client: {backoff: {initial: 2s, max: 9s}}", "client: {retryPause: 2s, retryPauseMax: 9s}"],
  ["services.web.calls.db.breaker: {errorThreshold: 30%}", "services.web.calls.db.breaker: {failures: 30%}"],
  ["partners.bank.rateLimit: 9/s", "partners.bank.limit: 9/s; partners.bank.whenFull: refuse"],
  [
    "services.web.scaling: {min: 2, max: 8, metric: queueDepth, target: 100, cooldown: 9s}",
    "services.web.scaling: {min: 2, max: 8, by: threads, calm: 9s}",
  ],
  ["queues.mails.consumers: app", "queues.mails: {consumers: 27, calls: app}"],
  [
    `caches: {meta: {hitRate: 80%, in: a}}; services.web.does.1: {call: meta/get, onMiss: db/get}; ${fault("kind: flushCache, cache: meta")}`,
    `services.web.calls.db.cache: {hit: 80%, entries: 10k, in: a}; ${fault("kind: loseCallCache, service: web, for: 1s")}`,
  ],
  [
    `${CACHED}; ${fault("kind: loseCache, cache: meta")}`,
    `${CACHED}; ${fault("kind: loseCallCache, service: web")}`,
  ],
  [
    fault("kind: slowConsumers, queue: mails, factor: 5"),
    fault("kind: stopConsumers, queue: mails, slower: 5"),
  ],
  [fault("kind: loseBroker, queue: mails"), fault("kind: loseBroker, queue: mails, broker: 0")],
  [
    fault("kind: grayService, service: web, rate: 5%, rollbackAfter: 9s"),
    fault("kind: grayService, service: web, failures: 5%, for: 9s"),
  ],
  [budget("figure: errorRate, max: 0.1%"), budget("figure: availability, min: 99.9%")],
  ["services.web.does.1: {read: db}", ""],
  ["databases.db.readFrom: replicas", "services.web.does.1.from: replica"],
  ["databases.db.replication: sync", "databases.db.replicas.0.sync: true"],
  ["databases.db.replicas: 1", ""],
  ["databases.db.shards: sets", ""],
  [fault("kind: loseIdc, zone: b"), fault("kind: loseIdc, idc: b")],
  [fault("kind: serviceDown, service: web"), fault("kind: loseServers, service: web")],
  [fault("kind: crashReplica, target: db/primary"), fault("kind: loseServers, service: db, servers: 1")],
  [
    fault("kind: grayPartner, partner: bank, errorRate: 60%, latency: 1s"),
    fault("kind: grayPartner, partner: bank, failures: 60%, delay: 1s"),
  ],
  [fault("kind: setDatabaseDown, set: 3"), fault("kind: setDatabaseDown, set: set-02")],
  ...["cell: 2", "set: 2", "shards: [2]", "set: set-01"].map(
    (keys) =>
      [
        fault(`kind: loseServers, service: app, ${keys}`),
        fault("kind: loseServers, service: app, cell: set-01"),
      ] as const,
  ),
  [
    `services.web: {servers: 3, shards: sets, threads: 9, does: [call: app]}; ${fault("kind: loseCell, cell: 1")}`,
    "services.web: {servers: 3, shards: sets, threads: 9, does: [call: app]}; faults: [{kind: loseServers, service: web, cell: set-00, at: 1min}, {kind: loseServers, service: app, cell: set-00, at: 1min}]",
  ],
  [budget("figure: lag, of: mails, max: 9s"), budget("figure: queueAge, queue: mails, max: 9s")],
  [
    budget("figure: availability, regions: eu, min: 9%"),
    budget("figure: availability, regions: [eu], min: 9%"),
  ],
  [
    budget("figure: availability, sets: [set-00], min: 99%"),
    budget("figure: blastRadius, hurt: 1%, max: 34%"),
  ],
];

/** Amounts of the drafts that become something else, such as the number of a cell, or are not simulated. Each message says so. */
const CHANGED: Readonly<Record<string, readonly string[]>> = {
  cells: ["1", "2", "2"],
  ingest: ["100"],
  line: ["5s"],
  news: ["60s", "1ms"],
  payments: ["2s", "1%"],
  regions: ["2", "10s"],
  saas: ["1", "2", "2", "3", "99.9%"],
  tenants: ["1", "2", "2", "99.9%"],
  zones: ["1", "6"],
};

/** The numbers and quantities of a file, each as often as it is written. */
function amountsIn(value: unknown): string[] {
  if (typeof value === "object") return Object.values(value ?? {}).flatMap(amountsIn);
  return /^\d/.test(String(value)) ? [String(value)] : [];
}

describe("Hints", () => {
  const rows = OTHER_WORDS.filter((row) => row.translate !== undefined);
  const used = new Set<object>();
  const follow = (text: string) => {
    const spies = rows.map((row) => vi.spyOn(row as Required<typeof row>, "translate"));
    try {
      return followed(text);
    } finally {
      for (const [i, spy] of spies.entries()) {
        if (spy.mock.results.some(({ value }) => value?.edits.length > 0)) used.add(rows[i] as object);
        spy.mockRestore();
      }
    }
  };

  test.each([...DRAFTS])("make the draft %s valid, and keep its values", (name, draft) => {
    const { text, attempts } = follow(draft);
    expect(attempts.length).toBe(name === "regions" ? 2 : 1);
    const kept = amountsIn(parse(text));
    const lost = amountsIn(parse(draft)).filter((amount) => {
      const at = kept.findIndex((other) => other === amount || other === `${amount}%`);
      return at < 0 || kept.splice(at, 1).length === 0;
    });
    expect(lost.toSorted()).toEqual((CHANGED[name] ?? []).toSorted());
  });

  test.each(MEANINGS)("keep the meaning of %s", (written, meant) => {
    const { text, attempts } = follow(systemWith(written));
    expect(attempts.length).toBe(1);
    expect(load(text)).toEqual(load(systemWith(meant)));
  });

  test("have all been pasted by the tests above", () => {
    expect(rows.filter((row) => !used.has(row)).map(({ at, words }) => `${at} ${words}`)).toEqual([]);
  });
});

test("A message has each value of its edits as YAML.", () => {
  const [{ why = "" } = {}] = problems(systemWith("services.web.autoscale: {min: 2, max: 8, startup: 9s}"));
  const quoted = [...why.matchAll(/`(.+?)`/g)].map(([, text = ""]) => parse(text));
  expect(quoted).toEqual(["autoscale", { scaling: { min: 2, max: 8 } }, { start: { takes: "9s" } }]);
});

test.each([
  ["a cell that does not exist", fault("kind: loseCell, cell: 4")],
  ["a set that does not exist", fault("kind: setDatabaseDown, set: 4")],
  ["a key that the file has, too", "services.web.calls.db: {retryPause: 1s, backoff: 2s}"],
  ["one of several queries", "databases.db.reads.find: [wait: 1ms]; services.web.does.1: {read: db}"],
  ["too many replicas", `databases.db.replicas: [${Array(16).fill("{in: b}")}]`],
  ["a deploy without an effect", fault("kind: badDeploy, service: web")],
  ["a cache that no service has", fault("kind: flushCache")],
  ["a length without a unit", fault("kind: loseIdc, idc: b, duration: 5")],
  ["an unknown dependency", "services.web.dependsOn: [cards]"],
  [
    "dependencies in a map, as in Docker Compose",
    "services.app.depends_on: {db: {condition: service_healthy}}",
  ],
  ["dependencies with settings", "services.app.dependsOn: [{name: db, timeout: 1s}]"],
  ["stages, which may count users or requests", "traffic.buy.stages: [{duration: 2m, target: 100}]"],
  ["a backup that is no line", lines(line("main", "backup: 100Mbps"))],
  ["an unknown kind of replication", "databases.db.replication: semi"],
])("There is no edit for %s.", (_, changes) => {
  expect(problems(systemWith(changes)).map(({ edits }) => edits)).toEqual([undefined]);
});

test("A region's zones get one hint, which invents no data centre.", () => {
  const found = problems(systemWith("regions: [{id: eu, users: 100%, zones: [a, b]}]"));
  expect(found.map(({ edits }) => edits)).toMatchObject([[{ value: ["a", "b"] }, { kind: "remove" }]]);
});

test.each(["zones: 3", "zones: [{name: a, servers: 3}]", "campuses: [{}, {}]"])(
  "Data centres that are no plain names get no line to paste, nor do replicas in them: %s",
  (campuses) => {
    const found = problems(
      systemWith(`regions: [{id: eu, users: 100%, ${campuses}}]; databases.db.replicas: 2`),
    );
    expect(found.length).toBeGreaterThan(1);
    expect(found.flatMap(({ edits = [] }) => edits)).toEqual([]);
  },
);

test.each([
  [fault("kind: loseServer, service: web"), "loseServers"],
  ["services.web.calls.db.backoff: 2", "backOff"],
  ["queues.mails.replayAftr: 1s", "replayAfter"],
])("A typing slip keeps its suggestion: %s", (changes, suggestion) => {
  expect(problems(systemWith(changes))).toMatchObject([{ suggestion }]);
});

test("A number means a set of the gala, too, although the file does not count them.", () => {
  const { text } = followed(small("faults: [{kind: setDatabaseDown, set: 8, at: 1min}]"));
  expect(load(text).faults).toMatchObject([{ set: "set-07" }]);
});

test("An error that no edit mends is reported beside the hints.", () => {
  const found = problems(systemWith("run.for: 1min; services.web.rateLimit: 9/s; queues.mails.retries: x"));
  expect(found.map(({ path, edits }) => [path, edits !== undefined])).toEqual([
    ["run", false],
    ["services.web", true],
    ["queues.mails.retries", false],
  ]);
});

test("A missing key that an edit gives is left out, and other missing keys are not.", () => {
  const found = problems(systemWith(lines("{id: main, between: [eu, us], latency: 9ms}")));
  expect(found.map((problem) => problem.found)).toEqual(['"bandwidth"', '"latency"']);
});

test("An error elsewhere does not make an autoscaler without cores wrong.", () => {
  const found = problems(systemWith("services.web.scaling: {min: 2, max: 8}; queues.mails.retries: x"));
  expect(found.map(({ path }) => path)).toEqual(["queues.mails.retries"]);
});

test("The hit rate of a lost cache counts as assumed only if something reads from that cache.", () => {
  const isAssumed = (step: string) =>
    load(systemWith(`services.app.does: [${step}]; ${fault("kind: loseCache, sets: all")}`)).silent?.includes(
      "sets.cache.hit",
    );
  expect(["read: 1", "logic: 1ms"].map(isAssumed)).toEqual([true, false]);
});

test("Regions that are written as a map hide no error inside.", () => {
  const found = problems(systemWith("regions: {eu: {users: all, campuses: [a, b]}}"));
  expect(found.map(({ path }) => path)).toEqual(["regions", "regions.eu.users"]);
});

test("A number of sets for each region leads to the list of their data centres.", () => {
  const [problem] = problems(systemWith("sets.count: {eu: 3}"));
  expect(problem?.why).toContain("sets.in");
  expect(problems(systemWith("sets.count: many"))[0]?.why).not.toContain("sets.in");
});

test("Services that are written as a list hide no error inside, and their positions are no names.", () => {
  const found = problems(systemWith("services: [{name: web, threads: all, does: [logic: 1ms]}]"));
  expect(found.map(({ path }) => path)).toEqual(["services", "services.web.threads"]);
  const unnamed = problems(systemWith("services: [{threads: 9, does: [logic: 1ms]}]"));
  expect(unnamed.map(({ expected }) => expected).join()).not.toMatch(/\b0\b/);
});

test.each([
  ["queues: {credit: {consumers: 2}}", true],
  ["databases: {db: {reads: {get: [wait: 1ms]}}}\ntraffic: {buy: {}}", true],
  ["queues: {walet: {consumers: 2}}", false],
  ["traffic: {buy: {}}", false],
])(
  "A wrong file without requests is first asked for its defaults if it has its own components: %s",
  (text, isAsked) => {
    const found = problems(`version: 1\nname: a draft\n${text}\n`);
    expect(found[0]?.edits).toEqual(
      isAsked ? [{ kind: "set", path: ["defaults"], value: "neutral" }] : undefined,
    );
    expect(/shake|wallet/.test(found.map(formatProblem).join())).toBe(!isAsked);
  },
);

test("No value beside a wrong word makes its hint throw, or its message long.", () => {
  const at = { file: "f.yaml", line: 1, column: 1 };
  const odd = [
    null,
    -1,
    "",
    "__proto__",
    "x".repeat(20_000),
    [],
    [null, [{}]],
    JSON.parse('{"__proto__": {}}'),
  ];
  for (const text of [...DRAFTS.values(), ...MEANINGS.map(([written]) => systemWith(written))]) {
    const values = parse(text);
    const tree = locatedAt(values, at);
    for (const problem of problems(text)) {
      const [{ path = [] } = {}] = problem.edits ?? [];
      const beside = Object.keys(path.slice(0, -1).reduce((above, key) => above?.[key], values) ?? {});
      const changed = (key: string, value: unknown): SourceNode =>
        withValue(tree, [...path.slice(0, -1), key], locatedAt(value, at));
      const { edits: _, ...plain } = { ...problem, why: undefined };
      for (const file of beside.flatMap((key) => odd.map((value) => changed(key, value)))) {
        const checked = { tree: file, problems: [plain] };
        for (const hinted of withHints(file, checked, () => ({ tree: file, problems: [] })))
          expect(formatProblem(hinted).length).toBeLessThan(2500);
      }
    }
  }
});

test("Each place that the table names has keys.", () => {
  const paths = allKeys().map(({ path }) =>
    path.flatMap((part) => (part === NAMED || part === ELEMENT ? [] : `${part.split("=").at(-1)}.`)).join(""),
  );
  const places = OTHER_WORDS.flatMap(({ place }) => place ?? []);
  expect(places.filter((place) => !paths.some((path) => path.startsWith(`${place}.`)))).toEqual([]);
});

test.each([
  ["autoscale", "services.NAME.scaling"],
  ["cells", "shards: sets"],
  ["zoneDown", "loseIdc"],
  ["stages", "rounds"],
  ["connectionTimeoutMillis", "poolTimeout"],
])("The search for keys knows the word %s.", (word, found) => {
  expect(keysText(word).lines.join(" ")).toContain(found);
});
