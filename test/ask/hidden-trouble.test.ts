/** Answers name the trouble that a safeguard, a lucky seed or the end of a run hides. */

import { expect, test } from "vitest";
import { notesOn } from "../../src/scenario/notes/notes.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { matching, resultOf, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";
import { rush, steady, system } from "./small-system.ts";

const scaled = (rule: string) => `
traffic: {get: ${steady(40)}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 8, threads: 4, cores: 1, scaling: {by: cores, target: 70%, max: 10, ${rule}}, does: [logic: 10ms, call: crm]}}
partners: {crm: {serviceTime: 300ms}}
budgets: [{id: up, figure: availability, min: 99%}]`;

test.each([
  [2, null, false],
  [4, true, true],
])(
  "A pending scale-down to %i servers leaves a verdict only if the goal is met after it.",
  async (min, ...verdicts) => {
    const verdictWith = async (calm: string) =>
      (await questioned(system(scaled(`min: ${min}, calm: ${calm}`))).trials.result()).goals?.[0]?.isKept;
    expect([await verdictWith("5min"), await verdictWith("10s")]).toEqual(verdicts);
  },
);

test("A higher minimum against a pending scale-down is run with that number of servers.", async () => {
  const { cures } = await questioned(system(scaled("min: 2"))).ask("cure");
  expect(cures?.[0]?.set).toEqual(["services.api.scaling.min=4", "services.api.servers=4"]);
  expect(await answerAbout(system(scaled("min: 2")), "why")).toContainEqual(
    matching(/^Cause: the rule that will stop servers of api/),
  );
});

test("A circuit breaker is not the only cause if a burst has opened it.", async () => {
  const lines = await sentencesOf(`client: {retries: 0}
traffic: {login: ${rush(10, 35)}}
requests: {login: {does: [call: auth]}}
services: {auth: {threads: 99, does: [call: sms], calls: {sms: {timeout: 2s, retries: 2, retryPause: 200ms, breaker: {failures: 50%, open: 30s}}}}}
partners: {sms: {serviceTime: 250ms, limit: 30/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(lines).toContainEqual(matching(/^Cause: the circuit breaker/));
  expect(lines).toContainEqual(matching(/^Cause: the burst/));
});

test("Servers are used again after their own fault, whatever a later fault does to them.", async () => {
  const { incidents } = await resultOf(`traffic: {get: ${steady(20)}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 5, threads: 20, health: {needs: redis, every: 1s}, does: [call: redis], calls: {redis: {timeout: 100ms}}}
  redis: {threads: 9, does: [logic: 1ms]}
faults:
  - {kind: loseServers, service: web, servers: 1, at: 5s, for: 10s}
  - {kind: loseServers, service: redis, servers: 1, at: 35s, for: 10s}`);
  expect(incidents[0].returnedAfterMs).toBeGreaterThan(10_000);
  expect(incidents[0].returnedAfterMs).toBeLessThan(15_000);
});

const storm = (retries: number) => `client: {retries: ${retries}, timeout: {wifi: 5s, cellular: 5s}}
traffic: {api: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {api: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [call: auth, logic: 5ms], calls: {auth: {timeout: 500ms, retries: ${retries}}}}
  auth: {servers: 3, threads: 8, cores: 1, does: [logic: {exponential: 50ms}]}
faults: [{kind: loseServers, service: auth, servers: 2, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`;

test("Retries are a cause if the system collapses without its fault, and an unreliable fix says how often it fails.", async () => {
  const lines = await sentencesOf(storm(2), "to: 3min");
  expect(lines).toContainEqual(matching(/^Cause: the retries by gw and clients\. Without them, /));
  expect(lines).toContainEqual(
    matching(/With other random numbers, this change met the goal .+ in only \d+ of \d+ runs/),
  );
});

test("A short outage is not averaged away among steady losses.", async () => {
  const [first] = await sentencesOf(storm(0), "to: 3min");
  expect(first).toContain("At worst, between 12:01:00 and 12:01:20, ");
});

test("A small outage before a large one keeps its time.", async () => {
  const [first] = await sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(30)}}
requests: {get: {does: [call: crm]}}
partners: {crm: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: crm, failures: 30%, at: 2s, for: 5s}, {kind: grayPartner, partner: crm, failures: 100%, at: 35s}]`);
  expect(first).toMatch(
    /^From 12:00:35 .+ Earlier, \d+ get requests had gone unanswered, the first at 12:00:02\./,
  );
});

test("A plan sheds requests that are no core requests, and never switches a password check off.", async () => {
  const lines = await answerAbout(
    system(`traffic: {login: ${steady(4)}, bots: ${rush(1, 40)}}
requests: {login: {does: [call: web]}, bots: {core: false, does: [call: web]}}
services: {web: {threads: 8, queue: 8, cores: 2, does: [{part: bcrypt, does: [logic: 200ms]}]}}
budgets: [{id: up, figure: availability, min: 95%}]`),
    "plan",
  );
  expect(lines[0]).toMatch(/^What would help: the switch "bots/);
  expect(lines.join()).not.toContain("bcrypt");
});

test("A plan begins with an action that loses requests before the first fault.", async () => {
  const { plan } = await questioned(
    system(`traffic: {view: ${steady(30)}}
requests: {view: {does: [call: app]}}
services: {app: {servers: 4, threads: 4, queue: 4, cores: 1, does: [logic: 20ms, {part: preview, does: [logic: 60ms]}]}}
actions: [{set: services.app.servers, to: 1, at: 10s, for: 20s}]
faults: [{kind: grayService, service: app, slower: 1.1, at: 50s, for: 5s}]`),
  ).ask("plan");
  expect(plan).toMatchObject({ at: "12:00:10", switches: { 0: { text: "app: no preview", does: "helps" } } });
});

test("A warning tells of many unanswered requests that no goal covers.", async () => {
  const lines = await answerAbout(
    system(`traffic: {login: ${steady(10)}, buy: ${steady(10)}}
requests: {login: {does: [call: sso]}, buy: {does: [logic: 1ms]}}
partners: {sso: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: sso, failures: 100%, at: 10s, for: 30s}]
budgets: [{id: buy, figure: availability, steps: [buy], min: 90%}]`),
    "why",
  );
  expect(lines).toContainEqual(
    matching(/ login requests went unanswered, and no goal on availability covers them/),
  );
});

test("A budget on the age of messages that names none of several queues gets a note.", () => {
  const notesWith = (queue: string) =>
    notesOn(
      scenarioOf(
        system(`traffic: {login: ${steady(10)}}
requests: {login: {does: [publish: sms]}}
queues: {sms: {serviceTime: 10ms}, mails: {serviceTime: 10ms}}
budgets: [{id: fresh, figure: queueAge, max: 30s${queue}}]`),
      ),
    ).join();
  expect(notesWith("")).toContain("Set budgets.fresh.queue=sms");
  expect(notesWith(", queue: sms")).not.toContain("wallet");
});

test("Headroom names a goal that is missed now, even if a low load has too few requests to judge it.", async () => {
  const { headline } = await questioned(
    system(`traffic: {track: ${steady(24)}}
requests: {track: {does: [call: eta]}}
services: {eta: {servers: 3, threads: 9, does: [logic: {exponential: 100ms}]}}
faults: [{kind: grayService, service: eta, servers: 1, slower: 16, at: 20s, for: 20s}]
budgets: [{id: fast, figure: latency, step: track, quantile: 0.95, max: 1s}]`),
  ).ask("room");
  expect(headline).toMatch(/^(?!Without).*the goal “fast” is missed\.$/);
});

test("An advised time-out outlasts the rare slow calls of a healthy service.", async () => {
  const { cures } = await resultOf(`client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {search: ${steady(12)}}
requests: {search: {does: [call: api]}}
services:
  api: {threads: 40, does: [call: solr]}
  solr: {servers: 2, threads: 20, does: [logic: {mixture: [{weight: 97%, of: 30ms}, {weight: 3%, of: 3s}]}]}
faults: [{kind: grayService, service: solr, servers: 1, silent: 100%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(cures[0].set).toContain("services.api.calls.solr.timeout=3.9s");
});
