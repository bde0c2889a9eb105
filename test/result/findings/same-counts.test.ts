import { expect, test } from "vitest";
import { answerAbout } from "../../ask/every-question.ts";
import { matching, sentencesOf } from "./claims-of.ts";

const steady = (rate: number) => `{background: [{from: 0s, to: 60s, rate: ${rate}/s}]}`;
const whole = (text: string) =>
  `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-01-01 12:00, to: 60s, drain: 10s}\n${text}`;

test("The cause of slow answers counts them by the limit of their goal, as the first sentence does.", async () => {
  const all = await sentencesOf(`
traffic: {pay: ${steady(40)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, delay: 2s, at: 10s, for: 10s}]
budgets: [{id: fast, figure: latency, step: pay, max: 1s, clock: service}]
`);
  expect(all[0]).toMatch(/^\d+ of [\d,]+ pay requests took over 1 s at the servers\.$/);
  expect(all).toContain(
    "Cause: bank was slow. Without that, no pay requests would have taken over 1 s at the servers.",
  );
});

test("Messages are late by the limit of their goal.", async () => {
  const all = await sentencesOf(`
traffic: {join: ${steady(20)}}
requests: {join: {does: [publish: mails]}}
queues: {mails: {consumers: 20, serviceTime: 20ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 20s}]
`);
  expect(all[0]).toMatch(/^2\d0 of 1,\d00 messages in the queue mails were not handled within 20 s\.$/);
});

test("The short outage of a frequent kind of requests is told beside the long one of a rare kind.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {label: ${steady(10)}, track: ${steady(80)}}
requests: {label: {does: [call: post]}, track: {does: [call: maps]}}
partners: {post: {serviceTime: 20ms}, maps: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: post, failures: 100%, at: 5s, for: 30s}
  - {kind: grayPartner, partner: maps, failures: 100%, at: 50s, for: 2s}
`);
  expect(first).toMatch(
    /all label requests went unanswered\. From 12:00:50 .* track requests went unanswered\./,
  );
});

test("A standby that is too small is enlarged, and no second one is suggested.", async () => {
  const all = await sentencesOf(`
traffic: {order: ${steady(10)}}
requests: {order: {does: [call: app]}}
services: {app: {threads: 50, does: [call: main], calls: {main: {timeout: 1s, whenFailed: {call: spare}}}}}
partners: {main: {serviceTime: 100ms}, spare: {serviceTime: 100ms, limit: 3/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(
    matching(/^What would help: a limit of \d+ calls a second at spare instead of 3, provided that /),
  );
  expect(all.join()).not.toContain("standby");
});

test("Runs that put one of three faults back are not told as causes.", async () => {
  const fault = (at: number) => `{kind: grayPartner, partner: bank, failures: 100%, at: ${at}s, for: 3s}`;
  const all = await answerAbout(
    whole(`
client: {retries: 0}
traffic: {pay: ${steady(40)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults: [${[10, 25, 40].map(fault)}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`),
    "why",
  );
  expect(all).toEqual([
    matching(/^Cause: 3 faults of bank \(failing partner\)\. Without them, all requests/),
  ]);
});

test("A switch that drops only requests which are not core requests, and meets the goals, is advised.", async () => {
  const [first] = await answerAbout(
    whole(`
client: {retries: 0}
traffic: {charge: ${steady(20)}, beat: ${steady(70)}}
requests: {charge: {does: [call: app]}, beat: {core: false, does: [call: app]}}
services: {app: {servers: 2, threads: 4, cores: 1, queue: 10, does: [logic: 15ms]}}
faults: [{kind: grayService, service: app, slower: 2, at: 10s, for: 30s}]
switches: [{name: drop beats, set: requests.beat.admit, to: 0%}]
budgets: [{id: up, figure: availability, steps: [charge], min: 99%}]
`),
    "plan",
  );
  expect(first).toMatch(/^What would help: the switch "drop beats".* But most beat requests would have gone/);
});

test("The published defaults of a service's health checks count as guesses.", async () => {
  const all = await answerAbout(
    whole(`
client: {retries: 0}
traffic: {status: ${steady(20)}, file: ${steady(1)}}
requests: {status: {does: [call: web/status]}, file: {does: [call: web/file]}}
services:
  web: {threads: 9, health: {every: 5s, needs: idp, whenMore: askNone}, does: {status: [logic: 1ms], file: [call: idp]}}
partners: {idp: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: idp, failures: 100%, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, steps: [status], min: 99.9%}]
`),
    "guesses",
  );
  expect(all.join()).toContain("services.web.health.failures");
});

test("The cause of repeated messages counts them, as the first sentence does.", async () => {
  const all = await sentencesOf(`
traffic: {event: ${steady(20)}}
requests: {event: {does: [publish: hooks]}}
partners: {customer: {serviceTime: 50ms}}
queues: {hooks: {consumers: 100, calls: customer, visibilityTimeout: 2s, unrecognised: 100%, retries: 3}}
faults: [{kind: grayPartner, partner: customer, delay: 3s, at: 10s, for: 5s}]
budgets: [{id: once, figure: wrongRecords, of: hooks, max: 0}]
`);
  expect(all).toContain("Cause: customer was slow. Without that, no messages would have been handled twice.");
  expect(all).toContainEqual(matching(/^What would help: a visibility time-out of 8 s instead of 2 s /));
});

test("Threads that a fault has blocked for good are told, although the goal is met.", async () => {
  const system = (calls: string) => `
client: {retries: 0}
traffic: {find: ${steady(20)}, lend: ${steady(2)}}
requests: {find: {does: [call: web/find]}, lend: {does: [call: web/lend]}}
services: {web: {servers: 1, threads: 30, does: {find: [logic: 5ms], lend: [call: tags]}, calls: {${calls}}}}
partners: {tags: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: tags, silent: 100%, at: 10s, for: 6s}]
budgets: [{id: finds, figure: availability, steps: [find], min: 99%}]
`;
  const blocked = matching(/^At the end, about \d+ % of the threads of web were still blocked on tags\.$/);
  expect(await sentencesOf(system(""))).toContainEqual(blocked);
  expect(await sentencesOf(system("tags: {timeout: 1s}"))).not.toContainEqual(blocked);
});

test("A missed goal on the mean latency is told with its figure.", async () => {
  const all = await sentencesOf(`
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 500ms}}
budgets: [{id: mean, figure: meanLatency, step: get, max: 400ms, clock: service}]
`);
  expect(all).toContainEqual(
    matching(/ The mean latency of \w+ requests was 50\d ms, and the goal “mean” allows 400 ms\.$/),
  );
});
