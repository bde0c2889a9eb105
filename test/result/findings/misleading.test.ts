import { expect, test } from "vitest";
import { matching, sentencesOf } from "./claims-of.ts";

const PAYMENTS = (faults: string, goal = "figure: availability, min: 99.9%") => `
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}, look: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {pay: {does: [call: bank, call: card, call: sms]}, look: {does: [call: photos]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}, sms: {serviceTime: 20ms}, photos: {serviceTime: 20ms}}
faults: [${faults}]
budgets: [{id: up, ${goal}}]
`;
const gray = (partner: string, how: string, at: number, lasts = 20) =>
  `{kind: grayPartner, partner: ${partner}, ${how}, at: ${at}s, for: ${lasts}s}`;

test("Of three faults, only the two that are each enough are the cause, and need a standby.", async () => {
  const all = await sentencesOf(
    PAYMENTS(
      [
        gray("sms", "delay: 10ms", 19),
        gray("bank", "failures: 100%", 20),
        gray("card", "failures: 100%", 20, 21),
      ].join(),
    ),
  );
  expect(all).toContain(
    "Cause: the failing partner bank and the failing partner card. Each of them does most of the harm by itself. Without them, all requests would have been answered.",
  );
  expect(all).toContain("No sufficient fix was found. Consider a standby for bank and card (not simulated).");
  expect(all).toContainEqual(matching(/^Not a cause: the slow partner sms\. Without that, just as many /));
});

test("Two faults that each miss a latency goal are found, although no request is lost.", async () => {
  const faults = [gray("bank", "delay: 2s", 10, 10), gray("card", "delay: 2s", 40, 10)].join();
  const all = await sentencesOf(PAYMENTS(faults, "figure: latency, step: pay, quantile: 95%, max: 1s"));
  expect(all).toContainEqual(matching(/^Cause: bank was slow\. /));
  expect(all).toContain(
    "Second cause: card was slow. Without both faults, no pay requests would have taken over 1 s. This would have met the goal “up”.",
  );
});

test("Two outages of different requests have a share each.", async () => {
  const [first] = await sentencesOf(
    PAYMENTS([gray("bank", "failures: 100%", 5, 10), gray("photos", "failures: 50%", 40, 10)].join()),
  );
  expect(first).toMatch(
    /^From \S+ to \S+, (nearly all|9 in 10) pay requests went unanswered\. From \S+ to \S+, 1 in 2 look requests went unanswered\. In the whole run: /,
  );
});

test("A part that fails now and then needs no standby.", async () => {
  const all = await sentencesOf(PAYMENTS(gray("photos", "failures: 5%", 20)));
  expect(all).toContainEqual(matching(/^12:00:20 photos: 5% of the calls fail for 20 s/));
  expect(all.filter((text) => text.includes("standby"))).toEqual([]);
});

test("Two faults of one part are told apart by their times.", async () => {
  const all = await sentencesOf(
    PAYMENTS([gray("bank", "failures: 100%", 5, 10), gray("bank", "failures: 100%", 40, 5)].join()),
  );
  expect(all.filter((text) => text.startsWith("Cause: ")).map((text) => text.split(".")[0])).toEqual([
    "Cause: bank failed at 12:00:05",
    "Cause: bank failed at 12:00:40",
  ]);
});

test("A fault is the cause of unanswered requests, even if more messages are missing without it.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {pay: {does: [call: bank, publish: mails]}}
partners: {bank: {serviceTime: 20ms}}
queues: {mails: {consumers: {all: 1}, serviceTime: 50ms}}
faults: [${gray("bank", "failures: 100%", 40, 15)}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(all).toContainEqual(
    matching(
      /^Cause: bank failed\. Without that, all requests would have been answered\. This would have met the goal “up”\. But more messages would have been missing at the end: /,
    ),
  );
});

test("If a pool and its database are both too small, both are the cause, and the caller gets no more servers.", async () => {
  const all = await sentencesOf(`
traffic: {list: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {list: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, does: [logic: 3ms, call: db], calls: {db: {pool: 2, whenFull: wait, timeout: 2s}}}
  db: {servers: 1, threads: 4, does: [wait: 40ms]}
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(all).toContainEqual(
    matching(
      /^Cause: too few threads in each server of db, and too few connections from each server of api to db\. /,
    ),
  );
  expect(all).toContainEqual(
    matching(
      /^What would help: \d+ connections from each server of api to db instead of 2, and 2 servers of db /,
    ),
  );
  expect(all).toContainEqual(matching(/ Both services are saturated: api waits for db$/));
});

test("An outage that outlasts its fault says so, and advice says which goal it still misses.", async () => {
  const all = await sentencesOf(`
client: {retries: 2, timeout: {wifi: 1s, cellular: 1s}}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 80/s}]}}
requests: {get: {does: [call: store]}}
services: {store: {servers: 1, threads: 4, cores: 1, queue: 1000, does: [logic: 10ms]}}
faults: [{kind: grayService, service: store, slower: 5, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(all[0]).toMatch(/^From \S+ to the end, /);
  expect(all).toContainEqual(
    matching(
      /^Cause: store was slow\. .* The fault ended at 12:00:15, but the system had not recovered when the run ended\.$/,
    ),
  );
  expect(all).toContainEqual(matching(/^What would help: a queue of .* This still misses the goal “up”\./));
  expect(all.at(-1)).toBe("12:01:00 The traffic ends while requests still fail");
});

test("A goal on the age of messages sees the peak between two samples.", async () => {
  const all = await sentencesOf(`
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 64}, serviceTime: 5ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 38s}]
budgets: [{id: fresh, figure: queueAge, queue: mails, max: 35s}]
`);
  expect(all).toContain("Goal missed: fresh.");
});

test("Advice to answer without a part says how many answers it degrades.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 50, does: [read: 1, call: ads]}
  ads: {threads: 50, does: [wait: 10ms]}
faults: [{kind: grayService, service: ads, delay: 10s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(
    matching(
      /^What would help: answering without ads .* (1,\d00|9\d0) requests would have got a degraded answer\./,
    ),
  );
});

test("An item that no request uses has not sold out.", async () => {
  const all = await sentencesOf(
    `${PAYMENTS(gray("bank", "failures: 100%", 20))}items: {tally: {count: 1}}\n`,
  );
  expect(all).toContainEqual(matching(/^Cause: bank failed\./));
});

test("The course of a run names the breaker that makes a short fault a long outage.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 40, does: [call: api], calls: {api: {timeout: 300ms, breaker: {inARow: 5, open: 30s}}}}
  api: {threads: 40, does: [logic: 3ms]}
faults: [{kind: grayService, service: api, failures: 100%, at: 10s, for: 1s}]
`);
  expect(all).toContainEqual(matching(/^12:00:10 The circuit breaker from web to api opens/));
});

test("A step in the traffic is compared with the traffic before it, which goes on without the step.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {ask: {background: [{from: 0s, to: 30s, rate: 50/s}, {from: 30s, to: 60s, rate: 90/s}]}}
requests: {ask: {does: [call: model]}}
partners: {model: {serviceTime: 10ms, limit: 70/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(matching(/^Cause: the rise to 1\.8 times the usual “ask” traffic /));
});

test("Messages that a full queue drops were never handled, and are not late.", async () => {
  const all = await sentencesOf(`
traffic: {act: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {act: {does: [publish: audit]}}
queues: {audit: {consumers: {all: 8}, serviceTime: 10ms, depthMax: 100, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: audit, at: 10s, for: 20s}]
`);
  expect(all).toContainEqual(matching(/^\d+ of [\d,]+ messages in the queue audit were never handled\.$/));
  expect(all.filter((text) => text.startsWith("At the end"))).toEqual([]);
});

test("Calls of services to a slow database count as answered.", async () => {
  const all = await sentencesOf(`
traffic: {read: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {read: {does: [call: wiki]}}
services: {wiki: {threads: 25, does: [read: 1]}}
faults: [{kind: slowDatabase, set: set-00, factor: 2, at: 10s, for: 20s}]
`);
  expect(all).toContainEqual(
    matching(/^12:00:10 Database .*; all [\d.]+( k)? calls that needed it were answered$/),
  );
});

test("Slow requests that have no answer yet at the start are no outage.", async () => {
  const all = await sentencesOf(`
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {build: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {build: {does: [call: git, call: runner]}}
partners: {git: {serviceTime: 1ms}, runner: {serviceTime: {constant: 9.95s}}}
faults: [${gray("git", "failures: 50%", 40, 10)}]
`);
  expect(all.filter((text) => text.includes("Fewer than 1 in 100"))).toEqual([]);
});

test("The course of a run names the hot shard, not the whole service.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: store]}}
services: {store: {shards: 4, largest: 60%, threads: 4, cores: 1, does: [logic: 20ms]}}
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(all).toContainEqual(matching(/ 1 of 4 shards of store is saturated/));
});

test("A cause of few losses is called minor, and does not hide the pool that is too small.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {quote: {background: [{from: 0s, to: 60s, rate: 180/s}]}}
requests: {quote: {does: [call: api]}}
services:
  api: {servers: 2, threads: 200, does: [all: [call: ups, call: fedex]], calls: {ups: {pool: 12, whenFull: fail}, fedex: {timeout: 400ms, retries: 1}}}
partners: {ups: {serviceTime: {exponential: 150ms}}, fedex: {serviceTime: {lognormal: {median: 230ms, p99: 1200ms}}}}
budgets: [{id: up, figure: availability, min: 99.5%}]
`);
  expect(all.filter((text) => /^(Minor c|C)ause/.test(text))).toEqual([
    matching(/^Cause: too few connections from each server of api to ups\./),
    matching(/^Minor cause: the time-out of 400 ms /),
  ]);
});

test("A goal on every 10 s is missed in an outage that leaves few answers.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 115/s}]}}
requests: {feed: {does: [call: app]}}
services: {app: {threads: 10, queue: 50, does: [wait: 10ms]}}
faults: [{kind: grayService, service: app, delay: 3s, at: 22s, for: 2s}]
budgets:
  - {id: up, figure: availability, min: 50%}
  - {id: fast, figure: latency, step: feed, max: 1s, slices: {each: 10s}}
`);
  expect(all).toContain("Goal missed: fast (1 of 2).");
});

test("Neither a recovery nor a sell-out that never came meets its goal.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 30s, rate: 20/s}]}}
requests: {buy: {does: [call: bank, take: seats]}}
items: {seats: {count: 1, stock: 9000}}
partners: {bank: {serviceTime: 20ms}}
faults: [${gray("bank", "failures: 100%", 20, 30)}]
budgets: [{id: back, figure: recovery, fault: grayPartner, max: 30s}, {id: sold, figure: soldOut, of: seats, max: 15min}]
`);
  expect(all).toContain("Goals undecided: back and sold (2 of 2).");
});

test("Messages of a batch behind a call that is never answered stay unhandled.", async () => {
  const all = await sentencesOf(`
traffic: {join: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {join: {does: [publish: crm]}}
partners: {sales: {serviceTime: 100ms}}
queues: {crm: {consumers: {all: 8}, calls: sales, batch: {size: 10, wait: 1s}}}
faults: [${gray("sales", "silent: 2%", 10, 5)}]
`);
  expect(all).toContainEqual(
    matching(
      / messages in the queue crm were not handled within 5 s\. Of these messages, \d+ were still not handled at the end, and the other messages arrived late\.$/,
    ),
  );
});

test("Unanswered requests that miss a goal come before late messages that meet theirs.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {track: {does: [publish: events]}}
queues: {events: {consumers: {all: 4}, serviceTime: 100ms, depthMax: 500, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: events, at: 5s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: lag, figure: queueAge, queue: events, max: 40s}]`);
  expect(all[0]).toMatch(/requests went unanswered/);
  expect(all).toContainEqual(matching(/^Cause: .* all requests would have been answered/));
});

test("An autoscaled service that loses servers is given a higher minimum.", async () => {
  const all = await sentencesOf(`
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 20, cores: 1, start: {takes: 30s}, scaling: {min: 4, max: 10, target: 70%}, health: {every: 1s}, does: [logic: 40ms]}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 97%}]`);
  expect(all).toContainEqual(matching(/^What would help: a minimum of [56] servers of web instead of 4/));
});
