import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { plainText } from "../../../src/result/message.ts";
import { questioned } from "../../ask/every-question.ts";
import { steady, system } from "../../ask/small-system.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

/** The sentences of an answer, of which runs refute none. */
async function answered(text: string, question: "why" | "plan" | "guesses"): Promise<string[]> {
  const { ask, refuted } = questioned(text);
  const answer = await ask(question);
  expect(await refuted(answer)).toEqual([]);
  return [answer.headline, ...answer.told];
}

const TWO_FAULTS = `traffic: {get: ${steady(40)}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 50, does: [call: tax, call: post]}}
partners: {tax: {serviceTime: 20ms}, post: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 2s}
  - {kind: grayPartner, partner: post, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]`;

test("Of two faults that each miss a goal, the one with most of the harm is told first, and by itself.", async () => {
  const [first, second] = await answered(system(TWO_FAULTS), "why");
  expect(first).toMatch(
    /^Cause: post failed\. Without that, \d+ requests would have gone unanswered instead of/,
  );
  expect(second).toMatch(
    /^Second cause: tax failed\. Without both faults, all requests would have been answered/,
  );
});

test("A headline does not charge a fault with other losses.", async () => {
  const headlineWith = async (post: string, fault = "") => {
    const result = await resultOf(`client: {retries: 0}
traffic: {get: ${steady(40)}, refund: ${steady(2)}}
requests: {get: {does: [call: post]}, refund: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}, post: ${post}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 40s}, ${fault}]
budgets: [{id: up, figure: availability, min: 98%}]`);
    return plainText(headline(result));
  };
  expect(await headlineWith("{serviceTime: {exponential: 100ms}, timeout: 450ms}")).toMatch(
    /^Mostly because bank failed, /,
  );
  expect(
    await headlineWith(
      "{serviceTime: 20ms}",
      "{kind: grayPartner, partner: post, failures: 10%, at: 50s, for: 4s}",
    ),
  ).toMatch(/^Bank failed and post often failed: \d+ requests went unanswered$/);
});

const COST_CUT = `client: {retries: 0}
traffic: {order: ${steady(50)}}
requests: {order: {does: [call: edge]}}
services:
  edge: {threads: none, does: [call: orders], calls: {orders: {timeout: 1s}}}
  orders: {servers: 5, threads: 20, cores: 1, health: {every: 2s}, does: [logic: {exponential: 50ms}]}
faults: [{kind: grayService, service: orders, servers: 1, failures: 100%, at: 5s, for: 50s}]
actions: [{name: cost cut, set: services.orders.servers, to: 3, at: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]`;

test("An operator's change that makes a fault far worse is a cause, and says what it changed.", async () => {
  const all = await sentencesOf(COST_CUT);
  expect(all).toContainEqual(matching(/^Cause: the action “cost cut” at 12:00:20 \(orders: 3 servers\)\. /));
  expect(all).toContain("12:00:20 By hand: orders, 3 servers (cost cut)");
  expect(all).toContainEqual(
    matching(/ A server of orders fails its health checks, and is taken out of use/),
  );
});

test("The question why names the causes that a run names, also a fault without which another seed collapses.", async () => {
  const all = await answered(
    `version: 1
name: rollout
defaults: neutral
run: {from: 2026-05-04 10:00, to: "10:04"}
client: {retries: 0}
traffic: {api: {background: [{from: "10:00", to: "10:04", rate: 45/s}]}}
requests: {api: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: none, cores: 1, does: [logic: 1ms, call: users], calls: {users: {timeout: 1s, retries: 1}}}
  users: {servers: 3, threads: 8, cores: 1, start: {takes: 25s}, does: [logic: {exponential: 50ms}, call: pg], calls: {pg: {pool: 5, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 20, does: [wait: 8ms]}
faults: [{kind: restartServers, service: users, maxSurge: 0, maxUnavailable: 1, at: "10:01"}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: api, max: 800ms, clock: service}]`,
    "why",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the servers of users were restarted\..+ can also fail without it: /),
  );
  expect(all).toContainEqual(matching(/^Cause: the retries by gw\./));
});

test("A goal on recovery says so if seconds before the fault would miss it, too.", async () => {
  const sentencesWith = (failures: string) =>
    sentencesOf(`client: {retries: 0}
traffic: {track: ${steady(40)}}
requests: {track: {does: [call: web]}}
services: {web: {threads: 50, does: [call: post], calls: {post: {timeout: ${failures}}}}}
partners: {post: {serviceTime: {exponential: 100ms}}}
faults:
  - {name: blip, kind: grayPartner, partner: post, failures: 100%, at: 20s, for: 3s}
  - {kind: grayPartner, partner: post, failures: 3%, at: 23s, for: 12s}
budgets: [{id: back, figure: recovery, fault: blip, max: 8s}]`);
  const told = matching(/ allows 8 s\. Some seconds before the fault were below that share, too\./);
  expect(await sentencesWith("600ms")).toContainEqual(told);
  expect(await sentencesWith("5s")).toContainEqual(matching(/ allows 8 s\.$/));
});

test("A plan adds a switch that helps only beside another one, if that leaves a goal undecided.", async () => {
  const [first] = await answered(
    `version: 1
name: two partners
defaults: neutral
run: {from: 2026-11-27 16:00, to: "16:03"}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 1}
traffic: {quote: {background: [{from: "16:00", to: "16:03", rate: 20/s}]}}
requests: {quote: {does: [call: travel]}}
services:
  travel: {servers: 2, threads: 40, does: [call: first], calls: {first: {timeout: 2500ms, whenFailed: {call: spare}}, spare: {timeout: 2500ms}}}
partners:
  first: {serviceTime: {lognormal: {median: 400ms, p99: 1500ms}}}
  spare: {serviceTime: {lognormal: {median: 600ms, p99: 2s}}}
faults:
  - {kind: grayPartner, partner: first, silent: 100%, at: "16:00:30", for: 70s}
  - {kind: grayPartner, partner: spare, slower: 4, at: "16:01:10", for: 60s}
switches:
  - {name: skip, set: partners.first.made, to: 0%}
  - {name: wait longer, set: services.travel.calls.spare.timeout, to: 6s}
budgets: [{id: quotes, figure: availability, min: 97%}]`,
    "plan",
  );
  expect(first).toMatch(
    /^What would help: the switches "skip" and "wait longer" together, .+ meets the goal “quotes”/,
  );
});

test("The question guesses names a step by what it calls, and says which goals the file misses.", async () => {
  const all = await answered(
    system(`traffic: {get: ${steady(20)}, pay: ${steady(5)}}
requests: {get: {does: [call: web]}, pay: {does: [call: bank]}}
services:
  web: {threads: 50, does: [{call: db, times: 4}]}
  db: {threads: none, cores: 1, does: [logic: 9ms]}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 40s}]
budgets: [{id: get, figure: latency, step: get, max: 1s}, {id: pay, figure: availability, steps: [pay], min: 99%}]`),
    "guesses",
  );
  expect(all).toContainEqual(matching(/ services\.web\.does\.0\.times \(call: db\) /));
  expect(all).toContain("With the values in the file, the goal “pay” is missed.");
});

test("Several faults beside the one with most of the harm are told after it, as the other causes.", async () => {
  const fault = (partner: string, at: number, lasts: number) =>
    `{kind: grayPartner, partner: ${partner}, failures: 100%, at: ${at}s, for: ${lasts}s}`;
  const all = await answered(
    system(`traffic: {get: ${steady(40)}, buy: ${steady(20)}}
requests: {get: {does: [call: carts]}, buy: {does: [call: bank, call: tax]}}
partners: {carts: {serviceTime: 20ms}, bank: {serviceTime: 20ms}, tax: {serviceTime: 20ms}}
faults: [${[fault("carts", 5, 20), fault("bank", 30, 3), fault("tax", 45, 3)]}]
budgets:
  - {id: all, figure: availability, min: 99.9%}
  - {id: get, figure: availability, steps: [get], min: 99%}`),
    "why",
  );
  expect(all).toEqual([
    matching(/^Cause: carts failed\. /),
    matching(
      /^Other causes: the failing partner bank and the failing partner tax\. Without them and without /,
    ),
  ]);
});

test("Restarts by a health check are a cause if they prolong an outage, and several servers are not told as one.", async () => {
  const all = await sentencesOf(`client: {retries: 0, timeout: {wifi: 2s, cellular: 2s}}
traffic: {get: ${steady(30)}}
requests: {get: {does: [call: app]}}
services:
  app:
    servers: 3
    threads: 8
    health: {every: 2s, timeout: 1s, failures: 3, answeredBy: threads, restart: true}
    start: {takes: 25s}
    does: [call: db]
  db: {threads: none, does: [wait: 4ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 12s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: the restart of servers of app by their health checks\. /));
  expect(all).toContainEqual(matching(/ Servers of app fail their health checks, and are restarted/));
});

test("Fewer losses that follow an outage without a break have an end of their own.", async () => {
  const [first] = await sentencesOf(
    `client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 200s, rate: 40/s}]}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 100s}
  - {kind: grayPartner, partner: bank, failures: 8%, at: 110s, for: 40s}`,
    "to: 200s, drain: 10s",
  );
  expect(first).toMatch(/ After that, \d+ more get requests went unanswered until 12:02:(29|30)\./);
});
