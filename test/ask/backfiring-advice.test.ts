import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const USERS = "client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}";

const slowShard = `${USERS}
traffic: {search: ${steady(40)}}
requests: {search: {does: [call: front]}}
services:
  front: {servers: 2, cores: 2, threads: 60, does: [logic: 4ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, cores: 2, threads: 16, does: [logic: {exponential: 15ms}]}
faults: [{kind: grayService, service: index, shards: 1, servers: 1, slower: 30, at: 1min, for: 1min}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: search, max: 800ms}`;

test("A time-out is as generous as the goals allow, and says that it backfires in a mild slowdown.", async () => {
  const [first, second] = await answerTo("cure", slowShard);
  expect(first).toMatch(/^What would help: a load balancer .+ and probably meets “fast”\.$/);
  expect(second).toMatch(
    /^What would help: two changes together\. First, a time-out of 360 ms .+ This change can backfire: if index gets four times as slow for [^,]+, the changed system loses [\d,]+ requests, and today’s system none\.$/,
  );
}, 120_000);

test("A larger pool that does harm in a worse fault is not said to help less.", async () => {
  const [first] = await answerTo(
    "cure",
    `${USERS}
traffic: {browse: ${steady(50, 4)}, pay: ${steady(10, 4)}}
requests: {browse: {does: [call: web/browse]}, pay: {does: [call: web/pay]}}
services:
  web:
    servers: 3
    cores: 2
    threads: 20
    does: {browse: [logic: 15ms], pay: [logic: 20ms, call: fraud]}
    calls: {fraud: {timeout: 9s, pool: 10, whenFull: fail}}
partners: {fraud: {serviceTime: {exponential: 250ms}}}
faults: [{kind: grayPartner, partner: fraud, delay: 7s, at: 1min, for: 90s}]
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.5%}
  - {id: paying, figure: availability, steps: [pay], min: 99%}`,
    4,
  );
  expect(first).toMatch(/ This change can backfire: if the trouble is worse, /);
  expect(first).not.toContain("helps less");
}, 120_000);

test("Lost calls get a retry, and an idle service keeps its threads.", async () => {
  const all = await sentencesOf(
    `${USERS}
traffic: {login: ${steady(20)}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 3, cores: 2, threads: 30, does: [logic: 10ms, call: auth], calls: {auth: {timeout: 1.7s}}}
  auth: {servers: 2, cores: 2, threads: 30, does: [logic: 20ms]}
faults: [{kind: degradeCalls, from: web, to: auth, loss: 30%, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^What would help: .*retr(y|ies) for calls to auth/));
  expect(all.join()).not.toContain("4 threads");
}, 120_000);

const badServer = (failures: string, calls: string) => `client: {retries: 0}
traffic: {get: ${steady(80)}}
requests: {get: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: none, cores: 1, does: [logic: 1ms, call: users], calls: {users: {${calls}}}}
  users: {servers: 5, threads: 20, cores: 2, does: [logic: 20ms]}
faults: [{kind: grayService, service: users, servers: 1, failures: ${failures}, at: 50s, for: 80s}]`;

test("The errors of one bad server are retried at another server.", async () => {
  const [first] = await answerTo("cure", badServer("60%", "timeout: 2s"));
  expect(first).toMatch(/^What would help: one retry for calls to users\. .+ meets the goal “answered”\.$/);
}, 120_000);

test("A goal that a fix leaves undecided is told by the number of runs that miss it.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {page: ${steady(70)}}
requests: {page: {does: [call: app]}}
services:
  app: {servers: 4, threads: 30, cores: 2, start: {takes: 15s, slower: 4, for: 20s}, does: [logic: {exponential: 70ms}]}
faults: [{kind: restartServers, service: app, maxSurge: 0, maxUnavailable: 2, at: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: page, max: 1s}]`,
  );
  expect(all).toContainEqual(
    matching(
      /^What would help: two changes together\. First, a rolling update .+ this change met the goal “fast” in only 1\d of 20 runs\.$/,
    ),
  );
  // More servers that meet no goal come after all fixes that meet one.
  expect(all.findLast((text) => text.startsWith("What would help"))).toMatch(/ still misses the goals /);
}, 120_000);

test("A count that only a lucky seed has comes with that of a typical run.", async () => {
  const all = await answerTo(
    "cure",
    `${USERS}
traffic: {api: ${steady(60)}}
requests: {api: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 2, threads: 300, does: [logic: 2ms, call: orders], calls: {orders: {timeout: 1s, retries: 3}}}
  orders: {servers: 2, cores: 2, threads: 8, queue: 44, does: [logic: {exponential: 45ms}]}
faults: [{kind: grayService, service: orders, slower: 4, at: 1min, for: 15s}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: back, figure: recovery, fault: grayService, max: 30s}`,
  );
  expect(all).toContainEqual(
    matching(
      / all requests would have been answered\. That run was lucky: in a typical run .+, \d{3} requests /,
    ),
  );
}, 120_000);

test("A setting that does harm alone is tried with more servers, and a goal on answers alone says so.", async () => {
  const [first, second] = await answerTo(
    "cure",
    `${USERS}
traffic: {page: ${steady(80, 4)}}
requests: {page: {does: [call: app]}}
services: {app: {servers: 6, cores: 1, threads: 20, does: [logic: {exponential: 58ms}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
faults: [{kind: loseIdc, idc: a, at: 1min, for: 2min}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: page, max: 2s}`,
    4,
  );
  expect(first).toMatch(
    /^What would help: two changes together\. First, passive health checks .+ Second, \d+ servers of app .+ meets the goal “up”/,
  );
  expect(second).toMatch(/ Only answered requests count for the goal “fast”\.$/);
}, 120_000);

test("A pool leaves room for a rolling update, and the autoscaler that uses up connections is a cause.", async () => {
  const system = `client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 30/s}, {from: 30s, to: 2min, rate: 65/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    cores: 1
    threads: 50
    start: {takes: 5s}
    scaling: {by: cores, target: 40%, min: 3, max: 10}
    does: [logic: 26ms, call: db]
    calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}
  db: {threads: none, maxConnections: 97, cores: 4, does: [logic: 6ms]}`;
  expect((await answerTo("cure", system, 2))[0]).toMatch(/^What would help: a pool of 7 connections /);
  const causes = await answerTo("why", system, 2);
  expect(causes).toContainEqual(
    matching(/^Cause: the autoscaler’s scale-up of web\. Without that, [^.]+\.$/),
  );
  expect(causes).toContainEqual(
    matching(
      /^Cause: the limit of 97 connections to db\..+ The autoscaler added servers of web, and some of them got no connection to /,
    ),
  );
}, 120_000);

test("A statement time-out is advised against a lock that fills the database.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic: {browse: ${steady(60, 1)}, buy: ${steady(15, 1)}}
requests: {browse: {does: [call: web/browse]}, buy: {does: [call: web/buy]}}
services:
  web:
    servers: 2
    threads: 200
    does: {browse: [logic: 3ms, call: db/products], buy: [logic: 5ms, call: db/orders]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 4s}}
  db: {threads: 100, cores: 4, does: {products: [logic: 4ms], orders: [logic: 10ms]}}
faults: [{kind: lockTable, service: db, work: orders, at: 20s, for: 20s}]
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.9%}]`,
    1,
  );
  expect(all).toContainEqual(matching(/^What would help: .+, after which db stops working on them\./));
}, 120_000);

test("Consumers that stand still for longer than a goal allows have to start sooner, and more of them load their partner.", async () => {
  const [first, second] = await answerTo(
    "cure",
    `traffic: {order: ${steady(15, 2)}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: 4, calls: smtp}}
partners: {smtp: {serviceTime: 200ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]
budgets: [{id: soon, figure: queueAge, max: 20s}]`,
    2,
  );
  expect(first).toMatch(
    /^What would help: starting the consumers of mails again after 10 s instead of 30 s, /,
  );
  expect(second).toMatch(
    / consumers of mails instead of 4\. .+ Check that smtp can take that many calls at a time/,
  );
}, 120_000);

test("Servers that do not spread evenly are not advised for the loss of the emptier data centre without a warning.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: ${steady(90)}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 3, threads: 30, cores: 1, does: [logic: {exponential: 26ms}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
faults: [{kind: loseIdc, idc: b, at: 1min, for: 80s}]
budgets: [{id: up, figure: availability, min: 99.5%}, {id: fast, figure: latency, step: page, max: 1s}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/ 4 servers of web .+ Losing the data centre a may be worse, /));
}, 120_000);

test("A higher rate limit names the requests without a goal that it lets in.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {user: ${steady(30, 1)}, bot: {background: [{from: 20s, to: 50s, rate: 65/s}]}}
requests: {user: {does: [call: api]}, bot: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, cores: 1, overload: {kind: tokenBucket, rate: 25/s, burst: 20}, does: [logic: 10ms]}
budgets: [{id: up, figure: availability, steps: [user], min: 99.5%}]`);
  expect(all).toContainEqual(
    matching(/ The higher limit also admits the bot requests, which no goal covers\./),
  );
}, 120_000);
