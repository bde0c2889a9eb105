import { sum } from "d3-array";
import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { findingRecords } from "../../../src/answer/findings/records.ts";
import { plainText } from "../../../src/result/message.ts";
import { run } from "../../../src/run/run.ts";
import { answerAbout, questioned } from "../../ask/every-question.ts";
import { rush, steady, system } from "../../ask/small-system.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

/** A system whose traffic lasts for four minutes. */
const longer = (text: string): string => `version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
${text}`;

test("A change that helps one of two queues is told by the messages of that queue.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {post: ${steady(20)}}
requests: {post: {does: [publish: push, publish: index]}}
queues:
  push: {consumers: {all: 3}, serviceTime: 20ms, depthMax: 100, whenFull: dropOldest}
  index: {consumers: {all: 2}, serviceTime: 20ms}
faults:
  - {kind: stopConsumers, queue: push, at: 5s, for: 15s}
  - {kind: stopConsumers, queue: index, at: 25s, for: 20s}
budgets:
  - {id: push, figure: queueAge, queue: push, max: 30s}
  - {id: index, figure: queueAge, queue: index, max: 5s}`);
  expect(all).toContainEqual(
    matching(/^Cause: the consumers of index .+ no messages in the queue index would /),
  );
  expect(all).toContainEqual(matching(/^What would help: .+ no messages in the queue push would /));
});

test("The deadline of a switch is none at which requests fail after the limit of a goal on recovery.", async () => {
  const all = await answerAbout(
    longer(`client: {retries: 3, retryPause: 5s, timeout: {wifi: 8s, cellular: 8s}}
traffic: {login: {background: [{from: "08:00", to: "08:04", rate: 12/s}]}}
requests: {login: {does: [call: idp]}}
services:
  idp: {servers: 2, threads: 40, cores: 1, queue: 200, does: [logic: 110ms, call: ldap], calls: {ldap: {timeout: 5s}}}
  ldap: {threads: 50, cores: 2, does: [logic: 10ms]}
faults: [{kind: grayService, name: down, service: ldap, silent: 100%, at: "08:00:45", for: 15s}]
switches: [{name: scale, set: services.idp.servers, to: 8}]
budgets:
  - {id: up, figure: availability, min: 97%}
  - {id: back, figure: recovery, fault: down, max: 60s}`),
    "plan",
  );
  const [, deadline = "none"] = /throw the switch by ([\d:]+)/.exec(all.join(" ")) ?? [];
  expect(deadline < "08:01:45", deadline).toBe(true);
});

test("A backlog that drains slowly and unevenly does not count as growing.", async () => {
  const scenario = scenarioOf(
    longer(`client: {retries: 0}
traffic:
  upload:
    background: [{from: "08:00", to: "08:04", rate: 10/s}]
    rounds: [{name: import, at: "08:01", frames: [{after: 0s, rate: 20/s}, {after: 40s, rate: 20/s}]}]
requests: {upload: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, cores: 2, does: [logic: 20ms, publish: thumbs]}}
queues: {thumbs: {consumers: {all: 4}, serviceTime: {exponential: 360ms}}}
budgets: [{id: thumbs, figure: queueAge, queue: thumbs, max: 2min}]`),
  );
  const { goals } = await run(scenario, { seed: "1/2" });
  expect(goals).toMatchObject([{ isKept: true }]);
});

test("The share of calls that a partner does not serve is that of all its callers.", async () => {
  const { series } = await run(
    scenarioOf(
      system(`traffic: {signup: ${steady(20)}, remind: ${steady(20)}}
requests: {signup: {does: [call: mail]}, remind: {does: [publish: reminders]}}
partners: {mail: {serviceTime: 20ms, limit: 20/s, whenFull: refuse}}
queues: {reminders: {consumers: {all: 6}, calls: mail, retries: 0}}`),
    ),
  );
  const { crowdedOutShare = [], crowdedOutCount = [] } = series.parts.partners?.mail ?? {};
  // Of 40 calls a second, 20 are served.
  expect(sum(crowdedOutCount.slice(1, 6)) / 50).toBeCloseTo(20, -0.8);
  expect(sum(crowdedOutShare.slice(1, 6)) / 5).toBeCloseTo(0.5, 1);
});

test("Each part of a cause follows that cause.", async () => {
  const all = await answerAbout(
    longer(`client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  reserve:
    background: [{from: "08:00", to: "08:04", rate: 2/s}]
    rounds: [{name: drop, at: "08:00:30", frames: [{after: 0s, rate: 60/s}, {after: 60s, rate: 5/s}]}]
items: {seats: {count: 2, stock: 400, hold: 40s}}
partners: {psp: {serviceTime: 800ms, connections: 10, timeout: 4s}}
services:
  shop: {servers: 2, threads: 30, cores: 2, does: {reserve: [logic: 10ms, take: seats], pay: [logic: 10ms, call: psp, keep: seats]}}
requests:
  reserve: {does: [call: shop/reserve], then: [{request: pay, share: 70%, after: {exponential: 15s}}]}
  pay: {does: [call: shop/pay]}
budgets:
  - {id: pay-ok, figure: availability, steps: [pay], min: 98%}
  - {id: reserve-fast, figure: latency, step: reserve, max: 1s}`),
    "why",
  );
  expect(all.map((text) => text.split(" ")[0])).toEqual(["Cause:", "Leaving", "Leaving", "Cause:", "Cause:"]);
});

test("Requests that begin between two windows have the second in which they begin.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {page: ${steady(20)}, scraper: {background: [{from: 25s, to: 50s, rate: 200/s}]}}
requests: {page: {does: [call: api]}, scraper: {does: [call: api]}}
services: {api: {threads: 4, queue: 10, does: [wait: 50ms]}}`);
  expect(all).toContainEqual(matching(/^12:00:25 Scraper requests begin/));
});

test("A size that does nearly all the harm comes before a limit that does the rest.", async () => {
  const [first, second] = await answerAbout(
    longer(`client: {timeout: {wifi: 6s, cellular: 6s}, retries: 1}
traffic:
  reserve:
    rounds: [{name: drop, at: "08:01", frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 120/s}, {after: 60s, rate: 5/s}, {after: 2min, rate: 0/s}]}]
items: {shoes: {count: 1, stock: 1000, hold: 60s}}
partners: {psp: {serviceTime: 800ms, connections: 8, timeout: 5s}}
services:
  shop: {servers: 3, threads: 25, cores: 2, does: {reserve: [logic: 10ms, take: shoes], pay: [logic: 5ms, call: psp, keep: shoes]}}
requests:
  reserve: {does: [call: shop/reserve], then: [{request: pay, share: 80%, after: {exponential: 15s}}]}
  pay: {does: [call: shop/pay]}
budgets: [{id: paid, figure: availability, steps: [pay], min: 99.5%}]`),
    "why",
  );
  expect(first).toMatch(/^Cause: too few connections to psp\. /);
  expect(second).toMatch(/^Second cause: the limit of 1 min on holds of shoes\. /);
});

test("A larger pool is advised instead of servers that help only with their pools.", async () => {
  const all = await answerAbout(
    longer(`client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  api: {background: [{from: "08:00", to: "08:04", rate: 40/s}]}
  export: {background: [{from: "08:01", to: "08:03", rate: 1/s}]}
requests:
  api: {does: [call: app/api]}
  export: {core: false, timeout: 60s, does: [call: app/export]}
services:
  app:
    servers: 2
    threads: 40
    cores: 2
    does: {api: [logic: 8ms, call: db/get], export: [logic: 50ms, call: db/scan]}
    calls: {db: {pool: 6, whenFull: wait}}
  db: {threads: none, cores: 8, does: {get: [logic: 5ms], scan: [wait: {lognormal: {median: 9s, p99: 25s}}]}}
budgets: [{id: fast, figure: latency, step: api, clock: service, max: 300ms}]`),
    "cure",
  );
  expect(all).toContainEqual(matching(/^What would help: \d+ connections from each server of app to db /));
  expect(all).not.toContainEqual(
    matching(/^What would help: (?:\w+ changes together\. First, )?\d+ servers /),
  );
});

test("Changes that save the same missing messages say how many are still handled twice.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {hook: ${steady(15)}}
requests: {hook: {does: [publish: jobs]}}
partners: {crm: {serviceTime: 100ms, timeout: 60s}}
queues:
  jobs: {consumers: {all: 100}, calls: crm, visibilityTimeout: 3s, retries: 2, retryPause: 1s, unrecognised: 100%, failure: 0%}
faults:
  - {kind: grayPartner, partner: crm, delay: 4s, at: 5s, for: 5s}
  - {kind: grayPartner, partner: crm, failures: 100%, at: 30s, for: 20s}
budgets: [{id: right, figure: wrongRecords, of: jobs, max: 0}]`,
    "to: 60s, drain: 30s",
  );
  expect(all).toContainEqual(
    matching(/ late or missing\. \d+ messages would still have been handled twice\./),
  );
});

test("More servers of an autoscaled service are told as its minimum.", async () => {
  const all = await answerAbout(
    system(`traffic: {feed: ${rush(20, 90)}}
requests: {feed: {does: [call: api]}}
services:
  api:
    servers: 3
    threads: 40
    cores: 1
    start: {takes: 45s}
    scaling: {by: cores, target: 60%, min: 3, max: 12}
    does: [logic: 50ms, call: pg]
    calls: {pg: {pool: 15, whenFull: wait, timeout: 2s}}
  pg: {threads: none, maxConnections: 97, does: [wait: 10ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]`),
    "cure",
  );
  expect(all).toContainEqual(matching(/^What would help: a minimum of \d+ servers of api instead of 3\./));
  expect(all).not.toContainEqual(
    matching(/^What would help: (?:\w+ changes together\. First, )?\d+ servers /),
  );
});

test("A queue that falls behind at the end has a warning, although another goal is missed.", async () => {
  const result = await run(
    scenarioOf(
      longer(`client: {retries: 0}
traffic: {order: {background: [{from: "08:00", to: "08:01", rate: 10/s}, {from: "08:01", to: "08:04", rate: 24/s}]}}
requests: {order: {does: [call: maps, publish: dispatch]}}
partners: {maps: {serviceTime: 20ms}}
queues: {dispatch: {consumers: {all: 4}, serviceTime: 180ms, allowedLag: 60s}}
faults: [{kind: grayPartner, partner: maps, failures: 100%, at: "08:02:20", for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`),
    ),
  );
  const all = findingRecords(result).map(({ text }) => text);
  expect(all).toContain("Goal missed: up.");
  expect(all).toContainEqual(matching(/^At the end, the consumers of dispatch were saturated, /));
});

test("A switch is thrown at the fault that does the harm, not at an earlier one that does little.", async () => {
  const all = await sentencesOf(`client: {retries: 0, timeout: {wifi: 2s, cellular: 2s}}
traffic: {play: ${steady(50)}}
requests: {play: {does: [call: front]}}
services: {front: {threads: 30, does: [call: auth, {part: ads, does: [call: adserver]}]}}
partners: {auth: {serviceTime: 10ms}, adserver: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: auth, failures: 100%, at: 5s, for: 1s}
  - {kind: grayPartner, partner: adserver, delay: 3s, at: 30s, for: 25s}
switches: [{name: no ads, set: services.front.does.ads.share, to: 0%}]
budgets: [{id: up, figure: availability, min: 97%}]`);
  expect(all).toContainEqual(matching(/^What would help: the switch "no ads", thrown at 12:00:30/));
});

test("An outage that begins after its cause has ended says so, in the headline too.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {signup: ${steady(20)}}
requests: {signup: {does: [call: app]}}
services:
  app: {threads: 60, does: [call: db/read, publish: mail], calls: {db: {timeout: 150ms}}}
  worker: {threads: 80, does: [call: db/report]}
  db: {threads: 100, cores: 2, does: {read: [logic: 10ms], report: [logic: 40ms]}}
queues: {mail: {consumers: {all: 80}, calls: worker, failure: 0%}}
faults: [{kind: stopConsumers, queue: mail, at: 5s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`);
  expect(result.findings).toContainEqual(
    expect.objectContaining({
      text: matching(
        / The outage began only after the consumers had started on their backlog at 12:00:30\.$/,
      ),
    }),
  );
  expect(plainText(headline(result))).toMatch(
    /^After the consumers of mail were stopped, \d+ requests went unanswered$/,
  );
});

test("A service that only retries overload is not said to lack capacity.", async () => {
  const [first] = await answerAbout(
    longer(`client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic: {quote: {background: [{from: "08:00", to: "08:04", rate: 30/s}]}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 100, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 1500ms, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: rates], calls: {rates: {timeout: 400ms, retries: 2}}}
  rates: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 35ms}]}
faults: [{kind: degradeCalls, from: pricing, to: rates, delay: 500ms, at: "08:01", for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]`),
    "edge",
  );
  expect(first).toMatch(
    / retries could overload rates at any time, .+ Without retries, rates is 5\d % busy\./,
  );
});

test("A crash of a primary is called so, and a faster failover is advised.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {pay: ${steady(20)}}
requests: {pay: {does: [write: 1]}}
sets: {count: 1, storage: {failover: {detection: 20s, election: 10s}}}
faults: [{kind: crashReplica, name: crash, set: set-00, replica: 0, at: 10s, for: 45s}]
budgets: [{id: back, figure: recovery, fault: crash, max: 15s}]`);
  expect(all).toContainEqual(matching(/^Cause: the primary of the database crashed /));
  expect(all).toContainEqual(
    matching(/^What would help: a failover of the database that takes 7\.5 s instead of 30 s/),
  );
});

test("Late messages without a goal have their cause in the answer to why, and the missed goal has its own.", async () => {
  const all = await answerAbout(
    system(`traffic: {buy: ${steady(30)}}
requests: {buy: {does: [call: psp, publish: receipts]}}
partners: {psp: {serviceTime: 30ms}}
queues: {receipts: {consumers: {all: 1}, serviceTime: 45ms}}
faults: [{kind: grayPartner, partner: psp, failures: 100%, at: 40s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]`).replace("drain: 10s", "drain: 60s"),
    "why",
  );
  expect(all).toContainEqual(matching(/^Cause: too few consumers of receipts\./));
  expect(all).toContainEqual(matching(/^Cause: psp failed\..* This would have met the goal “up”\./));
});

test("A fault is not cleared by a run that collapses by itself, if other seeds collapse only with the fault.", async () => {
  const { ask, refuted } = questioned(
    longer(`client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
traffic: {ride: {background: [{from: "08:00", to: "08:04", rate: 35/s}]}}
requests: {ride: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 1, threads: none, does: [logic: 1ms, call: trips], calls: {trips: {timeout: 2s, retries: 1}}}
  trips: {servers: 2, cores: 2, threads: 100, does: [logic: 5ms, call: geo], calls: {geo: {timeout: 500ms, retries: 2}}}
  geo: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 35ms}]}
faults: [{kind: loseServers, name: drain, service: geo, servers: 1, at: "08:01", for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]`),
  );
  const answer = await ask("why");
  expect(answer.told).toContainEqual(
    matching(
      /^Possible cause: the fault “drain” .+ had a clear effect on unanswered requests: none without it, /,
    ),
  );
  expect(await refuted(answer)).toEqual([]);
});

test("A queue that the last traffic overloads gets no verdict, even if a late fault hides its growth.", async () => {
  const goalsAt = async (rate: number) => {
    const text = longer(`client: {retries: 0}
traffic: {order: {background: [{from: "08:00", to: "08:01", rate: 5/s}, {from: "08:01", to: "08:04", rate: ${rate}/s}]}}
requests: {order: {does: [publish: dispatch]}}
queues: {dispatch: {consumers: {all: 4}, serviceTime: 200ms}}
faults: [{kind: stopConsumers, queue: dispatch, at: "08:03:20", for: 1s}]
budgets: [{id: soon, figure: queueAge, queue: dispatch, max: 2min}]`);
    return (await run(scenarioOf(text))).goals;
  };
  expect(await goalsAt(23)).toMatchObject([
    { isKept: null, unsettled: matching(/^dispatch receives 23\/s and can serve 20\/s/) },
  ]);
  expect(await goalsAt(17)).toMatchObject([{ isKept: true }]);
});

test("A fault whose name has an “and” is a single cause.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {page: ${steady(40)}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 4, queue: 10, does: [wait: 100ms]}}
actions: [{name: drain and patch, at: 20s, set: services.web.servers, to: 1}]
budgets: [{id: up, figure: availability, min: 99.9%}]`);
  expect(all).toContainEqual(matching(/^Cause: .*drain and patch.*\. Without that, /));
});
