import { expect, test } from "vitest";
import { curesOfRun } from "../../src/ask/cures-of-run.ts";
import { withGoals } from "../../src/ask/goals.ts";
import { harderTrouble } from "../../src/ask/harder-trouble.ts";
import { inProcess } from "../../src/execute/in-process.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { textsOn } from "../result/texts-on.ts";

/** The cures that a run finds by itself, and their sentences. */
async function advise(text: string) {
  const read = (sets: readonly string[]) =>
    withGoals(
      scenarioOf(
        `version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
${text}`,
        sets,
      ),
    );
  const own = await run(read([]));
  const { cures } = await curesOfRun(own, { read, window: {}, executor: inProcess() });
  return { cures, texts: textsOn("help", { ...own, cures }) };
}

const PAGE = (terms = "") => `
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 50, does: [read: 1, call: ads]${terms}}
  ads: {threads: 50, does: [wait: 10ms]}
faults: [{kind: grayService, service: ads, delay: 10s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`;

test("An answer without a slow service is advised with its condition, unless the scenario says that the service is optional.", async () => {
  const unknown = await advise(PAGE());
  expect(unknown.cures[0]).toMatchObject({
    goals: ["pages"],
    condition: "web may answer without ads (or with older data)",
    set: ["services.web.calls.ads.timeout=1s", "services.web.calls.ads.whenFailed=goOn"],
  });
  expect(unknown.texts[0]).toMatch(
    /^What would help: answering without ads when .*, provided that web may answer without ads \(or with older data\)\. /,
  );
  const optional = await advise(PAGE(", calls: {ads: {optional: true}}"));
  expect(optional.cures[0]?.set).toEqual(unknown.cures[0]?.set);
  expect(optional.cures[0]?.condition).toBeUndefined();
});

test("An operator's action that caused an outage is undone first.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 5, queue: 5, does: [wait: 200ms]}}
actions: [{set: services.web.servers, to: 1, at: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures[0]).toMatchObject({ goals: ["pages"], set: ["actions.0.off=true"] });
});

test.each(["", "servers: 2, "])(
  "If all servers of a service fail (%s), the advice is a standby, not more servers.",
  async (which) => {
    const { texts } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [wait: 20ms]}}
faults: [{kind: loseServers, service: web, ${which}at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
    expect(texts).toEqual([
      expect.stringMatching(/^No sufficient fix was found\. Consider a standby for web \(not simulated\)\.$/),
    ]);
  },
);

test("A goal that is missed without the fault, too, needs no standby.", async () => {
  const { texts } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 50, does: [call: bank]}}
partners: {bank: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: bank, delay: 1s, at: 20s, for: 2s}]
budgets:
  - {id: pages, figure: availability, min: 90%}
  - {id: quick, figure: latency, step: page, clock: service, quantile: 95%, max: 100ms}
`);
  expect(texts.filter((text) => text.includes("standby"))).toEqual([]);
});

test("If the service that fails stores data, nobody is advised to answer without it.", async () => {
  const { texts } = await advise(`
traffic: {claim: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {claim: {does: [call: portal]}}
services:
  portal: {threads: 60, does: [logic: 5ms, call: claims]}
  claims: {threads: 60, does: [read: 1, write: 1]}
faults: [{kind: loseServers, service: claims, at: 20s, for: 20s}]
budgets: [{id: claims, figure: availability, min: 99%}]
`);
  expect(texts).toEqual([
    expect.stringMatching(
      /^No sufficient fix was found\. Consider a standby for claims \(not simulated\)\.$/,
    ),
  ]);
});

test("If new servers start too late, the advice is a minimum of as many as the scaling rule ends up with.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 15s, rate: 20/s}, {from: 15s, to: 60s, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: 10, queue: 20, does: [wait: 200ms], start: {takes: 30s}, scaling: {min: 1, max: 9, target: 60%, by: threads}}
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  // 90 requests a second of 200 ms take 18 threads, or 60 % of 3 servers.
  expect(cures[0]).toMatchObject({
    goals: ["pages"],
    set: ["services.web.scaling.min=3", "services.web.servers=3"],
  });
});

test("If a queue is full, more consumers are advised before a longer queue.", async () => {
  const { cures } = await advise(`
traffic: {ticket: {background: [{from: 0s, to: 60s, rate: 40/s}, {from: 10s, to: 40s, rate: 80/s}]}}
requests: {ticket: {does: [write: 1, publish: printing]}}
queues: {printing: {consumers: {all: 3}, serviceTime: 40ms, depthMax: 1000, whenFull: refuse}}
budgets: [{id: tickets, figure: availability, min: 99.5%}]
`);
  expect(cures[0]?.set).toEqual(["queues.printing.consumers={all: 5}"]);
});

test("If access servers wait too long for one database, a shorter time-out is advised.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [read: 1]}}
access: {servers: 1, workers: 10, blocking: true}
sets: {count: 10, health: {maskedMax: 0%}}
network: {callTimeout: 10s}
faults: [{kind: graySet, set: set-00, delay: 30s, at: 0s, for: 60s}]
budgets: [{id: pages, figure: availability, min: 85%}]
`);
  expect(cures[0]).toMatchObject({ goals: ["pages"], set: ["network.callTimeout=1s"] });
});

test("If new servers are slow at first, the advice is a restart in which each batch warms up, and cold servers get fewer requests.", async () => {
  const { cures } = await advise(`
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 122/s}]}}
requests: {feed: {does: [call: feeds]}}
services:
  feeds: {servers: 4, threads: 16, cores: 2, does: [logic: 25ms], start: {takes: 1s, slower: 5, for: 9s}}
faults: [{kind: restartServers, service: feeds, batches: 2, at: 10s, for: 5s}]
budgets: [{id: feeds, figure: availability, min: 99%}]
`);
  expect(cures[0]?.set).toEqual([
    "faults.restartServers.batches=4",
    "faults.restartServers.for=40s",
    "services.feeds.choose=twoChoices",
  ]);
});

test("A time-out that is shorter than usual answers is lengthened, although retries keep the called service busy.", async () => {
  const { cures } = await advise(`
traffic: {slip: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {slip: {does: [call: portal]}}
services:
  portal: {threads: 100, does: [call: slips], calls: {slips: {timeout: 900ms, retries: 2}}}
  slips: {threads: 30, cores: 16, does: [logic: 1s]}
budgets: [{id: slips, figure: availability, min: 99%}]
`);
  expect(cures[0]).toMatchObject({ goals: ["slips"], set: ["services.portal.calls.slips.timeout=8s"] });
});

test("If a partner at its limit is optional, answers without it are advised, and never a higher limit.", async () => {
  const { cures } = await advise(`
traffic: {search: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {search: {does: [call: finder]}}
services: {finder: {threads: 100, does: [call: rooms], calls: {rooms: {optional: true}}}}
partners: {rooms: {serviceTime: 100ms, limit: 60/s}}
budgets: [{id: searches, figure: availability, min: 99%}]
`);
  expect(cures.map(({ set }) => set)).toEqual([
    ["services.finder.calls.rooms.timeout=800ms", "services.finder.calls.rooms.whenFailed=goOn"],
  ]);
});

test("A few servers that answer nearly all requests are advised before many that meet the goal.", async () => {
  const { cures, texts } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 125/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 3, threads: 20, queue: 20, cores: 2, does: [logic: 40ms], health: {every: 1s}}}
faults: [{kind: loseServers, service: web, servers: 1, at: 10s}]
budgets: [{id: pages, figure: availability, min: 99.4%}]
`);
  expect(cures[0]?.set).toEqual(["services.web.servers=4"]);
  expect(texts[0]).toMatch(/^What would help: 4 servers of web instead of 3\. /);
});

test("A size without a price is advised with headroom for other seeds.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, queue: 5, cores: 2, does: [call: bank]}}
partners: {bank: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: bank, delay: 1s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  const [size] = cures.flatMap(({ more }) => more);
  expect(size?.what).toBe("threads in each server of web");
  expect(size?.to).toBeGreaterThan(1.3 * (size?.tooFew ?? Number.POSITIVE_INFINITY));
});

test("If one of four servers is lost, the advice is a fifth server.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 360/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 20, queue: 50, cores: 1, does: [logic: 10ms], health: {every: 1s}}}
faults: [{kind: loseServers, service: web, servers: 1, at: 15s, for: 30s}]
budgets: [{id: pages, figure: availability, min: 98%}]
`);
  expect(cures[0]?.set).toEqual(["services.web.servers=5"]);
});

test("A larger pool is advised with headroom for the mean number of connections in use.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [call: db], calls: {db: {timeout: 1s, pool: 4, whenFull: wait}}}
  db: {threads: 200, does: [wait: 98ms]}
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  // 50 calls a second of 98 ms use 4.9 connections.
  expect(cures[0]?.set).toEqual(["services.web.calls.db.pool=6"]);
});

test("A waiting room comes before a cache, and lets the same number of people in.", async () => {
  const { cures } = await advise(`
traffic:
  buy:
    rounds: [{name: doors open, at: 5s, frames: [{after: 0s, rate: 90/s}, {after: 20s, rate: 90/s}]}]
requests: {buy: {does: [call: shop]}}
services:
  shop: {threads: 500, does: [call: seats]}
  seats: {threads: 4, queue: 20, does: [wait: 100ms]}
budgets: [{id: sales, figure: availability, min: 95%}]
`);
  // 90 people a second for 20 s are 1,800, or 32.7 a second for 55 s.
  expect(cures[0]).toMatchObject({
    condition: "people accept a wait of up to 35 s (no goal counts this wait)",
    set: ["traffic.buy.rounds.0.frames=[{after: 0s, rate: 32.7/s}, {after: 55s, rate: 32.7/s}]"],
  });
});

test("A cure is marked as fitting only this trouble if it fails more requests a minute in a longer one.", async () => {
  const { cures, texts } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {timeout: 20s, does: [call: web]}}
services: {web: {threads: 40, queue: 1, does: [logic: 5ms, call: bank]}}
partners: {bank: {serviceTime: 20ms, timeout: none}}
faults: [{kind: grayPartner, partner: bank, delay: 4s, at: 20s, for: 15s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  const threads = cures.findIndex(({ more }) => more[0]?.what === "threads in each server of web");
  expect(cures[threads]?.fitsOnlyThis).toBe(true);
  expect(texts[threads]).toMatch(/ This change helps less if the fault is longer and more severe/);
});

test("A time-out for calls to a slow service comes before answers without it, if most failed requests do not need that service.", async () => {
  const { cures } = await advise(`
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  login: {background: [{from: 0s, to: 60s, rate: 5/s}]}
requests: {browse: {does: [call: site/browse]}, login: {does: [call: site/login]}}
services:
  site: {threads: 30, does: {browse: [logic: 10ms], login: [read: 1, call: avatars]}}
  avatars: {threads: 200, does: [wait: 50ms]}
faults: [{kind: grayService, service: avatars, delay: 20s, at: 20s, for: 20s}]
budgets: [{id: all, figure: availability, min: 99.9%}]
`);
  expect(cures[0]).toMatchObject({ goals: [], set: ["services.site.calls.avatars.timeout=1s"] });
  expect(cures[1]?.condition).toMatch("site may answer without avatars");
});

test("A change that slowed all servers down is tried on one server first.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 10, threads: 4, queue: 5, does: [wait: 200ms]}}
faults:
  - {kind: restartServers, name: version 2, service: web, batches: 10, at: 10s, for: 10s}
  - {kind: grayService, service: web, slower: 10, at: 10s}
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures[0]).toMatchObject({
    what: "trying “version 2” on one server of web first",
    set: ["faults.grayService.servers=1"],
  });
});

test("If a few servers are slow, the advice is that callers avoid them, not more servers.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [logic: 5ms, call: stock]}
  stock: {servers: 5, threads: 30, does: [logic: 20ms]}
faults: [{kind: grayService, service: stock, servers: 1, delay: 15s, at: 10s, for: 40s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures[0]?.set).toEqual(["services.stock.choose=leastBusy"]);
  expect(cures.flatMap(({ more }) => more)).toEqual([]);
});

test("After a lost cache, the first advice is a shorter queue for the service behind it, not several times its servers.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 200, does: [call: db], calls: {db: {timeout: 1s, cache: {hit: 90%, entries: 200}}}}
  db: {threads: 2, queue: 200, does: [logic: 40ms]}
faults: [{kind: loseCallCache, service: web, at: 10s, for: 1s}]
budgets: [{id: pages, figure: availability, min: 99.9%}]
`);
  expect(cures[0]?.set).toEqual([expect.stringMatching(/^services.db.queue=\d+$/)]);
});

test("A harder trouble makes a rush one and a half times as long, unless the run ends before.", () => {
  const rushUntil = (end: string) =>
    scenarioOf(`version: 1
name: rush
defaults: neutral
run: {to: 60s}
traffic: {buy: {rounds: [{name: sale, at: 10s, frames: [{after: 0s, rate: 9/s}, {after: ${end}, rate: 9/s}]}]}}
requests: {buy: {does: [read: 1]}}
`);
  expect(harderTrouble(rushUntil("20s"))?.sets).toEqual([expect.stringMatching(/after: 30s, rate: 9\/s/)]);
  expect(harderTrouble(rushUntil("50s"))).toBeUndefined();
});

test("If the background load is too high, the advice is more servers, not answers that always lack a part.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, queue: 10, cores: 1, does: [logic: 14ms, {part: greeting, does: [logic: 6ms]}]}}
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures.map(({ set }) => set[0])).toEqual([expect.stringMatching("web.servers=")]);
});

test("In a rush, a cache before a service that only reads is advised if enough calls ask for popular answers.", async () => {
  const caches = async (verbs: string) =>
    (
      await advise(`
traffic:
  page:
    background: [{from: 0s, to: 60s, rate: 10/s}]
    rounds: [{name: spot, at: 10s, frames: [{after: 0s, rate: 90/s}, {after: 40s, rate: 90/s}]}]
requests: {page: {does: [call: web]}}
services:
  web: {threads: 500, does: [call: catalogue]}
  catalogue: {threads: 2, queue: 10, cores: 1, does: [logic: 15ms${verbs}]}
budgets: [{id: pages, figure: availability, min: 99%}]
`)
    ).cures.filter(({ condition }) => condition?.includes("popular"));
  expect(await caches("")).toMatchObject([
    {
      condition:
        "45 % of the calls from web to catalogue ask for popular answers, which may be some minutes old",
      set: ["services.web.calls.catalogue.cache={hit: 45%, entries: 1000}"],
    },
  ]);
  expect(await caches(", write: 1")).toEqual([]);
});

test("If a network loses a few calls, the advice is a time-out and one retry.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, does: [call: stock]}, stock: {threads: 20, does: [logic: 10ms]}}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 5%, at: 10s, for: 40s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures[0]?.set).toEqual([
    "services.web.calls.stock.timeout=1s",
    "services.web.calls.stock.retries=1",
  ]);
});

test("Servers that meet no goal and leave many requests unanswered are no advice.", async () => {
  const { cures } = await advise(`
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  export: {closed: {clients: 20, think: 100ms}}
requests:
  page: {does: [call: app/page]}
  export: {core: false, timeout: 5min, does: [call: app/export]}
services:
  app: {servers: 2, threads: 15, does: {page: [logic: 5ms, call: db/small], export: [call: db/large]}}
  db: {threads: 10, queue: 1k, cores: 4, does: {small: [logic: 10ms], large: [logic: 2s]}}
budgets: [{id: pages, figure: latency, step: page, clock: service, max: 1s}]
`);
  expect(cures[0]?.set).toEqual(["traffic.export.closed.clients=5"]);
  expect(cures.flatMap(({ set }) => set).filter((set) => set.includes(".servers="))).toEqual([]);
});

test("A single server that answers errors is taken out of service, also where requests call it directly.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: api]}}
services: {api: {servers: 4, threads: 20, choose: twoChoices, does: [wait: 50ms]}}
faults: [{kind: grayService, service: api, servers: 1, failures: 100%, at: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures[0]).toMatchObject({
    goals: ["pages"],
    set: ["services.api.health.passive={failures: 3, rest: 30s}"],
  });
});

test("If only health checks call a slow service, the advice is health checks that do not need it.", async () => {
  const { cures } = await advise(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, does: [wait: 20ms], health: {every: 2s, failures: 2, needs: redis, restart: true, whenMore: askNone}}
  redis: {threads: none, does: [wait: 1ms]}
faults: [{kind: grayService, service: redis, delay: 3s, at: 10s, for: 30s}]
budgets: [{id: pages, figure: availability, min: 99%}]
`);
  expect(cures.map(({ set }) => set)).toEqual([["services.web.health.needs=null"]]);
});

test("In a rush of unimportant requests, the advice is to admit only as many as leave room for the others.", async () => {
  const { cures, texts } = await advise(`
traffic:
  crawl: {rounds: [{name: crawler, at: 10s, frames: [{after: 0s, rate: 90/s}, {after: 25s, rate: 90/s}]}]}
  order: {background: [{from: 0s, to: 60s, rate: 20/s}]}
requests: {crawl: {core: false, does: [call: web/search]}, order: {does: [call: web/order]}}
services:
  web: {threads: 50, does: {search: [call: db/search], order: [call: db/order]}}
  db: {threads: 20, cores: 2, does: {search: [logic: 100ms], order: [logic: 50ms]}}
`);
  expect(cures[0]).toMatchObject({ refuses: ["crawl"], goals: ["answered"] });
  expect(texts[0]).toMatch(
    /, provided that “crawl” requests matter less .* This probably meets the goal “answered”\./,
  );
});

test("A job with more work than the whole run has time for is moved to a quieter time of day.", async () => {
  const { cures } = await advise(`
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  stats: {background: [{from: 20s, to: 40s, rate: 6/s}]}
requests:
  page: {timeout: 500ms, does: [call: db/read]}
  stats: {core: false, timeout: 5min, does: [call: db/report]}
services: {db: {threads: 200, cores: 2, does: {read: [logic: 20ms], report: [logic: 4s]}}}
`);
  expect(cures[0]).toMatchObject({
    condition: "they can be blocked, or moved to a quiet time of day",
    set: ["traffic.stats.background.0.rate=0/s"],
  });
});

test("Two fixes that each meet one of two missed goals are advised together.", async () => {
  const { cures } = await advise(`
traffic:
  reading: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  chart: {background: [{from: 0s, to: 60s, rate: 20/s}]}
requests: {reading: {does: [publish: readings]}, chart: {does: [call: db/query]}}
services:
  db: {servers: 1, threads: 32, cores: 2, does: {insert: [logic: {exponential: 18ms}], query: [logic: 20ms]}}
queues: {readings: {consumers: {all: 24}, calls: db/insert, depthMax: 500, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: readings, at: 5s, for: 15s}]
budgets:
  - {id: charts, figure: latency, step: chart, clock: service, quantile: 95%, max: 150ms}
  - {id: fresh, figure: queueAge, queue: readings, max: 1min}`);
  expect(cures[0]).toMatchObject({
    goals: ["charts", "fresh"],
    set: [expect.stringContaining(".depthMax="), expect.stringContaining(".servers=")],
    condition: expect.stringContaining("replicas or shards"),
  });
});

test("A partner's rate limit is raised only if nothing else helps, and with a condition.", async () => {
  const { cures } = await advise(`
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [call: cards]}}
partners: {cards: {serviceTime: 50ms, limit: 14/s, whenFull: refuse}}
budgets: [{id: paying, figure: availability, min: 99%}]`);
  expect(cures).toMatchObject([
    { condition: "cards agrees", set: [expect.stringMatching(/^partners\.cards\.limit=/)] },
  ]);
});
