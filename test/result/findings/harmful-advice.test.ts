import { expect, test } from "vitest";
import { needOf } from "../../../src/ask/setting-changes/essential-work.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { explained, matching, resultOf, sentencesOf } from "./claims-of.ts";

const advice = (all: readonly string[]) => all.filter((text) => text.startsWith("What would help: "));

test("More consumers are no cause and no fix if they turn late messages into dead letters.", async () => {
  const all = await sentencesOf(`
traffic: {upload: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 20}, calls: coder, retries: 0, allowedLag: 2s}}
services: {coder: {servers: 4, threads: 4, cores: 4, queue: 10, does: [logic: 200ms]}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 3s}]
`);
  expect(all).toContainEqual(matching(/^Cause: too few servers of coder\./));
  expect(advice(all)).toEqual([matching(/^What would help: \d servers of coder instead of 4\./)]);
});

test("More rows of an item share its stock.", async () => {
  const { cures } = await resultOf(`
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {buy: {does: [take: seats]}}
items: {seats: {count: 1, stock: 6000, turn: 20ms}}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(cures.map(({ set }: { set: string[] }) => set)).toContainEqual([
    "items.seats.count=2",
    "items.seats.stock=3k",
  ]);
});

test("A scaling rule's maximum is the cause of an overload, and a higher one is the fix.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, scaling: {min: 2, max: 2, target: 60%, every: 2s}, start: {takes: 0s}, does: [logic: 22ms]}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(matching(/^Cause: the maximum of 2 servers of web\./));
  expect(advice(all)).toEqual([matching(/^What would help: a maximum of 4 servers of web instead of 2\./)]);
});

test("More servers of a slowed service are advised if nothing else meets the goal.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: index]}}
services: {index: {servers: 3, threads: 10, cores: 1, does: [logic: 20ms]}}
faults: [{kind: grayService, service: index, slower: 2, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(advice(all)).toContainEqual(
    matching(/^What would help: \d servers of index instead of 3\..* This meets /),
  );
});

test("A replay of dead letters is advised, although more messages are late with it.", async () => {
  const all = await sentencesOf(
    `
traffic: {order: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {order: {does: [publish: fulfil]}}
partners: {wms: {serviceTime: 100ms}}
queues: {fulfil: {consumers: 8, calls: wms, retries: 1, retryPause: 100ms}}
faults: [{kind: grayPartner, partner: wms, failures: 100%, at: 5s, for: 10s}]
budgets: [{id: whole, figure: wrongRecords, of: fulfil, max: 0}]
`,
  );
  expect(advice(all)).toEqual([
    matching(
      /^What would help: putting the dead letters of fulfil back .* Then the \d+ missing messages would have arrived\./,
    ),
  ]);
});

test("Hedged calls that overload a service are the cause.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 130/s}]}}
requests: {get: {does: [call: front]}}
services:
  front: {threads: 400, does: [call: store], calls: {store: {timeout: 1s, hedge: 5ms}}}
  store: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 10ms}]}
budgets: [{id: up, figure: availability, min: 99.5%}]
`);
  expect(all).toContainEqual(matching(/^Cause: the hedged calls from front to store\./));
});

test("A job that is too much on its own is not moved to another time of day.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {read: {background: [{from: 0s, to: 60s, rate: 5/s}]}, mail: {background: [{from: 10s, to: 20s, rate: 200/s}]}}
requests: {read: {does: [publish: mails]}, mail: {core: false, does: [publish: mails]}}
queues: {mails: {consumers: {all: 1}, serviceTime: 20ms}}
budgets: [{id: fresh, figure: queueAge, queue: mails, max: 1s}]
`);
  expect(all).toContainEqual(matching(/^Cause: the “mail” requests\./));
  expect(all.filter((text) => text.startsWith("What would help") && text.includes("another time"))).toEqual(
    [],
  );
});

test("Servers are added in the region that lacks them.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [e1]}, {id: west, users: 50%, campuses: [w1]}]
traffic: {get: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: {east: 3, west: 1}, threads: 4, cores: 1, does: [logic: 20ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(advice(all)).toEqual([matching(/^What would help: 2 servers of web in west instead of 1\./)]);
});

test("Late messages get no waiting room in which people wait longer than the messages did.", async () => {
  const all = await sentencesOf(`
traffic: {ping: {rounds: [{name: rush, at: 2s, frames: [{after: 0s, rate: 100/s}, {after: 8s, rate: 100/s}, {after: 9s, rate: 0/s}]}]}}
requests: {ping: {does: [publish: events]}}
queues: {events: {consumers: {all: 1}, serviceTime: 20ms, allowedLag: 2s}}
budgets: [{id: fresh, figure: queueAge, queue: events, max: 3s}]
`);
  expect(advice(all)).toEqual([matching(/^What would help: 2 consumers of events instead of 1\./)]);
});

test("A lost server is taken out, instead of answering without its shard on all other days, too.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {query: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {query: {does: [call: front]}}
services:
  front: {threads: 160, does: [logic: 3ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 800ms}}}
  index: {shards: 4, servers: 8, threads: 8, cores: 1, does: [logic: {exponential: 12ms}]}
faults: [{kind: loseServers, service: index, shards: 1, servers: 1, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(advice(all)).toEqual([matching(/^What would help: passive health checks .* meets the goal “up”/)]);
});

test("No minimum of servers is advised that exceeds the database's connections in quiet hours.", async () => {
  const { cures = [] } = await resultOf(`
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
traffic:
  browse:
    background: [{from: 0s, to: 60s, rate: 30/s}]
    rounds: [{name: ad, at: 20s, frames: [{after: 0s, rate: 130/s}, {after: 30s, rate: 130/s}]}]
requests: {browse: {does: [call: web]}}
services:
  web:
    threads: 30
    cores: 1
    start: {takes: 40s}
    scaling: {min: 2, max: 12, target: 70%}
    does: [logic: 40ms, call: db]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
  db: {servers: 1, threads: 100, maxConnections: 60, does: [wait: 6ms]}`);
  const minimum = /scaling\.min=(\d+)/.exec(JSON.stringify(cures))?.[1] ?? 0;
  expect(Number(minimum)).toBeLessThanOrEqual(6);
});

test("A partner that is called as a fallback is never left out.", () => {
  const scenario = scenarioOf(`version: 1
name: login
defaults: neutral
traffic: {login: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {login: {does: [call: app]}}
services: {app: {threads: 30, does: [logic: 15ms, call: sms], calls: {sms: {timeout: 1s, whenFailed: {call: spare}}}}}
partners: {sms: {serviceTime: 200ms}, spare: {serviceTime: 400ms}}`);
  expect(needOf("app", "spare", scenario)).toBe("always");
});

test("A size that other seeds find too small is advised with more headroom.", async () => {
  const text = `version: 1
name: redis
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:03"}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic:
  page: {background: [{from: "20:00", to: "20:03", rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 3
    threads: 25
    cores: 2
    does: [logic: 8ms, call: redis, {part: miss, share: 10%, does: [call: db]}]
    calls:
      redis: {timeout: 1s, whenFailed: {call: db}}
      db: {timeout: 2s, pool: 10, whenFull: wait}
  redis: {servers: 1, threads: none, cores: 1, does: [logic: 0.3ms]}
  db: {servers: 1, threads: 40, cores: 2, does: [logic: {exponential: 22ms}]}
faults:
  - {name: redis failover, kind: grayService, service: redis, silent: 100%, at: 1min, for: 25s}
budgets:
  - {id: avail, figure: availability, min: 99%}
  - {id: back, figure: recovery, fault: redis failover, max: 40s}`;
  const { cures } = await explained((set) => scenarioOf(text, set), true);
  for (const seed of seedsOf("1", 8)) {
    const { goals = [] } = await run(scenarioOf(text, cures[0].set), { seed });
    expect(goals.filter(({ isKept }) => isKept === false)).toEqual([]);
  }
}, 300_000);
