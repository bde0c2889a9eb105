import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { metricsOf } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { errorShare, judged, rulesFor } from "./judged.ts";

type Judged = Awaited<ReturnType<typeof judged>>;

const verdictsOf = ({ by }: Judged) =>
  Object.fromEntries(Object.values(by).map(({ name, verdict }) => [name, verdict]));

/** The seconds of the run between which an alert first fires. */
const firesAtS = ({ answer, by }: Judged, name: string) =>
  by[name]?.firesAfterMs?.map((ms) => ((answer.beganAtMs ?? 0) + ms) / 1000) ?? [];

const expectBetween = (values: readonly number[], least: number, most: number) =>
  expect(values.map((value) => (value >= least && value <= most ? "between" : value))).toEqual([
    "between",
    "between",
  ]);

const system = (minutes: number, rest: string) => `
version: 1
name: lag and backlog
defaults: neutral
run: {to: ${minutes}min}
client: {retries: 0}
${rest}`;

/** The consumers take 10 messages a second. From 1 min on, 20 a second arrive. */
const backlog = (more: string) =>
  system(
    7,
    `traffic: {build: {background: [{from: 0s, to: 7min, rate: 8/s}, {from: 1min, to: 7min, rate: 12/s}]}}
requests: {build: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [wait: 5ms, publish: notify]}}
queues: {notify: {consumers: 5, serviceTime: 500ms}}
${more}`,
  );
const MORE_CONSUMERS = "actions: [{set: queues.notify.consumers, to: 30, at: 5min}]";
const BACKLOG_RULES = rulesFor({
  Backlog: { expr: "sum(rabbitmq_queue_messages_ready) > 800", for: "1m" },
  Huge: { expr: "sum(rabbitmq_queue_messages_ready) > 5000" },
  Always: { expr: "sum(rabbitmq_queue_messages_ready) >= 0" },
});

test.for([
  ["without a fault", ""],
  ["before a fault", "faults: [{kind: grayService, service: web, slower: 2, at: 6min, for: 10s}]"],
])("A backlog %s fires its alert, although no request is lost", async ([, fault]) => {
  const found = await judged(backlog(`${MORE_CONSUMERS}\n${fault}`), BACKLOG_RULES);
  expect(verdictsOf(found)).toEqual({ Backlog: "fires", Huge: "never", Always: "falseAlarm" });
  // 800 messages wait 80 s after the rush began. Then come `for`, a window of the series, a scrape and an evaluation.
  expectBetween(firesAtS(found, "Backlog"), 185, 235);
});

test("A backlog that still grows when the run ends leaves a silent alert not judged", async () => {
  const found = await judged(backlog(""), BACKLOG_RULES);
  expect(verdictsOf(found)).toEqual({ Backlog: "fires", Huge: "unknown", Always: "falseAlarm" });
});

test("Consumers that are too few from the start do not fill the quiet day", async () => {
  const found = await judged(backlog("").replace("rate: 8/s", "rate: 16/s"), BACKLOG_RULES);
  expect(found.by.Backlog?.verdict).toBe("fires");
});

const LAG_RULES = rulesFor({
  Behind: { expr: "pg_replication_lag_seconds > 10", for: "15s" },
  FarBehind: { expr: "pg_replication_lag_seconds > 40" },
  OldExporter: { expr: "pg_replication_lag > 10", for: "15s" },
});

test("The replicas of a named database report their lag, even beside those of a set", async () => {
  const gallery = readFileSync(new URL("../../../../scenarios/read-replicas.yaml", import.meta.url), "utf8");
  const fewReads = gallery.replace("rate: 50/s", "rate: 1/s").replace(/, then: .*\]/, "");
  const withSet = fewReads.replace("[call: web/browse]", "[call: web/browse, write: 1]");
  for (const scenario of [fewReads, withSet]) {
    const found = await judged(scenario, LAG_RULES);
    expect(verdictsOf(found)).toEqual({ Behind: "fires", FarBehind: "never", OldExporter: "fires" });
    // The lag grows by a third of a second each second from 1 min on.
    expectBetween(firesAtS(found, "Behind"), 100, 135);
  }
});

const cut = (work: string, databases = "") =>
  system(
    4,
    `regions: [{id: us, users: 100%, campuses: [us-a]}, {id: eu, users: 0%, campuses: [eu-a]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
traffic: {save: {background: [{from: 0s, to: 4min, rate: 5/s}]}}
requests: {save: {does: [${work}]}}
${databases}
faults: [{kind: cutLine, line: atlantic, at: 1min, for: 2min}]`,
  );

test("A replica behind a cut line reports no lag, because it has applied all that it has received", async () => {
  const databases = "databases: {db: {primary: us-a, replicas: [{in: eu-a}], writes: {put: [wait: 5ms]}}}";
  const found = await judged(cut("call: db/put", databases), LAG_RULES);
  expect(verdictsOf(found)).toEqual({ Behind: "never", FarBehind: "never", OldExporter: "fires" });
  expect(found.by.Behind?.why).not.toBeNull();
});

test("The replicas of a set do not stand in for a database during a cut", async () => {
  expect((await judged(cut("write: 1"), LAG_RULES)).by.Behind?.verdict).toBe("unknown");
});

const failing = (fault: string, servers = "2") =>
  system(
    3,
    `traffic: {page: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {page: {timeout: 2s, does: [call: web]}}
services: {web: {servers: ${servers}, threads: 10, does: [wait: 100ms]}}
faults: [{kind: grayService, service: web, at: 30s, ${fault}}]`,
  );

test.for([
  ["ended long before the run", "for: 100s", "never"],
  ["ended just before the run", "for: 130s", "unknown"],
  ["ends after the run", "for: 4min", "unknown"],
  ["never ends", "", "fires"],
])(
  "After a fault that %s, a long `for` is not decided by a minute that will not repeat",
  async ([, lasts, verdict]) => {
    const errors = `${errorShare("1m")} > 0.05`;
    const rules = rulesFor({
      Long: { expr: errors, for: "10m" },
      Short: { expr: errors, for: "30s" },
      ClientErrors: { expr: `${errorShare("1m").replace("5..", "4..")} > 0.05` },
    });
    const found = await judged(failing(`failures: 50%, ${lasts}`), rules);
    expect(verdictsOf(found)).toEqual({ Long: verdict, Short: "fires", ClientErrors: "unknown" });
  },
);

test.for([
  ["{main: 2}", "fires"],
  ["2, scaling: {min: 2, max: 4}", "unknown"],
])("A level of all servers is judged if their number is fixed: %s", async ([servers, verdict]) => {
  const busy = { is: "level", family: "services", metric: "threadsUtilisation", times: "servers*threads" };
  const own = metricsOf({ web_busy_threads: busy }, () => "metrics.yml");
  const rules = rulesFor({ Busy: { expr: "sum(web_busy_threads) > 15" } });
  const { by } = await judged(failing("slower: 50, for: 1min", servers), rules, { own });
  expect(by.Busy?.verdict).toBe(verdict);
});

const withReplica = (replica: string, faults = "") =>
  system(
    2,
    `regions: [{id: us, users: 100%, campuses: [a, b]}]
traffic: {save: {background: [{from: 0s, to: 2min, rate: 2/s}]}}
requests: {save: {does: [call: db/put, call: web]}}
services: {web: {servers: 2, threads: 10, does: [wait: 5ms]}}
databases: {db: {primary: a, replicas: [${replica}], writes: {put: [wait: 5ms]}}}
faults: [${faults}]`,
  );
const LOST_REPLICA = "kind: loseServers, service: db, in: b, at: 1min";

test.for([
  ["is delayed by more than the run", "unknown", withReplica("{in: b, lag: 10min}")],
  ["returns after the run", "unknown", withReplica("{in: b}", `{${LOST_REPLICA}, for: 10min}`)],
  ["never returns", "never", withReplica("{in: b}", `{${LOST_REPLICA}}`)],
  [
    "no fault touches",
    "never",
    withReplica("{in: b}", "{kind: grayService, service: web, slower: 2, at: 1min, for: 10min}"),
  ],
] as const)("An alert on the lag of a replica that %s is %s", async ([, verdict, scenario]) => {
  const { by } = await judged(scenario, rulesFor({ Lag: { expr: "pg_replication_lag_seconds > 400" } }));
  expect(by.Lag?.verdict).toBe(verdict);
});

/** The consumers take 10 messages a second from 1 min on, and 12 arrive. */
const fewerConsumers = (until: string) =>
  system(
    3,
    `traffic: {build: {background: [{from: 0s, to: 3min, rate: 12/s}]}}
requests: {build: {does: [publish: notify]}}
queues: {notify: {consumers: 4, serviceTime: 100ms}}
actions: [{set: queues.notify.consumers, to: 1, at: 1min}, {set: queues.notify.consumers, to: 4, at: ${until}}]`,
  );
const SMALL_BACKLOG = rulesFor({ Backlog: { expr: "sum(rabbitmq_queue_messages_ready) > 8" } });

test("The time of an alert counts from when the backlog began to grow", async () => {
  const { answer } = await judged(fewerConsumers("2min"), SMALL_BACKLOG);
  expect(answer.beganAtMs).toBeGreaterThanOrEqual(60_000);
  expect(answer.beganAtMs).toBeLessThanOrEqual(70_000);
});

test("A brief backlog that an action causes is no false alarm", async () => {
  const { answer, by } = await judged(fewerConsumers("75s"), SMALL_BACKLOG);
  expect(answer.beganAtMs).toBeNull();
  expect(by.Backlog?.verdict).toMatch(/^(?:fires|edge)$/);
});
