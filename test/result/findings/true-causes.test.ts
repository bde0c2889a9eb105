import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { answerAbout } from "../../ask/every-question.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("Requests that come only for a while are the cause, not the cores that they overload.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
traffic:
  call: {background: [{from: 0s, to: 3min, rate: 50/s}]}
  bot: {background: [{from: 60s, to: 2min, rate: 150/s}]}
requests:
  call: {does: [call: gw]}
  bot: {does: [call: gw]}
services:
  gw: {servers: 2, threads: none, cores: 1, does: [logic: 1ms, call: core], calls: {core: {timeout: 2s}}}
  core: {servers: 2, threads: 16, cores: 1, queue: 500, does: [logic: {exponential: 15ms}]}
budgets:
  - {id: customers, figure: availability, steps: [call], min: 99.5%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the “bot” requests\. .+ The rush ended at 12:02:00, but the system had not recovered /),
  );
  expect(all).not.toContainEqual(matching(/too few cores/));
});

test("A queue that is too short for batches is the cause and the fix, instead of more servers.", async () => {
  const text = `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  img: {batch: 20, background: [{from: 0s, to: 3min, rate: 100/s}]}
requests:
  img: {does: [call: resize]}
services:
  resize: {servers: 2, threads: 4, cores: 2, queue: 10, does: [logic: {exponential: 20ms}]}
budgets:
  - {id: up, figure: availability, min: 99.5%}`;
  const all = await sentencesOf(text, "to: 3min");
  expect(all).toContainEqual(matching(/^Cause: the limit of 10 waiting calls at each server of resize\. /));
  expect(all.filter((one) => one.startsWith("What would help"))).toEqual([
    matching(/: a queue of 100 calls at /),
  ]);
  // Before a busy service, a longer queue would only prolong an overload.
  const busy = await sentencesOf(text.replace("100/s", "220/s"), "to: 3min");
  expect(busy).not.toContainEqual(matching(/a queue of \d\d+ calls|waiting calls/));
});

test("A server that the scaling rule stops as the run ends leaves the goals undecided.", async () => {
  const text = `version: 1
name: scaled
defaults: neutral
run: {from: 2026-11-27 10:00, to: 5min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  page: {background: [{from: 0s, to: 1min, rate: 30/s}, {from: 1min, to: 5min, rate: 70/s}]}
requests:
  page: {does: [call: php]}
services:
  php:
    servers: 2
    threads: 8
    cores: 2
    scaling: {min: 2, max: 8, target: 70%}
    start: {takes: 20s}
    does: [logic: 10ms, call: crm]
    calls: {crm: {timeout: 3s}}
partners: {crm: {serviceTime: 260ms}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: page, max: 1500ms}`;
  const verdictsWith = async (...set: string[]) =>
    (await run(scenarioOf(text, ["services.php.servers=3", ...set]))).goals?.map(({ isKept }) => isKept);
  expect(await verdictsWith()).toEqual([null, null]);
  expect(await verdictsWith("services.php.scaling.min=3")).toEqual([true, true]);
});

test("A fault that misses the goal by itself is no minor cause.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  cart: {background: [{from: 0s, to: 3min, rate: 60/s}]}
requests:
  cart: {does: [call: front]}
services:
  front: {servers: 2, threads: 40, cores: 2, does: [logic: 3ms, call: cart, call: tax], calls: {cart: {timeout: 1s}, tax: {timeout: 1s, cache: {hit: 80%, entries: 500}}}}
  cart: {servers: 3, threads: 20, cores: 1, does: [logic: 10ms, write: 1]}
partners: {tax: {serviceTime: 120ms}}
faults:
  - {name: canary, kind: grayService, service: cart, servers: 1, failures: 30%, at: 20s}
  - {name: tax outage, kind: grayPartner, partner: tax, failures: 100%, at: 90s, for: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^Second cause: tax failed\. Without both faults, all requests /));
});

test("If two fixes fail together, because one adds to the load of the other, the second one is enlarged.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
traffic:
  bet:
    background: [{from: 0s, to: 4min, rate: 30/s}]
    rounds:
      - {name: kickoff, at: 40s, frames: [{after: 0s, rate: 70/s}, {after: 20s, rate: 0/s}]}
      - {name: goal, at: 150s, frames: [{after: 0s, rate: 200/s}, {after: 15s, rate: 0/s}]}
requests:
  bet: {does: [call: book]}
services:
  book: {servers: 2, threads: 10, cores: 1, does: [logic: 20ms, call: odds, publish: settle], calls: {odds: {timeout: 1s}}}
partners: {odds: {serviceTime: 80ms}}
queues: {settle: {consumers: 2, serviceTime: 50ms, failure: 0%}}
faults:
  - {name: odds feed slow, kind: grayPartner, partner: odds, delay: 400ms, at: 35s, for: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: settled, figure: queueAge, queue: settle, max: 15s}`,
    "to: 4min",
  );
  expect(all.find((one) => one.startsWith("What would help"))).toMatch(
    / servers of book .+ consumers of settle .+ This meets the goals “up” and “settled”\./,
  );
});

test("A size that leaves much harm is no cause, if a fix shows that another size was lacking.", async () => {
  const all = await sentencesOf(
    `traffic:
  upload: {background: [{from: 0s, to: 10min, rate: 5/s}]}
requests:
  upload: {does: [call: api]}
services:
  api: {servers: 2, threads: 10, cores: 1, does: [logic: 20ms, publish: videos]}
  encoder: {servers: 2, threads: 8, cores: 4, scaling: {min: 2, max: 6, target: 70%}, start: {takes: 60s}, does: [logic: {lognormal: {median: 1500ms, p99: 9s}}]}
queues:
  videos: {consumers: {all: 9}, calls: encoder, visibilityTimeout: 8s}
budgets:
  - {id: encoded, figure: queueAge, queue: videos, max: 60s}`,
    "to: 10min",
  );
  expect(all.find((one) => one.startsWith("Cause"))).toMatch(/^Cause: too few consumers of videos\. /);
  expect(all).not.toContainEqual(matching(/too few servers/));
});

test("Late messages of another queue are not told as the price of saving missing ones.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [publish: hooks, publish: ledger]}}
partners: {merchant: {serviceTime: 100ms}}
queues:
  hooks: {consumers: {all: 5}, calls: merchant, retries: 0, failure: 0%}
  ledger: {consumers: {all: 2}, serviceTime: 20ms, failure: 0%}
faults:
  - {kind: grayPartner, partner: merchant, failures: 100%, at: 5s, for: 6s}
  - {kind: stopConsumers, queue: ledger, at: 15s, for: 40s}
budgets:
  - {id: hooks, figure: queueAge, queue: hooks, max: 20s}
  - {id: ledger, figure: queueAge, queue: ledger, max: 6s}`);
  expect(all).toContainEqual(
    matching(/ missing messages would have arrived\. This would have met the goal “hooks”\.$/),
  );
});

test("A size that was found on top of a harmful setting is advised alone, if that is enough.", async () => {
  const all = await answerAbout(
    `version: 1
name: import
defaults: neutral
run: {from: 2026-11-27 10:00, to: 3min}
traffic:
  order: {background: [{from: 0s, to: 3min, rate: 25/s}]}
  browse: {background: [{from: 0s, to: 3min, rate: 60/s}]}
  import: {rounds: [{name: nightly import, at: 1min, frames: [{after: 0s, rate: 60/s}, {after: 60s, rate: 60/s}, {after: 61s, rate: 0/s}]}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  order: {does: [call: api/order]}
  browse: {does: [call: api/browse]}
  import: {core: false, does: [call: db/bulk]}
services:
  api:
    servers: 2
    threads: 40
    cores: 2
    does:
      order: [logic: 5ms, call: db/write, call: tax]
      browse: [logic: 5ms, call: db/read]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}, tax: {timeout: 1s}}
  db: {threads: 30, cores: 2, does: {read: [logic: 5ms], write: [logic: 12ms], bulk: [logic: 30ms]}}
partners:
  tax: {serviceTime: 120ms}
faults:
  - {kind: grayPartner, name: tax hiccup, partner: tax, delay: 300ms, at: 70s, for: 40s}
budgets:
  - {id: order-fast, figure: latency, step: order, max: 1s}
  - {id: up, figure: availability, min: 99.9%}`,
    "cure",
  );
  expect(all).toContainEqual(
    matching(/^What would help: \d cores in each server of db instead of 2\. Then all /),
  );
  expect(all).not.toContainEqual(matching(/; and \d cores in each server of db/));
});

test("A scaling rule that never sees the full threads is named, and scaling by threads is advised.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {api: {background: [{from: 0s, to: 30s, rate: 30/s}, {from: 30s, to: 90s, rate: 65/s}, {from: 90s, to: 3min, rate: 110/s}]}}
requests: {api: {does: [call: app]}}
services:
  app: {servers: 2, threads: 8, cores: 2, start: {takes: 5s}, scaling: {min: 2, max: 10, target: 50%}, does: [logic: 10ms, call: erp]}
partners: {erp: {serviceTime: 200ms}}
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/the scaling of app by its cores instead of its threads/));
  expect(all).toContainEqual(matching(/^What would help: a scaling of app by its threads /));
});

test("Rare requests that block the only core are the cause of slow answers to others.", async () => {
  const all = await sentencesOf(`traffic:
  cart: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  report: {background: [{from: 0s, to: 60s, rate: 1/s}]}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 0}
requests:
  cart: {does: [call: node/cart]}
  report: {does: [call: node/report]}
services:
  node:
    servers: 2
    threads: none
    cores: 1
    does: {cart: [logic: 4ms, call: redis], report: [logic: 900ms]}
    calls: {redis: {timeout: 200ms}}
  redis: {threads: none, cores: 1, does: [logic: 0.3ms]}
budgets:
  - {id: cart-p99, figure: latency, step: cart, max: 300ms, clock: service}
  - {id: up, figure: availability, min: 99.9%}`);
  expect(all).toContainEqual(matching(/^Cause: the “report” requests\. Without them, no cart requests /));
});

test("Calls are hedged if one answer in 25 is slow.", async () => {
  const all = await sentencesOf(`traffic:
  page: {background: [{from: 0s, to: 60s, rate: 70/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 40, cores: 2, does: [logic: 5ms, call: users, call: stock, call: price], calls: {users: {timeout: 1s}, stock: {timeout: 1s}, price: {timeout: 1s}}}
  users: {servers: 2, threads: 20, cores: 1, does: [logic: 5ms]}
  stock: {servers: 2, threads: 20, cores: 1, does: [logic: 5ms, wait: {mixture: [{weight: 96%, of: 5ms}, {weight: 4%, of: 600ms}]}]}
  price: {servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 20ms}]}
budgets:
  - {id: p99, figure: latency, step: page, max: 500ms, clock: service}`);
  expect(all).toContainEqual(matching(/^What would help: hedged calls from web to stock/));
});

test("A time-out that is shorter than the usual waits is the cause of a retry storm without any fault.", async () => {
  const all = await sentencesOf(`traffic:
  api: {background: [{from: 0s, to: 60s, rate: 90/s}]}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
requests:
  api: {does: [call: gw]}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 1ms, call: svc], calls: {svc: {timeout: 250ms, retries: 2}}}
  svc: {servers: 3, threads: 10, cores: 1, does: [logic: {exponential: 26ms}]}
budgets:
  - {id: up, figure: availability, min: 99.9%}`);
  expect(all).toContainEqual(matching(/^Cause: the time-out of 250 ms for calls from gw to svc\. /));
  expect(all).toContainEqual(matching(/^What would help: a time-out of \d+ ms instead of 250 ms .+ meets /));
});

test("Consumers without a partition make the partitions the cause.", async () => {
  const all = await sentencesOf(
    `traffic:
  job: {background: [{from: 0s, to: 2min, rate: 20/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  job: {does: [publish: work]}
queues:
  work: {consumers: {all: 12}, partitions: 3, calls: ocr}
partners:
  ocr: {serviceTime: 200ms, connections: 20}
budgets:
  - {id: soon, figure: queueAge, queue: work, max: 20s}`,
    "to: 2min",
  );
  expect(all).toContainEqual(matching(/^Cause: too few partitions of work\. /));
});

test("Advice that leaves only a few messages says so if these are lost, and more than before.", async () => {
  const all = await sentencesOf(
    `traffic:
  mail: {background: [{from: 0s, to: 5min, rate: 20/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  mail: {does: [publish: out]}
queues:
  out: {consumers: {all: 6}, partitions: 6, readBy: owner, order: user, poison: 0.2%, retries: 8, retryPause: 5s, serviceTime: 100ms}
budgets:
  - {id: late, figure: lateRecords, of: out, max: 1%}`,
    "to: 5min",
  );
  expect(all).toContainEqual(
    matching(/^What would help: giving up .+ But more messages would have been missing /),
  );
});

test("Requests that come only for a while, and harm no others, are not the cause of their own failure.", async () => {
  const all = await sentencesOf(`client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 30/s}]}
  buy: {background: [{from: 20s, to: 45s, rate: 30/s}]}
requests: {browse: {does: [call: web]}, buy: {does: [call: shop]}}
services:
  web: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms]}
  shop: {servers: 2, threads: 8, cores: 2, does: [logic: 10ms, wait: 800ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all.filter((one) => one.startsWith("Cause"))).toEqual([
    matching(/^Cause: too few threads in each server of shop\. /),
  ]);
});

test("Retries that keep a system down after a short fault are a cause beside that fault.", async () => {
  const all = await sentencesOf(
    `traffic:
  track: {background: [{from: 0s, to: 3min, rate: 25/s}]}
requests:
  track: {does: [call: gw]}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: orders], calls: {orders: {timeout: 2s, retries: 2}}}
  orders: {servers: 3, threads: 20, cores: 2, does: [logic: 6ms, call: db], calls: {db: {timeout: 500ms, retries: 2}}}
  db: {threads: 8, queue: 500, cores: 2, does: [logic: {exponential: 45ms}]}
faults:
  - {kind: grayService, service: db, slower: 4, at: 40s, for: 10s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: back, figure: recovery, fault: grayService, max: 20s}`,
    "to: 3min",
  );
  expect(all.filter((one) => one.startsWith("Cause"))).toEqual([
    matching(/^Cause: db was slow\. /),
    matching(/^Cause: the retries by gw, orders and clients\. /),
  ]);
});

test("The connections of a partner that a burst runs into are a cause beside that burst.", async () => {
  const all = await sentencesOf(
    `client: {retries: 1}
traffic:
  reserve: {background: [{from: 0s, to: 3min, rate: 2/s}], rounds: [{name: drop, at: 30s, frames: [{after: 0s, rate: 0/s}, {after: 2s, rate: 120/s}, {after: 20s, rate: 0/s}]}]}
items:
  shoes: {count: 2, stock: 300, hold: 30s}
partners: {psp: {serviceTime: 600ms, connections: 5, timeout: 10s}}
requests:
  reserve: {does: [call: shop, take: shoes], then: [{request: pay, share: 80%, after: {exponential: 10s}}]}
  pay: {does: [call: psp, keep: shoes]}
services:
  shop: {servers: 2, threads: 20, cores: 2, does: [logic: 15ms]}
budgets:
  - {id: pay-ok, figure: availability, steps: [pay], min: 97%}
  - {id: reserve-ok, figure: availability, steps: [reserve], min: 99%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^Cause: too few connections to psp\. /));
});

test("More cores are advised for a database that only a loop of restarts lets rest.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  item: {background: [{from: 0s, to: 3min, rate: 50/s}]}
  login: {background: [{from: 0s, to: 3min, rate: 3/s}]}
requests:
  item: {does: [call: web/item]}
  login: {does: [call: web/login]}
services:
  web:
    servers: 3
    threads: 20
    cores: 2
    health: {every: 5s, failures: 2, needs: db, restart: true, whenMore: askNone}
    start: {takes: 15s}
    does: {item: [logic: 5ms, call: db], login: [logic: 30ms, call: idp]}
    calls: {db: {timeout: 2s, cache: {hit: 90%, entries: 1000}}, idp: {timeout: 3s}}
  db: {threads: 10, cores: 1, does: [logic: {exponential: 40ms}]}
partners: {idp: {serviceTime: 200ms}}
faults:
  - {kind: loseCallCache, service: web, at: 40s, name: redis flush}
  - {kind: grayPartner, partner: idp, silent: 100%, at: 150s, for: 10s}
budgets:
  - {id: up, figure: availability, min: 99%, judge: eachStep}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^What would help: \d cores in each server of db /));
});

test("Empty caches are named beside a deployment, and a size that was only lucky is not advised.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 40/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 4, threads: 20, cores: 2, start: {takes: 5s}, does: [logic: 5ms, call: cms], calls: {cms: {timeout: 1s, cache: {hit: 95%, entries: 300, location: server}}}}
  cms: {threads: 8, cores: 1, does: [logic: 60ms]}
faults:
  - {kind: restartServers, service: web, maxSurge: 4, maxUnavailable: 0, at: 40s, name: deploy}
budgets:
  - {id: up, figure: availability, min: 99.5%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^Cause: the empty cache of each new server of web\./));
  expect(all).toContainEqual(matching(/^What would help: one shared cache .+ This meets the goal “up”/));
  expect(all).not.toContainEqual(matching(/^What would help: (?:\w+ changes together\. First, )?2 cores/));
});

test("Faults behind a few lost and repeated messages are not acquitted.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic:
  order: {background: [{from: 0s, to: 3min, rate: 10/s}]}
requests:
  order: {does: [call: api]}
services:
  api: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms, publish: bill]}
queues:
  bill: {consumers: 3, calls: stripe, retries: 10, retryPause: 1s, ackLoss: 1%, unrecognised: 100%}
partners: {stripe: {serviceTime: 200ms, timeout: 2s}}
faults:
  - {kind: duplicateMessages, queue: bill, share: 10%, at: 30s, for: 20s}
  - {kind: loseMessages, queue: bill, share: 5%, at: 100s, for: 20s}
budgets:
  - {id: right, figure: wrongRecords, of: bill, max: 0}`,
    "to: 3min",
  );
  expect(all).not.toContainEqual(matching(/^(Even without|Not a cause)/));
  expect(all).toContainEqual(matching(/^What would help: skipping messages /));
});
