import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("If smaller pools are enough for a connection limit, no servers are advised.", async () => {
  const all = await sentencesOf(
    `traffic: {api: {background: [{from: 0s, to: 5min, rate: 20/s}, {from: 60s, to: 240s, rate: 38/s}]}}
requests: {api: {does: [call: app]}}
services:
  app: {servers: 3, threads: 50, cores: 1, start: {takes: 20s}, scaling: {by: cores, target: 50%, min: 3, max: 10}, does: [logic: 55ms, call: pg], calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 97, does: [wait: 10ms]}
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    "to: 5min",
  );
  expect(all.find((text) => text.startsWith("What would help"))).toMatch(/^What would help: a pool of \d /);
}, 240_000);

test("A fix that misses another goal does not end the search.", async () => {
  const all = await sentencesOf(
    `traffic: {invoice: {background: [{from: 0s, to: 5min, rate: 5/s}, {from: 60s, to: 120s, rate: 30/s}]}}
requests: {invoice: {does: [call: api]}}
services: {api: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, write: 1, publish: mail]}}
partners: {ses: {serviceTime: 200ms, limit: 14/s, whenFull: refuse}}
queues: {mail: {consumers: 8, calls: ses, retries: 3, retryPause: 2s}}
budgets: [{id: soon, figure: queueAge, queue: mail, max: 30s}, {id: all, figure: wrongRecords, of: mail, max: 0}]`,
    "to: 5min",
  );
  expect(all.find((text) => text.startsWith("What would help"))).toMatch(/ times the rate limit of ses, /);
}, 240_000);

test("If a larger pool loses most requests of one kind, more cores of the database come first.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic:
  crud: ${steady(35, 4)}
  report: {background: [{from: 0s, to: 4min, rate: 0.1/s}, {from: 60s, to: 150s, rate: 1.5/s}]}
requests: {crud: {does: [call: app/crud]}, report: {timeout: 60s, retries: 0, does: [call: app/report]}}
services:
  app: {servers: 2, threads: 32, cores: 2, does: {crud: [logic: 5ms, call: db/small], report: [logic: 30ms, call: db/big]}, calls: {db: {pool: 10, whenFull: wait, timeout: 30s}}}
  db: {threads: none, cores: 4, does: {small: [logic: 8ms], big: [logic: 3s]}}
budgets: [{id: fast, figure: latency, step: crud, quantile: 95%, max: 500ms}]`,
    4,
  );
  expect(first).toMatch(/^What would help: \d+ cores in each server of db /);
}, 240_000);

test("A setting that meets a goal on latency by losing more requests is not said to meet that goal.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {pay: ${steady(15, 4)}}
client: {retries: 0}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 30, cores: 2, does: [logic: 10ms, call: main, write: 1], calls: {main: {timeout: 4s, whenFailed: {call: spare}}, spare: {timeout: 4s}}}}
partners: {main: {serviceTime: 400ms}, spare: {serviceTime: 600ms, limit: 10/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 1min, for: 80s}]
budgets: [{id: paid, figure: availability, min: 99%}, {id: fast, figure: latency, step: pay, quantile: 95%, max: 3s}]`,
    4,
  );
  expect(all).toContainEqual(matching(/^What would help: /));
  expect(all).not.toContainEqual(matching(/retries=\d+ met the goal “fast”/));
}, 240_000);

test("Runs whose verdict depends on assumed retries do not count as misses of a fix.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {slots: ${steady(30, 4)}, book: ${steady(6, 4)}}
requests: {slots: {does: [call: api/slots]}, book: {does: [call: api/book]}}
services:
  api: {servers: 2, threads: 8, cores: 2, does: {slots: [logic: 8ms, call: pg/q], book: [logic: 10ms, call: pg/tx, call: sms]}, calls: {pg: {pool: 5, whenFull: wait, timeout: 3s}, sms: {timeout: 10s, retries: 2}}}
  pg: {threads: none, cores: 4, does: {q: [logic: 4ms], tx: [wait: 15ms]}}
partners: {sms: {serviceTime: 250ms}}
faults: [{kind: grayPartner, partner: sms, silent: 60%, at: 1min, for: 1min}]
budgets: [{id: slots-up, figure: availability, steps: [slots], min: 99.5%}, {id: book-up, figure: availability, steps: [book], min: 99%}]`,
    4,
  );
  expect(all).toContainEqual(
    matching(/ gave no verdict on the goal “book-up”\. .+ missed that goal in \d+ of /),
  );
}, 240_000);

const RETRIES = `traffic: {quote: ${steady(40, 5)}}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 2}
requests: {quote: {does: [call: bff]}}
services:
  bff: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: pricing], calls: {pricing: {timeout: 1500ms, retries: 2}}}
  pricing: {servers: 2, threads: 100, cores: 2, does: [logic: 5ms, call: db], calls: {db: {timeout: 500ms, retries: 2}}}
  db: {threads: 20, cores: 2, does: [logic: {exponential: 30ms}]}
faults: [{kind: grayService, service: db, slower: 4, at: 1min, for: 20s}]
budgets: [{id: back, figure: recovery, fault: grayService, max: 30s}]`;

test("After a collapse, a run does not name the default goal, and `why` is no surer than the run.", async () => {
  const ofRun = await sentencesOf(RETRIES, "to: 5min");
  expect(ofRun).not.toContainEqual(matching(/“answered”/));
  expect(ofRun).toContainEqual(matching(/^Cause: the retries .+ but not in every run\./));
  const ofWhy = await answerTo("why", RETRIES, 5);
  expect(ofWhy).toContainEqual(matching(/^Cause: the retries /));
  expect(ofWhy).not.toContainEqual(matching(/^Cause: the retries .+ met the goal “back”\./));
}, 480_000);

test("An answer explains the default goal at its first mention, and a goal that a fault outlasts.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {page: ${steady(20, 2)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 3, threads: 8, cores: 2, start: {takes: 30s}, health: {needs: db, restart: true, whenMore: askNone, every: 5s}, does: [logic: 15ms, call: db], calls: {db: {timeout: 3s}}}
  db: {threads: 100, cores: 4, does: [logic: 8ms]}
faults: [{kind: grayService, name: stall, service: db, frozen: true, at: 30s, for: 20s}]
budgets: [{id: back, figure: recovery, fault: stall, max: 10s}]`,
    2,
  );
  const first = all.findIndex((text) => text.includes("“answered”"));
  expect(all[first + 1]).toMatch(/ the goal “answered” was added/);
  expect(all).toContainEqual(matching(/^The fault itself lasts longer than the goal “back” allows /));
}, 240_000);

test.each([
  ["a search", "[logic: 20ms]", true],
  ["a write", "[logic: 20ms, write: 1]", false],
])(
  "Only a read from all shards of a database may go on without a slow shard: %s.",
  async (_, work, isAdvised) => {
    const all = await sentencesOf(`traffic: {search: ${steady(20, 1)}}
requests: {search: {does: [call: front]}}
services:
  front: {threads: 100, does: [logic: 10ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {is: database, shards: 4, threads: 16, does: ${work}}
faults: [{kind: grayService, service: index, shards: 1, slower: 200, at: 10s, for: 30s}]`);
    expect(all.some((text) => /^What would help: answering without the data of a shard /.test(text))).toBe(
      isAdvised,
    );
  },
  240_000,
);
