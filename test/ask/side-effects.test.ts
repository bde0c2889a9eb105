import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

/** The standby takes only some of the payments, and the first fault has nothing to do with them. */
const CHECKOUT = system(`
traffic: {pay: ${steady(20)}}
requests: {pay: {does: [call: api]}}
services:
  api:
    threads: 200
    does: [call: tax, call: cards]
    calls: {tax: {whenFailed: goOn}, cards: {timeout: 3s, whenFailed: {call: standby}}}
partners:
  tax: {serviceTime: 10ms}
  cards: {serviceTime: {lognormal: {median: 500ms, p99: 2s}}}
  standby: {serviceTime: 700ms, limit: 12/s, whenFull: refuse}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 5s}
  - {kind: grayPartner, partner: cards, silent: 100%, at: 30s, for: 20s}
switches: [{name: skip cards, set: partners.cards.made, to: 0%}]
budgets:
  - {id: paid, figure: availability, min: 98%}
  - {id: fast, figure: latency, step: pay, quantile: 90%, max: 3s}`);

test("A switch that is right for a single fault is advised for the time of that fault.", async () => {
  const [first] = await answerAbout(CHECKOUT, "plan");
  expect(first).toMatch(
    /^What would help: the switch "skip cards", thrown at 12:00:30 and back at 12:00:50\./,
  );
});

test("Two fixes are combined although one has a condition, and a shorter time-out warns of work done twice.", async () => {
  const lines = await answerAbout(CHECKOUT.replace(/switches: .*/, ""), "cure");
  expect(lines[0]).toMatch(
    /This advice holds only if standby agrees\..+meets the goals “paid” and “fast”\..*If cards completes a call/,
  );
  expect(lines.join(" ")).not.toContain("the rate limit of standby");
});

/** Without its cache, db never answers in time again, and web goes on without it. */
const CATALOGUE = system(`
traffic: {view: ${steady(50)}}
requests: {view: {does: [call: web]}}
services:
  web: {threads: 400, does: [call: db], calls: {db: {timeout: 1s, retries: 2, whenFailed: goOn, cache: {hit: 90%, entries: 2000}}}}
  db: {threads: 50, cores: 1, does: [logic: 40ms]}
faults: [{kind: loseCallCache, service: web, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, min: 95%}]`);

test.each(["why", "cure", "duration", "plan"] as const)(
  "The answer to %s is no greener than the run.",
  async (question) => {
    const { tone, told } = await questioned(CATALOGUE).ask(question);
    expect(told).toContainEqual(
      matching(
        /^(?:A warning from .+|This warning remains): (?:most calls from web to db .+ Also, )?at the end, db was saturated/,
      ),
    );
    expect(tone).toBe("warn");
  },
);

test("A rare kind of requests with a dozen failures is named beside its met goal.", async () => {
  const [first, lost] = await sentencesOf(`
client: {retries: 0}
traffic: {view: ${steady(100)}, admin: ${steady(1)}}
requests: {view: {does: [logic: 1ms]}, admin: {does: [call: erp]}}
partners: {erp: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: erp, failures: 100%, at: 10s, for: 14s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(lost).toMatch(/^1[0-6] of /);
  expect(first).toMatch(/But only .+ of the admin requests were answered/);
});

test("A deployment whose slow new servers are overloaded says so, and gets the least busy server as advice.", async () => {
  const sentences = await sentencesOf(
    `
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic: {list: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {list: {does: [call: app]}}
services: {app: {servers: 4, threads: 50, cores: 1, start: {takes: 25s, slower: 4, for: 30s}, does: [logic: 25ms]}}
faults: [{kind: restartServers, service: app, maxSurge: 1, maxUnavailable: 1, drain: 5s, at: 30s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    "to: 3min",
  );
  expect(sentences).toContainEqual(matching(/^12:0\S+ app is (rejecting requests|saturated)/));
  expect(sentences).toContainEqual(matching(/^What would help: .*least busy server of app/));
});

test("An answer does not call a scenario fine that collapses with many other seeds.", async () => {
  const { ask, refuted } = questioned(`version: 1
name: chat
defaults: neutral
run: {to: 10min}
client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {chat: {background: [{from: 0s, to: 5min, rate: 2/s}, {from: 5min, to: 10min, rate: 4/s}]}}
requests: {chat: {does: [call: api]}}
services:
  api: {servers: 2, threads: none, cores: 1, does: [logic: 5ms, call: gpu], calls: {gpu: {timeout: 25s, retries: 1}}}
  gpu: {servers: 4, threads: 8, queue: 500, does: [wait: {lognormal: {median: 7s, p99: 22s}}]}
budgets: [{id: up, figure: availability, min: 99%}]`);
  const answer = await ask("why");
  expect(answer.headline).toMatch(/^The scenario misses the goal “up” in \d+ of 20 runs\./);
  expect(answer.told[0]).toMatch(/^Cause: /);
  expect(await refuted(answer)).toEqual([]);
});

test("Threads that lost calls block are told soon after the fault.", async () => {
  const sentences = await sentencesOf(`
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {page: ${steady(40)}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 60, does: [call: geo]}}
partners: {geo: {serviceTime: 60ms}}
faults: [{kind: grayPartner, partner: geo, silent: 3%, at: 10s, for: 25s}]`);
  expect(sentences).toContainEqual(
    matching(/^At the end, about \d+ % of the threads of web were still blocked on geo/),
  );
});

test("The edge of one fault does not hide that another fault misses a goal, too.", async () => {
  const { ask, refuted } = questioned(
    system(`
traffic: {pay: ${steady(10)}}
requests: {pay: {does: [call: tax, call: cards]}}
partners: {tax: {serviceTime: 10ms}, cards: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 10s}
  - {kind: grayPartner, partner: cards, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 95%}]`),
  );
  const answer = await ask("edge");
  expect(answer.told).toContainEqual(
    matching(/if tax fails for 10 s as in the file, the goal “up” is missed/),
  );
  expect(await refuted(answer)).toEqual([]);
});
