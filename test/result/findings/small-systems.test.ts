import { expect, test } from "vitest";
import { answerTo, steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

const rush = (at: string, rate: number, seconds: number) =>
  `[{name: rush, at: ${at}, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: ${rate}/s}, {after: ${seconds}s, rate: ${rate}/s}, {after: ${seconds + 5}s, rate: 0/s}]}]`;

test("Messages that a replay saves are said to come late, without a second pair of counts.", async () => {
  const all = await sentencesOf(
    `traffic: {signup: {background: [{from: 0s, to: 4min, rate: 5/s}], rounds: ${rush("30s", 25, 40)}}}
requests: {signup: {does: [logic: 8ms, publish: mails]}}
queues: {mails: {consumers: 4, calls: mailer, retries: 3}}
partners: {mailer: {serviceTime: 300ms}}
faults: [{kind: grayPartner, partner: mailer, failures: 100%, at: 150s, for: 20s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 20s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/ the (\d+) missing messages would have arrived\. .+ those \1 messages would have come late\./),
  );
}, 120_000);

test("A cause with a line of its own is not named in the line before it, too.", async () => {
  const all = await sentencesOf(
    `traffic: {find: {background: [{from: 0s, to: 4min, rate: 20/s}], rounds: ${rush("50s", 50, 60)}}}
requests: {find: {does: [call: api]}}
services:
  api: {threads: 40, cores: 2, scaling: {min: 2, max: 12, target: 50%}, start: {takes: 10s}, does: [logic: 70ms, call: db], calls: {db: {pool: 15, whenFull: wait, timeout: 2s}}}
  db: {threads: none, maxConnections: 60, does: [wait: 15ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 4min",
  );
  expect(all.filter((text) => text.includes("the burst to"))).toEqual([matching(/^Cause: the burst to /)]);
}, 120_000);

test("Harm at the time of a fault says if it is all the harm of the run.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {ship: ${steady(20, 4)}}
requests: {ship: {does: [call: api]}}
services: {api: {threads: 20, does: [logic: 5ms, call: carrier]}}
partners: {carrier: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: carrier, failures: 3%, at: 1min, for: 1min}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(
      /^When carrier failed now and then, \d+ ship requests went unanswered, and none at other times\.$/,
    ),
  );
}, 120_000);

test("A backlog that keeps growing gets a cause and a fix, even without a goal.", async () => {
  const all = await sentencesOf(
    `traffic: {upload: ${steady(8, 1)}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 4, serviceTime: 700ms}}`,
    "to: 60s",
  );
  expect(all).toContainEqual(matching(/^Cause: too few consumers of scans\./));
  expect(all).toContainEqual(matching(/^What would help: \d+ consumers of scans instead of 4\./));
}, 120_000);

test("The limit of a standby is raised, although blocked callers never reach it.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {forecast: ${steady(40)}}
requests: {forecast: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, does: [logic: 5ms, call: main], calls: {main: {timeout: 2s, whenFailed: {call: spare}}}}
partners: {main: {serviceTime: 120ms}, spare: {serviceTime: 300ms, limit: 25/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99%}]`,
  );
  expect(all).toContainEqual(matching(/ calls a second at spare instead of 25.+ meets the goal “up”/));
}, 180_000);

test("Consumers share a hot partition, if its messages need no order.", async () => {
  const all = await sentencesOf(`traffic: {event: ${steady(80, 1)}}
requests: {event: {does: [logic: 1ms, publish: events]}}
queues: {events: {consumers: {all: 6}, partitions: 6, readBy: owner, largest: 40%, serviceTime: 45ms}}
budgets: [{id: lag, figure: queueAge, queue: events, max: 10s}]`);
  expect(all).toContainEqual(
    matching(
      /^What would help: letting any free consumer of events .+ in any order\. .+ meets the goal “lag”/,
    ),
  );
}, 120_000);

test("A met goal beside an outage is named, and said not to cover the losses.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {track: ${steady(30, 1)}}
requests: {track: {does: [read: 1]}}
faults: [{kind: setDatabaseDown, name: outage, set: set-00, at: 10s, for: 20s}]
budgets: [{id: back, figure: recovery, fault: outage, max: 30s}]`);
  expect(all).toContain(
    "The goal “back” was met, but no goal on availability covers the unanswered track requests.",
  );
}, 120_000);

test.each([
  ["", true],
  [", maxSurge: 0, maxUnavailable: 1", false],
])(
  "The update of an only server%s says if a second server starts first.",
  async (keys, hasSecond) => {
    const all = await sentencesOf(`traffic: {search: ${steady(12, 1)}}
requests: {search: {does: [call: app]}}
services: {app: {servers: 1, threads: 16, start: {takes: 15s}, does: [logic: 3ms]}}
faults: [{kind: restartServers, service: app, at: 10s${keys}}]`);
    expect(all.find((text) => text.includes("app: rolling update"))?.includes("a second server")).toBe(
      hasSecond,
    );
  },
  120_000,
);

test("A cause that is told by slow answers names the missed goal on utilisation.", async () => {
  const all = await answerTo(
    "why",
    `traffic: {view: ${steady(30)}}
requests: {view: {does: [call: app]}}
services: {app: {servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 52ms}, read: 1]}}
budgets:
  - {id: cpu, figure: utilisation, of: services, max: 80%}
  - {id: p95, figure: latency, step: view, quantile: p95, max: 800ms}`,
  );
  expect(all[0]).toMatch(
    /^Cause: too few servers of app\. .+ would have taken over 800 ms\. .+ the goal “cpu”/,
  );
}, 120_000);

test("The timeline does not call a crashed primary a replica.", async () => {
  const all = await sentencesOf(`traffic: {put: ${steady(10, 1)}}
requests: {put: {does: [write: 1]}}
sets: {count: 1, storage: {failover: {detection: 15s}}}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 10s, for: 30s}]`);
  expect(all).toContainEqual(matching(/^12:00:10 .+: the primary crashed for 30 s/));
}, 120_000);

const NO_RETRIES = "client: {retries: 0, timeout: {wifi: 8s, cellular: 8s}}";

test("A burst is a cause beside a fault if only a few losses are left without it.", async () => {
  const all = await sentencesOf(
    `client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic: {vote: {background: [{from: 0s, to: 4min, rate: 20/s}], rounds: ${rush("1min", 60, 30)}}}
requests: {vote: {does: [call: api]}}
services:
  api: {servers: 3, cores: 1, threads: 15, queue: 300, does: [logic: {exponential: 30ms}, call: tally], calls: {tally: {timeout: 2s}}}
  tally: {is: database, servers: 1, cores: 1, threads: 30, does: [logic: 11ms]}
faults: [{kind: loseServers, service: api, servers: 1, at: 55s, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/^Cause: a server of api was lost\./));
  expect(all).toContainEqual(matching(/^Cause: the burst to 4 times .+ Without that, \d+ requests /));
}, 120_000);

test("An outage that outlasts lost calls is explained by their missing time-out.", async () => {
  const all = await sentencesOf(
    `${NO_RETRIES}
traffic: {unlock: ${steady(30, 4)}}
requests: {unlock: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, does: [logic: 8ms, call: locks]}
  locks: {servers: 2, threads: 20, does: [wait: 60ms]}
faults: [{kind: degradeCalls, from: api, to: locks, loss: 5%, at: 1min, for: 1min}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/^Cause: .+ Calls from api to locks have no time-out, so /));
}, 120_000);

test("A connection limit above all pools is explained by the calls that time out.", async () => {
  const all = await sentencesOf(
    `${NO_RETRIES}
traffic: {view: ${steady(40, 4)}, enter: ${steady(8, 4)}}
requests: {view: {does: [call: portal/view]}, enter: {does: [call: portal/enter]}}
services:
  portal: {servers: 2, threads: 40, does: {view: [call: pg/read], enter: [call: pg/write]}, calls: {pg: {pool: 10, whenFull: wait, timeout: 5s}}}
  pg: {is: database, threads: none, cores: 4, maxConnections: 97, does: {read: [logic: 4ms], write: [logic: 10ms]}}
faults: [{kind: lockTable, service: pg, work: write, at: 2min, for: 25s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the limit of 97 connections .+ A call from portal that times out keeps its connection/),
  );
}, 120_000);

test("A run that meets a goal which most seeds miss was lucky, even if it misses another goal.", async () => {
  const all = await sentencesOf(
    `${NO_RETRIES}
traffic: {query: ${steady(25, 4)}}
requests: {query: {does: [call: broker]}}
services:
  broker: {servers: 2, cores: 2, threads: 40, does: [logic: 4ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, cores: 1, threads: 10, does: [logic: {exponential: 20ms}]}
faults: [{kind: grayService, service: index, shards: 1, slower: 8, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}, {id: fast, figure: latency, step: query, max: 1s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/^This run was lucky: the scenario misses the goal “fast” in 1\d of 20/),
  );
}, 120_000);

test("Other seeds confirm only the gain from a change that leaves most of the harm.", async () => {
  const all = await sentencesOf(
    `traffic: {upload: {background: [{from: 0s, to: 4min, rate: 5/s}], rounds: ${rush("1min", 15, 60)}}}
requests: {upload: {does: [logic: 20ms, publish: thumbs]}}
queues: {thumbs: {consumers: 4, serviceTime: 500ms, depthMax: 300, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: thumbs, at: 1min, for: 15s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/ confirms? the gain from the fix\.$/));
}, 120_000);

test("A growing queue is told as the reason for an undecided goal, even beside another undecided goal.", async () => {
  const all = await sentencesOf(
    `traffic: {scan: ${steady(40, 4)}, label: ${steady(0.5, 4)}}
requests: {scan: {does: [logic: 10ms, publish: stock]}, label: {does: [call: carrier]}}
partners: {carrier: {serviceTime: 400ms}}
queues: {stock: {consumers: 2, serviceTime: 55ms}}
faults: [{kind: grayPartner, partner: carrier, failures: 100%, at: 1min, for: 2min}]
budgets: [{id: up, figure: availability, min: 99.3%}, {id: fresh, figure: queueAge, queue: stock, max: 1min}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/ are undecided: for “fresh”, stock receives 40\/s /));
}, 120_000);

test("A change that saves all missing messages says so, although some of them come late.", async () => {
  const all = await sentencesOf(
    `traffic: {event: ${steady(20, 4)}}
requests: {event: {does: [logic: 5ms, publish: hooks]}}
partners: {merchant: {serviceTime: 300ms, timeout: 5s}}
queues: {hooks: {consumers: 10, calls: merchant, retries: 3, retryPause: 2s}}
faults: [{kind: grayPartner, partner: merchant, failures: 100%, at: 1min, for: 40s}]
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 1min}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/ dead letters .+ Then the \d+ missing messages would have arrived\./));
}, 120_000);

test("Met goals come with a warning if a service is nearly saturated, even if it was not full in the last seconds.", async () => {
  const all = await sentencesOf(
    `traffic: {forecast: ${steady(74, 4)}}
requests: {forecast: {does: [call: api]}}
services: {api: {servers: 2, cores: 2, threads: 30, does: [logic: {exponential: 50ms}]}}
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    "to: 4min",
  );
  expect(all).toContain("At the end, api was nearly saturated, so a longer run may miss goals.");
}, 120_000);

test("A saturated database gets more cores instead of larger pools that make its overload last.", async () => {
  const all = await sentencesOf(
    `traffic:
  payslip: ${steady(25, 4)}
  export: {background: [{from: 0s, to: 4min, rate: 0.2/s}, {from: 1min, to: 2min, rate: 2/s}]}
requests: {payslip: {does: [call: hr/payslip]}, export: {does: [call: hr/export]}}
services:
  hr: {servers: 2, cores: 2, threads: 12, does: {payslip: [logic: 10ms, call: db/row], export: [logic: 50ms, call: db/scan]}, calls: {db: {pool: 5, whenFull: wait, timeout: 10s}}}
  db: {is: database, threads: none, cores: 2, does: {row: [logic: 6ms], scan: [logic: 1500ms]}}
budgets: [{id: fast, figure: latency, step: payslip, max: 1s}, {id: up, figure: availability, steps: [payslip], min: 99.5%}]`,
    "to: 4min",
  );
  const fixes = all.filter((text) => text.startsWith("What would help"));
  expect(fixes[0]).toMatch(/ cores in each server of db instead of 2\./);
  expect(fixes).not.toContainEqual(matching(/ db was saturated/));
}, 120_000);

const withConsumers = (rate: number, faults = "") =>
  sentencesOf(
    `traffic: {order: ${steady(rate, 4)}}
requests: {order: {does: [call: api]}}
services: {api: {threads: 30, does: [logic: 2ms, publish: events]}}
queues: {events: {consumers: 2, serviceTime: 40ms, allowedLag: 3min}}
faults: [${faults}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 4min",
  );

test("Met goals come with a warning if consumers are nearly saturated.", async () => {
  expect(await withConsumers(46)).toContain(
    "At the end, the consumers of events were nearly saturated, so a longer run may miss goals.",
  );
}, 120_000);

test("Consumers that only work off the backlog of a fault are not called saturated.", async () => {
  const all = await withConsumers(35, "{kind: stopConsumers, queue: events, at: 1min, for: 55s}");
  expect(all).not.toContainEqual(matching(/saturated/));
}, 120_000);

test("A fix that sends more messages to a full queue comes with more consumers, and their loss is told once.", async () => {
  const all = await sentencesOf(
    `traffic: {vote: {background: [{from: 0s, to: 1min, rate: 5/s}, {from: 1min, to: 100s, rate: 90/s}, {from: 100s, to: 4min, rate: 5/s}]}}
requests: {vote: {does: [call: api]}}
services: {api: {servers: 2, cores: 2, threads: 30, does: [logic: 5ms, publish: votes]}}
queues: {votes: {consumers: 2, serviceTime: 50ms, depthMax: 1000, whenFull: dropOldest}}
faults: [{kind: loseServers, service: api, servers: 1, at: 70s, for: 30s}]
budgets: [{id: voting, figure: availability, min: 99%}]`,
    "to: 4min",
  );
  const [first, second] = all.filter((text) => text.startsWith("What would help"));
  expect(first).toMatch(/ Second, \d+ consumers of votes instead of 2\. /);
  expect(second).toMatch(
    /“voting”\. But more messages would have been missing at the end: [\d,]+ instead of \d+\.$/,
  );
}, 120_000);
