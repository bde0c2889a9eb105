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
