import { expect, test } from "vitest";
import { renderReport } from "../../../src/report/report.ts";
import { hasNoHeadroom, headroomByPart } from "../../../src/result/parts/headroom.ts";
import { run } from "../../../src/run/run.ts";
import { answerAbout } from "../../ask/every-question.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const whole = (text: string, minutes: number): string =>
  `version: 1\nname: whole\ndefaults: neutral\nrun: {from: 2026-11-27 10:00, to: ${minutes}min}\n${text}`;

test("A goal that only other seeds miss is told beside a goal that the run misses.", async () => {
  const result = await resultOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 4
    threads: 50
    cores: 1
    start: {takes: 20s}
    does: [logic: 32ms, call: db]
    calls: {db: {pool: 20, whenFull: wait, timeout: 3s}}
  db: {threads: none, cores: 4, maxConnections: 97, does: [wait: {exponential: 10ms}]}
faults:
  - {name: release, kind: restartServers, service: web, maxSurge: 0, maxUnavailable: 1, drain: 5s, at: 30s}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: page, max: 800ms}`,
    "to: 3min",
  );
  const all = result.findings.map(({ text }: { text: string }) => text);
  expect(all).toContain("Goal missed: fast (1 of 2).");
  expect(all).toContainEqual(matching(/^Chance decides another goal: the scenario misses the goal “up” in /));
  const page = renderReport(result);
  expect(page.match(/Chance decides another goal/g)).toHaveLength(1);
  expect(page).toMatch(/<h3>Met in this run, but missed with other random numbers<\/h3>.+<code>up<\/code>/);
  expect(page).not.toContain("<summary>✓");
});

test("The cause of a collapse says if the system can also collapse without it.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 3s, cellular: 3s}, retries: 1}
traffic:
  quote: {background: [{from: 0s, to: 3min, rate: 50/s}]}
requests:
  quote: {does: [call: bff]}
services:
  bff: {servers: 2, threads: 100, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 1s, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 3ms, call: stock], calls: {stock: {timeout: 400ms, retries: 2}}}
  stock: {servers: 2, threads: 10, cores: 1, does: [logic: {exponential: 25ms}]}
faults:
  - {name: GC pause, kind: grayService, service: stock, slower: 10, at: 40s, for: 5s}
budgets:
  - {id: up, figure: availability, min: 99%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/^Cause: stock was slow .+ But the system can also fail without it: /));
});

const HOTELS = `client: {timeout: {wifi: 6s, cellular: 6s}, retries: 0}
traffic:
  search: {background: [{from: 0s, to: 3min, rate: 30/s}]}
  book: {background: [{from: 0s, to: 3min, rate: 4/s}]}
requests:
  search: {does: [call: agg/search]}
  book: {does: [call: agg/book]}
services:
  agg:
    servers: 2
    threads: 30
    cores: 2
    does:
      search: [logic: 10ms, all: [{call: expedia}, {call: hrs}]]
      book: [logic: 10ms, call: hrs, write: 1]
    calls: {expedia: {timeout: 5s}, hrs: {timeout: 5s, retries: 1}}
partners:
  expedia: {serviceTime: {lognormal: {median: 400ms, p99: 2s}}}
  hrs: {serviceTime: 300ms, limit: 40/s, whenFull: refuse}
faults:
  - {name: hrs flaky, kind: grayPartner, partner: hrs, failures: 30%, at: 30s, for: 40s}
  - {name: expedia slow, kind: grayPartner, partner: expedia, slower: 5, at: 100s, for: 40s}
budgets:
  - {id: booking, figure: availability, steps: [book], min: 97%}
  - {id: searching, figure: availability, steps: [search], min: 95%}`;

test("A size that meets goals only with a lucky seed is said to miss them in most runs.", async () => {
  const fixes = (await sentencesOf(HOTELS, "to: 3min")).filter((text) => text.startsWith("What would help"));
  expect(fixes).toEqual([
    matching(
      / change (met|missed) the goals “booking” (and|or) “searching” in (each|only \d) of \d+ runs\.$/,
    ),
  ]);
});

test("A fault whose harm is too small to prove is named with the harm at its time.", async () => {
  const all = await answerAbout(whole(HOTELS, 3), "why");
  expect(all).toContainEqual(matching(/^When hrs .+ requests went unanswered/));
  expect(all).toContainEqual(matching(/, other runs may miss the goals “booking” and “searching”\.$/));
});

test("A service that is busy all the time for half a minute has no headroom, however slowly its load rose.", async () => {
  const result = await run(
    scenarioOf(
      whole(
        `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  browse:
    background: [{from: 0s, to: 4min, rate: 40/s}]
    rounds: [{name: TV spot, at: 60s, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 120/s}, {after: 60s, rate: 0/s}]}]
  buy: {background: [{from: 0s, to: 4min, rate: 5/s}]}
requests:
  browse: {does: [call: web/browse]}
  buy: {does: [call: web/buy]}
services:
  web:
    servers: 2
    threads: 30
    cores: 2
    does:
      browse: [logic: 8ms, call: db, call: reco]
      buy: [logic: 10ms, call: db, call: psp]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}, reco: {timeout: 2s, optional: true}, psp: {timeout: 4s}}
  db: {threads: none, cores: 2, does: [logic: {exponential: 8ms}]}
  reco: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 20ms}]}
partners: {psp: {serviceTime: 400ms}}
faults:
  - {name: psp errors, kind: grayPartner, partner: psp, failures: 20%, at: 180s, for: 30s}
budgets:
  - {id: buying, figure: availability, steps: [buy], min: 99%}
  - {id: browsing, figure: availability, steps: [browse], min: 99%}`,
        4,
      ),
    ),
  );
  const full = headroomByPart(result).filter(hasNoHeadroom);
  expect(full.map(({ load }) => load.name)).toContain("reco");
});

test("A limit that ends the losses, and hardly any slow answers, is told by the losses.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 30s, cellular: 30s}, retries: 1}
traffic:
  chat: {background: [{from: 0s, to: 2min, rate: 4/s}, {from: 2min, to: 4min, rate: 7/s}]}
  history: {background: [{from: 0s, to: 4min, rate: 20/s}]}
requests:
  chat: {does: [call: api/chat]}
  history: {does: [call: api/history]}
services:
  api:
    servers: 2
    threads: 20
    cores: 2
    does: {chat: [logic: 10ms, call: llm, write: 1], history: [logic: 5ms, read: 2]}
    calls: {llm: {timeout: 25s, retries: 2, retryPause: 1s}}
partners:
  llm: {serviceTime: {lognormal: {median: 5s, p99: 20s}}, limit: 6/s, whenFull: refuse}
budgets:
  - {id: chat-up, figure: availability, steps: [chat], min: 98%}
  - {id: history-fast, figure: latency, step: history, max: 1s}`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the rate limit of llm\. With ten times that limit, [^.]+answered/),
  );
});

test("The cause of most slow answers is a cause for their goal, although chance decides that goal without it.", async () => {
  const all = await answerAbout(
    whole(
      `client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic:
  search: {background: [{from: 0s, to: 2min, rate: 40/s}]}
requests:
  search: {does: [call: front]}
services:
  front:
    servers: 2
    threads: 30
    cores: 500m
    does: [logic: {exponential: 20ms}, all: [{call: index, shards: all}]]
    calls: {index: {timeout: 2s}}
  index: {shards: 4, servers: 8, threads: 8, cores: 2, does: [logic: {lognormal: {median: 10ms, p99: 150ms}}]}
budgets:
  - {id: p99, figure: latency, step: search, clock: service, max: 300ms}
  - {id: cpu, figure: utilisation, of: services, max: 70%}`,
      2,
    ),
    "why",
  );
  expect(all).toEqual([
    matching(/^Cause: the CPU limit of front\. /),
    matching(/^Even without .+, other runs may miss the goal “p99”\.$/),
  ]);
});

test("A fix is not charged with a goal that the unchanged system can miss, too.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic:
  read: {background: [{from: 0s, to: 5min, rate: 40/s}]}
  export: {closed: {clients: 4, think: 2s}}
requests:
  read: {does: [call: gw/read]}
  export: {core: false, does: [call: gw/export]}
services:
  gw:
    servers: 2
    cores: 1
    threads: 50
    does: {read: [logic: 1ms, call: auth, call: db/point], export: [logic: 1ms, call: auth, call: db/scan]}
    calls:
      auth: {timeout: 500ms, retries: 1, cache: {hit: 80%, entries: 500, location: server}}
      db: {pool: 4, whenFull: wait, timeout: 10s}
  auth: {servers: 2, cores: 1, threads: 10, start: {takes: 30s}, does: [logic: 20ms]}
  db: {is: database, threads: none, cores: 4, does: {point: [logic: 5ms], scan: [logic: 1500ms]}}
faults:
  - {kind: restartServers, name: auth release, service: auth, batches: 1, at: 1min, for: 30s}
  - {kind: grayService, name: vacuum, service: db, slower: 3, at: 3min, for: 1min}
budgets:
  - {id: reads, figure: availability, min: 99.9%}
  - {id: reads-fast, figure: latency, step: read, max: 600ms}
  - {id: auth-back, figure: recovery, fault: auth release, max: 45s}
  - {id: db-back, figure: recovery, fault: vacuum, max: 30s}`,
    "to: 5min",
  );
  expect(all).toContainEqual(matching(/ The unchanged system can miss the goal “reads-fast”, too\./));
});
